package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.Table;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.Read;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.specs.engine.plumbing.FolderTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the key-value store in three JVMs on this machine. */
@picocli.CommandLine.Command(
        name = "local",
        description = {
            "Run a key-value store for Redis clients in three JVMs on loopback, until Ctrl-C.",
            "--port names the first of three consecutive ports."
        })
final class LocalClusterCommand implements Command {
    private static final int MEMBERS = 3;
    private static final String GROUP = "group.conf";

    /** The folder of the members' keys, which keep other users of the machine off their ports. Each start renews them. */
    private static final String KEYS = "keys-of-log-local";

    private static final String TLS = """
            tls {
              authority = "KEYS/authority.crt"
              certificate = "KEYS/{name}.crt"
              key = "KEYS/{name}.key"
            }""".replace("KEYS", KEYS);

    @Mixin
    ServiceOptions options = new ServiceOptions();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Keep the group file and the data in this folder (default: a temporary one, deleted at the end).")
    @Nullable
    Path kept;

    @Mixin
    Help help = new Help();

    private final List<MemberProcess> members = new CopyOnWriteArrayList<>();
    private volatile boolean ending;

    @Override
    public Exit run(Console console) throws InterruptedException {
        Path folder = folder(console);
        try {
            Interruption.serve(
                    () -> end(console, folder),
                    CompletableFuture.runAsync(() -> start(console, folder), task -> new Thread(task).start())
                            .thenCompose(started -> new CompletableFuture<>()));
        } finally {
            end(console, folder);
        }
        return Exit.HOLDS;
    }

    private Path folder(Console console) {
        try {
            return kept == null ? Files.createTempDirectory("earshot-log-") : console.resolve(kept);
        } catch (IOException e) {
            throw new InputException("no temporary folder can be made: " + e.getMessage() + "; name one with --dir", e);
        }
    }

    private void start(Console console, Path folder) {
        ServicePassword password = new ServicePassword(null, Optional.of(folder));
        launch(console, folder, password);
        List<Integer> ports = new ArrayList<>();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("member", "port", "pid")));
        for (MemberProcess member : members) {
            String name = "p" + ports.size();
            int port = member.port.join().orElseThrow(() -> new InputException(name + " did not start; see above"));
            ports.add(port);
            rows.add(List.of(name, "" + port, "" + member.process.pid()));
        }
        console.out()
                .println(Table.of(rows) + "\nTry:"
                        + "\n  " + password.export()
                        + "\n  redis-cli -p " + ports.get(0) + " set greeting hello"
                        + "\n  kill -9 " + members.get(0).process.pid()
                        + "\n  redis-cli -p " + ports.get(ports.size() - 1) + " get greeting"
                        + "\n  "
                        + typed(List.of("log", "status", folder.resolve(GROUP).toString()))
                        + "\nCtrl-C ends all members"
                        + (kept == null
                                ? " and deletes the data; --dir keeps it."
                                : "; the data stays in " + kept + "."));
        for (int p = 0; p < members.size(); p++) {
            String again =
                    "p" + p + " has ended. To start it again:\n  " + typed(serve(folder, p, ports.get(p), password));
            var unused = members.get(p).process.onExit().thenAccept(ended -> {
                // Ctrl-C reaches the members too, and may end them first
                if (!ending) {
                    console.out().println(again);
                }
            });
        }
    }

    private synchronized void launch(Console console, Path folder, ServicePassword password) {
        if (ending) {
            return;
        }
        console.folders().take(console, kept == null ? folder : kept, "--dir");
        try {
            Path file =
                    Files.exists(folder.resolve(GROUP)) ? folder.resolve(GROUP) : Loopback.write(folder, MEMBERS, "");
            GroupConfig group = GroupFileOptions.read(console, file);
            if (group.keys("p0").isEmpty()) {
                Files.createDirectories(folder.resolve(KEYS));
                group = GroupConfig.read(Files.writeString(file, "\n" + TLS + "\n", StandardOpenOption.APPEND));
            }
            if (Files.exists(folder.resolve(KEYS))) {
                FolderTree.delete(folder.resolve(KEYS));
                group.makeTestCertificates();
            }
            password.store();
            int n = group.n();
            for (int p = 0; p < n; p++) {
                members.add(new MemberProcess(serve(folder, p, options.port(p, n), password), console.err()::println));
            }
        } catch (IOException e) {
            throw new InputException("the members cannot be started in " + folder + ": " + e.getMessage(), e);
        }
    }

    private List<String> serve(Path folder, int member, int port, ServicePassword password) {
        List<String> words =
                new ArrayList<>(List.of("log", "serve", folder.resolve(GROUP).toString(), "p" + member));
        words.addAll(List.of("--port", "" + port, "--part-of", folder.toString()));
        password.file().ifPresent(it -> words.addAll(List.of("--password-file", it.toString())));
        if (options.reads() != Read.LINEARIZABLE) {
            words.addAll(List.of("--reads", options.reads));
        }
        if (!options.timeout().equals(ServiceOptions.USUAL_TIMEOUT)) {
            words.addAll(List.of("--timeout", options.timeout().toMillis() + "ms"));
        }
        return words;
    }

    private static String typed(List<String> arguments) {
        return new ClassPathOption().command(arguments);
    }

    private synchronized void end(Console console, Path folder) {
        if (ending) {
            return;
        }
        ending = true;
        // this also ends the members that were started again by hand
        console.folders().close();
        members.forEach(member -> member.process.toHandle().destroy());
        members.forEach(MemberProcess::awaitEnd);
        if (kept == null) {
            try {
                FolderTree.delete(folder);
            } catch (IOException e) {
                console.err().println("warning: " + folder + " could not be deleted: " + e.getMessage());
            }
        }
    }
}
