package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verdicts where the constraints leave out small groups, large ones, or all. */
class GroupsTest {
    /** Never does anything: there are never more messages than processes. */
    static class Idle extends RoundProcess<Integer, Integer> {
        boolean crowded;

        @Override
        protected void init(Integer input) {
            crowded = false;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() > n()) {
                    crowded = true;
                }
            }
        }
    }

    /** Is only for groups that are larger than a number that is large. */
    static final class Wanted extends Idle {
        @Parameter("how many are wanted")
        final int k;

        Wanted(int k) {
            this.k = k;
        }

        static final class Claims implements Specification<Wanted> {
            @Override
            public void specify(Spec<Wanted> spec) {
                spec.constrain("more than are wanted", p -> 5 <= p.k && p.k < p.n());
                spec.invariant("nobody is crowded", g -> g.none(p -> p.crowded));
            }
        }
    }

    private static Report verified(Condition<Idle> constraint) {
        return ToyBudget.verifier().verify(Protocol.of(Idle::new, (Spec<Idle> spec) -> {
            spec.constrain("as many as that", constraint);
            spec.invariant("nobody is crowded", g -> g.none(p -> p.crowded));
        }));
    }

    private static Verdict verdict(Condition<Idle> constraint) {
        return verified(constraint).claims().get(0).verdict();
    }

    @Tag("medium")
    @Test
    void premises_are_possible_if_only_larger_groups_satisfy_them() {
        Report wanted = ToyBudget.verifier().verify(Protocol.of(Wanted.class, Map.of("k", 7)));

        assertThat(wanted.claims().get(0).verdict().strength())
                .isEqualTo("PROVED for all n with: more than are wanted");
        assertThat(verdict(p -> p.n() > 15)).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(p -> p.n() == 5 || p.n() > 20)).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void vacuous_is_what_was_proved_to_be_impossible_for_every_n() {
        Verdict verdict = verdict(p -> 5 < p.n() && p.n() < 3);

        assertThat(verdict)
                .isEqualTo(
                        new Verdict.Vacuous("the premises contradict each other for every n, so any proof is vacuous"));
    }

    @Tag("medium")
    @Test
    void a_proof_about_groups_that_are_too_large_to_be_searched_is_none() {
        Verdict verdict = verdict(p -> p.n() > 1000);

        assertThat(verdict).isInstanceOfSatisfying(Verdict.Unknown.class, unknown -> {
            assertThat(unknown.why())
                    .isEqualTo(
                            "there is a proof, but no group was found that satisfies its premises, and none that the constraints"
                                    + " allow at all, so it may be vacuous");
            assertThat(unknown.held()).isEmpty();
            assertThat(unknown.leaf()).isEmpty();
            assertThat(unknown.hint())
                    .isEqualTo("weaken the constraints until they allow a group of at most 7 with small integers");
        });
    }

    @Tag("medium")
    @Test
    void what_is_possible_for_one_process_is_not_for_three_if_there_are_no_more() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Idle::new, (Spec<Idle> spec) -> {
            spec.constrain("at most three", p -> p.n() <= 3);
            spec.termination("all are crowded")
                    .when("nobody else is there", g -> g.n() == 1)
                    .then("they are, or alone", g -> g.n() == 1 || g.forAll(p -> p.crowded));
        }));

        assertThat(report.claims().get(0).verdict()).isInstanceOf(Verdict.Unknown.class);
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void every_output_names_the_constraints_under_which_something_is_proved() {
        Reports reports = Reports.of(List.of(verified(p -> p.n() < 4)));

        for (Format format : Format.values()) {
            assertThat(reports.render(format))
                    .as(format.name())
                    .contains("as many as that")
                    .doesNotContainPattern("(?i)(proved|valid) for all n(?! with: as many as that)");
        }
        assertThat(reports.text())
                .contains("PROVED for all n with: as many as that   invariant   nobody is crowded")
                .contains("the constraint \"as many as that\" is n <= 3 (GroupsTest.java:");
    }
}
