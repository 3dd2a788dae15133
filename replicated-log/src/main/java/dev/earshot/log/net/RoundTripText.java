package dev.earshot.log.net;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A member's round trips as the text of a diagnosis: a line such as {@code p1=40} for each peer, in milliseconds. */
public final class RoundTripText {
    private static final Pattern LINE = Pattern.compile("([a-z0-9.-]+)=([0-9]{1,9})");

    private RoundTripText() {}

    static String write(SortedMap<String, Long> trips) {
        return trips.entrySet().stream()
                .map(trip -> trip.getKey() + "=" + trip.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Skips all other lines, since a member that does not know the query answers with its usual diagnosis. */
    public static SortedMap<String, Long> read(String text) {
        SortedMap<String, Long> trips = new TreeMap<>();
        text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> trips.put(line.group(1), Long.parseLong(line.group(2))));
        return trips;
    }
}
