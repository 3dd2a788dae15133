package dev.earshot.verifier.prove.obligation;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.constructors.SettableConstants;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.Premise.Kind;
import dev.earshot.verifier.verdict.VerdictScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Builds the scope of each verdict: what the hypotheses of its sequents take from the specification, and what reading
 * the code as logic takes for granted.
 */
@NullMarked
public final class VerdictScopeBuilder {
    /** Strings are read like the values of a type variable, and are known to be ordered. */
    private static final Sort STRINGS = new Sort.Values(String.class.getSimpleName());

    private final Protocol<?> protocol;
    private final RoundSystem system;
    private final Premises premises;
    private final List<Sequent> foundation;
    private final List<String> constants;

    /**
     * The scopes of the claims of an algorithm.
     *
     * @param obligations all of the system
     */
    public VerdictScopeBuilder(Protocol<?> protocol, RoundSystem system, List<ProofObligation> obligations) {
        this.protocol = protocol;
        this.system = system;
        this.premises = new Premises(system);
        this.constants = SettableConstants.of(protocol);
        this.foundation = obligations.stream()
                .filter(ProofObligation::isFoundation)
                .flatMap(obligation -> obligation.alternatives().stream())
                .toList();
    }

    /**
     * The scope of a claim about all runs. The assumptions say which runs there are, so they are always part of it.
     *
     * @param own the sequents of its own obligations
     */
    public VerdictScope ofRuns(List<Sequent> own) {
        return proof(named(Kind.ASSUMPTION, system.assumptions()), List.of(), own);
    }

    /**
     * The scope of a termination.
     *
     * @param own the sequents of its own obligations
     */
    public VerdictScope ofTermination(GoodRoundChain chain, List<Sequent> own) {
        Set<Labelled> had = hypotheses(own);
        List<Premise> stated = new ArrayList<>(named(Kind.ASSUMPTION, system.assumptions()));
        List<GuidedClaim> conditions = new ArrayList<>();
        for (GoodRoundChain.Link link : chain.links()) {
            List<GuidedClaim> used = among(had, link.conditions());
            conditions.addAll(used);
            String names = used.stream().map(GuidedClaim::name).collect(Collectors.joining(" and "));
            stated.add(new Premise(Kind.GOOD_ROUND, names.isEmpty() ? "any" : names));
        }
        stated.addAll(named(Kind.START, among(had, chain.start().stream().toList())));
        return proof(stated, conditions, own);
    }

    /**
     * The scope of the verdict that an assumption is possible, and follows from what is enforced.
     *
     * @param own the sequents of its own obligations
     * @param least the smallest group that is known to satisfy it
     */
    public VerdictScope ofAssumption(List<Sequent> own, int least) {
        Set<Labelled> had = hypotheses(own);
        List<Premise> all = new ArrayList<>(everywhere());
        all.addAll(named(Kind.ASSUMPTION, among(had, system.assumptions())));
        system.enforced()
                .filter(enforced -> had.stream().anyMatch(each -> each.label().equals(enforced.name())))
                .ifPresent(enforced -> all.add(new Premise(Kind.ENFORCED, enforced.name())));
        if (least > 1) {
            all.add(new Premise(Kind.GROUP_SIZE, "n >= " + least));
        }
        if (hasInvariants(own)) {
            all.addAll(valueOrders());
        }
        return new VerdictScope(all);
    }

    /** The scope of {@code decidesByMajority}, which rests on no assumption and no condition on inputs. */
    public VerdictScope ofMajority() {
        return new VerdictScope(Stream.concat(everywhere().stream(), valueOrders().stream())
                .filter(premise -> premise.kind() != Kind.GIVEN)
                .toList());
    }

    /** Whether one of these sequents takes an invariant to be true. */
    public boolean hasInvariants(List<Sequent> sequents) {
        return !among(hypotheses(sequents), premises.invariants()).isEmpty();
    }

    private VerdictScope proof(List<Premise> stated, List<GuidedClaim> conditions, List<Sequent> own) {
        List<Premise> all = new ArrayList<>(everywhere());
        all.addAll(stated);
        if (system.rounds().stream()
                .flatMap(round -> round.coins().stream())
                .anyMatch(coin -> coin.function().parameters().isEmpty())) {
            all.add(new Premise(Kind.ASSUMPTION, "all processes see the same common coin"));
        }
        new ByzantineSymmetryCheck(protocol, system, conditions)
                .premise(Stream.concat(foundation.stream(), own.stream()).toList())
                .ifPresent(all::add);
        all.addAll(valueOrders());
        return new VerdictScope(all);
    }

    /** What restricts groups, constants and initial states, and so every obligation. */
    private List<Premise> everywhere() {
        List<GuidedClaim> given = premises.stated();
        List<Premise> all = new ArrayList<>();
        for (GuidedClaim each : system.constraints()) {
            all.add(new Premise(given.contains(each) ? Kind.GIVEN : Kind.CONSTRAINT, each.name()));
        }
        if (system.parameters().isEmpty()) {
            ProtocolStructure.arguments(protocol)
                    .forEach((name, value) -> all.add(new Premise(Kind.FIXED_PARAMETER, name + " = " + value)));
        }
        constants.forEach(constant -> all.add(new Premise(Kind.CONSTANT, constant)));
        if (protocol.spec().allowsChangingOutputs()) {
            all.add(new Premise(Kind.CHANGING_OUTPUTS, "outputs that may change"));
        }
        return all;
    }

    /** Formulas are simplified by the order of values as they are built, so the declarations are asked, not the terms. */
    private List<Premise> valueOrders() {
        List<Function> declared = new ArrayList<>(system.functions());
        system.initial().input().ifPresent(input -> declared.addAll(input.functions()));
        system.rounds().stream()
                .flatMap(round -> round.arrival().stream())
                .forEach(arrival -> declared.addAll(arrival.layout().functions()));
        return declared.stream()
                .map(Function::result)
                .filter(sort -> sort instanceof Sort.Values && !sort.equals(STRINGS))
                .distinct()
                .map(sort -> new Premise(Kind.VALUE_ORDER, sort + " is totally ordered, consistently with equals"))
                .toList();
    }

    private static Set<Labelled> hypotheses(List<Sequent> sequents) {
        Set<Labelled> all = new LinkedHashSet<>();
        sequents.forEach(sequent -> all.addAll(sequent.hypotheses()));
        return all;
    }

    /** Those of which some reading is a hypothesis. */
    private static List<GuidedClaim> among(Set<Labelled> hypotheses, List<GuidedClaim> claims) {
        return claims.stream()
                .filter(claim -> claim.at().stream()
                        .anyMatch(at -> hypotheses.contains(new Labelled(claim.name(), at.formula()))))
                .toList();
    }

    private static List<Premise> named(Kind kind, List<GuidedClaim> claims) {
        return claims.stream().map(claim -> new Premise(kind, claim.name())).toList();
    }
}
