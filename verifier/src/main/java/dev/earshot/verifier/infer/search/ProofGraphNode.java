package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A node of the proof graph: a goal, and the lemmas from which it seems to follow. */
final class ProofGraphNode {
    /** How far it has come. */
    enum Status {
        OPEN,
        SUPPORTED,
        PROVED
    }

    /** The goal about its round alone. */
    final GoalForm single;
    /** The obligation that has this goal, or one like it; nothing for a goal about the initial state. */
    final Optional<ProofObligation> obligation;
    /** What it establishes; nothing if it is an obligation of the author's. */
    final Optional<CandidateLemma.AtPoint> keeps;
    /** The groups besides the first in which it has had a counterexample. */
    final Set<SmallGroup> furtherGroups = new LinkedHashSet<>();
    /** Lemmas from which small groups follow it, and the prover does not. */
    final Set<CandidateLemma> unhelpful = new HashSet<>();

    GoalForm form;
    Status status = Status.OPEN;
    List<CandidateLemma.AtPoint> support = List.of();
    /** Further lemmas that the prover is given, and that join the support if its proof uses them. */
    List<CandidateLemma.AtPoint> perhaps = List.of();
    /** The counterexamples to its present form. */
    CounterexampleCover cover = new CounterexampleCover();
    /** Those that the solver found only after it had given up on them. */
    final List<Structure> overlooked = new ArrayList<>();

    /** Whether small groups take long to tell that it holds. */
    boolean isCostly;
    /** Whether the solver has given up on it and the prover has failed, so that the solver gets more effort. */
    boolean isHard;
    /** How often a lemma of its support was given up. */
    int setbacks;

    ProofGraphNode(GoalForm single, Optional<ProofObligation> obligation, Optional<CandidateLemma.AtPoint> keeps) {
        this.single = single;
        this.form = single;
        this.obligation = obligation;
        this.keeps = keeps;
    }

    /** Whether the author has claimed it, so that no other can take its place. */
    boolean isClaimed() {
        return keeps.map(it -> it.lemma().property.isPresent()).orElse(true);
    }

    /** The lemmas with which small groups have shown no counterexample. */
    List<CandidateLemma.AtPoint> assumed() {
        return SupportingLemmaFinder.joined(support, perhaps);
    }

    /** Whether it reads an array or a map, or its lemmas read any collection. Its proof then takes more instances. */
    boolean speaksOfKeys() {
        Stream<Function> own = form.sequent().functions().stream()
                .filter(it -> it.parameters().stream().anyMatch(sort -> sort != Sort.PID));
        return Stream.concat(own, support.stream().flatMap(it -> Rewriting.functions(it.term()).stream()))
                .anyMatch(it -> it.role() == Role.STATE && it.parameters().size() > 1);
    }

    void reopen() {
        status = Status.OPEN;
        support = List.of();
        perhaps = List.of();
    }

    /** Starts anew in another form. */
    void restate(GoalForm other) {
        form = other;
        cover = new CounterexampleCover();
        overlooked.clear();
        setbacks = 0;
        isHard = false;
        reopen();
    }
}
