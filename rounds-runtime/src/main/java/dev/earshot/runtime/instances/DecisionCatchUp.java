package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Learns the results that a member has missed in one group, and finds the instances that its peers have lost. Questions
 * and answers follow from the journals alone, so no restart or lost frame hides an instance.
 *
 * <p>A member has instances 1 to 10, and asks about all others. Its peers have decided up to 100, and retain the last
 * 64 results. It learns 37 to 100, and its {@link InstanceHistory} has 11 to 36 as lost.
 *
 * <p>A new incarnation asks in the same way, also about the instances from which it is barred. It is learning until all
 * peers have answered that they hold none of those that it lacks.
 */
public final class DecisionCatchUp {
    private static final long SECOND = 1_000_000_000;
    private static final long ANSWER_PATIENCE = 5 * SECOND;
    private static final long STALLED = 10 * SECOND;
    private static final int MOST_RESULTS = 256;
    private static final int MOST_ANSWERED_RUNS = 4096;
    private static final int MOST_UNASKED_RUNS = 2048;

    /** Learning ends if all peers have answered without a change for so long, since an instance may never be decided. */
    private static final long FRUITLESS = 30 * SECOND;

    private record Received(int from, CatchUpMessage part) {}

    /** @param held covers the instances whose results the asker may still get here */
    private record Page(InstanceSet held, boolean hasResults) {}

    private final PidSet peers;
    private final boolean tells;
    private final BooleanSupplier needsMajority;
    private final InstanceHistory history;
    private final OpenInstances<?> undecided;
    private final PeerPort host;
    private final List<Received> received = new ArrayList<>();
    private final Map<Integer, CatchUpMessage.Answer> answers = new TreeMap<>();

    /** When each peer that owes an answer was asked, or has last sent a result. */
    private final Map<Integer, Long> answering = new TreeMap<>();

    /** The instances that had ended here at the last sample, and at the one before. */
    private InstanceSet endedLately = InstanceSet.exact();

    private InstanceSet endedLongAgo = InstanceSet.exact();
    private long nextSample = Long.MIN_VALUE;
    private final AscendingResults pages = new AscendingResults();

    /** What a peer has heard of and the member lacks, as long as the peers send results up to there. */
    private InstanceSet owed = InstanceSet.exact();

    private boolean getsOwed;
    private long nextQuestion = Long.MIN_VALUE;
    private long waitingSince;
    private int runsAsked;
    private int learned;

    /** How many results the question before has brought, if this one has followed it at once; else 0. */
    private int learnedBefore;

    /** The barred instances that peers held at their last answers, and since when they have said so. */
    private InstanceSet awaited = InstanceSet.exact();

    private long awaitedSince;

    /**
     * @param tells whether the result of one process stands for all
     * @param needsMajority false if each side of a partition may go on deciding
     */
    public DecisionCatchUp(
            PidSet peers,
            boolean tells,
            BooleanSupplier needsMajority,
            InstanceHistory history,
            OpenInstances<?> undecided,
            PeerPort host) {
        this.peers = peers;
        this.tells = tells;
        this.needsMajority = needsMajority;
        this.history = history;
        this.undecided = undecided;
        this.host = host;
    }

    /** Asks at once, and again until the peers have no further result of these instances. */
    void fetch(InstanceSet lacking) {
        owed.addAll(lacking);
        getsOwed = true;
        nextQuestion = Long.MIN_VALUE;
    }

    boolean isFetching() {
        return owed.runs() > 0;
    }

    public void receive(int from, CatchUpMessage part) {
        received.add(new Received(from, part));
    }

    /** Call this after the proposals of a turn, so that learned instances take no place from them. */
    public void tick(PidSet suspected, long now) {
        Map<Integer, InstanceSet> questions = new TreeMap<>();
        boolean answered = false;
        for (Received it : received) {
            if (it.part() instanceof CatchUpMessage.Question question) {
                questions.put(it.from(), question.missing());
            } else if (it.part() instanceof CatchUpMessage.Answer answer) {
                waitingSince = answers.isEmpty() ? now : waitingSince;
                answers.put(it.from(), answer);
                answering.remove(it.from());
                answered = true;
            } else if (it.part() instanceof CatchUpMessage.Result result && tells && result.value() != null) {
                answering.put(it.from(), now);
                getsOwed |= result.instance() <= owed.highest();
                waitingSince = answers.containsKey(it.from()) ? waitingSince : now;
                if (history.learning) {
                    pages.add(it.from(), result.instance(), result.value());
                } else {
                    learn(it.from(), result.instance(), result.value());
                }
            }
        }
        received.clear();
        questions.forEach((from, missing) -> answer(from, missing, now));
        boolean due = now >= nextQuestion
                || (answered && hasLearnedFullPage())
                || history.known.runs() - runsAsked > MOST_UNASKED_RUNS;
        if (due) {
            ask(now);
        }
        if (peers.isEmpty() ? due : !answers.isEmpty() && !awaitsAnswer(suspected, now)) {
            boolean mayHaveMore = learnPages();
            settle(now);
            owed = getsOwed ? owed.and(history.missing()) : InstanceSet.exact();
            getsOwed = false;
            if (mayHaveMore || isFetching()) {
                ask(now);
            }
        }
    }

