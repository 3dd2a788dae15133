package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Executes the runs that a verification has written, apart from the verifier. */
final class StoredRuns {
    private StoredRuns() {}

    /** The claims that the runs in the folder of an input break. Each run must meet the constraints and assumptions. */
    static List<String> brokenClaims(Path folder) throws IOException, ClassNotFoundException {
        List<String> broken = new ArrayList<>();
        try (URLClassLoader classes = new URLClassLoader(
                        new URL[] {folder.resolve("classes").toUri().toURL()});
                Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".itf.json")).toList()) {
                ItfFile stored = ItfFile.read(file);
                Protocol<?> protocol = Protocol.of(classes.loadClass(stored.protocol()), stored.parameters());
                Schedule run = stored.decode(protocol).schedule();
                // a counterexample to induction has a start of its own
                if (run.start().isEmpty()) {
                    brokenClaim(protocol, run).ifPresent(broken::add);
                }
            }
        }
        return broken;
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> brokenClaim(Protocol<P> protocol, Schedule run) {
        assertThat(protocol.brokenConstraint(run.n())).isEmpty();
        assertThat(run.brokenAssumption(protocol, protocol.spec().assumptions()))
                .isEmpty();
        return Trace.execute(protocol, run).violation().map(Violation::claim);
    }
}
