package dev.earshot.verifier.explore;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The reference for {@link Explorer}: breadth-first over every heard-of assignment, all (2^n)^n of them in every state, on
 * real processes, with no memory from one state to the next but of states. For tests and comparisons.
 *
 * @param <P> the process
 */
public final class ReferenceExplorer<P extends RoundProcess<?, ?>> {
    /** What runs depend on besides the fields of the processes and the place of the round in the phase. */
    public enum Keeps {
        /** The number of the round. */
        ROUND_NUMBER,
        /** The processes alive. */
        ALIVE,
        /** The coordinator of the phase, of which every choice is tried. */
        COORDINATOR,
        /** The coordinator is the same in all phases; besides {@link #COORDINATOR}. */
        ONE_COORDINATOR,
        /** The initial state. */
        INITIAL_STATE,
        /** Not kept, but taken away: the order in which senders stand, of which every one is tried at each process. */
        ANY_ORDER,
        /** Not kept, but looked at: who may be told the result, of which every choice is tried in each state. */
        TOLD_RESULTS
    }

    /** A state: field values by process, and what else is kept; 0 or empty where it is not. Told apart by what it holds. */
    public static final class State {
        private final int round;
        private final int alive;
        private final int coordinator;
        private final List<List<Object>> locals;
        private final List<List<Object>> initials;
        private final Object[] key;
        private final int hash;

        /** A state that holds this. */
        public State(int round, int alive, int coordinator, List<List<Object>> locals, List<List<Object>> initials) {
            this.round = round;
            this.alive = alive;
            this.coordinator = coordinator;
            this.locals = locals;
            this.initials = initials;
            List<Object> parts = new ArrayList<>(List.of(round, alive, coordinator, locals.size()));
            for (List<Object> local : locals) {
                parts.addAll(local);
            }
            for (List<Object> initial : initials) {
                parts.addAll(initial);
            }
            this.key = Content.keys(parts.toArray()).toArray();
            this.hash = Arrays.hashCode(key);
        }

        /** The number of the round, or its place in the phase. */
        public int round() {
            return round;
        }

        /** The processes alive, as bits. */
        public int alive() {
            return alive;
        }

        /** The coordinator of the phase. */
        public int coordinator() {
            return coordinator;
        }

        /** Field values by process. */
        public List<List<Object>> locals() {
            return locals;
        }

        /** Those of the initial state. */
        public List<List<Object>> initials() {
            return initials;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state && hash == state.hash && Arrays.equals(key, state.key);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static List<List<Object>> contents(List<List<Object>> locals) {
        return locals.stream().map(local -> Content.keys(local.toArray())).toList();
    }

    private final Setup<P> setup;
    private final Set<Keeps> keeps;
    private final Coordinators unchosen;
    private final int n;
    private final Script coins = new Script();
    private final Map<Integer, Integer> coordinators = new HashMap<>();
    private final List<ProcessHost<P>> first;
    private final List<ProcessHost<P>> earlier;
    private final List<ProcessHost<P>> hosts;
    private final List<Outgoing<Object>> sent = new ArrayList<>();
    private final ReferenceOrders<P> orders;

    private final Set<State> states = new LinkedHashSet<>();
    private final Map<String, Integer> depths = new HashMap<>();
    private long assignments;
    private long transitions;

    private ReferenceExplorer(Setup<P> setup, Set<Keeps> keeps, Coordinators unchosen) {
        this.unchosen = unchosen;
        this.setup = setup;
        this.keeps = keeps;
        this.n = setup.n();
        this.first = hosts();
        this.earlier = hosts();
        this.hosts = hosts();
        this.orders = keeps.contains(Keeps.ANY_ORDER) ? new ReferenceOrders<>(setup.protocol(), n) : null;
        for (int p = 0; p < n; p++) {
            sent.add(new Outgoing<>(n));
        }
    }

    /** Explores everything up to the bound on rounds, if there is one. */
    public static <P extends RoundProcess<?, ?>> ReferenceExplorer<P> explore(
            Protocol<P> protocol, ExplorationOptions options, Set<Keeps> keeps) {
        return explore(protocol, options, keeps, Coordinators.rotating(options.n()));
    }

    /** The same with these coordinators where none is kept. */
    public static <P extends RoundProcess<?, ?>> ReferenceExplorer<P> explore(
            Protocol<P> protocol, ExplorationOptions options, Set<Keeps> keeps, Coordinators unchosen) {
        ReferenceExplorer<P> explorer = new ReferenceExplorer<>(Setup.of(protocol, options), keeps, unchosen);
        explorer.run();
        return explorer;
    }

    private Pid coordinator(int number) {
        return coordinators.containsKey(number) ? Pid.of(coordinators.get(number)) : unchosen.of(number);
    }

    private List<ProcessHost<P>> hosts() {
        List<ProcessHost<P>> made = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            made.add(setup.protocol().host(n, Pid.of(p), this::coordinator, coins));
        }
        return made;
    }

