package dev.earshot.verifier.explore.hearing;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.LocalMoves;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Moves;
import dev.earshot.verifier.explore.symmetry.BallotRanks;
import dev.earshot.verifier.explore.symmetry.Symmetry;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The successors of a global state: the choices of each process, combined. One per thread.
 *
 * @param <P> the process
 */
public final class Expander<P extends RoundProcess<?, ?>> {
    /** Takes the successors, possibly some more than once. */
    public interface Sink {
        /**
         * A successor.
         *
         * @param state in an array that is reused
         * @param changed the length of the prefix that it shares with the previous successor since {@link #expand} was
         *     called
         */
        void next(int[] state, int changed);

        /**
         * Whether the successors need not be given, since those of all combinations of these choices are known. Called
         * before the first successor of a product, if heard-of sets do not matter and no code throws.
         *
         * @param choices by process, in an array that is reused
         */
        default boolean knows(Moves[] choices) {
            return false;
        }

        /** A way in which the round's code throws. */
        void undefined();
    }

    private final SearchSpace<P> plan;
    private final int n;
    private final StateLayout layout;
    private final RoundNumbers rounds;
    private final boolean everyChoice;
    private final boolean choosesCoordinators;
    private final boolean keepsHeard;
    /** Whether a process may know its name; if not, all do the same in the same situation. */
    private final boolean named;

    private final boolean hasCommonCoin;
    /** Whether updates depend only on the contents of what was received, and how often. */
    private final boolean byContents;

    private final LocalStep<P> step;
    private final LocalMoves<P> locals;
    private final Symmetry<P> symmetry;
    /** Null unless ballots are reduced to their order. */
    private final BallotRanks ballots;

    private final KernelLayers kernels;
    private final UniformContents uniform;

    private final int[][] sent;
    private final int[][] inbound;
    private final Moves[] choices;
    /** For each process, the sender at each position of its choices; used if only the multiset of messages matters. */
    private final int[][] arranged;

    /** For each process, the first process in the same situation, whose choices it can reuse; possibly itself. */
    private final int[] twin;

    private final int[] everybody;
    private final int[] taken;
    private final int[] successor;
    private boolean counted;
    /** Whether nobody moves, since the code that sends throws. */
    private boolean silenced;
    /** Whether choices are those of arranged messages. */
    private boolean arranges;

    /** The coordinators that a successor can have; null if it has that of the state. */
    private int[] nextCoordinators;

    private int changed;
    private int[] state;

    /** The same where the common coin shows true; null if there is none, and in that one. */
    private final Expander<P> heads;

    /** Which of the two gave the last successor. */
    private Expander<P> active = this;

    /** @param symmetry how states are renamed, or null if they are not */
    public Expander(SearchSpace<P> plan, LocalStep<P> step, Symmetry<P> symmetry) {
        this.plan = plan;
        this.n = plan.setup().n();
        this.layout = plan.layout();
        this.rounds = plan.rounds();
        this.everyChoice = plan.setup().everyChoice();
        this.choosesCoordinators =
                everyChoice && layout.coordinator() >= 0 && !plan.kept().hasOneCoordinator();
        this.keepsHeard = plan.kept().heard();
        this.named = plan.triesNames();
        this.byContents = plan.byContents();
        this.step = step;
        this.hasCommonCoin = plan.kept().why().containsKey(Refinement.What.COMMON_COIN);
        this.locals = new LocalMoves<>(plan.setup(), step, symmetry);
        this.symmetry = symmetry;
        this.ballots = plan.ballots() == null ? null : new BallotRanks(plan);
        this.kernels = new KernelLayers(n, plan.deadline());
        this.uniform = new UniformContents(n);
        this.sent = new int[n][];
        this.inbound = new int[n][n];
        this.choices = new Moves[n];
        this.arranged = new int[n][n];
        this.twin = new int[n];
        this.everybody = Schedules.identity(n);
        this.taken = new int[n];
        this.successor = new int[layout.width()];
        this.heads = step.otherSide(plan)
                .map(other ->
                        new Expander<>(plan, other, symmetry == null ? null : new Symmetry<>(plan, layout, other)))
                .orElse(null);
    }

    /** The approximate size of the caches in bytes. */
    public long bytes() {
        return locals.bytes() + (heads == null ? 0 : heads.bytes());
    }

    /** Gives the sink every successor of the state under these heard-of assignments. */
    public void expand(int[] from, List<Product> hearing, Sink sink) {
        active = this;
        expandSide(from, hearing, sink);
        if (heads != null) {
            active = heads;
            heads.expandSide(from, hearing, sink);
        }
    }

