package dev.earshot.runtime.core;

import org.jspecify.annotations.NullMarked;

/**
 * The timeouts of one process.
 *
 * @deprecated use {@link dev.earshot.runtime.policy.Timeouts}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public interface Timeouts extends dev.earshot.runtime.policy.Timeouts {}
