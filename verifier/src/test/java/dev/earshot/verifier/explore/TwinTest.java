package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyAte;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.SenderOrder;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every fast way agrees with the reference explorer. */
class TwinTest {
    static Stream<Arguments> spaces() {
        return Stream.of(
                space("one-third rule", Protocol.of(() -> new ToyOneThirdRule<Integer>()), ExplorationOptions.of(3)),
                space("one-third rule, 3 values", Protocol.of(() -> new ToyOneThirdRule<Integer>()), values(2, 3)),
                space("one half rule", Protocol.of(() -> new ToyOneThirdRule<Integer>(3, 3)), ExplorationOptions.of(3)),
                space(
                        "uniform voting, split",
                        Protocol.of(() -> new ToyUniformVoting<Integer>()),
                        ExplorationOptions.of(2).withoutAssumptions("no-split")),
                space("last voting", Protocol.of(() -> new ToyLastVoting<Integer>()), bounded(2, 9)),
                space(
                        "heard in a step",
                        Protocol.of(() -> new ToyOneThirdRule<Integer>(), hearing()),
                        ExplorationOptions.of(2)),
                space(
                        "last voting in turns",
                        Protocol.of(() -> new ToyLastVoting<Integer>()),
                        bounded(2, 9).withCoordination(ExplorationOptions.Coordination.TAKING_TURNS)),
                space("commit", Protocol.of(() -> new Commit()), ExplorationOptions.of(3)),
                space("flood-min, early", Protocol.of(() -> new ToyFloodMin(1, 0)), bounded(3, 3)),
                space("altered", Protocol.of(() -> new ToyAte<Integer>(2, 2, 1)), ExplorationOptions.of(2)),
                space("altered, 3 values", Protocol.of(() -> new ToyAte<Integer>(2, 2, 1)), values(2, 3)),
                space(
                        "altered, any",
                        Protocol.of(() -> new ToyAte<Integer>(2, 2, 1)),
                        ExplorationOptions.of(2).withoutAssumptions("at-most-altered(alpha)")),
                space(
                        "some safely heard",
                        Protocol.of(() -> new ToyOneThirdRule<Integer>(), safelyHeard()),
                        ExplorationOptions.of(2)),
                space("Ben-Or among two", Protocol.of(() -> new ToyBenOr()), ExplorationOptions.of(2)));
    }

    /** Spaces that take the twin long. */
    static Stream<Arguments> largerSpaces() {
        return Stream.of(
                space("hear one half", Protocol.of(() -> new ToyOneThirdRule<Integer>(3, 4)), ExplorationOptions.of(3)),
                space("uniform voting", Protocol.of(() -> new ToyUniformVoting<Integer>()), ExplorationOptions.of(3)),
                space(
                        "uniform voting, any",
                        Protocol.of(() -> new ToyUniformVoting<Integer>(true)),
                        ExplorationOptions.of(3)),
                space("last voting, 3", Protocol.of(() -> new ToyLastVoting<Integer>()), bounded(3, 3)),
                space("last voting, no stamps", Protocol.of(() -> new ToyLastVoting<Integer>(true)), bounded(2, 9)),
                space("Ben-Or", Protocol.of(() -> new ToyBenOr()), ExplorationOptions.of(3)),
                space("Ben-Or, two votes", Protocol.of(() -> new ToyBenOr(2)), bounded(3, 4)),
                space("flood-min", Protocol.of(() -> new ToyFloodMin(1)), bounded(3, 3)),
                space("altered, 3", Protocol.of(() -> new ToyAte<Integer>(3, 3, 1)), bounded(3, 1)));
    }

    private static Specification<ToyOneThirdRule<Integer>> safelyHeard() {
        return spec -> {
            spec.assume(ValueFaults.safelyHeardMoreThan(p -> 0));
            spec.assume(PerRound.noSplit());
            spec.property("agreement", Consensus.agreement());
            spec.reachable("some process decides", g -> g.exists(p -> p.decided));
        };
    }

    private static Specification<ToyOneThirdRule<Integer>> hearing() {
        return spec -> {
            spec.step(
                    "who hears nobody stays",
                    (before, after) -> before.forAll(
                            p -> before.heardCount(p) > 0 || after.at(p).x.equals(p.x)));
            spec.step(
                    "who hears all stays",
                    (before, after) -> before.forAll(p ->
                            before.heardCount(p) < before.n() || after.at(p).x.equals(p.x)));
            spec.reachable("some process decides", g -> g.exists(p -> p.decided));
        };
    }

    private static ExplorationOptions values(int n, int values) {
        return ExplorationOptions.of(n).withValues(values);
    }

    private static ExplorationOptions bounded(int n, int rounds) {
        return ExplorationOptions.of(n).withRounds(rounds);
    }

    private static Arguments space(String name, Protocol<?> protocol, ExplorationOptions options) {
        return Arguments.of(name, protocol, options);
    }

