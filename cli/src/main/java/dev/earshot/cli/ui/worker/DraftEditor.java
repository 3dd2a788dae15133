package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.ValueText;
import dev.earshot.cli.ui.worker.OnwardPresets.Kind;
import dev.earshot.cli.ui.worker.OnwardPresets.Preset;
import dev.earshot.cli.ui.worker.ScheduleDraft.Coin;
import dev.earshot.cli.ui.worker.ScheduleDraft.Round;
import dev.earshot.cli.ui.worker.ScheduleDraft.Start;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Applies one edit to a draft. The field {@code at} is the step that it concerns: 0 is the start, i the i-th round. */
final class DraftEditor {
    private enum Edit {
        HEAR,
        LIE,
        ALL,
        CUT,
        SPLIT,
        RANDOM,
        ADD,
        DELETE,
        END,
        INPUT,
        SIZE,
        PARAMETER,
        FIT,
        COORDINATOR,
        COIN,
        DETACH,
        FIELD,
        ALIVE
    }

    private final LoadedDraft loaded;
    private final ScheduleDraft draft;
    /** The draft with its stopped processes, which only ending the run earlier keeps. */
    private final ScheduleDraft observed;

    private final RequestForm form;
    private final int n;
    private String note = "";

    DraftEditor(LoadedDraft loaded, RequestForm form) {
        this.loaded = loaded.unobserved();
        this.draft = this.loaded.draft();
        this.observed = loaded.draft();
        this.form = form;
        this.n = draft.n();
    }

    ScheduleDraft apply() {
        return switch (form.choice("edit", Edit.class)) {
            case HEAR -> hear(place());
            case LIE -> lie(place(), form.text("value"));
            case ALL -> preset(Kind.ALL, 0, "");
            case CUT -> preset(Kind.CUT, process("process"), "");
            case SPLIT -> preset(Kind.SPLIT, form.number("process", 1, n - 1), "");
            case RANDOM -> preset(Kind.RANDOM, form.number("seed", 0, Integer.MAX_VALUE), form.text("predicate"));
            case ADD -> add(form.number("count", 1, ScheduleDraft.ROUNDS));
            case DELETE -> delete(step(1) - 1);
            case END -> end(step(0));
            case INPUT ->
                draft.withSetup(draft.parameters(), with(draft.inputs(), process("process"), form.text("value")));
            case SIZE -> resize(form.number("n", 1, ScheduleDraft.PROCESSES));
            case PARAMETER -> parameter(form.text("name"), form.text("value"));
            case FIT -> fit();
            case COORDINATOR -> coordinator(form.number("number", 0, 100 * ScheduleDraft.ROUNDS), process("process"));
            case COIN -> coins(draft.offset() + step(0) - 1, process("process"), form.text("value"));
            case DETACH -> detach(loaded.after(step(0)));
            case FIELD -> field(start(), process("process"));
            case ALIVE -> alive(start(), process("process"));
        };
    }

    /** What the edit has changed besides what it was asked to; empty if nothing. */
    String note() {
        return note;
    }

    private int step(int least) {
        return form.number("at", least, draft.rounds().size());
    }

    private int process(String field) {
        return form.number(field, 0, n - 1);
    }

    private int place() {
        return process("to") * n + process("from");
    }

    /** Changes the selected round, or with the field {@code onward} all rounds from there, also those added later. */
    private ScheduleDraft preset(Kind kind, int number, String predicate) {
        Preset preset = new Preset(kind, step(1) - 1, number, predicate);
        int count = form.has("onward") ? draft.rounds().size() - preset.from() : 1;
        OnwardPresets cuts = draft.onward().cuts();
        ScheduleDraft changed = switch (kind) {
            case ALL -> replaced(Collections.nCopies(count, Round.of(n, preset::lets)));
            case CUT -> changed(count, round -> round.within(n, preset::lets));
            case SPLIT -> {
                String sides = Round.of(n, preset::lets).matrix();
                yield replaced(IntStream.range(preset.from(), preset.from() + count)
                        .mapToObj(i -> cuts.limit(
                                i, new Round(sides, draft.rounds().get(i).lies()), n))
                        .toList());
            }
            case RANDOM ->
                replaced(RandomRounds.draw(loaded.after(preset.from()), preset.from(), count, predicate, number, cuts));
        };
        return form.has("onward") ? changed.withOnward(draft.onward().and(preset)) : changed;
    }

