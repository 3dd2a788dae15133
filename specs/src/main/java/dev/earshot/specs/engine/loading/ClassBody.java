package dev.earshot.specs.engine.loading;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the file of a class says about its execution. It is the file as compiled, which no agent has instrumented, and it
 * may have any version.
 *
 * @param supertypes the internal names of the superclass and of the declared interfaces
 * @param fields the constant value of each field by its name, or {@link Operand#NONE}
 * @param methods by name and descriptor, as in {@code size()I}
 */
public record ClassBody(List<String> supertypes, Map<String, Operand> fields, SortedMap<String, MethodBody> methods) {
    /**
     * Reads the file of a class from its loader.
     *
     * @throws IOException if there is none, or it is damaged
     */
    public static ClassBody of(Class<?> type) throws IOException {
        String file = ClassPathLoader.fileOf(type.getName());
        try (InputStream in = type.getResourceAsStream("/" + file)) {
            if (in == null) {
                throw new IOException("its class loader has no resource " + file);
            }
            return of(in.readAllBytes());
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    /** Reads a class file that is known to be well-formed. */
    public static ClassBody of(byte[] file) throws IOException {
        return read(ConstantPool.of(file));
    }

    private static ClassBody read(ConstantPool pool) throws IOException {
        List<String> supertypes = new ArrayList<>(List.of(pool.superclass()));
        supertypes.addAll(pool.interfaces());
        DataInputStream in = pool.fields();
        Map<String, Operand> fields = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipBytes(2);
            String name = pool.text(in.readUnsignedShort());
            in.skipBytes(2);
            byte[] value = MethodCode.attribute("ConstantValue", in, pool);
            fields.put(
                    name,
                    value == null
                            ? Operand.NONE
                            : pool.operand(ByteBuffer.wrap(value).getChar(0)));
        }
        SortedMap<String, MethodBody> methods = new TreeMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            MethodBody method = MethodBody.read(in, pool);
            methods.put(method.name() + method.descriptor(), method);
        }
        return new ClassBody(List.copyOf(supertypes), Map.copyOf(fields), Collections.unmodifiableSortedMap(methods));
    }
}
