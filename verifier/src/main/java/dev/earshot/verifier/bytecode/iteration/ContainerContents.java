package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** Visits what a collection, array, map, mailbox or optional holds. */
@NullMarked
public final class ContainerContents {
    private ContainerContents() {}

    /**
     * Calls the visitor for an arbitrary element, or key and value, on a path that ranges over all of them.
     *
     * @return false if the value, which is not null, is no container
     */
    public static boolean visit(Call call, Val value, BiConsumer<Call, Val> visitor) {
        Val content = SymbolicHeap.read(call, value);
        if (content.datum() instanceof Datum.Keyed keyed) {
            Map<Var, Var> fresh = new LinkedHashMap<>();
            keyed.variables().forEach(variable -> fresh.put(variable, variable.renewed()));
            Call each = forEach(
                    call, List.copyOf(fresh.values()), Rewriting.substitute(keyed.has(), Map.<Var, Term>copyOf(fresh)));
            visitor.accept(each, Substitutions.in(new Val.Data(keyed.key()), fresh));
            visitor.accept(each, Substitutions.in(new Val.Data(keyed.value()), fresh));
            return true;
        }
        if (!isIterable(content)) {
            return content instanceof Val.Poison;
        }
        for (ElementComprehension shared : IterationSources.runs(call, content)) {
            ElementComprehension run = shared.apart();
            visitor.accept(forEach(call, run.domain().variables(), run.domain().member()), run.element());
        }
        return true;
    }

    private static boolean isIterable(Val content) {
        return content instanceof Val.Sequence
                || content instanceof Val.Mailbox
                || (content instanceof Val.Opaque view && Collection.class.isAssignableFrom(view.type()))
                || content.datum() instanceof Datum.Members
                || content.datum() instanceof Datum.Table
                || content.datum() instanceof Datum.Maybe;
    }

    private static Call forEach(Call call, List<Var> variables, Term member) {
        Path path = call.path();
        for (Var variable : variables) {
            path = path.each(variable, Literal.TRUE, false);
        }
        return call.on(path.when(member));
    }
}
