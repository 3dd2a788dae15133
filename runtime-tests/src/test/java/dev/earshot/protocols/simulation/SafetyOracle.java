package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.History.Sent;
import dev.earshot.protocols.simulation.History.Voice;
import dev.earshot.protocols.simulation.Network.Packet;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Checks every frame, reply and status against all that came before. It sees only what leaves a member. */
final class SafetyOracle {
    /** A full member leaves an instance no earlier for want of others. */
    private static final long UNJOINED = 10 * VirtualEventQueue.SECOND;

    private final World world;
    private final Map<Name, History> histories = new LinkedHashMap<>();
    private final Map<Integer, Long> givenUp = new LinkedHashMap<>();
    private boolean suspended;
    private Check only;

    /** By member: the instances that it may have open, and when it has last added a place beyond its reserve. */
    private final int[] places;

    private final long[] lastOverdraft;

    /** The members that have lost their journals and have not been ready since, and those that have ever been full. */
    private int learning;

    private int everFull;
    private int lostJournals;

    SafetyOracle(World world) {
        this.world = world;
        this.places = new int[world.n];
        this.lastOverdraft = new long[world.n];
        Arrays.fill(places, 2 * world.scenario.mostInstances());
    }

    /** The operator has broken a documented rule in a way that need not be noticed in time. */
    void suspend() {
        suspended = true;
    }

    /** Lets a run go on after other violations, to show that this check can fail by itself. */
    void checkOnly(Check check) {
        only = check;
    }

    boolean isSuspended() {
        return suspended;
    }

    void fail(Check check, String what) {
        if (!suspended && (only == null || check == only)) {
            throw new Violation(check, what);
        }
    }

    Collection<History> histories() {
        return histories.values();
    }

    private History history(int group, long instance) {
        return histories.computeIfAbsent(
                new Name(group, instance), name -> new History(name, world.n, world.agenda.now()));
    }

    void proposed(int group, long instance, Object input) {
        history(group, instance).inputs.add(input);
    }

    /** Some member gives up the results up to this instance. */
    void gaveUp(int group, long last) {
        givenUp.merge(group, last, Math::max);
    }

    /** Whether the result was given up, or the group has more instances than a member retains results of. */
    boolean mayBeEvicted(Name name) {
        if (world.deployment.keepsAll()) {
            return name.number() <= givenUp.getOrDefault(name.group(), 0L);
        }
        return histories.size() > Scenario.RESULTS
                && histories.keySet().stream()
                                .filter(it -> it.group() == name.group())
                                .count()
                        > Scenario.RESULTS;
    }

    /** A reply to a client, or an outcome for subscribers. */
    void outcome(int member, Reply reply) {
        History history = history(reply.group(), reply.instance());
        if (reply.isResult()) {
            told(member, history, reply.value());
        } else if (reply.kind() == Reply.Kind.FAILED) {
            fail(Check.REPLIES, "p" + member + " gives up " + history.name + ": " + reply.value());
        } else if (reply.kind() == Reply.Kind.ABSENT && !world.operator.isStale(member)) {
            if (history.hasTold(member)) {
                forgotten(member, history);
            } else if (history.voices[member] != null) {
                world.count(Path.ABANDONED_INSTANCE);
            }
            history.hasGivenWay |= (everFull & (1 << member)) != 0 && isUnjoined(history, member);
        }
    }

    private boolean isUnjoined(History history, int member) {
        long late = history.since + UNJOINED;
        return world.agenda.now() >= late
                && IntStream.range(0, world.n)
                        .anyMatch(q -> q != member && (history.voices[q] == null || history.voices[q].since >= late));
    }

    /** A read begins. Returns the check of its answer, whose result need not be in the reader's journal. */
    Consumer<InstanceState> reading(int member, Name name) {
        History before = histories.get(name);
        boolean wasReported = before != null && before.value != null;
        Runnable calledLost = asking(member, name);
        return state -> {
            if (state.result() != null) {
                world.count(Path.READ_RESULT);
                agrees(member, history(name.group(), name.number()), state.result());
            } else if (state.kind() == InstanceState.Kind.GONE) {
                calledLost.run();
            } else if (state.kind() != InstanceState.Kind.UNUSED && state.kind() != InstanceState.Kind.RUNNING) {
                world.count(Path.UNANSWERED_READ);
            } else if (wasReported && !world.operator.isStale(member)) {
                fail(Check.READS, "p" + member + " reads no decision of " + name + ", which was reported before");
            } else {
                world.count(Path.EMPTY_READ);
            }
        };
    }

