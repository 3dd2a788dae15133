package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Paxos Commit (Gray and Lamport, "Consensus on Transaction Commit", 2006), after PaxosCommit.tla.
 *
 * <p>There is one instance of Paxos for each resource manager. Every process is a resource manager and an acceptor, and
 * its input says whether it prepares. Changed: phase 2b messages go to all, as in the paper's faster variant; the
 * instances share their ballots, of which each phase is one; the start of a phase stands for the phase 1a message.
 */
public final class PaxosCommit extends RoundProcess<Boolean, Boolean> {
    enum RmState {
        PREPARED,
        COMMITTED,
        ABORTED
    }

    enum Val {
        NONE,
        PREPARED,
        ABORTED
    }

    record Accepted(int bal, Val val) {}

    Val vote;
    RmState rmState;
    PidMap<Accepted> aState;
    PidMap<Val> proposals;
    boolean proposing;

    @Override
    protected void init(Boolean prepares) {
        vote = prepares ? Val.PREPARED : Val.ABORTED;
        rmState = prepares ? RmState.PREPARED : RmState.ABORTED;
        aState = PidMap.of(n(), rm -> new Accepted(-1, Val.NONE));
        proposals = PidMap.of(n(), rm -> Val.NONE);
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Ballot0Phase2a(), new Ballot0Phase2b());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1b(), new Phase2a(), new Phase2b());
    }

    @Override
    protected Optional<Boolean> output() {
        return rmState == RmState.PREPARED ? Optional.empty() : Optional.of(rmState == RmState.COMMITTED);
    }

    Pid leader() {
        return rotating(phase());
    }

    boolean chosen(Mailbox<PidMap<Accepted>> in, Pid rm, int bal, Val val) {
        return in.count(m -> m.get(rm).equals(new Accepted(bal, val))) > n() / 2;
    }

    void learn(Mailbox<PidMap<Accepted>> in, int bal) {
        if (PidSet.all(n()).stream().allMatch(rm -> chosen(in, rm, bal, Val.PREPARED))) {
            rmState = RmState.COMMITTED;
        } else if (PidSet.all(n()).stream().anyMatch(rm -> chosen(in, rm, bal, Val.ABORTED))) {
            rmState = RmState.ABORTED;
        }
    }

    final class Ballot0Phase2a extends Round<Val> {
        @Override
        public void send(Outbox<Val> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Val> in) {
            for (Pid rm : in.senders()) {
                aState = aState.with(rm, new Accepted(0, in.from(rm)));
            }
        }
    }

    final class Ballot0Phase2b extends Round<PidMap<Accepted>> {
        @Override
        public void send(Outbox<PidMap<Accepted>> out) {
            out.broadcast(aState);
        }

        @Override
        public void update(Mailbox<PidMap<Accepted>> in) {
            learn(in, 0);
        }
    }

    final class Phase1b extends Round<PidMap<Accepted>> {
        @Override
        public void send(Outbox<PidMap<Accepted>> out) {
            out.send(leader(), aState);
        }

        @Override
        public void update(Mailbox<PidMap<Accepted>> in) {
            proposing = in.isMajority();
            if (proposing) {
                proposals = PidMap.of(n(), rm -> {
                    Accepted latest = in.maxBy(m -> m.get(rm).bal()).get(rm);
                    return latest.bal() == -1 ? Val.ABORTED : latest.val();
                });
            }
        }
    }

    final class Phase2a extends Round<PidMap<Val>> {
        @Override
        public void send(Outbox<PidMap<Val>> out) {
            if (proposing) {
                out.broadcast(proposals);
            }
        }

        @Override
        public void update(Mailbox<PidMap<Val>> in) {
            if (in.has(leader())) {
                PidMap<Val> values = in.from(leader());
                aState = PidMap.of(n(), rm -> new Accepted(phase() + 1, values.get(rm)));
            }
        }
    }

    final class Phase2b extends Round<PidMap<Accepted>> {
        @Override
        public void send(Outbox<PidMap<Accepted>> out) {
            out.broadcast(aState);
        }

        @Override
        public void update(Mailbox<PidMap<Accepted>> in) {
            learn(in, phase() + 1);
        }
    }

    int bal(PaxosCommit rm) { return aState.get(rm.id()).bal(); }
    Val val(PaxosCommit rm) { return aState.get(rm.id()).val(); }
    static boolean locked(Global<PaxosCommit> g, PaxosCommit rm, Val v) {
        return 2 * g.count(q -> q.bal(rm) >= 0 && g.forAll(r -> r.bal(rm) < q.bal(rm) || r.val(rm) == v)) > g.n();
    }

    static final class Claims implements Specification<PaxosCommit> {
        @Override
        public void specify(Spec<PaxosCommit> spec) {
            spec.property(
                    "consistent",
                    g -> !(g.exists(p -> p.rmState == RmState.COMMITTED) && g.exists(p -> p.rmState == RmState.ABORTED)));
            spec.property(
                    "commit only if all prepared",
                    g -> g.none(p -> p.rmState == RmState.COMMITTED) || g.forAll(p -> p.vote == Val.PREPARED));
            spec.step(
                    "stable",
                    (before, after) ->
                            before.forAll(p -> p.rmState == RmState.PREPARED || after.at(p).rmState == p.rmState));
            spec.reachable("a commit", g -> g.exists(p -> p.rmState == RmState.COMMITTED));
            spec.termination("all commit or abort")
                    .when(PerRound.coordinatorHearsMajority(p -> p.leader()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.leader()))
                    .then()
                    .when(PerRound.majority())
                    .then("none is in doubt", g -> g.none(p -> p.rmState == RmState.PREPARED));
            spec.invariant("votes", g -> g.forAll(p -> p.vote != Val.NONE));
            spec.invariant("shape", g -> g.forAll(p -> g.forAll(rm -> p.bal(rm) >= -1 && (p.bal(rm) == -1) == (p.val(rm) == Val.NONE) && (p.val(rm) != Val.PREPARED || rm.vote == Val.PREPARED))));
            spec.invariant("zero", g -> g.forAll(p -> g.forAll(rm -> p.bal(rm) == -1 || p.bal(rm) == 0 && p.val(rm) == rm.vote))).after(Ballot0Phase2a.class);
            spec.invariant("clock", g -> g.forAll(p -> g.forAll(rm -> p.bal(rm) <= g.phase()))).after(Phase2b.class, Phase1b.class);
            spec.invariant("top", g -> g.forAll(p -> g.forAll(rm -> p.bal(rm) <= g.phase() || p.bal(rm) == g.phase() + 1 && p.val(rm) == g.at(p.leader()).proposals.get(rm.id())))).after(Phase2a.class);
            spec.invariant("proposals", g -> g.forAll(p -> !p.proposing || g.forAll(rm -> p.proposals.get(rm.id()) == Val.ABORTED || p.proposals.get(rm.id()) == Val.PREPARED && rm.vote == Val.PREPARED))).after(Phase1b.class);
            spec.invariant("safe P", g -> g.forAll(p -> !p.proposing || g.forAll(rm -> !locked(g, rm, Val.PREPARED) || p.proposals.get(rm.id()) == Val.PREPARED))).after(Phase1b.class);
            spec.invariant("safe A", g -> g.forAll(p -> !p.proposing || g.forAll(rm -> !locked(g, rm, Val.ABORTED) || p.proposals.get(rm.id()) == Val.ABORTED))).after(Phase1b.class);
            spec.invariant("commit", g -> g.none(p -> p.rmState == RmState.COMMITTED) || g.forAll(rm -> locked(g, rm, Val.PREPARED)));
            spec.invariant("abort", g -> g.none(p -> p.rmState == RmState.ABORTED) || g.exists(rm -> rm.vote == Val.ABORTED || locked(g, rm, Val.ABORTED)));
        }
    }
}
