package dev.earshot.verifier.validation;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.types.RecordClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A record by its class and its components. What the code made is compared with what was read in this form, so that
 * neither the author's constructor nor the author's {@code equals} can make two different records agree.
 */
@NullMarked
record Image(Class<?> type, List<@Nullable Object> parts) {
    /** The value with an image in place of each record. */
    static @Nullable Object of(@Nullable Object value) {
        if (value instanceof Optional<?> option) {
            return option.map(Image::of);
        }
        if (value instanceof PidMap<?> map) {
            return PidMap.of(map.values().size(), q -> of(map.get(q)));
        }
        if (!(value instanceof Record) || value instanceof Image) {
            return value;
        }
        List<@Nullable Object> parts = new ArrayList<>();
        for (Object part : RecordClass.of(value.getClass()).parts(value)) {
            parts.add(of(part));
        }
        return new Image(value.getClass(), parts);
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "[", "]");
        for (int i = 0; i < parts.size(); i++) {
            text.add(RecordClass.of(type).name(i) + "=" + parts.get(i));
        }
        return text.toString();
    }
}
