package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tautology;
import dev.earshot.verifier.logic.transition.UnreadCounters;
import dev.earshot.verifier.prove.obligation.OperationOrigin.Stage;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** The obligations that no operation throws or overflows, each from the premises of its {@link Stage}. */
@NullMarked
final class DefinednessObligations {
    private static final int TRIES = 64;

    private final RoundSystem system;
    private final Premises premises;
    private final IntegerRangePremises integers;
    private final BiConsumer<ProofObligation, Optional<String>> out;
    private final PartProofReuse reuse;
    private final UnreadCounters counters;
    /** The part that has proved the claim whose operations are being added, if any. */
    private Optional<String> proving = Optional.empty();

    private final Map<Term, Stage> stages = new HashMap<>();

    /** The operators that need no message. */
    private final Set<Function> ofSend = new HashSet<>();

    DefinednessObligations(
            RoundSystem system,
            Premises premises,
            IntegerRangePremises integers,
            BiConsumer<ProofObligation, Optional<String>> out) {
        this.system = system;
        this.premises = premises;
        this.integers = integers;
        this.out = out;
        this.counters = UnreadCounters.outsideClaims(system);
        this.reuse = new PartProofReuse(system);
        system.rounds().forEach(round -> round.operatorsOfSend().forEach(it -> ofSend.add(it.function())));
    }

    /** Those of a {@code given}, from what is known when it is evaluated. */
    void ofGiven(GuidedClaim given, List<Labelled> known) {
        ofReading(OperationOrigin.GIVEN, given, given.at().get(0), known);
    }

    /** Those of all other code. */
    void ofOthers() {
        system.initial().defined().forEach(each -> add(OperationOrigin.INIT, "", each, 0, premises.constants()));
        system.rounds().forEach(this::ofRound);
        system.rounds().stream()
                .filter(relation -> !relation.isOutputRead())
                .findFirst()
                .ifPresent(relation -> unread(OperationOrigin.OUTPUT, relation));
        for (GuidedClaim claim : system.claims()) {
            proving = reuse.ofCode(claim);
            ofClaim(claim);
        }
        system.terminations().forEach(this::ofTermination);
        proving = Optional.empty();
        ofConstraints();
        system.assumptions().forEach(assumption -> inEveryState(OperationOrigin.ASSUMPTION, assumption));
        system.enforced().ifPresent(enforced -> {
            for (GuidedClaim.At at : enforced.at()) {
                for (Definedness each : at.defined()) {
                    Definedness closed = each.with(enforced.closed(each.closed()));
                    add(OperationOrigin.ENFORCED, enforced.name(), closed, at.round(), premises.at(at.round()));
                }
            }
        });
    }

    private void ofRound(RoundRelation relation) {
        int round = relation.index();
        for (Definedness each : relation.defined()) {
            OperationOrigin origin = OperationOrigin.of(relation, each);
            add(
                    origin,
                    relation.name(),
                    origin == OperationOrigin.OUTPUT ? each : integers.inEndedRounds(round, each),
                    round,
                    switch (origin) {
                        case UPDATE -> premises.receiving(round);
                        case SEND -> premises.sending(round);
                        default -> premises.at(round);
                    });
        }
        relation.waiting()
                .ifPresentOrElse(
                        waiting -> waiting.forEach(each -> ofEnough(each, relation)),
                        () -> unread(OperationOrigin.ENOUGH, relation));
    }

    /** The runtime calls {@code enough} after each message, once the enforced condition holds. */
    private void ofEnough(Definedness each, RoundRelation relation) {
        int round = relation.index();
        boolean assumes =
                system.assumptions().stream().anyMatch(it -> it.at(round).isPresent());
        // without assumptions, a proof for a whole round covers every part of it
        boolean isShown = !assumes
                && relation.defined().stream()
                        .map(known -> Terms.implies(known.condition(), each.condition()))
                        .anyMatch(implication -> Tautology.isFound(implication, TRIES));
        if (!isShown) {
            Var p = each.process().orElseThrow();
            Term condition = system.enforced()
                    .map(enforced -> Terms.implies(enforced.allows(p, round), each.condition()))
                    .orElse(each.condition());
            add(
                    OperationOrigin.ENOUGH,
                    relation.name(),
                    integers.inEndedRounds(round, each.with(condition)),
                    round,
                    premises.waiting(round));
        }
    }

    private void ofClaim(GuidedClaim claim) {
        if (claim.kind() != GuidedClaim.Kind.STEP) {
            inEveryState(OperationOrigin.STATE_CLAIM, claim);
            return;
        }
        for (GuidedClaim.At at : claim.at()) {
            for (Definedness each : at.defined()) {
                add(
                        OperationOrigin.STEP_CLAIM,
                        claim.name(),
                        integers.inEndedRounds(at.round(), each),
                        at.round(),
                        premises.across(at.round()));
            }
        }
    }

    /** The claim of a good round is evaluated only at its end, where its formula is proved. */
    private void ofTermination(GoodRoundChain chain) {
        proving = reuse.ofLink(chain, 0);
        chain.start().ifPresent(claim -> inEveryState(OperationOrigin.START, claim));
        for (int i = 0; i < chain.links().size(); i++) {
            GoodRoundChain.Link link = chain.links().get(i);
            proving = reuse.ofLink(chain, i);
            link.conditions().forEach(condition -> inEveryState(OperationOrigin.CONDITION, condition));
            for (GuidedClaim.At at : link.reached().at()) {
                List<Labelled> known = premises.at(at.round());
                known.add(new Labelled(link.reached().name(), at.formula()));
                ofReading(OperationOrigin.STATE_CLAIM, link.reached(), at, known);
            }
        }
    }

