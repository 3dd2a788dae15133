package dev.earshot.verifier.runs;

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

class QueriesTest {
    private static Queries doubting() {
        Protocol<PinnedRunsTest.Census> protocol = Protocol.of(
                PinnedRunsTest.Census::new, spec -> spec.property("short", g -> g.forAll(p -> p.streak < 9)));
        RoundSystem system =
                Reader.create().read(protocol).system().orElseThrow().model();
        List<ProofObligation> all = Obligations.of(system);
        ProofObligation refuted = all.stream()
                .filter(it -> it.claim().equals("short"))
                .findFirst()
                .orElseThrow();
        Findings findings = new Findings((claim, run) -> {});
        Doubts doubts = new Doubts(system, findings);
        doubts.afterScreening(all, Map.of(refuted, 1), failing -> Set.of());
        return new Queries(system, Options.usual(), 1, findings, doubts);
    }

    private static List<Query> explorations(Queries queries, Search.Stage stage) {
        List<Query> asked = new ArrayList<>();
        Search.TABLE.stream()
                .filter(row -> row.stage() == stage && row.engine() == Engine.Kind.EXPLICIT)
                .forEach(row -> row.queries().accept(queries, query -> {
                    asked.add(query);
                    return Engine.Coverage.NONE;
                }));
        return asked;
    }

    @Test
    void an_exploration_that_waits_for_inference_is_made_in_the_last_stage() {
        Queries atOnce = doubting();
        Queries waiting = doubting();
        waiting.postpone();

        List<Query> deep = explorations(atOnce, Search.Stage.SCREENED);

        assertThat(deep).map(Query::claims).containsExactly(Set.of("short"));
        assertThat(explorations(atOnce, Search.Stage.LAST)).isEmpty();
        assertThat(explorations(waiting, Search.Stage.SCREENED)).isEmpty();
        assertThat(explorations(waiting, Search.Stage.LAST)).isEqualTo(deep);
    }
}
