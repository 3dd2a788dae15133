package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Instruction;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.LargeNumber;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Use;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.flow.Flow;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** Watches the symbolic execution, and makes a {@link ReadingTrace} of it. It changes nothing that is read. */
@NullMarked
public final class TraceRecorder {
    private record Way(AbstractInsnNode instruction, int way) {}

    /** Where a way was first met, and whether a step of a process has it, rather than a statement alone. */
    private record Met(Site site, FlowNode target, boolean isOfStep) {}

    /** What an instruction gave in all its executions, if that was a large number in one of them. */
    private record Results(Site site, long largest, boolean isConstant, boolean isLong, boolean isSource) {
        Results and(Results more) {
            return new Results(
                    site,
                    Math.abs(more.largest) > Math.abs(largest) ? more.largest : largest,
                    isConstant && more.isConstant && largest == more.largest,
                    isLong,
                    isSource || more.isSource);
        }
    }

    private final Map<Way, Met> ways = new LinkedHashMap<>();
    private final Set<FlowNode> failing = new HashSet<>();
    private final Map<AbstractInsnNode, Results> results = new LinkedHashMap<>();
    private final Map<AbstractInsnNode, Site> switches = new LinkedHashMap<>();
    private final Map<Term, Long> largest = new HashMap<>();
    private final Map<Class<?>, Boolean> authors = new HashMap<>();
    private boolean hasLargeClaims;
    private boolean hasAssertions;
    private boolean hasLevels;
    private int prints;

    TraceRecorder() {}

    private boolean isWatched(Site site, Target target) {
        return target.kind != Target.Kind.OUTPUT
                && authors.computeIfAbsent(site.code().owner(), TraceRecorder::isCopied);
    }

    private static boolean isCopied(Class<?> type) {
        return !ClassFiles.isOfJdk(type) && !ClassFiles.isModel(type) && !ClassCopies.isOfModel(type.getName());
    }

    /** Reads code that only a print runs. */
    public void inPrint(Runnable reading) {
        prints++;
        try {
            reading.run();
        } finally {
            prints--;
        }
    }

    /** What only an assertion or a print runs is no branch of the algorithm, and may be switched off. */
    private boolean isOptional(Path path) {
        return prints > 0
                || (hasLevels && LogLevels.occurIn(path.all()))
                || (hasAssertions
                        && Rewriting.substitute(path.all(), Target.ASSERTIONS_OFF, Literal.TRUE)
                                .equals(Literal.FALSE));
    }

    /** A method begins with this node. */
    void entered(Site site, FlowNode first, Path path, Target target) {
        if (site.caller() != null && site.code().method().name.startsWith("lambda$") && !isOptional(path)) {
            met(new Way(site.code().method().instructions.getFirst(), Outcome.ENTRY), site, first, target);
        }
    }

    /** The block ends in a call that always throws. That nothing leads there is an obligation. */
    void fails(FlowNode block) {
        failing.add(block);
    }

    /** The jump that ends the node has these conditions. The selector is what was on top of the stack. */
    void jumped(Step step, FlowNode node, AbstractInsnNode jump, Val selector, List<Term> conditions) {
        Target target = step.machine().target;
        boolean asksForAssertions = conditions.get(0).free().contains(Target.ASSERTIONS_OFF);
        hasAssertions |= asksForAssertions;
        boolean asksForLevel = LogLevels.occurIn(conditions.get(0));
        hasLevels |= asksForLevel;
        if (asksForAssertions || asksForLevel || isOptional(step.path())) {
            return;
        }
        List<LabelNode> labels = Flow.jumps(jump);
        for (int i = 0; i < conditions.size(); i++) {
            if (!(conditions.get(i) instanceof Literal)) {
                int way = jump instanceof JumpInsnNode ? i : labels.indexOf(labels.get(i));
                met(new Way(jump, way), step.site(), node.branches.get(i), target);
            }
        }
        // cases are the ordinals of an enum, or the places of patterns
        if (!(selector instanceof Val.Cases) && !largeKeys(jump).isEmpty() && isWatched(step.site(), target)) {
            switches.putIfAbsent(jump, step.site());
            hasLargeClaims |= target.kind == Target.Kind.CLAIM;
        }
    }

    private void met(Way way, Site site, FlowNode to, Target target) {
        if (to.kind != FlowNode.Kind.THROW && isWatched(site, target)) {
            Met now = new Met(site, to, target.kind != Target.Kind.CLAIM);
            ways.merge(way, now, (first, later) -> first.isOfStep() ? first : later);
        }
    }

    private static List<Integer> largeKeys(AbstractInsnNode jump) {
        Stream<Integer> keys = Stream.empty();
        if (jump instanceof LookupSwitchInsnNode lookup) {
            keys = lookup.keys.stream();
        } else if (jump instanceof TableSwitchInsnNode table) {
            keys = IntStream.rangeClosed(table.min, table.max)
                    .filter(key -> table.labels.get(key - table.min) != table.dflt)
                    .boxed();
        }
        return keys.filter(ReadingTrace::isLarge).toList();
    }

