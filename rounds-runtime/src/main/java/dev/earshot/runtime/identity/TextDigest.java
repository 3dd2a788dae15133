package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.plumbing.Sha256;
import java.util.HexFormat;

/** The first 64 bits of the SHA-256 hash of a text. It tells accidents apart, and is no defence against forgery. */
final class TextDigest {
    private TextDigest() {}

    /** As 16 hexadecimal digits. */
    static String of(String text) {
        return HexFormat.of().formatHex(Sha256.of(text), 0, 8);
    }
}