    /** A page of large results is short. It is taken for a full one as long as the pages do not shrink. */
    private boolean hasLearnedFullPage() {
        return learned >= MOST_RESULTS || (learned > 1 && 2 * learned > learnedBefore);
    }

    private void learn(int from, long instance, Object result) {
        if (!history.isKnown(instance)) {
            learned++;
            host.learn(from, new InstanceId(history.group, instance), result);
        }
    }

    /** Learns what the peers have sent with their answers, and returns whether more barred results may follow. */
    private boolean learnPages() {
        SortedMap<Long, AscendingResults.Told> results = pages.take();
        results.forEach((instance, told) -> learn(told.from(), instance, told.value()));
        return results.keySet().stream().anyMatch(instance -> history.barred.contains(instance, instance));
    }

    private void ask(long now) {
        learnedBefore = now < nextQuestion ? learned : 0;
        nextQuestion = now + SECOND;
        learned = 0;
        runsAsked = history.coarsen();
        history.stalled = undecided(it -> isStalled(it, now));
        history.learning = history.learning && unlearned().runs() > 0 && !peers.isEmpty();
        if (!tells && now >= nextSample) {
            nextSample = now + STALLED;
            endedLongAgo = endedLately;
            endedLately = history.known.without(undecided(it -> true));
        }
        history.revision++;
        // a question that overtakes an answer would queue the same results again
        answering.values().removeIf(since -> now - since >= SECOND);
        for (Pid peer : peers) {
            if ((history.group == 0 || history.learning || isFetching())
                    && host.isLinked(peer.index())
                    && answering.putIfAbsent(peer.index(), now) == null) {
                send(peer.index(), new CatchUpMessage.Question(history.missing()));
            }
        }
    }

    private boolean send(int to, CatchUpMessage part) {
        return host.send(to, history.group == 0 ? part : new CatchUpMessage.InGroup(history.group, part));
    }

    /** A new incarnation deserts all old instances at once, and the others may be about to decide them. */
    private boolean isStalled(UndecidedInstance<?> it, long now) {
        if (!history.machine.get().isDeserted(it.name.instance())) {
            return false;
        }
        if (it.desertedSince.isEmpty()) {
            it.desertedSince = OptionalLong.of(now);
        }
        return now - it.desertedSince.getAsLong() >= STALLED;
    }

    private InstanceSet unlearned() {
        return history.barred.and(history.missing());
    }

    private InstanceSet undecided(Predicate<UndecidedInstance<?>> chosen) {
        InstanceSet set = InstanceSet.exact();
        undecided.values().stream()
                .filter(it -> it.name.group() == history.group && chosen.test(it))
                .forEach(it -> set.add(it.name.instance(), it.name.instance()));
        return set;
    }

    private void answer(int to, InstanceSet missing, long now) {
        MemberMachine<?> machine = history.machine.get();
        Page page = tells ? sendPage(to, missing) : new Page(awaitingLatecomers(missing), false);
        InstanceSet held = undecided(it -> true).and(missing).without(history.stalled);
        held.addAll(page.held());
        InstanceSet deserted =
                undecided(it -> machine.isDesertedBy(it.name.instance(), to)).and(missing);
        if (deserted.runs() > 0 && host.hadSilentPeerSince(now - STALLED)) {
            // they may be decided once the silent peer is heard, and a new incarnation learns on while it has no answer
            if (!page.hasResults()) {
                return;
            }
            // results are learned only with an answer
            held.addAll(deserted);
        }
        InstanceSet unheld = missing.without(held);
        InstanceSet forgotten = unheld.and(history.known).coarsen(MOST_ANSWERED_RUNS);
        InstanceSet barred = unheld.and(history.barred).without(history.known).coarsen(MOST_ANSWERED_RUNS);
        send(to, new CatchUpMessage.Answer(held.coarsen(MOST_ANSWERED_RUNS), forgotten, barred, machine.usedUpTo()));
    }

