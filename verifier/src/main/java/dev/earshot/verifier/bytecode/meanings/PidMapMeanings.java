package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;

/** Maps from processes to values. */
final class PidMapMeanings {
    private PidMapMeanings() {}

    static void tell(Meaning.Table table) {
        table.add(PidMap.class, "of(int, Term)", PidMapMeanings::of);
        table.add(PidMap.class, "get(Pid)", call -> new Val.Data(map(call).at(call.term(1, Sort.PID))));
        table.add(PidMap.class, "with(Pid, Object)", PidMapMeanings::with);
        table.add(PidMap.class, "where(Condition)", call -> {
            Var q = Var.fresh("e", Sort.PID);
            Term holds = call.holds(
                    Condition.class,
                    call.argument(1),
                    call.path().each(q, Literal.TRUE, true),
                    new Val.Data(map(call).at(q)));
            Var element = q.renewed();
            return new Val.Data(new Datum.Members(element, Rewriting.substitute(holds, q, element)));
        });
    }

    private static Val of(Call call) {
        if (call.term(0, Sort.INT) != Terms.n()) {
            throw new Unreadable("PidMap.of(k, …) is supported only with k = n(), one value for each process", "of");
        }
        Var q = Var.fresh("e", Sort.PID);
        Call each = call.on(call.path().each(q, Literal.TRUE, true));
        Val value = call.applied(dev.earshot.specs.Term.class, call.argument(1), each.path(), Val.of(q, Pid.class));
        if (value instanceof Val.Poison) {
            return value;
        }
        Var key = q.renewed();
        return new Val.Data(new Datum.Table(key, content(each, value).map(term -> Rewriting.substitute(term, q, key))));
    }

    private static Val with(Call call) {
        Var key = Var.fresh("e", Sort.PID);
        Datum joined = Conditionals.join(
                Terms.eq(key, call.term(1, Sort.PID)),
                content(call, call.argument(2)),
                map(call).at(key));
        if (joined == null) {
            throw new Unreadable("a PidMap has values of several types; use one type", "with");
        }
        return new Val.Data(new Datum.Table(key, joined));
    }

    /** What is put into a map: not null, and without variables of its own, which that of the map could be taken for. */
    private static Datum content(Call call, Val value) {
        Datum datum = call.datum(call.machine().dereference(value, "PidMap." + call.name(), call));
        if (DatumParts.all(datum)
                .anyMatch(
                        it -> it instanceof Datum.Keyed || it instanceof Datum.Table || it instanceof Datum.Members)) {
            throw call.refusal(
                    "a PidMap that holds sets or maps of processes; keep numbers, enums, values, options or records in it");
        }
        return datum;
    }

    private static Datum.Table map(Call call) {
        return call.as(Datum.Table.class, 0);
    }
}
