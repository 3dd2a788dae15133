package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.earshot.cli.project.FixtureRepository;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Scripts written against the previous release keep working: docs/reference/api.md. Each line of the list has a topic,
 * a tab and a fact. These same tests collected the facts, so the commands and the algorithm here stay as they are.
 */
class CommandLineSurfaceTest {
    private static final Path LIST = Repository.root().resolve("cli/src/test/api/command-line.facts");
    private static final String ECHO = Echo.class.getName();

    @TempDir
    Path folder;

    CommandLineSurface surface;

    /** Outputs its flag once it has heard of anybody. With {@code flip = 1} it clears the flag, against its claim. */
    public static final class Echo extends RoundProcess<Integer, Boolean> {
        @Parameter("whether it breaks its claim")
        final int flip;

        boolean flag;
        boolean heard;

        public Echo(int flip) {
            this.flip = flip;
        }

        @Override
        protected void init(Integer input) {
            flag = true;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        @Override
        public Optional<Boolean> output() {
            return heard ? Optional.of(flag) : Optional.empty();
        }

        final class Step extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(flag);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.size() > 0) {
                    heard = true;
                    flag = flip != 1;
                }
            }
        }

        static final class Claims implements Specification<Echo> {
            @Override
            public void specify(Spec<Echo> spec) {
                spec.assume(PerRound.nonEmpty());
                spec.invariant("raised", g -> g.forAll(p -> p.flip == 1 || p.flag));
                spec.property("kept", g -> g.forAll(p -> p.flip == 1 || !p.heard || p.flag));
                spec.property("always raised", g -> g.forAll(p -> p.flag));
                spec.reachable("heard", g -> g.exists(p -> p.heard));
                spec.termination("all hear")
                        .when(PerRound.complete())
                        .then("all have heard", g -> g.forAll(p -> p.heard));
            }
        }
    }

    @BeforeEach
    void start() {
        surface = new CommandLineSurface(folder);
    }

    @Test
    void commands_options_and_exit_codes_stay() throws IOException {
        surface.command(Commands.line());
        Stream.of(Exit.values()).forEach(exit -> surface.facts().add("exit code " + exit.code() + " is " + exit));
        surface.text("an unknown command", "unknown");

        assertKept("options");
    }

    @Test
    void the_keys_of_files_and_the_fields_of_schemas_stay() throws IOException {
        surface.settings();
        surface.keys("experiment file", "experiment", "keys.yaml", "unknown: 1");
        String group = "name = g\nmembers = [{ host = localhost, port = 1 }]\n";
        surface.keys("group file", "certificates", "keys.conf", group + "unknown = 1");
        surface.keys("group file, members", "certificates", "keys.conf", group + "members = [{ unknown = 1 }]");
        for (String section : List.of("tls", "policy")) {
            surface.keys("group file, " + section, "certificates", "keys.conf", group + section + ".unknown = 1");
        }
        surface.schema(Repository.root().resolve("docs/formats/report.schema.json"));
        surface.schema(Repository.root().resolve("docs/formats/experiment.schema.json"));
        ConfigFactory.parseResources("reference.conf").getConfig("earshot").entrySet().stream()
                // the keys within a dispatcher are Akka's
                .map(entry -> entry.getKey().replaceFirst("(dispatcher)\\..*", "$1"))
                .forEach(key -> surface.facts().add("reference.conf: has the key earshot." + key));

        assertKept("keys");
    }

    @Tag("medium")
    @Test
    void the_results_of_running_and_exploring_stay() throws IOException {
        both("list");
        both("sample ECHO --n 2 --rounds 20 -P flip=0");
        both("sample ECHO --n 2 --rounds 20 -P flip=1 --out kept");
        both("explore ECHO --n 2 -P flip=0");
        both("explore ECHO --n 2 -P flip=1");
        both("explore ECHO --n 2 -P flip=0 --rounds 1 --needed");
        both("explore ECHO --n 2 -P flip=0 --inductive");
        both("explore ECHO --n 2 -P flip=0 --again complete");
        both("simulate ECHO --n 2 -P flip=0 --synchronous --runs 3");
        both("simulate ECHO --n 2 -P flip=0 --synchronous --record run.itf.json");
        surface.file("trace", Path.of("run.itf.json"));
        both("replay run.itf.json");

        Files.writeString(folder.resolve("e.yaml"), "experiment: e\nprotocol: OneThirdRule\nrepetitions: 3\n");
        both("experiment e.yaml --out e");
        both("experiment compare e e");
        Files.writeString(folder.resolve("e.yaml"), "rules: default\nwarm-up: none\n", StandardOpenOption.APPEND);
        both("experiment tune e.yaml --over timeout=10ms..20ms");
        try (Stream<Path> files = Files.list(folder.resolve("e"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(csv|json)"))
                    .toList()) {
                surface.file(file.getFileName().toString(), file);
            }
        }

        both("sample ECHO --n 2 --rounds 20 -P flip=0 --out sampled --shard 0/1");
        both("simulate ECHO --n 2 -P flip=0 --synchronous --runs 3 --out simulated --shard 0/1");
        both("experiment e.yaml --out sharded --shard 0/1");

        assertKept("running");
    }

    @Tag("medium")
    @Test
    void the_results_of_verifying_stay() throws IOException {
        both("show ECHO -P flip=0");
        both("verify ECHO -P flip=0 --cases 10");

        assertKept("verifying");
    }

    @Test
    @Tag("heavy")
    void the_results_of_the_commands_that_verify_many_times_stay() throws IOException {
        both("explain ECHO -P flip=0");
        both("explain ECHO -P flip=0 --claim kept --weaken");
        both("explain ECHO -P flip=0 --claim kept --guards");
        both("explain ECHO -P flip=0 --late");
        both("sweep ECHO -P flip=0..1 --n 2");
        both("infer OneThirdRule");
        both("verify ECHO -P flip=0 --cases 10 --claim raised --stability 2");
        text("verify ECHO -P flip=0 --cases 10 --out verified");
        surface.file("decided.jsonl", Path.of("verified/decided.jsonl"));
        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
        try {
            text("new project");
        } finally {
            System.clearProperty("earshot.repository");
        }

        assertKept("analysing");
    }

    @Test
    @Tag("heavy")
    void the_results_of_deriving_a_condition_stay() throws IOException {
        both("thresholds ECHO");

        assertKept("deriving");
    }

    @Test
    @Tag("heavy")
    void the_results_of_groups_in_real_time_stay() throws IOException {
        both("run ECHO --n 1 -P flip=0 --synchronous");
        Path group = Loopback.write(folder, 1, "protocol = LastVoting\ntls {}");
        text("certificates group.conf");
        try (Member<Integer, Integer> member = Member.of(LastVoting<Integer>::new)
                .values(Integer.class)
                .firstStart(true)
                .join(GroupConfig.read(group), "p0")) {
            assertThat(member.propose(1, 1).toCompletableFuture().join()).isEqualTo(1);
            both("propose group.conf --inputs 1");
            both("status group.conf");
        }
        both("journal journal");

        Path logs = Loopback.write(Files.createDirectory(folder.resolve("log")), 1, "");
        both("log status log/group.conf --patience 10ms");
        both("log members log/group.conf --patience 10ms");
        try (LogHost host = LogHost.builder().inMemory().notices(line -> {}).join(GroupConfig.read(logs), "p0")) {
            // the log is founded once it answers
            host.open(KeyValueStore.LOG, new KeyValueStore())
                    .read(Read.LINEARIZABLE, any -> 0)
                    .join();
            both("log status log/group.conf --patience 2m");
            both("log members log/group.conf --patience 2m");
            both("log members log/group.conf --patience 2m lead p0");
            text("log backup log/group.conf saved --patience 2m");
        }
        both("log check saved");
        text("log restore log/group.conf saved");
        both("log recover log/group.conf p0");

        assertKept("groups");
    }

    @Test
    void a_planted_removal_of_an_option_or_a_command_is_reported() throws IOException {
        CommandLine line = Commands.line();
        line.getCommandSpec().removeSubcommand("watch");
        CommandSpec verify = line.getSubcommands().get("verify").getCommandSpec();
        verify.remove(verify.findOption("--quick"));
        surface.command(line);

        assertThat(missing("options", surface.facts()))
                .contains("earshot verify --quick: takes 0", "earshot watch --quick: takes 0")
                .doesNotContain("earshot verify --all: takes 0");
    }

    @Test
    void planted_columns_in_another_order_and_a_field_of_another_type_are_reported() throws IOException {
        surface.file("runs.csv", Files.writeString(folder.resolve("runs.csv"), "n,protocol\n"));
        surface.file("summary.json", Files.writeString(folder.resolve("summary.json"), "{\"exit\": \"0\"}"));

        assertThat(surface.facts())
                .containsExactly(
                        "runs.csv: column 01 is n",
                        "runs.csv: column 02 is protocol",
                        "summary.json: has .exit (string)");
        assertThat(missing("running", surface.facts()))
                .contains("summary.json: has .exit (number)")
                .anyMatch(fact -> fact.startsWith("runs.csv: column 01 is "));
    }

    private void both(String command) throws IOException {
        surface.textAndJson(command, command.replace("ECHO", ECHO).split(" "));
    }

    private void text(String command) {
        surface.text(command, command.replace("ECHO", ECHO).split(" "));
    }

    /** An update adds facts, and drops none. */
    private void assertKept(String topic) throws IOException {
        assertThat(missing(topic, surface.facts()))
                .as("what scripts rely on; to break it on purpose, delete it from %s and give the upgrade step", LIST)
                .isEmpty();
        if (Boolean.getBoolean("golden.update")) {
            Set<String> lines = new TreeSet<>(Files.readAllLines(LIST));
            surface.facts().forEach(fact -> lines.add(topic + "\t" + fact));
            Files.write(LIST, lines);
        }
        assertThat(missing(topic, Set.of())).as("the listed facts").isNotEmpty();
    }

    /** The listed facts of the topic that are not among these. */
    private static List<String> missing(String topic, Set<String> facts) throws IOException {
        return Files.readAllLines(LIST).stream()
                .filter(line -> line.startsWith(topic + "\t"))
                .map(line -> line.substring(topic.length() + 1))
                .filter(fact -> !facts.contains(fact))
                .toList();
    }
}
