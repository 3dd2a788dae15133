package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class SmallGroupExplorationsTest {
    /** Counts the rounds in which it heard of more than f others; that is one after the first at most, some would say. */
    static final class Listener extends RoundProcess<Integer, Integer> {
        @Parameter("a threshold")
        final int f;

        int heard;

        Listener(int f) {
            this.f = f;
        }

        @Override
        protected void init(Integer input) {
            heard = 0;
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
                if (in.size() > 2) {
                    throw new IllegalStateException("too many");
                }
                if (in.size() > f) {
                    heard = heard + 1;
                }
            }
        }

        static final class Claims implements Specification<Listener> {
            @Override
            public void specify(Spec<Listener> spec) {
                spec.constrain("f < n", p -> p.f < p.n() && p.f >= 0);
                spec.invariant("never below zero", g -> g.forAll(p -> p.heard >= 0));
                spec.invariant("at most one", g -> g.forAll(p -> p.heard <= 1));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Protocol<Listener> load(Map<String, Integer> parameters) {
        return (Protocol<Listener>) Protocol.of(Listener.class, parameters);
    }

    private static List<Report.Explored> met(Instances<?> instances, List<Integer> smallest, String... proved) {
        try (VerificationScheduler scheduler = new VerificationScheduler(2, (done, total, task) -> {})) {
            TaskResultCache none = new TaskResultCache(ProofStore.none(), () -> false);
            return new SmallGroupExplorations<>(
                            new AllowedGroups<>(instances, smallest, n -> Optional.empty()),
                            ProvedClaims.of(List.of(proved)),
                            1_000,
                            none,
                            List::of,
                            scheduler)
                    .await();
        }
    }

    private static List<Report.Explored> met(String proved) {
        return met(new Instances<>(SmallGroupExplorationsTest::load, List.of("f")), List.of(1, 2), proved);
    }

    private static Instances<Listener> among(String constraint, IntPredicate size) {
        return new Instances<>(
                values -> load(values).withClaims(spec -> {
                    spec.include(load(values).spec(), name -> true);
                    spec.constrain(constraint, p -> size.test(p.n()));
                }),
                List.of("f"));
    }

    @Test
    void millions_of_assignments_of_five_processes_use_up_the_budget_before_they_are_listed() {
        Instances<Listener> five = new Instances<>(
                values -> load(values).withClaims(spec -> {
                    spec.include(load(values).spec(), name -> true);
                    spec.constrain("five", p -> p.n() == 5 && p.f == 0);
                    spec.assume("few", g -> g.count(p -> g.heardOf(p).size() > 2) == 0);
                }),
                List.of("f"));

        assertThat(met(five, List.of(5), "never below zero"))
                .last()
                .satisfies(it -> assertThat(it.text()).isEqualTo("n=5 f=0 values=2 up to round 0"));
    }

    @Test
    void a_proved_claim_that_a_run_breaks_is_a_disagreement_with_the_run() {
        Disagreement disagreement = catchThrowableOfType(Disagreement.class, () -> met("at most one"));

        assertThat(disagreement.claim()).isEqualTo("at most one");
        assertThat(disagreement.trace().schedule().n()).isEqualTo(2);
        assertThat(disagreement.trace().schedule().rounds()).hasSize(2);
        assertThat(disagreement.trace().violation().orElseThrow().claim()).isEqualTo("at most one");
        assertThat(disagreement)
                .hasMessage("\"at most one\" of Listener is proved for all n, but a run of the code among 2"
                        + " processes, executed in lock-step, breaks it;"
                        + " this is a bug in Earshot, so rely on neither result; please report it with the run\n"
                        + disagreement.trace().table());
    }

    @Test
    void code_that_throws_where_all_is_said_to_be_defined_is_a_disagreement() {
        Disagreement disagreement = catchThrowableOfType(Disagreement.class, () -> met("never below zero"));

        assertThat(disagreement.claim()).isEqualTo(Obligations.DEFINEDNESS);
        assertThat(disagreement.trace().schedule().n()).isEqualTo(3);
    }

    @Test
    void what_was_explored_is_told_with_parameters_and_rounds() {
        List<Report.Explored> explored = met(among("n < 3", n -> n < 3), List.of(1, 2), "never below zero");

        assertThat(SmallGroupExplorations.notes(explored).all())
                .singleElement(as(STRING))
                .startsWith("explored n=2 f=0 values=3 ")
                .contains(", n=2 f=1 values=3 ", ", n=3 (nothing, for the constraints exclude it)")
                .endsWith(" as well: no executed run breaks what is proved");
        assertThat(explored).extracting(Report.Explored::n).containsExactly(2, 2, 3);
        assertThat(explored)
                .extracting(Report.Explored::parameters)
                .containsExactly(Map.of("f", 0), Map.of("f", 1), Map.of());
        assertThat(explored).extracting(Report.Explored::values).containsExactly(3, 3, 0);
        // it goes on counting rounds for ever, and the claim that is not proved does not stop it
        assertThat(explored).noneMatch(Report.Explored::whole);
        assertThat(explored.get(0).rounds()).isGreaterThan(2);
    }

    @Test
    void a_constraint_that_excludes_two_and_three_processes_does_not_switch_it_off() {
        Disagreement disagreement = catchThrowableOfType(
                Disagreement.class, () -> met(among("n >= 4", n -> n >= 4), List.of(4, 5), "never below zero"));

        assertThat(disagreement.trace().schedule().n()).isEqualTo(4);
    }

    @Test
    void that_no_run_was_explored_is_told_to_the_author() {
        ReportNotes notes =
                SmallGroupExplorations.notes(met(among("n >= 9", n -> n >= 9), List.of(9, 10), "never below zero"));

        assertThat(notes.forAuthors())
                .containsExactly("the proofs were not cross-checked by exploration: n=2 (nothing, for the constraints"
                        + " exclude it), n=3 (nothing, for the constraints exclude it)");
    }

    @Test
    void a_claim_that_throws_is_an_error_and_not_a_note() {
        Instances<Listener> throwing = new Instances<>(
                values -> load(values)
                        .withClaims(spec -> spec.invariant("odd", g -> g.forAll(p -> 1 / (1 - p.heard) > 0))),
                List.of("f"));

        assertThatThrownBy(() -> met(throwing, List.of(1, 2), "odd"))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith(
                        "Listener is not proved, since a run with n=2 f=0 ends in an error: claim \"odd\" at");
    }
}
