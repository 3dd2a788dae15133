package dev.earshot.verifier.bytecode.interpretation;

import static dev.earshot.verifier.bytecode.values.Convert.integer;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Gathering;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Stacks;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** What the instructions that do not jump do to a frame. */
public final class Instructions {
    private static final String FLOATING =
            "floating-point arithmetic is not supported; compare integers instead, as in 3 * k > 2 * n";
    private static final String BITS = "bit arithmetic is not supported; use sums and comparisons";

    private Instructions() {}

    static Unreadable floating() {
        return new Unreadable(FLOATING, "Math", "double", "float");
    }

    static void execute(Step step, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        StackFrame frame = step.frame();
        if (instruction instanceof VarInsnNode variable) {
            if (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD) {
                frame.push(frame.locals[variable.var]);
            } else {
                frame.locals[variable.var] = frame.pop();
            }
        } else if (instruction instanceof MethodInsnNode call) {
            Invocations.invoke(step, call);
        } else if (instruction instanceof InvokeDynamicInsnNode call) {
            Lambdas.invokeDynamic(step, call);
        } else if (instruction instanceof FieldInsnNode field) {
            Fields.access(step, field);
        } else if (instruction instanceof LdcInsnNode constant) {
            constant(step, constant.cst);
        } else if (instruction instanceof IntInsnNode operand && opcode != Opcodes.NEWARRAY) {
            frame.push(Val.integer(operand.operand));
        } else if (instruction instanceof IntInsnNode operand) {
            array(step, "[" + "ZCFDBSIJ".charAt(operand.operand - Opcodes.T_BOOLEAN), 1);
        } else if (instruction instanceof IincInsnNode increment) {
            increment(step, increment);
        } else if (instruction instanceof MultiANewArrayInsnNode array) {
            array(step, array.desc, array.dims);
        } else if (instruction instanceof TypeInsnNode type) {
            typed(step, type);
        } else if (!Stacks.execute(frame, opcode)) {
            simple(step, opcode);
        }
    }

    private static void constant(Step step, Object value) {
        step.push(value instanceof Long || value instanceof Double ? 2 : 1, List.of(), () -> {
            if (value instanceof Integer number) {
                return Val.integer(number);
            }
            if (value instanceof Long number) {
                return Val.of(Terms.integer(number), long.class);
            }
            if (value instanceof String) {
                return step.machine().constants.of(value);
            }
            if (value instanceof Double number) {
                return ExactDoubles.constant(number);
            }
            if (value instanceof Type type && type.getSort() == Type.OBJECT) {
                return new Val.Live(step.load(type.getInternalName()));
            }
            if (value instanceof Float) {
                throw new Unreadable(FLOATING, value.toString(), value + "f", "double", "float");
            }
            throw new Unreadable("this kind of constant is not supported");
        });
    }

    private static void increment(Step step, IincInsnNode increment) {
        List<Val> terms = List.of(step.frame().locals[increment.var], Val.integer(increment.incr));
        step.frame().locals[increment.var] = step.compute(1, terms, () -> result(step, int.class, Opcodes.IADD, terms));
    }

    private static void typed(Step step, TypeInsnNode instruction) {
        switch (instruction.getOpcode()) {
            case Opcodes.NEW ->
                step.push(
                        1,
                        List.of(),
                        () -> instruction.desc.equals("java/lang/StringBuilder")
                                ? PrintValues.BUILDER
                                : Construction.allocate(step.machine(), step.load(instruction.desc)));
            case Opcodes.CHECKCAST -> {
                Call cast = step.call("a cast", "", step.frame().pop(1));
                step.frame()
                        .push(step.computeWithPrints(
                                1,
                                cast.arguments(),
                                () -> Casts.cast(cast, cast.argument(0), step.load(instruction.desc))));
            }
            case Opcodes.INSTANCEOF ->
                unary(step, 1, it -> Val.bool(Casts.isInstance(step.machine(), it, step.load(instruction.desc))));
            default -> objectArray(step, instruction);
        }
    }

    private static void objectArray(Step step, TypeInsnNode instruction) {
        Val length = step.frame().pop();
        if (instruction.desc.equals("java/lang/Object")
                && Numbers.term(length) instanceof Literal count
                && count.value() >= 0
                && step.machine().printing.isOfArguments(step.machine().files, step.activation().code, instruction)) {
            step.frame().push(new Val.PrintArguments((int) count.value(), List.of()));
        } else {
            step.frame().push(length);
            array(step, "[" + Type.getObjectType(instruction.desc).getDescriptor(), 1);
        }
    }

