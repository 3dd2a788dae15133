package dev.earshot.runtime.node;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.instances.DecisionCatchUp;
import dev.earshot.runtime.instances.DecisionReads;
import dev.earshot.runtime.instances.GroupHistories;
import dev.earshot.runtime.instances.InstanceHistory;
import dev.earshot.runtime.instances.InstanceId;
import dev.earshot.runtime.instances.InstanceLookups;
import dev.earshot.runtime.instances.OpenInstances;
import dev.earshot.runtime.instances.OrphanedInstances;
import dev.earshot.runtime.instances.PeerPort;
import dev.earshot.runtime.instances.ProposalIntake;
import dev.earshot.runtime.instances.SharedInputs;
import dev.earshot.runtime.instances.UndecidedInstance;
import dev.earshot.runtime.instances.UnjoinedInstances;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.Joining;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;

/**
 * The groups of a member and their undecided instances. An unused group costs nothing, and an idle one costs no time.
 */
final class Groups<P extends RoundProcess<?, ?>> implements UndecidedInstance.Owner<P>, PeerPort, ProposalIntake.Host {

    private static final long NOTICE = TimeUnit.MILLISECONDS.toNanos(10);

    /** Each group gets at least this share of a bound. */
    private static final int FEWEST = 64;

    /** Clients repeat their proposals, so the lookups for those are bounded, as a multiple of most-instances. */
    private static final int LOOKUPS_PER_PLACE = 3;

    final GroupHistories histories;
    final InstanceLookups lookups;

    private final int count;
    private final NodeSettings settings;
    private final ProcessContext<P> context;
    private final IntFunction<Journal<P>> journals;
    private final IntFunction<ResultStore> stores;
    private final FrameOutbox outbox;
    private final SharedInputs shared;
    private final OrphanedInstances orphans;
    private final UnjoinedInstances unjoined;
    private final ProposalIntake intake;
    private final DecisionReads reads;
    /** The reads that wait for the admission. */
    private final List<Runnable> earlyReads = new ArrayList<>();
    /** Whether the result of one process stands for all. */
    private final boolean tells;

    private final Probe<P> probe;
    private final LongFunction<?> joining;
    private final long seed;
    private final Faults.Sender faults;
    private final Notices notices;
    private final NodeAssertions invariants;
    private final Map<Integer, MemberMachine<P>> machines = new HashMap<>();
    private final Set<MemberMachine<P>> active = new LinkedHashSet<>();
    private final OpenInstances<P> undecided;

    private final ObjLongConsumer<Reply> told;
    private boolean admitted;
    private boolean isBarred;
    private boolean hasFreedPlace;

    private PidSet suspected = PidSet.empty();
    /** The most live instances that the journal had in one group. */
    private int recovered;

    private long now;
    private int live;

    /** @param told gets the outcome of each instance and its duration in nanoseconds */
    Groups(
            GroupDefinition<P> blueprint,
            NodeSettings settings,
            ProcessContext<P> context,
            IntFunction<Journal<P>> journals,
            IntFunction<ResultStore> stores,
            FrameOutbox outbox,
            Probe<P> probe,
            Notices notices,
            NodeAssertions invariants,
            BooleanSupplier needsMajority,
            long seed,
            long firstTicket,
            long now,
            ObjLongConsumer<Reply> told) {
        this.count = blueprint.groups;
        this.settings = settings;
        this.context = context;
        this.journals = journals;
        this.stores = stores;
        this.outbox = outbox;
        PidSet peers = PidSet.all(context.n()).without(context.self());
        this.shared = new SharedInputs(peers, outbox::add);
        this.orphans = new OrphanedInstances(peers, now);
        this.undecided = new OpenInstances<>(context.n(), settings.mostInstances(), orphans, this::machine, now);
        this.tells = context.tells();
        this.histories = new GroupHistories(
                peers,
                count,
                this,
                this::machine,
                share(count, settings.retained(false)),
                history -> new DecisionCatchUp(peers, tells, needsMajority, history, undecided, this));
        this.intake = new ProposalIntake(this, undecided, settings.mostInstances(), now);
        this.lookups =
                new InstanceLookups(peers, tells, undecided, this::machine, this, intake::awaitsRoom, firstTicket);
        this.reads = new DecisionReads(context.n(), tells, needsMajority, lookups, histories, this);
        this.unjoined = new UnjoinedInstances(context.liveSets(), undecided, lookups, now);
        this.probe = probe;
        LongFunction<?> inputs = settings.joining();
        this.joining = inputs == null
                ? null
                : instance -> blueprint
                        .wire
                        .input(settings.self(), 0, instance, inputs.apply(instance))
                        .value();
        this.told = told;
        this.seed = seed;
        this.now = now;
        this.faults = probe == null ? null : probe.faults().from(context.self(), context.n());
        if (faults != null) {
            ModelContext.of(faults.site()).startedAt(now);
        }
        this.notices = notices;
        this.invariants = invariants;
    }

