package fresh;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * Byzantine reliable broadcast in two communication steps, for n &gt; 5t.
 *
 * <p>Source: D. Imbs, M. Raynal, "Trading off t-resilience for efficiency in asynchronous Byzantine reliable broadcast",
 * Parallel Processing Letters 26(4), 2016.
 *
 * <p>Left out: sequence numbers (there is one broadcast). Messages are repeated in every phase and counted within a
 * round. The first t processes are the Byzantine ones, and the sender may be among them.
 */
public final class ImbsRaynalBroadcast extends DecidingProcess<Integer, Integer> {
    record Witness(boolean hasDirect, int direct, boolean hasRelayed, int relayed) {
        boolean supports(int v) {
            return (hasDirect && direct == v) || (hasRelayed && relayed == v);
        }
    }

    @Parameter("Byzantine processes")
    final int t;

    @Parameter("the process that broadcasts")
    final int sender;

    Integer value;
    Integer direct;
    Integer relayed;

    public ImbsRaynalBroadcast(int t, int sender) {
        this.t = t;
        this.sender = sender;
    }

    @Override
    protected void init(Integer input) {
        value = input;
    }

    boolean correct() {
        return id().index() >= t;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Init(), new Testify());
    }

    final class Init extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().index() == sender) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (direct == null && relayed == null && in.has(Pid.of(sender))) {
                direct = in.from(Pid.of(sender));
            }
        }
    }

    final class Testify extends Round<Witness> {
        @Override
        public void send(Outbox<Witness> out) {
            out.broadcast(new Witness(
                    direct != null, direct == null ? 0 : direct, relayed != null, relayed == null ? 0 : relayed));
        }

        @Override
        public void update(Mailbox<Witness> in) {
            int v;
            if (in.exists(m -> witnesses(in, m.direct()) >= n() - 2 * t)) {
                v = in.any(m -> witnesses(in, m.direct()) >= n() - 2 * t).direct();
            } else if (in.exists(m -> witnesses(in, m.relayed()) >= n() - 2 * t)) {
                v = in.any(m -> witnesses(in, m.relayed()) >= n() - 2 * t).relayed();
            } else {
                return;
            }
            if (relayed == null) {
                relayed = v;
            }
            if (!decided() && witnesses(in, v) >= n() - t) {
                decide(v);
            }
        }

        private int witnesses(Mailbox<Witness> in, int v) {
            return in.count(m -> m.supports(v));
        }
    }

    static final class Claims implements Specification<ImbsRaynalBroadcast> {
        @Override
        public void specify(Spec<ImbsRaynalBroadcast> spec) {
            spec.constrain("n > 5t", p -> p.t >= 0 && p.n() > 5 * p.t);
            spec.constrain("the sender is a process", p -> 0 <= p.sender && p.sender < p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q ->
                    !p.correct() || !q.correct() || !p.decided() || !q.decided() || p.decided(q.decision()))));
            spec.property("validity", g -> g.forAll(s -> s.id().index() != s.sender || !s.correct()
                    || g.forAll(p -> !p.correct() || !p.decided() || p.decided(s.value))));
            spec.step("integrity", Consensus.irrevocability());
            spec.termination("if one correct process delivers, all do")
                    .from("a correct process has delivered", g -> g.exists(p -> p.correct() && p.decided()))
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .then()
                    .when(PerRound.complete())
                    .then("all correct processes have delivered", g -> g.forAll(p -> !p.correct() || p.decided()));
        }
    }
}
