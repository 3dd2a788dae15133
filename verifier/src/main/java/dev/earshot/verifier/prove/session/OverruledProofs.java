package dev.earshot.verifier.prove.session;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The proofs that a verification has found and then given up for a counterexample. They are collected here because the
 * decisions do not show them: another form of the obligation, or another system, may have replaced them. Any thread may add.
 */
@NullMarked
public final class OverruledProofs {
    private final Queue<Map.Entry<String, BooleanSupplier>> all = new ConcurrentLinkedQueue<>();

    /**
     * Adds the proof of the obligation or claim with this name.
     *
     * @param isExecuted whether the code follows the counterexample; one that it does not follow says nothing of the proof
     */
    public void add(String name, BooleanSupplier isExecuted) {
        all.add(Map.entry(name, isExecuted));
    }

    /** The names of those that the running code contradicts, in alphabetical order. */
    public List<String> byExecution() {
        return List.copyOf(all).stream()
                .filter(each -> each.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }
}
