package dev.earshot.verifier.refute;

import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A part of a claim that is false in a state: one of its conjuncts.
 *
 * @param text the part, as it was read
 * @param where its source line, as precisely as the class file allows
 * @param bindings of which processes and values it is false, by the name of the variable in the text, outermost first
 */
public record FalsePart(String text, CodePlace where, Map<String, String> bindings) {
    /** Copies the map. */
    public FalsePart {
        bindings = Collections.unmodifiableMap(new LinkedHashMap<>(bindings));
    }
}