    private ScheduleDraft replaced(List<Round> others) {
        List<Round> rounds = new ArrayList<>(draft.rounds());
        Collections.copy(rounds.subList(step(1) - 1, rounds.size()), others);
        return draft.withRounds(rounds);
    }

    private ScheduleDraft changed(int count, UnaryOperator<Round> change) {
        return replaced(draft.rounds().subList(step(1) - 1, step(1) - 1 + count).stream()
                .map(change)
                .toList());
    }

    private ScheduleDraft hear(int place) {
        return changed(1, round -> new Round(hearing(round, place, !round.hears(place)), round.lies()));
    }

    private static String hearing(Round round, int place, boolean hears) {
        return new StringBuilder(round.matrix())
                .replace(place, place + 1, hears ? "1" : "0")
                .toString();
    }

    /** An empty text takes the lie back. */
    private ScheduleDraft lie(int place, String text) {
        if (!loaded.protocol().isAltered()) {
            throw new InputException("no assumption of " + loaded.protocol().name()
                    + " says how messages may be altered; assume a predicate of ValueFaults");
        }
        return changed(1, round -> {
            Map<Integer, String> lies = new HashMap<>(round.lies());
            lies.remove(place);
            if (!text.isBlank()) {
                lies.put(place, ValueText.of(loaded.lie(draft.offset() + step(1) - 1, text)));
            }
            return new Round(text.isBlank() ? round.matrix() : hearing(round, place, true), lies);
        });
    }

    private ScheduleDraft add(int count) {
        int end = draft.rounds().size();
        ScheduleDraft.requireWithinLimits(n, end + count);
        OnwardPresets presets = draft.onward();
        List<Round> rounds = new ArrayList<>(draft.rounds());
        rounds.addAll(presets.random(end)
                .map(it -> RandomRounds.draw(
                        loaded.after(end), end, count, it.predicate(), (long) it.number() + end, presets))
                .orElseGet(() -> Collections.nCopies(count, presets.limit(end, Round.of(n, (p, q) -> true), n))));
        return draft.withRounds(rounds);
    }

    private ScheduleDraft end(int count) {
        return observed.first(count).withOnward(draft.onward().within(count));
    }

    /** The coins of later rounds move with them. */
    private ScheduleDraft delete(int index) {
        List<Round> rounds = new ArrayList<>(draft.rounds());
        rounds.remove(index);
        int deleted = draft.offset() + index;
        List<Coin> tosses = draft.coins().stream()
                .filter(coin -> coin.round() != deleted)
                .map(coin -> coin.round() < deleted ? coin : new Coin(coin.round() - 1, coin.process(), coin.outcome()))
                .toList();
        return draft.withRounds(rounds)
                .withChoices(draft.coordinators(), tosses)
                .withOnward(draft.onward()
                        .moved(from -> from > index ? from - 1 : from)
                        .within(rounds.size()));
    }

    /** New processes hear and are heard as far as the presets let them. The parameters stay, even if they break a constraint. */
    private ScheduleDraft resize(int size) {
        if (draft.start() != null) {
            throw new InputException("n is fixed in a run that begins in an edited state; open a new run");
        }
        Protocol<?> protocol = loaded.protocol();
        List<Object> inputs = new ArrayList<>(protocol.someInputs(size));
        List<Object> kept = new ArrayList<>(inputs);
        Collections.copy(kept, loaded.setup().inputs().subList(0, Math.min(n, size)));
        try {
            protocol.requireGiven(kept);
            inputs = kept;
        } catch (IllegalArgumentException e) {
            note = "the inputs do not suit n = " + size + ", so all were replaced";
        }
        ScheduleDraft.requireWithinLimits(size, draft.rounds().size());
        return new ScheduleDraft(
                        draft.protocol(),
                        protocol.parameters(),
                        inputs.stream().map(ValueText::of).toList(),
                        draft.coordinators().stream().map(p -> p % size).toList(),
                        draft.coins().stream()
                                .filter(coin -> coin.process() < size)
                                .toList(),
                        IntStream.range(0, draft.rounds().size())
                                .mapToObj(index -> resized(index, size))
                                .toList(),
                        null)
                .withOnward(draft.onward().among(size));
    }

