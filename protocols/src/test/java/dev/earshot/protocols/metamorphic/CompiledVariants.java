package dev.earshot.protocols.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/** Variants, compiled into a folder. */
final class CompiledVariants implements AutoCloseable {
    private final URLClassLoader loader;

    CompiledVariants(List<Variant> variants, Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-g",
                "-parameters",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                folder.toString()));
        for (Variant variant : variants) {
            arguments.add(Files.writeString(folder.resolve(variant.name() + ".java"), variant.source())
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    /** Parameters are read as symbols, so their values do not matter. */
    Protocol<?> protocol(Variant variant) {
        try {
            Class<?> type = loader.loadClass(variant.name());
            Map<String, Integer> parameters = new HashMap<>();
            Protocol.parameterTexts(type).keySet().forEach(name -> parameters.put(name, 0));
            return Protocol.of(type, parameters);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(variant.name() + " was not compiled", e);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
