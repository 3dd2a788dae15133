package dev.earshot.verifier.bytecode;

import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.RoundFieldComparison;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.TypeArguments;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.FieldLineLocator;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Constants;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.iteration.CollectionOwnership;
import dev.earshot.verifier.bytecode.iteration.LoopAndCollectionReader;
import dev.earshot.verifier.bytecode.iteration.MailboxOperatorFactory;
import dev.earshot.verifier.bytecode.printing.PrintReader;
import dev.earshot.verifier.bytecode.values.Fitting;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.SequencePartField;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Branch;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.SequentialCompositionFacts;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads one algorithm: its initial state, its rounds, then its claims. */
final class ProtocolReader<P extends RoundProcess<?, ?>> {
    private static final String UPDATE = "(Ldev/earshot/specs/Mailbox;)V";
    private static final String SEND = "(Ldev/earshot/specs/Outbox;)V";
    private static final String INIT = "(Ljava/lang/Object;)V";

    private final Protocol<P> protocol;
    private final ProcessHost<P> host;
    private final Machine machine;
    private final LoopAndCollectionReader iterations = new LoopAndCollectionReader();
    private final PrintReader prints = new PrintReader();
    private final Model model;
    private final Output output;
    private final Enough enough;

    ProtocolReader(Protocol<P> protocol, ProcessHost<P> host, Machine machine) {
        this.protocol = protocol;
        this.host = host;
        this.machine = machine;
        machine.iteration = iterations;
        machine.printing = prints;
        this.model = machine.model;
        this.output = new Output(machine, protocol.type());
        this.enough = new Enough(machine);
    }

    /** What a reader of reports should know besides; once all is read. */
    List<String> notes() {
        return Stream.concat(
                        output.note().filter(any -> !protocol.spec().allowsChangingOutputs()).stream(),
                        prints.note().stream())
                .toList();
    }

    /** When the rounds close; once all is read. */
    List<ClosingRule> closingRules() {
        return enough.rules();
    }

    /** Reads all of it; what cannot be read is recorded, and the result then means nothing. */
    RoundSystem read() {
        model.whole().all().forEach(part -> {
            machine.reproducible.requireOf(part.type());
            requireSameConstants(part);
            if (!part.isSequence()) {
                RoundList.requireFixed(part.type(), machine);
            }
        });
        requireSameStart();
        InitialState initial = initial();
        model.forgetReads();
        HandoverReader handover = new HandoverReader(machine, initial, this::start);
        List<RoundRelation> rounds = new ArrayList<>();
        for (int i = 0; i < protocol.rounds().size(); i++) {
            rounds.add(round(i, handover));
        }
        ClaimReader<P> claims = new ClaimReader<>(protocol.spec(), machine, protocol);
        RoundSystem system = new RoundSystem(
                protocol.name(),
                model.variables(),
                model.parameters(),
                claims.constraints(),
                initial,
                rounds,
                List.of(),
                claims.assumptions(),
                claims.enforced(),
                claims.claims(),
                claims.terminations(),
                SequentialCompositionFacts.of(
                        model.order().opening(), model.order().perPhase(), handover.operations),
                machine.counters.found(model));
        return model.constantFields().statedIn(system);
    }

    /** A constant of one process must be the same in the next one that is made. */
    private void requireSameConstants(SequencePart part) {
        Object sample = part.in(host.process());
        Object other = part.in(protocol.make());
        for (Field field : Model.fields(part.type())) {
            if (model.isConstant(field) && !field.isSynthetic() && !isVariable(field) && !Loggers.isField(field)) {
                Object one = Constants.value(field, sample);
                Object two = Constants.value(field, other);
                if (!Constants.areSame(one, two)
                        && !new RoundFieldComparison(sample, other, Content::same).areAlike(one, two)) {
                    throw new Unreadable("final field " + field.getName() + " is " + one + " in one process and " + two
                            + " in the next; a constant must be the same in all processes");
                }
            }
        }
    }