    /** One sequence of coin tosses after the other. */
    static final class Script implements Coins {
        private final List<Boolean> outcomes = new ArrayList<>();
        private int next;

        @Override
        public boolean toss(Pid process, int round) {
            if (next == outcomes.size()) {
                outcomes.add(false);
            }
            return outcomes.get(next++);
        }

        void restart() {
            outcomes.clear();
            next = 0;
        }

        /** Whether there is another sequence; if so it is played next. */
        boolean advance() {
            next = 0;
            while (!outcomes.isEmpty() && outcomes.get(outcomes.size() - 1)) {
                outcomes.remove(outcomes.size() - 1);
            }
            if (outcomes.isEmpty()) {
                return false;
            }
            outcomes.set(outcomes.size() - 1, true);
            return true;
        }
    }

    private void run() {
        List<State> frontier = initialStates();
        int bound = setup.options().rounds().orElse(Integer.MAX_VALUE);
        for (int depth = 1; !frontier.isEmpty() && depth <= bound; depth++) {
            List<State> next = new ArrayList<>();
            for (State state : frontier) {
                expand(state, depth, next);
            }
            frontier = next;
        }
    }

    private List<State> initialStates() {
        List<State> found = new ArrayList<>();
        int choices = keeps.contains(Keeps.COORDINATOR) ? n : 1;
        int inputs = setup.domain().size();
        for (int c = 0; c < choices; c++) {
            coordinated(0, c, -1);
            for (int code = 0; code < Math.pow(inputs, n); code++) {
                for (int p = 0, rest = code; p < n; p++, rest /= inputs) {
                    ProcessHost<P> host = setup.protocol().host(n, Pid.of(p), this::coordinator, coins);
                    host.init(setup.domain().get(rest % inputs));
                    setup.protocol().fields().copy(host.process(), hosts.get(p).process());
                    hosts.get(p).moveTo(0);
                }
                State state = state(0, (1 << n) - 1, c, locals(), null);
                GlobalState<P> initial = global(hosts, 0, (1 << n) - 1);
                if (setup.protocol().spec().given().stream()
                                .allMatch(given -> given.claim().holds(initial))
                        && states.add(state)) {
                    found.add(state);
                    checkState(state, 0);
                }
            }
        }
        return found;
    }

    private void coordinated(int phase, int coordinator, int next) {
        coordinators.clear();
        if (keeps.contains(Keeps.COORDINATOR)) {
            coordinators.put(phase, coordinator);
            if (keeps.contains(Keeps.ONE_COORDINATOR)) {
                // asked for by one number in all phases
                coordinators.put(0, coordinator);
            }
            if (next >= 0) {
                coordinators.put(phase + 1, next);
            }
        }
    }

    private State state(int round, int alive, int coordinator, List<List<Object>> locals, List<List<Object>> initials) {
        return new State(
                keeps.contains(Keeps.ROUND_NUMBER) ? round : round % setup.roundsPerPhase(),
                keeps.contains(Keeps.ALIVE) ? alive : 0,
                keeps.contains(Keeps.COORDINATOR) ? coordinator : 0,
                locals,
                !keeps.contains(Keeps.INITIAL_STATE) ? List.of() : initials == null ? locals : initials);
    }

    private List<List<Object>> locals() {
        List<List<Object>> locals = new ArrayList<>(n);
        for (ProcessHost<P> host : hosts) {
            locals.add(Arrays.asList(setup.protocol().fields().values(host.process())));
        }
        return locals;
    }

    private void place(List<List<Object>> locals, int round, List<ProcessHost<P>> into) {
        for (int p = 0; p < n; p++) {
            setup.protocol()
                    .fields()
                    .restore(into.get(p).process(), locals.get(p).toArray());
            into.get(p).moveTo(round);
        }
    }