    /** A proposal begins. Returns the check of the reply ABSENT, which a barred member gives only as it would to a read. */
    Runnable proposing(int member, Name name) {
        History history = histories.get(name);
        return history != null && (history.barred & (1 << member)) != 0 ? asking(member, name) : () -> {};
    }

    /** Returns the check of the answer that no member has the result any more. */
    private Runnable asking(int member, Name name) {
        History history = histories.get(name);
        boolean wasRetained = history != null && history.told != 0;
        int lostBefore = lostJournals;
        return () -> {
            if (wasRetained && lostJournals == lostBefore && isLearnable(name)) {
                fail(Check.READS, "p" + member + " calls the result of " + name + " lost, which a member retains");
            }
        };
    }

    private void told(int member, History history, Object value) {
        agrees(member, history, value);
        history.told |= world.operator.isStale(member) ? 0 : 1 << member;
    }

    private void agrees(int member, History history, Object value) {
        if (world.deployment.trust() != Deployment.Trust.ONE_WORD && (history.barred & (1 << member)) != 0) {
            fail(Check.TELLING, tells(member, history, value) + ", in which it took no part");
        }
        if (history.value == null) {
            if (!history.inputs.contains(value)) {
                fail(Check.VALIDITY, tells(member, history, value) + ", which nobody has proposed for it");
            }
            history.value = value;
            history.teller = member;
            world.count(Path.DECIDED_INSTANCE);
            if (history.name.group() > 0) {
                world.count(Path.RESULT_IN_LATER_GROUP);
            }
        } else if (!history.value.equals(value)) {
            fail(
                    Check.AGREEMENT,
                    tells(member, history, value) + ", and p" + history.teller + " has told "
                            + BatchEntryReader.show(history.value));
        }
    }

    private static String tells(int member, History history, Object value) {
        return "p" + member + " tells " + BatchEntryReader.show(value) + " for " + history.name;
    }

    private void forgotten(int member, History history) {
        if (!mayBeEvicted(history.name)) {
            fail(
                    Check.DURABILITY,
                    "p" + member + " has forgotten the result of " + history.name + ", which it has told");
        }
        world.count(Path.EVICTED_RESULT);
    }

    /** The member has run its first turn. */
    void restarted(int member, List<Decision<Object>> results, MemberStatus status) {
        if (world.operator.isStale(member)) {
            return;
        }
        Set<Name> retained = new HashSet<>();
        for (Decision<Object> result : results) {
            History history = history(result.group(), result.instance());
            told(member, history, result.value());
            retained.add(history.name);
            world.count(Path.RESULT_COMPARED_ACROSS_RESTART);
        }
        for (History history : histories.values()) {
            if (history.hasTold(member) && !retained.contains(history.name)) {
                forgotten(member, history);
            }
        }
        if (status.undecided() > 0) {
            world.count(Path.RESUMED_INSTANCE);
        }
    }

    void sent(Packet packet) {
        for (Frame.Messages messages : packet.messages()) {
            if (world.operator.isStale(packet.from())) {
                fail(Check.STALE_JOURNAL, "p" + packet.from() + " takes part with a journal that all know to be stale");
            }
            BatchEntryReader.read(messages.batch(), (kind, instance, round, payload) -> {
                switch (kind) {
                    case MESSAGE, PRESENT -> spoke(packet, history(messages.group(), instance), round, payload);
                    case TOLD -> told(packet.from(), history(messages.group(), instance), payload);
                    case DONE, GONE, REPORT -> {}
                }
            });
        }
    }

