package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.explore.state.DeadFields;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.symmetry.Symmetry;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Spares a large search the claims whose result it knows. A claim that reads few fields sees only a <em>projection</em> of
 * a state: the state without the other fields. It need not run on a second state with the same projection, and neither
 * need its trials under other values and names. One per thread.
 *
 * <p>Agreement reads only the decisions. So it runs once for each round, coordinator and pattern of decisions, whatever the
 * timestamps and votes are.
 *
 * <p>Where fields are forgotten, a projection keeps the boolean and enum fields too. Both states then put the processes into
 * the same situations of {@link FieldTrace}, which has seen the reads that the claim would make.
 *
 * @param <P> the process
 */
@NullMarked
final class CheckedProjections<P extends RoundProcess<?, ?>> {
    /** After each so many states, a table that has not spared half of them is dropped. */
    private static final int TRIAL = 1 << 14;

    /** A table with so many projections is emptied, so that it stays in the processor's cache. */
    private static final int MOST = 1 << 16;

    private final LocalStates locals;
    private final StateLayout layout;
    private final @Nullable Symmetry<P> symmetry;
    private final List<Table> tables = new ArrayList<>();
    /** By claim, its table; null for a claim that may read every field. */
    private final List<@Nullable Table> byClaim = new ArrayList<>();

    private final int[] projection;
    private final int[] names;

    /** The projections to some fields that were met. */
    private final class Table {
        final BitSet fields;
        final LocalStates projectedLocals = new LocalStates(null);
        final VectorTable met = new VectorTable(layout.width());
        /** By local state, one more than the number of its projection; 0 if that is not known. */
        int[] projected = new int[64];

        int states;
        int spared;
        boolean isDropped;
        /** Whether the projection of the last state had been met before. */
        boolean isKnown;

        Table(BitSet fields) {
            this.fields = fields;
        }

        void meet(int[] state) {
            System.arraycopy(state, 0, projection, 0, projection.length);
            project(layout.locals());
            if (layout.initials() >= 0) {
                project(layout.initials());
            }
            if (symmetry != null) {
                symmetry.canonical(projection, names);
            }
            isKnown = met.add(projection) < 0;

            spared += isKnown ? 1 : 0;
            if (++states == TRIAL) {
                isDropped = 2 * spared < states;
                states = 0;
                spared = 0;
            }
            if (met.size() == MOST) {
                met.clear();
            }
        }

        private void project(int from) {
            for (int at = from; at < from + layout.n(); at++) {
                int local = projection[at];
                if (local >= projected.length) {
                    projected = Arrays.copyOf(projected, 2 * local);
                }
                if (projected[local] == 0) {
                    Object[] values = locals.values(local);
                    projected[local] = 1
                            + projectedLocals.id(
                                    fields.stream().mapToObj(f -> values[f]).toArray());
                }
                projection[at] = projected[local] - 1;
            }
        }
    }

    /** @param symmetry how processes are renamed, or null if they are not */
    CheckedProjections(SearchSpace<P> plan, @Nullable Symmetry<P> symmetry) {
        this.locals = plan.locals();
        this.layout = plan.layout();
        this.symmetry = symmetry;
        this.projection = new int[layout.width()];
        this.names = new int[layout.n()];

        int all = plan.setup().protocol().fields().fields().size();
        Map<BitSet, Table> byFields = new LinkedHashMap<>();
        for (Claim<P> claim : plan.setup().claims()) {
            BitSet fields = claim.kind() == Claim.Kind.STEP ? null : visibleTo(claim, plan);
            byClaim.add(
                    fields == null || fields.cardinality() == all
                            ? null
                            : byFields.computeIfAbsent(fields, Table::new));
        }
        tables.addAll(byFields.values());
    }

    private static <P extends RoundProcess<?, ?>> BitSet visibleTo(Claim<P> claim, SearchSpace<P> plan) {
        Object code = claim instanceof Claim.OfState<P> state ? state.claim() : ((Claim.OfPair<P>) claim).claim();
        Set<String> read = plan.conditions().of(code).fields();
        List<String> names = plan.setup().protocol().fields().names();
        List<Field> fields = plan.setup().protocol().fields().fields();
        BitSet visible = new BitSet();
        for (int f = 0; f < fields.size(); f++) {

            visible.set(f, read.contains(names.get(f)) || (plan.forgetsFields() && DeadFields.isFlag(fields.get(f))));
        }
        return visible;
    }

    /** Takes the next state. The caller must run every claim on it that {@link #isKnown} does not spare. */
    void meet(int[] state) {
        for (Table table : tables) {
            table.isKnown = false;
            if (!table.isDropped) {
                table.meet(state);
            }
        }
    }

    /** Whether the claim with this index has run on a state that it cannot tell from the last one. */
    boolean isKnown(int claim) {
        Table table = byClaim.get(claim);
        return table != null && table.isKnown;
    }

    /** The approximate size of the tables in bytes. */
    long bytes() {
        long bytes = 0;
        for (Table table : tables) {
            bytes += table.met.bytes() + table.projectedLocals.bytes() + (long) table.projected.length * Integer.BYTES;
        }
        return bytes;
    }
}