    /** One group's share of a common bound, as a power of two. */
    static int share(int groups, int bound) {
        return bound == ResultStore.ALL ? bound : Integer.highestOneBit(2 * Math.max(FEWEST, bound / groups) - 1);
    }

    void at(long time) {
        now = time;
    }

    private MemberMachine<P> machine(int group) {
        MemberMachine<P> machine = machines.get(group);
        if (machine == null) {
            InstanceSet barred = histories.of(group).barred();
            ResultStore results = stores.apply(group);
            results.bar(instance -> barred.contains(instance, instance));
            MemberMachine.Builder<P> builder = MemberMachine.builder(context, (to, batch) -> send(to, group, batch))
                    .limits(mostLive(), 0)
                    .seed(seed + group)
                    .journal(journals.apply(group))
                    .results(results)
                    .joining(joining == null ? Joining.whenTold() : (member, instance, time) -> join(group, instance))
                    .noticesEvery(NOTICE);
            machine = (faults == null ? builder : builder.faults(faults)).build();
            bar(machine, group);
            machines.put(group, machine);
        }
        if (active.add(machine)) {
            machine.suspect(suspected, now);
        }
        return machine;
    }

    private int mostLive() {
        return share(count, 2 * settings.mostInstances());
    }

    private void send(int to, int group, Batch batch) {
        invariants.messagesLeave(to);

        if (batch.size() > 0) {
            outbox.add(to, new Frame.Messages(group, batch));
        }
    }

    /** Another member chooses the number, so a number that the user's function rejects must not stop this one. */
    private void join(int group, long instance) {
        Object input;
        try {
            input = joining.apply(instance);
        } catch (RuntimeException e) {
            notices.complain("does not join instance " + instance + ", since joining(…) gives no input: " + e);
            return;
        }
        propose(group, instance, input, null);
    }

    private void bar(MemberMachine<P> machine, int group) {
        InstanceSet barred = histories.of(group).barred();
        machine.bar(0);
        for (int run = 0; run < barred.runs(); run++) {
            machine.bar(barred.first(run), barred.last(run));
        }
    }

    /** Makes the machine of a group, which tells the bar to its store of results. */
    void prepare(int group) {
        machine(group);
    }

    void recover(int group, Recovered kept) {
        histories.recover(group, kept);
        recovered = Math.max(recovered, kept.live().size());
        machine(group).recover(kept, instance -> open(new InstanceId(group, instance), null, settings.self()), now);
        bar(machine(group), group);
        if (settings.sharesInputs()) {
            kept.live().keySet().forEach(instance -> orphans.add(new InstanceId(group, instance)));
        }
    }

    /**
     * Admits the member to all instances but these, and starts the waiting proposals and reads.
     *
     * @param cover numbers that cover the bar of each group
     */
    void admit(InstanceBar except, InstanceSet cover) {
        admitted = true;
        isBarred = except.numbers().runs() > 0;
        histories.admit(except, cover);
        List.copyOf(undecided.values()).forEach(this::start);
        earlyReads.forEach(Runnable::run);
        earlyReads.clear();
    }

    /** Whether it is barred from instances whose results no peer may tell it. */
    boolean cannotLearn() {
        return isBarred && !tells;
    }

