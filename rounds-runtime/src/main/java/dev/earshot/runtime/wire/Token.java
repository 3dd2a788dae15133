package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import java.util.random.RandomGenerator;

/**
 * A secret of 128 bits that one member gives to one other, which shows it in every frame.
 *
 * @hidden
 */
@Internal
public record Token(long high, long low) {
    static final Token NONE = new Token(0, 0);

    static Token random(RandomGenerator random) {
        return new Token(random.nextLong() | 1, random.nextLong());
    }

    boolean matches(Token other) {
        return (high ^ other.high | low ^ other.low) == 0;
    }

    @Override
    public String toString() {
        return "a token";
    }
}