    /** The state before {@code init} is read from one process, which stands for all. */
    private void requireSameStart() {
        for (ProcessConstants.Constant constant : ProcessConstants.of(protocol).all()) {
            if (constant.kind() == ProcessConstants.Kind.INITIAL
                    && constant.value().varies()
                    && machine.refusals.all().isEmpty()) {
                throw new Unreadable("field " + constant.name()
                        + " starts with a different value in each process; pass what differs to init as the input");
            }
        }
    }

    private Val.Process process(Var p, View view) {
        Val.Process process = new Val.Process(p, view);
        model.setSelf(process);
        return process;
    }

    InitialState initial() {
        Var p = Var.fresh("p", Sort.PID);
        machine.target = new Target(Target.Kind.INIT, Optional.of(p), null, null);
        Map<Object, Val> heap = model.parameters().isEmpty() ? model.constructed() : constructor(p);
        if (model.hasCollections()
                && Arrays.stream(fieldsOf(protocol.make())).anyMatch(machine.constants::holdsOwned)) {
            throw new Unreadable("two processes start with the same mutable object; make a new one for each");
        }
        Val.Process process = process(p, new View(Tense.NOW, Terms.integer(0), 0, false));
        Val input = model.input()
                .<Val>map(layout -> new Val.Data(layout.read(p, Tense.NOW)))
                .orElse(Val.Data.NULL);
        ClassFiles.Code init = run(protocol.type(), "init", INIT, List.of(process, input), heap);
        List<Datum> values = values(heap, p, init);
        return new InitialState(
                p, model.input(), machine.target.coins, values, write(p, values), List.copyOf(machine.target.defined));
    }

    /** The state as the constructor leaves it, for any values of the parameters. */
    private Map<Object, Val> constructor(Var p) {
        Val.Process process = process(p, new View(null, null, 0, false));
        Map<Object, Val> heap = model.blank();
        List<Val> arguments = new ArrayList<>(List.of(process));
        model.parameters().forEach(parameter -> arguments.add(Val.integer(Terms.apply(parameter))));
        Set<String> names = protocol.parameters().keySet();
        String descriptor = ClassParameters.of(protocol.type())
                .constructorOf(names)
                .map(it -> "(" + "I".repeat(it.getParameterCount()) + ")V")
                .orElseThrow(
                        () -> new Unreadable(
                                "a proof for all values of " + String.join(" and ", names)
                                        + " needs a constructor that takes nothing else; verify Protocol.fixed(), or take only ints and give each a field with @Parameter"));
        machine.target.inConstructor = true;
        run(protocol.type(), "<init>", descriptor, arguments, heap);
        machine.target.inConstructor = false;
        model.parameterFields().forEach((field, parameter) -> {
            Val value = heap.remove(field);
            if (value == null || Numbers.term(value) != Terms.apply(parameter)) {
                throw new Unreadable("parameter " + field.getName()
                        + " is not simply set from the constructor's argument; store the argument unchanged, and"
                        + " compute other fields from it");
            }
        });
        heap.forEach((key, value) -> {
            // validation compares the state after init
            if (SequencePartField.isKey(key)
                    && !(model.hasCollections() && isVariable(SequencePartField.of(key)))
                    && !(model.whole().isSequence() && machine.refusals.mark() > 0)) {
                requireAsInSample(SequencePartField.of(key), model.owner(key).in(host.process()), value);
            }
        });
        requireStandardObject();
        model.derive(heap, machine.target.defined);
        heap.keySet().removeIf(key -> SequencePartField.isKey(key) && !isVariable(SequencePartField.of(key)));
        return heap;
    }

    /** A proof for all parameters is about what the constructor makes of them, and not about what a supplier adds. */
    private void requireStandardObject() {
        List<ProcessConstants.Constant> added =
                ProcessConstants.of(protocol).differences().orElse(List.of());
        if (!added.isEmpty() && machine.refusals.all().isEmpty()) {
            throw new Unreadable("the process made here has " + added.get(0).text()
                    + ", which is not what the constructor computes from the parameters; make it a parameter too, or"
                    + " verify Protocol.fixed()");
        }
    }

