package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.FieldLineLocator;
import dev.earshot.verifier.bytecode.classes.MentionedConstants;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.SourceLines;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.iteration.LoopAndCollectionReader;
import dev.earshot.verifier.bytecode.meanings.Meanings;
import dev.earshot.verifier.bytecode.printing.PrintReader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.ConstantFields;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.Presence;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads algorithms out of their class files: what {@code init}, {@code send}, {@code update} and the claims say, as
 * logic.
 *
 * <p>The reading starts from live objects. A process is really constructed; its final fields, the variables that
 * lambdas captured, static fields and enum constants are constants. The fields that are state become functions of the
 * process, parameters become symbols under the constraints of the specification. A reference that may be
 * null has a flag beside its value ({@code x.set}); each use creates an obligation that it is set.
 *
 * <p>Integers are mathematical; further obligations rule out overflow. Unreadable code is refused with its place; after
 * any refusal there is no system.
 */
public final class Reader {
    private enum Purpose {
        PROOF,
        PROOF_WITH_LATE_MESSAGES,
        /** Needs only the system as the code says it. */
        EXPLORATION
    }

    private final List<Path> roots;

    private Reader(List<Path> roots) {
        this.roots = List.copyOf(roots);
    }

    /** A reader that looks for sources, to quote them, where builds customarily keep them. */
    public static Reader create() {
        return withSources(List.of());
    }

    /** A reader that looks for sources in these folders first. */
    public static Reader withSources(List<Path> roots) {
        return new Reader(roots);
    }

    /**
     * Reads the algorithm and its claims.
     *
     * @hidden
     */
    @Internal
    public Reading read(Protocol<?> protocol) {
        return DeepStack.call(
                () -> reading(protocol, Purpose.PROOF, machine -> {}, rule -> {}, Optional.empty(), Set.of()));
    }

    /**
     * The same, and hands over the closing rule of each round that has one, and the reading of the output if there is
     * one. Both are over the state of the system to be proved.
     *
     * @hidden
     */
    @Internal
    public Reading readWithRules(Protocol<?> protocol, Consumer<ClosingRule> rules, Consumer<OutputReading> output) {
        return DeepStack.call(
                () -> reading(protocol, Purpose.PROOF, machine -> {}, rules, Optional.of(output), Set.of()));
    }

    /**
     * The source of a line of the algorithm, if it is found.
     *
     * @hidden
     */
    @Internal
    public Optional<String> source(Protocol<?> protocol, CodePlace place) {
        return new SourceLines(roots).line(protocol.type(), place);
    }

    /**
     * The source file of a place in the algorithm, if it is found.
     *
     * @hidden
     */
    @Internal
    public Optional<Path> sourceFile(Protocol<?> protocol, CodePlace place) {
        return new SourceLines(roots).file(protocol.type(), place);
    }

    /**
     * The calls of the author's own methods, over the state of the system to be proved; none if the code is refused. They
     * come from a reading of their own, so they change no formula of a proof.
     *
     * @hidden
     */
    @Internal
    public List<HelperCall> helperCalls(Protocol<?> protocol) {
        return DeepStack.call(() -> {
            List<HelperReader> helpers = new ArrayList<>();
            Reading reading = reading(
                    protocol,
                    Purpose.PROOF,
                    machine -> helpers.add(new HelperReader(machine)),
                    rule -> {},
                    Optional.empty(),
                    Set.of());
            if (reading.system().isEmpty()) {
                return List.of();
            }
            UnaryOperator<Term> restated = Presence.restating(reading.read().orElseThrow(), reading.orElseThrow());
            return helpers.get(0).calls().stream()
                    .map(call -> call.map(restated))
                    .toList();
        });
    }

    Reading read(Protocol<?> protocol, Set<String> told, Runnable checkpoint) {
        Consumer<Machine> forExplorer = machine -> {
            machine.checkpoint = checkpoint;
            machine.doubtsFailures = true;
        };
        return DeepStack.call(
                () -> reading(protocol, Purpose.EXPLORATION, forExplorer, rule -> {}, Optional.empty(), told));
    }

    /**
     * The same where each altered message stands for a late one. Such a message was sent, so its maps have an entry for
     * each process.
     *
     * @hidden
     */
    @Internal
    public Reading readLate(Protocol<?> protocol) {
        return DeepStack.call(() -> reading(
                protocol, Purpose.PROOF_WITH_LATE_MESSAGES, machine -> {}, rule -> {}, Optional.empty(), Set.of()));
    }

    /**
     * Invariants that the constructors of records suggest for a system that was read of the protocol; not proved.
     *
     * @hidden
     */
    @Internal
    public List<GuidedClaim> guesses(Protocol<?> protocol, RoundSystem system) {
        return DeepStack.call(() -> {
            RoundProcess<?, ?> sample = protocol.host(1, Pid.of(0), Coordinators.rotating(1), Coins.none())
                    .process();
            Refusals ignored = new Refusals(new SourceLines(List.of()));
            Machine machine = new Machine(new Model(protocol, sample, false), ignored, Meanings::of);
            machine.iteration = new LoopAndCollectionReader();
            machine.printing = new PrintReader();
            return ConstructorInvariants.invariants(machine, system.variables());
        });
    }

