package dev.earshot.specs.engine.parts;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A protocol, or a part of it at any depth, with the rounds in which it runs.
 *
 * @param path the way to it; empty for the whole
 * @param order that of its own rounds
 * @param start the round of the whole that is its round 0
 * @param end the round of the whole from which it keeps its state; {@link Integer#MAX_VALUE} if it never stops
 * @param parts none, or those of a sequence
 */
public record SequencePart(
        List<SequenceSide> path, Class<?> type, RoundOrder order, int start, int end, List<SequencePart> parts) {
    /** The whole of a process that has a host. */
    public static SequencePart of(RoundProcess<?, ?> process) {
        return of(process, List.of(), 0, Integer.MAX_VALUE);
    }

    private static SequencePart of(RoundProcess<?, ?> process, List<SequenceSide> path, int start, int end) {
        RoundOrder order = RoundOrder.of(process);
        List<SequencePart> parts = List.of();
        if (process instanceof Sequence<?, ?, ?, ?> it) {
            int handover = start + order.opening() - RoundOrder.of(it.second()).opening();
            parts = List.of(
                    of(it.first(), then(path, SequenceSide.FIRST), start, handover),
                    of(it.second(), then(path, SequenceSide.SECOND), handover, end));
        }
        return new SequencePart(path, process.getClass(), order, start, end, parts);
    }

    private static List<SequenceSide> then(List<SequenceSide> path, SequenceSide side) {
        return Stream.concat(path.stream(), Stream.of(side)).toList();
    }

    public boolean isSequence() {
        return !parts.isEmpty();
    }

    public SequencePart part(SequenceSide side) {
        return parts.get(side == SequenceSide.FIRST ? 0 : 1);
    }

    /** This and all parts inside it, in the order in which they start. */
    public Stream<SequencePart> all() {
        return Stream.concat(Stream.of(this), parts.stream().flatMap(SequencePart::all));
    }

    /** Whether the other is this one, or inside it. */
    public boolean contains(SequencePart other) {
        return other.path.size() >= path.size()
                && other.path.subList(0, path.size()).equals(path);
    }

    /** The innermost part that runs in this round of the whole. */
    public SequencePart running(int round) {
        return isSequence()
                ? part(round < part(SequenceSide.SECOND).start ? SequenceSide.FIRST : SequenceSide.SECOND)
                        .running(round)
                : this;
    }

    /** Its own round number in this round of the whole. */
    public int round(int ofWhole) {
        return Math.max(0, Math.min(ofWhole, end) - start);
    }

    /** Its object in a process of the whole. */
    public RoundProcess<?, ?> in(RoundProcess<?, ?> whole) {
        RoundProcess<?, ?> process = whole;
        for (SequenceSide side : path) {
            process = side.of(process);
        }
        return process;
    }

    /** Its scope, given that of the whole. */
    public TypeResolver scope(TypeResolver whole) {
        TypeResolver scope = whole;
        for (SequenceSide side : path) {
            scope = TypeResolver.of(side.type(scope));
        }
        return scope;
    }

    /** What precedes the names of its fields, as in {@code second.first.}. */
    public String prefix() {
        return path.stream().map(side -> side.word() + ".").collect(Collectors.joining());
    }
}
