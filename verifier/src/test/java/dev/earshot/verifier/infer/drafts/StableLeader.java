package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Multi-Paxos with a stable leader: one phase 1 for all slots, and then a command in each phase until it is preempted. */
public final class StableLeader extends CoordinatedProcess<Integer, Integer> {

    record Vote(int ballot, int value) {}

    record Accept(int ballot, Map<Integer, Integer> decrees) {}

    int command;
    int promised = -1;
    int ballot = -1;
    boolean active;
    final Map<Integer, Vote> accepted = new HashMap<>();
    Map<Integer, Integer> proposals = new HashMap<>();
    final Map<Integer, Integer> chosen = new HashMap<>();
    int acked = -1;
    int next;

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promise(), new Propose(), new Ack());
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord()) && !active) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                promised = phase();
            }
        }
    }

    final class Promise extends ToCoordinator<Map<Integer, Vote>> {
        @Override
        public void send(Outbox<Map<Integer, Vote>> out) {
            if (promised == phase()) {
                out.send(coord(), Map.copyOf(accepted));
            }
        }

        @Override
        public void update(Mailbox<Map<Integer, Vote>> in) {
            if (in.isMajority()) {
                Map<Integer, Vote> best = new HashMap<>();
                for (Map<Integer, Vote> m : in) {
                    for (Map.Entry<Integer, Vote> e : m.entrySet()) {
                        Vote old = best.get(e.getKey());
                        if (old == null || e.getValue().ballot() > old.ballot()) {
                            best.put(e.getKey(), e.getValue());
                        }
                    }
                }
                proposals = new HashMap<>();
                for (Map.Entry<Integer, Vote> e : best.entrySet()) {
                    proposals.put(e.getKey(), e.getValue().value());
                }
                ballot = phase();
                active = true;
            }
            if (active) {
                proposals.putIfAbsent(next++, command);
            }
        }
    }

    final class Propose extends Round<Accept> {
        @Override
        public void send(Outbox<Accept> out) {
            if (active) {
                out.broadcast(new Accept(ballot, Map.copyOf(proposals)));
            }
        }

        @Override
        public void update(Mailbox<Accept> in) {
            acked = -1;
            if (in.isEmpty()) {
                return;
            }
            Accept m = in.maxBy(Accept::ballot);
            if (m.ballot() < promised) {
                return;
            }
            promised = m.ballot();
            acked = m.ballot();
            for (Map.Entry<Integer, Integer> e : m.decrees().entrySet()) {
                accepted.put(e.getKey(), new Vote(m.ballot(), e.getValue()));
            }
        }
    }

    final class Ack extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(acked);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (active && 2 * in.countOf(ballot) > n()) {
                chosen.putAll(proposals);
            }
            if (promised > ballot) {
                active = false;
            }
        }
    }

    static final class Claims implements Specification<StableLeader> {
        @Override
        public void specify(Spec<StableLeader> spec) {
            spec.property(
                    "agreement",
                    g -> g.forAll(p -> g.forAll(q -> p.chosen.keySet().stream()
                            .allMatch(s ->
                                    !q.chosen.containsKey(s) || p.chosen.get(s).equals(q.chosen.get(s))))));
        }
    }
}
