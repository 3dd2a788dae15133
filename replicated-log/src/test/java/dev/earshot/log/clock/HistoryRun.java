package dev.earshot.log.clock;

import dev.earshot.log.clock.Situation.State;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a rule through one history, and holds it to the manual's promises. Times are milliseconds.
 *
 * <p>The leader proposes a lock after each tick and each frame, and every proposal counts as decided. The other member
 * that can lead applies the log only at the events, so it is behind in between.
 */
final class HistoryRun {
    static final long TICK = 500;

    /** So long after an event, the time has to be as good as the clocks allow. */
    static final long CALM = 8000;

    private static final long EPOCH = 1_700_000_000_000L;
    private static final long MOST_AHEAD = 250;
    private static final long MOST_EARLY = 500;
    private static final List<String> NAMES =
            IntStream.range(0, 8).mapToObj(p -> "p" + p).toList();

    enum Promise {
        /** The log's time does not get ahead of the date, or further ahead than it was. */
        NEVER_AHEAD,
        /** No lock, of whatever length, ends early. */
        NEVER_EARLY,
        /** While a majority runs, batches get a time, and it advances. */
        ADVANCES,
        /** While a majority runs with right clocks, the time is the date, and no lock is prolonged. */
        EXACT
    }

    record Breach(Promise promise, String story) {}

    private record Frame(long wall, @Nullable String echo) {}

    private record Entry(LogBatch batch, long time, List<ConfiguredMember> voters) {}

    private final TimeRule.Release release;
    private final List<Member> members = new ArrayList<>();

    /** The first batch, and the last before each event. */
    private final List<Entry> log = new ArrayList<>();

    private Situation situation;
    private List<ConfiguredMember> voters;
    private long now;
    private long time;
    private long doubt;
    private long proposedAt = -1;
    private long proposal;
    private long boots;

    /** The least of the log's time less the date, from which a lock has been counted. */
    private long leastOffset = Long.MAX_VALUE - MOST_EARLY;

    private @Nullable Breach breach;

    private HistoryRun(TimeRule.Release release, Situation start, boolean hasTwoLeaders) {
        this.release = release;
        situation = start;
        voters = votersOf(start);
        time = EPOCH + start.lead;
        log.add(new Entry(LogBatch.takeover(""), time, voters));
        for (int p = 0; p < (hasTwoLeaders ? Situation.LEADERS : 1); p++) {
            members.add(new Member(p));
        }
    }

    /** The first breach in the history that leads to this situation, or in the calm after it; null if there is none. */
    static @Nullable Breach check(TimeRule.Release release, Situation last) {
        ArrayDeque<Situation> history = new ArrayDeque<>();
        boolean hasTwoLeaders = false;
        for (Situation each = last; each != null; each = each.previous) {
            history.addFirst(each);
            hasTwoLeaders |= each.leader != 0;
        }
        HistoryRun run = new HistoryRun(release, history.removeFirst(), hasTwoLeaders);
        for (Situation next : history) {
            run.runUntil(next.since);
            run.enter(next);
        }
        run.runUntil(last.since + CALM);
        return run.breach;
    }

    private static List<ConfiguredMember> votersOf(Situation situation) {
        List<ConfiguredMember> voters = new ArrayList<>();
        for (int p = 0; p <= situation.voters; p++) {
            if (situation.votes(p)) {
                voters.add(new ConfiguredMember(NAMES.get(p), "", 1, ConfiguredMember.Role.VOTER));
            }
        }
        return voters;
    }

    private void enter(Situation next) {
        voters = next.isReplaced == situation.isReplaced ? voters : votersOf(next);
        log.add(new Entry(new LogBatch(proposal, 0, NAMES.get(situation.leader), List.of()), time, voters));
        proposal = 0;
        Situation before = situation;
        situation = next;
        for (Member member : members) {
            if (runs(member.p) && before.states[member.p] == State.STOPPED) {
                member.start();
            } else if (runs(member.p) && before.states[member.p] == State.RUNNING) {
                member.catchUp();
            }
        }
    }

    private boolean runs(int p) {
        return situation.states[p] == State.RUNNING || situation.states[p] == State.DELAYED;
    }

    private long wall(int p) {
        return EPOCH + now + situation.errors[p];
    }

    private void runUntil(long end) {
        while (now < end && breach == null) {
            long before = time;
            now += TICK;
            for (Member member : members) {
                member.tick();
            }
            if (now - situation.since >= CALM && !situation.isIdle) {
                checkProgress(before);
            }
        }
    }

