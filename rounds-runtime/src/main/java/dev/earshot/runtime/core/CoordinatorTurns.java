package dev.earshot.runtime.core;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The coordinators of one instance, whose turns may begin with any process: from p2 of three they are p2, p0, p1, …
 * Negative numbers are not moved, since a trace cannot record them.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class CoordinatorTurns implements Coordinators {
    /** A trace names no more coordinators. */
    private static final int MOST_RECORDED = 1 << 20;

    private final Coordinators fromP0;
    private final int n;
    private int first;
    private int highestAsked;

    /** The turns among n, from the process with this index on. */
    public CoordinatorTurns(int n, int first) {
        this(Coordinators.rotating(n), n);
        this.first = first;
    }

    CoordinatorTurns(Coordinators fromP0, int n) {
        this.fromP0 = fromP0;
        this.n = n;
    }

    /** The turns of the next instance begin with this process. */
    void beginWith(int process) {
        first = process;
    }

    @Override
    public Pid of(int number) {
        if (first == 0 || number < 0) {
            return fromP0.of(number);
        }
        highestAsked = Math.max(highestAsked, number);
        return fromP0.of(number % n + first);
    }

    /** The coordinators as a schedule lists them: none from p0 on, or else all that were asked for, and one turn more. */
    public List<Pid> recorded() {
        return IntStream.range(0, first == 0 ? 0 : Math.min(MOST_RECORDED, highestAsked) + 1 + n)
                .mapToObj(number -> Pid.of((number + first) % n))
                .toList();
    }
}
