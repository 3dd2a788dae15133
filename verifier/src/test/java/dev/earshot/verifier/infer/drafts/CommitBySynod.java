package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Paxos Commit (Gray and Lamport 2006): one Paxos instance for each resource manager, which owns its ballot 0. */
public final class CommitBySynod extends CoordinatedProcess<Boolean, Boolean> {
    record Accepted(int ballot, boolean prepared) {}

    boolean prepared;
    Map<Pid, Accepted> accepted = new HashMap<>();
    Map<Pid, Boolean> proposals = new HashMap<>();

    @Override
    protected void init(Boolean v) {
        prepared = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new OneB(), new TwoA(), new TwoB());
    }

    final class OneB extends ToCoordinator<Map<Pid, Accepted>> {
        @Override
        public void send(Outbox<Map<Pid, Accepted>> out) {
            if (phase() > 0) out.send(coord(), Map.copyOf(accepted));
        }

        @Override
        public void update(Mailbox<Map<Pid, Accepted>> in) {
            proposals.clear();
            if (phase() == 0) {
                proposals.put(id(), prepared);
            } else if (in.isMajority()) {
                for (Pid rm : PidSet.all(n())) {
                    Accepted best = null;
                    for (Map<Pid, Accepted> m : in) {
                        Accepted a = m.get(rm);
                        if (a != null && (best == null || a.ballot() > best.ballot())) best = a;
                    }
                    proposals.put(rm, best != null && best.prepared());
                }
            }
        }
    }

    final class TwoA extends Round<Map<Pid, Boolean>> {
        @Override
        public void send(Outbox<Map<Pid, Boolean>> out) {
            if (!proposals.isEmpty()) out.broadcast(Map.copyOf(proposals));
        }

        @Override
        public void update(Mailbox<Map<Pid, Boolean>> in) {
            for (Map<Pid, Boolean> m : in) {
                m.forEach((rm, v) -> accepted.put(rm, new Accepted(phase(), v)));
            }
        }
    }

    final class TwoB extends Round<Map<Pid, Accepted>> {
        @Override
        public void send(Outbox<Map<Pid, Accepted>> out) {
            out.broadcast(Map.copyOf(accepted));
        }

        @Override
        public void update(Mailbox<Map<Pid, Accepted>> in) {
            if (PidSet.all(n()).stream().allMatch(rm -> chosen(in, rm, true))) decide(true);
            else if (PidSet.all(n()).stream().anyMatch(rm -> chosen(in, rm, false))) decide(false);
        }

        private boolean chosen(Mailbox<Map<Pid, Accepted>> in, Pid rm, boolean v) {
            return 2
                            * in.stream()
                                    .filter(m -> new Accepted(phase(), v).equals(m.get(rm)))
                                    .count()
                    > n();
        }
    }

    static final class Claims implements Specification<CommitBySynod> {
        @Override
        public void specify(Spec<CommitBySynod> spec) {
            spec.property("consistency", Consensus.agreement());
            spec.step("stability", Consensus.irrevocability());
            spec.property(
                    "commit only if all are prepared",
                    g -> g.forAll(p -> !p.decided(true) || g.forAll(q -> q.prepared)));
            spec.termination("non-blocking")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
