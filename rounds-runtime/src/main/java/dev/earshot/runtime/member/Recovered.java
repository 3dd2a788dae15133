package dev.earshot.runtime.member;

import dev.earshot.runtime.core.Persisted;
import dev.earshot.specs.api.Internal;
import java.util.Map;

/**
 * What a journal gives back after a crash.
 *
 * @param used the instances that had started
 * @param live those that had not ended
 * @param results of those that had ended last, the oldest first
 * @hidden
 */
@Internal
public record Recovered(UsedNumbers used, Map<Long, Persisted> live, Map<Long, Object> results) {}