    boolean isCatchingUp() {
        return admitted && histories.isCatchingUp(suspected);
    }

    boolean isAdmitted() {
        return admitted;
    }

    /** Rounds need not wait for these processes. */
    void suspect(PidSet silent) {
        if (!silent.equals(suspected)) {
            suspected = silent;
            orphans.suspect(silent, context.isCutOff(silent), now);
            lookups.suspect(silent);
            active.forEach(machine -> machine.suspect(silent, now));
        }
    }

    /** @param asker gets the reply; may be null */
    void propose(int group, long instance, Object input, Consumer<Reply> asker) {
        propose(group, instance, input, asker, settings.self());
    }

    private void propose(int group, long instance, Object input, Consumer<Reply> asker, int origin) {
        InstanceId name = new InstanceId(group, instance);
        if (!take(name, input, asker, origin)) {
            intake.refuse(name, asker);
        }
    }

    /** The same for a client, whose proposal may wait for its turn. */
    void enqueue(int group, long instance, Object input, Consumer<Reply> client) {
        intake.ofClient(new InstanceId(group, instance), input, client, now);
    }

    @Override
    public boolean isOver(InstanceId name) {
        return isAdmitted() && machine(name.group()).hasUsed(name.instance());
    }

    @Override
    public boolean hasManyGapsAbove(int group, long number) {
        return isAdmitted() && machine(group).hasManyGapsAbove(number);
    }

    @Override
    public boolean take(InstanceId name, Object input, Consumer<Reply> asker) {
        return take(name, input, asker, settings.self());
    }

    private boolean take(InstanceId name, Object input, Consumer<Reply> asker, int origin) {
        orphans.remove(name);
        UndecidedInstance<P> it = undecided.get(name);
        if (it != null) {
            it.ask(asker);
            if (it.input == null && isAdmitted()) {
                // an instance from the journal has had no input to offer
                share(it, input);
            }
            return true;
        }
        if (isOver(name)) {
            if (asker != null) {
                answerUsed(name, asker);
            }
            return true;
        }
        boolean hasQuota =
                settings.sharesInputs() && origin != settings.self() && undecided.hasRoomFor(origin, name.instance());
        if (!hasQuota && !undecided.hasRoom(name, isAdmitted(), now)) {
            return false;
        }
        it = open(name, input, origin);
        invariants.proposalOpens(undecided.size(), undecided.places());
        it.ask(asker);
        if (isAdmitted()) {
            start(it);
        }
        return true;
    }

    /** Answers a proposal in an instance that cannot start. If that is barred, a peer may have the result. */
    private void answerUsed(InstanceId name, Consumer<Reply> asker) {
        // the peers may have decided it even after this member had counted it as lost
        if (!histories.of(name.group()).barred().contains(name.instance(), name.instance())) {
            answerFromMemory(name, InstanceState.of(InstanceState.Kind.GONE), asker);
        } else if (lookups.size() < LOOKUPS_PER_PLACE * settings.mostInstances()) {
            reads.read(name, now, state -> answerFromMemory(name, state, asker));
        } else {
            answerFromMemory(name, InstanceState.of(InstanceState.Kind.UNANSWERED), asker);
        }
    }

    /** @param read what the peers have of the instance */
    private void answerFromMemory(InstanceId name, InstanceState read, Consumer<Reply> asker) {
        // a result that is not kept yet is among the undecided
        UndecidedInstance<P> it = undecided.get(name);
        Object result =
                read.result() != null ? read.result() : machine(name.group()).result(name.instance());
        if (it != null) {
            it.ask(asker);
        } else if (result == null && read.kind() == InstanceState.Kind.UNANSWERED) {
            asker.accept(Reply.unanswered(name.group(), name.instance()));
        } else if (result == null) {
            asker.accept(new Reply(name.group(), name.instance(), Reply.Kind.ABSENT, 0, null));
        } else {
            asker.accept(new Reply(
                    name.group(), name.instance(), Reply.Kind.LEARNED, settings.self(), context.copyOfResult(result)));
        }
    }

