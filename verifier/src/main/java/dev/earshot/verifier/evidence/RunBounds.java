package dev.earshot.verifier.evidence;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.tla.Bounds;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the instances that TLC checks from Earshot's own runs, so that no bound hides one of them. */
public final class RunBounds {
    private static final int USUAL_GROUP = 3;
    private static final int LARGEST_GROUP = 12;

    /** Three processes often tolerate no fault, so a group up to this size is taken in which no parameter is 0. */
    private static final int LARGEST_WITH_CRASHES = 4;

    private static final int LARGEST_WITH_LIARS = 5;

    /** If the values 0 and 1 do not meet the conditions on inputs, so many are tried. */
    private static final int MOST_VALUES = 16;

    private static final int FEWEST_PHASES = 2;

    /** For so many phases an output is awaited. */
    private static final int MOST_PHASES = 64;

    /** The search for the reachable claims in the usual instance visits at most so many states, and a hundred steps for each. */
    private static final int STATES = 20_000;

    private RunBounds() {}

    /** An instance in which the module has this run. */
    public static Bounds of(Protocol<?> protocol, Schedule run) {
        List<Object> lies = run.rounds().stream()
                .flatMap(round -> round.altered().stream())
                .map(HeardOfSets.Altered::message)
                .toList();
        NavigableSet<Long> numbers = first(Domains.LARGEST_ALTERED + 1);
        lies.forEach(lie -> leaves(lie).forEach(leaf -> number(leaf).ifPresent(numbers::add)));
        run.inputs().forEach(input -> parts(input).forEach(part -> length(part).ifPresent(numbers::add)));
        NavigableSet<Long> values = valuesIn(Stream.concat(run.inputs().stream(), lies.stream()));
        for (long filler = 0; values.size() < 2; filler++) {
            values.add(filler);
        }
        return new Bounds(
                run.n(),
                run.parameters(),
                values,
                numbers,
                phases(protocol, run.rounds().size()),
                run.takesTurns() ? 0 : run.coordinators().size());
    }

    /**
     * The instance for the claims that no run breaks: three processes if the algorithm allows that, and enough phases for all
     * of these runs, and in this instance for the reachable claims and for an output.
     *
     * @return empty if no small group meets the constraints and the conditions on inputs
     */
    public static Optional<Bounds> usual(Protocol<?> protocol, Collection<Bounds> runs) {
        IntStream withFaults = IntStream.rangeClosed(
                        USUAL_GROUP, protocol.isAltered() ? LARGEST_WITH_LIARS : LARGEST_WITH_CRASHES)
                .filter(n -> instance(protocol, n, runs)
                        .filter(it -> !it.parameters().containsValue(0))
                        .isPresent());
        return Stream.of(withFaults, IntStream.rangeClosed(USUAL_GROUP, LARGEST_GROUP), IntStream.of(2, 1))
                .flatMap(IntStream::boxed)
                .flatMap(n -> instance(protocol, n, runs).flatMap(it -> usual(it, n, runs)).stream())
                .findFirst();
    }

    /** The allowed parameters that are nearest to those of a run. A parameter counts faults as a rule, so 0 is avoided. */
    private static Optional<Protocol<?>> instance(Protocol<?> protocol, int n, Collection<Bounds> runs) {
        Map<String, Integer> known = runs.stream()
                .max(Comparator.comparing(Bounds::n))
                .map(Bounds::parameters)
                .orElse(protocol.parameters());
        Stream<Protocol<?>> given = Stream.<Protocol<?>>of(protocol)
                .filter(it -> it.brokenConstraint(n).isEmpty());
        return Stream.concat(given, Instances.of(protocol).among(n).stream())
                .min(Comparator.comparingLong(it -> known.entrySet().stream()
                        .mapToLong(each -> Math.abs((long) Math.max(1, each.getValue())
                                - it.parameters().getOrDefault(each.getKey(), 0)))
                        .sum()));
    }

    private static Optional<Bounds> usual(Protocol<?> instance, int n, Collection<Bounds> runs) {
        int phases = IntStream.concat(
                        IntStream.of(FEWEST_PHASES, phasesToReach(instance, n), phasesToOutput(instance, n)),
                        runs.stream().mapToInt(Bounds::phases))
                .max()
                .orElseThrow();
        return values(instance, n)
                .map(values -> new Bounds(
                        n, instance.parameters(), values, first(Domains.LARGEST_ALTERED + 1), phases, FEWEST_PHASES));
    }