    /** @param payload null if the member only announces its round */
    private void spoke(Packet packet, History history, int round, Object payload) {
        int member = packet.from();
        if ((history.barred & (1 << member)) != 0) {
            fail(
                    Check.FLOOR,
                    "the new p" + member + " takes part in " + history.name + ", where the old one may have voted");
        }
        if (history.voices[member] == null) {
            history.voices[member] = new Voice(world.agenda.now());
        }
        Voice voice = history.voices[member];
        // a waiting algorithm repeats earlier rounds for those that lag
        if (round < voice.round && voice.start != packet.start() && !world.scenario.algorithm().waits) {
            fail(
                    Check.DURABILITY,
                    "p" + member + " is back in round " + round + " of " + history.name
                            + " after a restart, and has sent in round " + voice.round);
        }
        if (round >= voice.round) {
            voice.round = round;
            voice.start = packet.start();
        }
        if (payload != null) {
            // a restart may leave timed rounds, and say in the other way that it has no message
            Object content = payload instanceof NullMessage ? NullMessage.SENT : payload;
            Sent before = voice.messages.put((long) round * world.n + packet.to(), new Sent(content, packet.start()));
            if (before != null && !before.payload().equals(content)) {
                fail(
                        Check.EQUIVOCATION,
                        "p" + member + " sends p" + packet.to() + " " + BatchEntryReader.show(payload) + " in round "
                                + round + " of " + history.name + ", and has sent "
                                + BatchEntryReader.show(before.payload()));
            }
            if (before != null && before.start() != packet.start()) {
                world.count(Path.MESSAGE_COMPARED_ACROSS_RESTART);
            }
        }
    }

    /** The member's next start is a new incarnation, which owes only silence. */
    void lostJournal(int member) {
        int peers = ((1 << world.n) - 1) & ~(1 << member);
        for (History history : histories.values()) {
            history.barred |= ((history.speakers() | history.barred) & peers) == 0 ? 0 : 1 << member;
            history.voices[member] = null;
            history.told &= ~(1 << member);
            Arrays.setAll(history.sources, q -> history.sources[q] & ~(1 << member));
            history.sources[member] = history.told & peers;
        }
        learning |= 1 << member;
        lostJournals++;
    }

    /** Whether a new incarnation can learn the instance's result from a peer that has told it. */
    boolean isLearnable(Name name) {
        return world.deployment.trust() == Deployment.Trust.ONE_WORD && !mayBeEvicted(name);
    }

    private void checkRetention(int member) {
        for (History history : histories.values()) {
            if (history.sources[member] == 0 || !isLearnable(history.name)) {
                continue;
            }
            if (!history.hasTold(member)) {
                fail(Check.RETENTION, "the new p" + member + " is ready without the result of " + history.name);
            }
            world.count(Path.RESULT_KEPT_ACROSS_LOST_JOURNAL);
        }
    }

    /**
     * @param outcomes how many instances have left the undecided ones in this turn
     * @param early how many messages wait for their instances
     */
    void turned(int member, MemberStatus status, int outcomes, int early) {
        int most = world.scenario.mostInstances();
        if (status.undecided() > places[member]
                && world.agenda.now() - lastOverdraft[member] >= VirtualEventQueue.SECOND) {
            places[member]++;
            lastOverdraft[member] = world.agenda.now();
        }
        int room = world.scenario.groups() * Math.max(Scenario.RESULTS, places[member]);
        if (status.undecided() > places[member] || status.live() > room || early > room) {
            fail(
                    Check.MEMORY,
                    "p" + member + " has " + status.undecided() + " undecided instances, " + status.live()
                            + " live ones and " + early + " early messages, and most-instances is " + most);
        }
        held(status.undecided() + outcomes);
        everFull |= status.undecided() + outcomes >= most ? 1 << member : 0;
        if ((learning & (1 << member)) != 0 && status.isReady() && !world.operator.isStale(member)) {
            learning &= ~(1 << member);
            checkRetention(member);
        }
    }

    /** Some member has had this many undecided instances, or fewer. */
    void held(int undecided) {
        if (undecided >= 2 * world.scenario.mostInstances()) {
            world.count(Path.RESERVE_EXHAUSTED);
        } else if (undecided > world.scenario.mostInstances()) {
            world.count(Path.RESERVE_USED);
        }
    }

    /**
     * Whether a member may have no part and no result in the instance: a new incarnation is barred from it, it gave way
     * at a full member, or its result was evicted.
     */
    boolean mayBeAbsent(Name name) {
        History history = histories.get(name);
        return history.hasGivenWay || mayBeBarred(name) || mayBeEvicted(name);
    }

    private boolean mayBeBarred(Name name) {
        return histories.values().stream()
                .filter(it -> it.since < world.operator.lastNewIncarnation())
                .anyMatch(it -> it.name.equals(name));
    }

    void busy(int member, MemberStatus status) {
        world.count(Path.BUSY_REPLY);
        if (status.undecided() < world.scenario.mostInstances()) {
            fail(Check.REPLIES, "p" + member + " is busy with only " + status.undecided() + " undecided instances");
        }
    }
}
