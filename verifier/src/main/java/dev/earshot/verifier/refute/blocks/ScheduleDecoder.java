package dev.earshot.verifier.refute.blocks;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.lockstep.RecordedCoins.Toss;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.validation.JavaValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a solution among blocks as a schedule for all their members. */
final class ScheduleDecoder {
    /** A schedule lists its coordinators from number 0 on, so it cannot have much larger numbers. */
    private static final int MOST_COORDINATORS = 1 << 16;

    private final BlockUniverse universe;
    private final RoundSystem system;
    private final Assignment solution;
    private final ExpandedBlocks group;

    ScheduleDecoder(BlockUniverse universe, RoundSystem system, Assignment solution) {
        this.universe = universe;
        this.system = system;
        this.solution = solution;
        this.group = new ExpandedBlocks(universe, solution);
    }

    /** @throws JavaValues.Rejected if a constructor does not make an input or a lie of the solution */
    Schedule schedule(Class<?> type, BlockStart start, List<BlockMoment> rounds) {
        Map<String, Integer> parameters = new LinkedHashMap<>();
        system.parameters()
                .forEach(it -> parameters.put(Vocabulary.fieldOf(it), (int) solution.value(universe.parameter(it))));
        List<Toss> coins = new ArrayList<>(
                tosses(system.initial().coins(), system.initial().process(), Coins.INIT, start.terms(), start::cell));
        List<HeardOfSets> heard = new ArrayList<>();
        for (BlockMoment moment : rounds) {
            RoundRelation round = moment.round();
            coins.addAll(tosses(round.coins(), round.process(), heard.size(), moment.terms(), moment::cell));
            heard.add(withLies(moment, heardOf(moment)));
        }
        return new Schedule(type.getName(), parameters, inputs(start), coordinators(), coins, heard);
    }

    private List<Object> inputs(BlockStart start) {
        Optional<Layout> layout = system.initial().input();
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < group.n(); p++) {
            inputs.add(layout.isPresent() ? object(layout.get(), start::cell, List.of(new Value.Process(p))) : null);
        }
        return inputs;
    }

    private Object object(Layout layout, TermEncoder.Cells cells, List<Value> at) {
        Structure keys = group.domains(layout.functions()).build();
        return JavaValues.read(
                layout, (function, arguments) -> group.value(cells, function, arguments), keys, at, Tense.NOW, true);
    }

    /** Those that no formula speaks of come in turn. */
    private List<Pid> coordinators() {
        List<Pid> coordinators = new ArrayList<>();
        universe.coordinators().headMap((long) MOST_COORDINATORS).forEach((number, block) -> {
            while (coordinators.size() < number) {
                coordinators.add(Pid.of(coordinators.size() % group.n()));
            }
            coordinators.add(Pid.of(group.member(block)));
        });
        return coordinators;
    }

    private HeardOfSets heardOf(BlockMoment moment) {
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < group.n(); p++) {
            PidSet heard = PidSet.empty();
            for (int q = 0; q < group.n(); q++) {
                if (isTrue(moment.cell(Vocabulary.HEARD, List.of(group.blockOf(p), group.blockOf(q))))) {
                    heard = heard.with(Pid.of(q));
                }
            }
            sets.add(heard);
        }
        return HeardOfSets.of(sets);
    }

    private HeardOfSets withLies(BlockMoment moment, HeardOfSets heard) {
        if (moment.round().arrival().isEmpty()) {
            return heard;
        }
        Layout message = moment.round().arrival().get().layout();
        List<HeardOfSets.Altered> lies = new ArrayList<>();
        for (int p = 0; p < group.n(); p++) {
            for (Pid q : heard.of(Pid.of(p))) {
                if (solution.holds(moment.isAltered(group.blockOf(p), group.blockOf(q.index())))) {
                    List<Value> at = List.of(new Value.Process(p), new Value.Process(q.index()));
                    lies.add(new HeardOfSets.Altered(Pid.of(p), q, object(message, moment::cell, at)));
                }
            }
        }
        return heard.altering(lies);
    }

    /** The members of a block toss alike. */
    private List<Toss> tosses(List<Coin> coins, Var self, int round, TermEncoder terms, TermEncoder.Cells cells) {
        List<Toss> tosses = new ArrayList<>();
        for (int p = 0; p < group.n(); p++) {
            long block = group.blockOf(p);
            for (Coin coin : coins) {
                boolean isCommon = coin.function().parameters().isEmpty();
                if (isCommon && p == 0) {
                    tosses.add(new Toss(Coins.common(round), Pid.of(0), isTrue(cells.at(coin.function(), List.of()))));
                } else if (!isCommon && isTrue(terms.value(coin.when(), Map.of(self, block)))) {
                    tosses.add(new Toss(round, Pid.of(p), isTrue(cells.at(coin.function(), List.of(block)))));
                }
            }
        }
        return tosses;
    }

    private boolean isTrue(Cases truth) {
        return solution.holds(truth.isTrue());
    }
}
