package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Two-phase commit with cooperative termination. Source: Bernstein, Hadzilacos and Goodman,
 * "Concurrency Control and Recovery in Database Systems", 1987, chapter 7.
 */
public final class CooperativeCommit extends CoordinatedProcess<Boolean, Boolean> {
    boolean willing;

    @Override
    protected void init(Boolean input) {
        willing = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Votes(), new Outcome());
    }

    final class Votes extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (phase() == 0) {
                out.send(coord(), willing);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!willing) {
                decide(false);
            } else if (phase() == 0 && id().equals(coord())) {
                decide(in.countOf(true) == n());
            }
        }
    }

    final class Outcome extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!decided() && !in.isEmpty()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<CooperativeCommit> {
        @Override
        public void specify(Spec<CooperativeCommit> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit needs all votes", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.willing));
            spec.reachable("a commit", g -> g.exists(p -> p.decided(true)));
        }
    }
}