    /** Executes an instruction that does not jump. */
    void execute(Step step, AbstractInsnNode instruction) {
        Type type = resultOf(instruction);
        boolean isInteger = type.equals(Type.INT_TYPE) || type.equals(Type.LONG_TYPE);
        Target target = step.machine().target;
        if (!isInteger || !isWatched(step.site(), target)) {
            Instructions.execute(step, instruction);
            return;
        }
        List<Val> stack = step.frame().stack;
        List<Val> operands = stack.subList(stack.size() - operands(instruction), stack.size());
        boolean isDerived = operands.stream().anyMatch(it -> largest(it) != 0);
        boolean isSource = isSource(instruction, stack);
        Instructions.execute(step, instruction);

        Val result = stack.get(stack.size() - 1);
        boolean isConstant = Numbers.term(result) instanceof Literal;
        // a sum becomes small with its large operand, but a product of several factors does not
        boolean isProduct = instruction.getOpcode() == Opcodes.IMUL || instruction.getOpcode() == Opcodes.LMUL;
        long number = isDerived && !(isConstant && isProduct) ? 0 : largest(result);
        Results now = new Results(step.site(), number, isConstant, type.getSize() == 2, isSource);
        results.merge(instruction, now, Results::and);
        hasLargeClaims |= number != 0 && target.kind == Target.Kind.CLAIM;
    }

    /** The type of what the instruction pushes, if that may be a number that was not on the stack before. */
    private static Type resultOf(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            return Type.getReturnType(call.desc);
        }
        if (instruction instanceof FieldInsnNode field && (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC)) {
            return field.desc.equals("S") || field.desc.equals("B") ? Type.INT_TYPE : Type.getType(field.desc);
        }
        if (instruction instanceof LdcInsnNode load) {
            return load.cst instanceof Long
                    ? Type.LONG_TYPE
                    : load.cst instanceof Integer ? Type.INT_TYPE : Type.VOID_TYPE;
        }
        return switch (opcode) {
            case Opcodes.BIPUSH, Opcodes.SIPUSH, Opcodes.ILOAD, Opcodes.IALOAD, Opcodes.SALOAD -> Type.INT_TYPE;
            case Opcodes.ARRAYLENGTH, Opcodes.IADD, Opcodes.ISUB, Opcodes.IMUL -> Type.INT_TYPE;
            case Opcodes.LLOAD, Opcodes.LALOAD, Opcodes.LADD, Opcodes.LSUB, Opcodes.LMUL -> Type.LONG_TYPE;
            default -> Type.VOID_TYPE;
        };
    }

    /** How many values the result is computed from. A receiver or an array only holds it. */
    private static int operands(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return Type.getArgumentTypes(call.desc).length;
        }
        return instruction.getOpcode() >= Opcodes.IADD && instruction.getOpcode() <= Opcodes.LMUL ? 2 : 0;
    }

    /** A variable, a field of the process and a method of the author pass on what other instructions have given. */
    private static boolean isSource(AbstractInsnNode instruction, List<Val> stack) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            return call.owner.startsWith("java/");
        }
        if (opcode == Opcodes.GETFIELD) {
            return !(stack.get(stack.size() - 1) instanceof Val.Process);
        }
        return opcode != Opcodes.ILOAD && opcode != Opcodes.LLOAD;
    }

    private long largest(Val value) {
        Term term = Numbers.term(value);
        return term == null ? 0 : largest(term);
    }

    /** The large number of greatest magnitude in the sums, products and choices that make the integer; 0 if none. */
    private long largest(Term term) {
        if (term.sort() != Sort.INT) {
            return 0;
        }
        if (term instanceof Literal literal) {
            return ReadingTrace.isLarge(literal.value()) ? literal.value() : 0;
        }
        Long known = largest.get(term);
        if (known != null) {
            return known;
        }
        long found = 0;
        if (term instanceof Apply apply && apply.symbol() instanceof Operator) {
            for (Term part : apply.arguments()) {
                long number = largest(part);
                found = Math.abs(number) > Math.abs(found) ? number : found;
            }
        }
        largest.put(term, found);
        return found;
    }

    /** What was met so far. */
    public ReadingTrace trace() {
        List<Outcome> outcomes = new ArrayList<>();
        ways.forEach((way, met) -> {
            if ((met.isOfStep() || hasLargeClaims) && !failing.contains(met.target())) {
                outcomes.add(new Outcome(
                        at(met.site(), way.instruction()), way.way(), met.site().place()));
            }
        });
        List<LargeNumber> numbers = new ArrayList<>();
        results.forEach((instruction, it) -> {
            if (it.largest() != 0 && (it.isConstant() || it.isSource())) {
                Use use = it.isConstant() ? Use.CONSTANT : Use.PART;
                numbers.add(new LargeNumber(
                        at(it.site(), instruction),
                        use,
                        it.largest(),
                        it.isLong(),
                        it.site().place()));
            }
        });
        switches.forEach((jump, site) -> largeKeys(jump)
                .forEach(key -> numbers.add(new LargeNumber(at(site, jump), Use.KEY, key, false, site.place()))));
        return new ReadingTrace(outcomes, numbers, hasLargeClaims);
    }

    private static Instruction at(Site site, AbstractInsnNode instruction) {
        int index = 0;
        for (AbstractInsnNode each = instruction.getPrevious(); each != null; each = each.getPrevious()) {
            index += each.getOpcode() >= 0 ? 1 : 0;
        }
        ClassFiles.Code code = site.code();
        return new Instruction(code.file().name, code.method().name + code.method().desc, index);
    }
}
