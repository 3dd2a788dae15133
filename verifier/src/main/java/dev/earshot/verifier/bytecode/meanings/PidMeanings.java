package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.List;

/** Processes by name, and sets of processes. */
final class PidMeanings {
    private PidMeanings() {}

    static void tell(Meaning.Table table) {

        table.add(Pid.class, "index()", call -> Val.integer(Terms.apply(Function.POSITION, call.term(0, Sort.PID))));
        table.add(Pid.class, "of(int)", PidMeanings::numbered);
        Class<?> set = PidSet.class;
        table.add(set, "empty()", call -> set(Var.fresh("e", Sort.PID), Literal.FALSE));
        table.add(set, "of(Pid[])", call -> {
            if (!(call.datum(0) instanceof Datum.Keyed array && array.extent() instanceof Literal length)) {
                throw new Unreadable("PidSet.of of an array; name the processes, as in PidSet.of(p, q)", "of");
            }
            Var element = Var.fresh("e", Sort.PID);
            List<Term> any = new ArrayList<>();
            for (int i = 0; i < length.value(); i++) {
                Val pid = new Val.Data(SymbolicCollections.at(array, Terms.integer(i)));
                any.add(Terms.eq(element, call.term(call.machine().dereference(pid, "PidSet.of", call), Sort.PID)));
            }
            return set(element, Terms.or(any));
        });
        table.add(set, "all(int)", call -> {
            Var element = Var.fresh("e", Sort.PID);
            Term size = call.term(0, Sort.INT);
            if (size.equals(Terms.n())) {
                return set(element, Literal.TRUE);
            }
            call.requireModelled(
                    Terms.and(Terms.le(Terms.integer(0), size), Terms.le(size, Terms.n())),
                    "the argument of PidSet.all is between 0 and n");
            return set(element, Terms.lt(Terms.apply(Function.POSITION, element), size));
        });
        table.add(set, "contains(Pid)", call -> Val.bool(contains(members(call, 0), call.term(1, Sort.PID))));
        table.add(set, "contains(int)", PidMeanings::containsIndex);
        table.add(set, "size()", each((call, e, has) -> Val.integer(Terms.count(e, has))));
        table.add(set, "isEmpty()", each((call, e, has) -> Val.bool(Terms.forAll(e, Terms.not(has)))));
        table.add(set, "with(Pid)", each((call, e, has) -> set(e, Terms.or(has, Terms.eq(e, call.term(1, Sort.PID))))));
        table.add(
                set,
                "without(Pid)",
                each((call, e, has) -> set(e, Terms.and(has, Terms.not(Terms.eq(e, call.term(1, Sort.PID)))))));
        table.add(set, "and(PidSet)", each((call, e, has) -> set(e, Terms.and(has, other(call, e)))));
        table.add(set, "or(PidSet)", each((call, e, has) -> set(e, Terms.or(has, other(call, e)))));
        table.add(set, "minus(PidSet)", each((call, e, has) -> set(e, Terms.and(has, Terms.not(other(call, e))))));
        table.add(
                set,
                "isSubsetOf(PidSet)",
                each((call, e, has) -> Val.bool(Terms.forAll(e, Terms.implies(has, other(call, e))))));
        table.add(
                set,
                "meets(PidSet)",
                each((call, e, has) -> Val.bool(Terms.exists(e, Terms.and(has, other(call, e))))));
    }

    /** A meaning in terms of an element e, and whether the receiver has it. */
    private interface OfElement {
        Val of(Call call, Var e, Term has);
    }

    private static Meaning each(OfElement meaning) {
        return call ->
                meaning.of(call, members(call, 0).element(), members(call, 0).body());
    }

    private static Val numbered(Call call) {
        Term index = call.term(0, Sort.INT);
        if (index instanceof Apply position && position.is(Function.POSITION)) {
            return Val.of(position.argument(0), Pid.class);
        }
        if (index != Terms.integer(0)) {
            call.require(Terms.le(Terms.integer(0), index), "the index of Pid.of is not negative");
            call.requireModelled(Terms.lt(index, Terms.n()), "the index of Pid.of is below n");
        }
        return Val.of(Terms.apply(Function.IN_TURN, index), Pid.class);
    }

    /** No set has an index that is not that of a process. */
    private static Val containsIndex(Call call) {
        Term index = call.term(1, Sort.INT);
        if (index instanceof Apply position && position.is(Function.POSITION)) {
            return Val.bool(contains(members(call, 0), position.argument(0)));
        }
        Term exists = index.equals(Terms.integer(0))
                ? Literal.TRUE
                : Terms.and(Terms.le(Terms.integer(0), index), Terms.lt(index, Terms.n()));
        return Val.bool(Terms.and(exists, contains(members(call, 0), Terms.apply(Function.IN_TURN, index))));
    }

    private static Datum.Members members(Call call, int index) {
        return call.as(Datum.Members.class, index);
    }

    private static Val set(Var element, Term body) {
        return new Val.Data(new Datum.Members(element, body));
    }

    private static Term contains(Datum.Members members, Term pid) {
        return Rewriting.substitute(members.body(), members.element(), pid);
    }

    private static Term other(Call call, Var element) {
        return contains(members(call, 1), element);
    }
}
