package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An algorithm and its claims as logic.
 *
 * @param name the simple name of its class
 * @param variables the state of a process, in the order of the fields
 * @param parameters the numbers fixed by the operator, in the order of the fields
 * @param constraints what the parameters and n satisfy
 * @param initial the initial states
 * @param rounds the opening rounds, then those of a phase, in order
 * @param presence invariants about null references that were found by {@link Presence}; the claims have been simplified
 *     by them, so they are to be proved with the other invariants. Others that the author did not state may follow.
 * @param assumptions what the heard-of sets of every round satisfy
 * @param enforced what the runtime waits for, if anything
 * @param claims invariants, properties, steps and reachable claims, in the order stated
 * @param terminations the chains of good rounds, in the order stated
 */
@NullMarked
public record RoundSystem(
        String name,
        List<StateVariable> variables,
        List<Function> parameters,
        List<GuidedClaim> constraints,
        InitialState initial,
        List<RoundRelation> rounds,
        List<GuidedClaim> presence,
        List<GuidedClaim> assumptions,
        Optional<Enforced> enforced,
        List<GuidedClaim> claims,
        List<GoodRoundChain> terminations,
        SequentialCompositionFacts sequencing,
        UnreadCounters counters) {

    /** Copies the lists. */
    public RoundSystem {
        variables = List.copyOf(variables);
        parameters = List.copyOf(parameters);
        constraints = List.copyOf(constraints);
        rounds = List.copyOf(rounds);
        presence = List.copyOf(presence);
        assumptions = List.copyOf(assumptions);
        claims = List.copyOf(claims);
        terminations = List.copyOf(terminations);
    }

    /** The order of the rounds. */
    public RoundLayout places() {
        return sequencing.places();
    }

    /** What the parts of a sequence have proved. */
    public List<ProvedPartFacts> settled() {
        return sequencing.settled();
    }

    /** The system of whose present terms the parts have proved this. */
    public RoundSystem withSettled(List<ProvedPartFacts> proved) {
        return new RoundSystem(
                name,
                variables,
                parameters,
                constraints,
                initial,
                rounds,
                presence,
                assumptions,
                enforced,
                claims,
                terminations,
                sequencing.with(proved),
                counters);
    }

    /**
     * This system with only those stated invariants that have one of these names. The invariants about null
     * references stay, since the formulas have been simplified by them.
     */
    public RoundSystem withInvariants(Set<String> names) {
        return claiming(each -> !each.isInvariant() || names.contains(each.name()), terminations);
    }

    /**
     * This system with only those claims and terminations that have one of these names, and with all invariants and
     * lemmas, on which they rest.
     */
    public RoundSystem withClaims(Set<String> names) {
        return claiming(
                each -> each.isInvariant() || each.isLemma() || names.contains(each.name()),
                terminations.stream()
                        .filter(chain -> names.contains(chain.name()))
                        .toList());
    }

    /**
     * This system without guidance: every proof may use every invariant, and lemmas are plain step claims.
     * Witnesses stay.
     */
    public RoundSystem unguided() {
        UnaryOperator<GuidedClaim> plain =
                claim -> claim.guided(claim.guidance().witnessesOnly());
        List<GoodRoundChain> chains = new ArrayList<>();
        for (GoodRoundChain chain : terminations) {
            List<GoodRoundChain.Link> links = chain.links().stream()
                    .map(link -> new GoodRoundChain.Link(link.conditions(), plain.apply(link.reached())))
                    .toList();
            chains.add(new GoodRoundChain(chain.name(), chain.where(), chain.start(), links));
        }
        return claiming(claims.stream().map(plain).toList(), chains);
    }

    /** This system with more claims. */
    public RoundSystem with(List<GuidedClaim> more) {
        return claiming(Stream.concat(claims.stream(), more.stream()).toList(), terminations);
    }

    /** This system with more invariants that the author did not state. */
    public RoundSystem withFound(List<GuidedClaim> more) {
        List<GuidedClaim> found =
                Stream.concat(presence.stream(), more.stream()).toList();
        return new RoundSystem(
                name,
                variables,
                parameters,
                constraints,
                initial,
                rounds,
                found,
                assumptions,
                enforced,
                claims,
                terminations,
                sequencing,
                counters);
    }

    private RoundSystem claiming(Predicate<GuidedClaim> claimed, List<GoodRoundChain> terminating) {
        return claiming(claims.stream().filter(claimed).toList(), terminating);
    }

    /** The system with other claims and terminations. */
    public RoundSystem claiming(List<GuidedClaim> claimed, List<GoodRoundChain> terminating) {
        return new RoundSystem(
                name,
                variables,
                parameters,
                constraints,
                initial,
                rounds,
                presence,
                assumptions,
                enforced,
                claimed,
                terminating,
                sequencing,
                counters);
    }

    /** Whether a claim, an assumption, a constraint or a witness speaks of the function. */
    public boolean speaksOf(Function function) {
        List<GuidedClaim> stated = new ArrayList<>(constraints);
        stated.addAll(assumptions);
        stated.addAll(claims);
        for (GoodRoundChain chain : terminations) {
            chain.start().ifPresent(stated::add);
            chain.links().forEach(link -> {
                stated.addAll(link.conditions());
                stated.add(link.reached());
            });
        }
        return stated.stream()
                .flatMap(claim -> Stream.concat(
                        claim.at().stream().map(GuidedClaim.At::formula),
                        claim.guidance().terms()))
                .anyMatch(formula -> Rewriting.functions(formula).contains(function));
    }

    /**
     * The names of all that is stated of it: constraints, assumptions, and claims, those about null references among
     * them.
     */
    public Set<String> stated() {
        return Stream.of(constraints, assumptions, presence, claims)
                .flatMap(List::stream)
                .map(GuidedClaim::name)
                .collect(Collectors.toSet());
    }

    /** The state functions, in the order of the fields. */
    public List<Function> functions() {
        return variables.stream()
                .flatMap(variable -> variable.functions().stream())
                .toList();
    }

    /** The functions that mean the same in every state, so that an invariant may speak of them. */
    public List<Function> stateVocabulary() {
        List<Function> known = new ArrayList<>(List.of(
                Function.N,
                Function.NUMBER,
                Function.POSITION,
                Function.IN_TURN,
                Vocabulary.PHASE,
                Vocabulary.COORDINATOR,
                Vocabulary.ALIVE));
        known.addAll(parameters);
        functions().forEach(field -> known.addAll(List.of(field, Tense.INITIAL.of(field))));
        return known;
    }

    /** Whether induction is sound for a formula with this symbol. Heard-of sets and the next state change their meaning. */
    public boolean isOfState(Function symbol) {
        return symbol.role() == Role.UNSPECIFIED || stateVocabulary().contains(symbol);
    }

    /** Reads a formula about a round as if that round changed no field. */
    public Term stuttering(Term formula) {
        Map<Function, Function> renamed = new HashMap<>(Map.of(Vocabulary.ALIVE_AFTER, Vocabulary.ALIVE));
        functions().forEach(function -> renamed.put(Tense.AFTER.of(function), function));
        return Rewriting.rename(formula, renamed);
    }

    /** Shifts a formula about the start of a round to the end of the round with this place in the phase. */
    public Term after(int round, Term formula) {
        Map<Function, Function> renamed = new HashMap<>(Vocabulary.after());
        functions().forEach(function -> renamed.put(function, Tense.AFTER.of(function)));
        Term phase = Vocabulary.phase();
        Term then = round == rounds.size() - 1 ? Terms.add(phase, Terms.integer(1)) : phase;
        return Rewriting.rename(Vocabulary.atPhase(formula, then), renamed);
    }

    /**
     * Shifts a formula about the start of a round to the initial state: over {@code x0}, in phase 0, with every process
     * alive.
     */
    public Term initially(Term formula) {
        Map<Function, Function> renamed = new HashMap<>();
        functions().forEach(function -> renamed.put(function, Tense.INITIAL.of(function)));
        Term atStart = Vocabulary.atPhase(formula, Terms.integer(0));
        Term allAlive = Rewriting.rewrite(
                atStart, part -> part instanceof Apply apply && apply.is(Vocabulary.ALIVE) ? Literal.TRUE : part);
        return Rewriting.rename(allAlive, renamed);
    }

    /** The system printed for people. */
    public String print() {
        return SystemPrinter.print(this);
    }

    static List<Layout.Update> write(List<StateVariable> variables, Var process, List<Datum> values) {
        List<Layout.Update> updates = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            updates.addAll(variables.get(i).layout().write(process, values.get(i)));
        }
        return updates;
    }

    /** The system with the terms changed, over the given variables. */
    RoundSystem map(UnaryOperator<Term> change, List<StateVariable> over) {
        return new RoundSystem(
                name,
                over,
                parameters,
                mapped(constraints, change),
                initial.map(change, over),
                rounds.stream().map(round -> round.map(change, over)).toList(),
                mapped(presence, change),
                mapped(assumptions, change),
                enforced.map(it -> new Enforced(
                        it.name(),
                        it.where(),
                        it.process(),
                        it.heard(),
                        it.at().stream().map(each -> each.map(change)).toList(),
                        it.unenforceable())),
                mapped(claims, change),
                terminations.stream().map(it -> it.map(change)).toList(),
                sequencing.with(List.of()),
                counters);
    }

    private static List<GuidedClaim> mapped(List<GuidedClaim> claims, UnaryOperator<Term> change) {
        return claims.stream().map(claim -> claim.map(change)).toList();
    }
}
