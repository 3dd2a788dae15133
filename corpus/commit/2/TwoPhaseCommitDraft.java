import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Two-phase commit (Gray, "Notes on Data Base Operating Systems", 1978), with the cooperative termination protocol of
 * Bernstein, Hadzilacos and Goodman (1987). Process 0 is the transaction manager.
 */
public final class TwoPhaseCommitDraft extends DecidingProcess<Boolean, TwoPhaseCommitDraft.Outcome> {
    public enum Outcome { COMMIT, ABORT }

    boolean willing;

    @Override
    protected void init(Boolean input) {
        willing = input;
    }

    Pid manager() {
        return Pid.of(0);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Announce(), new AskPeers());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.send(manager(), willing);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (decided()) {
                return;
            }
            if (!willing) {
                decide(Outcome.ABORT);
            } else if (id().equals(manager())) {
                decide(in.countOf(true) == n() ? Outcome.COMMIT : Outcome.ABORT);
            }
        }
    }

    final class Announce extends Round<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (id().equals(manager()) && decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (!decided() && in.has(manager())) {
                decide(in.from(manager()));
            }
        }
    }

    final class AskPeers extends Round<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (!decided() && !in.isEmpty()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<TwoPhaseCommitDraft> {
        @Override
        public void specify(Spec<TwoPhaseCommitDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit only if all voted yes",
                    g -> g.none(p -> p.decided(Outcome.COMMIT)) || g.forAll(p -> p.willing));
            spec.reachable("a commit", g -> g.exists(p -> p.decided(Outcome.COMMIT)));
        }
    }
}
