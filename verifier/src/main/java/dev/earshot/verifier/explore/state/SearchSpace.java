package dev.earshot.verifier.explore.state;

import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.independence.SenderUse;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.Setup;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;

/**
 * What a search keeps and how it tells states apart, shared by its threads.
 *
 * @param readsRoundNumber whether the code of the processes may read the number of the round
 * @param symmetric whether states that differ in names only are merged
 * @param triesNames whether updates must be tested under renaming, because the code does not show that they are
 *     symmetric
 * @param triesClaims the same of claims
 * @param senders what the code can learn of the senders of messages
 * @param remembersClaims whether what a claim says of parts of a state may be remembered, since claims change nothing
 * @param doubt why the code is not shown to be deterministic; empty if it is
 * @param order how the order of senders is taken
 * @param byContents whether updates depend only on the contents of what was received, and how often
 * @param triesPicks whether that must be tested in every order of the contents, because the code calls {@code any} or
 *     {@code maxBy}
 * @param permutesValues whether states that differ in a permutation of the values only are merged
 * @param conditions what single claims and assumptions read
 * @param bits for each number in a state
 * @param deadline when to stop
 * @param clocks the state fields that hold numbers of phases of which only the order is kept, or null if all is kept
 * @param classes the classes of initial states, or null where the layout has no place for them
 * @param abstraction what else states leave out
 */