    /** Constraints are evaluated in order, each where those before it hold. */
    private void ofConstraints() {
        List<Labelled> known = premises.processes();
        List<GuidedClaim> constraints = new ArrayList<>(system.constraints());
        constraints.removeAll(premises.stated());
        for (GuidedClaim constraint : constraints) {
            GuidedClaim.At at = constraint.at().get(0);
            ofReading(OperationOrigin.CONSTRAINT, constraint, at, known);
            known.add(new Labelled(constraint.name(), at.formula()));
        }
    }

    private void inEveryState(OperationOrigin origin, GuidedClaim claim) {
        claim.at().forEach(at -> ofReading(origin, claim, at, premises.at(at.round())));
    }

    private void ofReading(OperationOrigin origin, GuidedClaim claim, GuidedClaim.At at, List<Labelled> known) {
        at.defined().forEach(each -> add(origin, claim.name(), each, at.round(), known));
    }

    /** The obligation that unreadable code does not throw. */
    private void unread(OperationOrigin origin, RoundRelation relation) {
        out.accept(
                new ProofObligation(
                                Kind.DEFINED,
                                Obligations.DEFINEDNESS,
                                origin.code(relation.name()) + " is defined",
                                relation.where(),
                                relation.index(),
                                List.of(),
                                List.of(),
                                origin,
                                List.of())
                        .inWords(words("nothing throws", origin, relation.name(), relation.index())),
                Optional.empty());
    }

    private void add(OperationOrigin origin, String owner, Definedness each, int round, List<Labelled> known) {
        if (each.closed().equals(Literal.TRUE) || each.kind() == Definedness.Kind.ENUMERATED) {
            return;
        }
        Kind kind = each.isInRange() ? Kind.IN_RANGE : Kind.DEFINED;
        String name = origin.code(owner) + (each.isInRange() ? " does not overflow at " : " is defined at ")
                + each.where() + ": " + each.what();
        Term condition = (origin == OperationOrigin.GIVEN ? each : integers.inBegunRounds(round, each)).closed();
        Term goal = each.isInRange() && !system.counters().covers(each)
                ? system.counters().leftOutOf(condition)
                : condition;
        Sequent sequent = origin.stage().isAfter(Stage.INITIAL_STATE)
                ? premises.sequent(name, known, each.what(), goal)
                : new Sequent(name, known, new Labelled(each.what(), goal));
        requireInOrder(origin.stage(), sequent);

        ProofObligation obligation = integers.withRanges(new ProofObligation(
                        kind,
                        Obligations.DEFINEDNESS,
                        name,
                        each.where(),
                        round,
                        List.of(sequent),
                        sequent.hypotheses(),
                        origin,
                        List.of()))
                .inWords(words(each.what(), origin, owner, round));
        out.accept(
                counters.covers(each) ? obligation.ofUnreadCounter() : obligation,
                // what the logic can express, such as the length of an array, may differ in the part's own reading
                each.kind() == Definedness.Kind.MODELLED
                        ? Optional.empty()
                        : proving.or(() -> reuse.ofCode(origin, round, each)));
    }

    /** As in {@code "the option is present where get() is called" in round Vote}. */
    private String words(String condition, OperationOrigin origin, String owner, int round) {
        String ofRound = "round " + system.rounds().get(round).name();
        String code = origin.code(owner);
        return '"' + condition + "\" in "
                + switch (origin) {
                    case SEND, UPDATE, STATEMENT -> ofRound;
                    case CONSTRAINT, INIT, GIVEN, ENOUGH -> code;
                    case OUTPUT, STATE_CLAIM, START -> code + ", before " + ofRound;
                    case ASSUMPTION, CONDITION, ENFORCED, STEP_CLAIM -> code + ", in " + ofRound;
                };
    }

    /** No premise speaks of a result of the code in question, or of later code. Ranges are added only for what a sequent speaks of. */
    private void requireInOrder(Stage stage, Sequent sequent) {
        for (Labelled premise : sequent.hypotheses()) {
            Stage needed = stages.computeIfAbsent(
                    premise.formula(),
                    formula -> Rewriting.functions(formula).stream()
                            .map(this::knownAt)
                            .max(Comparator.naturalOrder())
                            .orElse(Stage.CONSTRUCTION));
            if (needed.isAfter(stage)) {
                throw new AssertionError("\"" + sequent.name() + "\" is about " + stage
                        + ", and rests on what is known only at " + needed + ": " + premise);
            }
        }
    }

    private Stage knownAt(Function function) {
        boolean arrives = system.rounds().stream()
                .flatMap(round -> round.arrival().stream())
                .anyMatch(arrival -> arrival.layout().functions().contains(function));
        return switch (function.role()) {
            case INITIAL -> Stage.INITIAL_STATE;
            case STATE -> Stage.ROUND_START;
            case OPERATOR -> ofSend.contains(function) ? Stage.ROUND_START : Stage.RECEPTION;
            case STATE_PRIMED -> Stage.ROUND_END;
            default -> arrives ? Stage.RECEPTION : Stage.CONSTRUCTION;
        };
    }
}