    /** The process that was really made has the constants that its constructor computes from its parameters. */
    private void requireAsInSample(Field field, Object owner, Val computed) {
        Structure.Builder values = Structure.of(1);
        model.parameters()
                .forEach(it -> values.set(
                        it,
                        new Value.Int(
                                Objects.requireNonNull(protocol.parameters().get(Vocabulary.fieldOf(it))))));
        Val actual = machine.constants.read(field, owner);
        Term term = Numbers.term(computed);
        boolean same = term != null && Numbers.term(actual) != null
                ? areSame(term, Numbers.term(actual), values.build())
                : computed instanceof Val.Data one && actual instanceof Val.Data two
                        ? areSame(one.datum(), two.datum(), values.build())
                        : computed.equals(actual);
        if (!same && !(computed instanceof Val.Poison)) {
            throw new Unreadable(
                    "field " + field.getName() + " of the process made here is " + Constants.value(field, owner)
                            + ", which is not what the constructor computes from the parameters; make it a parameter"
                            + " too");
        }
    }

    private static boolean areSame(Term computed, Term actual, Structure parameters) {
        return computed.free().isEmpty()
                && Evaluator.evaluate(computed, parameters).equals(Evaluator.evaluate(actual, parameters));
    }

    /** Whether two constants are the same; sets of all processes or of none have bound variables of their own. */
    private static boolean areSame(Datum computed, Datum actual, Structure parameters) {
        if (computed.equals(actual)) {
            return true;
        }
        if (computed instanceof Datum.Atom one && actual instanceof Datum.Atom two) {
            return areSame(one.term(), two.term(), parameters);
        }
        if (computed instanceof Datum.Members one && actual instanceof Datum.Members two) {
            return one.body() instanceof Literal && one.body() == two.body();
        }
        if (computed instanceof Datum.Maybe one && actual instanceof Datum.Maybe two) {
            return one.optional() == two.optional()
                    && areSame(one.present(), two.present(), parameters)
                    && (two.present() == Literal.FALSE || areSame(one.content(), two.content(), parameters));
        }
        return computed instanceof Datum.Product one
                && actual instanceof Datum.Product two
                && one.type() == two.type()
                && IntStream.range(0, one.components().size())
                        .allMatch(i -> areSame(
                                one.components().get(i), two.components().get(i), parameters));
    }

    private Object[] fieldsOf(P process) {
        return model.keys().stream()
                .map(key -> Constants.value(
                        SequencePartField.of(key), model.owner(key).in(process)))
                .toArray();
    }

    private boolean isVariable(Field field) {
        return protocol.fields().fields().contains(field);
    }

    private ClassFiles.Code run(
            Class<?> type, String name, String descriptor, List<Val> arguments, Map<Object, Val> heap) {
        ClassFiles.Code code = name.equals("<init>")
                ? machine.files.constructor(type, descriptor)
                : machine.files.code(type, name, descriptor);
        try {
            if (model.hasCollections() && (name.equals("init") || name.equals("update"))) {
                iterations.ownership().enter(at(code, heap));
            }
            machine.call(code, arguments, heap, Path.START, null);
        } catch (Machine.NeverReturns never) {
            // it always throws, which is an obligation that fails; what it would have done is of no importance
            heap.put(StackFrame.Sent.ADDRESSED, Val.bool(Literal.FALSE));
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            machine.refusals.add(code.start(), Unreadable.of(problem));
        }
        return code;
    }

    private Call at(ClassFiles.Code code, Map<Object, Val> heap) {
        ClassFiles.Code written = machine.files.written(code);
        return new Call(machine, written.method().name, "", List.of(), heap, Path.START, written.start());
    }