    private GlobalState<P> global(List<ProcessHost<P>> of, int round, int alive) {
        List<P> processes = new ArrayList<>(n);
        for (ProcessHost<P> host : of) {
            processes.add(host.process());
        }
        return new GlobalState<>(processes, setup.roundsPerPhase(), round, PidSet.ofBits(alive))
                .altering(setup.protocol().isAltered());
    }

    private void expand(State state, int depth, List<State> next) {
        Set<State> successors = new HashSet<>();
        place(state.locals(), state.round(), earlier);
        if (orders != null) {
            orders.forget();
        }
        int[] heard = new int[n];
        do {
            List<PidSet> each = new ArrayList<>(n);
            for (int bits : heard) {
                each.add(PidSet.ofBits(bits));
            }
            HeardOfSets sets = HeardOfSets.of(each);
            for (HeardOfSets transmission : transmissions(state, sets)) {
                expand(state, heard, transmission, depth, successors, next);
            }
        } while (advance(heard));
        Set<Object> distinct = new HashSet<>();
        successors.forEach(
                it -> distinct.add(List.of(it.round(), it.alive(), it.coordinator(), contents(it.locals()))));
        transitions += distinct.size();
    }

    private boolean advance(int[] heard) {
        for (int p = 0; p < n; p++) {
            heard[p] = (heard[p] + 1) % (1 << n);
            if (heard[p] != 0) {
                return true;
            }
        }
        return false;
    }

    /** Of a map or a tree, what many draws give: all of its shape, if these are a few. */
    private static List<Object> inPlaceOf(Object sent, Domains.OfMessages messages) {
        Random random = new Random(0);
        return messages.leaves().isEmpty()
                ? messages.values()
                : Stream.generate(() -> messages.drawn(sent, random))
                        .limit(100)
                        .distinct()
                        .toList();
    }

    /** The sets with every message that is heard as it was sent, or as any other, if messages may be altered. */
    private List<HeardOfSets> transmissions(State state, HeardOfSets sets) {
        List<List<HeardOfSets.Altered>> all = List.of(List.of());
        if (!setup.protocol().isAltered()) {
            return List.of(sets);
        }
        Domains.OfMessages others =
                Domains.ofMessages(setup.protocol(), setup.order().place(state.round()), n, setup.domain());
        place(state.locals(), state.round(), hosts);
        for (int q = 0; q < n; q++) {
            sent.get(q).clear();
            hosts.get(q).send(sent.get(q));
            for (int p = 0; p < n; p++) {
                Object message = sent.get(q).to(p);
                if (message == null || !sets.heard(Pid.of(p), Pid.of(q))) {
                    continue;
                }
                List<List<HeardOfSets.Altered>> more = new ArrayList<>(all);
                for (Object other : inPlaceOf(message, others)) {
                    for (List<HeardOfSets.Altered> before :
                            other.equals(message) ? List.<List<HeardOfSets.Altered>>of() : all) {
                        List<HeardOfSets.Altered> longer = new ArrayList<>(before);
                        longer.add(new HeardOfSets.Altered(Pid.of(p), Pid.of(q), other));
                        more.add(longer);
                    }
                }
                all = more;
            }
        }
        return all.stream().map(sets::altering).toList();
    }

    private void expand(
            State state, int[] heard, HeardOfSets sets, int depth, Set<State> successors, List<State> next) {
        int round = state.round();
        int phase = setup.order().phase(round);
        boolean chooses = keeps.contains(Keeps.COORDINATOR)
                && !keeps.contains(Keeps.ONE_COORDINATOR)
                && setup.order().phase(round + 1) > phase;
        coordinated(phase, state.coordinator(), -1);
        GlobalState<P> before = global(earlier, round, aliveOf(state)).hearing(sets);
        for (Assumption<P> assumption : setup.assumptions()) {
            if (!assumption.allows(before)) {
                return;
            }
        }
        assignments++;
        List<List<List<Object>>> moves =
                orders == null ? moves(state, sets) : orders.moves(round, state.coordinator(), state.locals(), heard);
        for (List<List<Object>> move : moves) {
            if (move == null) {
                depths.merge("definedness", depth, Math::min);
                continue;
            }
            place(move, round + 1, hosts);
            int alive = aliveOf(state) & (int) sets.safeKernel().bits();
            for (int c = 0; c < (chooses ? n : 1); c++) {
                int coordinator = chooses ? c : state.coordinator();
                coordinated(phase, state.coordinator(), chooses ? c : -1);
                State after = state(round + 1, alive, coordinator, move, state.initials());
                checkStep(before, global(hosts, round + 1, alive), depth);
                if (successors.add(after) && states.add(after)) {
                    next.add(after);
                    checkState(after, depth);
                }
            }
        }
    }

