package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Z3Exception;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.smt.Denotation.Chain;
import dev.earshot.verifier.prove.smt.Denotation.Choice;
import dev.earshot.verifier.prove.smt.Denotation.Sum;
import dev.earshot.verifier.prove.smt.Denotation.Truth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Plain formulas as propositions, for fixed domains: binders are written out, a function becomes one denotation for
 * each tuple of arguments.
 */
final class Grounding {
    /** A function at concrete arguments. */
    record Cell(Function function, List<Value> arguments) {
        // spelled out like those of Value, and for the same reason
        @Override
        public boolean equals(Object other) {
            return other instanceof Cell cell && function == cell.function && arguments.equals(cell.arguments);
        }

        @Override
        public int hashCode() {
            return 31 * function.hashCode() + arguments.hashCode();
        }
    }

    /** A term with the values of its free variables. */
    private record Instance(Term term, List<Value> values) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Instance instance && term == instance.term && values.equals(instance.values);
        }

        @Override
        public int hashCode() {
            // a list's own hash gives the key i at process p + 1 the hash of the key i + 1 at process p
            int hash = term.hashCode();
            for (int i = 0; i < values.size(); i++) {
                hash = (hash + values.get(i).hashCode()) * 0x9E3779B1;
            }
            return hash;
        }
    }

    /** Ends the writing out of formulas that take more gates than their search is allowed. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TooLarge() {
            super(null, null, false, false);
        }
    }

    /** Every search may make so many gates. A round of Paxos among four processes has a tenth of them. */
    private static final long FREE_GATES = 50_000;

    /** A search may make one more for so many of its units of effort. */
    private static final long UNITS_PER_GATE = 100;

    /** And so many for each instance, since {@link SearchDomains} limits those. */
    private static final long GATES_PER_INSTANCE = 20;

    /** So many parts of a goal are searched for witnesses. A part that is shared counts each time. */
    private static final int MOST_OPENED = 5_000;

    /** The price of writing out a gate or an instance, in the solver's units. */
    private static final long PRICE = 20;

    /** The meter is told of so many units at once. */
    private static final long BATCH = 10_000;

    private final Structure domains;
    private final Map<Function, Value> pinned;
    private final SearchDomains ranges;
    private final boolean isSymmetric;
    private final Z3 z3;
    private final Logic logic;
    private final GroundArithmetic numbers;
    private final Map<Var, Value> environment = new HashMap<>();
    private final Map<Instance, Denotation> done = new HashMap<>();
    private final Map<Cell, Denotation> cells = new LinkedHashMap<>();
    private final List<BoolExpr> constraints = new ArrayList<>();
    /** That each cell which the symmetry has left open has its fixed value. */
    private final List<BoolExpr> fixings = new ArrayList<>();

    private int opened;

    /** The units that the meter was told of. */
    private long charged;

    private long mostExcess = Long.MAX_VALUE;

    /**
     * Denotations over the domains of the structure.
     *
     * @param isSymmetric whether no process is special. What is fixed to be a certain process is then left open, so
     *     there may be more structures. The formulas must not speak of the ring.
     * @param z3 once it is cancelled, the methods throw what Z3 throws then: writing out may take longer than solving
     */
    Grounding(
            Context context,
            Structure domains,
            Map<Function, Value> pinned,
            SearchDomains ranges,
            boolean isSymmetric,
            Z3 z3) {
        this.z3 = z3;
        this.isSymmetric = isSymmetric;
        this.domains = domains;
        this.pinned = pinned;
        this.ranges = ranges;
        this.logic = new Logic(context);
        this.numbers = new GroundArithmetic(logic);
    }

    /** The closed formula as a proposition. */
    BoolExpr proposition(Term formula) {
        return truth(formula);
    }

    /**
     * That the closed formula is false. Where no process is special, the processes that make it false are the first
     * ones: any structure can be renamed so. That holds for one formula, since renaming for a second would undo it.
     */
    BoolExpr violation(Term formula) {
        return isSymmetric ? shown(formula, false, 0) : truth(Terms.not(formula));
    }

    /**
     * That the formula has this value, by the first processes.
     *
     * @param named how many processes are values of variables, and cannot be renamed
     */
    private BoolExpr shown(Term formula, boolean value, int named) {
        if (named + 1 >= domains.n() || ++opened > MOST_OPENED || !mayHaveWitness(formula, value)) {
            return value ? truth(formula) : logic.not(truth(formula));
        }
        List<BoolExpr> parts = new ArrayList<>();
        if (formula instanceof Bind bind) {
            witnesses(bind, 0, named, parts);
            return logic.or(parts);
        }
        Apply apply = (Apply) formula;
        if (apply.is(Operator.NOT)) {
            return shown(apply.argument(0), !value, named);
        }
        boolean isOneEnough = apply.is(Operator.OR) == value;
        int left = named;
        for (Term part : apply.arguments()) {
            parts.add(shown(part, value, left));
            // where all parts count, the witnesses of one use up the renaming
            left = isOneEnough || !mayHaveWitness(part, value) ? left : domains.n();
        }
        return isOneEnough ? logic.or(parts) : logic.and(parts);
    }

    /** Whether a quantifier in the formula may give it this value by a single instance. */
    private boolean mayHaveWitness(Term formula, boolean value) {
        if (formula instanceof Bind bind) {
            return bind.is(value ? Binder.EXISTS : Binder.FOR_ALL);
        }
        return formula instanceof Apply apply
                && apply.size() == Integer.MAX_VALUE
                && (apply.is(Operator.NOT)
                        ? mayHaveWitness(apply.argument(0), !value)
                        : apply.is(Operator.AND) || apply.is(Operator.OR));
    }

    /** The instances in which each process is one that is named, or the next. */
    private void witnesses(Bind bind, int index, int named, List<BoolExpr> into) {
        if (index == bind.variables().size()) {
            into.add(shown(bind.body(), bind.is(Binder.EXISTS), named));
            return;
        }
        Var variable = bind.variables().get(index);
        Value outer = environment.get(variable);
        for (Value value : domains.domain(variable.sort())) {
            int needed = value instanceof Value.Process process ? process.index() + 1 : 0;
            if (needed <= named + 1) {
                environment.put(variable, value);
                witnesses(bind, index + 1, Math.max(named, needed), into);
            }
        }
        environment.put(variable, outer);
    }

    /** What the propositions made so far must satisfy to denote something; cleared by the call. */
    List<BoolExpr> constraints() {
        List<BoolExpr> all = List.copyOf(constraints);
        constraints.clear();
        return all;
    }

    /** What makes a structure of the symmetric propositions one of the usual propositions too. */
    List<BoolExpr> fixings() {
        return List.copyOf(fixings);
    }

    /** How many terms were written out, each with values for its variables. */
    int instances() {
        return done.size();
    }

    /** How many propositions were made. */
    int gates() {
        return logic.gates();
    }

    /**
     * Limits what is written out from now on, for a search with so many units. The solver's effort does not count that work,
     * and one entry of a map can take 100,000 gates if keys and values have wide ranges. Beyond the limit, the methods throw
     * {@link TooLarge}.
     */
    void limitTo(long units) {
        mostExcess = excess() + FREE_GATES + units / UNITS_PER_GATE;
    }

    /** The gates that the instances do not account for. */
    private long excess() {
        return logic.gates() - GATES_PER_INSTANCE * done.size();
    }

    private void chargeWithinLimit() {
        long untold = PRICE * ((long) logic.gates() + done.size()) - charged;
        if (untold >= BATCH) {
            charged += untold;
            z3.charge(untold);
        }
        if (excess() > mostExcess) {
            throw new TooLarge();
        }
    }

    /** All functions at all arguments that came up. */
    Map<Cell, Denotation> cells() {
        return cells;
    }

    private Denotation denotation(Term term) {
        if (term instanceof Literal literal) {
            return literal.sort() == Sort.BOOL
                    ? new Truth(logic.of(literal.value() != 0))
                    : GroundArithmetic.constant(literal.value());
        }
        if (term instanceof Var variable) {
            return constant(environment.get(variable));
        }
        List<Value> values = new ArrayList<>();
        term.free().forEach(variable -> values.add(environment.get(variable)));
        Instance instance = new Instance(term, values);
        Denotation known = done.get(instance);
        if (known == null) {
            known = term instanceof Apply apply ? application(apply) : binding((Bind) term);
            done.put(instance, known);
            chargeWithinLimit();
        }
        return known;
    }

    private Denotation constant(Value value) {
        if (value instanceof Value.Truth truth) {
            return new Truth(logic.of(truth.value()));
        }
        if (value instanceof Value.Process process) {
            List<BoolExpr> choice = new ArrayList<>();
            for (int i = 0; i < domains.n(); i++) {
                choice.add(logic.of(i == process.index()));
            }
            return new Choice(choice);
        }
        return GroundArithmetic.constant(
                value instanceof Value.Int integer ? integer.value() : ((Value.Element) value).rank());
    }

    private BoolExpr truth(Term term) {
        return ((Truth) denotation(term)).proposition();
    }

    private Denotation binding(Bind bind) {
        List<BoolExpr> instances = new ArrayList<>();
        instances(bind, 0, instances);
        if (bind.is(Binder.COUNT)) {
            Map<BoolExpr, Long> factors = new LinkedHashMap<>();
            long constant = 0;
            for (BoolExpr instance : instances) {
                if (instance.equals(logic.yes)) {
                    constant++;
                } else if (!instance.equals(logic.no)) {
                    factors.merge(instance, 1L, Long::sum);
                }
            }
            return factors.isEmpty() ? GroundArithmetic.constant(constant) : new Sum(constant, factors);
        }
        return new Truth(bind.is(Binder.FOR_ALL) ? logic.and(instances) : logic.or(instances));
    }

    private void instances(Bind bind, int index, List<BoolExpr> into) {
        if (index == bind.variables().size()) {
            into.add(truth(bind.body()));
            return;
        }
        Var variable = bind.variables().get(index);
        Value outer = environment.get(variable);
        for (Value value : domains.domain(variable.sort())) {
            environment.put(variable, value);
            instances(bind, index + 1, into);
        }
        environment.put(variable, outer);
    }

    private Denotation application(Apply apply) {
        if (apply.symbol() instanceof Function function) {
            return function == Function.N
                    ? GroundArithmetic.constant(domains.n())
                    : call(function, apply.arguments(), new ArrayList<>());
        }
        if (!(apply.symbol() instanceof Operator operator)) {
            throw new IllegalArgumentException("records and options should have been flattened: " + apply);
        }
        return switch (operator) {
            case NOT -> new Truth(logic.not(truth(apply.argument(0))));
            case AND -> new Truth(logic.and(truths(apply)));
            case OR -> new Truth(logic.or(truths(apply)));
            case ITE -> ite(truth(apply.argument(0)), denotation(apply.argument(1)), denotation(apply.argument(2)));
            case EQ -> new Truth(equal(denotation(apply.argument(0)), denotation(apply.argument(1))));
            case LT -> new Truth(numbers.less(denotation(apply.argument(0)), denotation(apply.argument(1))));
            case LE -> new Truth(numbers.lessOrEqual(denotation(apply.argument(0)), denotation(apply.argument(1))));
            case ADD ->
                numbers.add(
                        apply.arguments().stream().map(this::denotation).toList(),
                        apply.arguments().stream().map(argument -> 1L).toList());
            case MUL ->
                numbers.add(List.of(denotation(apply.argument(1))), List.of(((Literal) apply.argument(0)).value()));
            case DIV -> throw new IllegalArgumentException("division should have been removed: " + apply);
        };
    }

    private List<BoolExpr> truths(Apply apply) {
        List<BoolExpr> truths = new ArrayList<>();
        for (Term argument : apply.arguments()) {
            truths.add(truth(argument));
            if (truths.get(truths.size() - 1).equals(apply.is(Operator.AND) ? logic.no : logic.yes)) {
                break;
            }
        }
        return truths;
    }

    private Denotation ite(BoolExpr condition, Denotation a, Denotation b) {
        if (a instanceof Truth left && b instanceof Truth right) {
            return new Truth(logic.ite(condition, left.proposition(), right.proposition()));
        }
        if (a instanceof Choice left && b instanceof Choice right) {
            List<BoolExpr> choice = new ArrayList<>();
            for (int i = 0; i < domains.n(); i++) {
                choice.add(logic.ite(
                        condition, left.isProcess().get(i), right.isProcess().get(i)));
            }
            return new Choice(choice);
        }
        return numbers.ite(condition, a, b);
    }

    private BoolExpr equal(Denotation a, Denotation b) {
        if (a instanceof Truth left && b instanceof Truth right) {
            return logic.iff(left.proposition(), right.proposition());
        }
        if (a instanceof Choice left && b instanceof Choice right) {
            List<BoolExpr> same = new ArrayList<>();
            for (int i = 0; i < domains.n(); i++) {
                same.add(logic.and(left.isProcess().get(i), right.isProcess().get(i)));
            }
            return logic.or(same);
        }
        return numbers.equal(a, b);
    }

    /** The function at arguments of which the first few are concrete: the rest is looked up case by case. */
    private Denotation call(Function function, List<Term> terms, List<Value> arguments) {
        if (z3.isCancelled()) {
            throw new Z3Exception("cancelled");
        }
        int index = arguments.size();
        if (index == terms.size()) {
            return cell(new Cell(function, List.copyOf(arguments)));
        }
        Denotation result = null;
        Denotation argument = denotation(terms.get(index));
        for (Map.Entry<Value, BoolExpr> entry :
                cases(argument, terms.get(index).sort()).entrySet()) {
            List<Value> longer = new ArrayList<>(arguments);
            longer.add(entry.getKey());
            Denotation value = call(function, terms, longer);
            result = result == null ? value : ite(entry.getValue(), value, result);
            chargeWithinLimit();
        }
        return result;
    }

    /** The values that the denotation could be, each with when it is. */
    private Map<Value, BoolExpr> cases(Denotation denotation, Sort sort) {
        Map<Value, BoolExpr> cases = new LinkedHashMap<>();
        if (denotation instanceof Truth truth) {
            cases.put(new Value.Truth(false), logic.not(truth.proposition()));
            cases.put(new Value.Truth(true), truth.proposition());
        } else if (denotation instanceof Choice choice) {
            for (int i = 0; i < domains.n(); i++) {
                cases.put(new Value.Process(i), choice.isProcess().get(i));
            }
        } else {
            long[] bounds = numbers.bounds(denotation);
            for (long value = bounds[0]; value <= bounds[1]; value++) {
                cases.put(
                        sort instanceof Sort.Values values
                                ? new Value.Element(values, (int) value)
                                : new Value.Int(value),
                        numbers.equal(denotation, GroundArithmetic.constant(value)));
            }
        }
        cases.values().removeIf(logic.no::equals);
        return cases;
    }

    private Denotation cell(Cell cell) {
        Denotation known = cells.get(cell);
        if (known == null) {
            Value value = pinned.getOrDefault(cell.function(), given(cell));
            boolean isOpen = value == null || isSymmetric && value instanceof Value.Process;
            known = isOpen ? unknown(cell) : constant(value);
            if (known instanceof Choice choice && isOpen && value instanceof Value.Process process) {
                fixings.add(choice.isProcess().get(process.index()));
            }
            cells.put(cell, known);
        }
        return known;
    }

    /**
     * The coordinator with a negative number, which no run can choose: there the processes take turns. The ring is
     * fixed too. Null for all else.
     */
    private Value given(Cell cell) {
        if (cell.function().role() == Role.RING) {
            return domains.valueOf(cell.function(), cell.arguments()).orElseThrow();
        }
        return cell.function().role() == Role.COORDINATOR
                        && cell.arguments().get(0) instanceof Value.Int number
                        && number.value() < 0
                ? new Value.Process(Math.floorMod(number.value(), domains.n()))
                : null;
    }

    private String name(Cell cell) {
        return cell.function().name() + cell.arguments() + "#" + cells.size();
    }

    private Denotation unknown(Cell cell) {
        Sort sort = cell.function().result();
        String name = name(cell);
        if (sort == Sort.BOOL) {
            return new Truth(logic.proposition(name));
        }
        if (sort == Sort.PID) {
            List<BoolExpr> choice = new ArrayList<>();
            for (int i = 0; i < domains.n(); i++) {
                choice.add(logic.proposition(name + "=p" + i));
            }
            constraints.add(logic.exactlyOne(choice));
            return new Choice(choice);
        }
        return sort == Sort.INT
                ? unknown(ranges.range(cell.function()), name)
                : unknown(
                        LongStream.range(0, domains.size((Sort.Values) sort))
                                .boxed()
                                .toList(),
                        name);
    }

    /** One of these numbers, which ascend. */
    private Denotation unknown(List<Long> numbers, String name) {
        List<BoolExpr> more = new ArrayList<>();
        Map<BoolExpr, Long> factors = new LinkedHashMap<>();
        for (int i = 0; i + 1 < numbers.size(); i++) {
            more.add(logic.proposition(name + ">" + numbers.get(i)));
            factors.put(more.get(i), numbers.get(i + 1) - numbers.get(i));
            if (i > 0) {
                constraints.add(logic.or(logic.not(more.get(i)), more.get(i - 1)));
            }
        }
        long least = numbers.get(0);
        return numbers.get(numbers.size() - 1) - least == more.size()
                ? new Chain(least, more)
                : new Sum(least, factors);
    }
}
