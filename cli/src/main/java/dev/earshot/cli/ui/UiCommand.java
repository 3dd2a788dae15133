package dev.earshot.cli.ui;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.options.CodeWatch;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.cli.ui.worker.RequestForm;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Serves the workbench until the process is told to end. */
@picocli.CommandLine.Command(
        name = "ui",
        description = {
            "Step through a run in a browser, change who hears whom, and see what the code does.",
            "Serves one page on 127.0.0.1 and prints its address, until Ctrl-C. When your sources or class files change,"
                    + " the run is executed and the claims are verified again."
        })
public final class UiCommand implements Command {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int LAST_PORT = 65_535;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ALGORITHM|FILE",
            description = "A .java file, a class of yours, a name from the catalogue, or a kept run, FILE.itf.json."
                    + " Without one, choose in the page.")
    @Nullable
    String subject;

    @Parameters(
            index = "1..*",
            paramLabel = "SOURCE",
            description = "The .java files of the run's algorithm, unless it is compiled.")
    List<String> sources = List.of();

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Option(names = "--port", paramLabel = "N", description = "The port to listen on (default: a free one).")
    int port;

    @Option(
            names = "--n",
            paramLabel = "N",
            description = "The number of processes to begin with (default: 3, if the algorithm allows that).")
    @Nullable
    String n;

    @Option(
            names = {"-P", "--parameter"},
            paramLabel = "NAME=VALUE",
            description = "The value of a parameter to begin with, as in -P f=1.")
    List<String> parameters = List.of();

    @Option(
            names = "--runs",
            paramLabel = "DIR",
            description = "The folder whose kept runs the page offers (default: target/earshot).")
    Path runs = Path.of("target", "earshot");

    @Option(names = "--no-verify", description = "Verify only when the page asks for it.")
    boolean noVerify;

    @Option(names = "--no-infer", description = "Prove from the stated invariants alone, and infer no others.")
    boolean noInfer;

    @Mixin
    Help help = new Help();

    @Override
    public Exit run(Console console) throws InterruptedException {
        if (port < 0 || port > LAST_PORT) {
            throw new InputException(
                    "--port " + port + " is not a port; give one from 1 to " + LAST_PORT + ", or none");
        }
        if (subject != null && !isRun(subject)) {
            classPath.including(console, List.of(subject));
        }
        CodeLocation code = classPath.includingSources(console, sources).locate(console);
        CodeWatch loaded = CodeWatch.settled(console, code);
        loaded.requireCompiled();
        try (WorkbenchSession session =
                        new WorkbenchSession(console, code, new SavedRunFolder(console, runs), !noVerify, !noInfer);
                WorkbenchServer server = listening(console, session)) {
            begin(console, session);
            Thread watcher = new Thread(() -> watch(console, code, loaded, session), "earshot-ui-classes");
            watcher.setDaemon(true);
            watcher.start();
            console.out().println("the workbench is at " + server.address());
            console.out().flush();
            console.err().println("whoever has this address can run the code; Ctrl-C ends");
            try {
                Interruption.serve(session::close, new CompletableFuture<>());
            } finally {
                watcher.interrupt();
            }
        }
        return Exit.HOLDS;
    }

    private WorkbenchServer listening(Console console, WorkbenchSession session) {
        try {
            return new WorkbenchServer(port, PATIENCE, session::answer, console.err());
        } catch (IOException e) {
            throw new InputException(
                    "port " + port + " of 127.0.0.1 cannot be used: " + e.getMessage()
                            + "; give another --port, or none",
                    e);
        }
    }

    private void begin(Console console, WorkbenchSession session) {
        boolean isFile = subject != null && isRun(subject);
        if ((subject == null || isFile) && (n != null || !parameters.isEmpty())) {
            throw new InputException("--n and -P are for a new run; name an ALGORITHM, or leave them out");
        }
        try {
            if (subject != null && isFile) {
                session.open(Recordings.locate(console, Path.of(subject)));
            } else if (subject != null) {
                RequestForm form =
                        RequestForm.EMPTY.with("protocol", subject).with("parameters", String.join("\n", parameters));
                session.create(n == null ? form : form.with("n", n));
            }
        } catch (WorkerProcess.Failure | InvalidPathException e) {
            throw new InputException(String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isRun(String subject) {
        return subject.endsWith(".json") || (subject.contains("/") && !SourceFile.isNamedBy(subject));
    }

    private static void watch(Console console, CodeLocation code, CodeWatch first, WorkbenchSession session) {
        try {
            for (CodeWatch loaded = first; !loaded.isEmpty(); session.reload(compiles(loaded))) {
                loaded.awaitChange();
                loaded = CodeWatch.settled(console, code);
            }
        } catch (InterruptedException e) {
            // the command has ended
        }
    }

    private static boolean compiles(CodeWatch code) {
        try {
            code.requireCompiled();
            return true;
        } catch (CompilationException e) {
            // the page gets the errors from the worker
            return false;
        }
    }
}
