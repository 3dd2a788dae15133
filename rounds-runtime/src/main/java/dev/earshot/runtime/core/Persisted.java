package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;
import java.util.List;

/**
 * All that a process needs to go on in an instance. The coins that it tossed are in its state.
 *
 * @param round the round that it had begun, counted from 0
 * @param states the values of its fields at the start of its last rounds; the last ones are those of that round
 * @param result what it had put out; null if nothing
 * @param resultRound the round after which it had done so
 * @hidden
 */
@Internal
public record Persisted(int round, List<Object[]> states, Object result, int resultRound) {}
