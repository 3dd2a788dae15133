package dev.earshot.specs.engine.loading;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One method of a class file, with its instructions (The Java Virtual Machine Specification, 4.6 and 6.5).
 *
 * @param line its first line in the source; 0 if that is not known
 * @param catches whether it has an exception handler
 */
record MethodCode(int access, String name, String descriptor, List<Instruction> code, int line, boolean catches) {
    static final int SYNTHETIC = 0x1000;

    private static final int LDC = 0x12;
    private static final int LDC_W = 0x13;
    private static final int ALOAD = 0x19;
    private static final int ALOAD_0 = 0x2a;
    private static final int IINC = 0x84;
    private static final int IFEQ = 0x99;
    private static final int JSR = 0xa8;
    private static final int TABLESWITCH = 0xaa;
    private static final int LOOKUPSWITCH = 0xab;
    private static final int IRETURN = 0xac;
    private static final int RETURN = 0xb1;
    private static final int GETSTATIC = 0xb2;
    private static final int PUTSTATIC = 0xb3;
    private static final int GETFIELD = 0xb4;
    private static final int PUTFIELD = 0xb5;
    private static final int INVOKEVIRTUAL = 0xb6;
    private static final int INVOKESPECIAL = 0xb7;
    private static final int INVOKESTATIC = 0xb8;
    private static final int INVOKEINTERFACE = 0xb9;
    private static final int INVOKEDYNAMIC = 0xba;
    private static final int WIDE = 0xc4;
    private static final int IFNULL = 0xc6;
    private static final int IFNONNULL = 0xc7;
    private static final int GOTO_W = 0xc8;

    /** The length of each instruction, by its opcode, 16 to a row; 0 if it varies. */
    private static final String LENGTHS = "1111111111111111"
            + "2323322222111111"
            + "1111111111111111"
            + "1111112222211111"
            + "1111111111111111"
            + "1111111111111111"
            + "1111111111111111"
            + "1111111111111111"
            + "1111311111111111"
            + "1111111113333333"
            + "3333333332001111"
            + "1133333335532311"
            + "3311043355";

    /** What an instruction does, as far as the search for claims cares. */
    enum Kind {
        /** Pushes the reference in the variable with the number {@code operand}. */
        LOAD,
        /** May jump, at most to the offset {@code operand}. */
        JUMP,
        RETURN,
        READ,
        WRITE,
        /** Calls exactly the method that it names. */
        CALL,
        /** Calls the method that it names, or one that overrides it. */
        DISPATCH,
        /** Makes a lambda or a method reference, whose code is the member. */
        LAMBDA,
        /** Pushes the class that is the member's owner. */
        CLASS,
        OTHER
    }

    /** A field or method as code names it, with the binary name of its class. */
    record Member(String owner, String name, String descriptor) {
        static final Member NONE = new Member("", "", "");
    }

    /** The text {@code captured} is the descriptor of what a lambda captures, and otherwise empty. */
    record Instruction(int offset, Kind kind, int operand, Member member, String captured) {
        boolean isCall() {
            return kind == Kind.CALL || kind == Kind.DISPATCH;
        }
    }

