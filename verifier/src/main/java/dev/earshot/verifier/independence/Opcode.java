package dev.earshot.verifier.independence;

import java.io.IOException;

/** Instructions of the JVM: The Java Virtual Machine Specification, Java SE 17, chapter 6. */
final class Opcode {
    static final int ACONST_NULL = 1;
    static final int LDC = 18;
    static final int LDC_W = 19;
    static final int LDC2_W = 20;
    static final int ALOAD = 25;
    static final int ALOAD_0 = 42;
    static final int ASTORE = 58;
    static final int ASTORE_0 = 75;
    static final int IASTORE = 79;
    static final int SASTORE = 86;
    static final int IADD = 96;
    static final int LADD = 97;
    static final int IINC = 132;
    static final int IF_ACMPEQ = 165;
    static final int IF_ACMPNE = 166;
    static final int GOTO = 167;
    static final int JSR = 168;
    static final int RET = 169;
    static final int TABLESWITCH = 170;
    static final int LOOKUPSWITCH = 171;
    static final int RETURN = 177;
    static final int GETSTATIC = 178;
    static final int PUTSTATIC = 179;
    static final int GETFIELD = 180;
    static final int PUTFIELD = 181;
    static final int INVOKEVIRTUAL = 182;
    static final int INVOKESPECIAL = 183;
    static final int INVOKEINTERFACE = 185;
    static final int INVOKEDYNAMIC = 186;
    static final int NEW = 187;
    static final int ATHROW = 191;
    static final int CHECKCAST = 192;
    static final int MONITORENTER = 194;
    static final int WIDE = 196;
    static final int IFNULL = 198;
    static final int IFNONNULL = 199;
    static final int GOTO_W = 200;
    static final int JSR_W = 201;
    private static final int IFEQ = 153;

    /** The bytes of each instruction, 0 where that depends on it. */
    private static final String LENGTHS = "1".repeat(16) // constants
            + "23233" // bipush, sipush, ldc, ldc_w, ldc2_w
            + "2".repeat(5) // loads
            + "1".repeat(28) // short and array loads
            + "2".repeat(5) // stores
            + "1".repeat(73) // short and array stores, stack, arithmetic
            + "3" // iinc
            + "1".repeat(20) // conversions, comparisons
            + "3".repeat(16) // jumps
            + "2" // ret
            + "00" // switches
            + "1".repeat(6) // returns
            + "3".repeat(7) // fields, calls
            + "55" // invokeinterface, invokedynamic
            + "323" // new, newarray, anewarray
            + "11" // arraylength, athrow
            + "33" // checkcast, instanceof
            + "11" // monitors
            + "0" // wide
            + "4" // multianewarray
            + "33" // ifnull, ifnonnull
            + "55"; // wide jumps

    private Opcode() {}

    /** Whether it jumps, by two bytes. */
    static boolean isJump(int opcode) {
        return opcode >= IFEQ && opcode <= JSR || opcode == IFNULL || opcode == IFNONNULL;
    }

    /** Whether it jumps, by four bytes. */
    static boolean isWideJump(int opcode) {
        return opcode == GOTO_W || opcode == JSR_W;
    }

    /** Whether the instruction after it may be the next one. */
    static boolean continues(int opcode) {
        return !(opcode >= GOTO && opcode <= RETURN) && opcode != ATHROW && !isWideJump(opcode);
    }

    static int length(int opcode) throws IOException {
        int length = opcode < LENGTHS.length() ? LENGTHS.charAt(opcode) - '0' : 0;
        if (length == 0) {
            throw new IOException("instruction " + opcode);
        }
        return length;
    }
}
