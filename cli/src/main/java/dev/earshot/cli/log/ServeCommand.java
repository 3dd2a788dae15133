package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.log.admission.LogProtocolAdmission;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.verify.ProtocolAdmission.Use;
import dev.earshot.log.LogException;
import dev.earshot.log.LogHost;
import dev.earshot.log.LogInternals;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.log.service.resp.KeyValueService;
import dev.earshot.log.service.resp.RespAccessPolicy;
import dev.earshot.log.service.resp.RespServer;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one member of the key-value store. */
@picocli.CommandLine.Command(
        name = "serve",
        description = {
            "Run one member of a key-value store for Redis clients, until it is stopped.",
            "The group needs TLS. Clients need a password, and beyond loopback also TLS."
        })
final class ServeCommand implements Command {
    /** The line on stdout once the port is open. The group is the port. */
    static final Pattern READY = Pattern.compile("p\\d+ serves on \\S+:(\\d+)");

    @Mixin
    GroupFileOptions file = new GroupFileOptions();

    @Parameters(index = "1", paramLabel = "MEMBER", description = "Which one: p0, p1, …")
    String member = "";

    @Mixin
    ServiceOptions options = new ServiceOptions();

    @Option(names = "--bind", paramLabel = "ADDRESS", description = "The address of that port (default: 127.0.0.1).")
    String bind = "127.0.0.1";

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            description = "The certificate chain of that port, in PEM.")
    @Nullable
    Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its private key, in PEM.")
    @Nullable
    Path key;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file with the password for AUTH (default: the variable " + ServicePassword.VARIABLE
                    + ", or else a file in the member's folder).")
    @Nullable
    Path passwordFile;

    @Option(
            names = "--part-of",
            paramLabel = "DIR",
            description = "End with the earshot log local that runs in this folder.")
    @Nullable
    Path partOf;

    @Option(
            names = "--first-start",
            description = "Found a new store. Give it to each member once; it is refused on a folder that has run.")
    boolean isFirstStart;

    @Mixin
    LogProtocolAdmission admission = new LogProtocolAdmission();

    @Mixin
    Help help = new Help();

    @Override
    public Exit run(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        int port = options.port(group.indexOf(member));
        ServicePassword password = new ServicePassword(
                passwordFile == null ? null : console.resolve(passwordFile), LogInternals.folder(group, member));
        RespAccessPolicy access = access(console, port, password.text);
        Read reads = options.reads();
        LogHost.Builder builder = builder(console, group);
        requireTls(group);
        if (group.code().protocol().isPresent()) {
            Use use = LogInternals.hasStore(group, member) ? Use.STORED : Use.NEW;
            Optional<SlotProtocol> admitted = admission.admit(console, file.protocol(console, group), use);
            if (admitted.isEmpty()) {
                return Exit.REFUTED;
            }
            console.err()
                    .println(member + " has the fast paths: " + admitted.get().paths());
            LogInternals.decideBy(builder, admitted.get());
        }
        try (LogHost host = builder.join(group, member)) {
            KeyValueStore store = new KeyValueStore();
            ReplicatedLog<KeyValueStore> log = host.open(KeyValueStore.LOG, store);
            // a snapshot in progress can keep a second version of every key, and the collector needs room
            long maxBytes = Runtime.getRuntime().maxMemory() / 4;
            KeyValueService service =
                    KeyValueService.of(log, store, reads, group.journal().isPresent(), maxBytes);
            try (RespServer server = new RespServer(service, access)) {
                password.store();
                if (partOf == null) {
                    console.err()
                            .println("to connect: " + password.export() + "; redis-cli -p " + server.port()
                                    + (access.tls() == null ? "" : " -h HOST --tls --cacert AUTHORITY"));
                }
                console.out().println(member + " serves on " + server.address());
                if (partOf != null) {
                    closeAfter(console.resolve(partOf), host, console);
                }
                Interruption.serve(
                        () -> {
                            leave(host, server);
                            console.err().println(member + " has stopped");
                        },
                        log.stopped());
            }
        } catch (LogException e) {
            throw new InputException(String.valueOf(e.getMessage()), e);
        }
        return Exit.HOLDS;
    }

    /** The port for members asks for no password, so only TLS keeps strangers from the store. */
    private void requireTls(GroupConfig group) {
        if (group.keys(member).isEmpty() && !file.insecure.allowed) {
            throw new InputException("the group has no TLS, so any user of this machine could read and write the store"
                    + " through the port for members; add the line tls {} to its file and make test certificates with"
                    + " earshot certificates, or give --insecure");
        }
    }

    /** The log closes first, so that clients are told of the commands that still wait. */
    private static void leave(LogHost host, RespServer server) {
        host.close();
        server.close();
    }

    private LogHost.Builder builder(Console console, GroupConfig group) {
        LogHost.Builder builder = LogHost.builder()
                .firstStart(isFirstStart)
                .timeout(options.timeout())
                .patience(options.patience())
                .notices(line -> console.err().println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line));

        if (partOf != null) {
            LogInternals.foundIfEmpty(builder);
        }
        if (group.journal().isEmpty()) {
            builder.inMemory();
        }
        return file.insecure.allowed ? builder.insecure() : builder;
    }

    private RespAccessPolicy access(Console console, int port, String password) {
        if ((certificate == null) != (key == null)) {
            throw new InputException("TLS needs both --tls-certificate and --tls-key");
        }
        return new RespAccessPolicy(
                new InetSocketAddress(bind, port),
                certificate == null || key == null
                        ? null
                        : RespAccessPolicy.tls(console.resolve(certificate), console.resolve(key)),
                password);
    }

    private void closeAfter(Path folder, LogHost host, Console console) {
        Thread waiting = new Thread(
                () -> {
                    try {
                        Folders.awaitRelease(folder);
                        host.close();
                    } catch (IOException e) {
                        console.err()
                                .println("warning: " + member + " will not notice the end of earshot log local: "
                                        + e.getMessage());
                    }
                },
                "earshot-part-of");
        waiting.setDaemon(true);
        waiting.start();
    }
}
