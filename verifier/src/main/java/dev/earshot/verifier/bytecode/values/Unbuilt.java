package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A call of a constructor, which is read once it is known which part it makes. */
@NullMarked
public record Unbuilt(Class<?> type, String descriptor, List<Val> arguments) {
    /** Nothing can be done with such a value but to pass it on. */
    public static void refuseUseOf(Val value) {
        if (value instanceof Val.Live live && live.object() instanceof Unbuilt it) {
            String name = it.type().getSimpleName();
            throw new Unreadable(
                    "a new " + name
                            + " is used before it is a part of a sequence; pass it to super unchanged, and give it parameters in its constructor",
                    name);
        }
    }
}
