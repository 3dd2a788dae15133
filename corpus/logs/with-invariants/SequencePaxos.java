package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sequence Paxos, the log replication of Omni-Paxos.
 *
 * <p>Source: H. Ng, S. Haridi, P. Carbone, "Omni-Paxos: breaking the barriers of partial connectivity", EuroSys 2023.
 *
 * <p>Left out: ballot leader election (a server that hears no leader may campaign), reconfiguration, recovery, and the
 * sending of suffixes (messages carry the whole log). A leader appends its input once in each phase.
 */
public final class SequencePaxos extends RoundProcess<Integer, Integer> {
    record Ballot(int number, int pid) {
        boolean atLeast(Ballot other) {
            return number > other.number || (number == other.number && pid >= other.pid);
        }
    }

    record Promise(Ballot ballot, Ballot acceptedRound, List<Integer> log) {}

    record Sync(Ballot ballot, List<Integer> log) {}

    record Index(Ballot ballot, int index) {}

    Integer command;
    List<Integer> log = new ArrayList<>();
    Ballot promised = new Ballot(0, 0);
    Ballot acceptedRound = new Ballot(0, 0);
    int decidedIdx;
    boolean preparing;
    boolean answering;
    boolean leading;

    @Override
    protected void init(Integer input) {
        command = input;
        if (id().index() == 0) {
            campaign();
        }
    }

    private void campaign() {
        promised = new Ballot(promised.number() + 1, id().index());
        preparing = true;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promises(), new Accept(), new Accepted(), new Decide());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Prepare extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            if (preparing) {
                out.broadcast(promised);
            }
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            answering = false;
            if (in.isEmpty()) {
                return;
            }
            Ballot highest = in.maxBy(Ballot::number, Ballot::pid);
            if (highest.atLeast(promised)) {
                if (!highest.equals(promised)) {
                    preparing = false;
                    leading = false;
                }
                promised = highest;
                answering = true;
            }
        }
    }

    final class Promises extends Round<Promise> {
        @Override
        public void send(Outbox<Promise> out) {
            if (answering) {
                out.send(Pid.of(promised.pid()), new Promise(promised, acceptedRound, List.copyOf(log)));
            }
        }

        @Override
        public void update(Mailbox<Promise> in) {
            Mailbox<Promise> mine = in.where(m -> m.ballot().equals(promised));
            if (preparing && mine.isMajority()) {
                Ballot top = mine.maxBy(m -> m.acceptedRound().number(), m -> m.acceptedRound().pid()).acceptedRound();
                log = new ArrayList<>(mine.where(m -> m.acceptedRound().equals(top)).maxBy(m -> m.log().size()).log());
                acceptedRound = promised;
                leading = true;
            }
            preparing = false;
            if (leading) {
                log.add(command);
            }
        }
    }

    final class Accept extends Round<Sync> {
        @Override
        public void send(Outbox<Sync> out) {
            if (leading) {
                out.broadcast(new Sync(promised, List.copyOf(log)));
            }
        }

        @Override
        public void update(Mailbox<Sync> in) {
            if (in.exists(m -> m.ballot().equals(promised))) {
                log = new ArrayList<>(in.any(m -> m.ballot().equals(promised)).log());
                acceptedRound = promised;
            }
        }
    }

    final class Accepted extends Round<Index> {
        @Override
        public void send(Outbox<Index> out) {
            if (acceptedRound.equals(promised)) {
                out.send(Pid.of(promised.pid()), new Index(promised, log.size()));
            }
        }

        @Override
        public void update(Mailbox<Index> in) {
            if (leading && 2 * in.count(m -> m.ballot().equals(promised) && m.index() >= log.size()) > n()) {
                decidedIdx = log.size();
            }
        }
    }

    final class Decide extends Round<Index> {
        @Override
        public void send(Outbox<Index> out) {
            if (leading) {
                out.broadcast(new Index(promised, decidedIdx));
            }
        }

        @Override
        public void update(Mailbox<Index> in) {
            if (in.exists(m -> m.ballot().equals(promised))) {
                int index = in.any(m -> m.ballot().equals(promised)).index();
                if (acceptedRound.equals(promised) && index <= log.size()) {
                    decidedIdx = Math.max(decidedIdx, index);
                }
            } else if (!leading && coin()) {
                campaign();
            }
        }
    }

    static final class Claims implements Specification<SequencePaxos> {
        @Override
        public void specify(Spec<SequencePaxos> spec) {
            spec.property("SC1 validity", g -> g.forAll(p ->
                    IntStream.range(0, p.decidedIdx).allMatch(i -> {
                        Integer entry = p.log.get(i);
                        return g.exists(q -> q.command.equals(entry));
                    })));
            spec.property("SC2 uniform agreement", g -> g.forAll(p -> g.forAll(q ->
                    IntStream.range(0, Math.min(p.decidedIdx, q.decidedIdx))
                            .allMatch(i -> p.log.get(i).equals(q.log.get(i))))));
            spec.step("SC3 integrity", (before, after) -> before.forAll(p -> p.decidedIdx <= after.at(p).decidedIdx
                    && IntStream.range(0, p.decidedIdx).allMatch(i -> p.log.get(i).equals(after.at(p).log.get(i)))));
            spec.reachable("two entries are decided", g -> g.exists(p -> p.decidedIdx >= 2));

            // the key lemmas of the proof
            spec.invariant("a decided sequence is in every log as recent as those of a majority", g -> g.forAll(p -> p.decidedIdx == 0
                            || 2 * g.count(q -> g.forAll(r -> isBehind(r, q) || hasDecidedOf(r, p))) > g.n()))
                    .after(Decide.class);
            spec.invariant("logs of one round are prefixes of each other", g -> g.forAll(p -> g.forAll(q ->
                            !p.acceptedRound.equals(q.acceptedRound) || p.log.size() > q.log.size()
                                    || IntStream.range(0, p.log.size()).allMatch(i -> p.log.get(i).equals(q.log.get(i))))))
                    .after(Decide.class);
        }

        static boolean isBehind(SequencePaxos r, SequencePaxos q) {
            return !r.acceptedRound.atLeast(q.acceptedRound)
                    || (r.acceptedRound.equals(q.acceptedRound) && r.log.size() < q.log.size());
        }

        static boolean hasDecidedOf(SequencePaxos r, SequencePaxos p) {
            return p.decidedIdx <= p.log.size() && p.decidedIdx <= r.log.size()
                    && IntStream.range(0, p.decidedIdx).allMatch(i -> p.log.get(i).equals(r.log.get(i)));
        }
    }
}
