package dev.earshot.verifier.report;

import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.verdict.DerivedRounds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Derived good rounds as a block of lines.
 *
 * <pre>
 * DERIVED  OneThirdRule decides in these good rounds; proved for all n
 *   1 Vote   all hear the same set, of more than 2n/3
 *   2 Vote   each hears more than 2n/3
 *   progress: they tolerate fewer than n/3 crashes
 * </pre>
 */
@NullMarked
final class DerivedText {
    private DerivedText() {}

    /** The block; ends in a newline. With formulas, it has the run against each weakening. */
    static String of(String protocol, DerivedRounds derived, ReportStyle style) {
        StringBuilder text = new StringBuilder("DERIVED  " + protocol + " " + derived.headline() + "\n");
        Columns rounds = new Columns(0);
        for (int i = 0; i < derived.rounds().size(); i++) {
            DerivedRounds.GoodRound round = derived.rounds().get(i);
            rounds.row(String.valueOf(i + 1), round.name(), round.condition());
        }
        rounds.lines().forEach(line -> text.append(line.indent(2)));
        derived.remarks().forEach(line -> text.append(line.indent(2)));
        ofWeakenings(derived)
                .ifPresent(line -> text.append(
                        (line + (style.hasFormulas() ? ":" : "; earshot verify --verbose shows them")).indent(2)));
        for (DerivedRounds.WeakerRounds weaker :
                style.hasFormulas() ? derived.weakenings() : List.<DerivedRounds.WeakerRounds>of()) {
            text.append((weaker.change() + ": " + ofRun(weaker)).indent(4));
            weaker.run()
                    .ifPresent(run ->
                            text.append(RunTable.of(run, style.width() - 4).indent(4)));
        }
        return text + (howToPaste() + ":").indent(2) + derived.java().indent(4);
    }

    /** That the rounds cannot be weakened by one step; empty if they ask for nothing. */
    static Optional<String> ofWeakenings(DerivedRounds derived) {
        int all = derived.weakenings().size();
        long executed =
                derived.weakenings().stream().filter(it -> it.run().isPresent()).count();
        String share =
                executed == all ? "each single weakening has" : executed + " of " + all + " single weakenings have";
        return Optional.of(share + " an executed run that misses the goal").filter(any -> all > 0);
    }

    static String ofRun(DerivedRounds.WeakerRounds weaker) {
        return weaker.run()
                .map(Trace::schedule)
                .map(run -> "n=" + run.n()
                        + run.parameters().entrySet().stream()
                                .map(it -> " " + it)
                                .collect(Collectors.joining())
                        + ", " + Columns.count(run.rounds().size(), "round"))
                .orElse("refuted by the solver, with inputs that the search lacks");
    }

    private static String howToPaste() {
        return "to claim them, import " + PerRound.class.getName() + ", and paste this into specify";
    }
}
