package dev.earshot.specs.lockstep;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A global state made of real processes, for claims to be run on. It is a live view: after moving the processes, create
 * a new one, or claims will see the moved processes.
 *
 * @param <P> the processes
 */
public final class GlobalState<P extends RoundProcess<?, ?>> implements Global<P> {
    /** Whether code has asked some state of one run who is alive. */
    static final class AliveQuery {
        boolean wasAsked;
    }

    private final List<P> processes;
    /** The same, as an array. */
    private final P[] array;
    /** Those over which a quantifier ranges; it needs no iterator. */
    private P[] range;

    /** Null where nobody wants to know. */
    private AliveQuery aliveQuery;

    private final int roundsPerPhase;
    private int round;
    private HeardOfSets heardOf;
    private PidSet alive;
    private boolean altering;
    /** While a false claim is explained: the processes of which its universal parts are false, outermost first. */
    private List<Pid> witnesses;

    /** The processes p0, p1, … at the start of a round; they have been bound and moved there. */
    @SuppressWarnings("unchecked")
    public GlobalState(List<P> processes, int roundsPerPhase, int round, PidSet alive) {
        this.processes = List.copyOf(processes);
        this.array = (P[]) processes.toArray(new RoundProcess<?, ?>[processes.size()]);
        this.range = array;
        this.roundsPerPhase = roundsPerPhase;
        at(round, alive);
    }

    /** Moves this view to another round, whose heard-of sets are not known yet. */
    GlobalState<P> at(int round, PidSet alive) {
        this.round = round;
        this.alive = alive;
        this.heardOf = null;
        return this;
    }

    /** Adds the heard-of sets of the round that starts here; null takes them away. */
    public GlobalState<P> hearing(HeardOfSets heardOf) {
        this.heardOf = heardOf;
        return this;
    }

    /** Takes these processes out of the range of the quantifiers. */
    GlobalState<P> without(PidSet left) {
        this.range = processes.stream()
                .filter(process -> !left.contains(process.id()))
                .toList()
                .toArray(Arrays.copyOf(array, 0));
        return this;
    }

    /** Notes there when code asks who is alive. */
    GlobalState<P> noting(AliveQuery query) {
        this.aliveQuery = query;
        return this;
    }

    /** Sets whether messages may be altered in this run. */
    public GlobalState<P> altering(boolean may) {
        this.altering = may;
        return this;
    }

    /** The processes p0, p1, … */
    public List<P> processes() {
        return processes;
    }

    /** The processes heard of by all in every earlier round. */
    public PidSet alive() {
        return alive;
    }

    @Override
    public int n() {
        return array.length;
    }

    @Override
    public int round() {
        return round;
    }

    @Override
    public int phase() {
        RoundOrder order = processes.isEmpty() ? null : RoundOrder.of(processes.get(0));
        return order != null && order.opening() > 0 ? order.phase(round) : round / roundsPerPhase;
    }

    @Override
    public boolean forAll(Condition<P> condition) {
        return first(condition, false) == null;
    }

    @Override
    public boolean exists(Condition<P> condition) {
        int mark = mark();
        for (P process : range) {
            if (condition.holds(process)) {
                forget(mark);
                return true;
            }
        }
        forget(mark);
        return false;
    }

    @Override
    public boolean none(Condition<P> condition) {
        return first(condition, true) == null;
    }

    /** The first process of which the condition has this outcome; noted when a false claim is explained. */
    private P first(Condition<P> condition, boolean outcome) {
        int mark = mark();
        for (P process : range) {
            if (condition.holds(process) == outcome) {
                if (witnesses != null) {
                    witnesses.add(mark, process.id());
                }
                return process;
            }
            forget(mark);
        }
        return null;
    }

    private int mark() {
        return witnesses == null ? 0 : witnesses.size();
    }

    /** Drops the witnesses recorded since the mark: their subformula was true, or no process is to blame for it. */
    private void forget(int mark) {
        if (witnesses != null) {
            witnesses.subList(mark, witnesses.size()).clear();
        }
    }

    @Override
    public int count(Condition<P> condition) {
        int mark = mark();
        int count = 0;
        for (P process : range) {
            if (condition.holds(process)) {
                count++;
            }
        }
        forget(mark);
        return count;
    }

    @Override
    public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
        int mark = mark();
        for (P process : range) {
            if (condition.holds(term.of(process))) {
                forget(mark);
                return true;
            }
        }
        forget(mark);
        return false;
    }

    @Override
    public P at(P process) {
        return array[process.id().index()];
    }

    @Override
    public P at(Pid pid) {
        return processes.get(pid.index());
    }

    @Override
    public boolean heard(P p, P q) {
        return known().of(p.id()).contains(q.id());
    }

    @Override
    public int heardCount(P p) {
        return known().of(p.id()).size();
    }

    @Override
    public boolean safelyHeard(P p, P q) {
        return knownToBeAltered().safelyHeard(p.id()).contains(q.id());
    }

    @Override
    public int safelyHeardCount(P p) {
        return knownToBeAltered().safelyHeard(p.id()).size();
    }

    /**
     * Refuses a query about safe hearing if messages are never altered, since the claim's author evidently expects that
     * they can be.
     */
    private HeardOfSets knownToBeAltered() {
        if (!altering) {
            throw new IllegalStateException(
                    "safelyHeard() and safelyHeardCount() need an assumption on how messages may be altered;"
                            + " assume a predicate of ValueFaults");
        }
        return known();
    }

    /** The heard-of sets of the round that starts here. */
    HeardOfSets known() {
        if (heardOf == null) {
            throw new IllegalStateException("the heard-of sets of round " + round
                    + " are not available here; use heard() and heardCount() only in assumptions, good phases,"
                    + " and the earlier state of a step");
        }
        return heardOf;
    }

    @Override
    public boolean alive(P p) {
        if (aliveQuery != null) {
            aliveQuery.wasAsked = true;
        }
        return alive.contains(p.id());
    }

    /** Starts noting which processes make a claim false. */
    void explain() {
        witnesses = new ArrayList<>();
    }

    /** The processes noted since, outermost first. */
    List<Pid> explained() {
        List<Pid> noted = List.copyOf(witnesses);
        witnesses = null;
        return noted;
    }
}