    private void expandSide(int[] from, List<Product> hearing, Sink sink) {
        state = from;
        int round = from[StateLayout.ROUND];
        int coordinator = layout.coordinatorOf(from);
        for (int p = 0; p < n; p++) {
            sent[p] = step.send(round, rotatingOr(coordinator), named ? p : 0, from[layout.locals() + p]);
            if (symmetry != null) {
                symmetry.checkSend(round, coordinator, from[layout.locals() + p]);
            }
        }
        for (int p = 0; p < n; p++) {
            if (sent[p] == null) {
                if (!hearing.isEmpty()) {
                    hearMost(hearing.get(0));
                    sink.undefined();
                }
                return;
            }
            for (int q = 0; q < n; q++) {
                inbound[q][p] = sent[p][q];
            }
        }
        prepare(from);
        silenced = false;
        changed = 0;
        boolean repeats =
                byContents && layout.alive() < 0 && !keepsHeard && hearing.size() > 1 && uniform.start(inbound);
        for (Product product : hearing) {
            int all = repeats ? product.uniform() : -1;
            if (all < 0 || !uniform.isRepeated(all)) {
                expand(product, sink);
            }
        }
    }

    /** Where coordinators take turns the processes know them without being told. */
    private int rotatingOr(int coordinator) {
        return everyChoice ? coordinator : -1;
    }

    /** Where a send throws nobody moves, whoever would have been heard of. */
    private void hearMost(Product product) {
        silenced = true;
        counted = false;
        arranges = false;
        for (int p = 0; p < n; p++) {
            int most = -1;
            for (int mask = (1 << n) - 1; mask >= 0; mask--) {
                boolean allowed = product.allowed()[p] == null || product.allowed()[p].contains(mask);
                if (allowed && (most < 0 || Integer.bitCount(mask) > Integer.bitCount(most))) {
                    most = mask;
                }
            }
            choices[p] = new Moves(new int[] {LocalStep.FAILED}, new int[] {most}, new int[] {most});
            taken[p] = 0;
        }
    }

    private void prepare(int[] from) {
        for (int p = 0; p < n; p++) {
            twin[p] = named ? p : twinOf(p);
        }
        System.arraycopy(from, 0, successor, 0, layout.width());
        int round = from[StateLayout.ROUND];
        successor[StateLayout.ROUND] = rounds.next(round);
        nextCoordinators = choosesCoordinators && rounds.endsPhase(round)
                ? plan.kept()
                        .several()
                        .map(table -> table.following(rounds.phase(round), layout.coordinatorOf(from)))
                        .orElse(everybody)
                : null;
    }

    private int twinOf(int p) {
        for (int q = 0; q < p; q++) {
            if (state[layout.locals() + q] == state[layout.locals() + p] && Arrays.equals(inbound[q], inbound[p])) {
                return q;
            }
        }
        return p;
    }

    private void expand(Product product, Sink sink) {
        boolean free = product.isEverything() && layout.alive() < 0 && !keepsHeard;
        counted = free && symmetry != null;
        arranges = counted || free && byContents;
        boolean pairwise = product.meeting() && layout.alive() < 0 && !keepsHeard;
        LocalMoves.Detail detail = keepsHeard || product.meeting() && !pairwise
                ? LocalMoves.Detail.SET
                : layout.alive() >= 0
                        ? LocalMoves.Detail.ALIVE
                        : pairwise ? LocalMoves.Detail.LARGEST : LocalMoves.Detail.STATE;
        int round = state[StateLayout.ROUND];
        int coordinator = layout.coordinatorOf(state);
        for (int p = 0; p < n; p++) {
            int local = state[layout.locals() + p];
            if (counted) {
                choices[p] = symmetry.choices(locals, round, coordinator, p, local, inbound[p], arranged[p]);
            } else if (arranges) {
                choices[p] = locals.ofSenders(round, -1, local, -1, -1, inbound[p], arranged[p]);
            } else if (twin[p] != p && product.allowed()[twin[p]] == product.allowed()[p]) {
                choices[p] = choices[twin[p]];
            } else {
                LocalMoves.Situation at =
                        new LocalMoves.Situation(round, rotatingOr(coordinator), named ? p : 0, local, inbound[p]);
                choices[p] = product.altered() == null
                        ? locals.of(at, product.allowed()[p], detail, layout.aliveOf(state))
                        : locals.ofAltered(
                                at,
                                product.allowed()[p],
                                product.altered(),
                                product.honest(),
                                detail,
                                layout.alive() < 0 ? 0 : layout.aliveOf(state));
            }
            if (choices[p].size() == 0) {
                return;
            }
        }
        if (detail == LocalMoves.Detail.ALIVE) {
            combineByKernel(sink);
        } else if (detail != LocalMoves.Detail.STATE || hasCommonCoin || canFail() || !sink.knows(choices)) {
            combine(0, false, layout.aliveOf(state), product.meeting(), sink);
        }
    }

    private boolean canFail() {
        for (Moves each : choices) {
            if (each.canFail()) {
                return true;
            }
        }
        return false;
    }

    private void combineByKernel(Sink sink) {
        for (int[] combination : kernels.combinations(choices, layout.aliveOf(state))) {
            int kernel = layout.aliveOf(state);
            boolean failed = false;
            for (int p = 0; p < n; p++) {
                taken[p] = combination[p];
                int next = choices[p].next()[taken[p]];
                failed |= next == LocalStep.FAILED;
                successor[layout.locals() + p] = Math.max(0, next);
                kernel &= choices[p].safe()[taken[p]];
            }
            changed = 0;
            emit(failed, kernel, sink);
        }
    }

