package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.plumbing.Sha256;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/**
 * The value of a constant as text.
 *
 * @param shown for people; the same in every JVM
 * @param exact for comparisons. It also has the classes of the values, with the hashes of their code. It is the same in
 *     every JVM unless it holds a lambda that is not serialisable, which has no lasting name.
 * @hidden
 */
@Internal
@NullMarked
public record ConstantText(String shown, String exact) {
    /** Stands for a value that is another one in the next process that is made. */
    static final ConstantText VARYING = plain("(another in each process)");

    private static final int LONGEST = 80;
    private static final int HASH_DIGITS = 12;

    static ConstantText plain(String text) {
        return new ConstantText(text, text);
    }

    /** Whether the value is another one in the next process that is made. */
    public boolean varies() {
        return equals(VARYING);
    }

    /** The text for people, with a hash in place of the end of a long one. */
    public String brief() {
        return shown.length() <= LONGEST
                ? shown
                : shown.substring(0, LONGEST - HASH_DIGITS) + "... #"
                        + hash(shown).substring(0, HASH_DIGITS);
    }

    static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text));
    }
}
