package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.file.ExperimentFile;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Figures of what was run before something was changed are not shown as those of what is there now. */
class OriginsTest {
    private static final String POLICY = """
            import dev.earshot.runtime.policy.*;
            public class Policy implements TimeoutPolicy {
                public Timeouts forProcess(int n, int roundsPerPhase) { return (kind, expired) -> 1_000_000_000; }
            }
            """;

    private static final String PROTOCOL = """
            import dev.earshot.specs.*;
            import java.util.*;
            public class Own extends RoundProcess<Integer, Integer> {
                int x;
                boolean done;
                protected void init(Integer value) { x = value; }
                protected List<Round<?>> rounds() { return List.of(new Only()); }
                protected Optional<Integer> output() { return done ? Optional.of(x) : Optional.empty(); }
                class Only extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(x); }
                    public void update(Mailbox<Integer> in) { done = in.size() > 0; }
                }
            }
            """;

    @TempDir
    Path folder;

    /** The classes as they are before a change. */
    @TempDir
    static Path original;

    @BeforeAll
    static void compile() throws IOException {
        compile(original, POLICY, PROTOCOL);
    }

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.list(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        Files.writeString(folder.resolve("delays.csv"), "5\n");
    }

    private void write(String policy, String protocol, String delay) throws IOException {
        compile(folder, policy, protocol);
        Files.writeString(folder.resolve("delays.csv"), delay + "\n");
    }

    private static void compile(Path folder, String policy, String protocol) throws IOException {
        Path policyFile = Files.writeString(folder.resolve("Policy.java"), policy);
        Path protocolFile = Files.writeString(folder.resolve("Own.java"), protocol);
        int exit = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", "" + folder, "" + policyFile, "" + protocolFile);
        assertThat(exit).isZero();
    }

    /** Runs the experiment on Akka with what is in the folder now. */
    private List<Run> run(int repetitions) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            String text =
                    "protocol: Own\nn: 1\ndelay: measured(delays.csv, us, one way)\ntimeout: class:Policy\nengine: akka\n"
                            + "repetitions: " + repetitions + "\n";
            Experiment experiment = Experiment.of(
                    ExperimentFile.read("x.yaml", text),
                    (name, n) -> Protocol.of(loaded(loader, name), Map.of()),
                    new Models(loader, folder));
            return ExperimentRunner.run(experiment, folder.resolve("out"), 1, (done, all, earlier) -> {});
        }
    }

    private static Class<?> loaded(ClassLoader loader, String name) {
        try {
            return loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Tag("medium")
    @Test
    void runs_on_akka_go_on_while_all_they_come_from_is_the_same() throws Exception {
        run(1);
        write(POLICY, PROTOCOL, "5");

        assertThat(run(2)).hasSize(2);
    }

    @Tag("medium")
    @Test
    void runs_are_not_shown_or_mixed_with_others_once_what_they_come_from_was_changed() throws Exception {
        run(1);

        write(POLICY, PROTOCOL.replace("in.size() > 0", "in.size() > 0 && x >= 0"), "5");
        assertOther("Own");
        write(POLICY.replace("1_000_000_000", "2_000_000_000"), PROTOCOL, "5");
        assertOther("class:Policy");
        write(POLICY, PROTOCOL, "6");
        assertOther("measured(delays.csv, us, one way)");
    }

    private void assertOther(String changed) {
        assertThatThrownBy(() -> run(1))
                .isInstanceOf(BadExperimentException.class)
                .hasMessage(folder.resolve("out") + " has runs from before " + changed
                        + " was changed, which are not to be mixed with new ones; " + ResultFolder.REMEDY);
    }

    @Tag("medium")
    @Test
    void what_was_measured_on_another_machine_is_not_gone_on_with() throws Exception {
        run(1);
        Path identity = folder.resolve("out/experiment.txt");
        Files.writeString(identity, Files.readString(identity).replaceFirst("(?<=cores: ).*", "1000"));

        assertThatThrownBy(() -> run(1))
                .isInstanceOf(BadExperimentException.class)
                .hasMessage(folder.resolve("out") + " has the runs of another study: there 'cores: 1000', here"
                        + " 'cores: " + Runtime.getRuntime().availableProcessors()
                        + "'; " + ResultFolder.REMEDY);
        assertThat(Origin.of(Toys.read("protocol: ToyOneThirdRule\n"))).doesNotContain("cores");
    }

    @Tag("medium")
    @Test
    void runs_of_another_earshot_are_those_of_other_code() throws Exception {
        run(1);
        Path identity = folder.resolve("out/experiment.txt");
        Files.writeString(identity, Files.readString(identity).replaceFirst("(?<=Earshot: ).*", "0"));

        assertOther("Earshot");
    }
}
