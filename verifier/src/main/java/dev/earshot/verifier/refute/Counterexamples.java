package dev.earshot.verifier.refute;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.MissingKeys;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import dev.earshot.verifier.validation.JavaValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Executes models that refute obligations: the state of the model is restored in real processes, the rounds are run by
 * the real code, and the claim, as its author wrote it, is evaluated. A model that does not reproduce is not shown.
 *
 * @param <P> the processes
 */
public final class Counterexamples<P extends RoundProcess<?, ?>> {
    /** Loads the protocol with other values of its parameters. */
    public interface Loader<P extends RoundProcess<?, ?>> {
        /** The protocol with these parameters. */
        Protocol<P> load(Map<String, Integer> parameters);
    }

    static final String SOME_INTEGERS =
            " does not reproduce; the search has only some of the integers that the round ranges over";

    private final Loader<P> loader;
    private final RoundSystem system;
    private final boolean hasInferredGoals;

    /** Executes models of this system, which was read from what the loader loads. */
    public Counterexamples(Loader<P> loader, RoundSystem system) {
        this(loader, system, false);
    }

    private Counterexamples(Loader<P> loader, RoundSystem system, boolean hasInferredGoals) {
        this.loader = loader;
        this.system = system;
        this.hasInferredGoals = hasInferredGoals;
    }

    /**
     * For a system whose good rounds have inferred goals. These have no Java to evaluate, so a model that refutes one is
     * reproduced if the real code reaches the model's state. Its trace has no violation.
     */
    public Counterexamples<P> withInferredGoals() {
        return new Counterexamples<>(loader, system, true);
    }

    /** Executes a model in which the hypotheses of the obligation hold and its goal does not. */
    public Execution execute(ProofObligation obligation, Structure structure) {
        return execute(obligation, structure, EarlierRounds.NONE);
    }

    /** Executes, from the start of its phase, a counterexample to the complete sequent of a composed obligation. */
    public Execution execute(ComposedObligation obligation, Structure model) {
        return execute(
                obligation.single(),
                obligation.phase().projected(model, obligation.step()),
                EarlierRounds.of(system, obligation, model));
    }

    /**
     * The complete sequent, for the counterexamples that the code can follow: it breaks ties as the code does, and no
     * operation fails unless the obligation is about that.
     */
    public static Sequent executable(ComposedObligation obligation) {
        ComposedPhase phase = obligation.phase();
        Sequent complete = obligation.complete();
        List<Labelled> hypotheses = new ArrayList<>(complete.hypotheses());
        for (int step = 0; step <= obligation.step(); step++) {
            OperationOrigin.Stage reached = step < obligation.step()
                    ? OperationOrigin.Stage.ROUND_END
                    : obligation.single().kind() == Kind.FOLLOWS
                            ? OperationOrigin.Stage.ROUND_START
                            : obligation.single().origin().stage();
            List<Labelled> more = new ArrayList<>();
            if (reached.isAfter(OperationOrigin.Stage.ROUND_START)) {
                more.addAll(Runs.choicesOfCode(phase.round(step)));
            }
            // the large constants of the conditions against overflow would blind the search
            phase.round(step).defined().stream()
                    .filter(each -> reached == OperationOrigin.Stage.ROUND_END && !each.isInRange())
                    .forEach(each -> more.add(new Labelled(each.what(), each.closed())));
            for (Labelled each : more) {
                hypotheses.add(phase.at(step, each));
            }
        }
        return new Sequent(complete.name(), hypotheses, complete.goal());
    }

    private Execution execute(ProofObligation obligation, Structure structure, EarlierRounds earlier) {
        StructureReader decoding = new StructureReader(system, structure);
        try {
            return execute(obligation, decoding, structure, earlier);
        } catch (JavaValues.Rejected e) {
            return new Execution.Undefined("in the counterexample found among " + group(decoding)
                    + " there is a record that its constructor does not make: "
                    + e.getCause().getMessage());
        } catch (ArithmeticException e) {
            return new Execution.Undefined("in the counterexample found among " + group(decoding)
                    + " an integer is out of the range of its Java type");
        }
    }

