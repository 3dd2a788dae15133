package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schedules one step smaller than a given one; those that save most come first. */
final class Smaller {
    private final Schedule from;
    private final RoundOrder order;
    private final Inputs inputs;
    private final int n;
    private final int rounds;

    Smaller(Schedule from, RoundOrder order, Inputs inputs) {
        this.from = from;
        this.order = order;
        this.inputs = inputs;
        this.n = from.n();
        this.rounds = from.rounds().size();
    }

    /** The steps that change whole stretches of equal rounds. */
    Stretches stretches() {
        return new Stretches(this, from, order);
    }

    /** Removes consecutive rounds, half of them or fewer; removes whole phases with and without their coordinators. */
    Stream<Schedule> fewerRounds() {
        int perPhase = order.perPhase();
        return Stream.iterate(rounds, size -> size > 0, size -> size / 2)
                .flatMap(size -> size > perPhase && size / 2 < perPhase ? Stream.of(size, perPhase) : Stream.of(size))
                .flatMap(size -> IntStream.rangeClosed(0, rounds - size)
                        .boxed()
                        .flatMap(start -> withoutRounds(start, start + size)));
    }

    Stream<Schedule> withoutRounds(int start, int end) {
        List<HeardOfSets> kept = new ArrayList<>(from.rounds());
        kept.subList(start, end).clear();
        List<RecordedCoins.Toss> coins = from.coins().stream()
                .filter(toss -> round(toss) < start || round(toss) >= end)
                .map(toss -> round(toss) < start
                        ? toss
                        : new RecordedCoins.Toss(
                                toss.round() - Integer.signum(toss.round()) * (end - start),
                                toss.process(),
                                toss.outcome()))
                .toList();
        Schedule same =
                new Schedule(from.protocol(), from.parameters(), from.inputs(), from.coordinators(), coins, kept);
        if (!order.startsPhase(start) || !order.startsPhase(end)) {
            return Stream.of(same);
        }
        List<Pid> shifted = coordinators();
        shifted.subList(order.phase(start), order.phase(end)).clear();
        return Stream.of(same, new Schedule(from.protocol(), from.parameters(), from.inputs(), shifted, coins, kept));
    }

    /** The coordinators of all phases, including the default rotating ones. */
    private List<Pid> coordinators() {
        Coordinators coordination = from.coordination();
        int numbers = Math.max(from.coordinators().size(), rounds == 0 ? 0 : order.phase(rounds - 1) + 1);
        return new ArrayList<>(
                IntStream.range(0, numbers).mapToObj(coordination::of).toList());
    }

    /** Removes two processes, or one. In heard-of sets a removed process is dropped or replaced by another. */
    Stream<Schedule> fewerProcesses() {
        Stream<PidSet> pairs =
                pids().flatMap(p -> pids().filter(q -> q.index() > p.index()).map(q -> PidSet.of(p, q)));
        return Stream.concat(pairs, pids().map(PidSet::of))
                .filter(gone -> gone.size() < n)
                .flatMap(gone -> pids().filter(p -> !gone.contains(p))
                        .flatMap(instead -> Stream.of(false, true).map(heard -> without(gone, instead, heard))))
                .filter(smaller -> smaller.rounds().stream()
                        .flatMap(round -> round.altered().stream())
                        .allMatch(one -> isOfGroup(one.message(), smaller.n())));
    }

    /** Whether a message names only the first n processes; a trace with any other could not be read again. */
    private static boolean isOfGroup(Object value, int n) {
        if (value instanceof PidMap<?> map) {
            return map.values().size() == n && map.values().stream().allMatch(each -> isOfGroup(each, n));
        }
        if (CompositeValues.isComposite(value)) {
            return Stream.of(CompositeValues.of(value)).allMatch(part -> isOfGroup(part, n));
        }
        return value instanceof PidSet set ? set.bound() <= n : !(value instanceof Pid pid) || pid.index() < n;
    }

    private Schedule without(PidSet gone, Pid instead, boolean heardInstead) {
        List<Pid> kept = pids().filter(p -> !gone.contains(p)).toList();
        List<Object> keptInputs = new ArrayList<>();
        kept.forEach(p -> keptInputs.add(from.inputs().get(p.index())));
        List<RecordedCoins.Toss> coins = from.coins().stream()
                .filter(toss -> toss.round() < Coins.INIT || kept.contains(toss.process()))
                .map(toss -> toss.round() < Coins.INIT
                        ? new RecordedCoins.Toss(toss.round(), Pid.of(0), toss.outcome())
                        : new RecordedCoins.Toss(toss.round(), Pid.of(kept.indexOf(toss.process())), toss.outcome()))
                .toList();
        List<HeardOfSets> sets = from.rounds().stream()
                .map(round -> HeardOfSets.of(kept.stream()
                                .map(p -> heardInstead && round.of(p).meets(gone)
                                        ? round.of(p).with(instead)
                                        : round.of(p))
                                .map(heard -> renamed(heard, kept))
                                .toList())
                        .altering(round.altered().stream()
                                .filter(one -> kept.contains(one.receiver()) && kept.contains(one.sender()))
                                .map(one -> new HeardOfSets.Altered(
                                        Pid.of(kept.indexOf(one.receiver())),
                                        Pid.of(kept.indexOf(one.sender())),
                                        one.message()))
                                .toList()))
                .toList();
        List<Pid> coordinators = coordinators().stream()
                .map(c -> Pid.of(kept.indexOf(gone.contains(c) ? instead : c)))
                .toList();
        Schedule smaller = new Schedule(from.protocol(), from.parameters(), keptInputs, coordinators, coins, sets);
        return from.equals(from.observed()) ? smaller.observed() : smaller;
    }

