package dev.earshot.protocols.reported;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/**
 * Raft whose leader takes the index in a follower's rejection for a match, and commits on it.
 *
 * <p>Report: https://github.com/microsoft/CCF/issues/5325
 */
public final class RejectionAsMatch extends CoordinatedProcess<Integer, Integer> {
    /** The term of the entry before the new one, and the new one's index. */
    record Append(int previousTerm, int index) {}

    record Reply(boolean success, int length) {}

    /** An entry is the term in which it was made. */
    List<Integer> log = new ArrayList<>();

    List<Integer> committed = new ArrayList<>();
    boolean leads;
    boolean asked;
    boolean success;
    final boolean isMended;

    /** With the bug. */
    public RejectionAsMatch() {
        this(false);
    }

    RejectionAsMatch(boolean isMended) {
        this.isMended = isMended;
    }

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Elect(), new Replicate(), new Commit());
    }

    private int termAt(int length) {
        return length == 0 ? 0 : log.get(length - 1);
    }

    final class Elect extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), termAt(log.size()));
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int own = termAt(log.size());
            leads = 2 * in.count(term -> term <= own) > n();
            if (leads) {
                log.add(phase() + 1);
            }
        }
    }

    final class Replicate extends FromCoordinator<Append> {
        @Override
        public void send(Outbox<Append> out) {
            if (leads) {
                out.broadcast(new Append(termAt(log.size() - 1), log.size() - 1));
            }
        }

        @Override
        public void update(Mailbox<Append> in) {
            asked = in.has(coord());
            success = false;
            if (!asked) {
                return;
            }
            Append append = in.from(coord());
            success = append.index() <= log.size() && termAt(append.index()) == append.previousTerm();
            if (success) {
                log = new ArrayList<>(log.subList(0, append.index()));
                log.add(phase() + 1);
            }
        }
    }

    final class Commit extends ToCoordinator<Reply> {
        @Override
        public void send(Outbox<Reply> out) {
            if (asked) {
                out.send(coord(), new Reply(success, log.size()));
            }
        }

        @Override
        public void update(Mailbox<Reply> in) {
            int length = log.size();
            if (2 * in.count(reply -> reply.length() >= length && (reply.success() || !isMended)) > n()) {
                committed = new ArrayList<>(log);
            }
        }
    }

    boolean agreesWith(RejectionAsMatch other) {
        for (int i = 0; i < committed.size(); i++) {
            if (i < other.committed.size() && !committed.get(i).equals(other.committed.get(i))) {
                return false;
            }
        }
        return true;
    }

    static final class Claims implements Specification<RejectionAsMatch> {
        @Override
        public void specify(Spec<RejectionAsMatch> spec) {
            spec.property("state machine safety", g -> g.forAll(p -> g.forAll(q -> p.agreesWith(q))));
        }
    }
}
