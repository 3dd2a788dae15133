package dev.earshot.runtime.progress;

import dev.earshot.specs.PidSet;

/**
 * What a member tells a peer under the rule {@code sideline}.
 *
 * @param timestamps unlike those of flow control, they count the sender's sync as part of a round trip
 * @param complaints the members that the sender finds late
 */
public record LatenessReport(Timestamps timestamps, PidSet complaints) {}
