package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tests that q locks an outcome of p against the votes in a map or set: q has a vote for the outcome, and no entry
 * that is as recent has another value. The usual lock compares two votes and an outcome, and so takes a third process
 * where the votes have keys. This one quantifies over the entries inside the count.
 *
 * <p>For example, with the fields {@code lockedValue} and {@code lockedRound} and a map {@code polkas} from rounds to
 * values, the test is {@code q.lockedValue = p.decision && forall j in q.polkas. j < q.lockedRound || q.polkas[j] =
 * p.decision}. With a map {@code locks} from values to rounds, the vote of q is {@code q.locks[p.decision]}.
 */
final class KeyedLocks {
    private static final Var S = Var.fresh("s", Sort.PID);

    /** That q locks what p has in this slot. */
    record Lock(Slot outcome, Term test) {}

    /** A value with its ballot, of p. In a collection, at least one of them is a key. */
    private record Vote(Slot value, Slot ballot) {
        Slot key() {
            return value.isKey() ? value : ballot;
        }
    }

    private final ClauseGrammar grammar;
    private final StateAccessPaths parts;
    private final PredicateMiner landmarks;
    private final List<Slot> fields;
    private final List<Lock> locks = new ArrayList<>();

    private KeyedLocks(ClauseGrammar grammar, StateAccessPaths parts) {
        this.grammar = grammar;
        this.parts = parts;
        this.landmarks = grammar.landmarks;
        this.fields = grammar.slots.fields(P).stream()
                .filter(it -> it.part().tense() == Tense.NOW)
                .filter(it -> !landmarks.writers(it.function()).isEmpty())
                .toList();
    }

    /** For each value that a claim reads, and each collection of votes. */
    static List<Lock> of(RoundSystem system, ClauseGrammar grammar, StateAccessPaths parts) {
        Set<Function> claimed = new HashSet<>();
        system.claims().stream()
                .filter(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE)
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> claimed.addAll(Rewriting.functions(at.formula())));
        KeyedLocks all = new KeyedLocks(grammar, parts);
        for (Vote entry : all.entries()) {
            all.fields.stream()
                    .filter(it -> claimed.contains(it.function()) && areAlike(it, entry.value()))
                    .forEach(outcome -> all.addLocks(outcome, entry));
        }
        return List.copyOf(all.locks);
    }

    private static boolean areAlike(Slot one, Slot other) {
        return one.isValue() && one.term().sort().equals(other.term().sort());
    }

    private static boolean isNumber(Slot slot) {
        return !slot.isValue() && slot.term().sort() == Sort.INT && !slot.part().isLength();
    }

    private List<Vote> entries() {
        List<Slot> all = grammar.slots.entries(P).stream()
                .filter(it ->
                        it.part().tense() == Tense.NOW && it.part().levels().size() == 1)
                .filter(it -> !it.keys().isEmpty() && it.keys().stream().allMatch(Var.class::isInstance))
                .toList();
        List<Vote> votes = new ArrayList<>();
        for (Slot value : all.stream().filter(Slot::isValue).toList()) {
            all.stream()
                    .filter(it -> isNumber(it) && (it.isKey() || value.isKey()))
                    .filter(it -> it.part().levels().equals(value.part().levels()))
                    .forEach(ballot -> votes.add(new Vote(value, ballot)));
        }
        return votes;
    }

    private void addLocks(Slot outcome, Vote entry) {
        boolean isMap = entry.key().keys().size() == 1;
        if (isMap && entry.value().isKey()) {
            Map<Var, Term> atOutcome = Map.of(P, Q, (Var) entry.value().term(), outcome.term());
            addLocks(
                    outcome,
                    Rewriting.substitute(entry.value().exists(), atOutcome),
                    Rewriting.substitute(entry.ballot().term(), atOutcome),
                    entry);
        }
        for (Slot ballot : fields.stream().filter(it -> mayRank(it, entry)).toList()) {
            Term own = ballot.ofQ().term();
            Term hasVoted =
                    grammar.start(ballot).map(start -> Terms.lt(start, own)).orElse(Literal.TRUE);
            fields.stream()
                    .filter(value -> areAlike(value, outcome) && areWrittenTogether(ballot, value))
                    .forEach(
                            value -> addLocks(outcome, Terms.and(hasVoted, outcome.isSameAs(value.ofQ())), own, entry));
            if (isMap && entry.ballot().isKey()) {
                // the field points at the entry that is the vote
                Term has = Rewriting.substitute(
                        entry.ballot().exists(),
                        Map.of(P, Q, (Var) entry.ballot().term(), own));
                addLocks(outcome, Terms.and(hasVoted, has), own, entry);
            }
        }
    }

    private boolean mayRank(Slot field, Vote entry) {
        return isNumber(field)
                && !landmarks.kinds.areApart(field.term(), entry.ballot().term());
    }

    private boolean areWrittenTogether(Slot one, Slot other) {
        return landmarks.writers(one.function()).equals(landmarks.writers(other.function()));
    }

    /** A process may look only at its own entries before it votes, or at those of others too. */
    private void addLocks(Slot outcome, Term holds, Term ballot, Vote entry) {
        for (Var owner : List.of(Q, S)) {
            List<Var> keys = StateSlots.variables("j", entry.key().part().innermost());
            Map<Var, Term> moved = new HashMap<>(Map.of(P, owner));
            for (int i = 0; i < keys.size(); i++) {
                moved.put((Var) entry.key().keys().get(i), keys.get(i));
            }
            Term rival = Rewriting.substitute(entry.value().term(), moved);
            Term its = Rewriting.substitute(entry.ballot().term(), moved);
            Term overruled = Terms.exists(
                    keys,
                    Terms.and(
                            Rewriting.substitute(entry.key().exists(), moved),
                            parts.guard(rival),
                            parts.guard(its),
                            Terms.le(ballot, its),
                            Terms.not(Terms.eq(rival, outcome.term()))));
            locks.add(new Lock(
                    outcome, Terms.and(holds, Terms.not(owner.equals(S) ? Terms.exists(S, overruled) : overruled))));
        }
    }
}
