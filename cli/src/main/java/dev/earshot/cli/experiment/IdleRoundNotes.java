package dev.earshot.cli.experiment;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.run.Metric;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.lockstep.IdleRounds;
import dev.earshot.specs.lockstep.Protocol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Names the rounds that cost a study time although no message is lost. */
@NullMarked
final class IdleRoundNotes {
    /** All that a search depends on. Many settings share it. */
    private record Search(Protocol<?> protocol, int n, boolean hasRule) {}

    private record IdleRound(String algorithm, int place, IdleRounds.Reason reason) {}

    private IdleRoundNotes() {}

    /** A line for each such round, with the first setting that shows it. */
    static String of(List<SettingSummary> settings) {
        List<Search> searches = settings.stream()
                .filter(IdleRoundNotes::hasWaitedForEnough)
                .map(it -> it.setting().parameters())
                .map(it -> new Search(it.protocol(), it.n(), it.rules().has(RuntimeRule.SILENCE)))
                .distinct()
                .toList();
        Map<IdleRound, String> notes = new LinkedHashMap<>();
        for (Search search : searches) {
            String algorithm = search.protocol().name();
            for (IdleRounds.Finding it : IdleRounds.of(search.protocol(), List.of(search.n()), search.hasRule())) {
                notes.putIfAbsent(
                        new IdleRound(algorithm, it.place(), it.reason()),
                        "  note: in " + algorithm + ", " + it.text() + "\n");
            }
        }
        return String.join("", notes.values());
    }

    /** Whether {@code enough} closes the rounds of the setting, and some round has closed otherwise. */
    private static boolean hasWaitedForEnough(SettingSummary summary) {
        if (!summary.setting().isRunnable() || summary.sum(Metric.TIMEOUT) + summary.sum(Metric.CATCH_UP) == 0) {
            return false;
        }
        Parameters parameters = summary.setting().parameters();
        return parameters.policy().closing().rule() == Closing.Rule.ENOUGH
                && parameters.policy().synchroniser().isEmpty();
    }
}
