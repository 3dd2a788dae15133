package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Signal;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A synchroniser's side of one instance: calls its pacer, and is all that the pacer can reach. */
@NullMarked
final class Pacing implements Synchroniser.Progress {
    static final long NEVER = Long.MAX_VALUE;

    private final Rounds<?> rounds;
    private final Synchroniser synchroniser;
    private Synchroniser.@Nullable Pacer pacer;
    private boolean isCalled;
    private boolean hasEnough;

    /** When the pacer wants to be woken. */
    long alarm = NEVER;

    Pacing(Rounds<?> rounds, Synchroniser synchroniser) {
        this.rounds = rounds;
        this.synchroniser = synchroniser;
    }

    boolean closes(boolean enough) {
        hasEnough = enough;
        return ask(Synchroniser.Pacer::closes);
    }

    void opened() {
        alarm = NEVER;
        hasEnough = false;
        tell(Synchroniser.Pacer::opened);
    }

    void wake() {
        alarm = NEVER;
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
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            if (rounds.isOthersCode()) {
                throw thrown;
            }
            throw new RefusedException(
                    "the synchroniser " + synchroniser.getClass().getName() + " threw "
                            + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown)
                            + " in round " + (round() + 1) + " of " + self());
        } finally {
            isCalled = false;
        }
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
        return rounds.current / rounds.host.roundsPerPhase();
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
    public boolean hasTimedOut() {
        return rounds.expired;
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
            throw new IllegalArgumentException("a signal to " + to + ", which is no other process of the group");
        }
        rounds.effects.send(to.index(), round(), rounds.progress(), new Signal(value));
    }
}
