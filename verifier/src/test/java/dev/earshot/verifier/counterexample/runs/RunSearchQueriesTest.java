package dev.earshot.verifier.counterexample.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunSearchQueriesTest {
    private static RunSearchQueries doubting() {
        Protocol<PinnedRunsTest.Census> protocol = Protocol.of(
                PinnedRunsTest.Census::new, spec -> spec.property("short", g -> g.forAll(p -> p.streak < 9)));
        RoundSystem system =
                Reader.create().read(protocol).system().orElseThrow().model();
        List<ProofObligation> all = Obligations.of(system);
        ProofObligation refuted = all.stream()
                .filter(it -> it.claim().equals("short"))
                .findFirst()
                .orElseThrow();
        RunSearchFindings findings = new RunSearchFindings((claim, run) -> {});
        OpenClaims doubts = new OpenClaims(system, findings);
        doubts.afterScreening(all, Map.of(refuted, 1), failing -> Set.of());
        return new RunSearchQueries(system, Options.usual(), 1, findings, doubts);
    }

    private static List<RunSearchQuery> explorations(RunSearchQueries queries, RunSearchPlanEntry.Stage stage) {
        List<RunSearchQuery> asked = new ArrayList<>();
        RunSearchPlanEntry.TABLE.stream()
                .filter(row -> row.stage() == stage && row.engine() == RunSearchEngine.Kind.EXPLICIT)
                .forEach(row -> row.queries().accept(queries, query -> {
                    asked.add(query);
                    return RunSearchEngine.Coverage.NONE;
                }));
        return asked;
    }

    @Test
    void an_exploration_that_waits_for_inference_is_made_in_the_last_stage() {
        RunSearchQueries atOnce = doubting();
        RunSearchQueries waiting = doubting();
        waiting.postpone();

        List<RunSearchQuery> deep = explorations(atOnce, RunSearchPlanEntry.Stage.SCREENED);

        assertThat(deep).map(RunSearchQuery::claims).containsExactly(Set.of("short"));
        assertThat(explorations(atOnce, RunSearchPlanEntry.Stage.LAST)).isEmpty();
        assertThat(explorations(waiting, RunSearchPlanEntry.Stage.SCREENED)).isEmpty();
        assertThat(explorations(waiting, RunSearchPlanEntry.Stage.LAST)).isEqualTo(deep);
    }
}
