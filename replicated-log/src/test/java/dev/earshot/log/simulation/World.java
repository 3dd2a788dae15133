package dev.earshot.log.simulation;

import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What all parts of a run share: time, chance, the machines, and the record of what happened. */
final class World {
    final long seed;
    final SplittableRandom random;
    final Scenario scenario;
    final Timeline time = new Timeline();
    final List<Machine> machines = new ArrayList<>();
    final List<LogOracle> ledgers = new ArrayList<>();
    final List<Operator> operators = new ArrayList<>();
    final Links links;
    final LockExpiryCheck locks = new LockExpiryCheck(this);
    final long[] counts = new long[Event.values().length];
    final @Nullable Function<String, SlotObserver> observers;
    Consumer<Event> listener = event -> {};
    final @Nullable Consumer<String> trace;
    private @Nullable Violation violation;

    World(long seed, @Nullable Function<String, SlotObserver> observers, @Nullable Consumer<String> trace) {
        this(seed, random -> Scenario.of(seed, random), observers, trace);
    }

    World(
            long seed,
            Function<SplittableRandom, Scenario> scenarios,
            @Nullable Function<String, SlotObserver> observers,
            @Nullable Consumer<String> trace) {
        this(seed, new SplittableRandom(seed), scenarios, observers, trace);
    }

    private World(
            long seed,
            SplittableRandom random,
            Function<SplittableRandom, Scenario> scenarios,
            @Nullable Function<String, SlotObserver> observers,
            @Nullable Consumer<String> trace) {
        this.seed = seed;
        this.observers = observers;
        this.trace = trace;
        this.random = random;
        scenario = scenarios.apply(random);
        for (int i = 0; i < scenario.logs(); i++) {
            ledgers.add(new LogOracle(this, "log" + i));
            operators.add(new Operator(this, ledgers.get(i)));
        }
        for (int i = 0; i < scenario.founders() + scenario.spares(); i++) {
            machines.add(new Machine(this, i));
        }
        links = new Links(this);
    }

    /** New machines of the same scenario, whose clocks show a date so much later. Its own time begins at 0. */
    World successor(long downtime) {
        World next = new World(seed, random.split(), same -> scenario, observers, trace);
        next.machines.forEach(it -> it.wallClock += (time.now() + downtime) / Scenario.MILLI);
        return next;
    }

    Machine machine(String name) {
        return machines.get(Integer.parseInt(name, 1, name.length(), 10));
    }

    /** Another founder, if there is one. */
    Machine anotherThan(Machine machine) {
        int n = scenario.founders();
        return machines.get((machine.number + random.nextInt(1, Math.max(2, n))) % n);
    }

    LogOracle ledger(String log) {
        return ledgers.get(log.charAt(log.length() - 1) - '0');
    }

    boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** A time between half and one and a half times this one. */
    long about(long usual) {
        return usual / 2 + random.nextLong(usual);
    }

    /** A time between the two, with each order of magnitude equally likely. */
    long between(long least, long most) {
        return (long) (least * StrictMath.pow((double) most / least, random.nextDouble()));
    }

    void count(Event event) {
        counts[event.ordinal()]++;
        listener.accept(event);
    }

    void trace(String who, Supplier<String> what) {
        if (trace != null) {
            trace.accept(String.format(Locale.ROOT, "%10.3f %-4s %s", time.now() / 1e6, who, what.get()));
        }
    }

    /** Records a violation. It is thrown between two actions, since the log catches what its callbacks throw. */
    void check(boolean holds, Check check, Supplier<String> otherwise) {
        if (!holds) {
            violate(check, otherwise.get(), null);
        }
    }

    void violate(Check check, String what, @Nullable Throwable cause) {
        if (violation == null) {
            violation = new Violation(seed, check, what, cause);
            trace("", () -> "VIOLATION of " + check + ": " + what);
        }
    }

    void run(long duration) {
        long end = time.now() + duration;
        while (violation == null && time.advance(end)) {
            // the actions do the work
        }
        if (violation != null) {
            throw violation;
        }
    }

    /** Runs until the condition is seen to hold, or for this long. */
    boolean runUntil(BooleanSupplier condition, long limit) {
        long end = time.now() + limit;
        while (!condition.getAsBoolean()) {
            if (time.now() >= end) {
                return false;
            }
            run(Math.min(end - time.now(), Scenario.TIMEOUT / 8));
        }
        return true;
    }

    /** Most members have the proved fast paths. The replay in lock-step knows them for the default protocol alone. */
    SlotProtocol protocol(String member) {
        boolean isPlain = observers != null || Math.floorMod(seed / 8 + member.hashCode(), 7) == 0;
        return scenario.algorithm().simulated(isPlain);
    }
}
