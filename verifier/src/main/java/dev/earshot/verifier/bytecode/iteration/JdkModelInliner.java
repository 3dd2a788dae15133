package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.values.Val;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.objectweb.asm.Type;

/** Reads a call of the JDK by inlining its model, a plain Java method that does what the original does. */
final class JdkModelInliner {
    private JdkModelInliner() {}

    static Val call(Call call, String name, Val... arguments) {
        return call(call, CollectionsModel.class, name, List.of(arguments));
    }

    /** Reads the model of the call's own name. A null argument counts as a failure, as it mostly is in the JDK. */
    static Val of(Call call, Class<?> models) {
        IntStream indices = IntStream.range(0, call.arguments().size());
        return call(call, models, call.name(), indices.mapToObj(call::nonNull).toList());
    }

    static Val call(Call call, Class<?> models, String name, List<Val> arguments) {
        Method model = Arrays.stream(models.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.size())
                .findFirst()
                .orElseThrow(() -> unsupported(call));
        requireOfJdk(call);
        Val result = call.with(arguments).inline(call.files().code(model));
        return result == null ? Val.Poison.WORD : result;
    }

    /** A model would call other methods of an author's collection or collector than the JDK does. */
    private static void requireOfJdk(Call call) {
        Type[] types = Type.getArgumentTypes(call.descriptor());
        int shift = call.arguments().size() - types.length;
        for (int i = Math.max(0, -shift); i < types.length; i++) {
            if (types[i].getClassName().matches("java.util.(Collection|List|.*Map|stream.Collector)")
                    && Casts.mayBeAuthors(call.argument(shift + i).target())) {
                throw call.refusal(
                        "custom collections and collectors are not supported; use those of the JDK, or a loop");
            }
        }
    }

    static Unreadable unsupported(Call call) {
        return call.refusal(call.name() + " is not supported here; write a loop, as in for (M m : in)");
    }
}