    void read(InstanceId name, Consumer<InstanceState> reader) {
        UndecidedInstance<P> open = undecided.get(name);
        if (isAdmitted() && open != null && machine(name.group()).result(name.instance()) != null) {
            // the result leaves when this turn ends, and may have been reported before a restart
            open.ask(reply -> reader.accept(InstanceState.decided(context.copyOfResult(reply.value()))));
        } else if (isAdmitted()) {
            reads.read(
                    name,
                    now,
                    state -> reader.accept(
                            state.result() == null
                                    ? state
                                    : InstanceState.decided(context.copyOfResult(state.result()))));
        } else {
            earlyReads.add(() -> read(name, reader));
        }
    }

    private UndecidedInstance<P> open(InstanceId name, Object input, int origin) {
        UndecidedInstance<P> it = new UndecidedInstance<>(name, input, origin, now, this);
        undecided.add(it);
        return it;
    }

    private void start(UndecidedInstance<P> it) {
        MemberMachine<P> machine = machine(it.name.group());
        if (machine.hasUsed(it.name.instance())) {
            List<Consumer<Reply>> askers = List.copyOf(it.askers);
            it.askers.clear();
            it.isVoid = true;
            it.absent(machine.self());
            askers.forEach(asker -> answerUsed(it.name, asker));
            return;
        }
        invariants.starts(it.name.instance(), histories.of(it.name.group()).barred());
        histories.started(it.name.group(), it.name.instance(), it.name.instance());
        share(it, it.input);
        machine.start(it.name.instance(), it.input, it, now);
    }

    private void share(UndecidedInstance<P> it, Object input) {
        if (settings.sharesInputs()) {
            shared.offer(it.name, input, !it.askers.isEmpty(), now);
        }
    }

    @Override
    public void learn(int from, InstanceId name, Object result) {
        histories.started(name.group(), name.instance(), name.instance());
        machine(name.group()).learn(name.instance(), from, result, open(name, null, settings.self()), now);
    }

    @Override
    public boolean isLinked(int peer) {
        return outbox.isLinked(peer);
    }

    @Override
    public boolean hadSilentPeerSince(long time) {
        return outbox.lastSilence() >= time;
    }

    @Override
    public boolean send(int to, Frame.Part part) {
        return outbox.add(to, part);
    }

    @Override
    public boolean isBusy(int peer) {
        // all members may send as much at once
        return outbox.unansweredBytes(peer) >= settings.intakeBytes() / (2L * context.n());
    }

    void repeatOffers() {
        shared.repeat(suspected, now);
    }

    /** The peer has started anew. */
    void restarted(int peer) {
        if (context.sidelining() != null) {
            context.sidelining().restarted(peer);
        }
    }

    /** The asker is gone. */
    void forget(Consumer<Reply> asker) {
        undecided.values().forEach(it -> it.askers.remove(asker));
        intake.forget(asker);
    }

    void receive(int from, Frame.Messages messages) {
        if (isAdmitted()) {
            Batch batch = messages.batch();
            InstanceHistory history = histories.of(messages.group());
            for (int i = 0; i < batch.size(); i++) {
                histories.named(history, batch.instance(i));
                shared.taken(from, messages.group(), batch.instance(i));
                orphans.heard(from, messages.group(), batch.instance(i));
            }
            machine(messages.group()).receive(from, batch, now);
        }
    }

    void receive(int from, Frame.Input input) {
        if (input.process() == settings.self() && settings.sharesInputs()) {
            propose(input.group(), input.instance(), input.value(), null, from);
        } else if (input.process() == settings.self()) {
            intake.forwarded(new InstanceId(input.group(), input.instance()), input.value(), Pid.of(from), now);
        }
    }

    /** Lets timers run out. Returns whether messages or outcomes wait for a flush. */
    boolean tick() {
        hasFreedPlace = false;
        intake.tick(now);
        if (isAdmitted()) {
            askPeers();
        }
        boolean gathered = false;
        for (MemberMachine<P> machine : active) {
            if (machine.nextTick() <= now) {
                machine.tick(now);
            }
            gathered |= machine.gathered() > 0;
        }
        if (probe != null) {
            probe.flush(
                    machines.values().stream().mapToLong(MemberMachine::posted).sum(), context.counts());
        }
        return gathered;
    }

