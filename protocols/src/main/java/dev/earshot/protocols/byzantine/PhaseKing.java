package dev.earshot.protocols.byzantine;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * Binary consensus among synchronous processes of which f &lt; n/4 are Byzantine: keep the value of an overwhelming majority, or else
 * take that of the phase's king. One of f + 1 kings is honest, and from then on all agree.
 *
 * <p>Safe only while rounds are synchronous: n - f processes are heard of by all, unaltered, in every round. All decide after f + 1
 * phases. A Byzantine process is one whose messages are altered; its state follows the algorithm, so the claims speak of it too.
 *
 * <p>Source: P. Berman, J. Garay, "Cloture votes: n/4-resilient distributed consensus in t + 1 rounds", Mathematical Systems Theory 26,
 * 1993; in this form: H. Attiya, J. Welch, "Distributed Computing", 2004, section 5.2. The default value is false.
 */
public final class PhaseKing extends CoordinatedProcess<Boolean, Boolean> {
    @Parameter("how many processes may be Byzantine, 0 <= 4f < n")
    final int f;

    boolean x;
    boolean firm;

    /** Tolerates f Byzantine processes. */
    public PhaseKing(int f) {
        this.f = f;
    }

    /** The king: nobody is king twice before all have been. */
    @Override
    public Pid coord() {
        return inTurn(phase());
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange(), new King());
    }

    /** Takes the value of the majority, and is firm if more than n/2 + f say it. */
    final class Exchange extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            x = 2 * in.countOf(true) > n();
            firm = 2 * in.countOf(true) > n() + 2 * f || 2 * in.countOf(false) > n() + 2 * f;
        }
    }

    /** Who is not firm follows the king. Unlike in the source the others send too, unread: on a network, who is silent counts as faulty. */
    final class King extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!firm) {
                x = in.has(coord()) && in.from(coord());
            }
            if (phase() == f) {
                decide(x);
            }
            firm = false;
        }
    }

    static final class Claims implements Specification<PhaseKing> {
        @Override
        public void specify(Spec<PhaseKing> spec) {
            spec.constrain("0 <= 4f < n", p -> 0 <= p.f && 4 * p.f < p.n());
            spec.assume(ValueFaults.synchronousByzantine(p -> p.f));
            spec.invariant("at most f are faulty", g -> g.forAll(p -> g.count(q -> g.alive(q)) + p.f >= g.n()));
            spec.invariant(
                            "all hold the value of one that is firm",
                            g -> g.forAll(p -> !p.firm || g.forAll(q -> q.x == p.x)))
                    .after(Exchange.class);
            spec.invariant(
                            "after an honest king all hold one value",
                            g -> kingsFailed(g) || g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .after(King.class);
            spec.invariant("after an honest king all are firm", g -> kingsFailed(g) || g.forAll(p -> p.firm))
                    .after(Exchange.class);
            spec.invariant(
                            "with one input all are firm",
                            (init, now) -> now.forAll(p -> p.firm || init.exists(q -> q.x != p.x)))
                    .after(Exchange.class);
            spec.invariant(
                    "a decision comes after f + 1 kings, and is held",
                    g -> g.forAll(p -> !p.decided() || g.phase() > p.f && p.decision() == p.x));
            spec.invariant("values are inputs", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
            spec.property("validity", Consensus.validity(p -> p.x));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all decide", Consensus.allDecided());
            spec.termination("all decide in phase f + 1")
                    .from("f phases are over", g -> g.forAll(p -> g.phase() == p.f))
                    .then("the last king is next", g -> g.forAll(p -> g.phase() == p.f))
                    .then("all have decided", Consensus.allDecided());
        }

        /** Whether all kings so far were faulty. */
        private static boolean kingsFailed(Global<PhaseKing> g) {
            return g.count(p -> p.position() < g.phase() && !g.alive(p)) >= g.phase();
        }
    }
}