    /** The first condition of the kind that is false in the model: of the initial state, the round or the claim. */
    private Optional<Definedness> broken(Predicate<Definedness> kind, ProofObligation obligation, Structure structure) {
        List<Definedness> computed = new ArrayList<>(system.initial().defined());
        if (obligation.kind() != Kind.INITIAL) {
            computed = new ArrayList<>(system.rounds().get(obligation.round()).defined());
        }
        List<GuidedClaim> claims = new ArrayList<>(system.claims());
        for (GoodRoundChain chain : system.terminations()) {
            chain.links().forEach(link -> claims.add(link.reached()));
        }
        int here = obligation.round();
        int next = system.places().place(here + 1);
        for (GuidedClaim claim : claims) {
            for (GuidedClaim.At at : claim.at()) {
                for (Definedness each : at.defined()) {
                    if (at.round() == here) {
                        computed.add(each);
                        computed.add(each.with(system.initially(each.closed())));
                    }
                    if (at.round() == next && obligation.kind() != Kind.INITIAL) {
                        computed.add(each.with(system.after(here, each.closed())));
                    }
                }
            }
        }
        return computed.stream()
                .filter(kind)
                .filter(each -> !holds(each.closed(), structure))
                .findFirst();
    }

    /** Whether the formula holds in the model; values that the model leaves open are taken as decoded. */
    static boolean holds(Term formula, Structure model) {
        return Evaluator.holds(formula, StructureReader.completed(model, formula));
    }

    private Execution execute(
            ProofObligation obligation, StructureReader decoding, Structure structure, EarlierRounds earlier) {
        Map<String, Integer> parameters = new LinkedHashMap<>();
        system.parameters().forEach(it -> parameters.put(Vocabulary.fieldOf(it), decoding.parameter(it)));
        if (decoding.phase() >= Limits.ROUNDS / system.rounds().size()
                || parameters.values().stream().anyMatch(value -> Math.abs((long) value) > Limits.PARAMETER)) {
            return new Execution.Undefined("the counterexample found among " + group(decoding)
                    + " needs a phase or a parameter that engines do not accept");
        }
        Protocol<P> protocol;
        try {
            protocol = loader.load(parameters);
        } catch (ProtocolException e) {
            return new Execution.Undefined("it is false for the parameters " + parameters
                    + ", with which no process can be made: " + e.getMessage() + "; a constraint can exclude them");
        }
        OperationOrigin origin = obligation.origin();
        if (obligation.kind() == Kind.IN_RANGE || !isExecuted(origin)) {
            String state =
                    origin == OperationOrigin.GIVEN ? "an initial state" : "a state that satisfies the invariants";
            return new Execution.Undefined(
                    origin == OperationOrigin.INIT
                            ? "it is false for some inputs"
                            : "it is false in " + state + ", of " + group(decoding));
        }
        Optional<Definedness> overflow =
                earlier.overflow().or(() -> broken(Definedness::isInRange, obligation, structure));
        if (overflow.isPresent()) {
            return new Execution.Undefined(
                    "in the counterexample found among " + group(decoding) + " an integer overflows and wraps around: "
                            + overflow.get().where() + " " + overflow.get().what() + " is false");
        }
        boolean initial = obligation.kind() == Kind.INITIAL;
        RoundRelation relation = system.rounds().get(obligation.round());
        int round = initial ? 0 : system.places().round(decoding.phase(), obligation.round());
        boolean steps = !initial && obligation.kind() != Kind.FOLLOWS && !isAboutState(origin);
        int first = round - earlier.size();
        List<RecordedCoins.Toss> coins = initial ? decoding.initialCoins() : earlier.coins(first);
        List<HeardOfSets> heard = earlier.heardOf();
        if (steps) {
            coins.addAll(decoding.coins(relation, round));
            heard.add(decoding.heardOf(relation));
        }
        Schedule schedule = new Schedule(
                protocol.type().getName(),
                parameters,
                decoding.inputs(),
                decoding.coordinators(system.places().phase(round) + 1),
                coins,
                heard,
                initial ? Optional.empty() : Optional.of(moment(earlier.first(decoding), first)));
        return run(obligation, earlier, structure, decoding, protocol, schedule);
    }

