package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Global states. */
final class GlobalMeanings {
    private static final String NAMES = "pqrst";
    /** The largest k for which "at most k values" is stated without counting. */
    private static final int FEW = 3;

    private GlobalMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> global = Global.class;
        table.add(global, "n()", call -> Val.integer(Terms.n()));
        table.add(global, "phase()", call -> Val.integer(ProcessMeanings.phase(call, view(call))));
        table.add(global, "round()", call -> Val.integer(ProcessMeanings.round(call, view(call))));
        table.add(global, "forAll(Condition)", each((call, p) -> Terms.forAll(p, condition(call, p, false))));
        table.add(global, "exists(Condition)", each((call, p) -> Terms.exists(p, condition(call, p, false))));
        table.add(global, "none(Condition)", each((call, p) -> Terms.forAll(p, Terms.not(condition(call, p, false)))));
        table.add(global, "count(Condition)", each((call, p) -> Terms.count(p, condition(call, p, true))));
        table.add(global, "those(Condition)", call -> {
            Var p = process(call);
            return new Val.Data(new Datum.Members(p, condition(call, p, true)));
        });
        table.add(global, "existsValue(Term, Condition)", GlobalMeanings::existsValue);
        table.add(global, "existsValue(Class, Condition)", GlobalMeanings::existsConstant);
        table.add(global, "distinct(Term)", GlobalMeanings::distinct);
        table.add(
                global,
                "at(Object)",
                call -> new Val.Process(call.as(Val.Process.class, 1).pid(), view(call)));
        table.add(global, "at(Pid)", call -> new Val.Process(call.term(1, Sort.PID), view(call)));
        table.add(global, "heard(Object, Object)", call -> Val.bool(Vocabulary.heard(pid(call, 1), pid(call, 2))));
        table.add(global, "heardOf(Object)", call -> {
            Var q = Var.fresh("q", Sort.PID);
            return new Val.Data(new Datum.Members(q, Vocabulary.heard(pid(call, 1), q)));
        });
        table.add(global, "heardCount(Object)", call -> {
            Var q = Var.fresh("q", Sort.PID);
            return Val.integer(Terms.count(q, Vocabulary.heard(pid(call, 1), q)));
        });
        table.add(
                global,
                "safelyHeard(Object, Object)",
                call -> Val.bool(Vocabulary.safelyHeard(alterable(call, 1), alterable(call, 2))));
        table.add(global, "safelyHeardCount(Object)", call -> {
            Var q = Var.fresh("q", Sort.PID);
            return Val.integer(Terms.count(q, Vocabulary.safelyHeard(alterable(call, 1), q)));
        });
        table.add(global, "alive(Object)", GlobalMeanings::alive);
    }

    private static Meaning each(BiFunction<Call, Var, Term> meaning) {
        return call -> Val.primitive(meaning.apply(call, process(call)));
    }

    private static View view(Call call) {
        return call.as(Val.Global.class, 0).view();
    }

    /**
     * How many values there are: the number of processes before which none has the same value. "At most k" is stated
     * without counting: among any k + 1 processes, two have the same value.
     */
    private static Val distinct(Call call) {
        Var p = process(call);
        Path each = call.path().each(p, Literal.TRUE, true);
        Val value = call.applied(dev.earshot.specs.Term.class, call.argument(1), each, new Val.Process(p, view(call)));
        if (value instanceof Val.Poison) {
            return value;
        }
        Datum option = call.datum(value.target());
        Term present = Terms.and(value.isSet(), option instanceof Datum.Maybe maybe ? maybe.present() : Literal.TRUE);
        Datum content = option instanceof Datum.Maybe maybe ? maybe.content() : option;
        Equality.requireBuiltIn(call, content);
        Values values = new Values(call, p, present, content);
        Var q = values.process(1);
        Term before = Terms.lt(Terms.apply(Function.NUMBER, q), Terms.apply(Function.NUMBER, p));
        Term known = Terms.exists(q, Terms.and(before, values.at(q), values.same(p, q)));
        List<Term> atMost = new ArrayList<>();
        for (int k = 0; k <= FEW; k++) {
            atMost.add(values.atMost(k, List.of()));
        }
        return new Val.Distinct(
                Terms.count(p, Terms.and(present, Terms.not(known))), atMost, hasLemmas(present, content));
    }

    /** Whether the reduction finds the value again in the count. Comparisons of sums and quotients are rewritten. */
    private static boolean hasLemmas(Term present, Datum content) {
        return content instanceof Datum.Atom atom
                && !uses(present, Operator.DIV)
                && Stream.of(Operator.DIV, Operator.ADD, Operator.MUL).noneMatch(each -> uses(atom.term(), each));
    }

    private static boolean uses(Term term, Operator operator) {
        return Rewriting.contains(term, part -> part instanceof Apply apply && apply.is(operator));
    }

    /** The values that a term has at the processes, if it has one there. */
    private record Values(Call call, Var p, Term present, Datum content) {
        Var process(int place) {
            return place == 0
                    ? p
                    : Var.fresh(NAMES.substring(place % NAMES.length(), place % NAMES.length() + 1), Sort.PID);
        }

        Term at(Var q) {
            return Rewriting.substitute(present, p, q);
        }

        /** Whether two processes that have a value have the same. */
        Term same(Var q, Var r) {
            Call both = call.on(call.path().each(q, at(q), true).each(r, at(r), true));
            return Equality.nullSafe(both, valueAt(q), valueAt(r));
        }

        private Val valueAt(Var q) {
            return new Val.Data(content.map(term -> Rewriting.substitute(term, p, q)));
        }

        /** Of any k processes besides those some have no value or the same as another one. */
        Term atMost(int k, List<Var> others) {
            Var q = process(others.size());
            List<Term> ways = new ArrayList<>(List.of(Terms.not(at(q))));
            others.forEach(other -> ways.add(same(other, q)));
            if (k > 0) {
                List<Var> all = new ArrayList<>(others);
                all.add(q);
                ways.add(atMost(k - 1, all));
            }
            return Terms.forAll(q, Terms.or(ways));
        }
    }

    private static Var process(Call call) {
        long depth = call.path().elements().stream()
                .filter(v -> v.sort() == Sort.PID)
                .count();
        return Var.fresh(NAMES.substring((int) depth % NAMES.length(), (int) depth % NAMES.length() + 1), Sort.PID);
    }

    private static Term condition(Call call, Var p, boolean all) {
        Path each = call.path().each(p, Literal.TRUE, all);
        return call.holds(Condition.class, call.argument(1), each, new Val.Process(p, view(call)));
    }

    private static Val existsValue(Call call) {
        Var p = process(call);
        Path each = call.path().each(p, Literal.TRUE, false);
        Val value = call.applied(dev.earshot.specs.Term.class, call.argument(1), each, new Val.Process(p, view(call)));
        if (value instanceof Val.Poison) {
            return value;
        }
        return Val.bool(Terms.exists(p, call.holds(Condition.class, call.argument(2), each, value)));
    }

    private static Val existsConstant(Call call) {
        if (!(call.argument(1) instanceof Val.Live live && live.object() instanceof Class<?> type && type.isEnum())) {
            throw call.refusal("existsValue of a class that is not known to be one enum; name it, as in Vote.class");
        }
        List<Term> cases = new ArrayList<>();
        for (Object constant : type.getEnumConstants()) {
            cases.add(call.holds(
                    Condition.class,
                    call.argument(2),
                    call.path(),
                    call.machine().constants.of(constant)));
        }
        return Val.bool(Terms.or(cases));
    }

    /** The process of an argument of {@code heard}, which must be allowed here. */
    private static Term pid(Call call, int index) {
        if (!view(call).hearing()) {
            throw call.refusal(call.name()
                    + " where the heard-of sets are not known; it is for assumptions, the conditions of good"
                    + " phases, and the earlier state of a step");
        }
        return call.as(Val.Process.class, index).pid();
    }

    /** The process of an argument of {@code safelyHeard}, where messages may be altered. */
    private static Term alterable(Call call, int index) {
        if (!call.model().isAltered()) {
            throw call.refusal(call.name()
                    + " needs an assumption on how messages may be altered; assume a predicate of ValueFaults");
        }
        return pid(call, index);
    }

    private static Val alive(Call call) {
        Term p = call.as(Val.Process.class, 1).pid();
        return Val.bool(
                switch (view(call).started() == null ? view(call).moment() : Tense.INITIAL) {
                    case INITIAL -> Literal.TRUE;
                    case NOW -> Terms.apply(Vocabulary.ALIVE, p);
                    case AFTER -> Terms.apply(Vocabulary.ALIVE_AFTER, p);
                });
    }
}
