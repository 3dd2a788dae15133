package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.wire.BarMessage;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.specs.PidSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The histories of a member's groups. Group 0 asks its peers for missed results all the time. The others ask only in
 * a new incarnation, or if the {@link PeerSurvey} shows that they are behind, and a few at a time.
 */
public final class GroupHistories {
    private static final int MOST_LEARNING = 8;

    private final IntFunction<MemberMachine<?>> machines;
    private final int retained;
    private final Function<InstanceHistory, DecisionCatchUp> newCatchUp;
    private final NavigableMap<Integer, InstanceHistory> histories = new TreeMap<>();
    private final Map<Integer, DecisionCatchUp> catchUps = new HashMap<>();
    private final InstanceHistory first;

    /** The groups above 0 that are learning, and those with a message for their next tick. */
    private final SortedSet<Integer> learning = new TreeSet<>();

    private final SortedSet<Integer> addressed = new TreeSet<>();

    /** The groups that fetch what a peer has heard of, and those that have missed some result for good. */
    private final SortedSet<Integer> behind = new TreeSet<>();

    private final SortedSet<Integer> withDoubts = new TreeSet<>();
    private long changesOfDoubts;
    private final PeerSurvey survey;

    /** Whether it has fetched, once since its start, what each peer had. */
    private boolean hasCaughtUp;

    /** Covers what each group has heard of, in few enough runs for a hello. */
    private final InstanceSet heard = new InstanceSet();

    private InstanceBar bar = new InstanceBar();

    /** @param retained how many results a group has in memory */
    public GroupHistories(
            PidSet peers,
            int groups,
            PeerPort port,
            IntFunction<MemberMachine<?>> machines,
            int retained,
            Function<InstanceHistory, DecisionCatchUp> newCatchUp) {
        this.survey = new PeerSurvey(peers, groups > 1, port);
        this.machines = machines;
        this.retained = retained;
        this.newCatchUp = newCatchUp;
        this.first = new InstanceHistory(0, () -> machines.apply(0), retained);
        histories.put(0, first);
    }

    public InstanceHistory of(int group) {
        return group == 0 ? first : histories.computeIfAbsent(group, this::newHistory);
    }

    private InstanceHistory newHistory(int group) {
        InstanceHistory history = new InstanceHistory(group, () -> machines.apply(group), retained);
        history.bar(bar.of(group));
        return history;
    }

    private DecisionCatchUp catchUp(int group) {
        return catchUps.computeIfAbsent(group, any -> newCatchUp.apply(of(group)));
    }

    /**
     * Bars the instances, and begins to learn their results. Call this once.
     *
     * @param cover numbers that cover the bar of each group
     */
    public void admit(InstanceBar barred, InstanceSet cover) {
        bar = barred;
        heard.addAll(cover);
        histories.forEach((group, history) -> history.bar(barred.of(group)));
        learnBarred(0);
        barred.groups().forEach(this::learnBarred);
    }

    /** Takes up what the journal has of the group, and goes on learning. */
    public void recover(int group, Recovered kept) {
        InstanceSet used = InstanceSet.exact();
        kept.used().forEachRange((first, last) -> {
            heard.add(first, last);
            of(group).heardOf(first, last);
            used.add(first, last);
        });
        // the journal counts old gaps as used, but while nothing is evicted each learned instance has its result
        InstanceSet unlearned = InstanceSet.exact();
        InstanceSet barred = of(group).barred;
        ResultStore past = machines.apply(group).pastResults();
        if (!past.isFull() && barred.runs() > 0) {
            InstanceSet held = heldUpTo(barred.highest(), past);
            kept.live().keySet().forEach(instance -> held.add(instance, instance));
            unlearned = barred.without(held);
        }
        of(group).known.addAll(used.without(unlearned));
        learnBarred(group);
    }

    /** The instances with results, and those that the user has given up. */
    private InstanceSet heldUpTo(long last, ResultStore past) {
        InstanceSet held = InstanceSet.exact(1, past.givenUpTo());
        for (long first = past.next(1).orElse(Long.MAX_VALUE); first <= last; ) {
            long missing = past.nextMissing(first);
            held.add(first, missing - 1);
            if (held.runs() > 2 * InstanceBar.MOST_RUNS + retained) {
                // results are learned in the order of their numbers, so none is missing below
                held.coarsen(InstanceBar.MOST_RUNS + retained);
            }
            first = past.next(missing).orElse(Long.MAX_VALUE);
        }
        return held;
    }

