package dev.earshot.specs;

import dev.earshot.specs.GoodPhases.Link;
import dev.earshot.specs.Spec.Assumption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Writes out good rounds that come several times. */
@NullMarked
final class GoodRoundRepetition {
    private GoodRoundRepetition() {}

    /** The rounds so many times, each from the start of a phase. Only the last time has claims. */
    static <P> List<Link<P>> of(List<Link<P>> once, int times, int roundsPerPhase) {
        List<Link<P>> all = new ArrayList<>();
        StackTraceElement end = once.get(once.size() - 1).where();
        for (int time = 1; time < times; time++) {
            once.forEach(link -> all.add(bare(link.conditions(), all.size() + 1, link.where())));
            while (all.size() % roundsPerPhase != 0) {
                all.add(bare(List.of(), all.size() + 1, end));
            }
        }
        for (int round = 1; round <= once.size(); round++) {
            Link<P> link = once.get(round - 1);
            boolean isBare = round < once.size() && link.reached().equals(GoodPhases.bare(round));
            all.add(isBare ? bare(link.conditions(), all.size() + 1, link.where()) : link);
        }
        return all;
    }

    /** The rounds, of which those with claims of these names have none. */
    static <P> List<Link<P>> without(List<Link<P>> links, List<String> claims) {
        List<Link<P>> kept = new ArrayList<>();
        for (Link<P> link : links) {
            kept.add(claims.contains(link.reached()) ? bare(link.conditions(), kept.size() + 1, link.where()) : link);
        }
        return kept;
    }

    private static <P> Link<P> bare(List<Assumption<P>> conditions, int round, StackTraceElement where) {
        return new Link<>(conditions, GoodPhases.bare(round), g -> true, where);
    }
}
