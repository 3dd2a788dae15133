package dev.earshot.verifier.independence;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A class file, as far as what its methods call: The Java Virtual Machine Specification, Java SE 17, chapter 4. Reads
 * it without a library, so that exploration and proofs do not trust the same parser.
 */
final class ClassCode {
    private static final int MAGIC = 0xcafebabe;

    /** A method as another class names it. */
    record Signature(String owner, String name, String descriptor) {}

    /** What an instruction {@code invokedynamic} links to: a bootstrap method and its arguments that are methods. */
    record Dynamic(Signature bootstrap, String descriptor, List<Signature> methods) {}

    /**
     * An instruction.
     *
     * @param operand of one that names a method or a field a {@link Signature}, of {@code invokedynamic} a
     *     {@link Dynamic}, of one that names a class its name, of one that loads or stores a local variable its number;
     *     else null
     */
    record Instruction(int opcode, Object operand) {}

    /**
     * A method with its code.
     *
     * @param caught the names of what it catches, {@code java/lang/Throwable} where it is everything
     * @param jumps by the place of an instruction in the code, the places of those that jump to it; -1 where an
     *     exception does
     */
    record Method(
            String owner,
            String name,
            String descriptor,
            int access,
            List<Instruction> code,
            Set<String> caught,
            Map<Integer, List<Integer>> jumps) {
        /** Hashes only the names: the code is long, and methods are looked up at every call. */
        @Override
        public int hashCode() {
            return 31 * (31 * owner.hashCode() + name.hashCode()) + descriptor.hashCode();
        }

        boolean isConstructor() {
            return name.equals("<init>");
        }

        boolean isInitializer() {
            return name.equals("<clinit>");
        }
    }

    private final DataInputStream file;
    private int[] tags;
    private int[] first;
    private int[] second;
    private Object[] constants;
    private List<int[]> bootstraps = List.of();
    private final List<Object[]> bodies = new ArrayList<>();

    private String name;
    private final List<Method> methods = new ArrayList<>();

    /** Reads a class file. */
    ClassCode(byte[] bytes) throws IOException {
        this.file = new DataInputStream(new ByteArrayInputStream(bytes));
        if (file.readInt() != MAGIC) {
            throw new IOException("no class file");
        }
        file.readInt();
        pool();
        file.readUnsignedShort();
        name = text(first[file.readUnsignedShort()]);
        file.readUnsignedShort();
        file.skipBytes(2 * file.readUnsignedShort());
        members(false);
        members(true);
        for (int count = file.readUnsignedShort(); count > 0; count--) {
            String attribute = text(file.readUnsignedShort());
            byte[] content = file.readNBytes(file.readInt());
            if (attribute.equals("BootstrapMethods")) {
                bootstraps(content);
            }
        }
        for (Object[] body : bodies) {
            methods.add(method((String) body[0], (String) body[1], (int) body[2], (byte[]) body[3]));
        }
    }

    List<Method> methods() {
        return methods;
    }

    private void pool() throws IOException {
        int count = file.readUnsignedShort();
        tags = new int[count];
        first = new int[count];
        second = new int[count];
        constants = new Object[count];
        for (int i = 1; i < count; i++) {
            tags[i] = file.readUnsignedByte();
            switch (tags[i]) {
                case 1 -> constants[i] = file.readUTF();
                case 5, 6 -> {
                    file.readLong();
                    i++;
                }
                case 7, 8, 16, 19, 20 -> first[i] = file.readUnsignedShort();
                case 15 -> {
                    first[i] = file.readUnsignedByte();
                    second[i] = file.readUnsignedShort();
                }
                default -> {
                    first[i] = file.readUnsignedShort();
                    second[i] = file.readUnsignedShort();
                }
            }
        }
    }

    private String text(int index) {
        return (String) constants[index];
    }

    private Signature signature(int index) {
        int nameAndType = second[index];
        return new Signature(text(first[first[index]]), text(first[nameAndType]), text(second[nameAndType]));
    }

    private void members(boolean areMethods) throws IOException {
        for (int count = file.readUnsignedShort(); count > 0; count--) {
            int access = file.readUnsignedShort();
            String member = text(file.readUnsignedShort());
            String descriptor = text(file.readUnsignedShort());
            byte[] code = null;
            for (int attributes = file.readUnsignedShort(); attributes > 0; attributes--) {
                String attribute = text(file.readUnsignedShort());
                byte[] content = file.readNBytes(file.readInt());
                if (attribute.equals("Code")) {
                    code = content;
                }
            }
            if (areMethods) {
                bodies.add(new Object[] {member, descriptor, access, code});
            }
        }
    }

