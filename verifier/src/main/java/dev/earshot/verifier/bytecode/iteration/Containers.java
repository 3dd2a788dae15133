package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Run;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Sort;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lists that loops and streams fill. */
final class Containers {
    private Containers() {}

    static List<Run> runs(Call call, Val source) {
        if (source instanceof Val.Sequence list) {
            return list.runs();
        }
        throw new Unreadable("an iteration over " + Describe.kind(source) + "; go through the mailbox or a PidSet");
    }

    static Val element(Call call, Val value) {
        return new Val.Data(call.datum(value));
    }

    static @Nullable Meaning meaning(Call asked, Method method) {
        if (Modifier.isStatic(method.getModifiers())
                || !(asked.argument(0) instanceof Val.Sequence || asked.argument(0) instanceof Val.Opaque)) {
            return null;
        }
        return switch (method.getName()) {
            case "size" -> call -> Sequences.size(call, Sources.runs(call, call.argument(0)));
            case "get" -> call -> Sequences.get(call, Sources.runs(call, call.argument(0)), call.term(1, Sort.INT));
            default -> Iterations.traversal(method);
        };
    }
}