    private Round resized(int index, int size) {
        Round round = draft.rounds().get(index);
        Map<Integer, String> lies = new HashMap<>();
        round.lies().forEach((place, lie) -> {
            if (place / n < size && place % n < size) {
                lies.put(place / n * size + place % n, lie);
            }
        });
        return new Round(
                Round.of(size, (p, q) -> (p >= n || q >= n) ? draft.onward().let(index, p, q) : round.hears(p * n + q))
                        .matrix(),
                lies);
    }

    private ScheduleDraft parameter(String name, String text) {
        Map<String, Integer> values = new HashMap<>(draft.parameters());
        values.put(name, RequestForm.EMPTY.with(name, text).number(name, -Limits.PARAMETER, Limits.PARAMETER));
        return draft.withSetup(values, draft.inputs());
    }

    /** The parameters that a new run of this size has. */
    private ScheduleDraft fit() {
        Class<?> type = loaded.protocol().type();
        Protocol<?> fitted = Protocols.make(type, new ParameterOption().orSmallest(type, n), n);
        return draft.withSetup(fitted.parameters(), draft.inputs());
    }

    private ScheduleDraft coordinator(int number, int process) {
        List<Integer> leaders = new ArrayList<>(draft.coordinators());
        IntStream.rangeClosed(leaders.size(), number).forEach(turn -> leaders.add(turn % n));
        return draft.withChoices(with(leaders, number, process), draft.coins());
    }

    /** @param outcomes a 1 or 0 for each toss of the process in the round */
    private ScheduleDraft coins(int round, int process, String outcomes) {
        if (!outcomes.matches("[01]{1,1000}")) {
            throw new InputException("coins cannot be '" + outcomes + "'; give a 1 or 0 for each toss");
        }
        List<Coin> tosses = new ArrayList<>(draft.coins());
        tosses.removeIf(coin -> coin.round() == round && coin.process() == process);
        int common = Coins.common(round);
        boolean startsWithCommon =
                round >= 0 && loaded.executed().schedule().coins().stream().anyMatch(toss -> toss.round() == common);
        if (startsWithCommon) {
            tosses.removeIf(coin -> coin.round() == common);
            tosses.add(new Coin(common, 0, outcomes.charAt(0) == '1'));
        }
        outcomes.chars()
                .skip(startsWithCommon ? 1 : 0)
                .forEach(side -> tosses.add(new Coin(round, process, side == '1')));
        return draft.withChoices(draft.coordinators(), tosses);
    }

    /** The rest of the run, from the state that it has reached. */
    private ScheduleDraft detach(Lockstep<?> run) {
        List<List<Object>> initial =
                loaded.setup().start().map(Moment::initial).orElseGet(() -> values(loaded.after(0)));
        Moment moment = new Moment(run.round(), run.now().alive(), initial, values(run));
        return draft.withRounds(draft.rounds().subList(step(0), draft.rounds().size()))
                .withStart(LoadedDraft.start(run.protocol(), moment))
                .withOnward(draft.onward().moved(from -> Math.max(0, from - step(0))));
    }

    private static List<List<Object>> values(Lockstep<?> run) {
        return Arrays.stream(run.values()).map(Arrays::asList).toList();
    }

    private Start start() {
        Start start = draft.start();
        if (start == null) {
            throw new InputException("this run begins in the initial state; edit its inputs");
        }
        return start;
    }

    private ScheduleDraft field(Start start, int process) {
        boolean initial = form.has("initial");
        List<Map<String, String>> states = initial ? start.initial() : start.now();
        Map<String, String> fields = new HashMap<>(states.get(process));
        List<String> names = loaded.protocol().fields().names();
        fields.put(names.get(form.number("field", 0, names.size() - 1)), form.text("value"));
        states = with(states, process, Map.copyOf(fields));
        return draft.withStart(new Start(
                start.round(), start.alive(), initial ? states : start.initial(), initial ? start.now() : states));
    }

    private ScheduleDraft alive(Start start, int process) {
        return draft.withStart(new Start(start.round(), start.alive() ^ (1L << process), start.initial(), start.now()));
    }

    private static <T> List<T> with(List<T> items, int index, T item) {
        List<T> changed = new ArrayList<>(items);
        changed.set(index, item);
        return List.copyOf(changed);
    }
}
