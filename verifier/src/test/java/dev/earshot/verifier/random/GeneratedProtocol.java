package dev.earshot.verifier.random;

import dev.earshot.verifier.random.typed.TypedSource;
import java.util.List;
import java.util.Optional;

/**
 * The source of the protocol of a seed.
 *
 * @param name of its class
 * @param refusedFor what a refusal must name, if it has a type that is not supported
 */
record GeneratedProtocol(long seed, String name, String source, List<String> parameters, Optional<String> refusedFor) {
    /** A protocol of few types, whose claims mirror its operations on the mailbox. */
    static GeneratedProtocol logical(long seed) {
        RandomSource source = new RandomSource(seed);
        return new GeneratedProtocol(
                seed,
                RandomSource.name(seed),
                source.text(),
                source.hasParameter() ? List.of("f") : List.of(),
                Optional.empty());
    }

    /** A protocol with extreme values. */
    static GeneratedProtocol extreme(long seed) {
        String name = "Extreme" + seed;
        return new GeneratedProtocol(seed, name, new ExtremeSource(seed).text(name), List.of(), Optional.empty());
    }

    /** A protocol over all types, with all kinds of claims. */
    static GeneratedProtocol typed(long seed) {
        TypedSource source = new TypedSource("Typed" + seed, seed);
        return new GeneratedProtocol(seed, "Typed" + seed, source.text(), source.parameters(), source.refusedFor());
    }
}
