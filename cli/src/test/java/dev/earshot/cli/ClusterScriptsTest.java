package dev.earshot.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.ShardFixtures.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * The scripts of docs/examples/clusters, run by their shells. Their {@code earshot} prints its arguments, which are then executed
 * in this JVM: a JVM for each shard would take a minute.
 */
class ClusterScriptsTest {
    private static final Path DOCS = Repository.root().resolve("docs/examples/clusters");
    private static final String STUDY = "protocol: OneThirdRule\nloss: 0.1\nrepetitions: 20\n";

    @TempDir
    Path volume;

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        Path earshot = Files.createDirectories(volume.resolve("earshot/bin")).resolve("earshot");
        Files.writeString(earshot, "#!/bin/sh\nprintf '%s\\n' \"$@\"\nexit \"$STATUS\"\n");
        assertThat(earshot.toFile().setExecutable(true)).isTrue();
    }

    private Process started(List<String> command, String variable, int index, int status) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(volume.toFile());
        builder.environment()
                .merge("PATH", volume.resolve("earshot/bin") + File.pathSeparator, (old, bin) -> bin + old);
        builder.environment().putAll(Map.of(variable, "" + index, "STATUS", "" + status));
        return builder.redirectErrorStream(true).start();
    }

    private static String[] arguments(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8).split("\n");
    }

    private void check(List<String> task, String variable, int tasks, String... merge) throws Exception {
        Path whole = Files.createDirectories(folder.resolve("whole"));
        Path sharded = Files.createDirectories(folder.resolve("sharded"));
        Files.writeString(whole.resolve("study.yaml"), STUDY);
        Files.writeString(sharded.resolve("study.yaml"), STUDY);

        for (int index = 0; index < tasks; index++) {
            Ran shard = Ran.in(sharded, arguments(started(task, variable, index, 0)));
            assertThat(shard.exit()).as(shard.err()).isZero();
        }

        assertThat(Outcome.of(Ran.in(sharded, merge), sharded))
                .isEqualTo(Outcome.of(ShardFixtures.ran(whole, "experiment study.yaml --out results"), whole));
        for (int status : List.of(0, 1, 3, 143)) {
            assertThat(started(task, variable, 0, status).waitFor()).isEqualTo(status == 1 ? 0 : status);
        }
    }

    @Tag("medium")
    @Test
    void the_tasks_of_the_slurm_array_make_the_whole_study() throws Exception {
        Path script = DOCS.resolve("study.sbatch");
        int last = Integer.parseInt(Files.readString(script).replaceFirst("(?s).*#SBATCH --array=0-(\\d+)\n.*", "$1"));

        check(List.of("bash", script.toString()), "SLURM_ARRAY_TASK_ID", last + 1, "merge", "results");
    }

    @Tag("medium")
    @Test
    void the_pods_of_the_indexed_job_make_the_whole_study() throws Exception {
        Object job = new Yaml().load(Files.readString(DOCS.resolve("study-job.yaml")));
        List<String> merge = command(new Yaml().load(Files.readString(DOCS.resolve("merge-job.yaml"))));

        assertThat(at(job, "spec", "completionMode")).isEqualTo("Indexed");
        assertThat(volume.resolve(merge.get(0))).isExecutable();
        check(
                command(job),
                "JOB_COMPLETION_INDEX",
                (Integer) at(job, "spec", "completions"),
                merge.stream().skip(1).toArray(String[]::new));
    }

    @Test
    void a_pod_passes_sigterm_on_and_waits_for_its_shard() throws Exception {
        Files.writeString(volume.resolve("earshot/bin/earshot"), """
                #!/bin/sh
                trap 'touch stopped; exit 143' TERM
                kill "$PPID"
                while kill -0 "$PPID"; do :; done
                """);
        Object job = new Yaml().load(Files.readString(DOCS.resolve("study-job.yaml")));

        assertThat(started(command(job), "JOB_COMPLETION_INDEX", 0, 0).waitFor())
                .isEqualTo(143);
        assertThat(volume.resolve("stopped")).exists();
    }

    private static List<String> command(Object job) {
        Object container = ((List<?>) at(job, "spec", "template", "spec", "containers")).get(0);
        return ((List<?>) at(container, "command"))
                .stream().map(String.class::cast).toList();
    }

    private static Object at(Object node, String... keys) {
        Object found = node;
        for (String key : keys) {
            found = ((Map<?, ?>) found).get(key);
        }
        return found;
    }
}