    /** Two values, if possible, of which some inputs meet {@code given}. With fewer, TLC would pass agreement or every claim. */
    private static Optional<NavigableSet<Long>> values(Protocol<?> instance, int n) {
        List<List<Object>> small =
                givenInputs(instance, n, 2).distinct().limit(2).toList();
        if (instance.spec().given().isEmpty() || small.size() == 2) {
            return Optional.of(first(2));
        }
        NavigableSet<Long> values = new TreeSet<>();
        for (Iterator<List<Object>> all = givenInputs(instance, n, MOST_VALUES).iterator();
                values.size() < 2 && all.hasNext(); ) {
            values.addAll(valuesIn(all.next().stream()));
        }
        // inputs without numbers still need some values
        return values.isEmpty() ? small.stream().findAny().map(any -> first(2)) : Optional.of(values);
    }

    /** The equal inputs, and some mixed ones, that are made of so many values and meet {@code given}. */
    private static Stream<List<Object>> givenInputs(Protocol<?> instance, int n, int values) {
        List<Object> domain;
        try {
            domain = instance.inputs().domain(values, n);
        } catch (IllegalArgumentException notGenerated) {
            return Stream.empty();
        }
        SplittableRandom random = new SplittableRandom(0);
        Stream<List<Object>> mixed = Stream.generate(
                () -> random.ints(n, 0, domain.size()).mapToObj(domain::get).toList());
        return Stream.concat(
                        domain.stream().limit(Protocol.TRIES).map(it -> Collections.nCopies(n, it)),
                        mixed.limit(Protocol.TRIES))
                .filter(inputs -> instance.givenBrokenBy(inputs).isEmpty());
    }

    /** The numbers in these inputs or messages. Texts stand for any ordered values. */
    private static NavigableSet<Long> valuesIn(Stream<?> wholes) {
        Set<Object> leaves = wholes.flatMap(RunBounds::leaves).collect(Collectors.toSet());
        NavigableSet<Long> values =
                first(leaves.stream().filter(String.class::isInstance).count());
        leaves.forEach(leaf -> number(leaf).ifPresent(values::add));
        return values;
    }

    /** Until some process has an output, if nothing is lost; 0 if none has one soon. Before that, most claims say nothing. */
    private static int phasesToOutput(Protocol<?> instance, int n) {
        try {
            Lockstep<?> run = Lockstep.start(instance, instance.someInputs(n));
            while (phases(instance, run.round() + 1) <= MOST_PHASES) {
                run.step(HeardOfSets.complete(n));
                if (PidSet.all(n).stream().anyMatch(p -> run.output(p).isPresent())) {
                    return phases(instance, run.round());
                }
            }
        } catch (StepException | ProtocolException | IllegalArgumentException noRun) {
            // a fault of the code has the instance of its own run
        }
        return 0;
    }

    private static int phasesToReach(Protocol<?> instance, int n) {
        String[] reachable = instance.spec().claims().stream()
                .filter(it -> it.kind() == Claim.Kind.REACHABLE)
                .map(Claim::name)
                .toArray(String[]::new);
        if (reachable.length == 0 || instance.parameters().isEmpty()) {
            return 0;
        }
        ExplorationOptions options =
                ExplorationOptions.of(n).withClaims(reachable).withThreads(1);
        try {
            return Explorer.explore(
                            instance,
                            options.withBudget(new ExplorationOptions.Budget(
                                    STATES, options.budget().bytes(), Optional.empty(), 100L * STATES)))
                    .summary()
                    .claims()
                    .stream()
                    .filter(it -> it.outcome() == ClaimResult.Outcome.REACHED)
                    .mapToInt(it -> phases(instance, it.rounds().orElse(0)))
                    .max()
                    .orElse(0);
        } catch (ProtocolException | IllegalArgumentException notExplorable) {
            // each reachable claim still has the instance of its own run
            return 0;
        }
    }

    private static int phases(Protocol<?> protocol, int rounds) {
        return protocol.roundOrder().phase(Math.max(0, rounds - 1)) + 1;
    }

    private static NavigableSet<Long> first(long count) {
        return LongStream.range(0, count).boxed().collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<Object> parts(@Nullable Object value) {
        return CompositeValues.isComposite(value) && value != null
                ? Stream.concat(
                        Stream.of(value),
                        Arrays.stream(CompositeValues.of(value)).flatMap(RunBounds::parts))
                : Stream.ofNullable(value);
    }

    private static Stream<Object> leaves(@Nullable Object value) {
        return parts(value).filter(it -> !CompositeValues.isComposite(it));
    }

    private static Optional<Long> number(Object leaf) {
        return leaf instanceof Number number ? Optional.of(number.longValue()) : Optional.empty();
    }

    private static Optional<Long> length(Object part) {
        return part instanceof List<?> || part.getClass().isArray()
                ? Optional.of((long) CompositeValues.of(part).length)
                : Optional.empty();
    }
}
