package dev.earshot.verifier.infer.roles;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.walk.ConditionalBranches;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The integers that a claim equates, and those that the code copies into them. They are values to agree on even if they
 * are computed and no inputs, as the commands and terms in a log often are.
 */
public final class AgreedNumbers {
    private final Set<Function> functions = new HashSet<>();

    public AgreedNumbers(RoundSystem system) {
        system.claims().stream()
                .filter(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE)
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> Rewriting.visit(at.formula(), this::notice));
        for (int known = 0; known < functions.size(); ) {
            known = functions.size();
            for (RoundRelation round : system.rounds()) {
                round.updates().forEach(it -> copy(it.function(), it.value()));
                round.operators().forEach(it -> copy(it.function(), it.key()));
            }
        }
    }

    public boolean contains(Function function) {
        return functions.contains(function);
    }

    private void notice(Term term) {
        if (term instanceof Apply equal && equal.is(Operator.EQ)) {
            List<Function> sides = equal.arguments().stream()
                    .flatMap(side -> applied(side).stream())
                    .filter(it -> it.role() == Role.STATE)
                    .toList();
            if (sides.size() == 2) {
                functions.addAll(sides);
            }
        }
    }

    private void copy(Function target, Term value) {
        if (functions.contains(target)) {
            ConditionalBranches.outcomes(value)
                    .forEach(source -> applied(source).ifPresent(functions::add));
        }
    }

    private static Optional<Function> applied(Term number) {
        return number.sort() == Sort.INT && number instanceof Apply apply && apply.symbol() instanceof Function it
                ? Optional.of(it)
                : Optional.empty();
    }
}
