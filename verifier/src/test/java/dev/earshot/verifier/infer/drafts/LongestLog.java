package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A primary adopts the longest log of the newest view, installs it, and then appends a request in a round of its own. */
public class LongestLog extends CoordinatedProcess<Integer, Integer> {
    record Report(int view, List<Integer> log) {}

    int request;
    int view = -1;
    List<Integer> log = new ArrayList<>();
    int committed;
    boolean leads;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new ViewChange(), new StartView(), new Prepare(), new Commit());
    }

    int breakTie(Report report) {
        return report.log().size();
    }

    final class ViewChange extends ToCoordinator<Report> {
        @Override
        public void send(Outbox<Report> out) {
            out.send(coord(), new Report(view, List.copyOf(log)));
        }

        @Override
        public void update(Mailbox<Report> in) {
            leads = in.isMajority();
            if (leads) {
                Report best = in.stream()
                        .max(Comparator.comparingInt(Report::view).thenComparingInt(m -> breakTie(m)))
                        .orElseThrow();
                log = new ArrayList<>(best.log());
                view = phase();
            }
        }
    }

    final class StartView extends FromCoordinator<List<Integer>> {
        @Override
        public void send(Outbox<List<Integer>> out) {
            if (leads) {
                out.broadcast(List.copyOf(log));
            }
        }

        @Override
        public void update(Mailbox<List<Integer>> in) {
            if (in.has(coord())) {
                log = new ArrayList<>(in.from(coord()));
                view = phase();
            }
        }
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (leads) {
                out.broadcast(request);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (view == phase() && in.has(coord())) {
                log.add(in.from(coord()));
            }
        }
    }

    final class Commit extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (view == phase()) {
                out.send(coord(), log.size());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (leads && 2 * in.countOf(log.size()) > n()) {
                committed = log.size();
            }
        }
    }

    static <P extends LongestLog> void claim(Spec<P> spec) {
        spec.property(
                "committed entries agree",
                g -> g.forAll(p -> g.forAll(q -> IntStream.range(0, p.log.size())
                        .allMatch(i -> i >= p.committed
                                || i >= q.committed
                                || (i < q.log.size() && p.log.get(i).equals(q.log.get(i)))))));
    }

    static final class Claims implements Specification<LongestLog> {
        @Override
        public void specify(Spec<LongestLog> spec) {
            claim(spec);
        }
    }

    /** The primary adopts the shortest log of the newest view. */
    public static final class Shortest extends LongestLog {
        @Override
        int breakTie(Report report) {
            return -report.log().size();
        }

        static final class Claims implements Specification<Shortest> {
            @Override
            public void specify(Spec<Shortest> spec) {
                spec.leaveOut(LongestLog.Claims.class);
                claim(spec);
            }
        }
    }
}
