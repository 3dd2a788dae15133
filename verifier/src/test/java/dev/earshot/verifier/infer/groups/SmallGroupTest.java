package dev.earshot.verifier.infer.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.prove.smt.IncrementalModelFinder;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SmallGroupTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Term VOTES = Terms.apply(Function.of("votes", List.of(Sort.PID), Sort.BOOL, Role.STATE), P);
    private static final List<SmallGroup> THREE = List.of(SmallGroup.of(3));

    private static Term moreThan(int parts, int of) {
        return Terms.lt(Terms.mul(parts, Terms.n()), Terms.mul(of, Thresholds.COUNT));
    }

    /** A state in which a quorum has voted, and somebody has not. */
    private static Optional<Structure> withoutSomebody(Term threshold, SmallGroup group) {
        Term quorum = Thresholds.reachedBy(threshold, P, VOTES);
        Labelled all = new Labelled("all", Terms.forAll(P, VOTES));
        List<Term> formulas = new ArrayList<>(group.premises());
        formulas.add(group.weighed(quorum));
        try (IncrementalModelFinder solver = IncrementalModelFinder.of(
                new Prover(Settings.USUAL),
                group.size(),
                new Sequent("votes", List.of(new Labelled("quorum", quorum)), all))) {
            return solver.refute(formulas, all.formula(), 1).structure().map(model -> {
                Structure.Builder marked = model.get().toBuilder();
                group.mark(marked);
                return marked.build();
            });
        }
    }

    @Test
    void majorities_need_no_weights() {
        assertThat(WeightedGroups.besides(THREE, List.of(Thresholds.ALL, Thresholds.SOME, moreThan(1, 2))))
                .isEmpty();
    }

    @Test
    void a_quorum_of_nearly_all_gets_the_lightest_group_in_which_the_process_that_it_lacks_tips_a_plurality() {
        assertThat(WeightedGroups.besides(THREE, List.of(moreThan(23, 24))))
                .containsExactly(new SmallGroup(List.of(1, 12, 12)));
    }

    @Test
    void a_threshold_with_a_parameter_gets_no_weights() {
        Term f = Terms.apply(Function.of("f", List.of(), Sort.INT, Role.PARAMETER));

        assertThat(WeightedGroups.besides(THREE, List.of(moreThan(23, 24), Terms.lt(f, Thresholds.COUNT))))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void three_blocks_show_a_state_that_takes_25_processes() {
        SmallGroup blocks = new SmallGroup(List.of(1, 12, 12));

        Structure state = withoutSomebody(moreThan(23, 24), blocks).orElseThrow();

        assertThat(SmallGroup.in(state)).isEqualTo(blocks);
        QuorumTable table = new QuorumTable(List.of(moreThan(23, 24)), state);
        assertThat(table.quorums(0).stream())
                .containsExactly(7 ^ (1 << blocks.byProcess(state).indexOf(1)), 7);
        assertThat(withoutSomebody(moreThan(23, 24), new SmallGroup(List.of(1, 11, 12))))
                .isEmpty();
        assertThat(withoutSomebody(moreThan(23, 24), SmallGroup.of(3))).isEmpty();
    }

    @Test
    void a_process_with_two_votes_makes_a_quorum_with_any_other() {
        Term heavy = Terms.count(
                P,
                Terms.and(
                        Terms.apply(QuorumSystem.MEMBER, P),
                        Terms.eq(Terms.apply(Function.POSITION, P), Terms.integer(0))));
        Term threeVotes = Terms.le(Terms.integer(3), Terms.add(Thresholds.COUNT, heavy));

        QuorumTable table = new QuorumTable(List.of(threeVotes), Structure.of(3).build());

        assertThat(table.quorums(0).stream()).containsExactly(0b011, 0b101, 0b111);
    }
}
