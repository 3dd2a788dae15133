package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ValueText;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.RecordedCoins.Toss;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A draft with its algorithm as it is compiled now. Loading reads its values, and executes no round. */
final class LoadedDraft {
    private final ScheduleDraft draft;
    private final Protocol<?> protocol;
    private final TypeResolver scope;
    private final IntConsumer progress;
    /** Without rounds. */
    private final Schedule setup;

    private @Nullable RunView executed;
    private @Nullable String sharing;
    private Optional<LassoCheck.Result> lasso = Optional.empty();

    /** @throws InputException if the draft does not fit the class */
    LoadedDraft(Protocol<?> protocol, ScheduleDraft draft, IntConsumer progress) {
        this.draft = draft;
        this.progress = progress;
        this.protocol = protocol;
        this.scope = TypeResolver.of(protocol.type());
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < draft.n(); p++) {
            inputs.add(ValueText.parse(
                    draft.inputs().get(p), scope.input(), draft.n(), comparators(protocol), "the input of p" + p));
            protocol.inputs().require(inputs.get(p), p, draft.n());
        }
        this.setup = new Schedule(
                protocol.type().getName(),
                protocol.parameters(),
                inputs,
                draft.coordinators().stream().map(Pid::of).toList(),
                draft.coins().stream()
                        .map(coin -> new Toss(coin.round(), Pid.of(coin.process()), coin.outcome()))
                        .toList(),
                List.of(),
                Optional.ofNullable(draft.start())
                        .map(start -> new Moment(
                                start.round(),
                                PidSet.ofBits(start.alive()),
                                states(start.initial(), inputs),
                                states(start.now(), inputs))));
    }

    private static ComparatorRegistry comparators(Protocol<?> protocol) {
        return ProtocolStructure.comparators(protocol);
    }

    /** A field that the class has gained since starts as {@code init} leaves it. */
    private List<List<Object>> states(List<Map<String, String>> texts, List<Object> inputs) {
        List<List<Object>> states = new ArrayList<>();
        for (int p = 0; p < texts.size(); p++) {
            List<Object> values = new ArrayList<>();
            for (ValueType field : ProtocolStructure.fields(protocol, scope)) {
                String name = protocol.fields().names().get(values.size());
                String text = texts.get(p).get(name);
                values.add(
                        text == null
                                ? Lockstep.start(protocol, inputs).values()[p][values.size()]
                                : ValueText.parse(text, field, draft.n(), comparators(protocol), name + " of p" + p));
            }
            states.add(values);
        }
        return states;
    }

    /** The inverse of loading. */
    static ScheduleDraft draft(Protocol<?> protocol, Schedule schedule) {
        int n = schedule.n();
        ScheduleDraft.requireWithinLimits(n, schedule.rounds().size());
        List<ScheduleDraft.Round> rounds = new ArrayList<>();
        for (HeardOfSets sets : schedule.rounds()) {
            Map<Integer, String> lies = new HashMap<>();
            sets.altered()
                    .forEach(lie -> lies.put(
                            lie.receiver().index() * n + lie.sender().index(),
                            ValueText.of(lie.message(), comparators(protocol))));
            rounds.add(new ScheduleDraft.Round(
                    ScheduleDraft.Round.of(sets).matrix(),
                    lies,
                    sets.isObserved() ? sets.stopped().bits() : null));
        }
        return new ScheduleDraft(
                        protocol.type().getName(),
                        schedule.parameters(),
                        schedule.inputs().stream().map(ValueText::of).toList(),
                        schedule.coordinators().stream().map(Pid::index).toList(),
                        schedule.coins().stream()
                                .map(toss -> new ScheduleDraft.Coin(
                                        toss.round(), toss.process().index(), toss.outcome()))
                                .toList(),
                        rounds,
                        schedule.start().map(moment -> start(protocol, moment)).orElse(null))
                .withStopsAsCuts();
    }

    static ScheduleDraft.Start start(Protocol<?> protocol, Moment moment) {
        return new ScheduleDraft.Start(
                moment.round(),
                moment.alive().bits(),
                texts(protocol, moment.initial()),
                texts(protocol, moment.now()));
    }

    private static List<Map<String, String>> texts(Protocol<?> protocol, List<List<Object>> states) {
        List<Map<String, String>> texts = new ArrayList<>();
        for (List<Object> state : states) {
            Map<String, String> fields = new HashMap<>();
            for (int i = 0; i < state.size(); i++) {
                Class<?> declared = protocol.fields().fields().get(i).getType();
                fields.put(
                        protocol.fields().names().get(i), ValueText.of(state.get(i), declared, comparators(protocol)));
            }
            texts.add(Map.copyOf(fields));
        }
        return List.copyOf(texts);
    }

    /** This run with its stopped processes cut off. */
    LoadedDraft unobserved() {
        return draft.equals(draft.unobserved()) ? this : new LoadedDraft(protocol, draft.unobserved(), progress);
    }

    ScheduleDraft draft() {
        return draft;
    }

    Protocol<?> protocol() {
        return protocol;
    }

    Schedule setup() {
        return setup;
    }

    /** The whole run, executed on first use. */
    RunView executed() {
        if (executed == null) {
            Lockstep<?> before = protocol.sharesNothing() ? null : after(0);
            RunView run = RunView.execute(protocol, schedule(draft.rounds().size()), progress);
            executed = judged(run);
            try {
                Optional.ofNullable(before).ifPresent(Lockstep::refuseSharing);
            } catch (ProtocolException e) {
                sharing = e.getMessage();
            }
        }
        return executed;
    }

    /** A draft outlives the code for which its loop was found, so the loop is marked only if it holds of this code. */
    private RunView judged(RunView run) {
        Integer start = draft.loop();
        if (start == null) {
            return run;
        }
        LassoCheck.Result result =
                LassoCheck.of(protocol, schedule(draft.rounds().size()), start);
        lasso = Optional.of(result);
        return result.holds() ? run.withLoop(start) : run;
    }

    /** What was found of the draft's loop when the run was executed; empty if it has none. */
    Optional<LassoCheck.Result> lasso() {
        return lasso;
    }

    /** What the processes were seen to share besides messages when the run was executed. */
    @Nullable
    String sharing() {
        return sharing;
    }

    /** The whole run, without executing this step or a later one: there, every lie to one who hears counts as told. */
    Schedule failingIn(int step) {
        List<HeardOfSets> rounds =
                new ArrayList<>(schedule(Math.max(0, step - 1)).rounds());
        while (rounds.size() < draft.rounds().size()) {
            rounds.add(transmission(null, rounds.size()));
        }
        return setup.withRounds(rounds);
    }

    /** The first rounds, with those of their lies that can be told. */
    Schedule schedule(int count) {
        List<HeardOfSets> rounds = new ArrayList<>();
        if (draft.first(count).rounds().stream().anyMatch(it -> !it.lies().isEmpty())) {
            try {
                run(count, rounds);
            } catch (StepException e) {
                // whoever executes the schedule meets it again
            }
        }
        draft.rounds().subList(rounds.size(), count).forEach(round -> rounds.add(round.sets(draft.n())));
        return setup.withRounds(rounds);
    }

    /** The processes after so many rounds. */
    Lockstep<?> after(int count) {
        return run(count, new ArrayList<>());
    }

    private Lockstep<?> run(int count, List<HeardOfSets> rounds) {
        progress.accept(0);
        Lockstep<?> run = setup.start(protocol);
        for (int i = 0; i < count; i++) {
            progress.accept(i + 1);
            run.send(draft.rounds().get(i).sets(draft.n()));
            rounds.add(transmission(run, i));
            run.step(rounds.get(i));
        }
        return run;
    }

    /** A lie rests while its message is lost, not sent, or the same: the next edit may bring it back. */
    private HeardOfSets transmission(@Nullable Lockstep<?> run, int index) {
        int n = draft.n();
        ScheduleDraft.Round round = draft.rounds().get(index);
        List<HeardOfSets.Altered> altered = new ArrayList<>();
        round.lies().forEach((place, text) -> {
            Pid from = Pid.of(place % n);
            Pid to = Pid.of(place / n);
            try {
                Object lie = lie(draft.offset() + index, text);
                if (round.hears(place)
                        && (run == null
                                || run.sent(from, to)
                                        .filter(sent -> Content.differ(sent, lie))
                                        .isPresent())) {
                    altered.add(new HeardOfSets.Altered(to, from, lie));
                }
            } catch (InputException e) {
                // the round has messages of another type since the lie was made
            }
        });
        return round.sets(n).altering(altered);
    }

    /** A message of this round, counted from 0. */
    Object lie(int round, String text) {
        Class<?> kind = protocol.rounds().get(protocol.roundOrder().place(round));
        Object lie = ValueText.parse(
                text,
                ProtocolStructure.messages(protocol, scope)
                        .get(protocol.roundOrder().place(round)),
                draft.n(),
                comparators(protocol),
                "a message of " + kind.getSimpleName());
        if (lie == null || Content.holdsNull(lie)) {
            throw new InputException("a message cannot be '" + text + "': it is or holds null; lose it instead");
        }
        return lie;
    }
}
