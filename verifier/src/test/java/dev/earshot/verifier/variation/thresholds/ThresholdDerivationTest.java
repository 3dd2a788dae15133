package dev.earshot.verifier.variation.thresholds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.family.CompiledFamily;
import dev.earshot.verifier.family.FlexibleVariants;
import dev.earshot.verifier.family.Variant;
import dev.earshot.verifier.family.VariantShape;
import dev.earshot.verifier.infer.search.TenVotes;
import dev.earshot.verifier.refute.blocks.OneStepWithLiars;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conditions of the literature are derived from classes that state a wrong one or none, and no invariant for it. */
@Tag("heavy")
class ThresholdDerivationTest {
    @TempDir
    Path folder;

    /** Adopts the most frequent of q1 values, and decides one that q2 hold. With q1 = 0 it throws on an empty mailbox. */
    public static final class Unguarded extends DecidingProcess<Integer, Integer> {
        @Parameter("messages to adopt")
        final int q1;

        @Parameter("messages to decide")
        final int q2;

        int x;

        public Unguarded(int q1, int q2) {
            this.q1 = q1;
            this.q2 = q2;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        static final class Claims implements Specification<Unguarded> {
            @Override
            public void specify(Spec<Unguarded> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() >= q1) {
                    x = in.smallestMostOften();
                    if (in.countOf(x) >= q2) {
                        decide(x);
                    }
                }
            }
        }
    }

    @Test
    void a_repeat_takes_the_condition_and_its_runs_from_the_store() {
        ProofStore store = ProofStore.inMemory();
        List<String> tasks = new CopyOnWriteArrayList<>();
        Supplier<DerivedCondition> derivation = () -> new ThresholdDerivation<>(
                        Protocol.of(Unguarded.class, Map.of("q1", 3, "q2", 3)),
                        Set.of(),
                        Options.usual(),
                        (done, total, task) -> tasks.add(task),
                        Reader.create(),
                        store)
                .derive();
        String excluded = "a run under a condition that is too liberal";

        DerivedCondition first = derivation.get();
        assertThat(tasks).contains(excluded);
        tasks.clear();
        DerivedCondition again = derivation.get();

        assertThat(tasks).doesNotContain(excluded);
        assertThat(again.statements()).isNotEmpty().isEqualTo(first.statements());
        assertThat(again.runs()).isEqualTo(first.runs());
        assertThat(tables(again)).isEqualTo(tables(first));
    }

    private static List<String> tables(DerivedCondition derived) {
        return derived.inequalities().stream()
                .map(part -> part.tooWeak().orElseThrow().table())
                .toList();
    }

    private static void assertDerived(Protocol<?> protocol, String inequality) {
        DerivedCondition derived = new ThresholdDerivation<>(
                        protocol,
                        Set.of("agreement"),
                        Options.usual(),
                        Progress.none(),
                        Reader.create(),
                        ProofStore.none())
                .derive();

        assertThat(derived.inequalities()).singleElement().satisfies(part -> {
            assertThat(part.text()).isEqualTo(inequality);
            assertThat(part.tooWeak().orElseThrow().violation().orElseThrow().claim())
                    .isEqualTo("agreement");
        });
        assertThat(derived.report().orElseThrow().claims())
                .anyMatch(claim -> claim.name().equals("agreement"))
                .allMatch(claim -> claim.verdict() instanceof Verdict.Proved);
    }

    private void assertDerived(VariantShape shape, String inequality) throws Exception {
        Variant variant = FlexibleVariants.of(shape);
        try (CompiledFamily family = new CompiledFamily(folder, List.of(variant))) {
            assertDerived(family.protocol(variant), inequality);
        }
    }

    @Test
    void the_quorums_of_last_voting_must_meet() throws Exception {
        assertDerived(VariantShape.LAST_VOTING, "q1 + q2 > n");
    }

    @Test
    void so_must_those_of_short_last_voting() throws Exception {
        assertDerived(VariantShape.SHORT_LAST_VOTING, "q1 + q2 > n");
    }

    @Test
    void and_those_of_the_new_algorithm() throws Exception {
        assertDerived(VariantShape.NEW_ALGORITHM, "q1 + q2 > n");
    }

    @Test
    void a_decided_value_must_be_the_most_frequent_in_every_quorum() throws Exception {
        assertDerived(VariantShape.ONE_THIRD_RULE, "q1 + 2 q2 > 2 n");
    }

    @Test
    void the_run_for_a_weaker_condition_breaks_a_claim_although_the_code_can_throw_too() {
        assertDerived(Protocol.of(() -> new Unguarded(1, 1)), "q1 + 2 q2 > 2 n");
    }

    @Test
    void ten_rounds_in_a_phase_have_the_condition_of_one() {
        assertDerived(Protocol.of(() -> new TenVotes(1, 1)), "q1 + 2 q2 > 2 n");
    }

    @Test
    void each_liar_counts_twice_in_one_step_consensus() {
        assertDerived(Protocol.of(() -> new OneStepWithLiars(0, 1, 1)), "q1 + 2 q2 > 2 n + 2 f");
    }
}
