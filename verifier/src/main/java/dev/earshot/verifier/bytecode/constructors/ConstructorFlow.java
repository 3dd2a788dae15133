package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import dev.earshot.verifier.bytecode.constructors.FlowNode.Source;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * What flows into each field when one constructor of a process runs: through variables, branches, other objects, and
 * the constructors and methods of process classes. The order of statements is ignored.
 *
 * <p>In {@code Vote(int f, boolean eager) { this.f = f; quorum = eager ? f : 2 * f; }} the sources of {@code quorum}
 * are the parameter f, argument 1, the literal 2 and the product.
 */
final class ConstructorFlow {
    /** Further calls are not followed, and give a result that depends on all their arguments. */
    private static final int MOST_CALLS = 1000;

    private static final String SEQUENCE = Type.getInternalName(Sequence.class);

    private final Class<?> type;
    private final ClassFiles files;
    private final Map<Field, FlowNode> fields = new HashMap<>();
    private final FlowNode handover = new FlowNode();
    private final FlowNode parts = new FlowNode();
    private final Map<Source, Source> parameters = new HashMap<>();
    private final Set<Code> running = new HashSet<>();
    private int calls;

    private ConstructorFlow(Class<?> type, ClassFiles files) {
        this.type = type;
        this.files = files;
    }

    /** @param parameters the names of its arguments, if they are known to be the parameters; else none */
    static ConstructorFlow of(Constructor<?> constructor, List<String> parameters, ClassFiles files) {
        ConstructorFlow flow = new ConstructorFlow(constructor.getDeclaringClass(), files);
        String descriptor = Type.getConstructorDescriptor(constructor);
        List<FlowNode> words = new ArrayList<>(List.of(new FlowNode()));
        Type[] arguments = Type.getArgumentTypes(descriptor);
        for (int i = 0; i < arguments.length; i++) {
            words.addAll(Collections.nCopies(arguments[i].getSize(), new FlowNode(new FlowNode.Argument(i))));
        }
        flow.run(files.constructor(flow.type, descriptor), words, List.of());
        flow.fields.forEach(flow::nameIfParameter);
        for (int i = 0; i < parameters.size(); i++) {
            flow.parameters.put(new FlowNode.Argument(i), new FlowNode.Parameter(parameters.get(i)));
        }
        return flow;
    }

    private void nameIfParameter(Field field, FlowNode node) {
        List<Source> arguments = node.sources().stream()
                .filter(FlowNode.Argument.class::isInstance)
                .toList();
        if (ClassParameters.isDescribed(field)
                && field.getDeclaringClass().isAssignableFrom(type)
                && arguments.size() == 1) {
            parameters.put(arguments.get(0), new FlowNode.Parameter(field.getName()));
        }
    }

    /** The sources of a field of the process or of a part; none if the constructor is not seen to set it. */
    Set<Source> into(Field field) {
        return sources(fields.getOrDefault(field, new FlowNode()));
    }

    /** The sources of the number of phases after which a sequence hands over. */
    Set<Source> intoHandover() {
        return sources(handover);
    }

    /** The sources of the parts of a sequence. */
    Set<Source> intoParts() {
        return sources(parts);
    }

    private Set<Source> sources(FlowNode node) {
        return node.sources().stream()
                .map(source -> parameters.getOrDefault(source, source))
                .collect(Collectors.toSet());
    }

    /** The node of the field that the instruction names, if it is one of a process. */
    Optional<FlowNode> field(FieldInsnNode instruction, Class<?> user) {
        return processClass(instruction.owner, user)
                .map(owner -> files.field(owner, instruction.name, instruction.desc))
                .map(field -> fields.computeIfAbsent(field, any -> new FlowNode()));
    }

    /**
     * Follows a call, and returns what flows into its result besides its arguments.
     *
     * @param words the receiver, if any, and the arguments
     * @param conditions those of the branches in which the call stands
     */
    List<FlowNode> call(MethodInsnNode call, Class<?> user, List<FlowNode> words, List<FlowNode> conditions) {
        if (call.owner.equals(SEQUENCE) && call.name.equals("<init>")) {
            handover.from(List.of(words.get(2)));
            parts.from(List.of(words.get(1), words.get(3)));
            return List.of();
        }
        return processClass(call.owner, user).flatMap(owner -> target(call, owner)).stream()
                .flatMap(code -> run(code, words, conditions).stream())
                .toList();
    }

    private Optional<FlowNode> run(Code code, List<FlowNode> words, List<FlowNode> conditions) {
        if (++calls > MOST_CALLS || !running.add(code)) {
            return Optional.empty();
        }
        FlowNode result = new MethodFlow(this, code, words, conditions).result();
        running.remove(code);
        return Optional.of(result);
    }

    private Optional<Code> target(MethodInsnNode call, Class<?> owner) {
        if (call.name.equals("<init>")) {
            return ClassFiles.isOfLibrary(owner) ? Optional.empty() : Optional.of(files.constructor(owner, call.desc));
        }
        Method named = files.method(owner, call.name, call.desc);
        boolean mayBeOverridden = call.getOpcode() == Opcodes.INVOKEVIRTUAL
                && owner.isAssignableFrom(type)
                && !Modifier.isAbstract(type.getModifiers());
        Method method = mayBeOverridden ? files.selected(type, named) : named;
        return ClassFiles.isOfLibrary(method.getDeclaringClass()) ? Optional.empty() : Optional.of(files.code(method));
    }

    /** A class that cannot be loaded sets nothing: the code that names it would fail. */
    private static Optional<Class<?>> processClass(String internalName, Class<?> user) {
        try {
            Class<?> named = Class.forName(internalName.replace('/', '.'), false, user.getClassLoader());
            return RoundProcess.class.isAssignableFrom(named) ? Optional.of(named) : Optional.empty();
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }
}