    /** Whether a step in lock-step runs that code on the state of the model. */
    private static boolean isExecuted(OperationOrigin origin) {
        return switch (origin) {
            case CONSTRAINT, INIT, GIVEN, ASSUMPTION, CONDITION, ENFORCED, ENOUGH -> false;
            case OUTPUT, SEND, STATE_CLAIM, START, UPDATE, STEP_CLAIM, STATEMENT -> true;
        };
    }

    static String group(StructureReader decoding) {
        return decoding.n() + (decoding.n() == 1 ? " process" : " processes");
    }

    private static boolean isAbout(ProofObligation obligation, Definedness operation) {
        return operation.where().equals(obligation.where()) && obligation.name().contains(operation.what());
    }

    private static boolean isAboutState(OperationOrigin origin) {
        return origin == OperationOrigin.STATE_CLAIM
                || origin == OperationOrigin.START
                || origin == OperationOrigin.OUTPUT;
    }

    private static dev.earshot.specs.lockstep.Moment moment(StructureReader decoding, int round) {
        return new dev.earshot.specs.lockstep.Moment(
                round, decoding.alive(), decoding.states(Tense.INITIAL), decoding.states(Tense.NOW));
    }

    private Execution run(
            ProofObligation obligation,
            EarlierRounds earlier,
            Structure structure,
            StructureReader decoding,
            Protocol<P> protocol,
            Schedule schedule) {
        RoundRelation relation = system.rounds().get(obligation.round());
        List<HeardOfSets> own =
                schedule.rounds().subList(earlier.size(), schedule.rounds().size());
        List<List<List<Object>>> states = new ArrayList<>();
        Lockstep<P> run;
        try {
            run = schedule.start(protocol);
            states.add(values(run));
            Optional<Execution> astray = earlier.follow(schedule, run, states);
            if (astray.isPresent()) {
                return astray.get();
            }
            // a state in which a hypothesis throws does not satisfy it, whatever its formula says
            if (obligation.kind() == Kind.KEPT) {
                goal(obligation, protocol, run);
            } else if (obligation.kind() == Kind.INITIAL) {
                protocol.brokenGiven(run.now());
            }
            if (obligation.kind() == Kind.KEPT || obligation.kind() == Kind.STEP || obligation.kind() == Kind.LINK) {
                (earlier.size() == 0 ? schedule : ofLastRound(schedule, decoding, run.round(), own))
                        .brokenAssumption(protocol, conditions(obligation, protocol));
            }
        } catch (ProtocolException e) {
            return new Execution.Undefined("in the counterexample found among " + group(decoding)
                    + " an operation is not defined: " + e.getMessage());
        }
        Optional<Violation> violation = Optional.empty();
        if (obligation.kind() == Kind.ENFORCED || obligation.kind() == Kind.POSSIBLE) {
            violation = assumption(protocol, run, schedule.rounds().get(0), obligation.claim());
        }
        try {
            for (HeardOfSets heard : own) {
                run.step(heard);
                states.add(values(run));
            }
        } catch (StepException e) {
            violation = Optional.of(
                    new Violation(Violation.DEFINEDNESS, null, e.round() + 1, List.of(e.process()), e.getMessage()));
        }
        boolean differs = states.size() > earlier.size() + 1
                && Content.differ(states.get(earlier.size() + 1), decoding.states(Tense.AFTER));
        try {
            if (violation.isEmpty()) {
                violation = goal(obligation, protocol, run);
            }
        } catch (ProtocolException e) {
            return new Execution.Undefined(
                    "in the counterexample found among " + group(decoding) + " it is not defined: " + e.getMessage());
        }
        if (violation.isPresent()
                ? violation.get().claim().equals(expected(obligation))
                : hasInferredGoals && obligation.kind() == Kind.LINK && !differs) {
            Optional<Violation> named = obligation.kind() == Kind.LINK && earlier.size() > 0
                    ? violation.map(it -> ofTermination(obligation.claim(), it))
                    : violation;
            return new Execution.Reproduced(trace(protocol, schedule, states, named));
        }
        if (violation.isPresent() && violation.get().claim().equals(Violation.DEFINEDNESS)) {
            return new Execution.Undefined("in the counterexample found among " + group(decoding)
                    + " an operation is not defined: " + violation.get().falsePart());
        }
        if (differs && relation.chooses()) {
            return freeChoice(relation);
        }
        if (obligation.kind() == Kind.DEFINED && !isExact(obligation, relation)) {
            return new Execution.Undefined("in the counterexample found among " + group(decoding)
                    + " an operation is not defined, but the code does not reach it: it leaves a loop or a"
                    + " quantifier earlier, or a log level or assertions are disabled (java -ea enables them)");
        }
        Optional<String> unscheduled = decoding.unscheduled();
        if (unscheduled.isPresent()) {
            return new Execution.Undefined(
                    "the counterexample found among " + group(decoding) + " " + unscheduled.get());
        }
        if ((differs && indexes(relation))
                || obligation.alternatives().stream()
                        .anyMatch(each -> !MissingKeys.of(each, structure).isEmpty())) {
            return new Execution.Undefined("the counterexample found among " + group(decoding) + SOME_INTEGERS);
        }
        Optional<Definedness> unmodelled = broken(each -> !each.exact(), obligation, structure);
        if (unmodelled.isPresent()) {
            return new Execution.Undefined(
                    "in the counterexample found among " + group(decoding) + uncovered(unmodelled.get()));
        }
        throw new AssertionError("the model that refutes \"" + obligation.name() + "\" of " + protocol.name()
                + " does not reproduce: the real code gives " + states + " and "
                + violation.map(it -> "breaks \"" + it.claim() + "\"").orElse("breaks nothing") + "\n" + schedule
                + "\nthe model says\n" + decoding.states(Tense.AFTER));
    }

