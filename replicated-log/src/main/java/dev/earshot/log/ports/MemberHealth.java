package dev.earshot.log.ports;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What only a member itself knows about its disk and its links. Both parts are empty if it has not answered.
 *
 * @param diskWarning a line for the operator if its disk is slow
 * @param roundTrips in milliseconds, to each other member that it reaches and has measured
 */
public record MemberHealth(String member, String diskWarning, SortedMap<String, Long> roundTrips) {
    /** Copies the map. */
    public MemberHealth {
        roundTrips = Collections.unmodifiableSortedMap(new TreeMap<>(roundTrips));
    }
}