    private void askPeers() {
        boolean wasLearning = histories.isLearning();
        histories.tick(suspected, now);
        if (wasLearning && !histories.isLearning()) {
            notices.say(
                    tells
                            ? "has fetched the results that its peers retain for the instances that it skips"
                            : "learns no results of the instances that it skips, since "
                                    + context.protocol().name() + " does not accept a result from a single peer");
        }
        // shared inputs are offered until all have joined
        if (!settings.sharesInputs()) {
            unjoined.tick(suspected, now);
        }
        lookups.tick(now);
    }

    /** Flushes all groups. Returns the time of the next timer. */
    long flush() {
        long next = Long.MAX_VALUE;
        int counted = 0;
        for (Iterator<MemberMachine<P>> all = active.iterator(); all.hasNext(); ) {
            MemberMachine<P> machine = all.next();
            if (machine.gathered() > 0) {
                machine.flush();
            }
            next = Math.min(next, machine.nextTick());
            counted += machine.live();
            // injected faults hold back messages and starts
            invariants.groupHolds(
                    machine.live(),
                    Math.max(Math.max(mostLive(), undecided.places()), recovered),
                    faults == null ? machine.held() : 0,
                    mostLive());
            if (machine.live() == 0 && machine.nextTick() == Long.MAX_VALUE) {
                all.remove();
            }
        }
        live = counted;
        if (isAdmitted() && faults == null) {
            invariants.turnEnds(undecided.size(), live);
        }
        return hasFreedPlace && intake.hasWaiting() ? now : next;
    }

    /** The groups that have been used. */
    List<Integer> used() {
        return machines.keySet().stream().sorted().toList();
    }

    /** The lowest of these results that are durable, at most so many. */
    List<Decision<Object>> results(int group, InstanceSet wanted, int most) {
        List<Decision<Object>> page = new ArrayList<>();
        histories.of(group).lowestResults(wanted, most).forEach((instance, value) -> {
            if (undecided.get(new InstanceId(group, instance)) == null) {
                page.add(new Decision<>(group, instance, context.copyOfResult(value)));
            }
        });
        return page;
    }

    ResultStore pastResults(int group) {
        return machine(group).pastResults();
    }

    /** Gives up the results of the instances up to this one, but of none above the highest that is used here. */
    void giveUp(int group, long last) {
        pastResults(group).giveUpTo(Math.min(last, machine(group).lastStarted()));
    }

    InstanceSet heard() {
        return histories.heard();
    }

    /** The messages that wait for their instances to start. */
    int held() {
        return machines.values().stream().mapToInt(MemberMachine::held).sum();
    }

    int live() {
        return live;
    }

    int undecided() {
        return undecided.size();
    }

    /** An undecided instance: its round, counted from 0, and who was heard of in that. */
    record Waiting(long instance, long nanos, int round, PidSet heard) {}

    Optional<Waiting> oldest() {
        return undecided.values().stream()
                .findFirst()
                .filter(it -> isAdmitted())
                .flatMap(it -> machines.get(it.name.group())
                        .machine(it.name.instance())
                        .map(machine ->
                                new Waiting(it.name.instance(), now - it.since, machine.round(), machine.heard())));
    }

    @Override
    public void ended(UndecidedInstance<P> it, Reply reply) {
        invariants.hasOutcome(reply.instance(), undecided.remove(it));
        hasFreedPlace = true;
        shared.withdraw(it.name);
        if (reply.isResult()) {
            invariants.resultLeaves(reply.instance());
            unjoined.decided(it, now);
        } else if (!it.isVoid) {
            histories.of(it.name.group()).left(it.name.instance(), reply.kind() == Reply.Kind.FAILED);
        }
        told.accept(reply, now - it.since);
    }

    @Override
    public void failedLater(Reply reply) {
        told.accept(reply, 0);
    }

    @Override
    public RunObserver<? super P> observer(long instance) {
        return probe == null ? null : probe.observer(instance);
    }
}
