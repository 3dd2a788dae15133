package dev.earshot.verifier.prove.smt.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SmtLibWriterTest {
    private static final Function ECHO = Function.of("echo'", List.of(Sort.PID), new Sort.Values("V"), Role.STATE);
    private static final Term LEADER = constant("leader", Sort.PID);

    private final Var p = Var.fresh("let", Sort.PID);
    private final Var q = Var.fresh("let", Sort.PID);
    private final Clause ordered = new Clause(
            "ordered",
            List.of(p, q),
            Terms.lt(Terms.apply(ECHO, p), Terms.apply(ECHO, q)),
            List.of(List.of(Terms.apply(ECHO, p), Terms.apply(ECHO, q))));
    private final List<Clause> clauses = List.of(fact(Terms.lt(Terms.integer(0), Terms.n())), ordered);

    private static Term constant(String name, Sort sort) {
        return Terms.apply(Function.of(name, List.of(), sort, Role.STATE));
    }

    private static Clause fact(Term formula) {
        return new Clause("fact", List.of(), formula, List.of());
    }

    private static String text(Term formula) {
        return SmtLibWriter.ground("title", List.of(fact(formula)), List.of()).text();
    }

    @Test
    void an_instance_applies_its_clause_to_the_values_and_is_not_simplified() {
        Script script =
                SmtLibWriter.ground("title", clauses, List.of(new ClauseInstance(ordered, List.of(LEADER, LEADER))));

        assertThat(script).isEqualTo(new Script("""
                ; title
                ; quantifiers: none
                (set-logic ALL)
                (declare-fun f_n () Int)
                (declare-sort S_Pid 0)
                (declare-fun |f_echo'| (S_Pid) Int)
                (declare-fun f_leader () S_Pid)
                ; fact
                (assert (< 0 f_n))
                ; ordered
                (define-fun c_2 ((v_let S_Pid) (v_let_2 S_Pid)) Bool (< (|f_echo'| v_let) (|f_echo'| v_let_2)))
                (assert (c_2 f_leader f_leader))
                (check-sat)
                """, false));
    }

    @Test
    void a_script_that_keeps_quantifiers_says_so_in_its_header() {
        Script script = SmtLibWriter.quantified("title", clauses, "for a reason");

        assertThat(script.quantified()).isTrue();
        assertThat(script.text())
                .startsWith("""
                        ; title
                        ; quantifiers: kept in 1 of 2 clauses, for a reason
                        (set-logic ALL)
                        """)
                .contains("(assert (forall ((v_let S_Pid) (v_let_2 S_Pid)) (! (< (|f_echo'| v_let) (|f_echo'| v_let_2))"
                        + " :pattern ((|f_echo'| v_let) (|f_echo'| v_let_2)))))\n");
        assertThat(SmtLibWriter.quantified("title", clauses.subList(0, 1), "for a reason")
                        .quantified())
                .isFalse();
    }

    @Test
    void only_ground_values_of_the_right_sorts_make_an_instance_and_only_of_a_given_clause() {
        for (List<Term> values : List.of(List.of(LEADER), List.of(LEADER, Terms.n()), List.of(LEADER, p))) {
            assertThatThrownBy(() -> new ClauseInstance(ordered, values)).isInstanceOf(IllegalArgumentException.class);
        }
        List<ClauseInstance> instances = List.of(new ClauseInstance(ordered, List.of(LEADER, LEADER)));
        assertThatThrownBy(() -> SmtLibWriter.ground("title", clauses.subList(0, 1), instances))
                .hasMessage("an instance is of none of the clauses of title");
    }

    @Test
    void different_names_get_different_symbols_in_ascii() {
        SmtLibSymbols symbols = new SmtLibSymbols("f_");

        assertThat(Stream.of("reset", "reset", "reset_2", "$", "ä", "%E4", "値", "𝑥", "a|b\\", "a b", "#")
                        .map(symbols::fresh))
                .containsExactly(
                        "f_reset",
                        "f_reset_2",
                        "f_reset_2_2",
                        "f_$",
                        "f_%E4",
                        "f_%E4_2",
                        "f_%5024",
                        "f_%1D465",
                        "f_a%7Cb%5C",
                        "f_a%20b",
                        "|f_#|");
    }

    @Test
    void no_text_gets_out_of_a_comment() {
        String script = SmtLibWriter.ground("a\r(assert false)\n(exit)\ud800ä", List.of(), List.of())
                .text();

        assertThat(script).startsWith("; a (assert false)\n; (exit) ä\n; quantifiers: none\n");
    }

    @Test
    void negative_integers_are_negations() {
        Function holds = Function.of("holds", List.of(Sort.INT), Sort.BOOL, Role.STATE);

        assertThat(text(Terms.apply(holds, Terms.integer(Long.MIN_VALUE))))
                .contains("(assert (f_holds (- 9223372036854775808)))");
    }

    @Test
    void a_shared_term_is_printed_once() {
        Function both = Function.of("g", List.of(Sort.BOOL, Sort.BOOL), Sort.BOOL, Role.STATE);
        Term term = constant("b", Sort.BOOL);
        for (int depth = 0; depth < 5; depth++) {
            term = Terms.apply(both, term, term);
        }
        String four = "(f_g (f_g f_b f_b) (f_g f_b f_b))";

        assertThat(text(term))
                .contains("(assert (let ((t_1 (f_g " + four + " " + four
                        + "))) (let ((t_2 (f_g t_1 t_1))) (f_g t_2 t_2))))\n");
    }
}
