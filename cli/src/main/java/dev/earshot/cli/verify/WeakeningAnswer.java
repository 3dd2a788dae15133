package dev.earshot.cli.verify;

import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.variation.Weakening;
import dev.earshot.verifier.variation.Weakening.Trial;
import dev.earshot.verifier.variation.Weakening.Weakened;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What {@code explain --weaken} says. */
record WeakeningAnswer(Protocol<?> protocol, Set<String> claims, Weakening.Result found) {
    Answer answer() {
        Map<String, Object> data = new LinkedHashMap<>(Protocols.named(protocol));
        data.put("claims", List.copyOf(claims));
        data.put(
                "assumptions",
                found.assumptions().stream().map(WeakeningAnswer::data).toList());
        data.put("rounds", found.rounds().stream().map(WeakeningAnswer::data).toList());
        data.put("byRound", data(found.byRound()));
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("needed", count(Finding.REFUTED));
        summary.put("needless", count(Finding.PROVED));
        summary.put("unknown", count(Finding.UNKNOWN));
        summary.put(
                "weakened",
                found.assumptions().stream()
                        .filter(each -> !each.weakest().isEmpty())
                        .count());
        return new Answer(count(Finding.UNKNOWN) > 0 ? Exit.UNDECIDED : Exit.HOLDS, text(), data, summary);
    }

    private long count(Finding finding) {
        return found.assumptions().stream()
                .filter(each -> each.without().finding() == finding)
                .count();
    }

    private static Map<String, Object> data(Weakened weakened) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", weakened.assumption());
        data.put("without", data(weakened.without()));
        data.put("weakest", weakened.weakest());
        return data;
    }

    private static Map<String, Object> data(Weakening.RoundNeed need) {
        Map<String, Object> weaker = new LinkedHashMap<>();
        need.weaker().forEach((change, trial) -> weaker.put(change, data(trial)));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", need.round());
        data.put("needs", need.predicates());
        data.put("weaker", weaker);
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
        if (found.assumptions().isEmpty()) {
            text.append("  it assumes nothing of heard-of sets\n\n");
        }
        for (Weakened each : found.assumptions()) {
            text.append("  " + each.assumption() + "\n" + lines("without it", each.without()) + "\n");
        }
        return text + byRound();
    }

    private String byRound() {
        if (found.rounds().isEmpty()) {
            return "  round by round, nothing is derived\n"
                    + lines("with the strongest assumption that was tried", found.byRound()) + "\n";
        }
        StringBuilder text =
                new StringBuilder("  round by round: " + found.byRound().detail() + "\n");
        for (Weakening.RoundNeed need : found.rounds()) {
            text.append("    " + need.round() + " needs "
                    + (need.predicates().isEmpty() ? "nothing" : String.join(" and ", need.predicates())) + "\n");
            need.weaker()
                    .forEach((change, trial) -> text.append(lines(change, trial).indent(2)));
        }
        return text + "\n";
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