public record SearchSpace<P extends RoundProcess<?, ?>>(
        Setup<P> setup,
        Kept kept,
        StateLayout layout,
        RoundNumbers rounds,
        LocalStates locals,
        boolean readsRoundNumber,
        boolean symmetric,
        boolean triesNames,
        boolean triesClaims,
        SenderUse senders,
        boolean remembersClaims,
        Optional<String> doubt,
        SenderOrder order,
        boolean byContents,
        boolean triesPicks,
        boolean permutesValues,
        ConditionFacts conditions,
        int bits,
        Deadline deadline,
        TimestampAbstraction clocks,
        InitialClasses classes,
        Abstraction abstraction) {
    /** Among more processes there are too many names to try them all, so that processes must be seen to be alike. */
    private static final int MOST_NAMES_TRIED = 5;
    /** More values have too many permutations to try. */
    private static final int MOST_VALUES_PERMUTED = 4;

    /** The start of the message for a doubt; the reason follows. */
    public static final String DOUBTED = "the code may be nondeterministic: ";

    public static <P extends RoundProcess<?, ?>> SearchSpace<P> of(
            Setup<P> setup,
            Kept kept,
            CodeFacts code,
            ConditionFacts conditions,
            int bound,
            LocalStates locals,
            int bits,
            Deadline deadline) {
        boolean choosesCoordinator = kept.coordinator() && setup.everyChoice();
        boolean takesTurns = kept.coordinator() && !setup.everyChoice();
        boolean renames = setup.options().renames() && kept.symmetric() && !kept.heard() && !takesTurns;
        boolean triesPicks = renames && code.onlyPicks() && !kept.senders();
        boolean triesNames = !triesPicks && (code.tellsProcessesApart() || kept.senders());
        SenderUse senders = code.doubt().isPresent() ? SenderUse.NAMES : code.senders();
        boolean symmetric = renames
                // what is given is not tried under other names
                && (!code.namesProcesses() || setup.protocol().spec().given().isEmpty())
                && (!triesNames || senders != SenderUse.NAMES || setup.n() <= MOST_NAMES_TRIED);
        // claims are tried under other names and under other values, and never under both at once
        boolean triesRenamed = symmetric && code.namesProcesses();
        int perPhase = setup.roundsPerPhase();
        return new SearchSpace<>(
                setup,
                kept,
                StateLayout.of(
                        setup.n(),
                        kept.alive(),
                        choosesCoordinator,
                        kept.initial() ? StateLayout.Initial.ALL : StateLayout.Initial.NOTHING),
                new RoundNumbers(
                        setup.order(), kept.roundNumber() ? 0 : takesTurns ? perPhase * setup.n() : perPhase, bound),
                locals,
                code.readsRoundNumber(),
                symmetric,
                triesNames,
                code.namesProcesses(),
                senders,
                !code.claimsChange() && code.doubt().isEmpty(),
                code.doubt(),
                order(
                        kept,
                        symmetric
                                && !code.namesProcesses()
                                && (senders != SenderUse.NAMES || setup.n() <= MOST_NAMES_TRIED)),
                triesPicks || !code.tellsSendersApart() && !kept.senders(),
                triesPicks,
                setup.options().renames()
                        && kept.valuesAlike()
                        && !kept.heard()
                        && !triesRenamed
                        && couldBeAlike(setup),
                conditions,
                bits,
                deadline,
                null,
                null,
                Abstraction.NONE);
    }

    /** Whether values could be alike: whether their type tells nothing but equality, and they are few. */
    private static boolean couldBeAlike(Setup<?> setup) {
        ValueType input = TypeResolver.of(setup.protocol().type()).input();
        return !setup.protocol().isAltered()
                // an origin may hold any values, and not only inputs
                && setup.origin().isEmpty()
                && setup.protocol().spec().given().isEmpty()
                && setup.domain().size() > 1
                && setup.domain().size() <= MOST_VALUES_PERMUTED
                && new HashSet<>(Content.keys(setup.domain().toArray())).size()
                        == setup.domain().size()
                && input.kind() == ValueKind.VARIABLE
                && Arrays.equals(input.variable().getBounds(), new Type[] {Object.class});
    }

    private static SenderOrder order(Kept kept, boolean canBeOpen) {
        return !canBeOpen ? SenderOrder.OF_RUNS : kept.anyOrder() ? SenderOrder.ANY : SenderOrder.OF_RUNS_SO_FAR;
    }

    /** The same with classes of initial states instead of these. */
    public SearchSpace<P> with(InitialClasses classes) {
        StateLayout smaller = StateLayout.of(
                layout.n(), layout.alive() >= 0, layout.coordinator() >= 0, StateLayout.Initial.ITS_CLASS);
        return changed(smaller, rounds, symmetric, order, permutesValues, clocks, classes);
    }

    /** The same up to this many rounds at most, with the order of senders that runs have. */
    public SearchSpace<P> ofRuns(int mostRounds) {
        int bound = rounds.bound() < 0 ? mostRounds : Math.min(mostRounds, rounds.bound());
        RoundNumbers fewer = new RoundNumbers(rounds.order(), rounds.period(), bound);
        return changed(layout, fewer, false, SenderOrder.OF_RUNS, permutesValues, clocks, classes)
                .withBallots(null);
    }

    /** The same with these fields as clocks. */
    public SearchSpace<P> withClocks(TimestampAbstraction fields) {
        RoundNumbers unbounded = new RoundNumbers(rounds.order(), 0, -1);
        return changed(layout, unbounded, symmetric, order, permutesValues, fields, classes);
    }

    /** The same without any reduction. */
    public SearchSpace<P> plain() {
        return changed(layout, rounds, false, order, false, null, classes);
    }

    /** The same with values as they are. */
    public SearchSpace<P> withValuesApart() {
        return changed(layout, rounds, symmetric, order, false, clocks, classes);
    }

    /** The same with the order of senders that runs have: processes are symmetric only if no update depends on it. */
    public SearchSpace<P> inOrder() {
        return changed(layout, rounds, symmetric, SenderOrder.OF_RUNS, permutesValues, clocks, classes);
    }

    private SearchSpace<P> changed(
            StateLayout layout,
            RoundNumbers rounds,
            boolean symmetric,
            SenderOrder order,
            boolean permutesValues,
            TimestampAbstraction clocks,
            InitialClasses classes) {
        return new SearchSpace<>(
                setup,
                kept,
                layout,
                rounds,
                locals,
                readsRoundNumber,
                symmetric,
                triesNames,
                triesClaims,
                senders,
                remembersClaims,
                doubt,
                order,
                byContents,
                triesPicks,
                permutesValues,
                conditions,
                bits,
                deadline,
                clocks,
                classes,
                abstraction);
    }

    /** The same with only the decided value of the field with this index; with all of it if that is -1. */
    public SearchSpace<P> withDecision(int field) {
        return changed(
                setup, locals, conditions, new Abstraction(trace(), field, ballots(), permutesNames(), isLarge()));
    }

    /** The same with only the order of the ballots in these fields; with their values if that is null. */
    public SearchSpace<P> withBallots(TimestampAbstraction fields) {
        return changed(
                setup, locals, conditions, new Abstraction(trace(), decision(), fields, permutesNames(), isLarge()));
    }

    /** The same up to the names of processes inside fields, and with values as they are. */
    public SearchSpace<P> withNamesPermuted() {
        return withValuesApart()
                .changed(setup, locals, conditions, new Abstraction(trace(), decision(), ballots(), true, isLarge()));
    }

    /** The same for a search that starts again because it has grown large. */
    public SearchSpace<P> large() {
        return changed(
                setup, locals, conditions, new Abstraction(trace(), decision(), ballots(), permutesNames(), true));
    }

    /** The same for a copy of the algorithm that has probes, and so has local states of its own. */
    public SearchSpace<P> traced(Setup<P> copy, LocalStates ofCopy, ConditionFacts reads, FieldTrace fields) {
        return changed(copy, ofCopy, reads, new Abstraction(fields, decision(), ballots(), permutesNames(), isLarge()));
    }

    private SearchSpace<P> changed(
            Setup<P> setup, LocalStates locals, ConditionFacts conditions, Abstraction abstraction) {
        return new SearchSpace<>(
                setup,
                kept,
                layout,
                rounds,
                locals,
                readsRoundNumber,
                symmetric,
                triesNames,
                triesClaims,
                senders,
                remembersClaims,
                doubt,
                order,
                byContents,
                triesPicks,
                permutesValues,
                conditions,
                bits,
                deadline,
                clocks,
                classes,
                abstraction);
    }

    public FieldTrace trace() {
        return abstraction.trace();
    }

    public int decision() {
        return abstraction.decision();
    }

    public TimestampAbstraction ballots() {
        return abstraction.ballots();
    }

    public boolean permutesNames() {
        return abstraction.permutesNames();
    }

    public boolean isLarge() {
        return abstraction.isLarge();
    }

    /** Whether a claim runs only once on all states that agree in the fields which it reads. */
    public boolean projectsClaims() {
        return isLarge() && remembersClaims;
    }

    /** Whether there may be states that no run reaches, so that only what holds of all states carries over to runs. */
    public boolean overApproximates() {
        return order == SenderOrder.ANY || ballots() != null;
    }

    /** Whether names inside fields could be permuted, in a search that tells processes apart. */
    public boolean couldPermuteNames() {
        return !symmetric
                && triesNames
                && !byContents
                && setup.n() > 2
                && setup.n() <= MOST_NAMES_TRIED
                && !kept.heard()
                && kept.several().isEmpty()
                && (!kept.coordinator() || setup.everyChoice())
                && !setup.protocol().isAltered()
                && setup.protocol().spec().given().isEmpty();
    }

    /**
     * Gives a process a local state at the start of a round. All code that runs on a state must get it from here, so that
     * what it reads is traced.
     *
     * @return what watches the process, or null
     */
    public FieldTrace.Watch place(ProcessHost<P> host, int round, int local) {
        setup.protocol().fields().restore(host.process(), locals.values(local));
        host.moveTo(round);
        return trace() == null ? null : trace().watch(host.process(), round, local);
    }

    /** Whether some fields are forgotten. */
    public boolean forgetsFields() {
        return trace() != null && trace().dead().anywhere() != 0;
    }

    /** The number of different numbers of rounds. */
    public int roundNumbers() {
        return clocks != null
                ? (clocks.canonical(setup.n()) + clocks.period()) * rounds.perPhase()
                        + rounds.order().opening()
                : rounds.period() > 0 ? rounds.period() : rounds.bound() + 1;
    }

    /** Whether one order of senders stands for others, and this is not tested under renaming. */
    public boolean forgetsOrder() {
        return byContents || !triesNames;
    }

    /** Whether renaming can change nothing but the order of the messages in a mailbox, so that only orders are tried. */
    public boolean triesOrders() {
        return symmetric && triesNames && senders != SenderUse.NAMES;
    }

    public Packing packing(StateLayout of) {
        return new Packing(of.width(), bits);
    }

    /** The offsets by which claims are shifted to test whether they depend on the round number; the first is 0. */
    public int[] shifts() {
        int period = rounds.period();
        return readsRoundNumber && period > 0 ? new int[] {0, period, 2 * period, 100 * period} : new int[] {0};
    }

    /**
     * Call this before reporting an internal inconsistency. It is a bug in this package only if the author's code is
     * shown to be deterministic.
     *
     * @param what what the code did, as far as it is seen
     */
    public void refuseDoubtful(String what) {
        doubt.ifPresent(why -> {
            throw new ProtocolException(
                    what + ", so the runs of " + setup.protocol().name() + " cannot be explored: " + why
                            + "; keep all that it depends on in fields of the process");
        });
    }
}
