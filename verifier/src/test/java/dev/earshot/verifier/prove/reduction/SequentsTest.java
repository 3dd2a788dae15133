package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A structure that refutes a sequent refutes what the sequent becomes, once it says what new symbols are: else something false
 * could be proved. Tried with random sequents of terms with shadowed variables; of each step, a wrong variant is seen to be
 * caught.
 */
class SequentsTest {
    private static final int SEEDS = 600;
    private static final Var P = Shadowed.VARIABLES.get(0);
    private static final Var Q = Shadowed.VARIABLES.get(1);

    /** A sequent, and a structure in which its hypotheses hold; whether the goal does is left open. */
    private record Given(Sequent sequent, Structure structure) {}

    /** What a step makes of a sequent, and what is added to a structure in which the sequent is looked at. */
    private record Made(Sequent sequent, UnaryOperator<Structure> extended) {}

    /** A random formula of which every free variable is bound at last. */
    static Term closed(SplittableRandom random, int depth) {
        Term term = new Shadowed(random, true).term(Sort.BOOL, depth).term();
        for (Var variable : Shadowed.VARIABLES) {
            term = random.nextBoolean() ? Terms.forAll(variable, term) : Terms.exists(variable, term);
        }
        return term;
    }

    private static Term holding(Term formula, Structure structure) {
        return Evaluator.holds(formula, structure) ? formula : Terms.not(formula);
    }

    static Labelled labelled(Term formula) {
        return new Labelled("it", formula);
    }

    private static Given given(SplittableRandom random) {
        Structure structure = Shadowed.structure(random);
        List<Labelled> hypotheses = new ArrayList<>();
        for (int i = 0; i < 1 + random.nextInt(3); i++) {
            hypotheses.add(labelled(holding(closed(random, 3), structure)));
        }
        return new Given(new Sequent("random", hypotheses, labelled(closed(random, 3))), structure);
    }