    /** Whether this is the next assignment in the initialiser of a print's arguments. That is then done. */
    private static boolean addsPrintArgument(StackFrame frame, List<Val> operands) {
        if (!(operands.get(0) instanceof Val.PrintArguments array)
                || array.elements().size() == array.length()
                || !operands.get(1).equals(Val.integer(array.elements().size()))
                || frame.stack.isEmpty()
                || !frame.stack.get(frame.stack.size() - 1).equals(array)) {
            return false;
        }
        List<Val> elements = new ArrayList<>(array.elements());
        elements.add(operands.get(2));
        frame.pop();
        frame.push(new Val.PrintArguments(array.length(), elements));
        return true;
    }

    private static void unary(Step step, int size, UnaryOperator<Val> operation) {
        Val value = step.frame().pop();
        step.push(size, List.of(value), () -> operation.apply(value));
    }

    private static void array(Step step, String descriptor, int dimensions) {
        List<Val> lengths = step.frame().pop(dimensions);
        Call call = step.call("new", "", lengths);
        step.push(1, lengths, () -> step.machine().iteration.construct(call, step.load(descriptor)));
    }

    private static Val access(Step step, List<Val> operands) {
        return operands.get(0) instanceof Val.SwitchTable table && operands.size() == 2
                ? Switches.element(table, operands.get(1))
                : step.machine().iteration.access(step.call("[", "", operands));
    }

