package dev.earshot.verifier.validation;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.OperationOrigin.Stage;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Evaluates the premises that the verifier adds on executed steps with extreme values. A premise must hold in every step
 * that comes to its {@link Stage}, also if the code then throws or overflows, and such a fault must falsify a goal.
 *
 * @param <P> the processes
 */
@NullMarked
public final class PremiseCheck<P extends RoundProcess<?, ?>> {
    /** One step is executed for so many cases of translation validation. */
    private static final int SHARE = 10;

    /** The effort for one step, in the units of a meter. */
    private static final long MOST_EFFORT = 500_000;

    private final Protocol<P> protocol;
    private final RoundSystem read;
    private final RoundSystem simplified;
    private AddedPremises added;
    private final Map<Map<String, Integer>, Protocol<P>> instances = new HashMap<>();
    private boolean alters = true;

    /**
     * A check that has not begun.
     *
     * @param read the system as the code says it
     * @param simplified the system after simplification
     * @param proved the system that the obligations are of, with the invariants that were found
     */
    public PremiseCheck(
            Protocol<P> protocol,
            RoundSystem read,
            RoundSystem simplified,
            RoundSystem proved,
            List<ProofObligation> obligations) {
        this.protocol = protocol;
        this.read = ValidationUnit.withoutClaims(read);
        this.simplified = ValidationUnit.withoutClaims(simplified);
        this.added = DeepStack.call(() -> AddedPremises.of(proved, obligations));
    }

    /** Lets every message arrive as it was sent, for obligations that were rewritten to say so. */
    public PremiseCheck<P> unaltered() {
        alters = false;
        added = added.without(Vocabulary.SAFELY_HEARD);
        return this;
    }

    /** All that the outcome depends on, besides the code and the arguments of {@link #run}. */
    public List<Object> formulas() {
        return List.of(read, simplified, added, alters);
    }

    /** On how many executed steps the premises held. */
    private record Steps(int count) {}

    /** As {@link #run}, unless the store has the result for this code and these premises. */
    public int stored(
            TaskResultCache results, ProtocolCodeDigests code, long seed, int cases, BooleanSupplier cancelled) {
        return results.of(Steps.class, () -> List.of(code.ofRuns(), formulas(), cases, seed))
                .orElse(() -> new Steps(run(code.constantsOfRuns(), seed, cases, cancelled)))
                .count();
    }

    /**
     * Executes the steps, and returns how many could be made.
     *
     * @param constants what the class files mention
     * @param cases the number of cases of translation validation
     * @throws AssertionError if a step breaks a premise: an error of the verifier, not of the protocol
     */
    public int run(Collection<?> constants, long seed, int cases, BooleanSupplier cancelled) {
        return DeepStack.call(() -> {
            Aims aims = Aims.of(Root.of(read), constants).extreme();
            ValidationCaseSettings common =
                    ValidationCaseSettings.of(simplified, read.variables(), aims, List.of(Tense.NOW));
            int made = 0;
            for (int i = 0; i < (cases + SHARE - 1L) / SHARE && !cancelled.getAsBoolean(); i++) {
                int step = i;
                boolean[] isMade = {false};
                common = common.wideEnough(tried -> isMade[0] =
                        executes(tried, seed + step, step % read.rounds().size()));
                made += isMade[0] ? 1 : 0;
            }
            return made;
        });
    }

    private boolean executes(ValidationCaseSettings common, long seed, int round) {
        try {
            World world = new World(common, new SplittableRandom(seed), OptionalInt.of(round), false, false);
            Protocol<P> instance = world.parameters.isEmpty()
                    ? protocol
                    : instances.computeIfAbsent(
                            Map.copyOf(world.parameters), any -> protocol.withParameters(world.parameters));
            return world.meter.within(MOST_EFFORT, new Step(instance, world, seed)::check);
        } catch (JavaValues.Rejected | ProtocolException | ArithmeticException e) {
            // a constructor rejects the values, or a term is beyond long
            return false;
        }
    }

    /** An execution of {@code init} on random inputs, and of one round from a random state. */
    private final class Step {
        private final Protocol<P> instance;
        private final World world;
        private final String subject;
        private final Compared comparison;
        private final InitialCase<P> init;

        Step(Protocol<P> instance, World world, long seed) {
            this.instance = instance;
            this.world = world;
            this.subject = protocol.name() + ", seed " + seed + " with extreme values";
            this.comparison = new Compared(subject, world, Coverage.of(List.of()));
            this.init = new InitialCase<>(instance, List.of(read), world, comparison);
        }

        void check() {
            init.compare();
            Structure inputs = init.known();
            require(Stage.CONSTRUCTION, inputs);
            boolean isGiven = init.processes().size() < world.n || isGiven();
            if (holds(read.initial().defined(), inputs)) {
                require(Stage.INITIAL_STATE, initialised());
                checkRound();
            } else if (isGiven) {
                requireNoticed(OperationOrigin.INIT, inputs);
            }
        }

