package dev.earshot.specs.engine.parts;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.Term;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A global state of a sequence as the claims of one part see it. The verifier knows the meaning of each factory. */
public final class PartState implements Global<Object> {
    private final Global<Object> whole;
    private final SequenceSide side;
    /** By process, the second part at the handover, made on demand; null if this is the present state. */
    private final @Nullable Map<Pid, RoundProcess<?, ?>> started;

    @SuppressWarnings("unchecked")
    private PartState(Global<?> whole, SequenceSide side, boolean atHandover) {
        this.whole = (Global<Object>) whole;
        this.side = side;
        this.started = atHandover ? new HashMap<>() : null;
    }

    public static Global<Object> first(Global<?> whole) {
        return new PartState(whole, SequenceSide.FIRST, false);
    }

    public static Global<Object> second(Global<?> whole) {
        return new PartState(whole, SequenceSide.SECOND, false);
    }

    /** The initial state of the second part, given any state of the sequence since the handover. */
    public static Global<Object> started(Global<?> whole) {
        return new PartState(whole, SequenceSide.SECOND, true);
    }

    private RoundProcess<?, ?> part(Object process) {
        RoundProcess<?, ?> it = (RoundProcess<?, ?>) process;
        return started == null ? side.of(it) : started.computeIfAbsent(it.id(), any -> SequenceDriver.started(it));
    }

    private Object owner(Object part) {
        return whole.at(((RoundProcess<?, ?>) part).id());
    }

    /** All processes are in the same round. */
    private RoundProcess<?, ?> anyPart() {
        return side.of(whole.at(Pid.of(0)));
    }

    @Override
    public int n() {
        return whole.n();
    }

    @Override
    public int round() {
        return started == null ? anyPart().round() : 0;
    }

    @Override
    public int phase() {
        return started == null ? anyPart().phase() : 0;
    }

    @Override
    public boolean forAll(Condition<Object> condition) {
        return whole.forAll(p -> condition.holds(part(p)));
    }

    @Override
    public boolean exists(Condition<Object> condition) {
        return whole.exists(p -> condition.holds(part(p)));
    }

    @Override
    public boolean none(Condition<Object> condition) {
        return whole.none(p -> condition.holds(part(p)));
    }

    @Override
    public int count(Condition<Object> condition) {
        return whole.count(p -> condition.holds(part(p)));
    }

    @Override
    public <V> boolean existsValue(Term<Object, V> term, Condition<V> condition) {
        return whole.existsValue(p -> term.of(part(p)), condition);
    }

    @Override
    public int distinct(Term<Object, ?> term) {
        return whole.distinct(p -> term.of(part(p)));
    }

    @Override
    public Object at(Object process) {
        return part(owner(process));
    }

    @Override
    public Object at(Pid pid) {
        return part(whole.at(pid));
    }

    @Override
    public boolean heard(Object p, Object q) {
        return whole.heard(owner(p), owner(q));
    }

    @Override
    public int heardCount(Object p) {
        return whole.heardCount(owner(p));
    }

    @Override
    public boolean safelyHeard(Object p, Object q) {
        return whole.safelyHeard(owner(p), owner(q));
    }

    @Override
    public int safelyHeardCount(Object p) {
        return whole.safelyHeardCount(owner(p));
    }

    @Override
    public boolean alive(Object p) {
        return started != null || whole.alive(owner(p));
    }
}
