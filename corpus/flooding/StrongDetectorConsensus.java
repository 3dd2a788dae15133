package fresh;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Consensus with a strong failure detector S, for any number of crashes.
 *
 * <p>Source: T. D. Chandra, S. Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996,
 * section 6.1.
 *
 * <p>Left out: the detector itself, and termination. To suspect a process is not to hear of it. Weak accuracy says that
 * one process, which the algorithm does not know, is always heard by all.
 */
public final class StrongDetectorConsensus extends DecidingProcess<Integer, Integer> {
    @Parameter("the process that is never suspected; only the claims read it")
    final int trusted;

    Integer proposal;
    Map<Pid, Integer> vector = new HashMap<>();
    Map<Pid, Integer> delta = new HashMap<>();
    int r = 1;

    public StrongDetectorConsensus(int trusted) {
        this.trusted = trusted;
    }

    @Override
    protected void init(Integer input) {
        proposal = input;
        vector.put(id(), input);
        delta.put(id(), input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Map<Pid, Integer>> {
        @Override
        public void send(Outbox<Map<Pid, Integer>> out) {
            if (r < n()) {
                out.broadcast(Map.copyOf(delta));
            } else if (r == n()) {
                out.broadcast(Map.copyOf(vector));
            }
        }

        @Override
        public void update(Mailbox<Map<Pid, Integer>> in) {
            if (r < n()) {
                delta = new HashMap<>();
                for (Pid k : PidSet.all(n())) {
                    if (!vector.containsKey(k) && in.exists(m -> m.containsKey(k))) {
                        Integer value = in.any(m -> m.containsKey(k)).get(k);
                        vector.put(k, value);
                        delta.put(k, value);
                    }
                }
                r++;
            } else if (r == n()) {
                for (Pid k : PidSet.all(n())) {
                    if (in.exists(m -> !m.containsKey(k))) {
                        vector.remove(k);
                    }
                }
                for (Pid k : PidSet.all(n())) {
                    if (vector.containsKey(k)) {
                        decide(vector.get(k));
                        break;
                    }
                }
                r++;
            }
        }
    }

    static final class Claims implements Specification<StrongDetectorConsensus> {
        @Override
        public void specify(Spec<StrongDetectorConsensus> spec) {
            spec.constrain("trusted is a process", p -> 0 <= p.trusted && p.trusted < p.n());
            spec.assume("weak accuracy", g -> g.forAll(c -> c.id().index() != c.trusted || g.forAll(p -> g.heard(p, c))));
            Consensus.claim(spec, p -> p.proposal);
            spec.reachable("all decide", Consensus.allDecided());
        }
    }
}
