package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Term;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.LazyHearing;
import dev.earshot.verifier.explore.state.Refinement;

/**
 * A global state made of shared process objects, for claims to be run on. It notes what a claim looks at besides the
 * processes, and requests a refinement if the search does not keep it.
 *
 * @param <P> the processes
 */
public final class GlobalView<P extends RoundProcess<?, ?>> implements Global<P> {
    /** What is known of the heard-of sets of the round that starts here. */
    public enum Hearing {
        /** Nothing, and nobody may ask. */
        NONE,
        /** They are not kept, but could be. */
        NOT_KEPT,
        /** They are in {@link #heardOf}. */
        KNOWN,
        /** They are chosen as they are asked for, in {@link #lazily}. */
        LAZY
    }

    /** Thrown if a snapshot cannot answer a query, so that the initial states have no classes. */
    public static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Unanswered() {
            super(null, null, false, false);
        }
    }

    /** Answers queries in place of the snapshot, when only the queries matter and not the state. */
    public interface Questions<P> {
        /** Whether the condition holds of all. */
        boolean forAll(Condition<P> condition);

        /** Anything else is asked. */
        void other();
    }

    /** Is notified of what a claim reads. */
    public interface Observer<P> {
        /** From here on, up to the next call, the condition of {@link Global#forAll} is run on this process. */
        void subject(int p);

        /** {@link Global#forAll} is done. */
        void answered(boolean all);

        /** The same process in this state is looked at. */
        void at(P process);

        /** Something else is looked at. */
        void other();
    }

    private final RoundOrder order;
    private final Kept kept;
    public final P[] processes;
    int round;
    int alive;
    public Hearing hearing = Hearing.NONE;
    public final int[] heardOf;
    /** By process, those in {@link #heardOf} whose messages arrive altered; null where that is not known. */
    public int[] altered;

    public LazyHearing lazily;
    public Questions<P> questions;
    public Observer<P> observer;
    private Refinement asked;
    private int lookUps;
    private final boolean looksAtAll;

    /** @param looksAtAll whether states stand for those in which processes stand in another order */
    GlobalView(P[] processes, RoundOrder order, Kept kept, boolean looksAtAll) {
        this.looksAtAll = looksAtAll;
        this.processes = processes;
        this.order = order;
        this.kept = kept;
        this.heardOf = new int[processes.length];
    }

    @Override
    public int n() {
        return processes.length;
    }

    @Override
    public int round() {
        lookedAt();
        if (!kept.knowsRound()) {
            throw asking(Refinement.What.ROUND_NUMBER, "a claim asks for the round");
        }
        return round;
    }

    @Override
    public int phase() {
        lookedAt();
        if (!kept.knowsRound()) {
            throw asking(Refinement.What.ROUND_NUMBER, "a claim asks for the phase");
        }
        return order.phase(round);
    }

    /** A number that changes whenever code asks for a process by the same one in another state. */
    public int lookUps() {
        return lookUps;
    }

    private Refinement asking(Refinement.What what, String why) {
        asked = new Refinement(what, why);
        return asked;
    }

    /**
     * Rethrows a refinement request that the author's code caught.
     *
     * @throws Refinement if there was such code
     */
    public void checkAsked() {
        Refinement need = asked;
        asked = null;
        if (need != null) {
            throw need;
        }
    }

    /**
     * Evaluates the remaining processes after one has decided the result. A claim must not depend on the order of
     * evaluation, and it would if its condition threw for one of them.
     */
    private boolean decided(boolean outcome, int from, Condition<P> look) {
        if (looksAtAll) {
            Observer<P> watching = observer;
            observer = null;
            try {
                for (int p = from; p < processes.length; p++) {
                    look.holds(processes[p]);
                }
            } catch (Refinement | Unanswered e) {
                throw e;
            } catch (Throwable e) {
                Thrown.refuseOfMachine(e);
                throw asking(
                        Refinement.What.NO_SYMMETRY,
                        "whether a condition throws depends on which process it looks at first");
            } finally {
                observer = watching;
            }
        }
        return outcome;
    }

    private void lookedAt() {
        if (questions != null) {
            questions.other();
        }
        if (observer != null) {
            observer.other();
        }
    }

    @Override
    public boolean forAll(Condition<P> condition) {
        if (questions != null) {
            return questions.forAll(condition);
        }
        if (observer != null) {
            return observed(condition);
        }
        for (int p = 0; p < processes.length; p++) {
            if (!condition.holds(processes[p])) {
                return decided(false, p + 1, condition);
            }
        }
        return true;
    }

    private boolean observed(Condition<P> condition) {
        for (int p = 0; p < processes.length; p++) {
            observer.subject(p);
            if (!condition.holds(processes[p])) {
                observer.answered(false);
                return decided(false, p + 1, condition);
            }
        }
        observer.answered(true);
        return true;
    }

    @Override
    public boolean exists(Condition<P> condition) {
        lookedAt();
        for (int p = 0; p < processes.length; p++) {
            if (condition.holds(processes[p])) {
                return decided(true, p + 1, condition);
            }
        }
        return false;
    }

    @Override
    public boolean none(Condition<P> condition) {
        return forAll(process -> !condition.holds(process));
    }

    @Override
    public int count(Condition<P> condition) {
        lookedAt();
        int count = 0;
        for (P process : processes) {
            if (condition.holds(process)) {
                count++;
            }
        }
        return count;
    }

    @Override
    public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
        lookedAt();
        for (int p = 0; p < processes.length; p++) {
            if (condition.holds(term.of(processes[p]))) {
                return decided(true, p + 1, process -> condition.holds(term.of(process)));
            }
        }
        return false;
    }

    @Override
    public P at(P process) {
        lookUps++;
        if (questions != null) {
            questions.other();
        }
        if (observer != null) {
            observer.at(process);
        }
        return processes[process.id().index()];
    }

    @Override
    public P at(Pid pid) {
        lookedAt();
        return processes[pid.index()];
    }

    @Override
    public boolean heard(P p, P q) {
        lookedAt();
        return hearing == Hearing.LAZY
                ? lazily.heard(p.id().index(), q.id().index())
                : (known()[p.id().index()] >>> q.id().index() & 1) != 0;
    }

    @Override
    public int heardCount(P p) {
        lookedAt();
        return hearing == Hearing.LAZY ? lazily.heardCount(p.id().index()) : Integer.bitCount(known()[p.id().index()]);
    }

    @Override
    public boolean safelyHeard(P p, P q) {
        return heard(p, q) && (knownToBeAltered()[p.id().index()] >>> q.id().index() & 1) == 0;
    }

    @Override
    public int safelyHeardCount(P p) {
        return heardCount(p) - Integer.bitCount(knownToBeAltered()[p.id().index()]);
    }

    private int[] knownToBeAltered() {
        if (altered == null) {
            throw BeyondLimits.error(
                    "explore supports safelyHeard() and safelyHeardCount() only through the predicates of"
                            + " ValueFaults, with the same bounds at all processes; use those, or sample the algorithm");
        }
        return altered;
    }

    private int[] known() {
        switch (hearing) {
            case NONE, LAZY ->
                throw new IllegalStateException(
                        "the heard-of sets of the round are not available here;"
                                + " use heard() and heardCount() only in assumptions, good phases, and the earlier state of a step");
            case NOT_KEPT -> throw asking(Refinement.What.HEARD, "a step claim asks who heard of whom");
            case KNOWN -> {
                return heardOf;
            }
        }
        throw new AssertionError(hearing);
    }

    @Override
    public boolean alive(P p) {
        lookedAt();
        if (!kept.alive()) {
            throw asking(Refinement.What.ALIVE, "a claim or an assumption asks who is alive");
        }
        return (alive >>> p.id().index() & 1) != 0;
    }
}
