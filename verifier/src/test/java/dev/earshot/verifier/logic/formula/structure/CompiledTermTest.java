package dev.earshot.verifier.logic.formula.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.RandomInterpretation.Flaw;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compiled terms against the interpreter, which is their reference. */
class CompiledTermTest {
    private static final long AMPLE = 1_000_000;
    private static final String EXHAUSTED = "exhausted";
    private static final Function LOG = Function.of("log", List.of(Sort.PID, Sort.INT), Sort.INT, Role.STATE);

    private interface Evaluation {
        Value of(Term term, Structure structure, Map<Var, Value> variables);
    }

    /**
     * All that can be observed of an evaluation.
     *
     * @param ending the class of the value or exception
     * @param detail the value, or the exception's message
     */
    private record Outcome(String ending, Object detail, long units, List<String> calls) {}

    @Test
    void values_units_calls_and_exceptions_are_those_of_the_reference() {
        assertThat(compareOnSeeds(0, 200))
                .contains("Truth", "Int", "Process", "Element", "Constant")
                .contains(EXHAUSTED, "ArithmeticException", "IllegalArgumentException", "ClassCastException");
    }

    @Tag("medium")
    @Test
    void so_they_are_for_more_seeds() {
        compareOnSeeds(200, 1_500);
    }

    @Test
    void binders_of_one_variable_within_each_other_mean_what_the_rules_of_scope_say() {
        for (long seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Shadowed.Formula formula = new Shadowed(random, true).term(Sort.BOOL, 4);
            Structure structure = Shadowed.structure(random);
            Map<Var, Value> variables = Shadowed.values(structure, random);

            assertThat(CompiledTerm.of(formula.term()).evaluate(structure, variables))
                    .as("seed %d: %s", seed, formula.term())
                    .isEqualTo(formula.meaning().in(structure, variables));
        }
    }

    @Test
    void a_term_with_options_is_left_to_the_reference() {
        Function decision = Function.of("decision", List.of(), new Sort.Option(Sort.INT), Role.STATE);
        Term decided = Terms.isPresent(Terms.apply(decision));
        Structure structure = Structure.of(1)
                .metered(new EvaluationMeter())
                .set(decision, Value.defaultOf(decision.result()))
                .build();

        assertThat(CompiledTerm.of(decided).evaluate(structure, Map.of())).isNull();
        assertThat(Evaluator.holds(decided, structure)).isFalse();
    }

    @Test
    void a_table_that_was_read_and_then_changed_gives_each_structure_its_own_value() {
        CompiledTerm entry =
                CompiledTerm.of(Terms.apply(LOG, Terms.apply(Function.IN_TURN, Terms.integer(0)), Terms.integer(7)));
        List<Value> at = List.of(new Value.Process(0), new Value.Int(7));
        Structure.Builder builder = Structure.of(1).set(LOG, at, new Value.Int(1));
        Structure first = builder.build();
        assertThat(entry.evaluate(first, Map.of())).isEqualTo(new Value.Int(1));

        Structure copied = first.toBuilder().set(LOG, at, new Value.Int(2)).build();
        Structure continued = builder.set(LOG, at, new Value.Int(3)).build();

        assertThat(entry.evaluate(copied, Map.of())).isEqualTo(new Value.Int(2));
        assertThat(entry.evaluate(continued, Map.of())).isEqualTo(new Value.Int(3));
        assertThat(entry.evaluate(first, Map.of())).isEqualTo(new Value.Int(1));
    }

    @Test
    void a_term_is_compiled_once() {
        Term term = Terms.add(Terms.n(), Terms.integer(1));

        assertThat(CompiledTerm.of(term)).isSameAs(CompiledTerm.of(term));
    }

    /** Returns the endings that occurred. */
    private static Set<String> compareOnSeeds(long first, long end) {
        Set<String> endings = new HashSet<>();
        for (long seed = first; seed < end; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Sort sort = RandomTerms.SORTS.get(random.nextInt(random.nextBoolean() ? 2 : RandomTerms.SORTS.size()));
            Term term = new RandomTerms(random).of(sort, random.nextInt(2, 7));
            for (Flaw flaw : Flaw.values()) {
                Outcome whole = compare(term, seed, flaw, AMPLE);
                Outcome limited = compare(term, seed, flaw, random.nextLong(whole.units() + 1));
                endings.addAll(List.of(whole.ending(), limited.ending()));
            }
        }
        return endings;
    }

    private static Outcome compare(Term term, long seed, Flaw flaw, long limit) {
        // without a flaw, a fallback to the reference must not hide what the compiled term does
        Evaluation compiled = flaw == Flaw.NONE ? CompiledTermTest::withoutFallback : Evaluator::evaluate;
        Outcome expected = observe(Evaluator::interpret, term, new RandomInterpretation(seed, flaw), limit);

        assertThat(observe(compiled, term, new RandomInterpretation(seed, flaw), limit))
                .as("seed %d, flaw %s, limit %d", seed, flaw, limit)
                .isEqualTo(expected);
        return expected;
    }

    private static Value withoutFallback(Term term, Structure structure, Map<Var, Value> variables) {
        return CompiledTerm.of(term).evaluate(structure, variables);
    }

    private static Outcome observe(Evaluation evaluation, Term term, RandomInterpretation in, long limit) {
        List<Value> values = new ArrayList<>();
        try {
            if (!in.meter.within(limit, () -> values.add(evaluation.of(term, in.structure, in.variables)))) {
                return new Outcome(EXHAUSTED, "", in.meter.used(), in.calls);
            }
        } catch (IllegalArgumentException e) {
            return new Outcome(e.getClass().getSimpleName(), e.getMessage(), in.meter.used(), in.calls);
        } catch (ArithmeticException | ClassCastException e) {
            // the JVM may drop the messages of these in hot code
            return new Outcome(e.getClass().getSimpleName(), "", in.meter.used(), in.calls);
        }
        Value value = values.get(0);
        return new Outcome(value.getClass().getSimpleName(), value, in.meter.used(), in.calls);
    }
}
