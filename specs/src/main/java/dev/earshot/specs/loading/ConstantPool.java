package dev.earshot.specs.loading;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The classes that a class file names (The Java Virtual Machine Specification, 4.4), by their internal names. It reads
 * files of any version.
 */
public final class ConstantPool {
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_HANDLE = 15;
    private static final int INVOKE_DYNAMIC = 18;
    private static final int UTF8 = 1;
    private static final byte LDC = 0x12;
    private static final byte LDC_W = 0x13;
    private static final byte INVOKEVIRTUAL = (byte) 0xb6;
    private static final byte INVOKESTATIC = (byte) 0xb8;
    private static final byte INVOKEDYNAMIC = (byte) 0xba;
    private static final byte GETSTATIC = (byte) 0xb2;
    private static final byte GETFIELD = (byte) 0xb4;

    private final String[] texts;
    private final int[] classes;
    private final int[] strings;
    private final Set<Integer> used = new HashSet<>();
    private final List<Reference> references = new ArrayList<>();
    private final int[] memberNames;
    /** For a method handle, the index of its reference; for a dynamic call, the number of its bootstrap method. */
    private final int[] targets;

    private final String own;
    private final String superclass;
    private final Set<String> interfaces = new HashSet<>();
    private final byte[] members;
    private final int end;

    /** A field or method, by the indices of its entries. */
    private record Reference(int index, boolean isField, int owner, int nameAndType) {}

    /** A field that code reads or a method that it calls, with the binary name of the class that it names for that. */
    record Use(boolean isField, String owner, String name) {}

