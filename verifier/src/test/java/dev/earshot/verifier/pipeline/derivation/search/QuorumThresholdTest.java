package dev.earshot.verifier.pipeline.derivation.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.clauses.JavaClaimPrinter;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.quorums.QuorumGuard;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.derivation.search.QuorumSynods.Grid;
import dev.earshot.verifier.pipeline.derivation.search.QuorumSynods.LooseWall;
import dev.earshot.verifier.pipeline.derivation.search.QuorumSynods.Sites;
import dev.earshot.verifier.pipeline.derivation.search.QuorumSynods.TurnedWall;
import dev.earshot.verifier.pipeline.derivation.search.QuorumSynods.Wall;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.DerivedRounds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("medium")
class QuorumThresholdTest {
    private static List<QuorumThreshold> thresholds(Class<?> type, int... sizes) {
        Protocol<?> protocol = Protocol.of(type, Map.of());
        Map<GroupSize, Protocol<?>> instances = new LinkedHashMap<>();
        IntStream.of(sizes).forEach(n -> instances.put(new GroupSize(n, Map.of()), protocol));
        return QuorumThreshold.ofGuards(Reader.create().read(protocol).orElseThrow(), instances);
    }

    /** A method is named only if it accepts the same sets as the formula that was read. */
    @ParameterizedTest
    @ValueSource(classes = {Wall.class, TurnedWall.class})
    void a_loop_that_ends_at_a_full_or_an_empty_row_is_one_system_with_the_quorums_of_its_method(Class<?> type) {
        assertThat(thresholds(type, 2, 5))
                .extracting(it -> it.words() + ": " + it.java("heard"))
                .containsExactly("a quorum: p.collects(heard)");
        assertThat(QuorumGuard.in(
                        Reader.create().read(Protocol.of(type, Map.of())).orElseThrow()))
                .as("some row is full")
                .allMatch(it -> it.system().test() instanceof Bind some && some.is(Binder.EXISTS));
    }

    @Test
    void a_grid_has_a_kind_of_quorum_for_each_round() {
        List<QuorumThreshold> kinds = thresholds(Grid.class, 3, 6);
        GroupSize six = new GroupSize(6, Map.of());

        assertThat(kinds)
                .extracting(it -> it.words() + ": " + it.java("heard"))
                .containsExactly("a quorum of Collect: p.collects(heard)", "a quorum of Confirm: p.confirms(heard)");
        assertThat(kinds).extracting(it -> it.least(six)).containsExactly(3, 2);
        assertThat(kinds).extracting(it -> it.sufficient(six)).containsExactly(5, 4);
    }

    @Test
    void a_test_that_a_larger_set_can_fail_is_no_threshold() {
        assertThat(thresholds(LooseWall.class, 2, 5)).isEmpty();
    }

    @Test
    void sites_with_names_are_written_as_tests_of_positions() {
        Protocol<?> protocol = Protocol.of(Sites.class, Map.of());
        RoundSystem system = Reader.create().read(protocol).orElseThrow();

        assertThat(JavaClaimPrinter.ofQuorum(
                        QuorumGuard.in(system).get(0).system(), "heard", new StateAccessPaths(protocol, system)))
                .hasValueSatisfying(java ->
                        assertThat(java).contains("heard.contains(q.id())").doesNotContain("EAST"));
    }

    private static Report verified(Class<?> type) {
        return new Verifier(Options.usual(), Progress.none(), Reader.create(), ProofStore.inMemory())
                .inferring(true)
                .deriving()
                .verify(Protocol.of(type, Map.of()));
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(classes = {Grid.class, Wall.class, Sites.class})
    void the_algorithm_is_proved_and_decides_while_the_live_processes_are_a_quorum(Class<?> type) {
        Report report = verified(type);
        DerivedRounds derived = report.details().terminations().derived().get(0);

        assertThat(report.exitCode()).isZero();
        assertThat(derived.isProved()).isTrue();
        assertThat(derived.remarks())
                .anyMatch(it -> it.contains("tolerate crashes while the live processes are a quorum"));
    }

    /** Of five, all but p1 have a majority of the weights, and never decide. */
    static final class SilentHeavyweight extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        static int weight(PidSet set) {
            return set.stream().mapToInt(q -> q.index() < 2 ? 3 : 1).sum();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (id().index() != 0) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (2 * weight(in.senders()) > weight(PidSet.all(n()))) {
                    decide(0);
                }
            }
        }

        static final class Claims implements Specification<SilentHeavyweight> {
            @Override
            public void specify(Spec<SilentHeavyweight> spec) {
                spec.constrain("the others can outweigh p0", p -> p.n() >= 3);
                spec.invariant("zero", g -> g.forAll(p -> !p.decided() || p.decided(0)));
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    @Tag("medium")
    @Test
    void a_live_process_that_never_sends_is_not_said_to_count() {
        Report report = ToyBudget.verifier().deriving().verify(Protocol.of(SilentHeavyweight::new));

        assertThat(report.details().terminations().derived().get(0).remarks())
                .anyMatch(it -> it.contains("while the live processes that send are a quorum"));
    }

    @Tag("heavy")
    @Test
    void a_wall_whose_quorums_need_not_meet_is_refuted() {
        assertThat(verified(LooseWall.class).exitCode()).isEqualTo(1);
    }
}
