package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.ProcessConstants.Constant;
import dev.earshot.specs.lockstep.ProcessConstants.Kind;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.constructors.FlowNode.Source;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The constants of a process that could be others in an object of the same class, and that a verdict therefore names.
 *
 * <p>A constant is settable if it depends on an argument of a constructor that is no parameter, also of a superclass,
 * or if two constructors set it differently. One in which the process differs from the standard object is named in any
 * case, however it was set, so that does not rest on the analysis of the code.
 */
public final class SettableConstants {
    /** What a field holds until it is set. */
    private static final Set<String> UNSET = Set.of("null", "false", "0", "0.0");

    private final Protocol<?> protocol;
    private final ProcessConstants constants;
    private final ClassFiles files = new ClassFiles();
    private final Map<Class<?>, List<ConstructorFlow>> flows = new HashMap<>();

    private SettableConstants(Protocol<?> protocol) {
        this.protocol = protocol;
        this.constants = ProcessConstants.of(protocol);
    }

    /** Each with its value, as in {@code eager = false}. */
    public static List<String> of(Protocol<?> protocol) {
        SettableConstants analysis = new SettableConstants(protocol);
        List<Constant> all = analysis.constants.all();
        try {
            return all.stream().filter(analysis::isNamed).map(analysis::text).toList();
        } catch (Unreadable | LinkageError unknownCode) {
            return all.stream().map(Constant::text).toList();
        }
    }

    private boolean isNamed(Constant constant) {
        return (isSettable(constant) && !isPassedOn(constant))
                || isInSettablePart(constant)
                || constants
                        .differences()
                        .map(differences -> differences.contains(constant))
                        .orElseGet(() -> isSetFromOutside(constant));
    }

    private boolean isSettable(Constant constant) {
        Function<ConstructorFlow, Set<Source>> sources =
                flow -> constant.field().map(flow::into).orElseGet(flow::intoHandover);
        for (Class<?> c = constant.part().type(); isAuthors(c); c = c.getSuperclass()) {
            if (varies(c, sources)) {
                return true;
            }
        }
        return constant.kind() == Kind.ENCLOSING;
    }

    /** Whether it is a parameter of a part, which the sequence computes from its own parameters. */
    private boolean isPassedOn(Constant constant) {
        Class<?> part = constant.part().type();
        return !protocol.parameters().isEmpty()
                && !constant.part().path().isEmpty()
                && constant.field().stream()
                        .anyMatch(it ->
                                ClassParameters.of(part).field(it.getName()).equals(Optional.of(it)))
                && flows(part).size() == 1
                && !parametersOf(constant).isEmpty();
    }

    private static boolean isAuthors(Class<?> type) {
        return type != RoundProcess.class && !ClassFiles.isOfLibrary(type);
    }

    /** Whether a sequence around it can be given other parts, in which even a parameter may have another value. */
    private boolean isInSettablePart(Constant constant) {
        return constant.kind() != Kind.INITIAL
                && ProtocolStructure.whole(protocol)
                        .all()
                        .filter(it -> it.contains(constant.part()) && !it.equals(constant.part()))
                        .map(SequencePart::type)
                        .anyMatch(sequence -> varies(sequence, ConstructorFlow::intoParts));
    }

    /** Whether the supplier has assigned a field after the constructor, which leaves it unset. */
    private boolean isSetFromOutside(Constant constant) {
        return !UNSET.contains(constant.value().shown())
                && constant.field().stream()
                        .anyMatch(field -> flows(constant.part().type()).stream()
                                .allMatch(flow -> flow.into(field).isEmpty()));
    }

    private boolean varies(Class<?> type, Function<ConstructorFlow, Set<Source>> sources) {
        Set<Set<Source>> ways = flows(type).stream().map(sources).collect(Collectors.toSet());
        return ways.size() > 1 || ways.stream().flatMap(Set::stream).anyMatch(FlowNode.Argument.class::isInstance);
    }

    private List<ConstructorFlow> flows(Class<?> type) {
        return flows.computeIfAbsent(
                type,
                any -> new Makers(type, files)
                        .primary().stream().map(this::flow).toList());
    }

    private ConstructorFlow flow(Constructor<?> constructor) {
        List<String> parameters =
                List.copyOf(ProtocolStructure.arguments(protocol).keySet());
        boolean takesThem = ClassParameters.of(protocol.type())
                .constructorOf(Set.copyOf(parameters))
                .equals(Optional.of(constructor));
        return ConstructorFlow.of(constructor, takesThem ? parameters : List.of(), files);
    }

    /** A proof for all parameters is not about the one value that the constant has in this process. */
    private String text(Constant constant) {
        List<String> parameters = protocol.parameters().isEmpty() ? List.of() : parametersOf(constant);
        return parameters.isEmpty()
                ? constant.text()
                : constant.subject() + " as the constructor computes it from " + String.join(" and ", parameters);
    }

    private List<String> parametersOf(Constant constant) {
        Set<Source> sources = new Makers(protocol.type(), files)
                .standard()
                .map(standard -> sources(constant, flow(standard)))
                .orElse(Set.of());
        return protocol.parameters().keySet().stream()
                .filter(name -> sources.contains(new FlowNode.Parameter(name)))
                .toList();
    }

    private static Set<Source> sources(Constant constant, ConstructorFlow flow) {
        Optional<Field> field = constant.field();
        Set<Source> own = field.map(flow::into).orElseGet(flow::intoHandover);
        // a part may come from code that is not followed
        return own.isEmpty() && !constant.part().path().isEmpty() ? flow.intoParts() : own;
    }
}
