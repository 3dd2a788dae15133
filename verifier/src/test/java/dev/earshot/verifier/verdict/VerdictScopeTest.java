package dev.earshot.verifier.verdict;

import static dev.earshot.verifier.verdict.QuickVerification.claim;
import static dev.earshot.verifier.verdict.QuickVerification.verified;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.verdict.Premise.Kind;
import dev.earshot.verifier.verdict.Toys.Echo;
import dev.earshot.verifier.verdict.Toys.LastIsQuiet;
import dev.earshot.verifier.verdict.Toys.Least;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A verdict names all that it rests on. */
class VerdictScopeTest {
    private static final String STAYS = "a raised flag stays";

    private static <P extends Echo> void firstLie(Spec<P> spec) {
        spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
        spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
        spec.step(STAYS, (before, after) -> before.forAll(p -> p.position() < p.f || !p.raised || after.at(p).raised));
    }

    private static <V extends Comparable<V>> void shrinking(Spec<Least<V>> spec) {
        spec.step(
                "never grows",
                (before, after) -> before.forAll(p -> after.at(p).x.compareTo(p.x) <= 0));
        spec.reachable("two differ", g -> g.exists(p -> g.exists(q -> !p.x.equals(q.x))));
    }

    private static Protocol<Echo> spreading() {
        return Protocol.of(() -> new Echo(0), spec -> {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.given("one is raised", g -> g.exists(p -> p.raised));
            spec.termination("all raise")
                    .from("more than f are raised", g -> g.forAll(p -> g.count(q -> q.raised) > p.f))
                    .when(PerRound.complete())
                    .then("all are raised", g -> g.forAll(p -> p.raised));
        });
    }

    @Test
    void a_termination_names_the_states_that_it_starts_from_in_every_format() {
        Report report = verified(spreading());

        ClaimReport termination = claim(report, "all raise");

        assertThat(termination.verdict().strength()).isEqualTo("PROVED for all n with: 0 <= f < n, one is raised");
        assertThat(termination.holdsIf()).isEqualTo("complete, starting from \"more than f are raised\"");
        assertThat(termination.scope().premises())
                .containsExactly(
                        new Premise(Kind.CONSTRAINT, "0 <= f < n"),
                        new Premise(Kind.GIVEN, "one is raised"),
                        new Premise(Kind.GOOD_ROUND, "complete"),
                        new Premise(Kind.START, "more than f are raised"));
        for (Format format : Format.values()) {
            assertThat(Reports.of(List.of(report)).render(format))
                    .as(format.name())
                    .containsPattern("if complete, starting from .{1,6}more than f are raised|\"kind\" ?: \"start\"");
        }
    }

    @Test
    void exploring_names_the_states_that_a_termination_starts_from() {
        assertThat(Explorer.explore(spreading(), ExplorationOptions.of(2))
                        .summary()
                        .notes())
                .contains("\"all raise\" is checked starting from \"more than f are raised\"");
    }

    @Test
    void a_proof_about_a_type_variable_names_its_order_and_a_run_does_not() {
        Report report = verified(Protocol.of(Least<Integer>::new, VerdictScopeTest::shrinking));

        assertThat(claim(report, "never grows").holdsIf()).isEqualTo("V is totally ordered, consistently with equals");
        assertThat(claim(report, "two differ").holdsIf()).isEmpty();
    }

    @Tag("medium")
    @Test
    void the_first_liars_stand_for_any_where_positions_only_say_who_lies() {
        Report report = verified(Protocol.of(() -> new Echo(0), VerdictScopeTest::firstLie));

        assertThat(claim(report, STAYS).verdict()).isInstanceOf(Verdict.Proved.class);
        assertThat(claim(report, STAYS).holdsIf()).isEqualTo("only-first-lie(f)");
    }

    @Tag("medium")
    @Test
    void they_do_not_in_code_that_uses_positions() {
        Report report = verified(Protocol.of(() -> new LastIsQuiet(0), VerdictScopeTest::firstLie));

        assertThat(claim(report, STAYS).holdsIf())
                .isEqualTo("only-first-lie(f); only the first f processes lie, not any f, as the code tells"
                        + " processes apart");
    }

    private static <P extends Echo> void firstLieInGoodRounds(Spec<P> spec) {
        spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
        spec.assume(ValueFaults.atMostLiars(p -> p.f));
        spec.step(STAYS, (before, after) -> before.forAll(p -> !p.raised || after.at(p).raised));
        spec.termination("all stay raised")
                .from("all are raised", g -> g.forAll(p -> p.raised))
                .when(ValueFaults.onlyFirstLie(p -> p.f))
                .then("all are still raised", g -> g.forAll(p -> p.raised));
    }

    @Tag("medium")
    @Test
    void the_first_liars_of_a_good_round_are_named_for_its_termination_alone() {
        Report apart = verified(Protocol.of(() -> new LastIsQuiet(0), VerdictScopeTest::firstLieInGoodRounds));
        Report alike = verified(Protocol.of(() -> new Echo(0), VerdictScopeTest::firstLieInGoodRounds));

        assertThat(claim(apart, "all stay raised").scope().of(Kind.FIRST_LIARS))
                .containsExactly("only the first f processes lie, not any f, as the code tells processes apart");
        assertThat(claim(apart, STAYS).scope().of(Kind.FIRST_LIARS)).isEmpty();
        assertThat(claim(alike, "all stay raised").verdict()).isInstanceOf(Verdict.Proved.class);
        assertThat(claim(alike, "all stay raised").scope().of(Kind.FIRST_LIARS)).isEmpty();
    }

    @Tag("medium")
    @Test
    void nor_in_a_proof_whose_claim_names_a_process() {
        Report report = verified(Protocol.of(() -> new Echo(0), spec -> {
            firstLie(spec);
            spec.property(
                    "the last is honest", g -> g.forAll(p -> g.at(p.inTurn(-1)).position() >= p.f));
        }));

        assertThat(claim(report, "the last is honest").scope().of(Kind.FIRST_LIARS))
                .containsExactly(
                        "only the first f processes lie, not any f, as the specification tells processes apart");
        assertThat(claim(report, STAYS).scope().of(Kind.FIRST_LIARS)).isEmpty();
    }

    @Test
    void a_proof_for_one_value_of_a_parameter_names_it() {
        Protocol<Echo> family =
                Protocol.of(() -> new Echo(2), spec -> spec.property("f is two", g -> g.forAll(p -> p.f == 2)));

        ClaimReport fixed = claim(verified(family.fixed()), "f is two");

        assertThat(fixed.verdict()).isInstanceOf(Verdict.Proved.class);
        assertThat(fixed.holdsIf()).isEqualTo("f = 2");
    }

    @Test
    void an_assumption_that_small_groups_cannot_meet_names_the_others() {
        Report report = verified(Protocol.of(() -> new Echo(0), spec -> {
            spec.assume("all hear of three", g -> g.forAll(p -> g.heardCount(p) >= 3));
        }));

        assertThat(claim(report, "all hear of three").holdsIf()).isEqualTo("n >= 3");
    }

    @Test
    void an_assumption_is_not_proved_to_be_enforced_from_a_false_invariant() {
        Report report = verified(Protocol.of(() -> new Echo(0), spec -> {
            spec.assume(PerRound.complete());
            spec.enforce("one is heard of", (p, heard) -> heard >= 1);
            spec.invariant("it is alone", g -> g.n() == 1);
        }));

        assertThat(claim(report, "complete").verdict()).isEqualTo(new Verdict.Given(List.of("it is alone"), true));
    }
}
