package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects a synchroniser to one instance: it calls the synchroniser's pacer, and is all that the pacer can reach. */
@NullMarked
final class SynchroniserAdapter implements Synchroniser.Progress {
    static final long NEVER = Long.MAX_VALUE;

    /** The most alarms and signals in a second. A pacer that spins would keep virtual time from reaching its limit. */
    private static final int MAX_EVENTS = 100_000;

    /** The most rounds that a pacer closes without ever waiting, apart from those with enough messages or a lag. */
    private static final int MAX_RUSHED = 1_000;

    private static final long SECOND = 1_000_000_000;

    private final Rounds<?> rounds;
    private final Synchroniser synchroniser;
    private Synchroniser.@Nullable Pacer pacer;
    private boolean isCalled;
    private boolean hasEnough;

    /** The second of the instance in which the events are counted. */
    private long second;

    private int events;
    private int rushed;

    /** When the pacer wants to be woken. */
    long alarm = NEVER;

    /** The alarm for which the timer is set, in place of the timeout. */
    long timer = NEVER;

    SynchroniserAdapter(Rounds<?> rounds, Synchroniser synchroniser) {
        this.rounds = rounds;
        this.synchroniser = synchroniser;
    }

    boolean closes(boolean enough) {
        hasEnough = enough;
        boolean closes = ask(Synchroniser.Pacer::closes);
        if (!closes || rounds.timer.isOverdue()) {
            rushed = 0;
        } else if (!enough && highest() == round() && rounds.context.enforced == null && ++rushed > MAX_RUSHED) {
            throw blame(
                    "spins",
                    ": more than " + MAX_RUSHED
                            + " rounds closed without any wait; let closes() wait for messages or a time");
        }
        return closes;
    }

    void opened() {
        alarm = NEVER;
        hasEnough = false;
        tell(Synchroniser.Pacer::opened);
    }

    void wake() {
        alarm = NEVER;
        countEvent();
        tell(Synchroniser.Pacer::woken);
    }

    void tell(Consumer<Synchroniser.Pacer> event) {
        ask(it -> {
            event.accept(it);
            return true;
        });
    }

    private boolean ask(Predicate<Synchroniser.Pacer> question) {
        isCalled = true;
        try {
            if (pacer == null) {
                pacer = Objects.requireNonNull(synchroniser.forInstance(this), "forInstance returned null");
            }
            return question.test(pacer);
        } catch (Throwable thrown) {
            if (rounds.isOthersCode() || thrown instanceof RefusedException) {
                throw thrown;
            }
            throw blame(
                    "threw " + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown),
                    LinkageErrorAdvice.advice(thrown));
        } finally {
            isCalled = false;
        }
    }

    private void countEvent() {
        if (elapsed() / SECOND != second) {
            second = elapsed() / SECOND;
            events = 0;
        }
        if (++events > MAX_EVENTS) {
            throw blame(
                    "spins",
                    ": more than " + MAX_EVENTS
                            + " alarms and signals in a second; set longer alarms, and do not signal after every event");
        }
    }

    private RefusedException blame(String fault, String advice) {
        return new RefusedException(
                "the synchroniser " + synchroniser.getClass().getName() + " " + fault + " in round " + (round() + 1)
                        + " of " + self() + advice);
    }

    /** An effect outside a call would go to whichever instance has its turn. */
    private void requireCalled() {
        if (!isCalled) {
            throw new IllegalStateException("a Progress acts only while its own pacer is called");
        }
    }

    @Override
    public int n() {
        return rounds.context.n;
    }

    @Override
    public Pid self() {
        return rounds.context.self;
    }

    @Override
    public int round() {
        return rounds.current;
    }

    @Override
    public int phase() {
        return RoundOrder.of(rounds.host.process()).phase(rounds.current);
    }

    @Override
    public PidSet heard() {
        return rounds.heard();
    }

    @Override
    public boolean hasEnough() {
        return hasEnough;
    }

    @Override
    public boolean areEnough(PidSet live) {
        return rounds.context.liveSets.areEnough(live);
    }

    @Override
    public boolean hasTimedOut() {
        return rounds.timer.isOverdue();
    }

    @Override
    public int reached(Pid other) {
        return rounds.others.reached(other.index());
    }

    @Override
    public int highest() {
        return Math.max(rounds.current, rounds.others.target());
    }

    @Override
    public long elapsed() {
        return rounds.now - rounds.startedAt;
    }

    @Override
    public long timeout() {
        requireCalled();
        return rounds.timeout();
    }

    @Override
    public void wakeAfter(long nanos) {
        requireCalled();
        if (nanos < 1) {
            throw new IllegalArgumentException("wakeAfter(" + nanos + "); the time is at least 1 ns");
        }
        alarm = rounds.now + Math.min(nanos, TimeoutPolicy.LONGEST.toNanos());
    }

    @Override
    public void signal(Pid to, long value) {
        requireCalled();
        if (to.index() >= n() || to.equals(self())) {
            throw new IllegalArgumentException("a signal to " + to + ", which is not another process of the group");
        }
        countEvent();
        rounds.effects.send(to.index(), round(), rounds.progress(), new SynchroniserSignal(value));
    }
}
