package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.List;
import java.util.Optional;

/**
 * One process in one step.
 *
 * @param sent its different messages
 * @param values its fields after the round; none if the round's code threw
 * @param changed the indices of the fields that changed; at the start, of those that are neither empty nor false
 * @param outputChanged whether the output differs from that of the step before; at the start, whether there is one
 * @param coins its tosses, in order
 * @param thrown what its code threw
 */
public record ProcessStep(
        Pid process,
        List<Sent> sent,
        List<String> values,
        List<Integer> changed,
        Optional<String> output,
        boolean outputChanged,
        List<Boolean> coins,
        Optional<String> thrown) {
    /** A message with all that it was sent to. Its text is empty where messages are unknown. */
    public record Sent(String text, PidSet to) {}

    /** Copies the lists. */
    public ProcessStep {
        sent = List.copyOf(sent);
        values = List.copyOf(values);
        changed = List.copyOf(changed);
        coins = List.copyOf(coins);
    }
}