    /** In how many structures a hypothesis does not hold after the step, or the goal has changed. */
    private static int wrong(
            java.util.function.Function<SplittableRandom, Given> sequents, BiFunction<Sequent, Structure, Made> step) {
        int wrong = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Given given = sequents.apply(new SplittableRandom(seed));
            Made made = step.apply(given.sequent(), given.structure());
            Structure extended = made.extended().apply(given.structure());
            boolean same = Evaluator.holds(given.sequent().goal().formula(), given.structure())
                    == Evaluator.holds(made.sequent().goal().formula(), extended);
            boolean kept = made.sequent().hypotheses().stream()
                    .allMatch(hypothesis -> Evaluator.holds(hypothesis.formula(), extended));
            wrong += same && kept ? 0 : 1;
        }
        return wrong;
    }

    @Test
    void hypotheses_are_taken_apart_at_conjunctions() {
        int[] more = new int[1];

        assertThat(wrong(SequentsTest::given, (sequent, structure) -> {
                    Sequent one = new Sequent("one", List.of(labelled(conjunction(sequent))), sequent.goal());
                    Sequent parts = Splitting.conjuncts(one);
                    more[0] += parts.hypotheses().size() > 1 ? 1 : 0;
                    return new Made(parts, UnaryOperator.identity());
                }))
                .isZero();
        assertThat(more[0]).isGreaterThan(SEEDS / 20);
    }

    @Test
    void a_disjunct_over_too_many_variables_is_named_once() {
        Function near = Function.of("near", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.STATE);
        List<Var> three = List.of(Q, Var.fresh("r", Sort.PID), Var.fresh("s", Sort.PID));
        Term some = Terms.or(three.stream().map(q -> Terms.apply(near, P, q)).toList());
        Term wide = Terms.forAll(P, Terms.or(Terms.apply(near, P, P), Terms.forAll(three, some)));
        Sequent sequent = new Sequent("wide", List.of(new Labelled("wide", wide)), new Labelled("no", Literal.FALSE));

        assertThat(Clauses.of(new Leaf(List.of(), sequent), ClauseEncoding.LEAN))
                .filteredOn(clause -> clause.origin().equals("wide"))
                .extracting(clause -> clause.variables().size())
                .containsExactly(4, 1);
    }

    private static Term conjunction(Sequent sequent) {
        return Terms.and(sequent.hypotheses().stream().map(Labelled::formula).toList());
    }

    @Test
    void hypotheses_taken_apart_at_disjunctions_are_caught() {
        assertThat(wrong(SequentsTest::given, (sequent, structure) -> {
                    List<Labelled> parts = new ArrayList<>();
                    for (Labelled hypothesis : sequent.hypotheses()) {
                        if (hypothesis.formula() instanceof Bind bind
                                && bind.is(Binder.FOR_ALL)
                                && bind.body() instanceof Apply apply
                                && apply.is(Operator.OR)) {
                            apply.arguments()
                                    .forEach(part -> parts.add(labelled(Terms.forAll(bind.variables(), part))));
                        }
                    }
                    return new Made(new Sequent("mutant", parts, sequent.goal()), UnaryOperator.identity());
                }))
                .isGreaterThan(5);
    }

    /** A sequent with hypotheses that define some functions by others, and a structure that is so. */
    private static Given defining(SplittableRandom random) {
        Given given = given(random);
        Structure.Builder builder = given.structure().toBuilder();
        List<Labelled> definitions = new ArrayList<>();
        List<Value> processes = given.structure().domain(Sort.PID);
        Term heard = Terms.apply(Shadowed.HO, P, Q);
        Term flag = Terms.apply(Shadowed.FLAG, P);
        Term other = Terms.apply(Shadowed.DECIDED, Q);
        Term value = List.of(flag, Terms.and(flag, other), Terms.not(other), Literal.FALSE)
                .get(random.nextInt(4));
        if (random.nextBoolean()) {
            definitions.add(labelled(Terms.forAll(List.of(P, Q), Terms.eq(heard, value))));
        } else {
            Var r = Var.fresh("r", Sort.PID);
            definitions.add(labelled(Terms.forAll(List.of(P, Q, r), Terms.eq(heard, Terms.apply(Shadowed.HO, r, Q)))));
            value = Terms.apply(Shadowed.FLAG, Q);
        }
        for (Value p : processes) {
            for (Value q : processes) {
                builder.set(
                        Shadowed.HO, List.of(p, q), Evaluator.evaluate(value, given.structure(), Map.of(P, p, Q, q)));
            }
        }
        Structure structure = builder.build();
        given.sequent()
                .hypotheses()
                .forEach(it -> definitions.add(
                        random.nextInt(definitions.size() + 1), labelled(holding(it.formula(), structure))));
        Term hears = Terms.exists(List.of(P, Q), Terms.and(heard, Terms.apply(Shadowed.DECIDED, P), Terms.not(other)));
        Term goal = Terms.or(given.sequent().goal().formula(), hears);
        return new Given(new Sequent("defining", definitions, labelled(goal)), structure);
    }

    /** What all hear of, where all hear of the same. */
    private static Structure withCommon(Structure structure) {
        Structure.Builder builder = structure.toBuilder();
        Function common = Function.of("ho of all", List.of(Sort.PID), Sort.BOOL, Role.HEARD);
        for (Value q : structure.domain(Sort.PID)) {
            builder.set(
                    common,
                    List.of(q),
                    structure
                            .valueOf(Shadowed.HO, List.of(new Value.Process(0), q))
                            .orElseThrow());
        }
        return builder.build();
    }

    @Test
    void functions_are_replaced_by_their_definitions() {
        assertThat(wrong(SequentsTest::defining, (sequent, structure) -> {
                    Sequent inlined = Inlining.inline(sequent);
                    assertThat(inlined.functions()).as(sequent.toString()).doesNotContain(Shadowed.HO);
                    return new Made(inlined, SequentsTest::withCommon);
                }))
                .isZero();
    }

    @Test
    void a_definition_used_with_its_arguments_swapped_is_caught() {
        assertThat(wrong(SequentsTest::defining, (sequent, structure) -> {
                    Term goal = Rewriting.replace(
                            sequent.goal().formula(),
                            (function, arguments) -> function == Shadowed.HO
                                    ? Terms.apply(function, arguments.get(1), arguments.get(0))
                                    : Terms.apply(function, arguments));
                    Sequent swapped = sequent.withGoal("it", goal);
                    return new Made(Inlining.inline(swapped), SequentsTest::withCommon);
                }))
                .isGreaterThan(5);
    }

    private static Sequent mapped(Sequent sequent, UnaryOperator<Term> change) {
        return new Sequent(
                sequent.name(),
                sequent.hypotheses().stream()
                        .map(it -> labelled(change.apply(it.formula())))
                        .toList(),
                labelled(change.apply(sequent.goal().formula())));
    }

    private static final Sort.Structured CARD = new Sort.Structured(
            "Card",
            List.of(
                    new Sort.Component("value", new Sort.Option(Shadowed.V)),
                    new Sort.Component("shown", Sort.BOOL),
                    new Sort.Component("kind", new Sort.Option(Shadowed.KIND))));
    private static final Function HAND = Function.of("hand", List.of(Sort.PID), CARD, Role.STATE);

    /** Speaks of records and options in the place of simple functions, and of divisions. */
    private static Given withRecords(SplittableRandom random) {
        Given given = given(random);
        Structure.Builder builder = given.structure().toBuilder();
        for (Value p : given.structure().domain(Sort.PID)) {
            Value value = new Value.Option(new Sort.Option(Shadowed.V), maybe(Shadowed.V, given.structure(), random));
            Value kind =
                    new Value.Option(new Sort.Option(Shadowed.KIND), maybe(Shadowed.KIND, given.structure(), random));
            Value shown = Shadowed.any(Sort.BOOL, given.structure(), random);
            builder.set(HAND, List.of(p), new Value.Structured(CARD, List.of(value, shown, kind)));
        }
        Structure structure = builder.build();
        Sequent sequent = mapped(
                given.sequent(),
                formula -> Rewriting.replace(
                        formula, (function, arguments) -> ofRecord(Terms.apply(function, arguments), arguments)));
        List<Labelled> hypotheses = sequent.hypotheses().stream()
                .map(it -> labelled(holding(it.formula(), structure)))
                .toList();
        return new Given(new Sequent("records", hypotheses, sequent.goal()), structure);
    }

    private static Optional<Value> maybe(Sort sort, Structure structure, SplittableRandom random) {
        return random.nextBoolean() ? Optional.empty() : Optional.of(Shadowed.any(sort, structure, random));
    }

    private static Term ofRecord(Term term, List<Term> arguments) {
        Function function = (Function) ((Apply) term).symbol();
        if (arguments.size() != 1) {
            return term;
        }
        Term hand = Terms.apply(HAND, arguments.get(0));
        Term next = Terms.apply(HAND, Terms.apply(Shadowed.LEADER, arguments.get(0)));
        if (function == Shadowed.DECIDED) {
            return Terms.eq(hand, next);
        }
        if (function == Shadowed.FLAG) {
            return Terms.eq(Terms.select(hand, "value"), Terms.some(Terms.apply(Shadowed.X, arguments.get(0))));
        }
        if (function == Shadowed.X) {
            return Terms.get(Terms.select(Terms.ite(Terms.select(hand, "shown"), hand, next), "value"));
        }
        return function == Shadowed.KINDS ? Terms.get(Terms.select(hand, "kind")) : term;
    }

    /** The structure with the parts that plain functions stand for, and with quotients, of which there is one each. */
    private static Structure flat(Flattening flattening, Structure structure) {
        Structure.Builder builder = structure.toBuilder();
        flattening.pinned().forEach(builder::set);
        flattening
                .functions()
                .forEach((function, parts) -> structure.table(function).forEach((arguments, value) -> {
                    List<Value> plain =
                            arguments.stream().map(SequentsTest::plain).toList();
                    set(builder, parts, plain, value);
                }));
        int quotients = 0;
        for (Labelled definition : flattening.plain().hypotheses()) {
            if (definition.label().equals("meaning of /")) {
                quotients++;
                divide(builder, definition.formula(), "quotient" + quotients);
            }
        }
        return builder.build();
    }

    private static Value plain(Value value) {
        return value instanceof Value.Constant constant ? new Value.Int(constant.index()) : value;
    }

    private static void set(Structure.Builder builder, Parts parts, List<Value> arguments, Value value) {
        if (value instanceof Value.Structured record) {
            for (int i = 0; i < record.components().size(); i++) {
                set(builder, parts.part(i), arguments, record.components().get(i));
            }
        } else if (value instanceof Value.Option option) {
            set(
                    builder,
                    parts.part(0),
                    arguments,
                    new Value.Truth(option.value().isPresent()));
            set(
                    builder,
                    parts.part(1),
                    arguments,
                    option.value().orElseGet(() -> Value.defaultOf(option.sort().of())));
        } else {
            builder.set((Function) ((Apply) parts.term()).symbol(), arguments, plain(value));
        }
    }

    /** Gives the function the one integer that its definition leaves it, for all values of its parameters. */
    private static void divide(Structure.Builder builder, Term definition, String name) {
        Structure structure = builder.build();
        Term body = definition instanceof Bind bind ? bind.body() : definition;
        Apply quotient = applied(body, name);
        List<Map<Var, Value>> rows = List.of(Map.of());
        for (Term parameter : quotient.arguments()) {
            rows = rows.stream()
                    .flatMap(row -> structure.domain(parameter.sort()).stream().map(value -> {
                        Map<Var, Value> longer = new HashMap<>(row);
                        longer.put((Var) parameter, value);
                        return longer;
                    }))
                    .toList();
        }
        Function function = (Function) quotient.symbol();
        for (Map<Var, Value> row : rows) {
            List<Long> fitting = LongStream.rangeClosed(-8, 8)
                    .filter(candidate -> {
                        Term tried = Rewriting.replace(
                                body,
                                (f, arguments) -> f == function ? Terms.integer(candidate) : Terms.apply(f, arguments));
                        return Evaluator.evaluate(tried, structure, row).equals(new Value.Truth(true));
                    })
                    .boxed()
                    .toList();
            assertThat(fitting).as(definition.toString()).hasSize(1);
            builder.set(function, quotient.arguments().stream().map(row::get).toList(), new Value.Int(fitting.get(0)));
        }
    }

    private static Apply applied(Term term, String name) {
        List<Apply> found = new ArrayList<>();
        Rewriting.visit(term, part -> {
            if (part instanceof Apply apply
                    && apply.symbol() instanceof Function it
                    && it.name().equals(name)) {
                found.add(apply);
            }
        });
        return found.get(0);
    }

    @Tag("medium")
    @Test
    void records_options_enumerations_and_divisions_are_taken_out() {
        Set<Sort> sorts = new HashSet<>();

        assertThat(wrong(SequentsTest::withRecords, (sequent, structure) -> {
                    Flattening flattening = new Flattening(sequent);
                    flattening.plain().functions().forEach(function -> sorts.add(function.result()));
                    return new Made(flattening.plain(), before -> flat(flattening, before));
                }))
                .isZero();
        assertThat(sorts).containsExactlyInAnyOrder(Sort.BOOL, Sort.INT, Sort.PID, Shadowed.V);
    }

    @Tag("medium")
    @Test
    void options_compared_by_their_values_only_are_caught() {
        assertThat(wrong(SequentsTest::withRecords, (sequent, structure) -> {
                    Sequent confused = mapped(sequent, formula -> Rewriting.rewrite(formula, SequentsTest::byValue));
                    Flattening flattening = new Flattening(confused);
                    return new Made(flattening.plain(), before -> flat(flattening, before));
                }))
                .isGreaterThan(5);
    }

    private static Term byValue(Term part) {
        return part instanceof Apply apply
                        && apply.is(Operator.EQ)
                        && apply.argument(0).sort() instanceof Sort.Option
                ? Terms.eq(Terms.get(apply.argument(0)), Terms.get(apply.argument(1)))
                : part;
    }
}
