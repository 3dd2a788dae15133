package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** One of several pieces of code runs, depending on a value. */
public final class Alternatives {
    private record Way(Term guard, Function<Call, Val> body) {}

    private final List<Way> ways = new ArrayList<>();

    /** One of them runs where the guard holds; guards exclude each other, and one of them holds. */
    public Alternatives when(Term guard, Function<Call, Val> body) {
        if (guard != Literal.FALSE) {
            ways.add(new Way(guard, body));
        }
        return this;
    }

    /** The result of the one that runs; those that never return are an obligation, and left out. */
    public Val of(Call call) {
        Val result = null;
        for (int i = ways.size() - 1; i >= 0; i--) {
            Way way = ways.get(i);
            Val value = call.guarded(way.guard(), way.body());
            if (value != null) {
                result = result == null ? value : Conditionals.join(way.guard(), value, result);
            }
        }
        if (result == null) {
            throw new Machine.NeverReturns();
        }
        return result;
    }
}