    private ConstantPool(DataInputStream in) throws IOException {
        int length = in.available();
        in.skipBytes(8);
        int count = in.readUnsignedShort();
        texts = new String[count];
        classes = new int[count];
        strings = new int[count];
        memberNames = new int[count];
        targets = new int[count];
        for (int i = 1; i < count; i++) {
            int tag = in.readUnsignedByte();
            if (tag == UTF8) {
                texts[i] = in.readUTF();
            } else if (tag == CLASS) {
                classes[i] = in.readUnsignedShort();
            } else if (tag == STRING) {
                strings[i] = in.readUnsignedShort();
            } else if (tag >= FIELD && tag <= INTERFACE_METHOD) {
                Reference reference = new Reference(i, tag == FIELD, in.readUnsignedShort(), in.readUnsignedShort());
                references.add(reference);
                used.add(reference.owner());
            } else if (tag == NAME_AND_TYPE) {
                memberNames[i] = in.readUnsignedShort();
                in.skipBytes(2);
            } else if (tag == METHOD_HANDLE) {
                in.skipBytes(1);
                targets[i] = in.readUnsignedShort();
            } else if (tag == INVOKE_DYNAMIC) {
                targets[i] = in.readUnsignedShort();
                in.skipBytes(2);
            } else {
                in.skipBytes(size(tag));
                // a long or a double takes two places
                i += tag == 5 || tag == 6 ? 1 : 0;
            }
        }
        end = length - in.available();
        in.skipBytes(2);
        own = className(in.readUnsignedShort());
        int above = in.readUnsignedShort();
        superclass = above == 0 ? "" : className(above);
        used.add(above);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int index = in.readUnsignedShort();
            used.add(index);
            interfaces.add(className(index));
        }
        members = in.readAllBytes();
    }

    /**
     * Reads a class file.
     *
     * @throws IOException if it is none
     */
    public static ConstantPool of(byte[] file) throws IOException {
        return new ConstantPool(new DataInputStream(new ByteArrayInputStream(file)));
    }

    private String className(int index) throws IOException {
        if (index >= classes.length || classes[index] >= texts.length || texts[classes[index]] == null) {
            throw new IOException("entry " + index + " of the constant pool is not a class");
        }
        return texts[classes[index]];
    }

    /** The offset in the file at which the pool ends. */
    public int end() {
        return end;
    }

    /** The text with this index in the pool. */
    public String text(int index) {
        return texts[index];
    }

    /** The binary name of the class. */
    public String name() {
        return own.replace('/', '.');
    }

    /** The attribute {@code SourceFile} (4.7.10), which a compiler may leave out. */
    Optional<String> sourceFile() throws IOException {
        DataInputStream in = attribute("SourceFile").orElse(null);
        return in == null ? Optional.empty() : Optional.ofNullable(texts[in.readUnsignedShort()]);
    }

    /** The content of an attribute of the class. */
    private Optional<DataInputStream> attribute(String name) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(members));
        skipMembers(in);
        skipMembers(in);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String attribute = texts[in.readUnsignedShort()];
            int length = in.readInt();
            if (name.equals(attribute)) {
                return Optional.of(in);
            }
            in.skipBytes(length);
        }
        return Optional.empty();
    }

    /** Skips the table of fields (4.5) or of methods (4.6). */
    private static void skipMembers(DataInputStream in) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipBytes(6);
            skipAttributes(in);
        }
    }

    private static void skipAttributes(DataInputStream in) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipBytes(2);
            in.skipBytes(in.readInt());
        }
    }

    /** The superclass; empty for {@code Object}. */
    String superclass() {
        return superclass;
    }

    /** Whether the code uses a field, method or constructor of this name. */
    boolean refersTo(Class<?> owner, String member) {
        String name = owner.getName().replace('.', '/');
        return references.stream()
                .anyMatch(it ->
                        name.equals(texts[classes[it.owner()]]) && member.equals(texts[memberNames[it.nameAndType()]]));
    }

    /** Whether the class directly implements or extends the interface. */
    boolean hasInterface(Class<?> type) {
        return interfaces.contains(type.getName().replace('.', '/'));
    }

    /** The binary names of the classes whose members the code uses. */
    Stream<String> owners() {
        return references.stream().map(this::ownerOf).distinct();
    }

    /** The binary names of the classes in which it calls a method, or may read a field, of this name. */
    Stream<String> owners(String member) {
        return references.stream()
                .filter(it -> member.equals(texts[memberNames[it.nameAndType()]]) && (!it.isField() || mayRead(it)))
                .map(this::ownerOf);
    }

    private String ownerOf(Reference reference) {
        return texts[classes[reference.owner()]].replace('/', '.');
    }

    /** Looks for the bytes of the instruction without decoding the code, so it misses no read. */
    private boolean mayRead(Reference field) {
        for (int i = 0; i + 2 < members.length; i++) {
            if ((members[i] == GETSTATIC || members[i] == GETFIELD)
                    && members[i + 1] == (byte) (field.index() >> 8)
                    && members[i + 2] == (byte) field.index()) {
                return true;
            }
        }
        return false;
    }

    /** What the methods of this name may use, with the methods of the lambdas that they make. It decodes no code, so it misses none. */
    List<Use> usesIn(String method) throws IOException {
        Set<Integer> indices = new HashSet<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(members));
        skipMembers(in);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipBytes(2);
            boolean counts = method.equals(texts[in.readUnsignedShort()]);
            in.skipBytes(2);
            int start = members.length - in.available();
            skipAttributes(in);
            int stop = members.length - in.available();
            for (int at = start; counts && at + 2 < stop; at++) {
                if (members[at] == GETFIELD || (members[at] >= INVOKEVIRTUAL && members[at] < INVOKEDYNAMIC)) {
                    indices.add(indexAt(at + 1));
                } else if (members[at] == INVOKEDYNAMIC && indexAt(at + 1) < targets.length) {
                    indices.addAll(handlesOf(targets[indexAt(at + 1)]));
                }
            }
        }
        return references.stream()
                .filter(it -> indices.contains(it.index()))
                .map(it -> new Use(it.isField(), ownerOf(it), texts[memberNames[it.nameAndType()]]))
                .toList();
    }

    /** The indices of the references that a bootstrap method gets as handles (4.7.23). */
    private List<Integer> handlesOf(int bootstrap) throws IOException {
        List<Integer> handles = new ArrayList<>();
        DataInputStream in = attribute("BootstrapMethods").orElse(null);
        if (in == null || bootstrap >= in.readUnsignedShort()) {
            return handles;
        }
        for (int skipped = 0; skipped < bootstrap; skipped++) {
            in.skipBytes(2);
            in.skipBytes(2 * in.readUnsignedShort());
        }
        in.skipBytes(2);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            handles.add(targets[in.readUnsignedShort()]);
        }
        return handles;
    }

    /** The string constants that are the last argument of a static method of this name. It decodes no code, so it misses none. */
    public Set<String> constantsPassedTo(String method) {
        Set<String> constants = new LinkedHashSet<>();
        for (Reference called : references) {
            if (!method.equals(texts[memberNames[called.nameAndType()]])) {
                continue;
            }
            for (int at = 3; at + 2 < members.length; at++) {
                if (members[at] == INVOKESTATIC && indexAt(at + 1) == called.index()) {
                    stringLoadedBefore(at).ifPresent(constants::add);
                }
            }
        }
        return constants;
    }

    private Optional<String> stringLoadedBefore(int at) {
        int wide = members[at - 3] == LDC_W ? indexAt(at - 2) : 0;
        int index = members[at - 2] == LDC ? Byte.toUnsignedInt(members[at - 1]) : wide;
        return index < strings.length ? Optional.ofNullable(texts[strings[index]]) : Optional.empty();
    }

    private int indexAt(int at) {
        return Byte.toUnsignedInt(members[at]) << 8 | Byte.toUnsignedInt(members[at + 1]);
    }

    /** Whether a name or signature contains the text. */
    public boolean mentions(String part) {
        return Arrays.stream(texts).anyMatch(text -> text != null && text.contains(part));
    }

    /**
     * The classes that are named, and perhaps strings that are not class names. It leaves out the enclosing classes
     * that are only listed (4.7.6), and not used.
     */
    public Set<String> used() {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < classes.length; i++) {
            if (classes[i] > 0 && (used.contains(i) || !own.startsWith(texts[classes[i]] + "$"))) {
                names.add(texts[classes[i]]);
            }
        }
        for (String text : texts) {
            for (int at = text == null ? -1 : text.indexOf('L'); at >= 0; at = text.indexOf('L', at + 1)) {
                addType(text, at + 1, names);
            }
        }
        return names;
    }

    /**
     * Adds the class whose name begins there, if the text is a descriptor or a generic signature (4.3.2, 4.7.9.1), and
     * the classes around it: {@code p/Outer<TT;>.Inner;} names two.
     */
    private static void addType(String text, int start, Set<String> names) {
        StringBuilder name = new StringBuilder();
        for (int i = start; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ';' || c == '.' || c == '<') {
                names.add(name.toString());
            }
            if (c == ';') {
                return;
            }
            if (c == '<') {
                i = closing(text, i);
            } else {
                name.append(c == '.' ? '$' : c);
            }
        }
    }

    /** Where the angle bracket is closed, or the end of a text that is no signature. */
    private static int closing(String text, int start) {
        int depth = 0;
        for (int i = start; i < text.length(); i++) {
            depth += text.charAt(i) == '<' ? 1 : text.charAt(i) == '>' ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return text.length();
    }

    private static int size(int tag) {
        return switch (tag) {
            case 5, 6 -> 8;
            case 3, 4, 17 -> 4;
            default -> 2;
        };
    }
}
