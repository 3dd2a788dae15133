package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Executes a schedule in lock-step, and notes what each process sends, tosses and changes. */
final class RunViewRecorder<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Schedule schedule;
    private final RecordedCoins coins;
    private final Lockstep<P> run;
    private final Optional<StepwiseEvaluator<P>> truths;
    private final List<RunStep> steps = new ArrayList<>();
    private final List<List<List<Object>>> states = new ArrayList<>();

    private final ValueInterner<ProcessStep> shared = new ValueInterner<>();

    /** What the code has asked for since the round began. */
    private final TreeSet<Integer> asked = new TreeSet<>();

    private final Map<Pid, List<Boolean>> tossed = new HashMap<>();

    RunViewRecorder(Protocol<P> protocol, Schedule schedule, boolean withTruths) {
        this.protocol = protocol;
        this.schedule = schedule;
        RecordedCoins given = RecordedCoins.replayed(schedule.coins(), 0);
        this.coins = given;
        Coordinators chosen = schedule.coordination();
        Coordinators notedCoordinators = number -> {
            asked.add(number);
            return chosen.of(number);
        };
        Coins notedCoins = (process, round) -> {
            boolean outcome = given.toss(process, round);
            if (round < Coins.INIT) {
                // the common coin is shown as the first coin of every process
                PidSet.all(schedule.n())
                        .forEach(p -> tossed.computeIfAbsent(p, first -> new ArrayList<>())
                                .add(0, outcome));
            } else {
                tossed.computeIfAbsent(process, first -> new ArrayList<>()).add(outcome);
            }
            return outcome;
        };
        this.run = schedule.start().isPresent()
                ? Lockstep.resume(protocol, schedule.start().get(), notedCoordinators, notedCoins)
                : Lockstep.start(protocol, schedule.inputs(), notedCoordinators, notedCoins);
        this.truths = withTruths
                ? Optional.of(new StepwiseEvaluator<>(run, schedule.start().isPresent()))
                : Optional.empty();
    }

    /** Executes the rounds; to be called once. */
    RunView view(Optional<Violation> violation, IntConsumer beginning) {
        List<ProcessStep> start = cells(Collections.nCopies(run.n(), List.of()));
        List<ClaimEvaluation> atStart = truths.map(StepwiseEvaluator::now).orElse(List.of());
        int phase = run.now().phase();
        steps.add(new RunStep(
                run.round(), "", phase, false, Optional.empty(), PidSet.empty(), List.of(), start, atStart));
        for (HeardOfSets heard : schedule.rounds()) {
            beginning.accept(steps.size());
            if (!round(heard)) {
                break;
            }
        }
        Optional<MarkedRounds> good = violation
                .flatMap(it -> MarkedRounds.goodRounds(protocol.spec(), it, steps.size() - 1))
                .or(() -> truths.flatMap(StepwiseEvaluator::firstMissedGoal));
        return new RunView(
                schedule.with(coins.made()),
                protocol.fields().names(),
                steps,
                violation,
                DecidingProcess.class.isAssignableFrom(protocol.type())
                        ? RunView.Source.DECIDING
                        : RunView.Source.OUTPUTTING,
                protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS,
                good.stream().toList());
    }

    /** Returns whether the run can go on. */
    private boolean round(HeardOfSets heard) {
        int round = run.round();
        asked.clear();
        tossed.clear();
        PidSet coordinators = coordinators(heard.stopped());
        List<List<ProcessStep.Sent>> sent = Collections.nCopies(run.n(), List.of());
        StepException thrown = null;
        boolean allSent = false;
        try {
            run.send(heard);
            allSent = true;
            sent = run.now().processes().stream().map(p -> sent(p.id(), heard)).toList();
            run.step(heard);
        } catch (StepException e) {
            thrown = e;
        }
        heard.stopped().forEach(tossed::remove);
        List<Integer> numbers = List.copyOf(asked);
        if (coordinators.isEmpty()) {
            coordinators =
                    PidSet.of(numbers.stream().map(schedule.coordination()::of).toArray(Pid[]::new));
        }
        RoundOrder order = protocol.roundOrder();
        List<ProcessStep> cells = thrown == null ? cells(sent) : cutShort(sent, thrown);
        List<ClaimEvaluation> told = List.of();
        if (truths.isPresent()) {
            told = thrown == null ? truths.get().now() : truths.get().cutShort(allSent);
        }
        steps.add(new RunStep(
                round + 1,
                protocol.roundName(round),
                order.phase(round),
                order.startsPhase(round),
                Optional.of(heard),
                coordinators,
                numbers,
                cells,
                told));
        return thrown == null;
    }

    private PidSet coordinators(PidSet stopped) {
        PidSet all = PidSet.empty();
        for (P process : run.now().processes()) {
            if (!stopped.contains(process.id()) && process instanceof CoordinatedProcess<?, ?> led) {
                try {
                    all = all.with(led.coord());
                } catch (Throwable e) {
                    // it need not be defined in a round that does not ask for it
                    Thrown.refuseOfMachine(e);
                }
            }
        }
        return all;
    }

    @SuppressWarnings("ReferenceEquality") // a broadcast is one object, and is printed once
    private List<ProcessStep.Sent> sent(Pid from, HeardOfSets heard) {
        Map<String, BitSet> receivers = new LinkedHashMap<>();
        Object last = null;
        String text = "";
        for (int to = 0; to < run.n(); to++) {
            Object message = run.sent(from, Pid.of(to)).orElse(null);
            // a stopped process is known to have sent only what a running one heard
            boolean isReal =
                    !heard.stopped().contains(from) || (!heard.stopped().contains(to) && heard.heard(Pid.of(to), from));
            if (message != null && isReal) {
                text = message == last ? text : ValueFormatter.text(message);
                last = message;
                receivers.computeIfAbsent(text, first -> new BitSet()).set(to);
            }
        }
        List<ProcessStep.Sent> sent = new ArrayList<>();
        receivers.forEach((message, to) -> sent.add(new ProcessStep.Sent(message, PidSet.ofWords(to.toLongArray()))));
        return sent;
    }

    private List<ProcessStep> cells(List<List<ProcessStep.Sent>> sent) {
        List<List<Object>> state =
                Arrays.stream(run.values()).map(Arrays::asList).toList();
        List<ProcessStep> cells = new ArrayList<>();
        for (int p = 0; p < run.n(); p++) {
            ProcessStep before =
                    steps.isEmpty() ? null : steps.get(steps.size() - 1).cells().get(p);
            List<Integer> changed = ValueFormatter.changed(
                    before == null ? null : states.get(states.size() - 1).get(p), state.get(p));
            cells.add(shared.of(cell(Pid.of(p), sent.get(p), texts(state.get(p), changed, before), changed, before)));
        }
        states.add(state);
        return cells;
    }

    private static List<String> texts(List<Object> values, List<Integer> changed, @Nullable ProcessStep before) {
        if (before == null) {
            return values.stream().map(ValueFormatter::text).toList();
        }
        if (changed.isEmpty()) {
            return before.values();
        }
        List<String> texts = new ArrayList<>(before.values());
        changed.forEach(i -> texts.set(i, ValueFormatter.text(values.get(i))));
        return texts;
    }

    private ProcessStep cell(
            Pid p,
            List<ProcessStep.Sent> sent,
            List<String> values,
            List<Integer> changed,
            @Nullable ProcessStep before) {
        Optional<String> earlier = before == null ? Optional.empty() : before.output();
        try {
            Optional<String> output = run.output(p).map(ValueFormatter::text);
            return new ProcessStep(
                    p, sent, values, changed, output, !output.equals(earlier), tosses(p), Optional.empty());
        } catch (StepException e) {
            return new ProcessStep(p, sent, values, changed, Optional.empty(), false, tosses(p), Optional.of(what(e)));
        }
    }

    /** A round that threw leaves no state. */
    private List<ProcessStep> cutShort(List<List<ProcessStep.Sent>> sent, StepException e) {
        List<ProcessStep> cells = new ArrayList<>();
        for (Pid p : PidSet.all(run.n())) {
            Optional<String> thrown = p.equals(e.process()) ? Optional.of(what(e)) : Optional.empty();
            cells.add(new ProcessStep(
                    p, sent.get(p.index()), List.of(), List.of(), Optional.empty(), false, tosses(p), thrown));
        }
        return cells;
    }

    private static String what(StepException e) {
        Throwable cause = e.getCause();
        return ValueFormatter.printable(Thrown.text(cause == null ? e : cause));
    }

    private List<Boolean> tosses(Pid p) {
        return tossed.getOrDefault(p, List.of());
    }

    /** Whether the execution went through the states of the trace. */
    boolean repeats(Trace trace) {
        return states.size() == trace.states().size()
                && steps.size() == trace.schedule().rounds().size() + 1
                && IntStream.range(0, states.size())
                        .allMatch(i -> same(states.get(i), trace.states().get(i)));
    }

    private static boolean same(List<List<Object>> state, List<List<Object>> other) {
        for (int p = 0; p < state.size(); p++) {
            for (int i = 0; i < state.get(p).size(); i++) {
                if (Content.differ(state.get(p).get(i), other.get(p).get(i))) {
                    return false;
                }
            }
        }
        return true;
    }
}
