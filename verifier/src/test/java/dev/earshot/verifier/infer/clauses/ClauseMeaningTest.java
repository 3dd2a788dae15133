package dev.earshot.verifier.infer.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.drafts.BallotMap;
import dev.earshot.verifier.infer.drafts.Cupboard;
import dev.earshot.verifier.infer.drafts.RaftLog;
import dev.earshot.verifier.infer.drafts.SeenValues;
import dev.earshot.verifier.infer.drafts.TwoSlots;
import dev.earshot.verifier.infer.drafts.ValueLocks;
import dev.earshot.verifier.infer.drafts.ViewLog;
import dev.earshot.verifier.infer.drafts.VoteSet;
import dev.earshot.verifier.infer.drafts.VoteVector;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A clause has four forms: its bits in the views of a state, its formula, its Java, and the formula that is read from
 * that Java. They agree in the states of random runs, on true clauses and on false ones.
 */
class ClauseMeaningTest {
    @Tag("medium")
    @Test
    void the_forms_of_clauses_about_a_log_agree() throws IOException {
        assertFormsAgree(ViewLog.class, 25);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(
            classes = {
                VoteVector.class,
                TwoSlots.class,
                BallotMap.class,
                VoteSet.class,
                ViewLog.class,
                SeenValues.class,
                RaftLog.class,
                ValueLocks.class,
                Cupboard.class
            })
    void the_forms_of_clauses_about_each_kind_of_collection_agree(Class<?> type) throws IOException {
        assertFormsAgree(type, 40);
    }

    static void assertFormsAgree(Class<?> type, int count) throws IOException {
        DraftGrammar draft = DraftGrammar.of(Protocol.of(type, Map.of()));
        List<CandidateClause> clauses = new ArrayList<>(some(draft.conjectures(), count));
        clauses.addAll(some(draft.grammar().singles(), count / 2));
        clauses.addAll(some(pairs(draft.grammar()), count));
        List<Term> terms = clauses.stream().map(it -> it.term(draft.grammar())).toList();
        List<String> statements = IntStream.range(0, terms.size())
                .mapToObj(i -> "spec.property(\"clause " + i + "\", (init, g) -> "
                        + JavaClaimPrinter.of(terms.get(i), draft.parts(), List.of())
                                .orElseThrow(() -> new AssertionError("no Java for " + terms.get(i)))
                        + ");")
                .toList();

        try (Pasted pasted = new Pasted(type)) {
            compare(draft, pasted.protocol(Map.of(), name -> false, statements), clauses, statements);
        }
    }

    private static <P extends RoundProcess<?, ?>> void compare(
            DraftGrammar draft, Protocol<P> pasted, List<CandidateClause> clauses, List<String> statements) {
        RoundSystem read = Reader.create().read(pasted).orElseThrow();
        List<Term> terms = clauses.stream().map(it -> it.term(draft.grammar())).toList();
        Set<Boolean> outcomes = new HashSet<>();
        DraftGrammar.run(pasted.withClaims(spec -> {}), 3, 4, run -> {
            Structure state = DraftGrammar.state(draft.system(), run);
            Structure reread = DraftGrammar.state(read, run);
            List<LiteralValuation> views = draft.grammar().views(state);
            for (int i = 0; i < clauses.size(); i++) {
                boolean executed = ((Spec.Claim.OfPair<P>)
                                pasted.spec().claims().get(i))
                        .claim()
                        .holds(run.initial(), run.now());
                List<Boolean> others = List.of(
                        !clauses.get(i).excludes(views),
                        Evaluator.holds(terms.get(i), state),
                        Evaluator.holds(read.claims().get(i).at().get(0).formula(), reread));
                if (others.contains(!executed)) {
                    assertThat(others).as("%s in %s", statements.get(i), state).containsOnly(executed);
                }
                outcomes.add(executed);
            }
        });
        assertThat(outcomes).containsExactlyInAnyOrder(true, false);
    }

    /** Clauses as the search among all of them makes them: an anchor, another literal, and perhaps a count. */
    private static List<CandidateClause> pairs(ClauseGrammar grammar) {
        Random random = new Random(0);
        int literals = grammar.literals.size();
        List<CandidateClause> clauses = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            int counted = random.nextInt(literals);
            int threshold = random.nextInt(grammar.thresholds.size());
            List<Count> counts = List.of(
                    new Count.Quorum(threshold, Count.Quorum.NONE, counted, counted),
                    new Count.NoQuorum(threshold, counted, counted, counted));
            int[] chosen = {random.nextInt(literals), random.nextInt(literals)};
            clauses.add(new CandidateClause(
                    ConjectureFamily.SEPARATION, chosen, i % 3 == 2 ? List.of() : List.of(counts.get(i % 3))));
        }
        return clauses.stream().filter(it -> it.isAnchored(grammar)).toList();
    }

    private static List<CandidateClause> some(List<CandidateClause> all, int count) {
        List<CandidateClause> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(0));
        return shuffled.subList(0, Math.min(count, all.size()));
    }
}