    @Tag("medium")
    @ParameterizedTest(name = "{0}")
    @MethodSource("spaces")
    <P extends RoundProcess<?, ?>> void states_and_verdicts_are_those_of_the_twin(
            String name, Protocol<P> protocol, ExplorationOptions options) {
        Searches.Done<P> plain = new Searches<>(Setup.of(protocol, options.withoutRenaming())).run();
        Searches.Done<P> reduced = new Searches<>(Setup.of(protocol, options)).run();
        ReferenceExplorer<P> twin = ReferenceExplorer.explore(protocol, options, keeps(plain.plan()));
        ReferenceExplorer<P> inAnyOrder = reduced.plan().order() == SenderOrder.ANY
                ? ReferenceExplorer.explore(protocol, options, inAnyOrder(keeps(plain.plan())))
                : twin;

        assertThat(plain.stopped()).isEmpty();
        assertThat(states(plain)).isEqualTo(plainly(twin.states()));
        assertThat(depths(plain)).isEqualTo(twin.depths());
        assertThat(reduced.search().tally().states())
                .isEqualTo(plainly(inAnyOrder.states()).size());
        assertThat(depths(reduced)).isEqualTo(twin.depths());
    }

    private static Set<ReferenceExplorer.Keeps> inAnyOrder(Set<ReferenceExplorer.Keeps> keeps) {
        Set<ReferenceExplorer.Keeps> more = EnumSet.of(ReferenceExplorer.Keeps.ANY_ORDER);
        more.addAll(keeps);
        return more;
    }

    /** The states whatever they started from. */
    private static Set<ReferenceExplorer.State> plainly(Set<ReferenceExplorer.State> states) {
        return states.stream()
                .map(it ->
                        new ReferenceExplorer.State(it.round(), it.alive(), it.coordinator(), it.locals(), List.of()))
                .collect(Collectors.toSet());
    }

    @Tag("medium")
    @ParameterizedTest(name = "{0}")
    @MethodSource("spaces")
    <P extends RoundProcess<?, ?>> void transitions_are_those_of_the_twin(
            String name, Protocol<P> protocol, ExplorationOptions options) {
        ExplorationOptions untold = options.withoutRenaming().withClaims("some process decides");
        Searches.Done<P> plain = new Searches<>(Setup.of(protocol, untold)).run();
        ReferenceExplorer<P> twin = ReferenceExplorer.explore(protocol, untold, keeps(plain.plan()));

        assertThat(plain.search().tally().transitions()).isEqualTo(twin.transitions());
    }

    @Tag("heavy")
    @ParameterizedTest(name = "{0}")
    @MethodSource("largerSpaces")
    void larger_spaces_are_those_of_the_twin(String name, Protocol<?> protocol, ExplorationOptions options) {
        states_and_verdicts_are_those_of_the_twin(name, protocol, options);
        transitions_are_those_of_the_twin(name, protocol, options);
    }

    static Set<ReferenceExplorer.Keeps> keeps(SearchSpace<?> plan) {
        Kept kept = plan.kept();
        boolean everyChoice = plan.setup().everyChoice();
        Set<ReferenceExplorer.Keeps> keeps = EnumSet.noneOf(ReferenceExplorer.Keeps.class);
        if (kept.alive()) {
            keeps.add(ReferenceExplorer.Keeps.ALIVE);
        }
        if (kept.coordinator() && everyChoice) {
            keeps.add(ReferenceExplorer.Keeps.COORDINATOR);
        }
        if (kept.hasOneCoordinator()) {
            keeps.add(ReferenceExplorer.Keeps.ONE_COORDINATOR);
        }
        if (kept.roundNumber()) {
            keeps.add(ReferenceExplorer.Keeps.ROUND_NUMBER);
        }
        if (kept.initial()) {
            keeps.add(ReferenceExplorer.Keeps.INITIAL_STATE);
        }
        return keeps;
    }

    private static Set<ReferenceExplorer.State> states(Searches.Done<?> done) {
        StateLayout layout = done.plan().layout();
        Set<ReferenceExplorer.State> states = new HashSet<>();
        done.search()
                .eachState(state -> states.add(new ReferenceExplorer.State(
                        state[StateLayout.ROUND],
                        layout.alive() < 0 ? 0 : state[layout.alive()],
                        layout.coordinator() < 0 ? 0 : state[layout.coordinator()],
                        values(done.plan().locals(), state, layout.locals(), layout.n()),
                        List.of())));
        return states;
    }

    private static List<List<Object>> values(LocalStates locals, int[] state, int from, int n) {
        return new ArrayList<>(IntStream.range(from, from + n)
                .mapToObj(i -> Arrays.asList(locals.values(state[i])))
                .toList());
    }

    private static Map<String, Integer> depths(Searches.Done<?> done) {
        Map<String, Integer> depths = new HashMap<>();
        Findings findings = done.findings();
        List<? extends Claim<?>> claims = done.plan().setup().claims();
        for (int i = 0; i < claims.size(); i++) {
            if (findings.depth(i) != Findings.NEVER) {
                depths.put(claims.get(i).name(), findings.depth(i));
            }
        }
        if (findings.undefinedDepth() != Findings.NEVER) {
            depths.put("definedness", findings.undefinedDepth());
        }
        return depths;
    }
}
