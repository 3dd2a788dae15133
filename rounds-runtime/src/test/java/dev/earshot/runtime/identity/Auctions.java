package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;

/** Versions of the algorithm in {@code Auction.java.txt}. No fixed run reaches the code in which they differ. */
final class Auctions {
    private Auctions() {}

    static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(Auctions.class.getResourceAsStream("/identity/" + name))) {
            return in.readAllBytes();
        }
    }

    /** The source, with each text replaced by the one that follows it. */
    static String edited(String... replacements) throws IOException {
        String source = new String(resource("Auction.java.txt"), StandardCharsets.UTF_8);
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(source).contains(replacements[i]);
            source = source.replace(replacements[i], replacements[i + 1]);
        }
        return source;
    }

    /** Compiles the sources in one go, into the packages {@code auction0}, {@code auction1} and so on. */
    static void compile(Path folder, List<String> sources, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        for (int i = 0; i < sources.size(); i++) {
            Path file = Files.createDirectories(folder.resolve("auction" + i)).resolve("Auction.java");
            Files.writeString(file, sources.get(i).replace("package auction;", "package auction" + i + ";"));
            arguments.add(file.toString());
        }
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .isZero();
    }

    static List<Identity> identities(Path folder, List<String> sources, String... options) throws Exception {
        compile(folder, sources, options);
        List<Identity> identities = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            for (int i = 0; i < sources.size(); i++) {
                identities.add(identity(loader, i));
            }
        }
        return identities;
    }

    static Identity identity(ClassLoader loader, int version) throws ReflectiveOperationException {
        Constructor<?> main = loader.loadClass("auction" + version + ".Main").getDeclaredConstructor();
        main.setAccessible(true);
        Supplier<?> maker = (Supplier<?>) main.newInstance();
        return Identity.of("g", 3, 1, Protocol.of(() -> (RoundProcess<?, ?>) maker.get(), spec -> {}), Integer.class);
    }
}
