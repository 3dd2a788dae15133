package dev.earshot.specs.lockstep;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Term;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.output.ProtocolOutput;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses the input of one process if it violates a {@code given}, whatever the inputs of the others are.
 *
 * <p>The condition is evaluated on that process alone. A quantifier that the process does not settle is tried with both
 * answers, and the condition must be false for all of them. So 2 violates {@code forAll(p -> p.x <= 1)}, and not
 * {@code exists(p -> p.x <= 1)}. An input passes if anything else of the others is asked, or if {@code init} tosses a coin.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class OwnInputCheck<P extends RoundProcess<?, ?>> {
    /** An input passes a condition that leaves more quantifiers open. */
    private static final int MOST_OPEN = 8;

    private final Protocol<P> protocol;

    /** For the conditions of this algorithm. Thread-safe. */
    public OwnInputCheck(Protocol<P> protocol) {
        this.protocol = protocol;
    }

    /**
     * Checks the input of the process with this index in a group of n.
     *
     * @throws IllegalArgumentException if it violates a condition
     */
    public void require(Object input, int process, int n) {
        for (Assumption<P> given : protocol.spec().given()) {
            if (ProtocolOutput.muted(() -> violates(given, input, process, n))) {
                throw new IllegalArgumentException("the input " + StateFields.show(input) + " of p" + process
                        + " violates the precondition \"" + given.name() + "\" of " + protocol.name()
                        + ", so the claims do not cover such a run");
            }
        }
    }

    private boolean violates(Assumption<P> given, Object input, int process, int n) {
        try {
            ProcessHost<P> host =
                    protocol.host(n, Pid.of(process), ProcessHost.Coordinators.rotating(n), ProcessHost.Coins.none());
            host.init(protocol.inputs().copy(input, process));
            int open = 0;
            for (int answers = 0; answers < (1 << open); answers++) {
                Alone<P> state = new Alone<>(host.process(), n, answers);
                if (given.claim().holds(state)) {
                    return false;
                }
                open = Math.max(open, state.open);
            }
            return true;
        } catch (RuntimeException | AssertionError unknown) {
            // if init has thrown, it does so again in the instance, which reports it
            return false;
        }
    }

    /** An initial state of which one process is known. It throws where an answer needs the others. */
    private static final class Alone<P extends RoundProcess<?, ?>> implements Global<P> {
        private final P own;
        private final int n;
        /** A bit for each quantifier that the process does not settle, in the order in which they are asked. */
        private final int answers;

        private int open;

        Alone(P own, int n, int answers) {
            this.own = own;
            this.n = n;
            this.answers = answers;
        }

        private static RuntimeException unknown() {
            return new UnsupportedOperationException("the other processes are not known");
        }

        private boolean guess() {
            if (open == MOST_OPEN) {
                throw unknown();
            }
            return ((answers >>> open++) & 1) == 0;
        }

        @Override
        public int n() {
            return n;
        }

        @Override
        public int round() {
            return 0;
        }

        @Override
        public int phase() {
            throw unknown();
        }

        @Override
        public boolean forAll(Condition<P> condition) {
            return condition.holds(own) && guess();
        }

        @Override
        public boolean exists(Condition<P> condition) {
            return condition.holds(own) || guess();
        }

        @Override
        public boolean none(Condition<P> condition) {
            return !exists(condition);
        }

        @Override
        public int count(Condition<P> condition) {
            throw unknown();
        }

        @Override
        public <V> boolean existsValue(Term<P, V> term, Condition<V> condition) {
            throw unknown();
        }

        @Override
        public P at(P process) {
            return own;
        }

        @Override
        public P at(Pid pid) {
            if (!pid.equals(own.id())) {
                throw unknown();
            }
            return own;
        }

        @Override
        public boolean heard(P p, P q) {
            throw unknown();
        }

        @Override
        public int heardCount(P p) {
            throw unknown();
        }

        @Override
        public boolean safelyHeard(P p, P q) {
            throw unknown();
        }

        @Override
        public int safelyHeardCount(P p) {
            throw unknown();
        }

        @Override
        public boolean alive(P p) {
            return true;
        }
    }
}
