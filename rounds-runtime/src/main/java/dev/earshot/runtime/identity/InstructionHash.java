package dev.earshot.runtime.identity;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of an identity that say which code a process executes, and with which values it was constructed.
 *
 * <p><b>The recipe is frozen.</b> Journals store its hashes, so a better one is written beside it, under other keys.
 */
final class InstructionHash {
    private static final String LAMBDA = "$$Lambda";
    private static final int DIGITS = 4;

    private final Function<Class<?>, Optional<AuthorsClass>> classes;
    private final ReachableInstructions code;
    private final Set<Class<?>> decoded = new HashSet<>();
    private final Set<Class<?>> held = new HashSet<>();

    private InstructionHash(Function<Class<?>, Optional<AuthorsClass>> classes) {
        this.classes = classes;
        this.code = new ReachableInstructions(classes);
    }

    /**
     * Puts the entries.
     *
     * @throws ProtocolException if a class file cannot be read, and no revision is declared
     */
    static void put(
            Protocol<?> protocol,
            BehaviourRun.Types types,
            List<ProcessConstants.Constant> constants,
            Map<String, String> entries) {
        InstructionHash hash = new InstructionHash(AuthorsClass::of);
        List<ReachableInstructions.Part> parts = hash.parts(protocol, types);
        if (!protocol.type().isAnnotationPresent(RoundProcess.Revision.class)) {
            hash.code.unreadable().forEach((type, cause) -> {
                throw new ProtocolException("the instructions of " + type.getName() + " cannot be read, since " + cause
                        + ", so members with different code would not notice it; load the class from a jar or a"
                        + " folder, or declare @RoundProcess.Revision(0) on " + protocol.name()
                        + " and raise it with each edit");
            });
        }
        String asCompiled = digest(parts);
        String normalised = digest(new InstructionHash(AuthorsClass::normalised).parts(protocol, types));
        entries.put(IdentityKeys.INSTRUCTIONS, asCompiled);
        if (!normalised.equals(asCompiled)) {
            entries.put(IdentityKeys.NORMALISED_INSTRUCTIONS, normalised);
        }
        entries.put(
                IdentityKeys.METHODS,
                TypeLayouts.joined(parts.stream()
                        .map(it -> it.name() + " " + TextDigest.of(it.text()).substring(0, DIGITS))));
        String fields = hash.counted(constants);
        String withAtoms = hash.counted(ProcessConstants.madeBy(protocol::make));
        entries.put(IdentityKeys.FIELDS, fields);
        if (!withAtoms.equals(fields)) {
            entries.put(IdentityKeys.FIELDS_WITH_ATOMS, withAtoms);
        }
    }

    private static String digest(List<ReachableInstructions.Part> parts) {
        return TextDigest.of(parts.stream().map(it -> TextDigest.of(it.text())).collect(Collectors.joining(" ")));
    }

    private String counted(List<ProcessConstants.Constant> constants) {
        return TypeLayouts.joined(constants.stream().filter(this::counts).map(InstructionHash::text));
    }

    private List<ReachableInstructions.Part> parts(Protocol<?> protocol, BehaviourRun.Types types) {
        code.addObjects(protocol.type());
        AuthorsClass.of(protocol.type()).stream()
                .flatMap(own -> own.body().methods().keySet().stream())
                .filter(signature -> signature.startsWith("<init>"))
                .forEach(constructor -> code.addMethod(protocol.type(), constructor));
        Stream.of(types.fields(), types.messages(), List.of(types.input(), types.output()))
                .flatMap(List::stream)
                .forEach(this::addDecoded);
        RoundProcess<?, ?> process = protocol.make();
        List<ReachableInstructions.Part> parts = code.close();
        // the code of a held object may read further fields
        for (int known = -1; known < parts.size(); parts = code.close()) {
            known = parts.size();
            HeldObjects.classes(process, field -> code.reads(field.getDeclaringClass(), field.getName())).stream()
                    .filter(held::add)
                    .sorted(Comparator.comparing(InstructionHash::rank))
                    .forEach(this::addHeld);
        }
        return parts;
    }

