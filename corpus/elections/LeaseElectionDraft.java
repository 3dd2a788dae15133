import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * Leader election by expiring support of a majority (Fetzer and Cristian, "A Highly Available Local Leader Election
 * Service", 1999). Time is counted in phases, and a promise of support binds for LEASE of them.
 */
public final class LeaseElectionDraft extends RoundProcess<Integer, Integer> {
    static final int LEASE = 3;

    boolean candidate = true;
    Pid supported;
    int supportUntil;
    boolean renewed;
    int leaderUntil;

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Election(), new Support());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    boolean isLeader() {
        return phase() < leaderUntil;
    }

    final class Election extends Round<Pid> {
        @Override
        public void send(Outbox<Pid> out) {
            if (candidate) {
                out.broadcast(id());
            }
        }

        @Override
        public void update(Mailbox<Pid> in) {
            if (phase() >= supportUntil) {
                supported = in.isEmpty() ? null : in.any();
            }
            renewed = supported != null && in.has(supported);
            if (renewed) {
                supportUntil = phase() + LEASE;
            }
        }
    }

    final class Support extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (renewed) {
                out.send(supported, true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.isMajority()) {
                leaderUntil = phase() + LEASE;
            }
            candidate = isLeader() || coin();
        }
    }

    static final class Claims implements Specification<LeaseElectionDraft> {
        @Override
        public void specify(Spec<LeaseElectionDraft> spec) {
            spec.property("one leader at a time", g -> g.forAll(p -> g.forAll(q ->
                    !p.isLeader() || !q.isLeader() || p.id().equals(q.id()))));
        }
    }
}