    static Execution freeChoice(RoundRelation relation) {
        return new Execution.OnlyWithFreeChoice("in the model " + relation.name()
                + " picks another of several messages than the code does when it runs");
    }

    static String uncovered(Definedness broken) {
        if (broken.kind() == Definedness.Kind.ENUMERATED) {
            return " the search had only some of the integers of the range at " + broken.where();
        }
        return " the code goes on with a value that proofs do not cover: " + broken.where() + " " + broken.what()
                + " is false";
    }

    /** The schedule of the obligation's own round alone. */
    private static Schedule ofLastRound(Schedule whole, StructureReader decoding, int round, List<HeardOfSets> own) {
        return new Schedule(
                whole.protocol(),
                whole.parameters(),
                whole.inputs(),
                whole.coordinators(),
                List.of(),
                own,
                Optional.of(moment(decoding, round)));
    }

    /** The violation under the name that it has in a run with all the good rounds, so that a replay finds it. */
    private static Violation ofTermination(String termination, Violation ofRound) {
        return new Violation(
                termination + ": " + ofRound.claim(),
                ofRound.where(),
                ofRound.round(),
                ofRound.witnesses(),
                ofRound.falsePart());
    }

    /** Has the same states as an execution gives them, which lets reports show the names of rounds and the messages. */
    private Trace trace(
            Protocol<P> protocol, Schedule schedule, List<List<List<Object>>> states, Optional<Violation> violation) {
        Trace plain = new Trace(schedule, protocol.fields().names(), states, violation);
        try {
            Trace executed = Trace.execute(protocol, schedule, "");
            return executed.states().size() == states.size()
                    ? new Trace(
                            schedule, plain.fields(), executed.states(), violation, executed.protocol(), plain.loop())
                    : plain;
        } catch (ProtocolException e) {
            // a constraint need not be defined in a state that no run reaches
            return plain;
        }
    }

    /** Whether the code throws whenever the operation is not defined. */
    private boolean isExact(ProofObligation obligation, RoundRelation relation) {
        List<GuidedClaim> claims = new ArrayList<>(system.claims());
        for (GoodRoundChain chain : system.terminations()) {
            chain.start().ifPresent(claims::add);
            chain.links().forEach(link -> claims.add(link.reached()));
        }
        return Stream.concat(
                        relation.defined().stream(),
                        claims.stream().flatMap(claim -> claim.at().stream()).flatMap(at -> at.defined().stream()))
                .filter(each -> isAbout(obligation, each))
                .allMatch(Definedness::exact);
    }

