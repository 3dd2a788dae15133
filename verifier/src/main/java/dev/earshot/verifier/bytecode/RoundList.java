package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Lines;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Checks that {@code rounds()} gives a fixed list. The rounds read from one process are assumed for all processes,
 * group sizes and parameters, so the code may loop and branch on constants only. Anything else in the method or in
 * the rounds' constructors that might influence the list is refused.
 */
final class RoundList {
    /** The calls that make a list or go through one, and run no code of an author. */
    private static final String MAKING =
            "java/util/(List.copyOf|(List|ArrayList|Arrays|Collections)[.](of|asList|singletonList|unmodifiableList|add|addAll|size|iterator|stream)|Iterator.hasNext|Objects.requireNonNull|stream/Stream[.](of|concat|toList))";

    /** The calls whose effect depends on an index, each with the start of its descriptor. */
    private static final String SELECTING =
            "java/util/((List|ArrayList)[.](get|set|remove|subList)[(]I|Iterator.next[(]|Arrays.stream[(].*;II).*";

    private final Machine machine;
    private final Class<?> process;
    private final Set<Method> entered = new HashSet<>();
    /** Where a round is put at an index that is computed, or null. */
    private Site placed;
    /** Where the code branches, or selects an element, or null. */
    private Site chosen;

    private boolean readsState;

    private RoundList(Machine machine, Class<?> process) {
        this.machine = machine;
        this.process = process;
    }

    /** Refuses the method of the class unless it is seen to give the same list everywhere. */
    static void requireFixed(Class<?> type, Machine machine) {
        requireFixed(type, "openingRounds", machine);
        requireFixed(type, "rounds", machine);
    }

    private static void requireFixed(Class<?> type, String method, Machine machine) {
        ClassFiles files = machine.files;
        ClassFiles.Code code = files.code(type, method, "()Ljava/util/List;");
        RoundList list = new RoundList(machine, type);
        if (!list.check(code, null)) {
            return;
        }
        boolean readsParameters =
                machine.roundsReadFields && !machine.model.parameters().isEmpty();
        if (list.placed != null && readsParameters) {
            list.refuse(list.placed, "an index that may depend on a parameter");
        } else if (list.chosen != null && (readsParameters || list.readsState)) {
            list.refuse(list.chosen, "a choice");
        }
    }

