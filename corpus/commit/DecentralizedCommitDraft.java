import dev.earshot.specs.*;
import java.util.List;

/**
 * Decentralized quorum-based commit (Skeen, "A Quorum-Based Commit Protocol", 1982), with a commit quorum and an
 * abort quorum that together exceed n. A site that has prepared for one outcome never prepares for the other.
 */
public final class DecentralizedCommitDraft extends DecidingProcess<Boolean, Boolean> {
    enum State { WAITING, PREPARED_TO_COMMIT, PREPARED_TO_ABORT, COMMITTED, ABORTED }

    @Parameter("commitQuorum")
    final int commitQuorum;

    public DecentralizedCommitDraft(int commitQuorum) {
        this.commitQuorum = commitQuorum;
    }

    boolean yes;
    State state = State.WAITING;

    int abortQuorum() {
        return n() - commitQuorum + 1;
    }

    @Override
    protected void init(Boolean input) {
        yes = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Votes());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Terminate());
    }

    private void finish(boolean commit) {
        state = commit ? State.COMMITTED : State.ABORTED;
        decide(commit);
    }

    final class Votes extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(yes);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!yes || in.countOf(false) > 0) {
                finish(false);
            } else if (in.isComplete()) {
                state = State.PREPARED_TO_COMMIT;
            }
        }
    }

    final class Terminate extends Round<State> {
        @Override
        public void send(Outbox<State> out) {
            out.broadcast(state);
        }

        @Override
        public void update(Mailbox<State> in) {
            if (decided()) {
                return;
            }
            int toCommit = in.countOf(State.PREPARED_TO_COMMIT);
            int toAbort = in.countOf(State.PREPARED_TO_ABORT);
            int waiting = in.countOf(State.WAITING);
            if (in.exists(s -> s == State.COMMITTED) || toCommit >= commitQuorum) {
                finish(true);
            } else if (in.exists(s -> s == State.ABORTED) || toAbort >= abortQuorum()) {
                finish(false);
            } else if (state == State.WAITING) {
                if (toCommit > 0 && toCommit + waiting >= commitQuorum) {
                    state = State.PREPARED_TO_COMMIT;
                } else if (toAbort + waiting >= abortQuorum()) {
                    state = State.PREPARED_TO_ABORT;
                }
            }
        }
    }

    static final class Claims implements Specification<DecentralizedCommitDraft> {
        @Override
        public void specify(Spec<DecentralizedCommitDraft> spec) {
            spec.constrain("a proper quorum", p -> 1 <= p.commitQuorum && p.commitQuorum <= p.n());
            spec.property("atomicity", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit validity", g -> g.forAll(p -> !p.decided(true) || g.forAll(q -> q.yes)));
        }
    }
}
