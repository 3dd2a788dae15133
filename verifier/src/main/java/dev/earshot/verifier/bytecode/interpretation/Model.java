package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Fitting;
import dev.earshot.verifier.bytecode.values.FixedArrayLengths;
import dev.earshot.verifier.bytecode.values.Gathering;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.SequencePartField;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.ConstantFields;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What an algorithm is made of: state variables, parameters, constants, and a live process. */
public final class Model {
    private final RoundProcess<?, ?> sample;
    private final SequencePart whole;
    /** The objects of the sample and of its parts. */
    private final Map<Object, SequencePart> samples = new IdentityHashMap<>();
    /** By second part, its initial state. */
    private final Map<SequencePart, Started> started = new HashMap<>();

    private final Set<SequencePart> varyingParts = new HashSet<>();
    /** By {@link SequencePartField#key}, as are the other maps of fields. */
    private final Map<Object, StateVariable> variables = new LinkedHashMap<>();

    /** In the order in which the constructor takes them. */
    private final List<Function> parameters = new ArrayList<>();
    /** Those that a field holds, outside the state. */
    private final Map<Field, Function> parameterFields = new LinkedHashMap<>();
    /** Final fields that the constructor computes from the parameters. */
    private final Map<Object, Val> derived = new HashMap<>();
    /** What must hold so that the constructor computes them without an overflow. */
    private List<Definedness> derivedInRange = List.of();

    private final Map<Object, Unreadable> refused = new LinkedHashMap<>();
    private final Optional<Layout> input;
    final Layouts layouts;
    final Protocol<?> protocol;
    private final Ranges ranges;
    private final RoundOrder order;
    /** The process that is being read, for objects that lead to the sample. */
    private Val self;

    Constants constants;

    /** The state fields whose values are read in their place. */
    private ConstantFields constantFields = ConstantFields.NONE;
    /** The fields that code has read since {@link #forgetReads}. */
    private final Set<Object> keysRead = new HashSet<>();

    /** @param isLate whether altered messages stand for late ones */
    public Model(Protocol<?> protocol, RoundProcess<?, ?> sample, boolean isLate) {
        this.sample = sample;
        this.protocol = protocol;
        this.order = protocol.roundOrder();
        this.layouts = new Layouts(protocol, isLate);
        this.whole = ProtocolStructure.whole(protocol);
        whole.all().forEach(part -> samples.put(part.in(sample), part));
        List<SequencePart> owners = ProtocolStructure.owners(protocol);
        for (int i = 0; i < owners.size(); i++) {
            SequencePart part = owners.get(i);
            Field field = protocol.fields().fields().get(i);
            try {
                variables.put(
                        SequencePartField.key(part, field),
                        new StateVariable(part.prefix() + field.getName(), layouts.ofField(part, field)));
            } catch (Unreadable problem) {
                refused.put(SequencePartField.key(part, field), problem);
            }
        }
        protocol.parameters().keySet().forEach(this::tellParameter);
        try {
            this.input = layouts.ofInput();
        } catch (Unreadable problem) {
            // a field that keeps the input has a line to point at
            throw refused.values().stream().findFirst().orElse(problem);
        }
        this.ranges = new Ranges(order.perPhase(), parameters());
        variables.values().forEach(variable -> ranges.tell(variable.layout()));
        input.ifPresent(ranges::tell);
    }

    private void tellParameter(String name) {
        Function parameter = Vocabulary.parameter(name, !unused(name).equals(name));
        parameters.add(parameter);
        ClassParameters.of(sample.getClass())
                .field(name)
                .filter(field -> !protocol.fields().fields().contains(field))
                .ifPresent(field -> parameterFields.put(field, parameter));
    }

    public void assume(ConstantFields constant) {
        constantFields = constant;
    }

    public ConstantFields constantFields() {
        return constantFields;
    }

    public void forgetReads() {
        keysRead.clear();
    }

    public boolean wasRead(StateVariable field) {
        return keysRead.stream().map(variables::get).anyMatch(field::equals);
    }

    /** Why fields have no layout. They hold poison, so that the code can still be read for its other refusals. */
    public List<Unreadable> refusedFields() {
        return List.copyOf(refused.values());
    }

    /** The known ranges of integers. */
    public Ranges ranges() {
        return ranges;
    }

    public RoundOrder order() {
        return order;
    }

    /** The name, or one like it that no symbol of this algorithm has yet. */
    public String unused(String name) {
        return layouts.unused(name);
    }

    boolean isSample(Object object) {
        return samples.containsKey(object);
    }

    /** The sample or one of its parts, in the process that is being read. */
    Val ofSample(Object object) {
        Val.Process process = (Val.Process) self();
        return new Val.Process(process.pid(), process.view().of(samples.get(object)));
    }

    public SequencePart whole() {
        return whole;
    }

