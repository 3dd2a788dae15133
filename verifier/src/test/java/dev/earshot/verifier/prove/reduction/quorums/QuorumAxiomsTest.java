package dev.earshot.verifier.prove.reduction.quorums;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The axioms against their meaning, for all choices of three sets and the liars among one or two processes. */
class QuorumAxiomsTest {
    private static final Sort SET = new Sort.Opaque("Set");
    private static final Function SIZE = Function.of("size", List.of(SET), Sort.INT, Role.SET);
    private static final Function IN = Function.of("in", List.of(Sort.PID, SET), Sort.BOOL, Role.SET);
    private static final Term LIARS = apply(Function.of("liars", List.of(), SET, Role.SET));
    private static final List<String> SETS = List.of("s", "t", "u", "liars");
    private static final Function WITNESS = Function.of("w", List.of(), Sort.PID, Role.SKOLEM);

    private final QuorumAxioms quorums = new QuorumAxioms(SIZE, IN, LIARS);
    private final List<TriggeredAxiom> axioms = quorums.axioms();
    private final List<Structure> all = structures();

    private static Function member(Object set) {
        return Function.of("in " + set, List.of(Sort.PID), Sort.BOOL, Role.STATE);
    }

    private static List<Structure> structures() {
        List<Structure> all = new ArrayList<>();
        for (int n = 1; n <= 2; n++) {
            for (int bits = 0; bits < 1 << (n * SETS.size()); bits++) {
                Structure.Builder builder = Structure.of(n);
                for (int i = 0; i < n * SETS.size(); i++) {
                    builder.set(
                            member(SETS.get(i / n)),
                            List.of(new Value.Process(i % n)),
                            new Value.Truth((bits >> i & 1) == 1));
                }
                all.add(builder.build());
            }
        }
        return all;
    }

    /** With counts for sizes, and marks true; some process, or else every one, stands for the witness. */
    private static Term meaning(TriggeredAxiom axiom, boolean isSome) {
        Term counted = Rewriting.replace(axiom.matrix(), (function, arguments) -> {
            Var q = Var.fresh("q", Sort.PID);
            if (function.equals(SIZE)) {
                return Terms.count(q, apply(member(arguments.get(0)), q));
            }
            if (function.equals(QuorumAxioms.honestMembers(SET))) {
                return Terms.count(
                        q, Terms.and(apply(member(arguments.get(0)), q), Terms.not(apply(member(LIARS), q))));
            }
            if (function.equals(IN)) {
                return apply(member(arguments.get(1)), arguments.get(0));
            }
            return function.role() == Role.SEED
                    ? Literal.TRUE
                    : function.role() == Role.SKOLEM ? apply(WITNESS) : apply(function, arguments);
        });
        Var w = Var.fresh("w", Sort.PID);
        Term open = withVariable(counted, w);
        return isSome ? Terms.exists(w, open) : Terms.forAll(w, open);
    }

    /** No witness stands inside a count. */
    private static Term withVariable(Term term, Var w) {
        if (!(term instanceof Apply apply)) {
            return term;
        }
        return apply.is(WITNESS)
                ? w
                : Terms.rebuild(
                        apply.symbol(),
                        apply.arguments().stream()
                                .map(it -> withVariable(it, w))
                                .toList());
    }

    private static List<Term> witnesses(TriggeredAxiom axiom) {
        List<Term> found = new ArrayList<>();
        Rewriting.visit(axiom.matrix(), part -> {
            if (part instanceof Apply apply && apply.symbol() instanceof Function it && it.role() == Role.SKOLEM) {
                found.add(part);
            }
        });
        return found;
    }

    private List<TriggeredAxiom> withWitnesses() {
        return axioms.stream()
                .filter(axiom ->
                        !axiom.name().equals("focus") && !witnesses(axiom).isEmpty())
                .toList();
    }

    @Test
    void every_axiom_holds_whoever_lies() {
        for (TriggeredAxiom axiom : axioms) {
            Term meaning = meaning(axiom, true);
            assertThat(all).as(axiom.name()).allMatch(structure -> Evaluator.holds(meaning, structure));
        }
    }

    @Test
    void none_holds_with_just_any_process_for_its_witness() {
        assertThat(withWitnesses()).hasSize(9).allSatisfy(axiom -> {
            Term wrong = meaning(axiom, false);
            assertThat(all).anyMatch(structure -> !Evaluator.holds(wrong, structure));
        });
    }

    @Test
    void each_has_one_witness_of_its_own_that_depends_on_all_its_sets() {
        List<TriggeredAxiom> rules = withWitnesses();

        assertThat(rules)
                .allSatisfy(axiom -> assertThat(witnesses(axiom))
                        .singleElement()
                        .extracting(Term::free)
                        .isEqualTo(axiom.matrix().free()));
        assertThat(IntStream.range(0, rules.size())
                        .mapToObj(i -> ((Apply) witnesses(rules.get(i)).get(0)).symbol()))
                .doesNotHaveDuplicates();
    }
}
