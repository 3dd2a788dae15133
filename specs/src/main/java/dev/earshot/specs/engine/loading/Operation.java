package dev.earshot.specs.engine.loading;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * An instruction, whatever its encoding (The Java Virtual Machine Specification, 6.5). Short and wide forms have the
 * opcode of the general form, every int and every constant of the pool is an {@link #LDC}, and both switches are a
 * {@link #SWITCH}.
 *
 * @param variable the local variable that it reads or writes; -1 if there is none
 * @param targets the operations to which it may jump, counted from 0; a switch has its default first
 * @param keys the keys of a switch, for the targets after the default
 */
public record Operation(int opcode, int variable, Operand operand, List<Integer> targets, List<Integer> keys) {
    public static final int ACONST_NULL = 0x01;
    public static final int LDC = 0x12;
    public static final int IALOAD = 0x2e;
    public static final int IASTORE = 0x4f;
    public static final int SASTORE = 0x56;
    public static final int DUP = 0x59;
    public static final int SWITCH = 0xab;
    public static final int NEW = 0xbb;
    public static final int NEWARRAY = 0xbc;
    public static final int ANEWARRAY = 0xbd;
    public static final int CHECKCAST = 0xc0;

    private static final int ICONST_M1 = 0x02;
    private static final int ICONST_0 = 0x03;
    private static final int ICONST_5 = 0x08;
    private static final int BIPUSH = 0x10;
    private static final int SIPUSH = 0x11;
    private static final int LDC_W = 0x13;
    private static final int LDC2_W = 0x14;
    private static final int ILOAD = 0x15;
    private static final int ILOAD_0 = 0x1a;
    private static final int ISTORE = 0x36;
    private static final int ISTORE_0 = 0x3b;
    private static final int IINC = 0x84;
    private static final int IFEQ = 0x99;
    static final int GOTO = 0xa7;
    private static final int JSR = 0xa8;
    private static final int TABLESWITCH = 0xaa;
    private static final int IRETURN = 0xac;
    private static final int RETURN = 0xb1;
    private static final int GETSTATIC = 0xb2;
    private static final int INVOKEDYNAMIC = 0xba;
    private static final int ATHROW = 0xbf;
    private static final int INSTANCEOF = 0xc1;
    private static final int WIDE = 0xc4;
    private static final int MULTIANEWARRAY = 0xc5;
    private static final int IFNULL = 0xc6;
    private static final int IFNONNULL = 0xc7;
    private static final int GOTO_W = 0xc8;

    /** By opcode, from {@code getstatic} on. */
    private static final List<Operand.Use> USES = List.of(
            Operand.Use.GET_STATIC,
            Operand.Use.PUT_STATIC,
            Operand.Use.GET_FIELD,
            Operand.Use.PUT_FIELD,
            Operand.Use.INVOKE_VIRTUAL,
            Operand.Use.INVOKE_SPECIAL,
            Operand.Use.INVOKE_STATIC,
            Operand.Use.INVOKE_INTERFACE);

    /** The instruction at this offset. Its targets are offsets too. */
    static Operation at(ByteBuffer code, int at, ConstantPool pool) throws IOException {
        int opcode = Byte.toUnsignedInt(code.get(at));
        if (opcode >= ICONST_M1 && opcode <= ICONST_5) {
            return naming(LDC, number(opcode - ICONST_0));
        } else if (opcode >= ILOAD_0 && opcode < IALOAD) {
            return local(ILOAD + (opcode - ILOAD_0) / 4, (opcode - ILOAD_0) % 4, Operand.NONE);
        } else if (opcode >= ISTORE_0 && opcode < IASTORE) {
            return local(ISTORE + (opcode - ISTORE_0) / 4, (opcode - ISTORE_0) % 4, Operand.NONE);
        } else if ((opcode >= ILOAD && opcode < ILOAD_0) || (opcode >= ISTORE && opcode < ISTORE_0)) {
            return local(opcode, Byte.toUnsignedInt(code.get(at + 1)), Operand.NONE);
        } else if ((opcode >= IFEQ && opcode <= JSR) || opcode == IFNULL || opcode == IFNONNULL) {
            return jump(opcode, at + code.getShort(at + 1));
        } else if (opcode >= GETSTATIC && opcode < INVOKEDYNAMIC) {
            return naming(opcode, pool.access(USES.get(opcode - GETSTATIC), code.getChar(at + 1)));
        }
        return switch (opcode) {
            case BIPUSH -> naming(LDC, number(code.get(at + 1)));
            case SIPUSH -> naming(LDC, number(code.getShort(at + 1)));
            case LDC -> naming(LDC, pool.operand(Byte.toUnsignedInt(code.get(at + 1))));
            case LDC_W, LDC2_W -> naming(LDC, pool.operand(code.getChar(at + 1)));
            case IINC -> local(IINC, Byte.toUnsignedInt(code.get(at + 1)), number(code.get(at + 2)));
            case WIDE -> {
                int widened = Byte.toUnsignedInt(code.get(at + 1));
                yield local(
                        widened, code.getChar(at + 2), widened == IINC ? number(code.getShort(at + 4)) : Operand.NONE);
            }
            case GOTO_W -> jump(GOTO, at + code.getInt(at + 1));
            case TABLESWITCH, SWITCH -> cases(code, at, opcode == TABLESWITCH);
            case NEWARRAY -> naming(opcode, number(code.get(at + 1)));
            case INVOKEDYNAMIC, NEW, ANEWARRAY, CHECKCAST, INSTANCEOF ->
                naming(opcode, pool.operand(code.getChar(at + 1)));
            // its one key is the number of dimensions
            case MULTIANEWARRAY ->
                new Operation(
                        opcode, -1, pool.operand(code.getChar(at + 1)), List.of(), List.of((int) code.get(at + 3)));
            default -> naming(opcode, Operand.NONE);
        };
    }

    /** The gaps of a table are left out, so that it equals the lookup with the same cases. */
    private static Operation cases(ByteBuffer code, int at, boolean isTable) {
        int table = MethodCode.tableOf(at);
        List<Integer> targets = new ArrayList<>(List.of(at + code.getInt(table)));
        List<Integer> keys = new ArrayList<>();
        int end = at + MethodCode.length(code, at);
        for (int entry = table + 12; entry < end; entry += isTable ? 4 : 8) {
            if (code.getInt(entry) != code.getInt(table)) {
                keys.add(isTable ? code.getInt(table + 4) + (entry - table - 12) / 4 : code.getInt(entry - 4));
                targets.add(at + code.getInt(entry));
            }
        }
        return new Operation(SWITCH, -1, Operand.NONE, List.copyOf(targets), List.copyOf(keys));
    }

    private static Operand number(int value) {
        return new Operand.Literal('I', Integer.toString(value));
    }

    private static Operation naming(int opcode, Operand operand) {
        return new Operation(opcode, -1, operand, List.of(), List.of());
    }

    private static Operation local(int opcode, int variable, Operand operand) {
        return new Operation(opcode, variable, operand, List.of(), List.of());
    }

    private static Operation jump(int opcode, int target) {
        return new Operation(opcode, -1, Operand.NONE, List.of(target), List.of());
    }

    /** A copy whose targets are renumbered. */
    Operation retargeted(IntUnaryOperator number) {
        return targets.isEmpty()
                ? this
                : new Operation(
                        opcode,
                        variable,
                        operand,
                        targets.stream().map(number::applyAsInt).toList(),
                        keys);
    }

    /** Whether it pushes a constant, and does nothing else. */
    public boolean isConstant() {
        return opcode >= ACONST_NULL && opcode <= LDC && !(operand instanceof Operand.CallSite);
    }

    /** Whether it reads its variable. */
    public boolean reads() {
        return variable >= 0 && (opcode < ISTORE || opcode == IINC);
    }

    /** Whether it writes its variable. */
    public boolean writes() {
        return variable >= 0 && opcode >= ISTORE;
    }

    /** Whether the next operation may follow it without a jump. */
    public boolean fallsThrough() {
        return opcode != GOTO && opcode != SWITCH && opcode != ATHROW && (opcode < IRETURN || opcode > RETURN);
    }
}
