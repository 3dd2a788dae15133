package dev.earshot.specs.sampling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * States from which random runs go on, one for each {@link AbstractStateHash}. A fault that needs several unlikely rounds is then
 * found one round at a time.
 *
 * @param <T> what is kept of a state
 */
@NullMarked
final class StateArchive<T> {
    /** Of so many shapes drawn, the rarest is taken. */
    private static final int TOURNAMENT = 4;
    /** A shape is common if it has this many times the average number of visits. */
    private static final int COMMON = 3;

    /** A state that leaves no choice counts as so many visits. */
    private static final int DULL = 16;

    private static final class Cell<T> {
        private T kept;
        private int round;
        private long visits;
        /** Its visits, the runs that began in it, and a penalty for each time that it left no choice. */
        private long worn;

        Cell(T kept, int round) {
            this.kept = kept;
            this.round = round;
        }
    }

    private final RandomGenerator random;
    private final Map<Long, Cell<T>> byShape = new HashMap<>();
    private final List<Cell<T>> cells = new ArrayList<>();
    private long visits;
    private @Nullable Cell<T> last;

    StateArchive(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Counts a visit. The state is kept if its shape is new or was reached later before, and by chance if as late.
     *
     * @return whether the shape is common
     */
    boolean visit(long shape, int round, Supplier<T> kept) {
        Cell<T> cell = byShape.get(shape);
        if (cell == null) {
            cell = new Cell<>(kept.get(), round);
            byShape.put(shape, cell);
            cells.add(cell);
        } else if (round < cell.round || (round == cell.round && random.nextInt(4) == 0)) {
            cell.kept = kept.get();
            cell.round = round;
        }
        last = cell;
        cell.worn++;
        return ++cell.visits * cells.size() > COMMON * ++visits;
    }

    /** Notes that all mailboxes led to the same in the state that was last visited or taken. */
    void leftNoChoice() {
        if (last != null) {
            last.worn += DULL;
        }
    }

    /** A state of a rarely visited shape, if there is any. */
    Optional<T> rare() {
        if (cells.isEmpty()) {
            return Optional.empty();
        }
        Cell<T> rarest = cells.get(random.nextInt(cells.size()));
        for (int i = 1; i < TOURNAMENT; i++) {
            Cell<T> other = cells.get(random.nextInt(cells.size()));
            rarest = other.worn < rarest.worn ? other : rarest;
        }
        rarest.worn++;
        last = rarest;
        return Optional.of(rarest.kept);
    }
}
