package dev.earshot.verifier.junit;

import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The runs that failed assertions show, each written to a file when it is first shown. */
final class TraceFiles implements Replays {
    private static final Path FOLDER = Path.of("target", "earshot");

    private final Protocol<?> protocol;
    private final Path folder;
    private final boolean isOfClass;

    private TraceFiles(Protocol<?> protocol, Path folder, boolean isOfClass) {
        this.protocol = protocol;
        this.folder = folder.toAbsolutePath();
        this.isOfClass = isOfClass;
    }

    /** For a protocol that can be constructed from its class alone, so that the command line can replay it. */
    static TraceFiles ofClass(Protocol<?> protocol) {
        return new TraceFiles(protocol, FOLDER, true);
    }

    /** Of a protocol that only the test can make. */
    static TraceFiles ofMaker(Protocol<?> protocol) {
        return new TraceFiles(protocol, FOLDER, false);
    }

    /** The same in another folder. */
    TraceFiles in(Path other) {
        return new TraceFiles(protocol, other, isOfClass);
    }

    /**
     * How to execute the run again. The file's name is derived from its content, so neither another run of the same
     * claim nor a concurrent test overwrites it.
     */
    @Override
    public Optional<String> command(Trace run) {
        byte[] content = ItfWriter.write(protocol, run).getBytes(StandardCharsets.UTF_8);
        String hash = UUID.nameUUIDFromBytes(content).toString().substring(0, 8);
        Path file = folder.resolve(protocol.name() + "-" + hash + ".itf.json");
        try {
            Files.createDirectories(folder);
            Files.write(file, content);
        } catch (IOException e) {
            return Optional.of("not possible, since the run cannot be written to " + file + ": " + e);
        }
        return Optional.of(isOfClass ? commandLine("replay", file.toString(), protocol.type()) : expression(file));
    }

    /** A command of Earshot with the class path of the algorithm, unless the project's script knows it. */
    static String commandLine(String command, String subject, Class<?> type) {
        List<String> words = new ArrayList<>(List.of(LauncherScript.ofBuild(Path.of("")), command, subject));
        List<String> places =
                CodeIdentity.places(type).stream().map(Path::toString).toList();
        boolean isFound = ClassOrigin.location(type)
                .filter(classes -> LauncherScript.finds(classes, Path.of("")))
                .isPresent();
        if (!places.isEmpty() && !isFound) {
            words.addAll(List.of("--classpath", String.join(File.pathSeparator, places)));
        }
        return LauncherScript.portable(ShellWords.line(words), Path.of(""));
    }

    private static String expression(Path file) {
        String literal = file.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        return "Trace.execute(protocol, ItfFile.read(Path.of(\"" + literal + "\")).decode(protocol).schedule())";
    }
}
