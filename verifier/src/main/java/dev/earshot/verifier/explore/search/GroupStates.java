package dev.earshot.verifier.explore.search;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Some states of one group.
 *
 * @param states each has the fields of each process
 * @param timestamps the indices of the fields that may hold other phases than a run does
 */
@NullMarked
public record GroupStates(List<List<Object[]>> states, Set<Integer> timestamps) {}
