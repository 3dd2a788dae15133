package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting in which a process starts without an estimate. The code knows that by the stamp -1, and never tests for null. */
public final class EmptyHanded extends CoordinatedProcess<Integer, Integer> {
    record Report(int stamp, Integer estimate) {}

    @Parameter("copies that are read")
    final int r;

    @Parameter("copies that decide")
    final int w;

    Integer wish;
    Integer estimate;
    int stamp = -1;
    boolean invited;
    Integer pick;

    public EmptyHanded(int r, int w) {
        this.r = r;
        this.w = w;
    }

    @Override
    protected void init(Integer v) {
        wish = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Invite(), new Read(), new Write(), new Count());
    }

    final class Invite extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (id().equals(coord())) out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            invited = in.has(coord());
        }
    }

    final class Read extends Round<Report> {
        @Override
        public void send(Outbox<Report> out) {
            if (invited) out.send(coord(), new Report(stamp, estimate));
        }

        @Override
        public void update(Mailbox<Report> in) {
            pick = null;
            if (in.size() < r) return;
            Report newest = in.maxBy(Report::stamp);
            pick = newest.stamp() < 0 ? wish : newest.estimate();
        }
    }

    final class Write extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pick != null) out.broadcast(pick);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            estimate = in.from(coord());
            stamp = phase();
        }
    }

    final class Count extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (stamp == phase()) out.broadcast(estimate);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= w) decide(in.any());
        }
    }

    static final class Claims implements Specification<EmptyHanded> {
        @Override
        public void specify(Spec<EmptyHanded> spec) {
            spec.constrain("reads meet writes", p -> p.r + p.w > p.n() && p.r <= p.n() && p.w <= p.n());
            Consensus.claim(spec, p -> p.wish);
        }
    }
}