    /** The methods and constructors of the class. */
    static List<MethodCode> in(ConstantPool pool) throws IOException {
        DataInputStream in = pool.methods();
        List<MethodCode> methods = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int access = in.readUnsignedShort();
            String name = pool.text(in.readUnsignedShort());
            String descriptor = pool.text(in.readUnsignedShort());
            byte[] body = attribute("Code", in, pool);
            methods.add(
                    body == null
                            ? new MethodCode(access, name, descriptor, List.of(), 0, false)
                            : withCode(access, name, descriptor, ConstantPool.stream(body), pool));
        }
        return methods;
    }

    private static MethodCode withCode(
            int access, String name, String descriptor, DataInputStream in, ConstantPool pool) throws IOException {
        in.skipBytes(4);
        ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        int handlers = in.readUnsignedShort();
        in.skipBytes(8 * handlers);
        byte[] lines = attribute("LineNumberTable", in, pool);
        int line =
                lines == null || lines.length < 6 ? 0 : ByteBuffer.wrap(lines).getChar(4);
        List<Instruction> code = new ArrayList<>();
        try {
            for (int at = 0; at < bytes.limit(); at += length(bytes, at)) {
                code.add(decode(bytes, at, pool));
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("the code of " + name + " is damaged", e);
        }
        return new MethodCode(access, name, descriptor, List.copyOf(code), line, handlers > 0);
    }

    /** Reads a table of attributes, and returns the content of the one with this name. */
    static byte @Nullable [] attribute(String name, DataInputStream in, ConstantPool pool) throws IOException {
        byte[] found = null;
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            boolean isWanted = name.equals(pool.text(in.readUnsignedShort()));
            byte[] content = in.readNBytes(in.readInt());
            found = isWanted ? content : found;
        }
        return found;
    }

    static int length(ByteBuffer bytes, int at) {
        int opcode = Byte.toUnsignedInt(bytes.get(at));
        int table = tableOf(at);
        int length = switch (opcode) {
            case TABLESWITCH -> table - at + 12 + 4 * (bytes.getInt(table + 8) - bytes.getInt(table + 4) + 1);
            case LOOKUPSWITCH -> table - at + 8 + 8 * bytes.getInt(table + 4);
            case WIDE -> Byte.toUnsignedInt(bytes.get(at + 1)) == IINC ? 6 : 4;
            default -> LENGTHS.charAt(opcode) - '0';
        };
        return Math.max(1, length);
    }

    /** The table of a switch begins at a multiple of four, with its default target. */
    static int tableOf(int at) {
        return (at + 4) & ~3;
    }

    private static int farthestCase(ByteBuffer bytes, int at) {
        int step = Byte.toUnsignedInt(bytes.get(at)) == TABLESWITCH ? 4 : 8;
        int farthest = bytes.getInt(tableOf(at));
        for (int entry = tableOf(at) + 12; entry < at + length(bytes, at); entry += step) {
            farthest = Math.max(farthest, bytes.getInt(entry));
        }
        return farthest;
    }

    private static Instruction decode(ByteBuffer bytes, int at, ConstantPool pool) throws IOException {
        int opcode = Byte.toUnsignedInt(bytes.get(at));
        if (opcode >= ALOAD_0 && opcode < ALOAD_0 + 4) {
            return plain(at, Kind.LOAD, opcode - ALOAD_0);
        } else if ((opcode >= IFEQ && opcode <= JSR) || opcode == IFNULL || opcode == IFNONNULL) {
            return plain(at, Kind.JUMP, at + bytes.getShort(at + 1));
        } else if (opcode >= IRETURN && opcode <= RETURN) {
            return plain(at, Kind.RETURN, 0);
        }
        return switch (opcode) {
            case ALOAD -> plain(at, Kind.LOAD, Byte.toUnsignedInt(bytes.get(at + 1)));
            case GOTO_W -> plain(at, Kind.JUMP, at + bytes.getInt(at + 1));
            case TABLESWITCH, LOOKUPSWITCH -> plain(at, Kind.JUMP, at + farthestCase(bytes, at));
            case GETSTATIC, GETFIELD -> naming(at, Kind.READ, pool.member(bytes.getChar(at + 1)));
            case PUTSTATIC, PUTFIELD -> naming(at, Kind.WRITE, pool.member(bytes.getChar(at + 1)));
            case INVOKESTATIC, INVOKESPECIAL -> naming(at, Kind.CALL, pool.member(bytes.getChar(at + 1)));
            case INVOKEVIRTUAL, INVOKEINTERFACE -> naming(at, Kind.DISPATCH, pool.member(bytes.getChar(at + 1)));
            case INVOKEDYNAMIC -> {
                int site = bytes.getChar(at + 1);
                yield new Instruction(at, Kind.LAMBDA, 0, pool.implementation(site), pool.descriptorOfSite(site));
            }
            case LDC, LDC_W ->
                pool.classAt(opcode == LDC ? Byte.toUnsignedInt(bytes.get(at + 1)) : bytes.getChar(at + 1))
                        .map(type -> naming(at, Kind.CLASS, new Member(type, "", "")))
                        .orElseGet(() -> plain(at, Kind.OTHER, 0));
            default -> plain(at, Kind.OTHER, 0);
        };
    }

    private static Instruction plain(int at, Kind kind, int operand) {
        return new Instruction(at, kind, operand, Member.NONE, "");
    }

    private static Instruction naming(int at, Kind kind, Member member) {
        return new Instruction(at, kind, 0, member, "");
    }

    boolean isStatic() {
        return Modifier.isStatic(access);
    }

    boolean isSynthetic() {
        return (access & SYNTHETIC) != 0;
    }

    /** Whether this is the member, given that it is of the same class. */
    boolean is(Member member) {
        return name.equals(member.name()) && descriptor.equals(member.descriptor());
    }

    /** The descriptors of its parameters. */
    List<String> parameters() {
        List<String> parameters = new ArrayList<>();
        for (int start = 1; descriptor.charAt(start) != ')'; ) {
            int last = start;
            while (descriptor.charAt(last) == '[') {
                last++;
            }
            int end = (descriptor.charAt(last) == 'L' ? descriptor.indexOf(';', last) : last) + 1;
            parameters.add(descriptor.substring(start, end));
            start = end;
        }
        return parameters;
    }

    /** The number of the variable that holds the parameter with this index. */
    int variableOf(int parameter) {
        return (isStatic() ? 0 : 1)
                + parameters().stream()
                        .limit(parameter)
                        .mapToInt(it -> it.equals("J") || it.equals("D") ? 2 : 1)
                        .sum();
    }

    Stream<Instruction> all(Kind kind) {
        return code.stream().filter(it -> it.kind() == kind);
    }

    /** The field that is written first after the instruction. */
    Optional<Member> nextWrite(Instruction after) {
        return all(Kind.WRITE)
                .filter(it -> it.offset() > after.offset())
                .map(Instruction::member)
                .findFirst();
    }

    /** Calls that every execution makes which ends normally: no jump, return or handler can pass them by. */
    List<Instruction> certainCalls() {
        List<Instruction> calls = new ArrayList<>();
        int skippable = catches ? Integer.MAX_VALUE : 0;
        for (Instruction each : code) {
            if (each.kind() == Kind.RETURN) {
                break;
            } else if (each.kind() == Kind.JUMP) {
                skippable = Math.max(skippable, each.operand());
            } else if (each.isCall() && each.offset() >= skippable) {
                calls.add(each);
            }
        }
        return calls;
    }
}
