package dev.earshot.runtime.notation;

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
import org.jspecify.annotations.NullMarked;

/**
 * The names of a constructor's parameters. Reflection has them only after {@code javac -parameters}, which would change
 * the hashes in stored studies. Maven, Gradle and Earshot compile with {@code -g}, which puts them in the class file's
 * table of local variables (JVMS 4.7.13).
 */
@NullMarked
final class ParameterNames {
    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<Integer, String> bySlot = new HashMap<>();

    private ParameterNames(InputStream classFile) {
        this.in = new DataInputStream(classFile);
    }

    /** A name for each parameter; empty if the class was compiled without them. */
    static Optional<List<String>> of(Constructor<?> constructor) {
        if (Stream.of(constructor.getParameters()).allMatch(Parameter::isNamePresent)) {
            return Optional.of(Stream.of(constructor.getParameters())
                    .map(Parameter::getName)
                    .toList());
        }
        Class<?> type = constructor.getDeclaringClass();
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null ? Optional.empty() : new ParameterNames(file).read(constructor);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<List<String>> read(Constructor<?> constructor) throws IOException {
        in.skipNBytes(8);
        readConstants();
        in.skipNBytes(6);
        in.skipNBytes(2L * in.readUnsignedShort());
        String wanted = "<init>"
                + MethodType.methodType(void.class, constructor.getParameterTypes())
                        .toMethodDescriptorString();
        // the fields, and then the methods
        readMembers(wanted);
        readMembers(wanted);

        List<String> names = new ArrayList<>();
        int slot = 1;
        for (Class<?> type : constructor.getParameterTypes()) {
            String name = bySlot.get(slot);
            if (name == null) {
                return Optional.empty();
            }
            names.add(name);
            slot += type == long.class || type == double.class ? 2 : 1;
        }
        return Optional.of(names);
    }

    /** Keeps the texts of the constant pool, and skips its other entries by their tags (JVMS 4.4). */
    private void readConstants() throws IOException {
        int count = in.readUnsignedShort();
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.put(index, in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 5, 6 -> in.skipNBytes(8);
                default -> in.skipNBytes(4);
            }
            index += tag == 5 || tag == 6 ? 2 : 1;
        }
    }

    private void readMembers(String wanted) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipNBytes(2);
            readAttributes((text() + text()).equals(wanted));
        }
    }

    private void readAttributes(boolean ofConstructor) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String name = text();
            int length = in.readInt();
            if (ofConstructor && name.equals("Code")) {
                in.skipNBytes(4);
                in.skipNBytes(in.readInt());
                in.skipNBytes(8L * in.readUnsignedShort());
                readAttributes(true);
            } else if (ofConstructor && name.equals("LocalVariableTable")) {
                readVariables();
            } else {
                in.skipNBytes(length);
            }
        }
    }

    private void readVariables() throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipNBytes(4);
            String name = text();
            in.skipNBytes(2);
            bySlot.putIfAbsent(in.readUnsignedShort(), name);
        }
    }

    private String text() throws IOException {
        return texts.getOrDefault(in.readUnsignedShort(), "");
    }
}
