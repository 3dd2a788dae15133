package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.OperationOrigin.Stage;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the obligations of a system take for granted although no author stated it and no proof shows it. Every hypothesis
 * counts unless it is known to be stated, so a new kind of premise is checked without being listed here.
 *
 * @param demands the goals that the code of a step does not fail
 */
@NullMarked
record AddedPremises(List<Premise> premises, List<Demand> demands) {
    /** A hypothesis that must be true in every step which comes to the stage and meets the conditions of a good round. */
    record Premise(int round, Stage stage, List<Term> conditions, Labelled hypothesis) {}

    /** A goal about operations. Whatever excuses a fault in it is a premise too. */
    record Demand(int round, OperationOrigin origin, Term goal) {}

    private static final Set<OperationOrigin> EXECUTED = Set.of(
            OperationOrigin.INIT,
            OperationOrigin.GIVEN,
            OperationOrigin.OUTPUT,
            OperationOrigin.SEND,
            OperationOrigin.UPDATE);

    static AddedPremises of(RoundSystem system, List<ProofObligation> obligations) {
        List<GoodRoundChain.Link> links = system.terminations().stream()
                .flatMap(chain -> chain.links().stream())
                .toList();
        Set<Labelled> conditions = readings(links.stream().flatMap(link -> link.conditions().stream()));
        Set<Labelled> stated = stated(system, links);
        stated.addAll(conditions);
        Set<Premise> premises = new LinkedHashSet<>();
        List<Demand> demands = new ArrayList<>();
        for (ProofObligation obligation : obligations) {
            if (obligation.alternatives().isEmpty()) {
                continue;
            }
            // further alternatives only ask for larger groups
            Sequent sequent = obligation.alternatives().get(0);
            OperationOrigin origin = obligation.origin();
            List<Term> met = sequent.hypotheses().stream()
                    .filter(conditions::contains)
                    .map(Labelled::formula)
                    .toList();
            sequent.hypotheses().stream()
                    .filter(each -> !stated.contains(each) && !isEnforced(system, obligation, each))
                    .forEach(each -> premises.add(new Premise(obligation.round(), origin.stage(), met, each)));
            if (EXECUTED.contains(origin)) {
                demands.add(
                        new Demand(obligation.round(), origin, sequent.goal().formula()));
            }
        }
        premises.addAll(ofEarlierRounds(system, obligations, stated));
        return new AddedPremises(List.copyOf(premises), demands);
    }

    /** The same without the premises that speak of the function. */
    AddedPremises without(Function function) {
        return new AddedPremises(
                premises.stream()
                        .filter(each -> !Rewriting.functions(each.hypothesis().formula())
                                .contains(function))
                        .toList(),
                demands);
    }

    /** A composed obligation assumes what the earlier rounds do, also if no obligation is about their ends. */
    private static List<Premise> ofEarlierRounds(
            RoundSystem system, List<ProofObligation> obligations, Set<Labelled> stated) {
        Premises known = new Premises(system);
        List<Premise> premises = new ArrayList<>();
        for (RoundRelation round : system.rounds()) {
            int place = round.index();
            if (obligations.stream().noneMatch(each -> each.round() == place && isAcrossRound(each))) {
                known.stepping(place).stream()
                        .filter(each -> !stated.contains(each))
                        .forEach(each -> premises.add(new Premise(place, Stage.ROUND_END, List.of(), each)));
            }
        }
        return premises;
    }

    private static boolean isAcrossRound(ProofObligation obligation) {
        return obligation.kind() == ProofObligation.Kind.KEPT || obligation.kind() == ProofObligation.Kind.STEP;
    }

    private static Set<Labelled> stated(RoundSystem system, List<GoodRoundChain.Link> links) {
        List<GuidedClaim> all = new ArrayList<>(system.presence());
        all.addAll(system.claims());
        all.addAll(system.assumptions());
        all.addAll(system.constraints());
        system.terminations().forEach(chain -> chain.start().ifPresent(all::add));
        links.forEach(link -> all.add(link.reached()));
        Set<Labelled> stated = readings(all.stream());
        Premises known = new Premises(system);
        all.stream()
                .filter(GuidedClaim::isInvariant)
                .forEach(invariant -> system.rounds()
                        .forEach(round -> known.atEnd(invariant, round.index()).ifPresent(stated::add)));
        return stated;
    }

    private static Set<Labelled> readings(Stream<GuidedClaim> claims) {
        Set<Labelled> readings = new HashSet<>();
        claims.forEach(claim -> claim.at().forEach(at -> readings.add(new Labelled(claim.name(), at.formula()))));
        return readings;
    }

    /** Its formula has fresh variables each time, so only its name tells. */
    private static boolean isEnforced(RoundSystem system, ProofObligation obligation, Labelled hypothesis) {
        return obligation.kind() == ProofObligation.Kind.ENFORCED
                && system.enforced().orElseThrow().name().equals(hypothesis.label());
    }
}