    /** The member is to learn the results of the group's barred instances. */
    private void learnBarred(int group) {
        InstanceHistory history = of(group);
        history.learning = history.barred.runs() > 0;
        if (history.learning && group > 0) {
            learning.add(group);
        }
    }

    /** Whether it is fetching, after its start, the results that it has missed. */
    public boolean isCatchingUp(PidSet suspected) {
        return !hasCaughtUp && (!behind.isEmpty() || survey.awaitsPeer(suspected));
    }

    SortedSet<Integer> groupsWithDoubts() {
        return withDoubts;
    }

    long changesOfDoubts() {
        return changesOfDoubts;
    }

    /** Whether a peer may still be able to tell the result of a barred instance of some group. */
    public boolean isLearning() {
        return first.learning || !learning.isEmpty();
    }

    /** These instances have started here, or their results were learned. */
    public void started(int group, long from, long to) {
        heard.add(from, to);
        of(group).started(from, to);
    }

    /** A peer's message has named the instance. */
    public void named(InstanceHistory history, long instance) {
        heard.add(instance, instance);
        history.heardOf(instance, instance);
    }

    /** Numbers that cover the instances of all groups that have started here, are barred, or were named. */
    public InstanceSet heard() {
        return heard;
    }

    /** The instances that it has heard of, in as many groups from this one on as fit in a frame. */
    public BarMessage.Page page(long incarnation, int firstGroup) {
        InstanceBar page = new InstanceBar();
        page.addEverywhere(bar.everywhere());
        int room = InstanceBar.MOST_RUNS + 1;
        for (InstanceHistory history : histories.tailMap(firstGroup).values()) {
            // the number of a group counts as a run
            room -= history.heard.runs() + 1;
            if (room < 0) {
                return new BarMessage.Page(incarnation, firstGroup, history.group, page);
            }
            page.add(history.group, history.heard);
        }
        return new BarMessage.Page(incarnation, firstGroup, 0, page);
    }

    /** A peer names the instances that it has heard of. */
    public void receive(int from, BarMessage.Page page) {
        survey.received(from, page);
        for (int group : page.heard().groups()) {
            InstanceSet lacking =
                    page.heard().of(group).and(of(group).missing()).without(of(group).barred);
            if (lacking.runs() > 0) {
                catchUp(group).fetch(lacking);
                behind.add(group);
            }
        }
    }

    public void receive(int from, CatchUpMessage message) {
        if (message instanceof CatchUpMessage.InGroup wrapped) {
            addressed.add(wrapped.group());
            catchUp(wrapped.group()).receive(from, wrapped.message());
        } else {
            catchUp(0).receive(from, message);
        }
    }

    /** Call this after the proposals of a turn, so that learned instances take no place from them. */
    public void tick(PidSet suspected, long now) {
        tick(0, suspected, now);
        if (!addressed.isEmpty() || !learning.isEmpty() || !behind.isEmpty()) {
            addressed.forEach(group -> tick(group, suspected, now));
            addressed.clear();
            tickSome(learning, group -> of(group).learning, suspected, now);
            tickSome(behind, group -> catchUp(group).isFetching(), suspected, now);
        }
        if (behind.isEmpty()) {
            hasCaughtUp |= survey.isComplete();
            survey.request(now);
        }
    }

    private void tickSome(SortedSet<Integer> groups, IntPredicate stays, PidSet suspected, long now) {
        int places = MOST_LEARNING;
        for (Iterator<Integer> all = groups.iterator(); places > 0 && all.hasNext(); ) {
            int group = all.next();
            tick(group, suspected, now);
            if (stays.test(group)) {
                places--;
            } else {
                all.remove();
            }
        }
    }

    private void tick(int group, PidSet suspected, long now) {
        catchUp(group).tick(suspected, now);
        if (of(group).takeNewDoubt()) {
            withDoubts.add(group);
            changesOfDoubts++;
        }
    }
}
