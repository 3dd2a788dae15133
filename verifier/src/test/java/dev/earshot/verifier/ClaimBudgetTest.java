package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.AdviceTest.Counting;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What cannot be decided is given up early. The claims with 19 are false only in groups that nobody searches. */
class ClaimBudgetTest {
    private static final Effort LITTLE = new Effort(200_000, 200_000);

    /** Groups of two are searched before a proof, and groups of three after it. Nothing is explored. */
    private static final Options SMALL = new Options(
            new Settings(List.of(new Settings.Attempt(Tier.LEAN, LITTLE, 0)), Effort.USUAL, 1, 2, 3),
            Effort.USUAL,
            1_000_000,
            1_000_000,
            3,
            1,
            1,
            1,
            0,
            1,
            false);

    private Report verified(Specification<Counting> claims) {
        return new Verifier(SMALL, Progress.none(), Reader.create()).verify(Protocol.of(Counting::new, claims));
    }

    private static Report.ClaimReport claim(Report report, String name) {
        return report.claims().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Tag("medium")
    @Test
    void the_first_open_obligation_of_each_claim_uses_up_its_budget() {
        Report report = verified(spec -> {
            spec.step("few count", (before, after) -> after.count(p -> p.counted > 0) < 19);
            spec.step("few show", (before, after) -> after.count(p -> p.shown > 0) < 19);
        });

        for (String name : List.of("few count", "few show")) {
            assertThat(claim(report, name).obligations())
                    .extracting(it -> ((Verdict.Unknown) it.verdict()).why().contains("only a short attempt"))
                    .containsExactly(false, true);
        }
    }

    private static List<Boolean> areCut(Report report) {
        return report.claims().stream()
                .flatMap(it -> it.obligations().stream())
                .map(Report.ObligationReport::verdict)
                .filter(Verdict.Unknown.class::isInstance)
                .map(it -> ((Verdict.Unknown) it).why().endsWith("another claim is open or refuted"))
                .toList();
    }

    @Tag("medium")
    @Test
    void an_open_invariant_uses_up_the_budget_of_all_claims_whatever_the_cache_holds() {
        Verifier verifier = new Verifier(SMALL, (done, total, task) -> {}, Reader.create(), ProofStore.inMemory());
        Protocol<Counting> protocol = Protocol.of(Counting::new, spec -> {
            spec.invariant("few count", g -> g.count(p -> p.counted > 0) < 19);
            spec.invariant("few count many", g -> g.count(p -> p.counted > 1) < 18);
        });

        assertThat(areCut(verifier.verify(protocol))).containsExactly(false, true);
        assertThat(areCut(verifier.verify(protocol))).containsExactly(false, true);
    }

    @Tag("medium")
    @Test
    void a_hard_claim_is_proved_beside_two_properties_that_exhaust_their_effort() {
        Effort tiny = new Effort(12_000, 100_000);
        // only the long attempts with patterns have any budget
        List<Settings.Attempt> attempts = Stream.of(Tier.values())
                .map(tier -> new Settings.Attempt(
                        tier, tier == Tier.NARROW || tier == Tier.QUORUMS ? new Effort(1, 1) : tiny, 0))
                .toList();
        Settings proving = new Settings(attempts, Effort.USUAL, 1, 2, 2);
        Options options = new Options(proving, Effort.USUAL, 1_000_000, 1_000_000, 2, 1, 1, 1, 0, 1, false);
        Protocol<Counting> protocol = Protocol.of(Counting::new, spec -> {
            spec.property(
                    "few count",
                    g -> g.forAll(p ->
                            g.count(q -> q.counted > p.shown && q.shown > p.counted || q.shown == 1 && q.counted != 2)
                                    < 19));
            spec.property(
                    "few show",
                    g -> g.forAll(p ->
                            g.count(q -> q.counted > p.shown && q.shown > p.counted || q.shown == 2 && q.counted != 1)
                                    < 19));
            spec.property("hard", g -> g.count(p -> p.counted > 1) <= g.n());
        });

        Report report = new Verifier(options, Progress.none(), Reader.create()).verify(protocol);

        for (String name : List.of("few count", "few show")) {
            assertThat(claim(report, name).verdict())
                    .isInstanceOfSatisfying(
                            Verdict.Unknown.class, it -> assertThat(it.why()).endsWith("is exhausted"));
        }
        Sequent hard = sequent(protocol, "at the start of Count: hard");
        assertThat(ProofSearch.Goal.briefly(new Prover(proving), hard)).isInstanceOf(Outcome.Unknown.class);
        assertThat(claim(report, "hard").verdict()).isInstanceOf(Verdict.Proved.class);
    }

    private static Sequent sequent(Protocol<?> protocol, String obligation) {
        return Obligations.of(Reader.create().read(protocol).system().orElseThrow()).stream()
                .filter(it -> it.name().equals(obligation))
                .findFirst()
                .orElseThrow()
                .alternatives()
                .get(0);
    }

    @Test
    void the_size_of_a_larger_group_adds_no_integers_to_the_search_but_the_bound_of_a_field_does() {
        Protocol<Counting> protocol = Protocol.of(Counting::new, spec -> {
            spec.property("size", g -> g.count(p -> p.shown > 0) < 19);
            spec.property("both", g -> g.count(p -> p.shown > 0) < 19 && g.forAll(p -> p.shown < 19));
        });
        Prover prover = new Prover(Settings.USUAL);
        Sequent size = sequent(protocol, "at the start of Count: size");

        assertThat(prover.refute(size, 3))
                .isInstanceOfSatisfying(
                        SearchResult.None.class,
                        it -> assertThat(it.bounds().largest()).isEqualTo(4));
        assertThat(prover.refute(size, 19)).isInstanceOf(SearchResult.Found.class);
        assertThat(prover.refute(sequent(protocol, "at the start of Count: both"), 1))
                .isInstanceOf(SearchResult.Found.class);
    }

    @Tag("medium")
    @Test
    void a_later_obligation_is_still_refuted_in_a_larger_group() {
        Report report = verified(spec -> spec.step(
                "few",
                (before, after) ->
                        after.count(p -> p.counted > 0) < 19 && after.count(p -> p.shown != before.at(p).shown) < 3));

        assertThat(claim(report, "few").obligations())
                .extracting(Report.ObligationReport::verdict)
                .hasExactlyElementsOfTypes(Verdict.Unknown.class, Verdict.NotInductive.class);
    }

    @Test
    void a_short_attempt_searches_larger_groups_as_hard_as_a_whole_one() {
        Sequent sequent = sequent(
                Protocol.of(
                        Counting::new,
                        spec -> spec.step("few", (before, after) -> after.count(p -> p.counted > 0) < 3)),
                "across Count: few");
        long units = 5 * new Prover(SMALL.proving()).refute(sequent, 3).effort();
        Prover prover = new Prover(new Settings(SMALL.proving().attempts(), new Effort(units, units), 1, 2, 3));

        assertThat(prover.prove(prover.searched(List.of(sequent), 1).get(0), Prover.Patience.GLANCE))
                .isInstanceOf(Outcome.Refuted.class);
    }
}