        /** Compares each simplified {@code given} with its code, on the state that {@code init} has really left. */
        private boolean isGiven() {
            GlobalState<P> start = new GlobalState<>(
                            init.processes(), read.rounds().size(), 0, PidSet.all(world.n))
                    .altering(instance.isAltered());
            int first = instance.spec().constraints().size();
            for (int i = 0; i < instance.spec().given().size(); i++) {
                Spec.Assumption<P> given = instance.spec().given().get(i);
                boolean[] holds = {false};
                if (Compared.thrownBy(() -> holds[0] = given.claim().holds(start)) != null) {
                    // it has not excluded the inputs, but may have a false goal of its own
                    return !isNoticed(OperationOrigin.GIVEN, initialised());
                }
                Structure state = world.startedAs(
                        init.processes().stream().map(instance.fields()::values).toArray(Object[][]::new));
                Term formula =
                        simplified.constraints().get(first + i).at().get(0).formula();
                if (holds(read.constraints().get(first + i).at().get(0).defined(), state)
                        && Evaluator.holds(formula, state) != holds[0]) {
                    throw broken(
                            "\"" + given.name() + "\" is " + holds[0] + ", but not so its simplified form " + formula,
                            state);
                }
                if (!holds[0]) {
                    return false;
                }
            }
            return true;
        }

        private Structure initialised() {
            return with(simplified.initial().updates(), Tense.INITIAL, init.known());
        }

        private void checkRound() {
            RoundRelation round = simplified.rounds().get(world.index);
            new RoundCase<>(instance, List.of(read), world, comparison).compare();
            Structure start = arrived(round, initialised());
            Structure step = new Choices(round.process(), round.coins(), world).made(start, round.operators());

            require(Stage.ROUND_START, step);
            if (passes(OperationOrigin.OUTPUT, step) && passes(OperationOrigin.SEND, step)) {
                require(Stage.RECEPTION, step);
                if (passes(OperationOrigin.UPDATE, step)) {
                    require(Stage.ROUND_END, with(round.updates(), Tense.AFTER, step));
                }
            }
        }

        /** An unaltered message is the term that was sent, also in the parts that mean nothing. */
        private Structure arrived(RoundRelation round, Structure before) {
            Structure.Builder after = before.toBuilder();
            round.arrival()
                    .ifPresent(arrival -> arrival.sent().forEach(sent -> {
                        for (List<Value> at : tuples(sent.arguments().size(), before)) {
                            List<Value> link = at.subList(0, 2);
                            if (!alters
                                    || before.valueOf(Vocabulary.HEARD, link)
                                            .equals(before.valueOf(Vocabulary.SAFELY_HEARD, link))) {
                                after.set(sent.function(), at, sent.valueIn(before, at));
                            }
                        }
                    }));
            return after.build();
        }

        /** Whether the code has no fault. Translation validation has compared these conditions with it. */
        private boolean passes(OperationOrigin origin, Structure step) {
            RoundRelation round = read.rounds().get(world.index);
            boolean passes = holds(
                    round.defined().stream()
                            .filter(each -> OperationOrigin.of(round, each) == origin)
                            .toList(),
                    step);
            if (!passes) {
                requireNoticed(origin, step);
            }
            return passes;
        }

        private boolean isNoticed(OperationOrigin origin, Structure step) {
            return added.demands().stream()
                    .filter(each -> each.origin() == origin && isHere(each.round(), origin.stage()))
                    .anyMatch(each -> !Evaluator.holds(each.goal(), step));
        }

        private void requireNoticed(OperationOrigin origin, Structure step) {
            if (!isNoticed(origin, step)) {
                throw broken(origin + " throws or overflows, and no goal is false", step);
            }
        }

        private void require(Stage stage, Structure step) {
            Map<Term, Boolean> values = new HashMap<>();
            for (AddedPremises.Premise each : added.premises()) {
                if (each.stage() == stage
                        && isHere(each.round(), stage)
                        && !values.computeIfAbsent(
                                each.hypothesis().formula(), formula -> Evaluator.holds(formula, step))
                        && each.conditions().stream().allMatch(condition -> Evaluator.holds(condition, step))) {
                    throw broken("at " + stage + " this is false: " + each.hypothesis(), step);
                }
            }
        }

        private boolean isHere(int round, Stage stage) {
            return round == world.index || !stage.isAfter(Stage.INITIAL_STATE);
        }

        private AssertionError broken(String what, Structure step) {
            return new AssertionError("an executed step breaks a premise of the proofs of " + subject + ": " + what
                    + "\n" + step + "this is an error in Earshot; please report it with the algorithm and the seed");
        }
    }

    private static boolean holds(List<Definedness> conditions, Structure step) {
        return conditions.stream().allMatch(each -> Evaluator.holds(each.closed(), step));
    }

    /** The structure with the state that the updates give at the moment. */
    private static Structure with(List<Layout.Update> updates, Tense moment, Structure before) {
        Structure.Builder after = before.toBuilder();
        for (Layout.Update update : updates) {
            after.computed(moment.of(update.function()), at -> update.valueIn(before, at));
        }
        return after.build();
    }

    private static List<List<Value>> tuples(int length, Structure structure) {
        return length == 0
                ? List.of(List.of())
                : tuples(length - 1, structure).stream()
                        .flatMap(first -> structure.domain(Sort.PID).stream()
                                .map(last -> Stream.concat(first.stream(), Stream.of(last))
                                        .toList()))
                        .toList();
    }
}
