package dev.earshot.cli.ui.worker;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages between the server and a worker, on the worker's standard streams. Each is one marked line, since the
 * JVM writes its own warnings there too.
 */
public final class WorkerChannel {
    private static final String MARK = "earshot-wire:";
    private static final String STEP = "earshot-step:";
    private static final ObjectInputFilter OURS =
            ObjectInputFilter.Config.createFilter("dev.earshot.cli.ui.worker.*;java.util.*;java.lang.*;!*");

    /** What a worker can be asked. */
    public enum Task {
        PROTOCOLS,
        CREATE,
        READ,
        EDIT,
        VIEW,
        EXPLAIN,
        EXPORT,
        SEARCH,
        VERIFY
    }

    /** One line. */
    public sealed interface Message extends Serializable {}

    /** A question; a worker needs nothing else to answer it. */
    public record Call(Task task, RequestForm form, List<ScheduleDraft> drafts) implements Message {}

    /** The worker begins to compute the state after so many rounds of the run. */
    public record Step(int index) implements Message {}

    /** What a long task is doing now, for the page. */
    public record Activity(String text) implements Message {}

    /** The answer: a text, which for most tasks is JSON, and the runs that were made. */
    public record Done(String text, List<ScheduleDraft> drafts) implements Message {}

    /** There is no answer. After a fatal failure the worker cannot be used again. */
    public record Failed(String why, boolean fatal) implements Message {}

    private final BufferedReader in;
    private final OutputStream out;
    private final Consumer<String> noise;

    /** @param noise takes the lines that are no messages */
    public WorkerChannel(InputStream in, OutputStream out, Consumer<String> noise) {
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.out = out;
        this.noise = noise;
    }

    /** Writes one message at once. */
    public synchronized void send(Message message) throws IOException {
        String line = message instanceof Step step ? STEP + step.index() : MARK + encoded(message);
        out.write(("\n" + line + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    private static String encoded(Message message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream objects = new ObjectOutputStream(bytes)) {
            objects.writeObject(message);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** The next message; null if the other side has ended. */
    public @Nullable Message receive() throws IOException {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith(STEP) || line.startsWith(MARK)) {
                return decoded(line);
            }
            if (!line.isEmpty()) {
                noise.accept(line);
            }
        }
        return null;
    }

    private static Message decoded(String line) throws IOException {
        try {
            if (line.startsWith(STEP)) {
                return new Step(Integer.parseInt(line.substring(STEP.length())));
            }
            byte[] bytes = Base64.getDecoder().decode(line.substring(MARK.length()));
            ObjectInputStream objects = new ObjectInputStream(new ByteArrayInputStream(bytes));
            objects.setObjectInputFilter(OURS);
            return (Message) objects.readObject();
        } catch (ClassNotFoundException | IllegalArgumentException e) {
            throw new IOException("a damaged message", e);
        }
    }
}
