package dev.earshot.specs.lockstep;

import dev.earshot.specs.engine.loading.ConstantPool;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The file of a loaded class. It is read once, since the class stays as it is even if the file is compiled again. */
@NullMarked
final class LoadedClassFile {
    private static final ClassValue<LoadedClassFile> FILES = new ClassValue<>() {
        @Override
        protected LoadedClassFile computeValue(Class<?> type) {
            String resource = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
            return read(type.getResourceAsStream(resource));
        }
    };

    /** Empty if the file cannot be read. */
    final byte[] bytes;

    /** The internal names of the classes that the file refers to. */
    final Set<String> used;

    private LoadedClassFile(byte[] bytes, Set<String> used) {
        this.bytes = bytes;
        this.used = used;
    }

    static LoadedClassFile of(Class<?> type) {
        return FILES.get(type);
    }

    /** The file of the class with this internal name, as the loader of another class finds it now. It loads no class. */
    static LoadedClassFile beside(Class<?> type, String name) {
        return read(type.getClassLoader().getResourceAsStream(name + ".class"));
    }

    private static LoadedClassFile read(@Nullable InputStream stream) {
        try (stream) {
            byte[] bytes = stream == null ? new byte[0] : stream.readAllBytes();
            return new LoadedClassFile(
                    bytes, bytes.length == 0 ? Set.of() : ConstantPool.of(bytes).used());
        } catch (IOException e) {
            return new LoadedClassFile(new byte[0], Set.of());
        }
    }
}