    /** Checks the method and the constructors that it calls; tells whether all was well. */
    private boolean check(ClassFiles.Code code, Site caller) {
        if (!code.method().tryCatchBlocks.isEmpty()) {
            chosen = code.start();
        }
        int elements = 0;
        for (Map.Entry<AbstractInsnNode, Site> entry : Lines.sites(code, caller).entrySet()) {
            AbstractInsnNode each = entry.getKey();
            Site site = entry.getValue();
            if (each.getOpcode() == Opcodes.AASTORE && --elements < 0
                    || each instanceof MethodInsnNode add
                            && add.name.matches("add|addAll")
                            && add.desc.startsWith("(I")) {
                placed = site;
            }
            if (chosen == null && (chooses(each) || mayFail(each))) {
                chosen = site;
            }
            elements += beginsElement(each) ? 1 : 0;
            String obstacle = each.getOpcode() < 0 ? null : obstacle(each, code);
            if (obstacle != null) {
                refuse(site, obstacle);
                return false;
            }
            Optional<Method> factory = each instanceof MethodInsnNode call ? factory(call, code) : Optional.empty();
            if (factory.filter(entered::add).isPresent() && !check(machine.files.code(factory.get()), site)) {
                return false;
            }
            if (each instanceof MethodInsnNode call && call.name.equals("<init>")) {
                Class<?> made = ClassFiles.load(call.owner, code.owner());
                boolean round = Round.class.isAssignableFrom(made) && made != Round.class;
                if (round && !check(machine.files.constructor(made, call.desc), site)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void refuse(Site site, String obstacle) {
        machine.refusals.add(
                site,
                obstacle + " is not supported in rounds(), which must return the same rounds for every n, process"
                        + " and parameter; return List.of(new …(), new …()), and branch in send and update",
                "rounds");
    }

    /** Whether an element of an array initialiser begins after this instruction. Its index is a constant. */
    private static boolean beginsElement(AbstractInsnNode instruction) {
        if (instruction.getOpcode() != Opcodes.ANEWARRAY && instruction.getOpcode() != Opcodes.AASTORE) {
            return false;
        }
        List<Integer> next = Stream.iterate(instruction.getNext(), Objects::nonNull, AbstractInsnNode::getNext)
                .map(AbstractInsnNode::getOpcode)
                .filter(opcode -> opcode >= 0)
                .limit(2)
                .toList();
        return next.get(0) == Opcodes.DUP && next.get(1) <= Opcodes.SIPUSH;
    }

    /** Whether it is an instruction of loops, which is harmless if all that it sees is constant. */
    private static boolean chooses(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IF_ICMPLE)
                || List.of(Opcodes.GOTO, Opcodes.IALOAD, Opcodes.AALOAD, Opcodes.IASTORE, Opcodes.ARRAYLENGTH)
                        .contains(opcode)
                || (instruction instanceof MethodInsnNode call
                        && (call.owner + "." + call.name + call.desc).matches(SELECTING));
    }

    /** Whether it is a division, or makes a list or an array of a size that is computed. */
    private static boolean mayFail(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return (opcode >= Opcodes.IDIV && opcode <= Opcodes.LREM)
                || ((opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY || isSized(instruction))
                        && instruction.getPrevious().getOpcode() > Opcodes.SIPUSH);
    }

    private static boolean isSized(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call && (call.owner + call.desc).equals("java/util/ArrayList(I)V");
    }

    private String obstacle(AbstractInsnNode instruction, ClassFiles.Code code) {
        int opcode = instruction.getOpcode();
        if (chooses(instruction)) {
            return null;
        }
        if (instruction instanceof JumpInsnNode || opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            return "a choice";
        }
        if (instruction instanceof InvokeDynamicInsnNode) {
            return "a lambda";
        }
        if (instruction instanceof MethodInsnNode call) {
            return factory(call, code).isPresent() ? null : call(call, code);
        }
        if (instruction instanceof TypeInsnNode type && opcode == Opcodes.NEW) {
            return made(ClassFiles.load(type.desc, code.owner()));
        }
        if (instruction instanceof FieldInsnNode field) {
            return field(field, code);
        }
        return isPlain(instruction) ? null : "code whose result may differ between processes";
    }

    /** A method of the author's process that gives a round or a list, as {@code super.rounds()} does. It is held to the same rules. */
    private Optional<Method> factory(MethodInsnNode call, ClassFiles.Code code) {
        Type result = Type.getReturnType(call.desc);
        Class<?> owner = ClassFiles.load(call.owner, code.owner());
        if (result.getSort() != Type.OBJECT
                || !owner.isAssignableFrom(process)
                || !isRoundOrList(ClassFiles.load(result.getInternalName(), code.owner()))) {
            return Optional.empty();
        }
        Method named = machine.files.method(owner, call.name, call.desc);
        return Optional.of(
                switch (call.getOpcode()) {
                    case Opcodes.INVOKESTATIC -> named;
                    case Opcodes.INVOKESPECIAL -> machine.files.special(code.owner(), owner, call.name, call.desc);
                    default -> machine.files.selected(process, named);
                });
    }

    private static boolean isRoundOrList(Class<?> type) {
        return Round.class.isAssignableFrom(type) || List.class.isAssignableFrom(type);
    }

    private static String call(MethodInsnNode call, ClassFiles.Code code) {
        Class<?> owner = ClassFiles.load(call.owner, code.owner());
        if (call.name.equals("<init>")) {
            return made(owner);
        }
        boolean isOfConstants = owner.isEnum()
                ? call.name.equals("values") && call.desc.equals("()[L" + call.owner + ";")
                : owner == Integer.class && call.name.matches("valueOf|intValue");
        return isOfConstants || (call.owner + "." + call.name).matches(MAKING) ? null : "a call of " + call.name;
    }

    private static String made(Class<?> type) {
        return Round.class.isAssignableFrom(type) || type == ArrayList.class
                ? null
                : "a new " + type.getSimpleName() + ", which is neither a round nor a list of the JDK,";
    }

    /** A field of the process or of a round may be read; a constructor sets the fields of its own round. */
    private String field(FieldInsnNode instruction, ClassFiles.Code code) {
        Class<?> owner = ClassFiles.load(instruction.owner, code.owner());
        boolean own = owner.isAssignableFrom(process) || Round.class.isAssignableFrom(owner);
        boolean set = code.method().name.equals("<init>") && owner == code.owner();
        Field field = machine.files.field(owner, instruction.name, instruction.desc);
        machine.roundsReadFields |= instruction.getOpcode() == Opcodes.GETFIELD && !field.isSynthetic();
        readsState |= instruction.getOpcode() == Opcodes.GETFIELD
                && (!machine.model.isConstant(field) || machine.model.isVariable(field));
        if (!machine.model.parameters().isEmpty()
                && instruction.getOpcode() == Opcodes.GETFIELD
                && !field.getType().isPrimitive()
                && !RoundProcess.class.isAssignableFrom(field.getType())
                && !Round.class.isAssignableFrom(field.getType())) {
            // for some parameters it may be null, or of another class
            chosen = code.start();
        }
        if (machine.model.isVariable(field)
                && ValueType.of(field.getGenericType()).isMutable()) {
            return "the mutable field " + instruction.name;
        }
        return switch (instruction.getOpcode()) {
            case Opcodes.GETFIELD -> own ? null : "field " + instruction.name + " of another object";
            case Opcodes.PUTFIELD -> set ? null : "a write to field " + instruction.name;
            default -> field.isEnumConstant() || isConstant(field) ? null : "the static field " + instruction.name;
        };
    }

    /** Whether the static field holds a number, an enum or an immutable list of these, the same in every run. */
    private boolean isConstant(Field field) {
        if (!Modifier.isFinal(field.getModifiers()) || field.isSynthetic()) {
            return false;
        }
        machine.reproducible.requireInitialised(field.getDeclaringClass());
        Datum datum = machine.constants.read(field, null).datum();
        return (datum instanceof Datum.Keyed list && list.origin().isIndexed() ? list.value() : datum)
                instanceof Datum.Atom;
    }

    /** Constants, local variables, sums of them, and lists in the making. */
    private static boolean isPlain(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        boolean moved = opcode >= Opcodes.POP && opcode <= Opcodes.SWAP;
        boolean computed = opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG;
        return instruction instanceof VarInsnNode
                || instruction instanceof LdcInsnNode
                || instruction instanceof IntInsnNode
                || instruction instanceof IincInsnNode
                || instruction instanceof TypeInsnNode
                || opcode <= Opcodes.DCONST_1
                || moved
                || computed
                || opcode == Opcodes.AASTORE
                || opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    }
}
