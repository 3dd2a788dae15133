package dev.earshot.verifier.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A global state, as text. It was not executed as a counterexample, and may be unreachable.
 *
 * @param source where it comes from, and so what it shows
 * @param caption the source as a sentence, with the group size, the parameters and the round
 * @param processes for each process, its values by name: its fields or its input, and {@code heard} if a round is shown
 */
public record Example(Source source, String caption, List<Map<String, String>> processes) {
    /** Where a state comes from. */
    public enum Source {
        /** A model of the solver in which the obligation is false, but that the real code does not reproduce. */
        MODEL,
        /** A state that satisfies the premises of the open obligation. It is no counterexample. */
        OPEN_CASE
    }

    /** Copies the collections. */
    public Example {
        processes = processes.stream()
                .<Map<String, String>>map(values -> Collections.unmodifiableMap(new LinkedHashMap<>(values)))
                .toList();
    }

    /** The caption, then an indented line for each process, as in {@code p0: x=1 voted=false}. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(caption + ":"));
        for (int p = 0; p < processes.size(); p++) {
            lines.add(processes.get(p).entrySet().stream()
                    .map(value -> " " + value.getKey() + "=" + value.getValue())
                    .collect(Collectors.joining("", "  p" + p + ":", "")));
        }
        return lines;
    }
}
