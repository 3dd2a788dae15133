package dev.earshot.specs.engine.loading;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The classes that a class file names (The Java Virtual Machine Specification, 4.4), by their internal names. It reads
 * files of any version.
 */
public final class ConstantPool {
    private static final int INTEGER = 3;
    private static final int FLOAT = 4;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_HANDLE = 15;
    private static final int METHOD_TYPE = 16;
    private static final int DYNAMIC = 17;
    private static final int INVOKE_DYNAMIC = 18;
    private static final int UTF8 = 1;
    private static final byte LDC = 0x12;
    private static final byte LDC_W = 0x13;
    private static final byte INVOKESTATIC = (byte) 0xb8;

    private final int[] tags;
    /** The bits of a number, or the kind of a method handle. */
    private final long[] numbers;

    private final String[] texts;
    private final int[] classes;
    private final int[] strings;
    private final Set<Integer> used = new HashSet<>();
    private final Map<Integer, Reference> references = new LinkedHashMap<>();
    private final int[] memberNames;
    /** For a name and type, the index of its descriptor; for a dynamic call, that of its name and type. */
    private final int[] descriptors;
    /** For a method handle, the index of its reference; for a dynamic call, the number of its bootstrap method. */
    private final int[] targets;

    private final List<String> interfaces = new ArrayList<>();
    private final String own;
    private final String superclass;
    private final byte[] members;
    private final int end;

    /** A field or method, by the indices of its entries. */
    private record Reference(int index, int owner, int nameAndType) {}