    private <P extends RoundProcess<?, ?>> Reading reading(
            Protocol<P> protocol,
            Purpose purpose,
            Consumer<Machine> setUp,
            Consumer<ClosingRule> rules,
            Optional<Consumer<OutputReading>> outputs,
            Set<String> told) {
        return reading(protocol, purpose, setUp, rules, outputs, told, Optional.empty());
    }

    /**
     * The first reading shows which fields are constant, and the next one uses their values. A round that was refused
     * for want of them may turn out to write one, which is then given up.
     *
     * @param assumed empty in the first reading
     */
    private <P extends RoundProcess<?, ?>> Reading reading(
            Protocol<P> protocol,
            Purpose purpose,
            Consumer<Machine> setUp,
            Consumer<ClosingRule> rules,
            Optional<Consumer<OutputReading>> outputs,
            Set<String> told,
            Optional<ConstantFields> assumed) {
        boolean isLate = purpose == Purpose.PROOF_WITH_LATE_MESSAGES;
        Refusals refusals = new Refusals(new SourceLines(roots), protocol.type());
        Optional<RoundSystem> read = Optional.empty();
        List<String> notes = List.of();
        List<ClosingRule> closing = List.of();
        ReadingTrace trace = ReadingTrace.NONE;
        Set<SequencePart> varying = Set.of();
        Optional<OutputReading> output = Optional.empty();
        try {
            new ClassFiles().requireAsCompiled(protocol.type());
            ProcessHost<P> host = protocol.host(1, Pid.of(0), Coordinators.rotating(1), Coins.none());
            Machine machine = new Machine(new Model(protocol, host.process(), isLate), refusals, Meanings::of);
            machine.model.refusedFields().forEach(problem -> refuse(protocol, problem, refusals));
            machine.model.assume(assumed.orElse(ConstantFields.NONE));
            setUp.accept(machine);
            ProtocolReader<P> reader = new ProtocolReader<>(protocol, host, machine);
            read = Optional.of(reader.read());
            // the explorer asks which fields the code reads
            ConstantFields constants = purpose == Purpose.EXPLORATION
                    ? ConstantFields.NONE
                    : assumed.isEmpty()
                            ? constantFields(protocol, read.get()).where(machine.model::wasRead)
                            : assumed.get().keptBy(read.get());
            if (constants.size() != machine.model.constantFields().size()) {
                return reading(protocol, purpose, setUp, rules, outputs, told, Optional.of(constants));
            }
            closing = reader.closingRules();
            trace = machine.recorder.trace();
            varying = machine.model.varyingParts();
            notes = Stream.concat(reader.notes().stream(), isLate ? Stream.empty() : silences(protocol, read.get()))
                    .toList();
            if (outputs.isPresent() && refusals.all().isEmpty()) {
                output = new OutputReader<>(protocol, machine).read(read.get());
            }
            if (!told.isEmpty() && refusals.all().isEmpty()) {
                read = Optional.of(new OutputReader<>(protocol, machine).withToldClaims(read.get(), told));
            }
        } catch (Unreadable problem) {
            refuse(protocol, problem, refusals);
        }
        if (!refusals.all().isEmpty()) {
            return new Reading(
                    Optional.empty(),
                    Optional.empty(),
                    refusals.reported(),
                    List.of(),
                    Set.of(),
                    Set.of(),
                    ReadingTrace.NONE);
        }
        RoundSystem said = read.orElseThrow();
        if (purpose == Purpose.EXPLORATION) {
            return new Reading(
                    Optional.of(said), Optional.empty(), List.of(), List.of(), Set.of(), Set.of(), ReadingTrace.NONE);
        }
        RoundSystem system = Presence.use(said, FieldsUnaffectedByInitOverflow.inexactInGiven(protocol, said));
        UnaryOperator<Term> restated = Presence.restating(said, system);
        closing.forEach(rule -> rules.accept(rule.map(restated)));
        output.ifPresent(it -> outputs.orElseThrow().accept(it.map(restated)));
        return new Reading(
                Optional.of(said),
                Optional.of(system),
                List.of(),
                notes,
                MentionedConstants.of(protocol),
                varying,
                trace);
    }

    /** A {@code given} is evaluated on what {@code init} has really left, even after an overflow. */
    private static ConstantFields constantFields(Protocol<?> protocol, RoundSystem system) {
        ConstantFields all = ConstantFields.of(system);
        if (all.size() == 0
                || protocol.spec().given().isEmpty()
                || system.initial().defined().stream().noneMatch(Definedness::isInRange)) {
            return all;
        }
        Set<Function> exact = FieldsUnaffectedByInitOverflow.of(protocol, true);
        return all.where(field -> exact.containsAll(field.functions()));
    }

    private static void refuse(Protocol<?> protocol, Unreadable problem, Refusals refusals) {
        problem.field()
                .flatMap(FieldLineLocator::first)
                .ifPresentOrElse(
                        site -> refusals.add(site, problem),
                        () -> refusals.add(
                                new CodePlace(protocol.type().getSimpleName(), 0),
                                problem.getMessage(),
                                protocol.name()));
    }

    /** A proof for altered messages is easily taken for one that covers forged messages too. */
    private static Stream<String> silences(Protocol<?> protocol, RoundSystem system) {
        return system.rounds().stream()
                .filter(round -> protocol.isAltered() && round.sends() != Literal.TRUE)
                .map(round -> "in round " + round.name()
                        + " a Byzantine process cannot forge a message that the code does not send; send an"
                        + " empty one to cover that");
    }
}
