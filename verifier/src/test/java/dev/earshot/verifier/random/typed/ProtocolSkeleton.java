package dev.earshot.verifier.random.typed;

import java.util.List;

/**
 * What the rounds and the claims of a random protocol share.
 *
 * @param name of its class
 * @param fields those that rounds write, at least two
 * @param parameters their names
 * @param state the scope of all fields and parameters
 * @param isAltered whether messages may be altered
 */
record ProtocolSkeleton(
        String name,
        Base base,
        List<VariableAccess> fields,
        List<String> parameters,
        JavaType output,
        ExpressionScope state,
        boolean isAltered) {
    /** The class that the protocol extends. */
    enum Base {
        PLAIN("RoundProcess"),
        DECIDING("DecidingProcess"),
        COORDINATED("CoordinatedProcess");

        final String className;

        Base(String className) {
            this.className = className;
        }
    }

    GeneratorChoices dice() {
        return state.dice();
    }
}
