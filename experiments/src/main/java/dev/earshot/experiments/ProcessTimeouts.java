package dev.earshot.experiments;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A timeout policy for most processes, and others for single ones, as in {@code backoff(100ms, 2, 2s) + p4 10ms}. */
@NullMarked
record ProcessTimeouts(TimeoutPolicy usual, Map<Integer, TimeoutPolicy> own) implements TimeoutPolicy {
    private static final Pattern EXCEPTION = Pattern.compile("\\s*\\+\\s*(?=p[0-9]+\\s)");
    private static final Pattern OWN = Pattern.compile("(p[0-9]+)\\s+(.*)");

    /**
     * Reads the text; one without exceptions gives its policy itself.
     *
     * @param policy reads one policy
     */
    static TimeoutPolicy parse(String text, int n, Function<String, TimeoutPolicy> policy) {
        String[] parts = EXCEPTION.split(text, -1);
        Map<Integer, TimeoutPolicy> own = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            Matcher part = OWN.matcher(parts[i]);
            if (!part.matches()) {
                throw new IllegalArgumentException("'" + parts[i] + "' is not a process and its timeout");
            }
            own.put(FaultNotation.processNamed(part.group(1), n), policy.apply(part.group(2)));
        }
        TimeoutPolicy usual = policy.apply(parts[0]);
        return own.isEmpty() ? usual : new ProcessTimeouts(usual, Map.copyOf(own));
    }

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return usual.forProcess(n, roundsPerPhase);
    }

    @Override
    public Timeouts forProcess(Context process, int roundsPerPhase) {
        return own.getOrDefault(process.process().index(), usual).forProcess(process, roundsPerPhase);
    }
}
