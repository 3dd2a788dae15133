package dev.earshot.verifier.explore.search;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Term;
import org.jspecify.annotations.NullMarked;

/**
 * A state whose quantifiers and counts pass over the crashed processes.
 *
 * @param n what the state gives as the size of the group
 * @param onCrashed is run when a crashed process is looked up
 * @param <P> the processes
 */
@NullMarked
record LiveProcesses<P extends RoundProcess<?, ?>>(Global<P> all, PidSet live, int n, Runnable onCrashed)
        implements Global<P> {
    @Override
    public boolean forAll(Condition<P> condition) {
        return all.forAll(p -> !live.contains(p.id()) || condition.holds(p));
    }

    @Override
    public boolean exists(Condition<P> condition) {
        return count(condition) > 0;
    }

    @Override
    public boolean none(Condition<P> condition) {
        return count(condition) == 0;
    }

    @Override
    public int count(Condition<P> condition) {
        return all.count(p -> live.contains(p.id()) && condition.holds(p));
    }

    @Override
    public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
        return exists(p -> condition.holds(term.of(p)));
    }

    @Override
    public int round() {
        return all.round();
    }

    @Override
    public int phase() {
        return all.phase();
    }

    @Override
    public P at(P process) {
        return all.at(process);
    }

    @Override
    public P at(Pid pid) {
        if (!live.contains(pid)) {
            onCrashed.run();
        }
        return all.at(pid);
    }

    @Override
    public boolean heard(P p, P q) {
        return all.heard(p, q);
    }

    @Override
    public PidSet heardOf(P p) {
        return all.heardOf(p);
    }

    @Override
    public int heardCount(P p) {
        return all.heardCount(p);
    }

    @Override
    public boolean safelyHeard(P p, P q) {
        return all.safelyHeard(p, q);
    }

    @Override
    public int safelyHeardCount(P p) {
        return all.safelyHeardCount(p);
    }

    @Override
    public boolean alive(P p) {
        return all.alive(p);
    }
}