    private void combine(int p, boolean failed, int kernel, boolean meeting, Sink sink) {
        if (p == n) {
            emit(failed, kernel, sink);
            return;
        }
        Moves mine = choices[p];
        int first = counted && p > 0 && alike(p, p - 1) ? taken[p - 1] : 0;
        for (int i = first; i < mine.size(); i++) {
            if (meeting && !meets(p, mine.heard()[i])) {
                continue;
            }
            taken[p] = i;
            boolean fails = mine.next()[i] == LocalStep.FAILED;
            successor[layout.locals() + p] = fails ? 0 : mine.next()[i];
            changed = Math.min(changed, layout.locals() + p);
            combine(p + 1, failed || fails, kernel & mine.safe()[i], meeting, sink);
        }
    }

    /**
     * Whether nothing in the state tells two neighbours apart; then only the number of processes that take each choice
     * matters.
     */
    private boolean alike(int p, int q) {
        int coordinator = layout.coordinatorOf(state);
        return state[layout.locals() + p] == state[layout.locals() + q]
                && coordinator != p
                && coordinator != q
                && (layout.initials() < 0 || state[layout.initials() + p] == state[layout.initials() + q]);
    }

    private boolean meets(int p, int heard) {
        if (heard == 0) {
            return false;
        }
        for (int q = 0; q < p; q++) {
            if ((choices[q].heard()[taken[q]] & heard) == 0) {
                return false;
            }
        }
        return true;
    }

    /** The number of successors by all combinations of the choices, each with each coordinator of the next phase. */
    public long combinations() {
        long number = nextCoordinators == null ? 1 : nextCoordinators.length;
        for (Moves each : choices) {
            number *= each.size();
        }
        return number;
    }

    private void emit(boolean failed, int kernel, Sink sink) {
        if (failed) {
            sink.undefined();
            return;
        }
        if (layout.alive() >= 0) {
            successor[layout.alive()] = kernel;
            changed = 0;
        }
        boolean chooses = nextCoordinators != null;
        int last = chooses ? nextCoordinators.length - 1 : 0;
        for (int c = 0; c <= last; c++) {
            if (chooses) {
                successor[layout.coordinator()] = nextCoordinators[c];
                changed = 0;
            }
            if (ballots == null) {
                sink.next(successor, changed);
            } else {
                ballots.eachVariant(state, successor, variant -> sink.next(variant, 0));
            }
            changed = layout.width();
        }
    }

    /** The heard-of set with which the process took its choice in the successor given last. */
    public int heard(int p) {
        if (active != this) {
            return active.heard(p);
        }
        int heard = choices[p].heard()[taken[p]];
        if (!arranges) {
            return heard;
        }
        int actual = 0;
        for (int place = 0; place < n; place++) {
            actual |= (heard >>> place & 1) << arranged[p][place];
        }
        return actual;
    }

    /** The senders whose messages the process received altered in the successor given last. */
    public int altered(int p) {
        if (active != this) {
            return active.altered(p);
        }
        return choices[p].heard()[taken[p]] & ~choices[p].safe()[taken[p]];
    }

    /**
     * By process, the local state in which it ends the round given last, {@link LocalStep#FAILED} where its update
     * throws; null if a send does, so that nobody moves.
     */
    public int[] moved() {
        if (active != this) {
            return active.moved();
        }
        if (silenced) {
            return null;
        }
        int[] moved = new int[n];
        Arrays.setAll(moved, p -> choices[p].next()[taken[p]]);
        return moved;
    }

    /**
     * The expander for a side of the common coin with which all processes move so.
     *
     * @param side is told that side, if there is such a coin
     */
    public Expander<P> sideOf(int[] from, int[] heard, int[] altered, int[] moved, Consumer<Boolean> side) {
        if (heads == null) {
            return this;
        }
        boolean isTails = IntStream.range(0, n)
                .allMatch(p -> causeIfAny(from, heard, altered[p], p, moved[p]).isPresent());
        side.accept(!isTails);
        return isTails ? this : heads;
    }

    /**
     * The cause of the process's move from this global state to that local state, when these senders' messages are
     * altered.
     */
    public LocalMoves.Cause cause(int[] from, int[] heard, int altered, int p, int next) {
        int round = from[StateLayout.ROUND];
        return causeIfAny(from, heard, altered, p, next).orElseThrow(() -> {
            plan.refuseDoubtful("p" + p + " moved from a state to another in round " + round
                    + ", and not in the same state and on the same messages again");
            return new AssertionError("p" + p + " does not move again as it has moved");
        });
    }

    private Optional<LocalMoves.Cause> causeIfAny(int[] from, int[] heard, int altered, int p, int next) {
        int round = from[StateLayout.ROUND];
        int coordinator = rotatingOr(layout.coordinatorOf(from));
        int[] mailbox = new int[n];
        for (int q = 0; q < n; q++) {
            mailbox[q] = (heard[p] >>> q & 1) == 0 ? 0 : step.send(round, coordinator, q, from[layout.locals() + q])[p];
        }
        return locals.cause(
                new LocalMoves.Situation(round, coordinator, p, from[layout.locals() + p], mailbox), altered, next);
    }
}
