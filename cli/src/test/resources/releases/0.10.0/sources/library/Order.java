package library;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** A value with each usual kind of collection. */
public record Order(int id, List<String> notes, Set<Integer> seats, Map<String, Integer> prices, SortedMap<Integer, String> stops) {}
