package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.inference.drafts.QueuedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailedInferenceTest {
    private static final String ADVICE =
            "inference found no invariants for the open goal, and it has no lemmas about the"
                    + " contents of pending; if the proof depends on that state, all invariants about it must be stated";

    private static final String UNFINISHED =
            "the long searches for runs have not ended, and might still refute an open claim";

    private static final class Told implements Progress {
        final List<String> events = new ArrayList<>();
        final List<Report> reports = new ArrayList<>();

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void gaveUp(String goal, Optional<Trace> step, String advice) {
            events.addAll(List.of(goal, step.isPresent() ? "a step" : "no step", advice));
        }

        @Override
        public void reportedSoFar(Report report) {
            events.add("a report");
            reports.add(report);
        }
    }

    @Tag("medium")
    @Test
    void the_open_goal_and_then_a_whole_report_come_before_the_long_searches() {
        Told told = new Told();

        Report last = new Verifier(ToyBudget.options(), told, Reader.create())
                .inferring(true)
                .verify(Protocol.of(QueuedValues.class, Map.of()));

        assertThat(told.events).containsExactly("Serve keeps: validity", "a step", ADVICE, "a report");
        Report early = told.reports.get(0);
        assertThat(verdicts(early)).isEqualTo(verdicts(last)).contains("PROVED for all n");
        assertThat(early.notes()).contains(ADVICE, UNFINISHED);
        assertThat(last.notes()).contains(ADVICE).doesNotContain(UNFINISHED);
    }

    private static List<String> verdicts(Report report) {
        return report.claims().stream().map(it -> it.verdict().strength()).toList();
    }
}
