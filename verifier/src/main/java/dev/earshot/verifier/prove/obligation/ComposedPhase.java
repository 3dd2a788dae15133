package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The rounds of a phase as one formula. Step 0 is the first round of the phase, and steps beyond its last round are
 * those of the next phases. Any number of threads may use one instance.
 *
 * <p>Every premise is a premise of a single round, moved to its step. So the premises of the first k steps hold of any
 * k rounds of a run that begin with a phase, provided that nothing has failed in them.
 *
 * <p>If round A writes x, and round B writes y from x, then "y is positive at the end" becomes {@code y'(p) > 0}, with
 * the premises {@code x'(p) = a(x, ho)} and {@code y'(p) = b(x', ho@1)}. The definitions of other fields are left out.
 */
@NullMarked
public final class ComposedPhase {
    /**
     * A hypothesis in the symbols of the phase.
     *
     * @param defines the function that it defines, if it is needed only where that function occurs
     */
    record Premise(Labelled hypothesis, Optional<Function> defines) {
        Premise(Labelled hypothesis) {
            this(hypothesis, Optional.empty());
        }
    }

    private final RoundSystem system;
    private final Premises premises;
    private final PhaseSymbols symbols;
    private final int rounds;

    private final Fingerprint fingerprints = new Fingerprint();

    /** By place and fingerprint: the function that a premise of that round defines. */
    private final Map<Integer, Map<ByteBuffer, Function>> definitions = new HashMap<>();

    private ComposedPhase(RoundSystem system, int first, int rounds) {
        this.system = system;
        this.premises = new Premises(system);
        this.symbols = new PhaseSymbols(system, first);
        this.rounds = rounds;
    }

    /** The rounds of a phase. */
    public static ComposedPhase of(RoundSystem system) {
        return new ComposedPhase(
                system, system.places().opening(), system.places().perPhase());
    }

    /** The rounds before the first phase; there may be none. */
    public static ComposedPhase ofOpening(RoundSystem system) {
        return new ComposedPhase(system, 0, system.places().opening());
    }

    /** The round that is executed in a step. */
    public RoundRelation round(int step) {
        return symbols.round(step);
    }

    /** A formula about one round, or about the state at its start, moved to a step. */
    public Term at(int step, Term formula) {
        return symbols.at(step, formula);
    }

    /** The formula moved to a step, under its label. */
    public Labelled at(int step, Labelled formula) {
        return new Labelled(formula.label(), at(step, formula.formula()));
    }

    /** The symbol that stands for a function of a single round in a step. */
    public Function at(int step, Function function) {
        return symbols.at(step, function);
    }

    /**
     * What holds at the start of the phase and across its first rounds, with all definitions, so that a model has every
     * field at every step. It has the invariants at the start of each of those rounds, and not those at the end of the last.
     */
    public List<Labelled> premises(int steps) {
        return hypotheses(history(steps, any -> false));
    }

    /**
     * The sequent that the goal follows from the {@link #premises(int) premises} of the first rounds, without the
     * definitions that it does not depend on.
     *
     * @param given further hypotheses; like the goal, they are in the symbols of the phase
     */
    public Sequent sequent(String name, int steps, List<Labelled> given, Labelled goal) {
        List<Premise> all = history(steps, any -> false);
        given.forEach(each -> all.add(new Premise(each)));
        return sequent(name, all, goal);
    }

    Sequent sequent(String name, List<Premise> given, Labelled goal) {
        List<Labelled> needed = inCone(given, List.of(goal.formula()));
        return new Sequent(name, distinct(premises.sinceStart(needed, goal.formula())), goal);
    }

    /** The start of a termination, and for each of its first good rounds the conditions and what was reached before. */
    public List<Labelled> goodRounds(GoodRoundChain chain, int steps) {
        List<Labelled> given = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            given.addAll(reachedBefore(chain, step));
            given.addAll(conditions(chain, step));
        }
        return given;
    }

    /** What the good round before this step has reached; in step 0, the start of the termination. */
    public List<Labelled> reachedBefore(GoodRoundChain chain, int step) {
        Optional<GuidedClaim> reached = step == 0
                ? chain.start()
                : Optional.of(chain.links().get(step - 1).reached());
        return reached
                .flatMap(claim -> claim.at(round(step).index())
                        .map(reading -> at(step, new Labelled(claim.name(), reading.formula()))))
                .stream()
                .toList();
    }

    /** What is true of the good round in this step besides the assumptions. */
    public List<Labelled> conditions(GoodRoundChain chain, int step) {
        return premises.conditions(chain.links().get(step), round(step).index()).stream()
                .map(each -> at(step, each))
                .toList();
    }

    /** The state functions that the phase reads before it writes them, or never writes, in the order of the fields. */
    public Set<Function> liveFields() {
        Set<Function> read = new HashSet<>();
        system.functions().forEach(field -> read.add(at(rounds, field)));
        for (int step = 0; step < rounds; step++) {
            List<Term> formulas = new ArrayList<>();
            transition(step).forEach(each -> formulas.add(each.hypothesis().formula()));
            for (var operation : round(step).defined()) {
                formulas.add(at(step, operation.condition()));
            }
            formulas.forEach(formula -> read.addAll(Rewriting.functions(formula)));
        }
        Set<Function> live = new LinkedHashSet<>(system.functions());
        live.retainAll(read);
        return live;
    }

    /**
     * What a model of composed formulas says of one step, in the symbols of a single round. It lacks the functions
     * whose definitions were left out.
     */
    public Structure projected(Structure model, int step) {
        return symbols.projected(model, step);
    }

    /** @param isLeftOut tells the invariants and lemmas that may not be used, in the symbols of a single round */
    List<Premise> history(int steps, Predicate<Labelled> isLeftOut) {
        List<Premise> all = new ArrayList<>(moved(0, kept(premises.at(round(0).index()), isLeftOut)));
        for (int step = 0; step < steps; step++) {
            int place = round(step).index();
            all.addAll(moved(step, kept(premises.stepping(place), isLeftOut)));
            all.addAll(moved(step, kept(premises.lemmasOf(place), isLeftOut)));
        }
        return all;
    }

    /** What a step does and assumes, without any invariant. */
    List<Premise> transition(int step) {
        int place = round(step).index();
        return moved(step, kept(premises.stepping(place), premises.at(place)::contains));
    }

    private static List<Labelled> kept(List<Labelled> all, Predicate<Labelled> isLeftOut) {
        return all.stream().filter(isLeftOut.negate()).toList();
    }

    /** Hypotheses about one round, moved to a step. The relation of the round is split into its definitions. */
    List<Premise> moved(int step, List<Labelled> hypotheses) {
        RoundRelation round = round(step);
        Labelled relation = premises.relationOf(round.index());
        List<Premise> all = new ArrayList<>();
        for (Labelled each : hypotheses) {
            if (each.equals(relation)) {
                round.updates().stream()
                        .filter(update -> !update.keeps())
                        .forEach(update -> all.add(definition(step, relation.label(), update)));
            } else {
                all.add(new Premise(at(step, each), definedBy(round, each).map(function -> at(step, function))));
            }
        }
        return all;
    }

    private Premise definition(int step, String label, Layout.Update update) {
        Function after = Tense.AFTER.of(update.function());
        Term left = Terms.apply(after, List.<Term>copyOf(update.arguments()));
        Term equation = Terms.forAll(update.arguments(), Terms.eq(left, update.value()));
        return new Premise(new Labelled(label, at(step, equation)), Optional.of(at(step, after)));
    }

    /** These premises have fresh variables whenever they are made, so they are recognised by their fingerprints. */
    private synchronized Optional<Function> definedBy(RoundRelation round, Labelled hypothesis) {
        Map<ByteBuffer, Function> known = definitions.computeIfAbsent(round.index(), any -> {
            Map<ByteBuffer, Function> defined = new HashMap<>();
            defined.put(fingerprint(Vocabulary.aliveStep(round)), Vocabulary.ALIVE_AFTER);
            for (MailboxOperator operator : round.operators()) {
                MailboxAxioms.of(operator, round.operators())
                        .forEach(axiom -> defined.put(fingerprint(axiom.formula()), operator.function()));
            }
            return defined;
        });
        return Optional.ofNullable(known.get(fingerprint(hypothesis.formula())));
    }

    private synchronized ByteBuffer fingerprint(Term formula) {
        return ByteBuffer.wrap(fingerprints.of(formula));
    }

    /** The hypotheses without the definitions of functions on which neither the others nor the formulas depend. */
    private List<Labelled> inCone(List<Premise> all, List<Term> spoken) {
        Set<Function> cone = new HashSet<>();
        spoken.forEach(formula -> cone.addAll(Rewriting.functions(formula)));
        Predicate<Premise> isNeeded =
                premise -> premise.defines().map(cone::contains).orElse(true);
        List<Premise> waiting = new ArrayList<>(all);
        for (List<Premise> next = all.stream().filter(isNeeded).toList();
                !next.isEmpty();
                next = waiting.stream().filter(isNeeded).toList()) {
            waiting.removeIf(isNeeded);
            next.forEach(premise ->
                    cone.addAll(Rewriting.functions(premise.hypothesis().formula())));
        }
        return hypotheses(all.stream().filter(isNeeded).toList());
    }

    List<Labelled> hypotheses(List<Premise> all) {
        return distinct(all.stream().map(Premise::hypothesis).toList());
    }

    /** An invariant about fields that a round does not write is the same formula before and after that round. */
    List<Labelled> distinct(List<Labelled> hypotheses) {
        Set<Map.Entry<String, ByteBuffer>> seen = new HashSet<>();
        return hypotheses.stream()
                .filter(each -> seen.add(Map.entry(each.label(), fingerprint(each.formula()))))
                .toList();
    }
}
