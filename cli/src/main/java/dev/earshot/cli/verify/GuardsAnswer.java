package dev.earshot.cli.verify;

import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.variation.GuardWeakening.Trials;
import dev.earshot.verifier.variation.GuardWeakening.Tried;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What {@code explain --guards} says. */
record GuardsAnswer(Protocol<?> protocol, Set<String> claims, Trials found) {
    Answer answer() {
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.put("claims", List.copyOf(claims));
        data.put("as_written", WeakeningAnswer.data(found.asWritten()));
        data.put("guards", found.guards().stream().map(GuardsAnswer::data).toList());
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("guards", found.guards().size());
        summary.put("refuted", count(Finding.REFUTED));
        summary.put("proved", count(Finding.PROVED));
        summary.put("unknown", count(Finding.UNKNOWN));
        boolean isDecided = found.asWritten().finding() == Finding.PROVED && count(Finding.UNKNOWN) == 0;
        Exit exit = found.asWritten().run().isPresent() ? Exit.REFUTED : isDecided ? Exit.HOLDS : Exit.UNDECIDED;
        return new Answer(exit, text(), data, summary);
    }

    private long count(Finding finding) {
        return found.guards().stream()
                .flatMap(each -> each.trials().values().stream())
                .filter(trial -> trial.finding() == finding)
                .count();
    }

    private static Map<String, Object> data(Tried tried) {
        Map<String, Object> trials = new LinkedHashMap<>();
        tried.trials().forEach((edit, trial) -> trials.put(edit, WeakeningAnswer.data(trial)));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("at", tried.where());
        data.put("guard", tried.guard());
        data.put("shared", tried.isShared());
        data.put("trials", trials);
        data.put("stricter", tried.stricter());
        return data;
    }

    private String text() {
        StringBuilder text = new StringBuilder(
                "GUARDS " + protocol.name() + "   for " + ClaimMessages.names(protocol.spec(), claims) + "\n\n");
        if (found.asWritten().finding() != Finding.PROVED) {
            return text + "  no guard is weakened until the claims are proved; run verify for details\n"
                    + WeakeningAnswer.lines("as written", found.asWritten()) + "\n";
        }
        if (found.guards().isEmpty()) {
            text.append("  its rounds have no guards\n\n");
        }
        for (Tried each : found.guards()) {
            text.append("  " + each.where() + "   " + each.guard() + "\n");
            text.append(each.trials().isEmpty() ? "    not tried: its method has a finally block\n" : "");
            text.append(each.isShared() ? "    the specification calls this code too, and changes with it\n" : "");
            each.trials()
                    .forEach((edit, trial) -> text.append(WeakeningAnswer.lines(
                            "as " + edit + (each.stricter().contains(edit) ? " (stricter)" : ""), trial)));
            text.append('\n');
        }
        return text.toString();
    }
}
