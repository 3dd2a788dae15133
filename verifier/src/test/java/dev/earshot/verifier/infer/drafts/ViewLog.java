package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Viewstamped Replication with a view for each phase. The primary adopts the newest log of a majority, and appends to it. */
public final class ViewLog extends CoordinatedProcess<Integer, Integer> {
    record Report(int view, List<Integer> log) {}

    int input;
    int view;
    List<Integer> log = List.of();
    List<Integer> committed = List.of();
    List<Integer> proposal = List.of();
    boolean leads;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new ViewChange(), new Prepare(), new Commit());
    }

    final class ViewChange extends ToCoordinator<Report> {
        @Override
        public void send(Outbox<Report> out) {
            out.send(coord(), new Report(view, log));
        }

        @Override
        public void update(Mailbox<Report> in) {
            leads = in.isMajority();
            if (leads) {
                List<Integer> longer = new ArrayList<>(in.maxBy(Report::view).log());
                longer.add(input);
                proposal = List.copyOf(longer);
            }
        }
    }

    final class Prepare extends FromCoordinator<List<Integer>> {
        @Override
        public void send(Outbox<List<Integer>> out) {
            if (leads) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<List<Integer>> in) {
            if (in.has(coord())) {
                log = in.from(coord());
                view = phase() + 1;
            }
        }
    }

    final class Commit extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (view == phase() + 1) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (view == phase() + 1 && in.isMajority()) {
                committed = log;
            }
        }
    }

    boolean agreesWith(ViewLog other) {
        return IntStream.range(0, committed.size())
                .allMatch(i -> i >= other.committed.size() || committed.get(i).equals(other.committed.get(i)));
    }

    static final class Claims implements Specification<ViewLog> {
        @Override
        public void specify(Spec<ViewLog> spec) {
            spec.property("committed entries agree", g -> g.forAll(p -> g.forAll(p::agreesWith)));
        }
    }
}
