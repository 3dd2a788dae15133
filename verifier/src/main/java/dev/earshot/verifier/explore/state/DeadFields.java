package dev.earshot.verifier.explore.state;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a search forgets, by <em>situation</em>: the place of the round in the phase, with the values of the
 * boolean and enum fields, which are called flags here. A flag is forgotten for a whole place or not at all, and then is
 * no part of its situations. Any choice is sound, since {@link FieldTrace} checks it.
 */
@NullMarked
public final class DeadFields {
    /** @param flags by field, the value of a flag that is kept; null for every other field */
    record Situation(int place, List<@Nullable Object> flags) {}

    private final @Nullable Object[] blank;
    private final long flags;
    private final long[] flagsByPlace;
    private final Map<Situation, Long> others;

    private DeadFields(@Nullable Object[] blank, long flags, long[] flagsByPlace, Map<Situation, Long> others) {
        this.blank = blank;
        this.flags = flags;
        this.flagsByPlace = flagsByPlace;
        this.others = others;
    }

    /** Forgets nothing. */
    public static <P extends RoundProcess<?, ?>> DeadFields none(Protocol<P> protocol) {
        long flags = 0;
        for (int f = 0; f < Math.min(Long.SIZE, protocol.fields().fields().size()); f++) {
            flags |= isFlag(protocol.fields().fields().get(f)) ? 1L << f : 0;
        }
        return new DeadFields(
                protocol.fields().values(protocol.make()),
                flags,
                new long[protocol.roundOrder().size()],
                Map.of());
    }

    /** Whether the value of the field may be part of a situation. */
    public static boolean isFlag(Field field) {
        return field.getType() == boolean.class || field.getType().isEnum();
    }

    /** The situation of a process with these fields. */
    Situation situation(int place, @Nullable Object[] values) {
        @Nullable Object[] kept = new Object[values.length];
        for (long rest = flags & ~flagsByPlace[place]; rest != 0; rest &= rest - 1) {
            int f = Long.numberOfTrailingZeros(rest);
            kept[f] = values[f];
        }
        return new Situation(place, Arrays.asList(kept));
    }

    /** As bits, the fields that are forgotten in the situation. */
    long in(Situation situation) {
        return flagsByPlace[situation.place()] | others.getOrDefault(situation, 0L);
    }

    /** The fields of a process, with those that are forgotten as they are before {@code init}. */
    public @Nullable Object[] reset(int place, @Nullable Object[] values) {
        @Nullable Object[] reset = values.clone();
        for (long rest = in(situation(place, values)); rest != 0; rest &= rest - 1) {
            int f = Long.numberOfTrailingZeros(rest);
            reset[f] = blank[f];
        }
        return reset;
    }

    /** The same with other values in the place of what is forgotten. */
    public DeadFields withBlank(UnaryOperator<@Nullable Object[]> change) {
        return new DeadFields(change.apply(blank), flags, flagsByPlace, others);
    }

    /** As bits, the fields that are forgotten in some situation. */
    public long anywhere() {
        return LongStream.concat(
                        Arrays.stream(flagsByPlace), others.values().stream().mapToLong(bits -> bits))
                .reduce(0, (one, other) -> one | other);
    }

    /** The same without the fields that are live, which are given by situation. */
    DeadFields without(Map<Situation, Long> live) {
        long[] fewerFlags = flagsByPlace.clone();
        Map<Situation, Long> fewer = new HashMap<>(others);
        live.forEach((situation, fields) -> {
            fewerFlags[situation.place()] &= ~fields;
            fewer.computeIfPresent(situation, (same, dead) -> dead & ~fields);
        });
        return new DeadFields(blank, flags, fewerFlags, fewer);
    }

    /**
     * Forgets every candidate that is not live, where that is known.
     *
     * @param live by situation, the fields that are live so far
     * @param updated the situations in which updates have run
     */
    DeadFields allBut(Map<Situation, Long> live, Set<Situation> updated, long candidates) {
        long[] deadFlags = new long[flagsByPlace.length];
        updated.forEach(situation -> deadFlags[situation.place()] = flags & candidates);
        live.forEach((situation, fields) -> deadFlags[situation.place()] &= ~fields);
        // a flag that nothing reads may still tell where another field is live, and then it stays
        DeadFields merging = new DeadFields(blank, flags, deadFlags.clone(), Map.of());
        Map<Situation, Long> liveIfMerged = new HashMap<>();
        for (Situation situation : updated) {
            long fields = live.getOrDefault(situation, 0L);
            Long other = liveIfMerged.putIfAbsent(merging.coarser(situation), fields);
            if (other != null && other != fields) {
                deadFlags[situation.place()] = 0;
            }
        }
        DeadFields more = new DeadFields(blank, flags, deadFlags, new HashMap<>());
        updated.forEach(situation -> more.others.put(more.coarser(situation), candidates & ~flags));
        live.forEach((situation, fields) ->
                more.others.computeIfPresent(more.coarser(situation), (same, dead) -> dead & ~fields));
        return more;
    }

    private Situation coarser(Situation situation) {
        return situation(situation.place(), situation.flags().toArray());
    }
}
