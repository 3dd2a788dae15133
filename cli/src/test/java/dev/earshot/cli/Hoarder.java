package dev.earshot.cli;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Keeps, sends and changes every kind of mutable value, and lets their orders decide. */
public final class Hoarder extends DecidingProcess<List<Integer>, Set<Integer>> {
    private static final Comparator<Pid> LAST_FIRST =
            Comparator.comparingInt(Pid::index).reversed();

    enum Mood {
        CALM,
        BUSY
    }

    @SuppressWarnings("ArrayRecordComponent")
    record News(Set<Integer> seen, List<Integer> log, Integer[] firsts, Map<Mood, Integer> moods, OptionalLong at) {
        News {
            seen = Set.copyOf(seen);
        }
    }

    final class Watch {
        final BitSet heard = new BitSet();
        int missed;

        void note(PidSet senders) {
            senders.forEach(q -> heard.set(q.index()));
            missed += n() - senders.size();
        }
    }

    final HashSet<Integer> seen = new HashSet<>();
    final EnumMap<Mood, Integer> moods = new EnumMap<>(Mood.class);
    final Map<Pid, List<Integer>> logs = new LinkedHashMap<>();
    final Queue<Integer> largest = new PriorityQueue<>((a, b) -> Integer.compare(b, a));
    final Deque<Pid> leaders = new ArrayDeque<>();
    final Watch watch = new Watch();
    SortedSet<Pid> peers;
    Collection<Integer> fixed = Set.of(2, 1);
    List<Integer> log;
    Integer[] firsts;
    OptionalLong at = OptionalLong.empty();

    @Override
    protected void init(List<Integer> input) {
        log = input;
        log.add(9);
        seen.addAll(log);
        peers = new TreeSet<>(LAST_FIRST);
        firsts = new Integer[n()];
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tell());
    }

    final class Tell extends Round<News> {
        @Override
        public void send(Outbox<News> out) {
            out.broadcast(new News(seen, log, firsts, moods, at));
        }

        @Override
        public void update(Mailbox<News> in) {
            watch.note(in.senders());
            for (Pid q : in.senders()) {
                News news = in.from(q);
                seen.addAll(news.seen());
                news.log().add(seen.iterator().next());
                logs.put(q, news.log());
                firsts[q.index()] = news.log().get(0);
                peers.add(q);
                leaders.push(peers.first());
                largest.add(q.index());
                at = OptionalLong.of(largest.element());
            }
            moods.merge(in.isComplete() ? Mood.BUSY : Mood.CALM, 1, Integer::sum);
            if (round() == 5) {
                decide(new TreeSet<>(seen));
            }
        }
    }

    static final class Claims implements Specification<Hoarder> {
        @Override
        public void specify(Spec<Hoarder> spec) {
            spec.invariant(
                    "logs stay", (first, now) -> now.forAll(p -> p.log.equals(first.at(p).log) && p.log.size() <= 3));
            spec.step("sets grow", (before, now) -> now.forAll(p -> p.seen.containsAll(before.at(p).seen)));
        }
    }
}