    /** Whether the round quantifies over integers, of which a model has only some. */
    static boolean indexes(RoundRelation relation) {
        return relation.updates().stream()
                .anyMatch(update -> Rewriting.contains(
                        update.value(),
                        part -> part instanceof Bind bind
                                && bind.variables().stream().anyMatch(it -> it.sort() == Sort.INT)));
    }

    private static String expected(ProofObligation obligation) {
        return switch (obligation.kind()) {
            case DEFINED, IN_RANGE -> Violation.DEFINEDNESS;
            case LINK -> obligation.alternatives().get(0).goal().label();
            case INITIAL, KEPT, FOLLOWS, STEP, ENFORCED, POSSIBLE -> obligation.claim();
        };
    }

    private Optional<Violation> goal(ProofObligation obligation, Protocol<P> protocol, Lockstep<P> run) {
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        if (obligation.kind() == Kind.DEFINED) {
            return throwing(protocol, run, watch);
        }
        for (Claim<P> claim : protocol.spec().claims()) {
            if (claim.name().equals(obligation.claim())) {
                return watch.check(claim, run);
            }
        }
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            for (GoodPhases.Link<P> link : phases.links()) {
                if (phases.name().equals(obligation.claim()) && link.reached().equals(expected(obligation))) {
                    return watch.check(link.reached(), link.where(), link.claim(), run.now());
                }
            }
        }
        return Optional.empty();
    }

    /** What the obligation assumes of the heard-of sets of its round. */
    private List<Assumption<P>> conditions(ProofObligation obligation, Protocol<P> protocol) {
        List<Assumption<P>> all = new ArrayList<>(protocol.spec().assumptions());
        protocol.spec().terminations().stream()
                .filter(phases -> phases.name().equals(obligation.claim()))
                .flatMap(phases -> phases.links().stream())
                .filter(link -> link.reached().equals(expected(obligation)))
                .forEach(link -> all.addAll(link.conditions()));
        return all;
    }

    /** The result or the claim whose code throws in the state of the run. */
    private Optional<Violation> throwing(Protocol<P> protocol, Lockstep<P> run, ClaimWatch<P> watch) {
        for (int p = 0; p < run.n(); p++) {
            try {
                run.output(Pid.of(p));
            } catch (StepException e) {
                return Optional.of(
                        new Violation(Violation.DEFINEDNESS, null, run.round(), List.of(e.process()), e.getMessage()));
            }
        }
        for (Claim<P> claim : protocol.spec().claims()) {
            Optional<Violation> thrown = thrown(run, claim.where(), () -> watch.check(claim, run));
            if (thrown.isPresent()) {
                return thrown;
            }
        }
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            Map<String, StateClaim<P>> reached = new LinkedHashMap<>();
            phases.start().ifPresent(start -> reached.put(start.name(), start.claim()));
            phases.links().forEach(link -> reached.put(link.reached(), link.claim()));
            for (Map.Entry<String, StateClaim<P>> claim : reached.entrySet()) {
                Optional<Violation> thrown = thrown(
                        run,
                        phases.where(),
                        () -> watch.check(claim.getKey(), phases.where(), claim.getValue(), run.now()));
                if (thrown.isPresent()) {
                    return thrown;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Violation> thrown(Lockstep<P> run, StackTraceElement where, Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (ProtocolException e) {
            return Optional.of(new Violation(Violation.DEFINEDNESS, where, run.round(), List.of(), e.getMessage()));
        }
    }

    private Optional<Violation> assumption(Protocol<P> protocol, Lockstep<P> run, HeardOfSets heard, String name) {
        GlobalState<P> hearing = run.now().hearing(heard);
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        return protocol.spec().assumptions().stream()
                .filter(assumption -> assumption.name().equals(name))
                .findFirst()
                .flatMap(assumption -> watch.check(name, assumption.where(), assumption::allows, hearing));
    }

    static List<List<Object>> values(Lockstep<?> run) {
        List<List<Object>> state = new ArrayList<>();
        for (Object[] process : run.values()) {
            state.add(Collections.unmodifiableList(Arrays.asList(process)));
        }
        return state;
    }
}