    /** The values of the state variables; after an error, those they had. */
    private List<Datum> values(Map<Object, Val> heap, Var p, ClassFiles.Code code) {
        List<Datum> values = null;
        try {
            if (model.hasCollections()) {
                iterations.ownership().leave(at(code, heap));
                model.fixLengths(at(code, heap));
            }
            values = model.values(heap);
        } catch (Unreadable problem) {
            machine.refusals.add(
                    problem.field()
                            .flatMap(FieldLineLocator::first)
                            .orElse(at(code, heap).site()),
                    problem);
        } catch (Machine.NeverReturns never) {
            machine.refusals.add(at(code, heap).site(), "a list with null is stored; use Optional for its elements");
        }
        if (values != null) {
            return values;
        }
        if (machine.refusals.all().isEmpty()) {
            throw new AssertionError("a field was left with an error that was not recorded");
        }
        return model.variables().stream()
                .map(variable -> variable.layout().read(p, Tense.NOW))
                .toList();
    }

    private List<Layout.Update> write(Var p, List<Datum> values) {
        List<Layout.Update> updates = new ArrayList<>();
        List<StateVariable> variables = model.variables();
        for (int i = 0; i < values.size(); i++) {
            updates.addAll(variables.get(i).layout().write(p, values.get(i)));
        }
        return updates;
    }

    /** The state after {@code init} of a part. */
    private List<Datum> start(Val.Process part, Val input, Map<Object, Val> heap) {
        model.setSelf(part);
        return values(
                heap, (Var) part.pid(), run(model.part(part.view()).type(), "init", INIT, List.of(part, input), heap));
    }

    private RoundRelation round(int index, HandoverReader handover) {
        Object round = host.roundAt(index);
        View view = new View(Tense.NOW, Vocabulary.phase(), index, false)
                .of(model.whole().running(index));
        Var q = Var.fresh("q", Sort.PID);
        Var p = Var.fresh("p", Sort.PID);
        String name = protocol.roundName(index);
        Optional<List<Definedness>> putOut = output.defined(view.of(model.whole()));

        machine.target = new Target(Target.Kind.SEND, Optional.of(q), p, null);
        Map<Object, Val> sending = model.symbolic(process(q, view));
        sending.put(StackFrame.Sent.CALLED, Val.bool(Literal.FALSE));
        sending.put(StackFrame.Sent.ADDRESSED, Val.bool(Literal.FALSE));
        sending.put(StackFrame.Sent.MESSAGE, new Val.Data(new Datum.Nothing()));
        ClassFiles.Code send =
                run(round.getClass(), "send", SEND, List.of(machine.constants.of(round), Val.Given.OUTBOX), sending);
        Term sends = Numbers.term(sending.get(StackFrame.Sent.ADDRESSED));
        Datum message = sending.get(StackFrame.Sent.MESSAGE).datum();
        if (message != null) {
            CollectionOwnership.refuseSublists(message, "sent", machine.refusals);
        }
        if (message == null && machine.refusals.all().isEmpty()) {
            throw new Unreadable("what round " + name + " sends is not data in every case");
        }
        Target.requireSame(sends, "to whom round " + name + " sends");
        if (message != null) {
            Target.requireSame(message, "what round " + name + " sends");
        }
        List<Definedness> defined = new ArrayList<>(machine.target.defined);
        List<Branch> branches = new ArrayList<>(machine.target.branches());
        Optional<Arrival> arrival = model.isAltered() && message != null
                ? arriving(index, name, send).map(layout -> arrival(layout, name, q, p, sends, message))
                : Optional.empty();
        Term whole = arrival.isEmpty() ? Literal.TRUE : Terms.forAll(p, Terms.implies(sends, Arrival.isWhole(message)));
        if (whole != Literal.TRUE) {
            String what = "what is sent holds no null, as what it is altered into does not";
            CodePlace at = send.start().place();
            defined.add(new Definedness(Definedness.Kind.DEFINED, at, List.of(), what, Optional.of(q), whole, false));
        }
        List<MailboxOperator> ofSender = operatorsOfSender(sends, message, q, p);
        Received received = new Received(q, p, sends, message, arrival);
        machine.target = new Target(Target.Kind.UPDATE, Optional.of(p), null, received);
        machine.target.operators.addAll(ofSender);
        Map<Object, Val> heap = model.symbolic(process(p, view));
        ClassFiles.Code update = run(
                round.getClass(), "update", UPDATE, List.of(machine.constants.of(round), Val.Mailbox.RECEIVED), heap);
        List<Datum> values = values(heap, p, update);
        if (!machine.target.tentative.isEmpty()) {
            MailboxOperatorFactory.prune(machine.target, values);
        }
        machine.target.requireSameOperators();
        defined.addAll(machine.target.defined);
        List<MailboxOperator> operators = machine.target.operators;
        List<Coin> coins = Stream.concat(Stream.ofNullable(machine.target.commonCoin), machine.target.coins.stream())
                .toList();
        branches.addAll(machine.target.branches());
        values = model.constantFields().unchanged(model.variables(), p, values);
        values = handover.after(index, update.start().place(), p, values, defined);
        putOut.ifPresent(defined::addAll);
        Optional<List<Definedness>> waiting = enough.defined(index, round, process(p, view), p, received, operators);
        return new RoundRelation(
                index,
                name,
                messageType(round.getClass()),
                update.start().place(),
                q,
                p,
                sends,
                message == null ? new Datum.Nothing() : message,
                arrival,
                values,
                write(p, values),
                operators,
                coins,
                defined,
                waiting,
                putOut.isPresent(),
                branches);
    }