    /** What the view sees. */
    public SequencePart part(View view) {
        return view.part() == null ? whole : view.part();
    }

    /** The part that has the field with this key. */
    public SequencePart owner(Object key) {
        return key instanceof SequencePartField field ? field.part() : whole;
    }

    /**
     * Whether an inner object of this class of processes may belong to another part than the one at hand. A sequence sees
     * the objects of several, and one that is handed over stays with its maker unless the receiver is of that class too.
     */
    public boolean mayBeOtherPart(Class<?> outer) {
        return self instanceof Val.Process process
                && (part(process.view()).isSequence()
                        || !outer.isAssignableFrom(part(process.view()).type()));
    }

    /** The keys of the state variables, in order. */
    public List<Object> keys() {
        return List.copyOf(variables.keySet());
    }

    /** The initial state of a second part at process p, in terms of the present state of the first. */
    public record Started(Var p, Map<Object, Datum> values, List<Definedness> defined) {}

    public Map<SequencePart, Started> started() {
        return started;
    }

    /** The parts that their sequence makes from its parameters, which their reader adds. */
    public Set<SequencePart> varyingParts() {
        return varyingParts;
    }

    /** Gives a part the state and the constants that it has in the sample. */
    public void asInSample(SequencePart part, Map<Object, Val> heap) {
        heap.keySet().removeIf(key -> key instanceof SequencePartField field && part.contains(field.part()));
        variables.keySet().stream()
                .filter(key -> part.contains(owner(key)))
                .forEach(key -> heap.put(
                        key,
                        constants.owned(SequencePartField.of(key), owner(key).in(sample))));
    }

    public Val self() {
        if (self == null) {
            throw new Unreadable("a process that exists only while the algorithm is loaded");
        }
        return self;
    }

    public void setSelf(Val process) {
        self = process;
    }

    /** Whether the field is one of the state, which holds data. */
    public boolean isVariable(Field field) {
        return variables.keySet().stream().map(SequencePartField::of).anyMatch(field::equals);
    }

