package dev.earshot.protocols.mutation;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Decides mutants: first by small groups, then by proof; what is refuted is tried to be proved all the same. */
final class Judge {
    private static final int SMALL = 3;
    private static final int MEDIUM = 5;
    private static final int LARGE = 7;

    /** Most obligations take little, and need no more searches before their proof. */
    private final Prover prover = new Prover(settings(new Effort(300_000, 3_000_000), 6_000_000));

    /** The others get all that a verification gives them. */
    private final Prover patient = new Prover(Settings.USUAL);

    private final Prover doubter = new Prover(settings(new Effort(1_000_000, 4_000_000), 1_000_000));

    /** A mutant leaves most obligations unchanged. The solver is asked each question about those once. */
    private final Set<Object> unchanged = new HashSet<>();

    private final Map<List<?>, SearchResult> searches = new HashMap<>();
    private final Map<Sequent, Boolean> obvious = new HashMap<>();
    private final Map<List<Sequent.Labelled>, Boolean> possible = new HashMap<>();

    private final Original original;
    private final List<Mutant> mutants;

    /** For the mutants of this algorithm. */
    Judge(RoundSystem system) {
        original = new Original(system, this::isObvious, this::isProved);
        mutants = Mutations.of(system);
        for (ProofObligation obligation : Obligations.of(system)) {
            unchanged.add(sequent(obligation));
            unchanged.add(obligation.consistent());
        }
    }

    private <K, V> V cached(Object subject, Map<K, V> cache, K key, Supplier<V> answer) {
        return unchanged.contains(subject) ? cache.computeIfAbsent(key, absent -> answer.get()) : answer.get();
    }

    /**
     * The mutants that this judge decides, in a fixed order. Each reading of an algorithm has its own variables, so the
     * goals of another reading's mutants would match none that is proved for the original.
     */
    List<Mutant> mutants() {
        return mutants;
    }

    private static Settings settings(Effort effort, long search) {
        return new Settings(
                List.of(new Settings.Attempt(Tier.LEAN, effort, 0)), new Effort(search, search), 1, SMALL, LARGE);
    }

    /**
     * What becomes of the mutant.
     *
     * @throws IllegalArgumentException if it is none of {@link #mutants}
     * @throws AssertionError if an obligation is proved that fails in a small group
     */
    Fate judge(Mutant mutant) {
        if (!mutants.contains(mutant)) {
            throw new IllegalArgumentException("mutant \"" + mutant.name() + "\" is from another reading of "
                    + mutant.system().name() + "; take it from this judge's mutants()");
        }
        List<ProofObligation> obligations = mutant.obligations();
        Optional<Fate> refuted = refuted(mutant, obligations, prover, 1, SMALL);
        if (refuted.isPresent()) {
            return refuted.get();
        }
        Set<List<Sequent.Labelled>> premises = new HashSet<>();
        for (ProofObligation obligation : obligations) {
            List<Sequent.Labelled> own = obligation.consistent();
            if (premises.add(own) && !cached(own, possible, own, () -> isPossible(obligation))) {
                return new Fate.Vacuous(obligation.name());
            }
        }
        List<ProofObligation> hard = obligations.stream()
                .filter(each -> !isObvious(sequent(each)) && !original.proves(each))
                .toList();
        // a proof that fails costs far more than a glance at the next groups
        return refuted(mutant, hard, doubter, SMALL + 1, MEDIUM).orElseGet(() -> verified(mutant, hard));
    }

    private Fate verified(Mutant mutant, List<ProofObligation> obligations) {
        List<ProofObligation> open = new ArrayList<>();
        for (ProofObligation obligation : obligations) {
            Outcome outcome = patient.prove(sequent(obligation));
            if (outcome instanceof Outcome.Refuted refuted) {
                return doubted(mutant, obligation, refuted.n(), refuted.structure());
            }
            if (outcome instanceof Outcome.Unknown) {
                open.add(obligation);
            }
        }
        return open.isEmpty()
                ? new Fate.Proved()
                : refuted(mutant, open, patient, MEDIUM, LARGE)
                        .orElse(new Fate.Unknown(open.get(0).name()));
    }

    private boolean isObvious(Sequent sequent) {
        return cached(sequent, obvious, sequent, () -> prover.proveForAll(sequent) instanceof Outcome.Proved);
    }

    private boolean isProved(Sequent sequent) {
        return isObvious(sequent) || patient.prove(sequent) instanceof Outcome.Proved;
    }

    private Optional<Fate> refuted(
            Mutant mutant, List<ProofObligation> obligations, Prover searcher, int least, int most) {
        for (int n = least; n <= most; n++) {
            for (ProofObligation obligation : obligations) {
                if (search(searcher, sequent(obligation), n) instanceof SearchResult.Found found) {
                    return Optional.of(doubted(mutant, obligation, n, found.structure()));
                }
            }
        }
        return Optional.empty();
    }

    private SearchResult search(Prover searcher, Sequent sequent, int n) {
        return cached(sequent, searches, List.of(searcher, sequent, n), () -> searcher.refute(sequent, n));
    }

    private Fate doubted(Mutant mutant, ProofObligation obligation, int n, Structure counterexample) {
        if (doubter.proveForAll(sequent(obligation)) instanceof Outcome.Proved) {
            throw new AssertionError("mutant \"" + mutant.name() + "\" of "
                    + mutant.system().name() + ": \"" + obligation.name() + "\" is proved for every n, but fails among "
                    + n + "\n" + counterexample);
        }
        return new Fate.Refuted(obligation.name(), n);
    }

    private boolean isPossible(ProofObligation obligation) {
        for (int n = 1; n <= LARGE; n++) {
            if (!(prover.satisfiable(obligation.name(), obligation.consistent(), n) instanceof SearchResult.None)) {
                return true;
            }
        }
        return false;
    }

    private static Sequent sequent(ProofObligation obligation) {
        return obligation.alternatives().get(0);
    }
}
