package dev.earshot.specs.lockstep;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A scripted run for a unit test: the inputs, who hears whom in each round, and assertions.
 *
 * <pre>{@code
 * Scenario.of(OneThirdRule<Integer>::new)
 *         .inputs(3, 1, 2)
 *         .round(Scenario.heard(0, 1, 2), Scenario.heard(1), Scenario.heard())
 *         .assertNoOutput(0)
 *         .roundsWithoutLoss(2)
 *         .assertOutput(0, 1);
 * }</pre>
 *
 * <p>Each call is executed at once, on the calling thread. The algorithm's claims are checked at the start and after every
 * round. A false claim, a round that throws and a failed assertion each give an {@link AssertionError} with the table of the
 * run. Processes are given by their index, from 0.
 *
 * @param <P> the processes
 * @since 0.8.0
 */
@NullMarked
public final class Scenario<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private List<Pid> coordinators = List.of();
    private List<RecordedCoins.Toss> coins = List.of();
    private Predicate<String> checked = name -> true;
    private @Nullable CheckedRun<P> run;

    private Scenario(Protocol<P> protocol) {
        this.protocol = protocol;
    }

    /** A scenario for the processes that the supplier makes, with the claims of their class. */
    public static <P extends RoundProcess<?, ?>> Scenario<P> of(Supplier<P> maker) {
        return of(Protocol.of(maker));
    }

    /** A scenario for this algorithm and its claims. */
    public static <P extends RoundProcess<?, ?>> Scenario<P> of(Protocol<P> protocol) {
        UncheckedClaims.refuse(protocol);
        return new Scenario<>(protocol);
    }

    /** The heard-of set with these senders. A process hears itself only if it is among them. */
    public static PidSet heard(int... senders) {
        return PidSet.of(IntStream.of(senders).mapToObj(Pid::of).toArray(Pid[]::new));
    }

    /** Sets the coordinators of the first phases; in other phases the processes take turns. Call this before {@link #inputs}. */
    public Scenario<P> coordinators(int... processes) {
        requireUnstarted("coordinators");
        coordinators = IntStream.of(processes).mapToObj(Pid::of).toList();
        return this;
    }

    /** Sets the outcomes of some coin tosses; the others come from a fixed seed. Call this before {@link #inputs}. */
    public Scenario<P> coins(RecordedCoins.Toss... tosses) {
        requireUnstarted("coins");
        coins = List.of(tosses);
        return this;
    }

    /**
     * Checks only the claims of these names, so that a run can go on where an invariant has broken. Call this before {@link #inputs}.
     *
     * @throws IllegalArgumentException if the algorithm has no such claim
     */
    public Scenario<P> checkOnly(String... claims) {
        requireUnstarted("checkOnly");
        Map<String, List<String>> known = new LinkedHashMap<>();
        protocol.spec().claims().forEach(claim -> known.put(claim.name(), List.of(claim.name())));
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            List<String> steps = phases.links().stream().map(phases::nameOf).toList();
            steps.forEach(step -> known.put(step, List.of(step)));
            known.put(phases.name(), steps);
        }
        Set<String> names = new HashSet<>();
        for (String name : claims) {
            if (!known.containsKey(name)) {
                throw new IllegalArgumentException(
                        protocol.name() + " has no claim \"" + name + "\"; its claims are " + known.keySet());
            }
            names.addAll(known.get(name));
        }
        checked = names::contains;
        return this;
    }

    /** Starts one process for each input. */
    public Scenario<P> inputs(@Nullable Object... inputs) {
        requireUnstarted("inputs");
        coordinators.forEach(p -> member(p.index(), inputs.length));
        coins.forEach(toss -> member(toss.process().index(), inputs.length));
        Schedule start = new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                Arrays.asList(inputs),
                coordinators,
                coins,
                List.of());
        run = new CheckedRun<>(protocol, start, checked);
        run.check();
        return this;
    }

    /** Executes one round in which p0, p1, … hear these senders. */
    public Scenario<P> round(PidSet... heard) {
        int n = started().lockstep().n();
        if (heard.length != n) {
            throw new IllegalArgumentException(
                    "a round of " + n + " processes needs one heard-of set for each, and has " + heard.length);
        }
        return round(HeardOfSets.of(heard));
    }

    /** Executes one round with these heard-of sets, which may also alter messages. */
    public Scenario<P> round(HeardOfSets heard) {
        started().step(heard);
        return this;
    }

    /** Executes so many rounds in which all hear all. */
    public Scenario<P> roundsWithoutLoss(int count) {
        if (count < 0) {
            throw new IllegalArgumentException(count + " rounds cannot be executed; give 0 or more");
        }
        for (int i = 0; i < count; i++) {
            round(HeardOfSets.complete(started().lockstep().n()));
        }
        return this;
    }

    /** Fails unless the process has this output, such as a decision. */
    public Scenario<P> assertOutput(int process, Object expected) {
        Optional<?> output = output(process);
        return require(
                output.isPresent() && !Content.differ(output.get(), expected),
                () -> "p" + process + " should have the output " + StateFields.show(expected) + ", but has "
                        + output.map(StateFields::show).orElse("none"));
    }

    /** Fails if the process has an output. */
    public Scenario<P> assertNoOutput(int process) {
        Optional<?> output = output(process);
        return require(
                output.isEmpty(),
                () -> "p" + process + " should have no output, but has " + StateFields.show(output.orElseThrow()));
    }

    /** Fails unless the condition holds now. It is written like a claim, as in {@code g -> g.forAll(p -> p.x == 1)}. */
    public Scenario<P> assertState(String name, StateClaim<P> condition) {
        return require(condition.holds(started().lockstep().now()), () -> "\"" + name + "\" is false");
    }

    /** The process itself, for reading its fields. Later rounds change it. */
    public P process(int process) {
        return started().lockstep().now().at(member(process));
    }

    /** The current output of the process, if any. */
    public Optional<?> output(int process) {
        return started().lockstep().output(member(process));
    }

    /** A copy of the process as it is now, on which a test can set fields and run single rounds. The scenario is not affected. */
    public IsolatedProcess<P> isolate(int process) {
        Lockstep<P> group = started().lockstep();
        ProcessHost<P> copy =
                protocol.host(group.n(), member(process), group.coordinators(), RecordedCoins.replayed(coins, 0));
        protocol.fields().copy(process(process), copy.process());
        return new IsolatedProcess<>(protocol, copy).moveTo(group.round());
    }

    /** The table of the run so far. */
    @Override
    public String toString() {
        return run == null ? protocol.name() + " without inputs" : run.table();
    }

    private Scenario<P> require(boolean holds, Supplier<String> problem) {
        if (!holds) {
            throw new AssertionError(problem.get() + "\n" + this);
        }
        return this;
    }

    private Pid member(int process) {
        return member(process, started().lockstep().n());
    }

    static Pid member(int process, int n) {
        if (process < 0 || process >= n) {
            throw new IllegalArgumentException(
                    "there is no process " + process + " in a group of " + n + "; they count from 0");
        }
        return Pid.of(process);
    }

    private CheckedRun<P> started() {
        if (run == null) {
            throw new IllegalStateException("the scenario has no processes yet; call inputs(...) first");
        }
        return run;
    }

    private void requireUnstarted(String method) {
        if (run != null) {
            throw new IllegalStateException(
                    method + "(...) comes too late, since inputs(...) has started the processes");
        }
    }
}
