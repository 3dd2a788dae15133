package dev.earshot.verifier.evidence;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.tla.Bounds;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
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

    /** Three processes tolerate no liar as a rule, so a group up to this size is taken in which no parameter is 0. */
    private static final int LARGEST_WITH_LIARS = 5;

    private static final int FEWEST_PHASES = 2;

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
        Set<Object> leaves = Stream.concat(run.inputs().stream(), lies.stream())
                .flatMap(RunBounds::leaves)
                .collect(Collectors.toSet());
        // texts stand for any ordered values
        NavigableSet<Long> values =
                first(leaves.stream().filter(String.class::isInstance).count());
        leaves.forEach(leaf -> number(leaf).ifPresent(values::add));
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
     * of these runs, and for the reachable claims in this instance.
     *
     * @return empty if no small group meets the constraints
     */
    public static Optional<Bounds> usual(Protocol<?> protocol, Collection<Bounds> runs) {
        IntStream withLiars = IntStream.rangeClosed(USUAL_GROUP, protocol.isAltered() ? LARGEST_WITH_LIARS : 0)
                .filter(n -> instance(protocol, n, runs)
                        .filter(it -> !it.parameters().containsValue(0))
                        .isPresent());
        return Stream.of(withLiars, IntStream.rangeClosed(USUAL_GROUP, LARGEST_GROUP), IntStream.of(2, 1))
                .flatMap(IntStream::boxed)
                .flatMap(n -> instance(protocol, n, runs).map(it -> usual(it, n, runs)).stream())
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

    private static Bounds usual(Protocol<?> instance, int n, Collection<Bounds> runs) {
        int phases = IntStream.concat(
                        IntStream.of(FEWEST_PHASES, phasesToReach(instance, n)),
                        runs.stream().mapToInt(Bounds::phases))
                .max()
                .orElseThrow();
        return new Bounds(
                n, instance.parameters(), first(2), first(Domains.LARGEST_ALTERED + 1), phases, FEWEST_PHASES);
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
