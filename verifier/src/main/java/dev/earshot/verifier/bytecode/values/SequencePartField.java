package dev.earshot.verifier.bytecode.values;

import dev.earshot.specs.engine.parts.SequencePart;
import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;

/** A field of a part of a sequence, as a key of the heap. A field of the process itself is its own key. */
@NullMarked
public record SequencePartField(SequencePart part, Field field) {
    public static Object key(SequencePart part, Field field) {
        return part.path().isEmpty() ? field : new SequencePartField(part, field);
    }

    /** Whether the key is that of a field of the process or of a part. */
    public static boolean isKey(Object key) {
        return key instanceof Field || key instanceof SequencePartField;
    }

    /** The field of such a key. */
    public static Field of(Object key) {
        return key instanceof SequencePartField it ? it.field : (Field) key;
    }
}
