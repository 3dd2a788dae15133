package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Steps that make a run with outages smaller. A stretch is a maximal sequence of rounds with equal heard-of sets. Each
 * step changes a stretch as a whole, so that an outage still reads as one, and so that few candidates are executed.
 */
@NullMarked
final class Stretches {
    /** The rounds from the start up to the end, exclusive. */
    private record Stretch(int start, int end) {
        int length() {
            return end - start;
        }
    }

    private final Smaller steps;
    private final Schedule from;
    private final RoundOrder order;
    private final List<Stretch> stretches = new ArrayList<>();

    Stretches(Smaller steps, Schedule from, RoundOrder order) {
        this.steps = steps;
        this.from = from;
        this.order = order;
        List<HeardOfSets> rounds = from.rounds();
        int start = 0;
        for (int end = 1; end <= rounds.size(); end++) {
            if (end == rounds.size()
                    || !rounds.get(end).sets().equals(rounds.get(start).sets())) {
                stretches.add(new Stretch(start, end));
                start = end;
            }
        }
    }

    /**
     * Removes consecutive stretches, or the end of one; the longest cuts come first. Unless a phase has one round, the
     * cuts are of whole phases, since any other would shift all later rounds within their phases.
     */
    Stream<Schedule> fewerRounds() {
        Stream<Stretch> whole = IntStream.range(0, stretches.size()).boxed().flatMap(this::spansFrom);
        Stream<Stretch> ends = stretches.stream()
                .flatMap(each -> IntStream.iterate(order.perPhase(), size -> size < each.length(), size -> 2 * size)
                        .mapToObj(size -> new Stretch(each.end() - size, each.end())));
        return Stream.concat(whole, ends)
                .flatMap(this::inWholePhases)
                .filter(cut -> cut.length() > 0 && cut.end() < from.rounds().size())
                .distinct()
                .sorted(Comparator.comparingInt(Stretch::length).reversed())
                .flatMap(cut -> steps.withoutRounds(cut.start(), cut.end()));
    }

    /** The rounds of 1, 2, 4, … stretches from this one on. */
    private Stream<Stretch> spansFrom(int first) {
        return IntStream.iterate(1, count -> first + count <= stretches.size(), count -> 2 * count)
                .mapToObj(count -> new Stretch(
                        stretches.get(first).start(),
                        stretches.get(first + count - 1).end()));
    }

    /** A cut whose length is a multiple of a phase, and one that also starts with a phase and so takes its coordinators. */
    private Stream<Stretch> inWholePhases(Stretch cut) {
        int length = cut.length() - cut.length() % order.perPhase();
        int aligned = cut.start();
        while (!order.startsPhase(aligned)) {
            aligned++;
        }
        return Stream.of(new Stretch(cut.start(), cut.start() + length), new Stretch(aligned, aligned + length));
    }

    /** With messages heard throughout a stretch that were missing: all, or those of one receiver. */
    Stream<Schedule> fewerMissing() {
        int n = from.n();
        return stretches.stream().flatMap(each -> {
            HeardOfSets held = from.rounds().get(each.start());
            Stream<HeardOfSets> fuller = Stream.concat(
                    Stream.of(HeardOfSets.complete(n)), steps.pids().map(p -> held.with(p, PidSet.all(n))));
            return fuller.filter(sets -> sets.missing() < held.missing())
                    .map(sets -> steps.changed(each.start(), each.end(), old -> sets.altering(old.altered())));
        });
    }

    /** With a stretch in which the network stays as it is in a neighbouring one. */
    Stream<Schedule> fewerChanges() {
        return IntStream.range(1, stretches.size())
                .boxed()
                .flatMap(i -> Stream.of(
                        like(stretches.get(i), stretches.get(i - 1)), like(stretches.get(i - 1), stretches.get(i))));
    }

    private Schedule like(Stretch changed, Stretch model) {
        HeardOfSets sets = from.rounds().get(model.start()).altering(List.of());
        return steps.changed(changed.start(), changed.end(), old -> sets);
    }
}
