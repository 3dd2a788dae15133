package dev.earshot.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.evidence.RunBounds;
import dev.earshot.verifier.tla.Bounds;
import dev.earshot.verifier.tla.TlaExport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What has no text in TLA+ is named, and so is a name that TLA+ has already. */
@Tag("medium")
class OmissionsTest {
    abstract static class Toy extends RoundProcess<Integer, Integer> {
        long x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Next());
        }

        @Override
        public Optional<Integer> output() {
            return Optional.empty();
        }

        void hear(int count) {}

        final class Next extends Round<Long> {
            @Override
            public void send(Outbox<Long> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Long> in) {
                hear(in.size());
            }
        }
    }

    static final class Plain extends Toy {}

    static final class Large extends Toy {
        @Override
        void hear(int count) {
            x = count == 0 ? 1L << 40 : x;
        }
    }

    static final class Nested extends Toy {
        Optional<Optional<Integer>> heard = Optional.empty();

        @Override
        void hear(int count) {
            heard = Optional.of(Optional.of(count));
        }
    }

    static final class Slack extends Toy {
        final int f;

        Slack(int f) {
            this.f = f;
        }

        static final class Claims implements Specification<Slack> {
            @Override
            public void specify(Spec<Slack> spec) {
                spec.constrain("0 <= 3f < n", p -> p.f >= 0 && 3 * p.f < p.n());
            }
        }
    }

    private static TlaExport export(Protocol<?> protocol) {
        return ExportedAlgorithm.of(protocol).orElseThrow().export();
    }

    @Test
    void a_round_that_cannot_be_exported_leaves_no_module() {
        TlaExport export = export(Protocol.of(Large::new));

        assertThat(export.files()).isEmpty();
        assertThat(export.omissions())
                .singleElement()
                .asString()
                .matches(
                        "the algorithm: in round Next at OmissionsTest.java:\\d+, the number 1099511627776 is beyond the 32 bits that TLC has");
    }

    @Test
    void a_field_that_cannot_be_exported_leaves_no_module() {
        assertThat(export(Protocol.of(Nested::new)).omissions())
                .containsExactly(
                        "the algorithm: in the field heard, an Optional holds an Optional; put a record around the inner one");
    }

    @Test
    void a_claim_that_cannot_be_exported_is_named_in_the_first_lines_and_the_others_stay() {
        TlaExport export = export(Protocol.of(Plain::new, (Spec<Plain> spec) -> {
            spec.invariant("small", g -> g.forAll(p -> p.x <= 1L << 40));
            spec.invariant("min", g -> g.forAll(p -> p.x >= 0));
        }));

        assertThat(export.omissions())
                .containsExactly("small: the number 1099511627776 is beyond the 32 bits that TLC has");
        assertThat(export.files().get("Plain.tla").split("EXTENDS", -1)[0]).contains("NOT EXPORTED: small: ");
        assertThat(export.files().get("Plain.tla")).contains("Next_2Update(p, HO) ==", "\\* min\nMin_2 ==");
        assertThat(export.files().get("Plain.cfg")).endsWith("}\nINVARIANT Min_2\n");
    }

    private static Optional<Bounds> boundsFrom(long least) {
        return RunBounds.usual(
                Protocol.of(Plain::new, (Spec<Plain> spec) -> spec.given("large", g -> g.forAll(p -> p.x >= least))),
                List.of());
    }

    @Test
    void tlc_gets_values_that_meet_the_conditions_on_inputs_or_no_instance() {
        assertThat(boundsFrom(0).orElseThrow().values()).containsExactly(0L, 1L);
        assertThat(boundsFrom(1).orElseThrow().values()).containsExactly(1L, 2L);
        assertThat(boundsFrom(2).orElseThrow().values()).containsExactly(2L, 3L);
        assertThat(boundsFrom(1000)).isEmpty();
    }

    static final class Late extends Toy {
        int rounds;

        @Override
        void hear(int count) {
            rounds++;
        }

        @Override
        public Optional<Integer> output() {
            return rounds < 5 ? Optional.empty() : Optional.of(0);
        }
    }

    @Test
    void tlc_gets_enough_phases_for_an_output() {
        assertThat(RunBounds.usual(Protocol.of(Late.class, Map.of()), List.of()).map(Bounds::phases))
                .contains(5);
        assertThat(boundsFrom(0).map(Bounds::phases)).contains(2);
    }

    @Test
    void tlc_gets_a_fourth_process_if_three_tolerate_no_fault() {
        Bounds bounds = RunBounds.usual(Protocol.of(Slack.class, Map.of("f", 0)), List.of())
                .orElseThrow();

        assertThat(bounds.n()).isEqualTo(4);
        assertThat(bounds.parameters()).containsEntry("f", 1);
    }

    @Test
    void a_step_claim_that_stuttering_breaks_makes_each_round_change_the_phase() {
        TlaExport export = export(Protocol.of(
                Plain::new,
                (Spec<Plain> spec) -> spec.step("grows", (before, after) -> before.forAll(p -> p.x < after.at(p).x))));

        assertThat(export.files().get("Plain.tla")).contains("Advance == phase' = phase + 1");
    }
}