    /** Sends the lowest of the missing results. All above a full page count as held, until a later page reaches them. */
    private Page sendPage(int to, InstanceSet missing) {
        InstanceSet held = InstanceSet.exact();
        boolean hasResults = false;
        int left = MOST_RESULTS;
        for (var result : history.lowestResults(missing, MOST_RESULTS + 1).entrySet()) {
            long instance = result.getKey();
            // large results must leave room for the answer, but each page has one, so that no group starves
            if (left-- == 0 || (hasResults && host.isBusy(to))) {
                held.add(instance, history.known.highest());
                break;
            }
            boolean isDurable = undecided.get(new InstanceId(history.group, instance)) == null;
            hasResults |= isDurable;
            if (!isDurable || send(to, new CatchUpMessage.Result(instance, result.getValue()))) {
                held.add(instance, instance);
            }
        }
        return new Page(held, hasResults);
    }

    /** An instance whose result cannot be told may linger for ever, so a peer gets a limited time to take part. */
    private InstanceSet awaitingLatecomers(InstanceSet missing) {
        InstanceSet lingering = InstanceSet.exact();
        history.machine
                .get()
                .liveResults(it -> missing.contains(it, it))
                .keySet()
                .forEach(it -> lingering.add(it, it));
        return lingering.without(endedLongAgo);
    }

    private boolean awaitsAnswer(PidSet suspected, long now) {
        return now - waitingSince < ANSWER_PATIENCE
                && peers.stream().anyMatch(it -> !suspected.contains(it) && owesAnswer(it));
    }

    private boolean owesAnswer(Pid peer) {
        return !answers.containsKey(peer.index());
    }

    /** The instances from which some members are barred who, with the silent ones, are enough to decide. */
    private InstanceSet barredAtQuorum() {
        int fewest = needsMajority.getAsBoolean() ? Math.max(1, answers.size() - (peers.size() - 2) / 2) : 1;
        InstanceSet[] atMoreThan = new InstanceSet[fewest];
        Arrays.setAll(atMoreThan, count -> InstanceSet.exact());
        List<InstanceSet> bars = new ArrayList<>(List.of(unlearned()));
        answers.values().forEach(answer -> bars.add(answer.barred()));
        for (InstanceSet barred : bars) {
            for (int count = atMoreThan.length - 1; count >= 0; count--) {
                atMoreThan[count].addAll(count == 0 ? barred : atMoreThan[count - 1].and(barred));
            }
        }
        return atMoreThan[atMoreThan.length - 1];
    }

    /** An instance that no peer holds is lost if one has forgotten it, or a quorum may have. */
    private void settle(long now) {
        InstanceSet missing = history.missing();
        InstanceSet unheld = missing;
        InstanceSet unused = missing;
        long floor = history.machine.get().usedUpTo();
        for (CatchUpMessage.Answer answer : answers.values()) {
            unheld = unheld.without(answer.held());
            unused = unused.without(answer.held()).without(answer.forgotten());
            floor = Math.min(floor, answer.floor());
        }
        unused = unused.without(barredAtQuorum());
        InstanceSet doubted = unheld.without(unused);
        if (!tells) {
            // a peer that still runs such an instance may never finish, and could not tell its result
            answers.values().forEach(answer -> doubted.addAll(missing.and(answer.forgotten())));
        }
        history.doubt(doubted);
        if (answers.size() == peers.size()) {
            history.giveUpDoubted();
        }
        if (needsMajority.getAsBoolean() ? 2 * answers.size() >= peers.size() : answers.size() == peers.size()) {
            InstanceSet open = history.missing().without(unused);
            history.checked = Math.max(history.checked, open.runs() == 0 ? floor : Math.min(floor, open.first(0) - 1));
        }
        if (history.learning) {
            history.learning = goesOnLearning(unheld, now);
        }
        history.revision++;
        answers.clear();
    }

    private boolean goesOnLearning(InstanceSet unheld, long now) {
        if (peers.stream().anyMatch(this::owesAnswer)) {
            awaitedSince = now;
            return true;
        }
        InstanceSet held = unlearned().without(unheld);
        awaitedSince = held.equals(awaited) ? awaitedSince : now;
        awaited = held;
        return awaited.runs() > 0 && now - awaitedSince < FRUITLESS;
    }
}
