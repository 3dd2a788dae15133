package dev.earshot.runtime.identity;

import java.util.regex.Pattern;

/** Recognises the types with which claims are stated. The steps of a process have no use for them. */
final class ClaimTypes {
    private static final Pattern NAMES = Pattern.compile("Ldev/earshot/specs/(Spec|Specification|Global|StateClaim"
            + "|LocalClaim|PairClaim|RoundPredicate|GoodPhases|Condition|Term|IntTerm);");

    private ClaimTypes() {}

    /** Whether the descriptor of a field or method names one. */
    static boolean occurIn(String descriptor) {
        return NAMES.matcher(descriptor).find();
    }
}
