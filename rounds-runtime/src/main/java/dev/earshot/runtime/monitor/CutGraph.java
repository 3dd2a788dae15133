package dev.earshot.runtime.monitor;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.SavedCut;
import dev.earshot.specs.lockstep.StepChecker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The checked cuts of one algorithm in a group of n, and the checked steps between them. Thread-safe. */
@NullMarked
final class CutGraph {
    /** A cut keeps no more steps. If it has had so many, its heard-of sets hardly repeat. */
    private static final int MOST_STEPS = 1024;

    /** Rough sizes of an entry, of what it has for each process, and of a field with its key. */
    private static final int BYTES_OF_ENTRY = 300;

    private static final int BYTES_OF_PROCESS = 50;
    private static final int BYTES_OF_FIELD = 16;

    /** A cut, with the steps from there. */
    static final class Node {
        final SavedCut cut;
        private final Map<Hearing, Step> steps = new ConcurrentHashMap<>(2);

        private Node(SavedCut cut) {
            this.cut = cut;
        }

        /** Null if that step is not known. */
        @Nullable
        Step step(Hearing hearing) {
            return steps.get(hearing);
        }
    }

    /** One round from one cut. Each is equal only to itself. */
    static final class Step {
        final Node to;
        /** The general predicates that held, as {@link GeneralPredicate#held} gives them. */
        final int predicates;

        final int kernel;

        private Step(Node to, int predicates, int kernel) {
            this.to = to;
            this.predicates = predicates;
            this.kernel = kernel;
        }
    }

    /** A step, with the processes that had been told a result before it, and after it. */
    record Telling(Step step, PidSet before, PidSet after) {}

    final StepChecker.CheckedStates states = new StepChecker.CheckedStates();

    private final RoundOrder order;
    private final long bytesOfCut;
    private final long bytesOfStep;
    private final AtomicLong bytes;

    /** By the content of the inputs; empty where the initial cut needs a judgement. */
    private final Map<List<Object>, Optional<Node>> starts = new ConcurrentHashMap<>();

    private final Map<SavedCut, Node> nodes = new ConcurrentHashMap<>();
    private final Set<Telling> tellings = ConcurrentHashMap.newKeySet();

    /** @param bytes to which it adds its size as it grows */
    CutGraph(Protocol<?> protocol, int n, AtomicLong bytes) {
        this.order = protocol.roundOrder();
        this.bytesOfStep = BYTES_OF_ENTRY + (long) n * BYTES_OF_PROCESS;
        this.bytesOfCut = bytesOfStep + (long) n * protocol.fields().fields().size() * BYTES_OF_FIELD;
        this.bytes = bytes;
    }

    /**
     * The initial cut of these inputs, which the checker checks if it is new; empty if it needs a judgement.
     *
     * @throws dev.earshot.specs.ProtocolException if the inputs cannot be compared by content
     */
    Optional<Node> start(List<Object> inputs, StepChecker<?> checker) {
        List<Object> key = Content.keys(inputs.toArray());
        Optional<Node> start = starts.get(key);
        if (start == null) {
            start = checker.start(inputs, states).map(this::node);
            starts.put(key, start);
            bytes.addAndGet(bytesOfStep);
        }
        return start;
    }

    private Node node(SavedCut cut) {
        return nodes.computeIfAbsent(cut, any -> {
            bytes.addAndGet(bytesOfCut);
            return new Node(cut);
        });
    }

    /** Adds a step that has passed all checks. */
    Step add(Node from, Hearing hearing, HeardOfSets sets, SavedCut to) {
        // a stopped process hears what a running one hears, so it does not change the kernel
        Step step = new Step(
                node(to),
                GeneralPredicate.held(sets, order.phase(from.cut.round())),
                sets.kernel().size());
        if (from.steps.size() < MOST_STEPS) {
            from.steps.put(hearing, step);
            bytes.addAndGet(bytesOfStep);
        }
        return step;
    }

    /** Whether the claims are known to hold with these told results. */
    boolean hasChecked(List<Telling> told) {
        return tellings.containsAll(told);
    }

    void addChecked(List<Telling> told) {
        tellings.addAll(told);
        bytes.addAndGet((long) told.size() * BYTES_OF_ENTRY);
    }
}
