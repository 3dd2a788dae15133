package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Keys;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/** Processes by name, and sets of processes. */
final class PidMeanings {
    private PidMeanings() {}

    static void tell(Meaning.Table table) {

        table.add(Pid.class, "index()", call -> Val.integer(Terms.apply(Function.POSITION, call.term(0, Sort.PID))));
        table.add(Pid.class, "of(int)", PidMeanings::numbered);
        Class<?> set = PidSet.class;
        table.add(set, "empty()", call -> all(Literal.FALSE));
        table.add(set, "of(Pid[])", call -> {
            if (!(call.datum(0) instanceof Datum.Keyed array && array.extent() instanceof Literal length)) {
                throw new Unreadable("PidSet.of of an array; name the processes, as in PidSet.of(p, q)", "of");
            }
            Var element = Var.fresh("e", Sort.PID);
            List<Term> any = new ArrayList<>();
            for (int i = 0; i < length.value(); i++) {
                Val pid = new Val.Data(
                        Keys.find(array, Keys.index(Terms.integer(i))).value());
                any.add(Terms.eq(element, call.term(call.machine().dereference(pid, "PidSet.of", call), Sort.PID)));
            }
            return new Val.Data(new Datum.Members(element, Terms.or(any)));
        });
        table.add(set, "all(int)", call -> {
            if (call.term(0, Sort.INT) != Terms.n()) {
                throw new Unreadable("PidSet.all(k) with a k other than n(); processes are alike", "all");
            }
            return all(Literal.TRUE);
        });
        table.add(set, "contains(Pid)", call -> Val.bool(contains(members(call, 0), call.term(1, Sort.PID))));
        table.add(set, "size()", call -> {
            Datum.Members members = members(call, 0);
            return Val.integer(Terms.count(members.element(), members.body()));
        });
        table.add(set, "isEmpty()", call -> {
            Datum.Members members = members(call, 0);
            return Val.bool(Terms.forAll(members.element(), Terms.not(members.body())));
        });
        table.add(set, "with(Pid)", call -> {
            Datum.Members members = members(call, 0);
            return set(members, Terms.or(members.body(), Terms.eq(members.element(), call.term(1, Sort.PID))));
        });
        table.add(set, "without(Pid)", call -> {
            Datum.Members members = members(call, 0);
            Term other = Terms.not(Terms.eq(members.element(), call.term(1, Sort.PID)));
            return set(members, Terms.and(members.body(), other));
        });
        table.add(set, "and(PidSet)", call -> combined(call, (a, b) -> Terms.and(a, b)));
        table.add(set, "or(PidSet)", call -> combined(call, (a, b) -> Terms.or(a, b)));
        table.add(set, "minus(PidSet)", call -> combined(call, (a, b) -> Terms.and(a, Terms.not(b))));
        table.add(
                set,
                "isSubsetOf(PidSet)",
                call -> Val.bool(Terms.forAll(members(call, 0).element(), pointwise(call, Terms::implies))));
        table.add(
                set,
                "meets(PidSet)",
                call -> Val.bool(Terms.exists(members(call, 0).element(), pointwise(call, (a, b) -> Terms.and(a, b)))));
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

    private static Datum.Members members(Call call, int index) {
        if (call.datum(index) instanceof Datum.Members members) {
            return members;
        }
        throw call.refusalOf(call.argument(index));
    }

    private static Val all(Literal body) {
        return new Val.Data(new Datum.Members(Var.fresh("e", Sort.PID), body));
    }

    private static Val set(Datum.Members like, Term body) {
        return new Val.Data(new Datum.Members(like.element(), body));
    }

    private static Term contains(Datum.Members members, Term pid) {
        return Rewriting.substitute(members.body(), members.element(), pid);
    }

    private static Term pointwise(Call call, BinaryOperator<Term> operation) {
        Datum.Members left = members(call, 0);
        return operation.apply(left.body(), contains(members(call, 1), left.element()));
    }

    private static Val combined(Call call, BinaryOperator<Term> operation) {
        return set(members(call, 0), pointwise(call, operation));
    }
}
