package dev.earshot.cli.run;

import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.verifier.report.launch.LauncherScript;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.nio.file.Path;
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
    /** No claim was false; undecided if some was not put to the test. */
    Answer unrefuted() {
        SampledClaims claims = SampledClaims.of(protocol.spec(), sample);
        StringBuilder text =
                new StringBuilder("SAMPLED " + strength() + "   " + circumstances() + "\n" + claims.text());
        ClaimMessages.uncheckedEnforcement(protocol.spec()).ifPresent(note -> text.append("  note: " + note + "\n"));
        ClaimMessages.leftToVerifier(protocol.spec()).ifPresent(note -> text.append("  note: " + note + "\n"));
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        account.leaveToVerifier();
        claims.recordIn(account);
        return new Answer(
                        Exit.HOLDS,
                        text.toString(),
                        data(claims, Optional.empty()),
                        claims.summary(0, sample.rounds(), sample.runs()))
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
                        data(SampledClaims.NONE, Optional.of(refutation.data(file))),
                        SampledClaims.NONE.summary(1, sample.rounds(), sample.runs())));
    }

    private String strength() {
        return Words.count(sample.rounds(), "round") + " in " + Words.count(sample.runs(), "run");
    }

    private String circumstances() {
        return protocol.name() + Words.parameters(protocol) + "   n=" + sample.n() + ", seed " + seed + ", " + under;
    }

    private Map<String, Object> data(SampledClaims claims, Optional<Map<String, Object>> refutation) {
        Map<String, Object> data = Protocols.named(protocol);
        data.put("n", sample.n());
        data.put("seed", seed);
        data.put("under", under);
        data.put("rounds", sample.rounds());
        data.put("runs", sample.runs());
        data.put("claims", claims.data());
        data.put("refutation", refutation.orElse(null));
        return data;
    }
}