    private ConstantPool(DataInputStream in) throws IOException {
        int length = in.available();
        in.skipBytes(8);
        int count = in.readUnsignedShort();
        tags = new int[count];
        numbers = new long[count];
        texts = new String[count];
        classes = new int[count];
        strings = new int[count];
        memberNames = new int[count];
        descriptors = new int[count];
        targets = new int[count];
        for (int i = 1; i < count; i++) {
            int tag = in.readUnsignedByte();
            tags[i] = tag;
            if (tag == UTF8) {
                texts[i] = in.readUTF();
            } else if (tag == CLASS) {
                classes[i] = in.readUnsignedShort();
            } else if (tag == STRING) {
                strings[i] = in.readUnsignedShort();
            } else if (tag >= FIELD && tag <= INTERFACE_METHOD) {
                Reference reference = new Reference(i, in.readUnsignedShort(), in.readUnsignedShort());
                references.put(i, reference);
                used.add(reference.owner());
            } else if (tag == NAME_AND_TYPE) {
                memberNames[i] = in.readUnsignedShort();
                descriptors[i] = in.readUnsignedShort();
            } else if (tag == METHOD_HANDLE) {
                numbers[i] = in.readUnsignedByte();
                targets[i] = in.readUnsignedShort();
            } else if (tag == INVOKE_DYNAMIC || tag == DYNAMIC) {
                targets[i] = in.readUnsignedShort();
                descriptors[i] = in.readUnsignedShort();
            } else if (tag == INTEGER || tag == FLOAT) {
                numbers[i] = in.readInt();
            } else if (tag == LONG || tag == DOUBLE) {
                // it takes two places
                numbers[i++] = in.readLong();
            } else {
                // a method type, a module or a package
                descriptors[i] = in.readUnsignedShort();
            }
        }
        end = length - in.available();
        in.skipBytes(2);
        own = className(in.readUnsignedShort());
        int above = in.readUnsignedShort();
        superclass = above == 0 ? "" : className(above);
        used.add(above);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int implemented = in.readUnsignedShort();
            used.add(implemented);
            interfaces.add(className(implemented));
        }
        members = in.readAllBytes();
    }

    /**
     * Reads a class file.
     *
     * @throws IOException if it is none
     */
    public static ConstantPool of(byte[] file) throws IOException {
        return new ConstantPool(stream(file));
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
        DataInputStream in = stream(members);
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

    /** The interfaces that the class declares. */
    List<String> interfaces() {
        return List.copyOf(interfaces);
    }

    /** The table of fields (4.5), which that of methods follows. */
    DataInputStream fields() {
        return stream(members);
    }

    /** The table of methods (4.6). */
    DataInputStream methods() throws IOException {
        DataInputStream in = stream(members);
        skipMembers(in);
        return in;
    }

    static DataInputStream stream(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    /** The field or method with this index in the pool. */
    MethodCode.Member member(int index) throws IOException {
        Reference reference = references.get(index);
        if (reference == null) {
            throw new IOException("entry " + index + " of the constant pool is not a field or method");
        }
        return new MethodCode.Member(
                className(reference.owner()).replace('/', '.'),
                texts[memberNames[reference.nameAndType()]],
                texts[descriptors[reference.nameAndType()]]);
    }

    /** The binary name of the class with this index in the pool, if the entry is a class. */
    Optional<String> classAt(int index) {
        return Optional.ofNullable(texts[classes[index]]).map(name -> name.replace('/', '.'));
    }

    /** The method that the lambda of a dynamic call site runs; none if the site has no method handle. */
    MethodCode.Member implementation(int site) throws IOException {
        for (int argument : bootstrap(targets[site]).stream().skip(1).toList()) {
            if (tags[argument] == METHOD_HANDLE) {
                return member(targets[argument]);
            }
        }
        return MethodCode.Member.NONE;
    }

    /** The descriptor of a dynamic call site, whose parameters are what a lambda captures. */
    String descriptorOfSite(int site) {
        return texts[descriptors[descriptors[site]]];
    }

    /** What the entry with this index stands for, unless it is a field or method. */
    Operand operand(int index) throws IOException {
        return switch (tags[index]) {
            case INTEGER -> new Operand.Literal('I', Long.toString(numbers[index]));
            case FLOAT -> new Operand.Literal('F', Long.toString(numbers[index]));
            case LONG -> new Operand.Literal('J', Long.toString(numbers[index]));
            case DOUBLE -> new Operand.Literal('D', Long.toString(numbers[index]));
            case STRING -> new Operand.Literal('"', texts[strings[index]]);
            case CLASS -> new Operand.Descriptor(descriptorOf(className(index)));
            case METHOD_TYPE -> new Operand.Descriptor(texts[descriptors[index]]);
            case METHOD_HANDLE -> access(Operand.Use.values()[(int) numbers[index] - 1], targets[index]);
            case DYNAMIC, INVOKE_DYNAMIC -> {
                List<Operand> bootstrap = new ArrayList<>();
                for (int part : bootstrap(targets[index])) {
                    bootstrap.add(operand(part));
                }
                yield new Operand.CallSite(
                        texts[memberNames[descriptors[index]]], descriptorOfSite(index), List.copyOf(bootstrap));
            }
            default -> throw new IOException("entry " + index + " of the constant pool is not a constant");
        };
    }

    /** This use of the field or method with this index. */
    Operand.Access access(Operand.Use use, int index) throws IOException {
        MethodCode.Member member = member(index);
        return new Operand.Access(use, member.owner().replace('.', '/'), member.name(), member.descriptor());
    }

    private static String descriptorOf(String className) {
        return className.startsWith("[") ? className : "L" + className + ";";
    }

    /** The indices of a bootstrap method and of its arguments (4.7.23). */
    private List<Integer> bootstrap(int bootstrap) throws IOException {
        List<Integer> parts = new ArrayList<>();
        DataInputStream in = attribute("BootstrapMethods").orElse(null);
        if (in == null || bootstrap >= in.readUnsignedShort()) {
            return parts;
        }
        for (int skipped = 0; skipped < bootstrap; skipped++) {
            in.skipBytes(2);
            in.skipBytes(2 * in.readUnsignedShort());
        }
        parts.add(in.readUnsignedShort());
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            parts.add(in.readUnsignedShort());
        }
        return parts;
    }

    /** The string constants that are the last argument of a static method of this name. It decodes no code, so it misses none. */
    public Set<String> constantsPassedTo(String method) {
        Set<String> constants = new LinkedHashSet<>();
        for (Reference called : references.values()) {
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
}