    private void bootstraps(byte[] content) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
        bootstraps = new ArrayList<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            int handle = in.readUnsignedShort();
            int[] all = new int[in.readUnsignedShort() + 1];
            all[0] = handle;
            for (int i = 1; i < all.length; i++) {
                all[i] = in.readUnsignedShort();
            }
            bootstraps.add(all);
        }
    }

    private Dynamic dynamic(int index) {
        int[] bootstrap = bootstraps.get(first[index]);
        List<Signature> arguments = new ArrayList<>();
        for (int i = 1; i < bootstrap.length; i++) {
            if (tags[bootstrap[i]] == 15) {
                arguments.add(signature(second[bootstrap[i]]));
            }
        }
        return new Dynamic(signature(second[bootstrap[0]]), text(second[second[index]]), arguments);
    }

    private Method method(String member, String descriptor, int access, byte[] content) throws IOException {
        List<Instruction> code = new ArrayList<>();
        Map<Integer, List<Integer>> jumps = new HashMap<>();
        Set<String> caught = new TreeSet<>();
        if (content != null) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
            in.readInt();
            byte[] bytes = in.readNBytes(in.readInt());
            int[] places = decode(bytes, code);
            findJumps(bytes, places, jumps);
            int handlers = in.readUnsignedShort();
            for (int i = 0; i < handlers; i++) {
                in.readInt();
                jumps.computeIfAbsent(places[in.readUnsignedShort()], at -> new ArrayList<>())
                        .add(-1);
                int type = in.readUnsignedShort();
                caught.add(type == 0 ? "java/lang/Throwable" : text(first[type]));
            }
        }
        return new Method(name, member, descriptor, access, code, caught, jumps);
    }

    /** Gives by byte the place of the instruction that begins there. */
    private int[] decode(byte[] bytes, List<Instruction> code) throws IOException {
        int[] places = new int[bytes.length];
        int at = 0;
        while (at < bytes.length) {
            int opcode = bytes[at] & 0xff;
            places[at] = code.size();
            code.add(new Instruction(opcode, operand(opcode, bytes, at)));
            at += length(opcode, bytes, at);
        }
        return places;
    }

    private static void findJumps(byte[] bytes, int[] places, Map<Integer, List<Integer>> jumps) throws IOException {
        for (int at = 0; at < bytes.length; at += length(bytes[at] & 0xff, bytes, at)) {
            for (int target : targets(bytes, at)) {
                jumps.computeIfAbsent(places[target], it -> new ArrayList<>()).add(places[at]);
            }
        }
    }

    /** The bytes to which the instruction jumps. */
    private static List<Integer> targets(byte[] bytes, int at) {
        int opcode = bytes[at] & 0xff;
        List<Integer> targets = new ArrayList<>();
        if (opcode == Opcode.TABLESWITCH || opcode == Opcode.LOOKUPSWITCH) {
            int padded = (at & ~3) + 4;
            boolean isTable = opcode == Opcode.TABLESWITCH;
            targets.add(at + number(bytes, padded));
            int count = isTable ? number(bytes, padded + 8) - number(bytes, padded + 4) + 1 : number(bytes, padded + 4);
            for (int i = 0; i < count; i++) {
                targets.add(at + number(bytes, isTable ? padded + 12 + 4 * i : padded + 12 + 8 * i));
            }
        } else if (Opcode.isWideJump(opcode)) {
            targets.add(at + number(bytes, at + 1));
        } else if (Opcode.isJump(opcode)) {
            targets.add(at + (short) unsigned(bytes, at + 1));
        }
        return targets;
    }

    private Object operand(int opcode, byte[] bytes, int at) {
        if (opcode == Opcode.INVOKEDYNAMIC) {
            return dynamic(unsigned(bytes, at + 1));
        }
        if (opcode >= Opcode.GETSTATIC && opcode <= Opcode.INVOKEINTERFACE) {
            return signature(unsigned(bytes, at + 1));
        }
        if (opcode == Opcode.NEW || opcode == Opcode.CHECKCAST) {
            return text(first[unsigned(bytes, at + 1)]);
        }
        if (opcode >= Opcode.LDC && opcode <= Opcode.LDC2_W) {
            int index = opcode == Opcode.LDC ? bytes[at + 1] & 0xff : unsigned(bytes, at + 1);
            return tags[index];
        }
        if (opcode == Opcode.ALOAD || opcode == Opcode.ASTORE) {
            return bytes[at + 1] & 0xff;
        }
        if (opcode >= Opcode.ALOAD_0 && opcode < Opcode.ALOAD_0 + 4) {
            return opcode - Opcode.ALOAD_0;
        }
        return opcode >= Opcode.ASTORE_0 && opcode < Opcode.ASTORE_0 + 4 ? opcode - Opcode.ASTORE_0 : null;
    }

    private static int unsigned(byte[] bytes, int at) {
        return (bytes[at] & 0xff) << 8 | bytes[at + 1] & 0xff;
    }

    private static int number(byte[] bytes, int at) {
        return unsigned(bytes, at) << 16 | unsigned(bytes, at + 2);
    }

    private static int length(int opcode, byte[] bytes, int at) throws IOException {
        int padded = (at & ~3) + 4;
        if (opcode == Opcode.TABLESWITCH) {
            return padded - at + 12 + 4 * (number(bytes, padded + 8) - number(bytes, padded + 4) + 1);
        }
        if (opcode == Opcode.LOOKUPSWITCH) {
            return padded - at + 8 + 8 * number(bytes, padded + 4);
        }
        if (opcode == Opcode.WIDE) {
            return (bytes[at + 1] & 0xff) == Opcode.IINC ? 6 : 4;
        }
        return Opcode.length(opcode);
    }
}
