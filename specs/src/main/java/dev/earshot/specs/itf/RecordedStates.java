package dev.earshot.specs.itf;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The states of a trace, read one at a time. It keeps what a replay needs of them, and equal values once. */
@NullMarked
final class RecordedStates {
    private static final int MAX_SHARED = 1 << 16;

    private record Phase(int number, Json.At at) {}

    private final Expect expect;
    private final int n;
    private final int first;
    private final List<String> variables;
    private final UnaryOperator<Json> untagging;
    private final List<HeardOfSets> rounds = new ArrayList<>();
    private final List<Phase> phases = new ArrayList<>();
    private final List<List<List<String>>> values = new ArrayList<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Map<List<String>, List<String>> processes = new HashMap<>();
    private final Map<PidSet, PidSet> sets = new HashMap<>();

    /** The heard-of sets of the latest state, if it has none. */
    private @Nullable Json unheard;

    /** For n processes, from this round on. */
    RecordedStates(Expect expect, int n, int first, List<String> variables, UnaryOperator<Json> untagging) {
        this.expect = expect;
        this.n = n;
        this.first = first;
        this.variables = variables;
        this.untagging = untagging;
    }

    /** Reads the next state. */
    void add(Json json) {
        int expected = first + phases.size();
        if (unheard != null) {
            throw expect.failed(
                    unheard, "round " + (expected - 1) + " has no heard-of sets; only the last state may have none");
        }
        Json.Record state = expect.object(json, "a state");
        variables.forEach(variable -> expect.member(state, variable));
        int round = expect.integer(expect.member(state, "round"), "a round", 0, Integer.MAX_VALUE);
        if (round != expected) {
            throw expect.failed(
                    expect.member(state, "round"),
                    "state " + phases.size() + " is of round " + round + "; expected round " + expected);
        }
        addHeardOf(expect.member(state, "ho"));
        Json phase = expect.member(state, "phase");
        phases.add(new Phase(expect.integer(phase, "a phase", 0, Integer.MAX_VALUE), phase.at()));
        if (!fields().isEmpty()) {
            addValues(state);
        }
    }

    private void addHeardOf(Json json) {
        Map<Pid, Json> heard = expect.map(json, n);
        if (heard.isEmpty()) {
            unheard = json;
            return;
        }
        expect.allOf(json, heard, n);
        List<PidSet> each = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            each.add(share(sets, expect.pidSet(Objects.requireNonNull(heard.get(Pid.of(p))), n)));
        }
        rounds.add(HeardOfSets.of(each));
    }

    private void addValues(Json.Record state) {
        List<List<String>> all = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            all.add(new ArrayList<>());
        }
        for (String field : fields()) {
            Map<Pid, Json> each = expect.map(expect.member(state, field), n);
            expect.allOf(expect.member(state, field), each, n);
            each.forEach(
                    (pid, value) -> all.get(pid.index()).add(share(texts, Encoding.canonical(untagging.apply(value)))));
        }
        all.replaceAll(process -> share(processes, List.copyOf(process)));
        values.add(List.copyOf(all));
    }

    private static <T> T share(Map<T, T> known, T value) {
        if (known.size() == MAX_SHARED) {
            known.clear();
        }
        return known.computeIfAbsent(value, same -> same);
    }

    /** The names of the state fields. */
    List<String> fields() {
        return variables.subList(ItfWriter.RESERVED.size(), variables.size());
    }

    /** The heard-of sets by round. */
    List<HeardOfSets> rounds() {
        return rounds;
    }

    /** The canonical texts of the values, by state, process and field; empty without fields. */
    List<List<List<String>>> values() {
        return values;
    }

    /** Checks that the phases are those of the algorithm. */
    void checkPhases(Protocol<?> algorithm) {
        RoundOrder order = algorithm.roundOrder();
        for (int i = 0; i < phases.size(); i++) {
            int expected = order.phase(first + i);
            if (phases.get(i).number() != expected) {
                throw new MalformedFileException(
                        expect.file(),
                        phases.get(i).at(),
                        "state " + i + " is of phase " + phases.get(i).number() + "; expected phase " + expected
                                + ", because a phase of " + algorithm.name() + " has " + order.perPhase() + " rounds");
            }
        }
    }
}
