package dev.earshot.cli.options;

import dev.earshot.cli.console.InputException;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.ArrayList;
import java.util.List;

/** Checks the operator's names against the specification, since unknown ones would otherwise be ignored silently. */
public final class Stated {
    private Stated() {}

    /**
     * Requires that the protocol has claims of these names, of any kind.
     *
     * @param option by which they were given
     * @throws InputException if it has not
     */
    public static void requireVerifiable(List<String> wanted, String option, Protocol<?> protocol) {
        List<String> known = ClaimStatusTable.of(protocol.spec()).entries().stream()
                .map(ClaimStatusTable.Entry::name)
                .toList();
        require(wanted, option, "claim", known, protocol);
    }

    /**
     * Requires that the protocol has claims or terminations of these names, which a search can check.
     *
     * @param option by which they were given
     * @throws InputException if it has not
     */
    public static void requireClaims(List<String> wanted, String option, Protocol<?> protocol) {
        for (ClaimStatusTable.Entry claim : ClaimStatusTable.of(protocol.spec()).entries()) {
            if (claim.kind().needsVerifier() && wanted.contains(claim.name())) {
                throw new InputException(option + ": only verify checks \"" + claim.name() + "\"; run verify with it");
            }
        }
        List<String> known = new ArrayList<>();
        protocol.spec().claims().stream().map(Claim::name).forEach(known::add);
        protocol.spec().terminations().stream().map(GoodPhases::name).forEach(known::add);
        require(wanted, option, "claim", known, protocol);
    }

    /**
     * Requires that all requested names are known.
     *
     * @param what the kind of name, as in {@code claim}
     * @throws InputException if it is not
     */
    public static void require(
            List<String> wanted, String option, String what, List<String> known, Protocol<?> protocol) {
        for (String name : wanted) {
            if (!known.contains(name)) {
                throw new InputException(option + ": " + protocol.name() + " has no " + what + " \"" + name + "\""
                        + Nearest.question(
                                name,
                                known,
                                known.isEmpty() ? "it has none" : "it has \"" + String.join("\", \"", known) + "\""));
            }
        }
    }
}