    /** Objects of these types are made from bytes, so no instruction need name them. */
    private void addDecoded(ValueType type) {
        Class<?> raw = type.raw();
        if (type.kind() == ValueKind.ARRAY) {
            addDecoded(type.content());
            return;
        }
        type.arguments().forEach(this::addDecoded);
        if (!decoded.add(raw)) {
            return;
        }
        code.addObjects(raw);
        if (raw.isRecord()) {
            RecordComponent[] components = raw.getRecordComponents();
            Class<?>[] parameters =
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            code.addMethod(raw, Callbacks.signature("<init>", void.class, parameters));
            Stream.of(components).forEach(it -> code.addMethod(raw, Callbacks.signature(it.getName(), it.getType())));
        }
        if (type.kind() == ValueKind.SEALED) {
            type.permitted().forEach(this::addDecoded);
        } else if (type.kind() == ValueKind.RECORD || type.kind() == ValueKind.OBJECT) {
            type.components().forEach(it -> addDecoded(it.type()));
        }
    }

    /** The JVM numbers the classes of lambdas as it meets them. */
    private static String rank(Class<?> type) {
        return isLambda(type) ? makerOf(type) + " " + type.getInterfaces()[0].getName() : type.getName();
    }

    private static boolean isLambda(Class<?> type) {
        return type.isHidden() && type.getName().contains(LAMBDA);
    }

    private static String makerOf(Class<?> lambda) {
        return lambda.getName().substring(0, lambda.getName().indexOf(LAMBDA));
    }

    private void addHeld(Class<?> type) {
        if (isLambda(type)) {
            AuthorsClass.load(makerOf(type), type.getClassLoader())
                    .flatMap(classes)
                    .ifPresent(maker -> code.addLambdas(maker, type.getInterfaces()[0]));
        } else {
            code.addObjects(type);
        }
    }

    /**
     * The fields of Earshot's base classes do not count. A field of an enclosing object counts only if it is read, since
     * the others may well differ between members.
     */
    private boolean counts(ProcessConstants.Constant constant) {
        if (constant.field()
                .filter(it -> it.getDeclaringClass().getPackageName().equals(RoundProcess.class.getPackageName()))
                .isPresent()) {
            return false;
        }
        String field = constant.name().substring(constant.name().lastIndexOf('.') + 1);
        return constant.kind() != ProcessConstants.Kind.ENCLOSING
                || held.stream()
                        .filter(type -> !type.isHidden())
                        .flatMap(type -> AuthorsClass.lineage(type).stream())
                        .anyMatch(type -> code.reads(type, field) || code.reads(type, "val$" + field));
    }

    /** A captured variable has the name of a local one, which does not count. */
    private static String text(ProcessConstants.Constant constant) {
        return constant.field().filter(it -> it.getName().startsWith("val$")).isPresent()
                ? "a captured variable = " + constant.value().brief()
                : constant.text();
    }

    /** The first class or method that differs between two values of {@link IdentityKeys#METHODS}, if they show one. */
    static Optional<String> firstDifference(String methods, String others) {
        List<String> ours = listed(methods);
        List<String> theirs = listed(others);
        for (int i = 0; i < Math.min(ours.size(), theirs.size()); i++) {
            if (!ours.get(i).equals(theirs.get(i))) {
                // if only one side has a part at this place, the other's has merely moved
                return Optional.of(nameIn(theirs.contains(ours.get(i)) ? theirs.get(i) : ours.get(i)));
            }
        }
        return Optional.empty();
    }

    /** Without the part at which a long list is cut. */
    private static List<String> listed(String methods) {
        return Stream.of(methods.split(TypeLayouts.SEPARATOR, -1))
                .filter(part -> part.contains(" ") && !part.contains("... "))
                .toList();
    }

    private static String nameIn(String part) {
        return part.substring(0, part.lastIndexOf(' '));
    }
}
