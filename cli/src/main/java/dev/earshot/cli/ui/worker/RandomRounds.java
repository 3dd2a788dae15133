package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Draws rounds that satisfy a named predicate and, if some tries suffice, the algorithm's assumptions too. */
final class RandomRounds {
    private static final String ASSUMED = "the assumptions";
    private static final int TRIES = 200;

    private RandomRounds() {}

    /** The assumptions, the predicates that the specification names, and those of the library. */
    static <P extends RoundProcess<?, ?>> List<String> names(Protocol<P> protocol, int n) {
        List<String> names = new ArrayList<>(List.of(ASSUMED));
        names.addAll(stated(protocol).keySet());
        for (String name : PredicateNames.names()) {
            for (int faults = 1; faults <= Math.max(1, (n - 1) / 2); faults++) {
                names.add(name.replace("(1)", "(" + faults + ")"));
            }
        }
        return names.stream().distinct().toList();
    }

    private static <P extends RoundProcess<?, ?>> Map<String, RoundPredicate<P>> stated(Protocol<P> protocol) {
        List<Assumption<P>> all = new ArrayList<>(protocol.spec().assumptions());
        protocol.spec().terminations().forEach(good -> good.links().forEach(link -> all.addAll(link.conditions())));
        Map<String, RoundPredicate<P>> named = new LinkedHashMap<>();
        all.forEach(each -> each.named().ifPresent(predicate -> named.putIfAbsent(predicate.name(), predicate)));
        return named;
    }

    /**
     * The next rounds of the run, which moves on with them.
     *
     * @param first the index of the first of them in its draft
     * @param presets take messages from each round that is drawn
     */
    static <P extends RoundProcess<?, ?>> List<ScheduleDraft.Round> draw(
            Lockstep<P> run, int first, int count, String predicate, long seed, OnwardPresets presets) {
        SplittableRandom random = new SplittableRandom(seed);
        List<ScheduleDraft.Round> rounds = new ArrayList<>();
        while (true) {
            HeardOfSets sets = next(run, predicate, random);
            ScheduleDraft.Round round = presets.limit(first + rounds.size(), ScheduleDraft.Round.of(sets), run.n());
            rounds.add(round);
            if (rounds.size() == count) {
                return rounds;
            }
            run.step(round.sets(run.n()));
        }
    }

    private static <P extends RoundProcess<?, ?>> HeardOfSets next(
            Lockstep<P> run, String name, SplittableRandom random) {
        List<Assumption<P>> assumptions = run.protocol().spec().assumptions();
        List<RoundPredicate<P>> sources = new ArrayList<>();
        if (name.equals(ASSUMED)) {
            assumptions.stream()
                    .filter(each -> each.appliesIn(run.round()))
                    .forEach(each -> each.named().ifPresent(sources::add));
            sources.addAll(sources.isEmpty() ? List.of(PerRound.arbitrary()) : List.of());
        } else {
            RoundPredicate<P> own = stated(run.protocol()).get(name);
            sources.add(own != null ? own : PredicateNames.predicate(name));
        }
        GlobalState<P> now = run.now();
        for (int i = 0; i < TRIES; i++) {
            HeardOfSets sets = sources.get(i % sources.size()).sample(now.hearing(null), random);
            if (assumptions.stream().allMatch(each -> each.allows(now.hearing(sets)))) {
                return sets;
            }
        }
        if (name.equals(ASSUMED)) {
            throw new InputException("none of " + TRIES + " random rounds satisfies the assumptions in round "
                    + (run.round() + 1) + "; set the matrix by hand, or choose a predicate");
        }
        return sources.get(0).sample(now.hearing(null), random);
    }
}
