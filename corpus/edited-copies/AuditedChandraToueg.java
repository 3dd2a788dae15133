package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copied from ChandraToueg. Each process keeps a list of the proposals that it adopted, and the coordinator prefers
 * its own value unless it hears a more recent one.
 */
public final class AuditedChandraToueg<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    V x;
    int ts;
    List<Stamped<V>> history = new ArrayList<>();
    Optional<V> vote = Optional.empty();

    /** Whether the coordinator is collecting values: whether the round is the first of a phase. */
    boolean collecting() {
        return round() == 3 * phase();
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Decide());
    }

    /** All tell the coordinator what they hold; it picks a most recent value. */
    final class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord()) {
                Stamped<V> latest = in.maxBy(Stamped::ts);
                vote = Optional.of(latest.ts() > ts ? latest.x() : x);
            }
        }
    }

    /** The coordinator proposes its vote; who hears it adopts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            vote.ifPresent(out::broadcast);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
                history.add(new Stamped<>(x, ts));
            }
        }
    }

    /** Who adopted it says so to all; who hears a majority say so decides. The phase ends for everybody. */
    final class Decide extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            vote = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<AuditedChandraToueg<V>> {
        @Override
        public void specify(Spec<AuditedChandraToueg<V>> spec) {
            spec.assume(PerRound.coordinatorHearsMajority(p -> p.coord())).in(AuditedChandraToueg.Collect.class);
            spec.enforce(
                    "a majority is heard of in the first round", (p, heard) -> !p.collecting() || 2 * heard > p.n());

            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());

            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(AuditedChandraToueg.Decide.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(AuditedChandraToueg.Decide.class);
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.vote.isPresent()))
                    .after(AuditedChandraToueg.Decide.class);
        }
    }
}
