package dev.earshot.verifier.pipeline.crosscheck.phases;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks on {@link RandomRounds} that a composed obligation says no more than single rounds do.
 *
 * <p>The reference is a list of what the obligation may assume: the premises of each earlier round, and the hypotheses of
 * the single obligation, each in its step. Every composed hypothesis must follow, in all samples, from one of these with
 * the same label. The composed goal must be true exactly where the single one is. Other checks compare single rounds and
 * their premises with the running code.
 */
public final class CompositionCheck {
    private final RoundSystem system;
    private final Premises premises;
    private final long seed;
    private final int samples;

    /** A formula about a single round that may be assumed of a step. */
    private record Allowed(int step, Labelled premise) {}

    /** A check with this many samples of the phase, and as many of the opening. */
    public CompositionCheck(RoundSystem system, long seed, int samples) {
        this.system = system;
        this.premises = new Premises(system);
        this.seed = seed;
        this.samples = samples;
    }

    /**
     * Checks the obligations, and returns how many have a goal that was compared in some sample.
     *
     * @throws AssertionError if one says more than its rounds do: an error of the verifier, not of the protocol
     */
    public int run(Collection<ComposedObligation> obligations) {
        Map<ComposedPhase, List<ComposedObligation>> byPhase = obligations.stream()
                .collect(Collectors.groupingBy(ComposedObligation::phase, LinkedHashMap::new, Collectors.toList()));
        return byPhase.values().stream().mapToInt(this::ofOnePhase).sum();
    }

    private int ofOnePhase(List<ComposedObligation> obligations) {
        List<List<Allowed>> allowed = obligations.stream().map(this::allowed).toList();
        Set<Term> ofRounds = new LinkedHashSet<>();
        Set<Term> composed = new LinkedHashSet<>();
        allowed.forEach(all -> all.forEach(each -> ofRounds.add(each.premise().formula())));
        for (ComposedObligation each : obligations) {
            ofRounds.add(single(each).goal().formula());
            composed.add(each.sequent().goal().formula());
            each.sequent().hypotheses().forEach(hypothesis -> composed.add(hypothesis.formula()));
        }
        RandomRounds.Signature signature = RandomRounds.Signature.of(system, ofRounds, composed);
        ComposedObligation any = obligations.get(0);
        int last = obligations.stream().mapToInt(ComposedObligation::step).max().orElseThrow();
        List<RandomRounds> drawn = LongStream.range(0, samples)
                .mapToObj(i -> new RandomRounds(system, signature, any.phase(), first(any), last + 1, seed + i))
                .toList();

        int compared = 0;
        for (int i = 0; i < obligations.size(); i++) {
            requireAllowed(obligations.get(i), allowed.get(i), drawn);
            compared += hasSameGoal(obligations.get(i), drawn) ? 1 : 0;
        }
        return compared;
    }

    private static Sequent single(ComposedObligation obligation) {
        return obligation.single().alternatives().get(0);
    }

    /** The place of the first round: an obligation of the opening goes back to the start of the run. */
    private int first(ComposedObligation obligation) {
        int opening = system.places().opening();
        return obligation.single().round() < opening ? 0 : opening;
    }

    private List<Allowed> allowed(ComposedObligation obligation) {
        ProofObligation single = obligation.single();
        int own = obligation.step();
        if (system.places().place(first(obligation) + own) != single.round()
                || single.link().orElse(single.round() - first(obligation)) != own) {
            throw fault(obligation, "it has " + own + " earlier rounds");
        }
        List<Allowed> allowed = new ArrayList<>();
        List<Labelled> ofRun = new ArrayList<>(premises.given());
        ofRun.add(premises.initialState());
        ofRun.addAll(obligation.composed().ranges());
        ofRun.forEach(each -> allowed.add(new Allowed(0, each)));
        for (int step = 0; step < own; step++) {
            for (Labelled each : ofEarlier(single, step, system.places().place(first(obligation) + step))) {
                allowed.add(new Allowed(step, each));
            }
        }
        single(obligation).hypotheses().forEach(each -> allowed.add(new Allowed(own, each)));
        return allowed;
    }

    private List<Labelled> ofEarlier(ProofObligation single, int step, int place) {
        List<Labelled> known = premises.stepping(place);
        List<GuidedClaim> stated = new ArrayList<>(
                system.claims().stream().filter(GuidedClaim::isLemma).toList());
        for (GoodRoundChain chain : system.terminations()) {
            if (single.kind() == ProofObligation.Kind.LINK && chain.name().equals(single.claim())) {
                known.addAll(premises.conditions(chain.links().get(step), place));
                Optional<GuidedClaim> reached = step == 0
                        ? chain.start()
                        : Optional.of(chain.links().get(step - 1).reached());
                reached.ifPresent(stated::add);
            }
        }
        stated.forEach(claim -> claim.at(place).ifPresent(at -> known.add(new Labelled(claim.name(), at.formula()))));
        return known;
    }

    private void requireAllowed(ComposedObligation obligation, List<Allowed> allowed, List<RandomRounds> drawn) {
        for (Labelled hypothesis : obligation.sequent().hypotheses()) {
            boolean follows = allowed.stream()
                    .filter(each -> each.premise().label().equals(hypothesis.label()))
                    .anyMatch(each -> drawn.stream().allMatch(rounds -> implies(rounds, each, hypothesis)));
            if (!follows) {
                throw fault(obligation, "no premise of its rounds gives the hypothesis " + hypothesis);
            }
        }
    }

    private static boolean implies(RandomRounds rounds, Allowed reference, Labelled hypothesis) {
        return rounds.holdsOfAll(hypothesis.formula()).orElse(true)
                || !rounds.holdsIn(reference.step(), reference.premise().formula())
                        .orElse(false);
    }

    /** Returns false if no sample could be evaluated. */
    private boolean hasSameGoal(ComposedObligation obligation, List<RandomRounds> drawn) {
        boolean isCompared = false;
        for (RandomRounds rounds : drawn) {
            Optional<Boolean> single =
                    rounds.holdsIn(obligation.step(), single(obligation).goal().formula());
            Optional<Boolean> composed =
                    rounds.holdsOfAll(obligation.sequent().goal().formula());
            if (single.isPresent() && composed.isPresent()) {
                if (!single.equals(composed)) {
                    throw fault(
                            obligation,
                            "its goal is not that of its own round: "
                                    + obligation.sequent().goal());
                }
                isCompared = true;
            }
        }
        return isCompared;
    }

    private AssertionError fault(ComposedObligation obligation, String what) {
        return new AssertionError("\"" + obligation.single().name() + "\" of " + system.name()
                + " is wrongly composed with the earlier rounds of its phase: " + what
                + "\nthis is an error in Earshot; please report it with the algorithm and the seed " + seed);
    }
}
