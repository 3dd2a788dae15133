package dev.earshot.cli.verify;

import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.variation.Weakening.Trial;
import dev.earshot.verifier.variation.Weakening.Weakened;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What {@code explain --weaken} says. */
record WeakeningAnswer(Protocol<?> protocol, Set<String> claims, List<Weakened> assumptions) {
    Answer answer() {
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.put("claims", List.copyOf(claims));
        data.put("assumptions", assumptions.stream().map(WeakeningAnswer::data).toList());
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("needed", count(Finding.REFUTED));
        summary.put("needless", count(Finding.PROVED));
        summary.put("unknown", count(Finding.UNKNOWN));
        summary.put(
                "weakened",
                assumptions.stream().filter(each -> !each.weakest().isEmpty()).count());
        return new Answer(count(Finding.UNKNOWN) > 0 ? Exit.UNDECIDED : Exit.HOLDS, text(), data, summary);
    }

    private long count(Finding finding) {
        return assumptions.stream()
                .filter(each -> each.without().finding() == finding)
                .count();
    }

    private static Map<String, Object> data(Weakened weakened) {
        Map<String, Object> weaker = new LinkedHashMap<>();
        weakened.weaker().forEach((name, trial) -> weaker.put(name, data(trial)));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", weakened.assumption());
        data.put("without", data(weakened.without()));
        data.put("weaker", weaker);
        data.put("weakest", weakened.weakest());
        return data;
    }

    static Map<String, Object> data(Trial trial) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("finding", trial.finding().name().toLowerCase(Locale.ROOT));
        data.put("detail", trial.detail());
        return data;
    }

    private String text() {
        StringBuilder text = new StringBuilder(
                "WEAKENED " + protocol.name() + "   for " + ClaimMessages.names(protocol.spec(), claims) + "\n\n");
        if (assumptions.isEmpty()) {
            text.append("  it assumes nothing of heard-of sets\n\n");
        }
        for (Weakened each : assumptions) {
            text.append("  ").append(each.assumption()).append('\n');
            text.append(lines("without it", each.without()));
            each.weaker().forEach((name, trial) -> text.append(lines("with " + name, trial)));
            each.weakest().forEach(name -> text.append("    weakest that is proved: " + name + "\n"));
            text.append('\n');
        }
        return text.toString();
    }

    static String lines(String change, Trial trial) {
        String finding = trial.finding() == Finding.PROVED ? "" : trial.finding() + ", ";
        return "    " + change + ": " + finding + trial.detail()
                + trial.run().map(WeakeningAnswer::shown).orElse("\n");
    }

    private static String shown(Trace run) {
        StringBuilder text = new StringBuilder();
        run.schedule().parameters().forEach((name, value) -> text.append(" " + name + "=" + value));
        return text + "\n" + run.table().indent(4);
    }
}
