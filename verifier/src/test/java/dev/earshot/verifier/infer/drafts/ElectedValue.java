package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import java.util.List;

/** Raft for one entry. Terms, votes and leaders last for several phases. */
public class ElectedValue extends DecidingProcess<Integer, Integer> {
    enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    record Request(int term, int lastTerm, Pid from) {}

    record Append(int term, int value) {}

    int mine;
    int term;
    Pid votedFor;
    Role role = Role.FOLLOWER;
    int logTerm;
    Integer entry;

    /** A process may change its vote within a term. */
    public static final class VotingTwice extends ElectedValue {
        @Override
        boolean mayVote() {
            return true;
        }
    }

    public static <P extends ElectedValue> void claims(Spec<P> spec) {
        spec.property("agreement", Consensus.agreement());
    }

    boolean mayVote() {
        return votedFor == null;
    }

    void follow(int seen) {
        if (seen > term) {
            term = seen;
            votedFor = null;
            role = Role.FOLLOWER;
        }
    }

    @Override
    protected void init(Integer input) {
        mine = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Campaign(), new Elect(), new Replicate(), new Commit());
    }

    final class Campaign extends Round<Request> {
        @Override
        public void send(Outbox<Request> out) {
            if (role == Role.CANDIDATE) {
                out.broadcast(new Request(term, logTerm, id()));
            }
        }

        @Override
        public void update(Mailbox<Request> in) {
            if (in.isEmpty()) {
                return;
            }
            Request request = in.maxBy(Request::term);
            follow(request.term());
            if (request.term() == term && mayVote() && request.lastTerm() >= logTerm) {
                votedFor = request.from();
            }
        }
    }

    final class Elect extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votedFor != null) {
                out.send(votedFor, term);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (role == Role.CANDIDATE && 2 * in.countOf(term) > n()) {
                role = Role.LEADER;
                if (entry == null) {
                    entry = mine;
                }
                logTerm = term;
            }
        }
    }

    final class Replicate extends Round<Append> {
        @Override
        public void send(Outbox<Append> out) {
            if (role == Role.LEADER) {
                out.broadcast(new Append(term, entry));
            }
        }

        @Override
        public void update(Mailbox<Append> in) {
            if (in.isEmpty()) {
                return;
            }
            Append append = in.maxBy(Append::term);
            follow(append.term());
            if (append.term() == term) {
                entry = append.value();
                logTerm = term;
            }
        }
    }

    final class Commit extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(logTerm);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (role == Role.LEADER && 2 * in.countOf(term) > n()) {
                decide(entry);
            }
            if (role != Role.LEADER && coin()) {
                term++;
                role = Role.CANDIDATE;
                votedFor = id();
            }
        }
    }
}