    private static PidSet renamed(PidSet heard, List<Pid> kept) {
        PidSet set = PidSet.empty();
        for (int p = 0; p < kept.size(); p++) {
            set = heard.contains(kept.get(p)) ? set.with(Pid.of(p)) : set;
        }
        return set;
    }

    /** With messages that arrive as they were sent: all of a round, and single ones. */
    Stream<Schedule> fewerAltered() {
        return IntStream.range(0, rounds)
                .boxed()
                .filter(r -> !from.rounds().get(r).altered().isEmpty())
                .flatMap(r -> Stream.concat(
                        Stream.of(changed(r, r + 1, sets -> sets.altering(List.of()))),
                        from.rounds().get(r).altered().stream()
                                .map(one -> changed(
                                        r,
                                        r + 1,
                                        sets -> sets.altering(sets.altered().stream()
                                                .filter(other -> other != one)
                                                .toList())))));
    }

    /** With messages heard that were missing: all of a round, one sender's, one receiver's, a single one. */
    Stream<Schedule> fewerMissing() {
        return IntStream.range(0, rounds)
                .boxed()
                .filter(r -> from.rounds().get(r).missing() > 0)
                .flatMap(r -> Stream.of(completed(r), sendersHeard(r), receiversHear(r), singlesHeard(r))
                        .flatMap(step -> step));
    }

    private Stream<Schedule> completed(int r) {
        return Stream.of(changed(r, r + 1, sets -> HeardOfSets.complete(n).altering(sets.altered())));
    }

    /**
     * In this round, or from this round on, for assumptions under which a process that was missing once stays missing
     * for ever.
     */
    private Stream<Schedule> sendersHeard(int r) {
        return missingSenders(r)
                .flatMap(q -> Stream.of(
                        changed(r, rounds, sets -> heardByAll(sets, q)),
                        changed(r, r + 1, sets -> heardByAll(sets, q))));
    }

    private Stream<Pid> missingSenders(int r) {
        PidSet kernel = from.rounds().get(r).kernel();
        return pids().filter(q -> !kernel.contains(q));
    }

    private static HeardOfSets heardByAll(HeardOfSets sets, Pid q) {
        return HeardOfSets.of(sets.sets().stream().map(set -> set.with(q)).toList())
                .altering(sets.altered());
    }

    private Stream<Schedule> receiversHear(int r) {
        return pids().filter(p -> from.rounds().get(r).of(p).size() < n)
                .map(p -> changed(r, r + 1, sets -> sets.with(p, PidSet.all(n))));
    }

    private Stream<Schedule> singlesHeard(int r) {
        return pids().flatMap(p -> pids().filter(q -> !from.rounds().get(r).heard(p, q))
                .map(q -> changed(r, r + 1, sets -> sets.with(p, sets.of(p).with(q)))));
    }

    Schedule changed(int start, int end, UnaryOperator<HeardOfSets> change) {
        List<HeardOfSets> sets = new ArrayList<>(from.rounds());
        sets.subList(start, end).replaceAll(change);
        return new Schedule(from.protocol(), from.parameters(), from.inputs(), from.coordinators(), from.coins(), sets);
    }

    /** With one input, everywhere or at one process, replaced by a value that comes earlier in the input type. */
    Stream<Schedule> lowerInputs() {
        List<Object> domain;
        try {
            domain = inputs.domain(n, n);
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
        Stream<Schedule> together = from.inputs().stream()
                .distinct()
                .flatMap(now -> lower(domain, now)
                        .map(value -> withInputs(from.inputs().stream()
                                .map(input -> Content.same(input, now) ? value : input)
                                .toList())));
        Stream<Schedule> alone = pids().flatMap(p -> lower(domain, from.inputs().get(p.index()))
                .map(value -> {
                    List<Object> inputs = new ArrayList<>(from.inputs());
                    inputs.set(p.index(), value);
                    return withInputs(inputs);
                }));
        return Stream.concat(together, alone);
    }

    private static Stream<Object> lower(List<Object> domain, Object now) {
        return domain.stream().takeWhile(value -> !Content.same(value, now));
    }

    private static int round(RecordedCoins.Toss toss) {
        return Math.max(toss.round(), Coins.common(toss.round()));
    }

    private Schedule withInputs(List<Object> inputs) {
        return new Schedule(
                from.protocol(), from.parameters(), inputs, from.coordinators(), from.coins(), from.rounds());
    }

    /** With the coordinators taking turns or fewer of them given, and with a toss that came out false. */
    Stream<Schedule> fewerChoices() {
        int given = from.coordinators().size();
        Stream<Schedule> coordinators = given == 0
                ? Stream.empty()
                : Stream.of(List.<Pid>of(), from.coordinators().subList(0, given - 1))
                        .map(fewer -> new Schedule(
                                from.protocol(), from.parameters(), from.inputs(), fewer, from.coins(), from.rounds()));
        Stream<Schedule> coins = IntStream.range(0, from.coins().size())
                .filter(i -> from.coins().get(i).outcome())
                .mapToObj(i -> {
                    List<RecordedCoins.Toss> tosses = new ArrayList<>(from.coins());
                    RecordedCoins.Toss toss = tosses.get(i);
                    tosses.set(i, new RecordedCoins.Toss(toss.round(), toss.process(), false));
                    return from.with(tosses);
                });
        return Stream.concat(coordinators, coins);
    }

    Stream<Pid> pids() {
        return IntStream.range(0, n).mapToObj(Pid::of);
    }
}
