package dev.earshot.specs.engine.copies;

import dev.earshot.specs.engine.loading.ConstantPool;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;

/**
 * Changes the class file of a process so that a static method gets each result of its {@code output()}, and returns the
 * one that the caller sees. The author's method is renamed, and a new one takes its place:
 *
 * <pre>{@code
 * protected Optional<O> output() {
 *     return Hook.shown(earshot$output(), this);
 * }
 * }</pre>
 *
 * <p>That moves no instruction, so it needs no library, which every application would have to ship. The layout is that
 * of The Java Virtual Machine Specification, chapter 4.
 */
public final class OutputHook {
    private static final String DESCRIPTOR = "()Ljava/util/Optional;";

    private static final int POOL_COUNT = 8;
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int METHOD = 10;
    private static final int NAME_AND_TYPE = 12;

    private static final int ALOAD_0 = 0x2a;
    private static final int ARETURN = 0xb0;
    private static final int INVOKESPECIAL = 0xb7;
    private static final int INVOKESTATIC = 0xb8;

    private final ConstantPool pool;
    private final ByteBuffer file;
    private final ByteArrayOutputStream newEntries = new ByteArrayOutputStream();
    private final DataOutputStream entries = new DataOutputStream(newEntries);
    private int count;

    private OutputHook(byte[] classFile) throws IOException {
        this.pool = ConstantPool.of(classFile);
        this.file = ByteBuffer.wrap(classFile.clone());
        this.count = file.getChar(POOL_COUNT);
    }

    /**
     * The class file with the hook.
     *
     * @param hook public and static; takes the output and the process, and returns an output
     * @throws IllegalArgumentException if the class does not declare {@code output()}
     */
    public static byte[] inserted(byte[] classFile, Method hook) {
        try {
            return new OutputHook(classFile).with(hook);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] with(Method hook) throws IOException {
        int thisClass = file.getChar(pool.end() + 2);
        int interfaces = pool.end() + 6;
        int fields = interfaces + 2 + 2 * file.getChar(interfaces);
        int methods = afterMembers(fields);
        int methodsEnd = afterMembers(methods);
        int output = outputAmong(methods);

        int ownName = text("earshot$output");
        int ownMethod = entry(METHOD, thisClass, entry(NAME_AND_TYPE, ownName, text(DESCRIPTOR)));
        byte[] replacement = replacement(output, ownMethod, reference(hook));
        file.putChar(output, (char) Modifier.PRIVATE).putChar(output + 2, (char) ownName);
        file.putChar(methods, (char) (file.getChar(methods) + 1)).putChar(POOL_COUNT, (char) count);

        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        changed.write(file.array(), 0, pool.end());
        newEntries.writeTo(changed);
        changed.write(file.array(), pool.end(), methodsEnd - pool.end());
        changed.write(replacement);
        changed.write(file.array(), methodsEnd, file.limit() - methodsEnd);
        return changed.toByteArray();
    }

    /** The new method, with the access, name and descriptor of the one at this offset. */
    private byte[] replacement(int original, int ownMethod, int hook) throws IOException {
        ByteBuffer code = ByteBuffer.allocate(9)
                .put((byte) ALOAD_0)
                .put((byte) INVOKESPECIAL)
                .putChar((char) ownMethod)
                .put((byte) ALOAD_0)
                .put((byte) INVOKESTATIC)
                .putChar((char) hook)
                .put((byte) ARETURN);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream method = new DataOutputStream(bytes);
        method.write(file.array(), original, 6);
        method.writeShort(1); // attributes
        method.writeShort(text("Code"));
        method.writeInt(12 + code.limit());
        method.writeShort(2); // operands
        method.writeShort(1); // variables
        method.writeInt(code.limit());
        method.write(code.array());
        method.writeShort(0); // exception handlers
        method.writeShort(0); // attributes of the code
        return bytes.toByteArray();
    }

    private int outputAmong(int methods) {
        int at = methods + 2;
        for (int left = file.getChar(methods); left > 0; left--) {
            if (pool.text(file.getChar(at + 2)).equals("output")
                    && pool.text(file.getChar(at + 4)).equals(DESCRIPTOR)) {
                return at;
            }
            at = afterMember(at);
        }
        throw new IllegalArgumentException("the class file has no method output()");
    }

    /** The offset after the table of fields or methods that begins at this one. */
    private int afterMembers(int table) {
        int at = table + 2;
        for (int left = file.getChar(table); left > 0; left--) {
            at = afterMember(at);
        }
        return at;
    }

    private int afterMember(int member) {
        int at = member + 8;
        for (int attributes = file.getChar(member + 6); attributes > 0; attributes--) {
            at += 6 + file.getInt(at + 2);
        }
        return at;
    }

    private int reference(Method method) throws IOException {
        int owner = entry(CLASS, text(method.getDeclaringClass().getName().replace('.', '/')));
        String descriptor = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
        return entry(METHOD, owner, entry(NAME_AND_TYPE, text(method.getName()), text(descriptor)));
    }

    /** Adds a text to the constant pool, and returns its index. */
    private int text(String text) throws IOException {
        entries.writeByte(UTF8);
        entries.writeUTF(text);
        return count++;
    }

    /** Adds an entry that refers to others, and returns its index. */
    private int entry(int tag, int... others) throws IOException {
        entries.writeByte(tag);
        for (int other : others) {
            entries.writeShort(other);
        }
        return count++;
    }
}
