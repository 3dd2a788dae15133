package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Verification;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Proves an algorithm of the catalogue from its compiled code, and compares the verdicts with {@code proofs/NAME.txt}. */
final class CatalogProofs {
    /** Few, because translation validation has a test of its own. */
    private static final int VALIDATION_CASES = 20;

    /** Whether a report has such a note depends on the solver's effort, so golden files leave it out. */
    private static final Pattern OUT_OF_EFFORT =
            Pattern.compile("a self-check of (.*) did not finish .* units is exhausted");

    /** The only rounds that may have such a note. */
    private static final Map<String, String> HARD_TO_VALIDATE = Map.of(
            "ByzantineSynchroniser",
            "round Enter",
            "GossipCounter",
            "round Gossip",
            "MultiLastVoting",
            "round Collect");

    private CatalogProofs() {}

    /** The algorithms that have a proof. */
    static List<Entry> entries() {
        return Catalog.entries().stream()
                .filter(entry -> entry.unproved().isEmpty())
                .toList();
    }

    /** The algorithms that {@code -Pmedium} proves: the best known, and cheap ones of other families. */
    static List<Entry> central() {
        return Stream.of(
                        "OneThirdRule",
                        "UniformVoting",
                        "LastVoting",
                        "FloodMin",
                        "UniformReliableBroadcast",
                        "TwoPhaseCommit")
                .map(name -> Catalog.find(name).orElseThrow())
                .toList();
    }

    /**
     * Every claim is proved within the algorithm's budget, with the recorded verdicts. Only seed 0 updates the record,
     * and is checked by the kernel.
     */
    static void assertProved(Entry entry, int seed) {
        if (seed == 0 && (Cvc5.isInstalled() || System.getenv("CI") != null)) {
            Report report = new Verifier(options(seed), Progress.none(), Reader.create(), new Cvc5())
                    .verify(entry.load(4, Map.of()));
            assertDerived(report.secondOpinion().orElseThrow());
            assertProved(entry, seed, report);
        } else {
            assertProved(entry, seed, verified(entry, seed));
        }
    }

    /** The kernel derives every clause, and cvc5 finds every script unsatisfiable. They are those of the evidence. */
    private static void assertDerived(SecondOpinion opinion) {
        assertThat(opinion.opinions())
                .filteredOn(SecondOpinion.Opinion::isDoubted)
                .isEmpty();
        assertThat(opinion.notDerived()).as("clauses that are not derived").isZero();
        assertThat(opinion.derived()).as("derived clauses").isPositive().isGreaterThanOrEqualTo(opinion.scripts());
        assertThat(opinion.count(SecondOpinion.Outcome.CONTRADICTED))
                .as("contradicted proofs")
                .isZero();
        assertThat(opinion.asked()).as("proofs that cvc5 was asked about").isPositive();
    }

    private static Options options(int seed) {
        return Options.seeded(seed).validating(VALIDATION_CASES);
    }

    static void assertProved(Entry entry, int seed, Report report) {
        Verification.of(report).assertProved();
        assertThat(report.exitCode()).isZero();
        String golden = "proofs/" + entry.name() + ".txt";
        if (seed == 0) {
            Golden.assertSame(golden, claims(report));
        } else {
            assertThat(claims(report)).as("seed " + seed).isEqualTo(String.join("\n", Golden.lines(golden)) + "\n");
        }
        assertThat(report.notes().stream()
                        .map(OUT_OF_EFFORT::matcher)
                        .filter(Matcher::matches)
                        .map(note -> note.group(1)))
                .as("what the solver could not validate within its budget")
                .allMatch(part -> part.equals(HARD_TO_VALIDATE.get(entry.name())));
        EffortBudgets.assertWithin(entry.name(), report);
    }

    static Report verified(Entry entry, int seed) {
        return new Verifier(options(seed), Progress.none(), Reader.create()).verify(entry.load(4, Map.of()));
    }

    /** The verdict on each claim, what it holds under, how many obligations it took, what good rounds need, and which branches are never taken. */
    private static String claims(Report report) {
        StringBuilder text = new StringBuilder();
        for (ClaimReport claim : report.claims()) {
            int obligations = claim.obligations().size();
            text.append(
                            claim.verdict().strength().startsWith("REACHED")
                                    ? "REACHED"
                                    : claim.verdict().strength())
                    .append("  ")
                    .append(claim.kind())
                    .append(" \"")
                    .append(claim.name())
                    .append(
                            obligations == 0
                                    ? "\""
                                    : "\", " + obligations + (obligations > 1 ? " obligations" : " obligation"))
                    .append(claim.holdsIf().isEmpty() ? "" : ", if " + claim.holdsIf())
                    .append('\n');
        }
        for (LivenessRequirements liveness : report.details().liveness()) {
            liveness.remarks()
                    .forEach(remark -> text.append("progress: ").append(remark).append('\n'));
            // the case itself depends on the solver's seed
            liveness.warnings()
                    .forEach(it -> text.append("warning: " + it.round() + " can close too early, n=" + it.n() + "\n"));
        }
        report.notes().stream()
                .filter(note -> !OUT_OF_EFFORT.matcher(note).matches())
                .forEach(note -> text.append("note: ").append(note).append('\n'));
        return text.toString();
    }
}
