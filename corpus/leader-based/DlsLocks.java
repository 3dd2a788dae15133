package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Algorithm 1 of "Consensus in the Presence of Partial Synchrony" (Dwork, Lynch, Stockmeyer 1988), for crashes and
 * omissions. A process may hold locks on several values. Only the owner of a phase decides.
 * Left out: the simulation of rounds; PROPER travels with the lock-release messages only.
 */
public final class DlsLocks extends CoordinatedProcess<Integer, Integer> {
    record Gossip(Map<Integer, Integer> locks, Set<Integer> proper) {}

    @Parameter("faults")
    final int t;

    Integer initial;
    Set<Integer> proper = new HashSet<>();
    /** For each locked value, the phase of the lock. */
    Map<Integer, Integer> locks = new HashMap<>();

    Integer proposed;
    boolean lockedNow;

    public DlsLocks(int t) {
        this.t = t;
    }

    @Override
    protected void init(Integer input) {
        initial = input;
        proper.add(input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Lock(), new Ack(), new Release());
    }

    boolean acceptable(Integer v) {
        return locks.isEmpty() || locks.size() == 1 && locks.containsKey(v);
    }

    final class Report extends Round<Set<Integer>> {
        @Override
        public void send(Outbox<Set<Integer>> out) {
            Set<Integer> list = new HashSet<>();
            for (Integer v : proper) {
                if (acceptable(v)) {
                    list.add(v);
                }
            }
            out.send(coord(), list);
        }

        @Override
        public void update(Mailbox<Set<Integer>> in) {
            proposed = null;
            for (Integer v : proper) {
                if (in.count(list -> list.contains(v)) >= n() - t && (proposed == null || v < proposed)) {
                    proposed = v;
                }
            }
        }
    }

    final class Lock extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposed != null) {
                out.broadcast(proposed);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            lockedNow = in.has(coord());
            if (lockedNow) {
                locks.put(in.from(coord()), phase());
            }
        }
    }

    final class Ack extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (lockedNow) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (proposed != null && in.size() >= t + 1) {
                decide(proposed);
            }
        }
    }

    final class Release extends Round<Gossip> {
        @Override
        public void send(Outbox<Gossip> out) {
            out.broadcast(new Gossip(Map.copyOf(locks), Set.copyOf(proper)));
        }

        @Override
        public void update(Mailbox<Gossip> in) {
            for (Gossip m : in) {
                proper.addAll(m.proper());
            }
            locks.entrySet().removeIf(mine -> in.exists(m -> m.locks().entrySet().stream()
                    .anyMatch(other -> !other.getKey().equals(mine.getKey()) && other.getValue() >= mine.getValue())));
        }
    }

    static final class Claims implements Specification<DlsLocks> {
        @Override
        public void specify(Spec<DlsLocks> spec) {
            spec.constrain("n >= 2t + 1", p -> p.t >= 0 && p.n() >= 2 * p.t + 1);
            Consensus.claim(spec, p -> p.initial);
            spec.reachable("an owner decides", Consensus.someDecided());
        }
    }
}