    private void checkProgress(long before) {
        int running = 0;
        int right = 0;
        for (int p = 0; p <= situation.voters; p++) {
            boolean counts = situation.votes(p) && situation.states[p] == State.RUNNING;
            running += counts ? 1 : 0;
            right += counts && situation.errors[p] == 0 ? 1 : 0;
        }
        if (situation.states[situation.leader] != State.RUNNING || 2 * running <= situation.voters) {
            return;
        }
        if (proposedAt != now || time - before < TICK - 1) {
            breached(Promise.ADVANCES, "the time gains " + (time - before) + " in a tick");
        } else if (2 * right > situation.voters && (doubt > 0 || time < EPOCH + now - MOST_AHEAD)) {
            breached(Promise.EXACT, "the time is " + (EPOCH + now - time) + " behind, with a doubt of " + doubt);
        }
    }

    private void decided(long proposed, long prolonged) {
        proposal = proposed;
        proposedAt = now;
        doubt = prolonged;
        time = Math.max(time, proposed);
        long offset = time - EPOCH - now;
        leastOffset = Math.min(leastOffset, offset + doubt);
        if (offset > situation.lead + MOST_AHEAD) {
            breached(Promise.NEVER_AHEAD, "the time is ahead by " + offset);
        } else if (offset > leastOffset + MOST_EARLY) {
            breached(Promise.NEVER_EARLY, "a lock ends " + (offset - leastOffset) + " early");
        }
    }

    private void breached(Promise promise, String what) {
        breach = breach == null ? new Breach(promise, situation + "; at " + now + " " + what) : breach;
    }

    /** What a member that can lead and one other member have under way to each other. */
    private static final class Link {
        final ArrayDeque<String> echoes = new ArrayDeque<>();
        final ArrayDeque<Frame> frames = new ArrayDeque<>();
        long heardAt;
        long askedIn;
    }

    private final class Member implements TimeRule.Host {
        final int p;
        private final Link[] links = new Link[situation.voters + 1];
        private TimeRule rule;
        private long monotonic;
        private int applied;
        private long appliedTime = time;

        Member(int p) {
            this.p = p;
            start();
        }

        void start() {
            for (int q = 0; q < links.length; q++) {
                links[q] = new Link();
                links[q].heardAt = monotonic;
            }
            rule = release.start(this, ++boots);
            rule.restored(appliedTime);
        }

        void catchUp() {
            while (applied + 1 < log.size()) {
                Entry entry = log.get(++applied);
                boolean isNew =
                        entry.time() != appliedTime || !entry.batch().proposer().equals(name());
                appliedTime = entry.time();
                rule.applied(isNew ? entry.batch() : LogBatch.takeover(""), appliedTime);
            }
        }

        void tick() {
            monotonic += situation.states[p] == State.SUSPENDED ? 0 : TICK;
            for (int q = 0; q < links.length; q++) {
                links[q].askedIn = -1;
                if (situation.states[q] == State.STOPPED) {
                    links[q].echoes.clear();
                } else if (isMember(q) && runs(q)) {
                    links[q].frames.add(new Frame(wall(q), null));
                }
            }
            if (runs(p)) {
                rule.tick();
                step();
            }
            while (exchange()) {
                // an answer may begin another round
            }
        }

        /** A voter that was replaced stays a learner. */
        private boolean isMember(int q) {
            return q != p && (q < situation.voters || situation.isReplaced);
        }

        private boolean exchange() {
            boolean hasMoved = false;
            for (int q = 0; q < links.length; q++) {
                Link link = links[q];
                while (runs(q) && situation.states[p] != State.DELAYED && !link.echoes.isEmpty()) {
                    link.frames.add(new Frame(wall(q), link.echoes.remove()));
                }
                while (runs(p) && situation.states[q] != State.DELAYED && !link.frames.isEmpty()) {
                    Frame frame = link.frames.remove();
                    link.heardAt = monotonic;
                    rule.received(NAMES.get(q), frame.wall(), frame.echo());
                    step();
                    hasMoved = true;
                }
            }
            return hasMoved;
        }

        private void step() {
            long round = rule.step();
            if (situation.leader == p && !situation.isIdle) {
                catchUp();
                if (rule.isKnown()) {
                    decided(rule.propose(), rule.doubt());
                    appliedTime = time;
                    rule.applied(new LogBatch(proposal, 0, name(), List.of()), time);
                }
            }
            for (int q = 0; q < links.length; q++) {
                if (links[q].askedIn != round && isMember(q) && hears(q)) {
                    links[q].askedIn = round;
                    String echo = rule.echoFor(NAMES.get(q));
                    if (echo != null) {
                        links[q].echoes.add(echo);
                    }
                }
            }
        }

        private boolean hears(int q) {
            return monotonic - links[q].heardAt <= TimeRule.TIMEOUT_NANOS / 1_000_000;
        }

        @Override
        public String name() {
            return NAMES.get(p);
        }

        @Override
        public long nanos() {
            return monotonic * 1_000_000;
        }

        @Override
        public long millis() {
            return wall(p);
        }

        @Override
        public List<ConfiguredMember> voters() {
            return log.get(applied).voters();
        }

        @Override
        public boolean reaches(String member) {
            return hears(member.charAt(1) - '0');
        }
    }
}
