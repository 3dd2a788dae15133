package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Sequent;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A node of the proof graph: a sequent, and the lemmas from which it seems to follow. */
final class ProofGraphNode {
    /** Stands for the round of a goal about the initial state, where no lemma is assumed. */
    static final int START = -1;

    /** Where lemmas may be assumed; see {@link ProgramPoints}. */
    final int point;
    /** The round that starts there. */
    final int round;

    final Sequent sequent;
    /** What it establishes; nothing if it is an obligation of the author's. */
    final Optional<CandidateLemma.AtPoint> keeps;
    /** The groups in which it must have no counterexample. */
    final Set<Integer> groups;
    /** Lemmas from which small groups follow it, and the prover does not. */
    final Set<CandidateLemma> unhelpful = new HashSet<>();

    /** How far it has come. */
    enum Status {
        OPEN,
        SUPPORTED,
        PROVED
    }

    Status status = Status.OPEN;
    List<CandidateLemma.AtPoint> support = List.of();
    /** How often a lemma of its support was given up. */
    int setbacks;

    ProofGraphNode(
            int point, int round, Sequent sequent, Optional<CandidateLemma.AtPoint> keeps, List<Integer> groups) {
        this.point = point;
        this.round = round;
        this.sequent = sequent;
        this.keeps = keeps;
        this.groups = new LinkedHashSet<>(groups.stream().limit(1).toList());
    }

    /** Whether the author has claimed it, so that no other can take its place. */
    boolean isClaimed() {
        return keeps.map(it -> it.lemma().property.isPresent()).orElse(true);
    }

    void reopen() {
        status = Status.OPEN;
        support = List.of();
    }
}
