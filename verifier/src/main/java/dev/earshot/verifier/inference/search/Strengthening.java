package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.SmallGroups;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses among the candidates by counterexamples to induction. The shortest candidate that excludes the start of a
 * failing step is added. If none excludes it, the candidates that are false at its end are dropped. So a sufficient set
 * is found whenever the largest inductive subset is sufficient, and the solver sees only candidates that some
 * counterexample has called for.
 *
 * <p>Sources: C. Flanagan, K. R. M. Leino, "Houdini, an annotation assistant for ESC/Java", FME 2001; D. Neider, S.
 * Saha, P. Garg, P. Madhusudan, "Sorcar: property-driven algorithms for learning conjunctive invariants", SAS 2019.
 */
final class Strengthening {
    /** How often it begins again because what small groups accept is not proved for all. */
    private static final int ATTEMPTS = 5;

    private final Session session;
    private final Workers.Told progress;
    private final Budget budget;
    private final InductionCheck induction;
    private final Examples examples;
    private final List<Candidate> candidates;
    private final List<Candidate> chosen = new ArrayList<>();
    /** The rounds that candidates had before idle ones were left out. */
    private final Map<Candidate, BitSet> unpruned = new HashMap<>();

    /** Steps whose start no candidate excludes: their ends are examples too. */
    private final List<InductionCheck.Failure> unavoidable = new ArrayList<>();

    private int counterexamples;

    Strengthening(
            Session session,
            InductionCheck induction,
            Examples examples,
            List<Candidate> candidates,
            Workers.Told progress,
            Budget budget) {
        this.session = session;
        this.induction = induction;
        this.examples = examples;
        this.candidates = candidates;
        this.budget = budget;
        this.progress = progress;
    }

    /** Candidates that carry as many claims as any can; none if the budget is used up. */
    List<Candidate> run(Workers workers) {
        for (int attempt = 1; strengthen(true); attempt++) {
            prune();
            if (attempt == ATTEMPTS || !learnFromProofs(workers)) {
                return List.copyOf(chosen);
            }
        }
        return List.of();
    }

    /** Candidates with which small groups have no counterexample to any claim; none if there are no such candidates. */
    List<Candidate> forAllClaims() {
        if (!strengthen(false)) {
            return List.of();
        }
        prune();
        return List.copyOf(chosen);
    }

    int counterexamples() {
        return counterexamples;
    }

    /** @param mayAbandon whether it goes on without an obligation that no candidate helps */
    private boolean strengthen(boolean mayAbandon) {
        while (counterexamples < Search.COUNTEREXAMPLES && !session.isCancelled()) {
            chosen.removeIf(each -> each.rounds.isEmpty());
            Optional<InductionCheck.Failure> failure = induction.failure(chosen);
            if (failure.isEmpty()) {
                return true;
            }
            progress.at(++counterexamples, Search.COUNTEREXAMPLES, "counterexamples to induction");
            Optional<Candidate> excluding = excluding(failure.get());
            if (excluding.isPresent()) {
                chosen.add(excluding.get());
                continue;
            }
            induction.weaken(failure.get(), chosen);
            unavoidable.add(failure.get());
            List<Obligation> broken = induction.broken(failure.get());
            if (!mayAbandon && !broken.isEmpty()) {
                return false;
            }
            broken.forEach(induction::abandon);
        }
        return false;
    }

    private Optional<Candidate> excluding(InductionCheck.Failure failure) {
        int round = failure.situation().round();
        return candidates.stream()
                .filter(each -> round != InductionCheck.START && each.rounds.get(round))
                .filter(each -> isFalse(each, failure) && examples.allow(each, round))
                .filter(each -> survives(each, round))
                .findFirst();
    }

    private boolean isFalse(Candidate candidate, InductionCheck.Failure failure) {
        budget.spend(Budget.EVALUATION);
        return !Evaluator.holds(candidate.term(), failure.structure());
    }

    private boolean survives(Candidate candidate, int round) {
        unavoidable.forEach(step -> induction.weaken(step, List.of(candidate)));
        return candidate.rounds.get(round);
    }

    /** Leaves out what the claims can do without, the longest first. */
    private void prune() {
        chosen.sort(Comparator.comparingInt(each -> each.formula.size()));
        prune(List.copyOf(chosen), 0, chosen.size());
    }

    /** Most are idle, so they are left out by halves. */
    private void prune(List<Candidate> all, int from, int to) {
        List<Candidate> some =
                all.subList(from, to).stream().filter(chosen::contains).toList();
        if (!some.isEmpty() && !canDoWithout(some) && some.size() > 1) {
            progress.at(all.size() - to, all.size(), "invariants tried for whether they are needed");
            prune(all, (from + to) / 2, to);
            prune(all, from, (from + to) / 2);
        }
    }

    /** Houdini on the others; what is left of them stays if the claims still follow. */
    private boolean canDoWithout(List<Candidate> idle) {
        Map<Candidate, BitSet> before = new HashMap<>();
        chosen.forEach(each -> before.put(each, (BitSet) each.rounds.clone()));
        before.forEach(unpruned::putIfAbsent);
        idle.forEach(each -> each.rounds.clear());
        for (var failure = induction.failure(chosen); failure.isPresent(); failure = induction.failure(chosen)) {
            if (!induction.broken(failure.get()).isEmpty()) {
                restore(before);
                return false;
            }
            induction.weaken(failure.get(), chosen);
        }
        chosen.removeIf(each -> each.rounds.isEmpty());
        return true;
    }

    private static void restore(Map<Candidate, BitSet> rounds) {
        rounds.forEach((candidate, earlier) -> candidate.rounds.or(earlier));
    }

    /**
     * Tries proofs for every n; true if that shows a larger group to search, or a candidate that is beyond the prover.
     */
    private boolean learnFromProofs(Workers workers) {
        Map<String, Candidate> named = new HashMap<>();
        chosen.forEach(each -> named.put(each.formula.java(), each));
        List<Obligation> obligations =
                Obligations.of(session.system()
                                .with(chosen.stream().map(Candidate::stated).toList()))
                        .stream()
                        .filter(each -> each.alternatives().size() == 1)
                        .filter(each -> named.containsKey(each.claim()) || induction.isPursued(each.name()))
                        .toList();
        Map<Obligation, SmallGroups> small = session.small(workers, obligations);
        List<Outcome> outcomes = workers.all(
                obligations, each -> "proofs tried", each -> session.prove(small.get(each), Prover.Patience.WHOLE));
        boolean isLarger = false;
        List<Candidate> beyond = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Refuted refuted) {
                isLarger |= induction.include(refuted.n());
            } else if (outcomes.get(i) instanceof Outcome.Unknown
                    && named.containsKey(obligations.get(i).claim())) {
                beyond.add(named.get(obligations.get(i).claim()));
            }
        }
        if (!isLarger && beyond.isEmpty()) {
            return false;
        }
        restore(unpruned);
        unpruned.clear();
        if (!isLarger) {
            beyond.forEach(each -> each.rounds.clear());
        }
        return true;
    }
}
