package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.specs.api.Internal;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * A connection between a client and a member. One thread reads. Any thread sends and never waits: what does not fit
 * into the buffer is dropped, and the client asks again.
 *
 * @hidden
 */
@Internal
public final class Connection implements AutoCloseable {
    /** A peer that is silent for this long counts as gone; clients ask for the status much more often. */
    public static final Duration SILENCE = Duration.ofSeconds(5);

    private static final int BUFFER = 1 << 20;
    /** The most bytes that are sent at once. */
    static final int LARGEST = 2 * BUFFER;

    private static final int TLS_ALERT = 21;
    /** The JDK tells which alert the other end has sent only in the message. */
    private static final Pattern CERTIFICATE_ALERT =
            Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca)");

    private final Socket plain;
    private final DataInputStream in;
    private final OutputStream out;
    private final ByteWriter pending = new ByteWriter();
    private ByteReader current = new ByteReader(new byte[0]);
    private Greeting greeting = new Greeting("");

    private Connection(Socket plain, Socket socket) throws IOException {
        this.plain = plain;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        this.out = socket.getOutputStream();
        Daemons.start("earshot-writer", this::write);
    }

    /** Over a socket that a member has accepted, if one of the holders is at its other end. */
    static Connection accepted(Socket plain, Optional<Tls> tls, List<String> holders) throws IOException {
        configure(plain);
        return new Connection(plain, tls.isPresent() ? tls.get().accept(plain, holders) : plain);
    }

    private static void configure(Socket plain) throws IOException {
        plain.setTcpNoDelay(true);
        plain.setSoTimeout((int) SILENCE.toMillis());
    }

    /**
     * Connects to a member, whose greeting must start with this prefix.
     *
     * @throws IOException if it does not answer
     * @throws RefusedException if its host is unknown, or if what answers is not that member of that group
     */
    public static Connection to(int process, Endpoint where, Optional<Tls> tls, String greeting) throws IOException {
        Socket plain = new Socket();
        Connection connection = null;
        try {
            plain.connect(new InetSocketAddress(where.host(), where.clientPort()), (int) SILENCE.toMillis());
            configure(plain);
            connection = new Connection(
                    plain,
                    tls.isPresent() ? tls.get().secure(true, where.host(), plain, List.of("p" + process)) : plain);
            if (tls.isEmpty()) {
                // two empty messages, which a member that expects TLS answers with an alert
                connection.out.write(new byte[2 * Integer.BYTES]);
            }
            connection.greeting = Wire.readGreeting(greeting, connection.read());
            return connection;
        } catch (IOException | MalformedException e) {
            plain.close();
            if (connection != null) {
                connection.close();
            }
            String who = "p" + process + " at " + where.host() + ":" + where.clientPort();
            if (e instanceof UnknownHostException) {
                RefusedException unknown = new RefusedException(
                        "the host of " + who + " is unknown; correct its name, or give its address");
                unknown.initCause(e);
                throw unknown;
            }
            if (e instanceof SSLException
                    && CERTIFICATE_ALERT.matcher(String.valueOf(e.getMessage())).find()) {
                throw new RefusedException(
                        who + " is up, and refuses the certificate that it was shown; its log says"
                                + " why; give a certificate of an authority that it trusts, or add yours to its authority file");
            }
            if (e instanceof MalformedException
                    || e instanceof SSLException && !(e.getCause() instanceof IOException)) {
                throw new RefusedException(who + " does not fit: " + e.getMessage()
                        + "; all members and clients need the same group file, authority, algorithm and value type");
            }
            throw e;
        }
    }

    /** What the member at the other end has said first. */
    public Greeting greeting() {
        return greeting;
    }

    /**
     * Gives one or more whole messages that have not been read; waits if there are none.
     *
     * @throws MalformedException if that is too long
     */
    public ByteReader read() throws IOException {
        while (current.remaining() == 0) {
            int length = in.readInt();
            if (length < 0 || length > LARGEST) {
                throw new MalformedException(
                        length >>> 24 == TLS_ALERT
                                ? "it speaks TLS, and the file here has no section tls"
                                : "it does not speak Earshot's wire protocol");
            }
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            current = new ByteReader(bytes);
        }
        return current;
    }

    /** Queues data for sending. */
    public synchronized void send(Consumer<ByteWriter> message) {
        int before = pending.size();
        if (before < BUFFER) {
            message.accept(pending);
        }
        if (pending.size() > LARGEST) {
            pending.cut(before);
        }
    }

    /** Triggers sending of the queued data. */
    public synchronized void flush() {
        if (pending.size() > 0) {
            notifyAll();
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (pending.size() == 0 && !plain.isClosed()) {
            wait();
        }
        return pending.take();
    }

    private void write() {
        try {
            for (byte[] bytes = next(); bytes.length > 0; bytes = next()) {
                out.write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
            }
        } catch (IOException | InterruptedException e) {
            close();
        }
    }

    @Override
    public synchronized void close() {
        drop(plain);
        notifyAll();
    }

    /** Closes a socket that is no longer needed. */
    public static void drop(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // it is gone either way
        }
    }
}
