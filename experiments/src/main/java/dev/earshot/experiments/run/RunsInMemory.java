package dev.earshot.experiments.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Runs that are in no folder. Only the runner's own thread uses them. */
@NullMarked
final class RunsInMemory implements RunStore {
    private final Map<Integer, NavigableMap<Integer, Run>> settings = new HashMap<>();
    private final Consumer<Run> keep;

    /** @param keep takes each run that is added to the earlier ones */
    RunsInMemory(List<Run> earlier, Consumer<Run> keep) {
        this.keep = keep;
        earlier.forEach(this::put);
    }

    NavigableMap<Integer, Run> runs(int setting) {
        return settings.computeIfAbsent(setting, index -> new TreeMap<>());
    }

    private void put(Run run) {
        runs(run.setting()).put(run.repetition(), run);
    }

    @Override
    public boolean has(int setting, int repetition) {
        return runs(setting).containsKey(repetition);
    }

    @Override
    public void add(Run run) {
        put(run);
        keep.accept(run);
    }

    @Override
    public List<Run> of(int setting, int repetitions) {
        return List.copyOf(runs(setting).headMap(repetitions).values());
    }
}