    /** Whether the field cannot change: it is final, or a field of the process that only constructors assign. */
    public boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers())
                || (whole.all().anyMatch(part -> fields(part.type()).contains(field))
                        && !protocol.fields().fields().contains(field));
    }

    public List<StateVariable> variables() {
        return List.copyOf(variables.values());
    }

    public List<Function> parameters() {
        return List.copyOf(parameters);
    }

    public Map<Field, Function> parameterFields() {
        return parameterFields;
    }

    /** How inputs are kept; absent if the input type says nothing. */
    public Optional<Layout> input() {
        return input;
    }

    /** Whether messages may be altered on their way. */
    public boolean isAltered() {
        return protocol.isAltered();
    }

    /**
     * The layout of the messages that arrive in a round.
     *
     * @param kind the place of the round in the phase
     */
    public Layout arriving(int kind) {
        Layout layout =
                layouts.ofMessages(whole.running(kind), protocol.rounds().get(kind));
        ranges.tell(layout);
        return layout;
    }

    /** The instance fields of a class of processes, the inherited ones last. */
    public static List<Field> fields(Class<?> process) {
        return Stream.<Class<?>>iterate(process, type -> type != RoundProcess.class, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** The state with which a constructor starts: Java's default field values. */
    public Map<Object, Val> blank() {
        Map<Object, Val> heap = new LinkedHashMap<>();
        whole.all()
                .forEach(part -> fields(part.type())
                        .forEach(field ->
                                heap.put(SequencePartField.key(part, field), Construction.zero(field.getType()))));
        return heap;
    }

    /** The state as the constructor left it in the sample. */
    public Map<Object, Val> constructed() {
        Map<Object, Val> heap = new LinkedHashMap<>();
        asInSample(whole, heap);
        return heap;
    }

    /** The state of the process as symbols. */
    public Map<Object, Val> symbolic(Val.Process process) {
        Map<Object, Val> heap = new LinkedHashMap<>();
        variables.forEach((field, variable) -> heap.put(
                field,
                new Val.Data(constantFields.read(
                        variable, process.pid(), process.view().moment()))));
        return heap;
    }

    /** What must hold so that the field has the value that was derived for it; nothing, if it is not derived. */
    List<Definedness> inRange(Val.Process process, Field field) {
        return derived.containsKey(SequencePartField.key(part(process.view()), field)) ? derivedInRange : List.of();
    }

    /** Keeps what the constructor computed for final fields, and its obligations against overflows. */
    public void derive(Map<Object, Val> heap, List<Definedness> defined) {
        derivedInRange = defined.stream().filter(Definedness::isInRange).toList();
        heap.forEach((key, value) -> {
            if (SequencePartField.isKey(key) && !variables.containsKey(key)) {
                derived.put(key, value);
            }
        });
    }

    Val read(Val.Process process, Field field, Map<Object, Val> heap) {
        Object key = SequencePartField.key(part(process.view()), field);
        if (refused.containsKey(key)) {
            return new Val.Poison(field.getType() == double.class ? 2 : 1);
        }
        keysRead.add(key);
        if (heap.containsKey(key)) {
            return heap.get(key);
        }
        StateVariable variable = variables.get(key);
        if (variable != null && process.view().started() != null) {
            Started start = started.get(process.view().started());
            return new Val.Data(
                    start.values().get(key).map(term -> Rewriting.substitute(term, start.p(), process.pid())));
        }
        if (variable != null) {
            if (process.view().moment() == null) {
                throw new Unreadable(
                        "state field " + field.getName()
                                + " is used in a constraint, which may refer only to parameters and n()",
                        field.getName());
            }
            return new Val.Data(
                    constantFields.read(variable, process.pid(), process.view().moment()));
        }
        Function parameter = parameterFields.get(key);
        if (parameter != null) {
            return Val.integer(Terms.apply(parameter));
        }
        if (!isConstant(field)) {
            throw new Unreadable(
                    "field " + field.getName() + " of "
                            + field.getDeclaringClass().getName() + " is not part of the state",
                    field.getName());
        }
        Val value = derived.get(key);
        return value != null ? value : constants.read(field, owner(key).in(sample));
    }

    void write(Val.Process process, Field field, Val value, Map<Object, Val> heap) {
        Object key = SequencePartField.key(part(process.view()), field);
        if (refused.containsKey(key)) {
            return;
        }
        if (Loggers.isField(field) && PrintValues.isSink(value)) {
            heap.put(key, value);
            return;
        }
        value.requireUsable(field.getName());
        value.requireNoView();
        boolean construction = process.view().moment() == null;
        if (!variables.containsKey(key) && !construction) {
            throw new Unreadable(
                    "a write to field " + field.getName() + ", which is not part of the state", field.getName());
        }
        heap.put(key, value instanceof Val.Poison ? value : stored(field, value));
    }

    private static Val stored(Field field, Val value) {
        Class<?> type = field.getType();
        if (value instanceof Val.Gathered gathered) {
            return Gathering.as(gathered, type);
        }
        if (type.isPrimitive() && type != boolean.class) {
            return Val.of(Convert.integer(value), Constants.width(type));
        }
        if (!(value instanceof Val.Data || value instanceof Val.Sequence || value.isReference())) {
            throw new Unreadable(
                    "field " + field.getName() + " is given " + Describe.kind(value) + "; the state is made of data",
                    field.getName());
        }
        return value;
    }

    /** Whether some field may hold a collection or an array. */
    public boolean hasCollections() {
        return layouts.hasCollections;
    }

    /** Applies {@link FixedArrayLengths} at the end of a step. */
    public void fixLengths(Call end) {
        FixedArrayLengths.Obligations obligations = (path, holds, what) ->
                end.machine().target.require(Definedness.Kind.MODELLED, holds, what, path, end.site(), false);
        variables.replaceAll((field, variable) -> {
            if (!(end.heap().get(field) instanceof Val.Data data)) {
                return variable;
            }
            end.heap()
                    .put(
                            field,
                            new Val.Data(FixedArrayLengths.kept(
                                    obligations, end.path(), variable.name(), variable.layout(), data.datum())));
            return end.machine().target.kind == Target.Kind.INIT
                    ? new StateVariable(variable.name(), FixedArrayLengths.fixed(variable.layout(), data.datum()))
                    : variable;
        });
    }

    private boolean fits(Object key, Datum value) {
        try {
            return Fitting.fits(variables.get(key).layout(), value);
        } catch (Unreadable problem) {
            throw Unreadable.ofField(SequencePartField.of(key), problem);
        }
    }

    /** The values of the state variables in the heap, in order; null if one is poison. */
    public List<Datum> values(Map<Object, Val> heap) {
        List<Datum> values = new ArrayList<>();
        for (Object key : variables.keySet()) {
            Field field = SequencePartField.of(key);
            Val value = heap.get(key);
            if (value instanceof Val.Poison) {
                return null;
            }
            if (!(value instanceof Val.Data data)) {
                throw new Unreadable(
                        "field " + field.getName() + " is left with "
                                + (value instanceof Val.Clash clash ? clash.message() : Describe.kind(value))
                                + "; a field may hold numbers, booleans, enums, records and values",
                        field.getName());
            }
            if (!fits(key, data.datum())) {
                throw new Unreadable(
                        "field " + field.getName() + " is left with " + Describe.kind(data)
                                + " that is not of its type, "
                                + field.getGenericType().getTypeName() + ", through an unchecked cast; remove the cast",
                        field.getName());
            }
            Target.requireSame(data.datum(), "field " + field.getName());
            values.add(data.datum());
        }
        return values;
    }
}