    /** The local states in which the round ends, one move for each sequence of coin tosses; null where code throws. */
    private List<List<List<Object>>> moves(State state, HeardOfSets sets) {
        List<List<List<Object>>> moves = new ArrayList<>();
        coins.restart();
        do {
            place(state.locals(), state.round(), hosts);
            moves.add(step(sets) ? locals() : null);
        } while (coins.advance());
        return moves;
    }

    private int aliveOf(State state) {
        return keeps.contains(Keeps.ALIVE) ? state.alive() : (1 << n) - 1;
    }

    /** Whether the code of the round did not throw. */
    private boolean step(HeardOfSets sets) {
        try {
            for (int p = 0; p < n; p++) {
                Outgoing<Object> out = sent.get(p);
                out.clear();
                hosts.get(p).send(out);
            }
            for (int p = 0; p < n; p++) {
                Incoming<Object> slots = new Incoming<>(n);
                for (HeardOfSets.Altered altered : sets.altered()) {
                    if (altered.receiver().index() == p) {
                        slots.put(altered.sender().index(), altered.message());
                    }
                }
                for (int q = 0; q < n; q++) {
                    Object message = sent.get(q).to(p);
                    if (sets.heard(Pid.of(p), Pid.of(q)) && !slots.has(q) && message != null) {
                        slots.put(q, message);
                    }
                }
                hosts.get(p).update(slots.mailbox());
            }
            return true;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
    }

    private void checkStep(GlobalState<P> before, GlobalState<P> now, int depth) {
        for (Claim<P> claim : setup.claims()) {
            if (claim instanceof Claim.OfPair<P> pair
                    && claim.kind() == Claim.Kind.STEP
                    && isAsked(claim, before.round() + 1)
                    && !(pair.claim().holds(before, now) && holdsIfTold(claim, before, now))) {
                depths.merge(claim.name(), depth, Math::min);
            }
        }
    }

    private void checkState(State state, int depth) {
        int round = state.round();
        GlobalState<P> now = global(hosts, round, aliveOf(state));
        for (ProcessHost<P> host : hosts) {
            host.moveTo(round);
        }
        coordinated(setup.order().phase(round), state.coordinator(), -1);
        for (Claim<P> claim : setup.claims()) {
            boolean reachable = claim.kind() == Claim.Kind.REACHABLE;
            boolean holds = !reachable;
            if (!isAsked(claim, round)) {
                continue;
            }
            if (claim instanceof Claim.OfState<P> it) {
                holds = it.claim().holds(now) && holdsIfTold(claim, now, now);
            } else if (claim instanceof Claim.OfPair<P> it && claim.kind() != Claim.Kind.STEP) {
                place(state.initials(), 0, first);
                GlobalState<P> initial = global(first, 0, (1 << n) - 1);
                holds = it.claim().holds(initial, now) && holdsIfTold(claim, initial, now);
            }
            if (holds == reachable) {
                depths.merge(claim.name(), depth, Math::min);
            }
        }
    }

    private boolean holdsIfTold(Claim<P> claim, GlobalState<P> earlier, GlobalState<P> now) {
        if (!keeps.contains(Keeps.TOLD_RESULTS) || claim.kind() == Claim.Kind.REACHABLE) {
            return true;
        }
        ClaimInState<P> it = new ClaimInState<>(claim, earlier, now);
        return setup.protocol()
                .telling()
                .results()
                .breaking(it, ToldResults.choices(it))
                .isEmpty();
    }

    /** The states reached. */
    public Set<State> states() {
        return states;
    }

    /** By name, the fewest rounds after which a claim was false, or a reachable one true; "definedness" if code threw. */
    public Map<String, Integer> depths() {
        return depths;
    }

    /** The heard-of assignments tried in all states together that satisfy the assumptions. */
    public long assignments() {
        return assignments;
    }

    /** The transitions to distinct successors of each state. */
    public long transitions() {
        return transitions;
    }

    private boolean isAsked(Claim<P> claim, int round) {
        if (setup.order().opening() > 0) {
            return ClaimWatch.isAsked(setup.protocol(), claim, round, true);
        }
        return claim.after().isEmpty()
                || claim.after()
                        .contains(setup.protocol().rounds().get(Math.floorMod(round - 1, setup.roundsPerPhase())));
    }
}
