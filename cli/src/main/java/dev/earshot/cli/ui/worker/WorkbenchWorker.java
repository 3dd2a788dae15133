package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Watchdog;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Failed;
import dev.earshot.cli.ui.worker.WorkerChannel.Message;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.specs.itf.MalformedFileException;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.prove.smt.UnsupportedPlatformException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The main class of the child process. It answers one call after another, and ends when its input is closed. */
public final class WorkbenchWorker {
    /** The options of the server's JVM that hold for its workers too. */
    private static final List<String> INHERITED =
            List.of("-D", "-Xmx", "-Xss", "-XX:SharedArchiveFile", "-Xlog:cds", "--enable-native-access");

    private final WorkerChannel wire = new WorkerChannel(
            new FileInputStream(FileDescriptor.in), new FileOutputStream(FileDescriptor.out), line -> {});
    private final TaskDispatcher tasks;

    /** Released when the heap is full, so that there is room to say so. */
    @SuppressWarnings("UnusedVariable")
    private byte[] reserve = new byte[1 << 20];

    private WorkbenchWorker(Console console, CodeLocation code) {
        this.tasks = new TaskDispatcher(
                console,
                code,
                index -> send(new WorkerChannel.Step(index)),
                text -> send(new WorkerChannel.Activity(text)));
    }

    /** The command that starts a worker for these classes; the server's own options override those given. */
    public static List<String> command(Console console, CodeLocation code, List<String> options) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:TieredStopAtLevel=1"));
        List<String> own = ManagementFactory.getRuntimeMXBean().getInputArguments();
        // Java refuses a second collector, and the environment may name one
        if (own.stream().noneMatch(option -> option.matches("-XX:\\+Use(?!Serial)\\w+GC"))) {
            words.add("-XX:+UseSerialGC");
        }
        words.addAll(options);
        own.stream().filter(it -> INHERITED.stream().anyMatch(it::startsWith)).forEach(words::add);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), WorkbenchWorker.class.getName()));
        words.add(console.caches().toString());
        words.addAll(code.arguments());
        return words;
    }

    /** @param args the cache folder, and where the user's code is */
    public static void main(String[] args) throws IOException {
        Locale.setDefault(Locale.ROOT);
        // a jar that was replaced is to be read anew
        URLConnection.setDefaultUseCaches("jar", false);
        // the wire has the standard streams for itself
        System.setOut(System.err);
        System.setIn(InputStream.nullInputStream());
        Console console = new Console(
                Path.of("").toAbsolutePath(),
                Path.of(args[0]),
                System.err,
                System.err,
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        WorkbenchWorker worker =
                new WorkbenchWorker(console, CodeLocation.parse(List.of(args).subList(1, args.length)));
        Runtime.getRuntime().addShutdownHook(new Thread(worker::reportExit));
        ExecutorService busy = Executors.newSingleThreadExecutor();
        try {
            while (worker.wire.receive() instanceof Call call) {
                busy.execute(() -> worker.send(worker.watched(call)));
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void send(Message message) {
        try {
            wire.send(message);
        } catch (IOException serverIsGone) {
            Runtime.getRuntime().halt(0);
        }
    }

    private Message watched(Call call) {
        try {
            return Watchdog.call(ClassPath::isOperators, () -> answer(call));
        } catch (InputException hangs) {
            return new Failed(String.valueOf(hangs.getMessage()), true);
        } catch (Throwable e) {
            return failure(e);
        }
    }

    private Message answer(Call call) throws IOException {
        try {
            return tasks.answer(call);
        } catch (InputException
                | CompilationException
                | ProtocolException
                | StepException
                | MalformedFileException
                | UnsupportedPlatformException
                | IllegalArgumentException e) {
            return new Failed(String.valueOf(e.getMessage()), false);
        }
    }

    private Failed failure(Throwable e) {
        if (e instanceof OutOfMemoryError) {
            reserve = new byte[0];
            return new Failed(
                    "the code ran out of memory" + place(e.getStackTrace()) + ", with a heap of "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB; if it needs more, start with EARSHOT_JAVA_OPTS=-Xmx<size>",
                    true);
        }
        Optional<UnlinkedCodeError> unlinked = UnlinkedCodeError.ofClassPath(e);
        if (unlinked.isPresent()) {
            return new Failed(String.valueOf(unlinked.get().getMessage()), true);
        }
        Throwable thrown = ClassPath.original(e);
        String place = place(thrown.getStackTrace());
        if (place.isEmpty()) {
            e.printStackTrace(System.err);
            return new Failed(
                    "internal error: " + thrown
                            + "; please report it with what the terminal shows, in the form \"Bug report\" of Earshot's repository",
                    true);
        }
        String message = ProtocolException.message(thrown);
        return new Failed(
                "the algorithm's code threw " + thrown.getClass().getName() + (message == null ? "" : ": " + message)
                        + place,
                true);
    }

    private void reportExit() {
        for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
            if (Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName()))) {
                send(new Failed(
                        "the algorithm's code ended the process" + place(stack) + "; let it throw instead", true));
            }
        }
    }

    /** The innermost line of the user's code, as {@code  at File.java:12}; empty if there is none. */
    static String place(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(ClassPath::isOperators)
                .findFirst()
                .map(frame -> " at " + ProtocolException.place(frame))
                .orElse("");
    }
}
