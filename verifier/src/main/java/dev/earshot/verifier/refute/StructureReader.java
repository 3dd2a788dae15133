package dev.earshot.verifier.refute;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.validation.JavaValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a structure of the logic back as a state, heard-of sets and choices. */
final class StructureReader {
    /**
     * Runs are executed without coordinators of larger numbers than this, which structures may have though no round
     * asks.
     */
    private static final int LARGEST_NUMBER = 1 << 16;

    private final RoundSystem system;
    private final Structure structure;

    StructureReader(RoundSystem system, Structure structure) {
        this.system = system;
        this.structure = structure;
    }

    int n() {
        return structure.n();
    }

    private Value value(Function function, List<Value> arguments) {
        return structure.valueOf(function, arguments).orElseGet(() -> Value.defaultOf(function.result()));
    }

    private boolean truth(Function function, Value... arguments) {
        return ((Value.Truth) value(function, List.of(arguments))).value();
    }

    int phase() {
        return Math.toIntExact(((Value.Int) value(Vocabulary.PHASE, List.of())).value());
    }

    int parameter(Function parameter) {
        return Math.toIntExact(((Value.Int) value(parameter, List.of())).value());
    }

    /** The states of all processes at the moment, by process and field. */
    List<List<Object>> states(Tense moment) {
        List<List<Object>> states = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            List<Object> state = new ArrayList<>();
            for (var variable : system.variables()) {
                state.add(java(variable.layout(), moment, p));
            }
            states.add(Collections.unmodifiableList(state));
        }
        return states;
    }

    /** The inputs of all processes; null where the structure says nothing. */
    List<Object> inputs() {
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            Optional<Layout> layout = system.initial().input();
            inputs.add(layout.isPresent() ? java(layout.get(), Tense.NOW, p) : null);
        }
        return inputs;
    }

    private Object java(Layout layout, Tense moment, int p) {
        return java(layout, moment, List.of(new Value.Process(p)));
    }

    private Object java(Layout layout, Tense moment, List<Value> at) {
        boolean isGiven = layout.functions().stream().map(moment::of).anyMatch(structure.functions()::contains);
        // a record that a constructor changed would not be the model's; the state after the round is the code's to make
        return JavaValues.read(layout, this::value, structure, at, moment, isGiven && moment != Tense.AFTER);
    }

    /** What arrives in the round. */
    HeardOfSets heardOf(RoundRelation relation) {
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            PidSet set = PidSet.empty();
            for (int q = 0; q < n(); q++) {
                if (truth(Vocabulary.HEARD, new Value.Process(p), new Value.Process(q))) {
                    set = set.with(Pid.of(q));
                }
            }
            sets.add(set);
        }
        HeardOfSets heard = HeardOfSets.of(sets);
        return relation.arrival().map(it -> altered(relation, it, heard)).orElse(heard);
    }

    /** The messages that arrive altered; none, where the structure does not speak of what arrives. */
    private HeardOfSets altered(RoundRelation relation, Arrival arrival, HeardOfSets heard) {
        if (arrival.layout().functions().stream().noneMatch(structure.functions()::contains)) {
            return heard;
        }
        Structure whole = completed(structure, arrival.safe());
        List<HeardOfSets.Altered> altered = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            for (Pid q : heard.of(Pid.of(p))) {
                List<Value> at = List.of(new Value.Process(p), new Value.Process(q.index()));
                Map<Var, Value> variables = Map.of(relation.process(), at.get(0), relation.sender(), at.get(1));
                if (!((Value.Truth) Evaluator.evaluate(arrival.safe(), whole, variables)).value()) {
                    Object message = java(arrival.layout(), Tense.NOW, at);
                    altered.add(new HeardOfSets.Altered(Pid.of(p), q, message));
                }
            }
        }
        return heard.altering(altered);
    }

    /** Who is alive; all, where the structure does not speak of it. */
    PidSet alive() {
        if (!structure.functions().contains(Vocabulary.ALIVE)) {
            return PidSet.all(n());
        }
        PidSet alive = PidSet.empty();
        for (int p = 0; p < n(); p++) {
            if (truth(Vocabulary.ALIVE, new Value.Process(p))) {
                alive = alive.with(Pid.of(p));
            }
        }
        return alive;
    }

    /**
     * The coordinators numbered 0, 1, … up to the given number, and further ones up to {@link #LARGEST_NUMBER} that are
     * not those that come in turn; none, where the structure does not speak of any.
     */
    List<Pid> coordinators(int last) {
        if (!structure.functions().contains(Vocabulary.COORDINATOR)) {
            return List.of();
        }
        long largest = Math.min(last, LARGEST_NUMBER);
        for (Map.Entry<List<Value>, Value> entry :
                structure.table(Vocabulary.COORDINATOR).entrySet()) {
            long number = ((Value.Int) entry.getKey().get(0)).value();
            boolean inTurn = ((Value.Process) entry.getValue()).index() == Math.floorMod(number, n());
            largest = inTurn || number > LARGEST_NUMBER ? largest : Math.max(largest, number);
        }
        List<Pid> coordinators = new ArrayList<>();
        for (long k = 0; k <= largest; k++) {
            Value.Process inTurn = new Value.Process(Math.floorMod(k, n()));
            Value given = structure
                    .valueOf(Vocabulary.COORDINATOR, List.of(new Value.Int(k)))
                    .orElse(inTurn);
            coordinators.add(Pid.of(((Value.Process) given).index()));
        }
        return coordinators;
    }

    /** Why no schedule has the coordinators of the structure; empty if one has. */
    Optional<String> unscheduled() {
        return structure.table(Vocabulary.COORDINATOR).entrySet().stream()
                .flatMap(entry -> {
                    long number = ((Value.Int) entry.getKey().get(0)).value();
                    boolean inTurn = ((Value.Process) entry.getValue()).index() == Math.floorMod(number, n());
                    return inTurn || (0 <= number && number <= LARGEST_NUMBER)
                            ? Stream.empty()
                            : Stream.of("needs " + entry.getValue() + " as the coordinator with the number " + number
                                    + ", and an executed run can choose only those numbered 0 to " + LARGEST_NUMBER);
                })
                .findFirst();
    }

    /** The coins that {@code init} tosses. */
    List<RecordedCoins.Toss> initialCoins() {
        return coins(system.initial().coins(), system.initial().process(), Coins.INIT);
    }

    /** The coins that are tossed in a round, in the order in which each process tosses them. */
    List<RecordedCoins.Toss> coins(RoundRelation relation, int round) {
        return coins(relation.coins(), relation.process(), round);
    }

    private List<RecordedCoins.Toss> coins(List<Coin> coins, Var self, int round) {
        List<RecordedCoins.Toss> tosses = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            Value process = new Value.Process(p);
            for (Coin coin : coins) {
                if (coin.function().parameters().isEmpty()) {
                    if (p == 0) {
                        Term side = Terms.apply(coin.function());
                        tosses.add(new RecordedCoins.Toss(
                                Coins.common(round), Pid.of(0), Evaluator.holds(side, completed(structure, side))));
                    }
                    continue;
                }
                Value tossed =
                        Evaluator.evaluate(coin.when(), completed(structure, coin.when()), Map.of(self, process));
                if (tossed instanceof Value.Truth truth && truth.value()) {
                    tosses.add(new RecordedCoins.Toss(round, Pid.of(p), truth(coin.function(), process)));
                }
            }
        }
        return tosses;
    }

    /** The structure with the default for each function of the term that it leaves open. */
    static Structure completed(Structure structure, Term term) {
        Structure.Builder complete = structure.toBuilder();
        Rewriting.functions(term).forEach(function -> complete.otherwise(function, Value.defaultOf(function.result())));
        return complete.build();
    }
}