    private static void simple(Step step, int opcode) {
        StackFrame frame = step.frame();
        if (opcode == Opcodes.ACONST_NULL) {
            frame.push(Val.Data.NULL);
        } else if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
            frame.push(Val.integer(opcode - Opcodes.ICONST_0));
        } else if (opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1) {
            frame.push(Val.of(Terms.integer(opcode - Opcodes.LCONST_0), long.class));
        } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR) {
            arithmetic(step, opcode);
        } else if (opcode == Opcodes.I2L) {
            unary(step, 2, value -> Val.of(integer(value), long.class));
        } else if (opcode == Opcodes.L2I) {
            unary(step, 1, value -> Val.integer(kept(step, int.class, integer(value))));
        } else if (opcode == Opcodes.LCMP) {
            List<Val> operands = frame.pop(2);
            step.push(1, operands, () -> Numbers.comparison(integer(operands.get(0)), integer(operands.get(1)), false));
        } else {
            unreadable(step, opcode);
        }
    }

    private static void arithmetic(Step step, int opcode) {
        StackFrame frame = step.frame();
        // IADD LADD FADD DADD ISUB …: the type is the position in the group of four, from ISHL on in a group of two
        boolean shiftOrBits = opcode >= Opcodes.ISHL;
        int type = shiftOrBits ? (opcode - Opcodes.ISHL) % 2 : (opcode - Opcodes.IADD) % 4;
        boolean unary = opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG;
        int size = type == 1 || type == 3 ? 2 : 1;
        List<Val> operands = frame.pop(unary ? 1 : 2);
        step.push(size, operands, () -> {
            if (type == 3) {
                return ExactDoubles.execute(step.call("", "", operands), opcode);
            }
            if (type > 1) {
                throw floating();
            }
            if (shiftOrBits) {
                return bits(opcode, operands);
            }
            Class<?> of = size == 2 ? long.class : int.class;
            return result(step, of, opcode - type, operands);
        });
    }

    /** What was computed, which is one of the type unless it overflows. */
    private static Term kept(Step step, Class<?> type, Term result, Term... operands) {
        return Ranges.kept(step.machine(), step.path(), step.site(), type, result, operands);
    }

    private static Val result(Step step, Class<?> type, int operation, List<Val> operands) {
        return Gathering.isAmong(operands)
                ? Gathering.result(type, operation, operands)
                : Val.of(exact(step, type, operation, operands), type);
    }

    private static Term exact(Step step, Class<?> type, int operation, List<Val> operands) {
        Term a = integer(operands.get(0));
        Term b = operands.size() > 1 ? integer(operands.get(1)) : null;
        return switch (operation) {
            case Opcodes.IADD -> checked("+", () -> kept(step, type, Terms.add(a, b), a, b));
            case Opcodes.ISUB -> checked("-", () -> kept(step, type, Terms.sub(a, b), a, b));
            case Opcodes.INEG -> checked("-", () -> kept(step, type, Terms.mul(-1, a), a));
            case Opcodes.IMUL -> checked("*", () -> kept(step, type, product(a, b), a, b));
            case Opcodes.IDIV -> {
                Term quotient = divided(step, "/", a, b, Terms::div);
                // the smallest integer has no opposite
                yield b == Literal.of(-1) ? kept(step, type, quotient, a) : quotient;
            }
            default -> b == Terms.n() ? Ranges.remainder(step.machine(), a) : divided(step, "%", a, b, Terms::mod);
        };
    }

    /** A multiple of n that grows with the phase or a field is usually a ballot, which needs no product. */
    private static Term product(Term a, Term b) {
        Term factor = a == Terms.n() ? b : a;
        boolean grows = !(factor instanceof Bind)
                && Rewriting.functions(factor).stream()
                        .anyMatch(it -> it.equals(Vocabulary.PHASE) || it.role() == Role.STATE);
        if (grows && (a == Terms.n() || b == Terms.n())) {
            throw new IllegalArgumentException("the product of " + a + " and " + b
                    + " is not linear, which proofs require; multiply by a constant, or for a ballot keep the"
                    + " counter and position() in a record and compare them in that order");
        }
        return Terms.mul(a, b);
    }

    private static Term divided(Step step, String operation, Term a, Term b, BinaryOperator<Term> division) {
        if (b instanceof Literal literal && literal.value() == 0) {
            step.machine().target.require(Literal.FALSE, "the divisor is not 0", step.path(), step.site(), true);
            return Terms.integer(0);
        }
        return checked(operation, () -> division.apply(a, b));
    }

    /** The logic refuses what is not linear, and numbers that do not fit. */
    private static Term checked(String operation, Supplier<Term> term) {
        try {
            return term.get();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new Unreadable(Unreadable.of(e).getMessage(), operation);
        }
    }

    private static Val bits(int opcode, List<Val> operands) {
        Term a = Numbers.asBool(operands.get(0));
        Term b = Numbers.asBool(operands.get(1));
        // comparisons are the ints 0 and 1 here; on those, bits and truth values are the same
        boolean truths = a != null && b != null;
        if (truths && opcode == Opcodes.IAND) {
            return Val.bool(Terms.and(a, b));
        }
        if (truths && opcode == Opcodes.IOR) {
            return Val.bool(Terms.or(a, b));
        }
        if (truths && opcode == Opcodes.IXOR) {
            return Val.bool(Terms.not(Terms.eq(a, b)));
        }
        if (Numbers.asInt(operands.get(1)) instanceof Literal literal
                && literal.value() > 0
                && literal.value() < Integer.MAX_VALUE) {
            Term x = integer(operands.get(0));
            long k = literal.value();
            if (opcode == Opcodes.IAND && Long.bitCount(k + 1) == 1) {
                return Val.integer(lowBits(x, k + 1));
            }
            if (opcode == Opcodes.ISHR && k < Integer.SIZE - 1) {
                return Val.integer(Terms.div(Terms.sub(x, lowBits(x, 1L << k)), Terms.integer(1L << k)));
            }
            if (opcode == Opcodes.IXOR && k == 1) {
                return Val.integer(Terms.sub(Terms.add(x, literal), Terms.mul(2, lowBits(x, 2))));
            }
        }
        throw new Unreadable(BITS);
    }

    private static Term lowBits(Term number, long powerOfTwo) {
        Term rest = Terms.mod(number, Terms.integer(powerOfTwo));
        return Terms.ite(Terms.lt(rest, Terms.integer(0)), Terms.add(rest, Terms.integer(powerOfTwo)), rest);
    }

    private static void unreadable(Step step, int opcode) {
        StackFrame frame = step.frame();
        if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD || opcode == Opcodes.ARRAYLENGTH) {
            List<Val> operands = frame.pop(opcode == Opcodes.ARRAYLENGTH ? 1 : 2);
            int size = opcode == Opcodes.LALOAD || opcode == Opcodes.DALOAD ? 2 : 1;
            step.push(size, operands, () -> access(step, operands));
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            List<Val> operands = frame.pop(3);
            if (!addsPrintArgument(frame, operands)) {
                step.compute(1, operands, () -> access(step, operands));
            }
        } else if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
            List<Val> operands = frame.pop(1);
            if (opcode == Opcodes.MONITORENTER) {
                step.compute(1, operands, () -> {
                    throw new Unreadable(
                            "synchronized is not supported; remove the lock, since a process runs on one thread",
                            "synchronized");
                });
            }
        } else if (opcode >= Opcodes.I2B && opcode <= Opcodes.I2S) {
            unary(step, 1, value -> {
                throw new Unreadable("narrowing casts are not supported; use one integer type throughout", "(");
            });
        } else {
            floating(step, opcode);
        }
    }

    /** All other instructions are about float and double. */
    private static void floating(Step step, int opcode) {
        StackFrame frame = step.frame();
        boolean constant = opcode >= Opcodes.FCONST_0 && opcode <= Opcodes.DCONST_1;
        boolean comparison = opcode >= Opcodes.FCMPL && opcode <= Opcodes.DCMPG;
        List<Val> operands = frame.pop(constant ? 0 : comparison ? 2 : 1);
        boolean wide = opcode == Opcodes.DCONST_0
                || opcode == Opcodes.DCONST_1
                || opcode == Opcodes.I2D
                || opcode == Opcodes.L2D
                || opcode == Opcodes.F2D
                || opcode == Opcodes.F2L
                || opcode == Opcodes.D2L;

        step.push(wide ? 2 : 1, operands, () -> ExactDoubles.execute(step.call("", "", operands), opcode));
    }
}