    /** The operators that {@code send} has declared, over the process like those of {@code update}. */
    private List<MailboxOperator> operatorsOfSender(Term sends, Datum message, Var sender, Var process) {
        if (machine.target.operators.isEmpty() || message == null) {
            return List.of();
        }
        MailboxOperatorFactory.prune(machine.target, List.of(message, new Datum.Atom(sends, boolean.class)));
        return machine.target.operators.stream()
                .map(it -> new MailboxOperator(
                        it.kind(),
                        it.function(),
                        it.receivers().stream()
                                .map(each -> each.equals(sender) ? process : each)
                                .toList(),
                        it.sender(),
                        Rewriting.substitute(it.member(), sender, process),
                        Rewriting.substitute(it.key(), sender, process),
                        it.rank()))
                .toList();
    }

    /** The layout of altered messages; empty if their type is refused. */
    private Optional<Layout> arriving(int index, String name, ClassFiles.Code send) {
        try {
            return Optional.of(model.arriving(index));
        } catch (Unreadable problem) {
            machine.refusals.add(
                    send.start(), "the messages of round " + name + ", which may be altered: " + problem.getMessage());

            return Optional.empty();
        }
    }

    /** What arrives where messages may be altered. */
    private Arrival arrival(Layout layout, String name, Var q, Var p, Term sends, Datum message) {
        Datum whole = Arrival.whole(message);
        if (!Fitting.fits(layout, whole)) {
            throw new Unreadable(
                    "round " + name + " uses an unchecked cast to send a message of the wrong type; remove the cast");
        }
        return Arrival.of(layout, p, q, Vocabulary.heard(p, q), sends, whole);
    }

    /** The mailbox of p, from what q sends to p; the message is null if it could not be read. */
    private record Received(Var q, Var p, Term sends, Datum message, Optional<Arrival> arrival)
            implements Target.Received {
        @Override
        public Term from(Term sender) {
            return Terms.and(Vocabulary.heard(p, sender), Rewriting.substitute(sends, q, sender));
        }

        @Override
        public Val message(Term sender) {
            if (arrival.isPresent()) {
                return new Val.Data(arrival.get().message(p, sender));
            }
            return message == null
                    ? Val.Poison.WORD
                    : new Val.Data(message.map(term -> Rewriting.substitute(term, q, sender)));
        }
    }

    private static String messageType(Class<?> round) {
        Type message = TypeArguments.of(round).get(Round.class.getTypeParameters()[0]);
        return message == null ? "?" : text(message);
    }

    private static String text(Type type) {
        if (type instanceof ParameterizedType generic) {
            List<String> arguments = Stream.of(generic.getActualTypeArguments())
                    .map(ProtocolReader::text)
                    .toList();
            return text(generic.getRawType()) + "[" + String.join(", ", arguments) + "]";
        }
        return type instanceof Class<?> c ? c.getSimpleName() : type.getTypeName();
    }
}
