package dev.earshot.experiments.run;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The runs of an experiment that are done, by setting and repetition. */
@NullMarked
interface RunStore {
    /** Whether this run is there. */
    boolean has(int setting, int repetition);

    /** Keeps a run. */
    void add(Run run);

    /** The runs of a setting with repetitions below this number, in their order. */
    List<Run> of(int setting, int repetitions);
}
