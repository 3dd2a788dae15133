package dev.earshot.verifier.obligation;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.obligation.Obligation.Kind;
import dev.earshot.verifier.transition.CodePlace;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The obligations of {@code decidesByMajority}. Their invariant is that some fields keep the constants that {@code init}
 * gives them, for as long as no process has heard of a majority in one round. With those constants there is no output.
 *
 * <p>In LastVoting, {@code ready} stays false without a majority, so no decision is sent, and {@code decision} stays
 * empty. The search begins with all such fields that the output depends on, and drops each that may change.
 *
 * <p>The hypotheses are the constraints and the enforced condition, since the runtime checks these. It cannot check
 * assumptions or conditions on inputs, so neither they nor the invariants, which rest on them, are used.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class MajorityObligations {
    private final RoundSystem system;
    private final OutputReading output;
    private final CodePlace where;
    private final List<Labelled> constants;
    private final Var p = Var.fresh("p", Sort.PID);
    private final Var q = Var.fresh("q", Sort.PID);

    /** The state functions of the invariant, with their constants. */
    private final Map<Function, Literal> unchanged = new HashMap<>();

    private MajorityObligations(RoundSystem system, OutputReading output, CodePlace where) {
        this.system = system;
        this.output = output;
        this.where = where;
        this.constants = new Premises(system).constants();
        Set<Function> relevant = influencingOutput();
        for (Layout.Update update : system.initial().updates()) {
            if (relevant.contains(update.function()) && update.value() instanceof Literal constant) {
                unchanged.put(update.function(), constant);
            }
        }
    }

    /**
     * The obligations for the strongest invariant that the solver shows to be kept. The claim holds if all are valid.
     *
     * @param system as it was read
     * @param where the line of the claim
     */
    public static List<ProofObligation> of(
            RoundSystem system, OutputReading output, CodePlace where, Predicate<ProofObligation> isProved) {
        return new MajorityObligations(system, output, where).obligations(isProved);
    }

    private Set<Function> influencingOutput() {
        Set<Function> found = new HashSet<>(output.deciding());
        for (int size = 0; size != found.size(); ) {
            size = found.size();
            system.rounds().stream()
                    .flatMap(round -> round.updates().stream())
                    .filter(update -> found.contains(update.function()))
                    .forEach(update -> found.addAll(Rewriting.functions(update.value())));
        }
        return found;
    }

    private List<ProofObligation> obligations(Predicate<ProofObligation> isProved) {
        List<ProofObligation> all = new ArrayList<>();
        for (int size = -1; size != unchanged.size(); ) {
            size = unchanged.size();
            all.clear();
            system.rounds().forEach(round -> all.addAll(keptIn(round, isProved)));
        }
        Term none = Terms.and(output.present().stream()
                .map(present -> Terms.forAll(output.process(), Terms.not(withConstants(present))))
                .toList());
        all.add(obligation(Kind.FOLLOWS, "no result until a majority is heard of", 0, List.of(), none));
        return all;
    }

    /** Drops the functions that the round may change, and gives the obligations of the others that are not trivial. */
    private List<ProofObligation> keptIn(RoundRelation round, Predicate<ProofObligation> isProved) {
        List<ProofObligation> kept = new ArrayList<>();
        for (Layout.Update update : round.updates()) {
            Literal constant = unchanged.get(update.function());
            if (constant == null || withConstants(update.value()).equals(constant)) {
                continue;
            }
            Term stays = Terms.implies(closes(round, update), Terms.eq(update.value(), constant));
            ProofObligation obligation = obligation(
                    Kind.KEPT,
                    "without a majority, " + round.name() + " keeps "
                            + update.function().name(),
                    round.index(),
                    List.of(atMostHalf(Vocabulary.heard(p, q), "heard"), atMostHalf(round.received(p, q), "received")),
                    Terms.forAll(update.arguments(), withConstants(stays)));
            if (isProved.test(obligation)) {
                kept.add(obligation);
            } else {
                unchanged.remove(update.function());
            }
        }
        return kept;
    }

    /** A process that may not close the round keeps its state, and nobody hears of it in a later round. */
    private Term closes(RoundRelation round, Layout.Update update) {
        return system.enforced()
                .map(it -> it.allows(update.arguments().get(0), round.index()))
                .orElse(Literal.TRUE);
    }

    private Labelled atMostHalf(Term counted, String word) {
        Term few = Terms.le(Terms.mul(2, Terms.count(q, withConstants(counted))), Terms.n());
        return new Labelled("at most half are " + word, Terms.forAll(p, few));
    }

    private Term withConstants(Term term) {
        return Rewriting.replace(term, (function, at) -> {
            Literal constant = unchanged.get(function);
            return constant == null ? Terms.apply(function, at) : constant;
        });
    }

    private ProofObligation obligation(Kind kind, String what, int round, List<Labelled> mailboxes, Term goal) {
        List<Labelled> hypotheses = new ArrayList<>(constants);
        hypotheses.addAll(mailboxes);
        Sequent sequent = new Sequent(what, hypotheses, new Labelled(MajorityClaim.NAME, goal));
        return new ProofObligation(
                kind,
                MajorityClaim.NAME,
                what,
                where,
                round,
                List.of(sequent),
                hypotheses,
                OperationOrigin.STATEMENT,
                List.of());
    }
}
