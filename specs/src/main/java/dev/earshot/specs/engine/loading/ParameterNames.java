package dev.earshot.specs.engine.loading;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names of a constructor's parameters. Reflection has them only after {@code javac -parameters}, which would change
 * the hashes in stored studies. Maven, Gradle and Earshot compile with {@code -g}, which puts them in the class file's
 * table of local variables (JVMS 4.7.13).
 */
public final class ParameterNames {
    private ParameterNames() {}

    /** A name for each parameter; empty if the class was compiled without them. */
    public static Optional<List<String>> of(Constructor<?> constructor) {
        if (Stream.of(constructor.getParameters()).allMatch(Parameter::isNamePresent)) {
            return Optional.of(Stream.of(constructor.getParameters())
                    .map(Parameter::getName)
                    .toList());
        }
        Map<Integer, String> variables = variables(constructor);
        List<String> names = new ArrayList<>();
        int slot = 1;
        for (Class<?> type : constructor.getParameterTypes()) {
            String name = variables.get(slot);
            if (name == null) {
                return Optional.empty();
            }
            names.add(name);
            slot += type == long.class || type == double.class ? 2 : 1;
        }
        return Optional.of(names);
    }

    /** The names of its variables by their slots; none if the class file does not give them. */
    private static Map<Integer, String> variables(Constructor<?> constructor) {
        Class<?> type = constructor.getDeclaringClass();
        String wanted = "<init>"
                + MethodType.methodType(void.class, constructor.getParameterTypes())
                        .toMethodDescriptorString();
        try (InputStream file = type.getResourceAsStream("/" + ClassPathLoader.fileOf(type.getName()))) {
            return file == null ? Map.of() : variables(wanted, ConstantPool.of(file.readAllBytes()));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static Map<Integer, String> variables(String method, ConstantPool pool) throws IOException {
        DataInputStream in = pool.methods();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipBytes(2);
            String signature = pool.text(in.readUnsignedShort()) + pool.text(in.readUnsignedShort());
            byte[] code = MethodCode.attribute("Code", in, pool);
            if (code != null && signature.equals(method)) {
                return variablesOfCode(ConstantPool.stream(code), pool);
            }
        }
        return Map.of();
    }

    private static Map<Integer, String> variablesOfCode(DataInputStream code, ConstantPool pool) throws IOException {
        code.skipBytes(4);
        code.skipBytes(code.readInt());
        code.skipBytes(8 * code.readUnsignedShort());
        byte[] table = MethodCode.attribute("LocalVariableTable", code, pool);
        Map<Integer, String> names = new HashMap<>();
        if (table != null) {
            DataInputStream in = ConstantPool.stream(table);
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                in.skipBytes(4);
                String name = pool.text(in.readUnsignedShort());
                in.skipBytes(2);
                names.putIfAbsent(in.readUnsignedShort(), name);
            }
        }
        return names;
    }
}
