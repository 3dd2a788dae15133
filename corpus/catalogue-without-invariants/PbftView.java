package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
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
import java.util.Optional;

/**
 * One view of PBFT for one request: the primary proposes, a process is prepared once a quorum echoes what it was proposed, and decides
 * once a quorum is prepared for that. Two quorums of more than (n + f)/2 share an honest process.
 *
 * <p>Safe under any heard-of sets while at most f senders lie in a round, the primary perhaps among them. Live if in the first phase
 * all hear the primary unaltered, and then n - f twice. There is no change of view, so it blocks otherwise.
 *
 * <p>Source: M. Castro, B. Liskov, "Practical Byzantine fault tolerance", OSDI 1999, section 4.2. A process that has nothing to echo
 * sends an empty message, which a liar may fill. Requests are not signed, so a primary that lies can have any value decided.
 *
 * @param <V> the requests
 */
public final class PbftView<V> extends CoordinatedProcess<V, V> {
    @Parameter("how many processes may lie, 0 <= 3f < n")
    final int f;

    V request;
    Optional<V> proposal = Optional.empty();
    boolean prepared;

    /** Tolerates f liars. */
    public PbftView(int f) {
        this.f = f;
    }

    /** The primary of the view. */
    @Override
    public Pid coord() {
        return rotating(0);
    }

    @Override
    protected void init(V input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new PrePrepare(), new Prepare(), new Commit());
    }

    private boolean isBacked(Mailbox<Optional<V>> in) {
        return proposal.isPresent()
                && 2 * in.count(m -> m.isPresent() && m.get().equals(proposal.get())) > n() + f;
    }

    /** The primary proposes its request, once. */
    final class PrePrepare extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord()) {
                out.broadcast(request);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (phase() == 0 && in.has(coord())) {
                proposal = Optional.of(in.from(coord()));
            }
        }
    }

    /** All echo what they were proposed, once. */
    final class Prepare extends Round<Optional<V>> {
        @Override
        public void send(Outbox<Optional<V>> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Optional<V>> in) {
            if (phase() == 0) {
                prepared = isBacked(in);
            }
        }
    }

    /** The prepared say so in every phase. */
    final class Commit extends Round<Optional<V>> {
        @Override
        public void send(Outbox<Optional<V>> out) {
            out.broadcast(prepared ? proposal : Optional.empty());
        }

        @Override
        public void update(Mailbox<Optional<V>> in) {
            if (prepared && isBacked(in)) {
                decide(proposal.get());
            }
        }
    }

    static final class Claims<V> implements Specification<PbftView<V>> {
        @Override
        public void specify(Spec<PbftView<V>> spec) {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.assume(ValueFaults.atMostLiars(p -> p.f));
            spec.step(
                    "what an honest primary proposes is its request",
                    (before, after) -> after.forAll(p -> p.proposal.equals(before.at(p).proposal)
                            || !after.alive(after.at(p.coord()))
                            || p.proposal.equals(Optional.of(after.at(p.coord()).request))));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
