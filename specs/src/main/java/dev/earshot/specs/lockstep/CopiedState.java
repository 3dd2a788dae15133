package dev.earshot.specs.lockstep;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Term;
import dev.earshot.specs.api.Internal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A global state with copies in the place of its processes. The original answers all that is not about their fields.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
record CopiedState<P extends RoundProcess<?, ?>>(Global<P> original, List<P> copies) implements Global<P> {
    @Override
    public int n() {
        return copies.size();
    }

    @Override
    public int round() {
        return original.round();
    }

    @Override
    public int phase() {
        return original.phase();
    }

    @Override
    public boolean forAll(Condition<P> condition) {
        return copies.stream().allMatch(condition::holds);
    }

    @Override
    public boolean exists(Condition<P> condition) {
        return copies.stream().anyMatch(condition::holds);
    }

    @Override
    public boolean none(Condition<P> condition) {
        return !exists(condition);
    }

    @Override
    public int count(Condition<P> condition) {
        return (int) copies.stream().filter(condition::holds).count();
    }

    @Override
    public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
        return exists(process -> condition.holds(term.of(process)));
    }

    @Override
    public P at(P process) {
        return at(process.id());
    }

    @Override
    public P at(Pid pid) {
        return copies.get(pid.index());
    }

    @Override
    public boolean heard(P p, P q) {
        return original.heard(originalOf(p), originalOf(q));
    }

    @Override
    public int heardCount(P p) {
        return original.heardCount(originalOf(p));
    }

    @Override
    public boolean safelyHeard(P p, P q) {
        return original.safelyHeard(originalOf(p), originalOf(q));
    }

    @Override
    public int safelyHeardCount(P p) {
        return original.safelyHeardCount(originalOf(p));
    }

    @Override
    public boolean alive(P p) {
        return original.alive(originalOf(p));
    }

    private P originalOf(P copy) {
        return original.at(copy.id());
    }
}
