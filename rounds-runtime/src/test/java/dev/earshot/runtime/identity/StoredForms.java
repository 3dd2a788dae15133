package dev.earshot.runtime.identity;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import java.util.LinkedHashMap;
import java.util.Map;

/** Identities that this release would not make. */
final class StoredForms {
    private StoredForms() {}

    /** The identity as Earshot 0.9.0 made it. */
    static Identity withoutInstructions(Identity identity) {
        return with(with(with(identity, "instructions-1", null), "methods-1", null), "fields-1", null);
    }

    /** The identity with another entry, or without it if the value is null. */
    static Identity with(Identity identity, String key, String value) {
        Map<String, String> entries = new LinkedHashMap<>(identity.entries());
        entries.compute(key, (same, old) -> value);
        ByteWriter out = new ByteWriter();
        out.writeNumber(entries.size());
        entries.forEach((name, text) -> {
            Codec.of(String.class).write(name, out);
            Codec.of(String.class).write(text, out);
        });
        return Identity.read(out.take());
    }
}
