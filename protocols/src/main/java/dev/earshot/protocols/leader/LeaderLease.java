package dev.earshot.protocols.leader;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Leases by a majority: each process promises to grant nobody else a lease for so many phases, and who has the promises of
 * a majority leads for as long.
 *
 * <p>Safe under any heard-of sets: no two lead in the same phase. Whoever is the coordinator of a phase leads if no promise
 * is open, all hear of it, and it hears of a majority: it tolerates f &lt; n/2 crashes. Who starts
 * promises nothing for as long as a lease lasts, since it may have made promises before that it forgot.
 *
 * <p>Source: M. Trencseni, A. Gazso, H. Reinhardt, "PaxosLease: diskless Paxos for leases", 2012. Time is counted in
 * phases here, not by clocks: what a leader does has to carry the number of its phase. Each leads once, and puts out the
 * phase in which it began, of phases that count from 1.
 */
public final class LeaderLease extends CoordinatedProcess<Void, Integer> {
    /** For how many phases a lease lasts. */
    static final int LENGTH = 2;

    /** To whom it has promised a lease last, and in which phase. */
    Pid holder;

    int since;

    @Override
    protected void init(Void input) {
        holder = id();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Ask(), new Grant());
    }

    /** Whether its lease lasts. */
    boolean leads() {
        return decided() && phase() < decision() + LENGTH;
    }

    enum Message {
        PLEASE,
        GRANTED
    }

    /** The coordinator asks for a lease unless it had one; who is free to promise it does so. */
    final class Ask extends FromCoordinator<Message> {
        @Override
        public void send(Outbox<Message> out) {
            if (id() == coord() && !decided()) {
                out.broadcast(Message.PLEASE);
            }
        }

        @Override
        public void update(Mailbox<Message> in) {
            if (in.has(coord()) && (since + LENGTH <= phase() + 1 || holder == coord())) {
                holder = coord();
                since = phase() + 1;
            }
        }
    }

    /** Who has promised says so; with a majority of promises the coordinator leads. */
    final class Grant extends ToCoordinator<Message> {
        @Override
        public void send(Outbox<Message> out) {
            if (holder == coord() && since == phase() + 1) {
                out.send(coord(), Message.GRANTED);
            }
        }

        @Override
        public void update(Mailbox<Message> in) {
            if (id() == coord() && in.isMajority()) {
                decide(phase() + 1);
            }
        }
    }

    static final class Claims implements Specification<LeaderLease> {
        @Override
        public void specify(Spec<LeaderLease> spec) {
            spec.invariant(
                    "a lease has a majority that grants no other as long as it lasts",
                    g -> g.forAll(p -> !p.decided()
                            || 2
                                            * g.count(q -> q.since == p.decision() && q.holder == p.id()
                                                    || q.since >= p.decision() + LENGTH)
                                    > g.n()));
            spec.invariant("promises are of earlier phases", g -> g.forAll(p -> p.since <= g.phase()))
                    .after(Grant.class);
            spec.invariant(
                            "in a phase only the coordinator is promised a lease, and only if it had none",
                            g -> g.forAll(p -> p.since <= g.phase()
                                    || p.since == g.phase() + 1
                                            && p.holder == p.coord()
                                            && !g.at(p.coord()).decided()))
                    .after(Ask.class);
            spec.invariant(
                    "leases do not overlap",
                    g -> g.forAll(p -> g.forAll(q -> !p.decided()
                            || !q.decided()
                            || p.id() == q.id()
                            || p.decision() + LENGTH <= q.decision()
                            || q.decision() + LENGTH <= p.decision())));
            spec.property(
                    "no two lead in one phase",
                    g -> g.forAll(p -> g.forAll(q -> !p.leads() || !q.leads() || p.id() == q.id())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one leads before another", Consensus.someDecided());
            spec.termination("the coordinator leads if no promise is open")
                    .from(
                            "no promise is open, and the coordinator had no lease",
                            g -> g.forAll(p -> p.since + LENGTH <= g.phase() + 1
                                    && !g.at(p.coord()).decided()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all promise it one", g -> g.forAll(p -> p.holder == p.coord() && p.since == g.phase() + 1))
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("one leads since this phase", g -> g.exists(p -> p.decided() && p.decision() == g.phase()));
            spec.decidesByMajority();
        }
    }
}
