package dev.earshot.cli.run;

import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.account.ClaimMessages;
import dev.earshot.specs.account.ClaimStatus;
import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What random runs say about each claim.
 *
 * @param steered the runs of whole phases, which follow a sample without a failure
 * @param outages the runs with long outages, which follow steered ones without a failure
 * @param under what the heard-of sets satisfied, in words
 */
record SampleAnswer(
        Protocol<?> protocol,
        Sample sample,
        Optional<Sample> steered,
        Optional<Sample> outages,
        long seed,
        String under) {
    /** One claim or termination: what became of it, and more about that. */
    private record Row(ClaimStatus status, String verdict, String name, String more) {
        String text() {
            return "  %-15s%s%s\n".formatted(verdict, name, more.isEmpty() ? "" : " (" + more + ")");
        }

        Map<String, Object> data() {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("name", name);
            data.put("verdict", verdict);
            data.put("more", more.isEmpty() ? null : more);
            return data;
        }
    }

    private static final String HELD = "held";
    private static final String NOT_LOOKED_AT = "not looked at";
    private static final String REACHED = "reached";
    private static final String NOT_REACHED = "not reached";
    private static final String EXERCISED = "exercised";
    private static final String NOT_EXERCISED = "not exercised";

    /** No claim was false; undecided if some was not put to the test. */
    Answer unrefuted() {
        List<Row> rows = rows();
        long untested = untested(rows);
        StringBuilder text = new StringBuilder("SAMPLED " + strength() + "   " + circumstances() + "\n");
        rows.forEach(row -> text.append(row.text()));
        if (untested > 0) {
            text.append("  undecided: "
                    + (count(rows, NOT_LOOKED_AT) > 0
                            ? "some claims were never checked, because their states did not occur;"
                                    + " try a longer --length, or another --n\n"
                            : "what was not reached or exercised may be impossible; try more --rounds, or"
                                    + " another --n\n"));
        }
        ClaimMessages.uncheckedEnforcement(protocol.spec()).ifPresent(note -> text.append("  note: " + note + "\n"));
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        rows.forEach(row -> account.record(row.name(), row.status(), row.verdict()));
        return new Answer(Exit.HOLDS, text.toString(), data(rows, Optional.empty()), summary(rows, 0))
                .accounted(account, account.claimsNothing() ? ClaimMessages.nothingClaimed(protocol) + "\n" : "");
    }

    /** A claim was false, in this run, which is kept in the file and which the command replays. */
    Answer refuted(Refutation<?> refutation, Path file, String replay, int tableWidth) {
        String afterwards = steered.map(it -> " and " + Words.count(it.rounds(), "round") + " of steered phases")
                        .orElse("")
                + outages.map(it -> " and " + Words.count(it.rounds(), "round") + " with long outages")
                        .orElse("");
        String text = refutation.text(tableWidth) + "  found after " + strength()
                + afterwards + "   " + circumstances() + "\n"
                + LauncherScript.showing(replay);
        return ObservedRunVerdicts.refuted(
                protocol,
                refutation.trace().violation().orElseThrow().claim(),
                new Answer(
                        Exit.REFUTED,
                        text,
                        data(List.of(), Optional.of(refutation.data(file))),
                        summary(List.of(), 1)));
    }

    private String strength() {
        return Words.count(sample.rounds(), "round") + " in " + Words.count(sample.runs(), "run");
    }

    private String circumstances() {
        return protocol.name() + Words.parameters(protocol) + "   n=" + sample.n() + ", seed " + seed + ", " + under;
    }

    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (Claim<?> claim : protocol.spec().claims()) {
            boolean seen = claim.kind() == Claim.Kind.REACHABLE
                    ? sample.reached().contains(claim.name())
                    : sample.held().get(claim.name()) > 0;
            rows.add(new Row(
                    seen ? ClaimStatus.HOLDS : ClaimStatus.NOT_CHECKED,
                    claim.kind() == Claim.Kind.REACHABLE ? seen ? REACHED : NOT_REACHED : seen ? HELD : NOT_LOOKED_AT,
                    claim.name(),
                    ClaimMessages.rounds(protocol.spec(), claim.name())));
        }
        for (Sample.Exercised phases : sample.terminations()) {
            rows.add(
                    phases.times() > 0
                            ? new Row(ClaimStatus.HOLDS, EXERCISED, phases.name(), Words.count(phases.times(), "time"))
                            : new Row(
                                    ClaimStatus.NOT_CHECKED,
                                    NOT_EXERCISED,
                                    phases.name(),
                                    phases.obstacle().orElse("did not start")));
        }
        return rows;
    }

    private static long count(List<Row> rows, String verdict) {
        return rows.stream().filter(row -> row.verdict().equals(verdict)).count();
    }

    /** How many claims were never put to the test. */
    private static long untested(List<Row> rows) {
        return count(rows, NOT_LOOKED_AT) + count(rows, NOT_REACHED) + count(rows, NOT_EXERCISED);
    }

    private Map<String, Object> summary(List<Row> rows, int refuted) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("held", count(rows, HELD));
        summary.put("refuted", refuted);
        summary.put("reached", count(rows, REACHED));
        summary.put("exercised", count(rows, EXERCISED));
        summary.put("untested", untested(rows));
        summary.put("rounds", sample.rounds());
        summary.put("runs", sample.runs());
        return summary;
    }

    private Map<String, Object> data(List<Row> rows, Optional<Map<String, Object>> refutation) {
        Map<String, Object> data = Protocols.named(protocol);
        data.put("n", sample.n());
        data.put("seed", seed);
        data.put("under", under);
        data.put("rounds", sample.rounds());
        data.put("runs", sample.runs());
        data.put("claims", rows.stream().map(Row::data).toList());
        data.put("refutation", refutation.orElse(null));
        return data;
    }
}
