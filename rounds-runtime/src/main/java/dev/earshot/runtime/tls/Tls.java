package dev.earshot.runtime.tls;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * TLS 1.3 for one process or client of a group. Both sides show certificates. The connecting side checks the host name
 * too.
 *
 * <p>A certificate names its holder by a URI such as {@code earshot://orders/p1} among its subject alternative names.
 * The files are read for each new connection, so they can be replaced at any time. While they are inconsistent, the
 * last consistent ones are used. Thread-safe.
 */
public final class Tls {
    /** The holder name of a client. */
    public static final String CLIENT = "client";

    private static final int REST_OF_HANDSHAKE = 1 << 16;

    private final KeyFiles files;
    private final String group;
    private final String self;
    private final Consumer<String> notices;
    private final AtomicLong refused = new AtomicLong();
    private List<ByteBuffer> content;
    private Credentials credentials;

    /**
     * For the holder of these files, such as {@code p1}.
     *
     * @param notices receives messages for the operator
     * @throws RefusedException if the files are not valid, or not the holder's
     */
    public Tls(KeyFiles files, String group, String holder, Consumer<String> notices) {
        this.files = files;
        this.group = group;
        this.self = name(group, holder);
        this.notices = notices;
        this.content = content();
        this.credentials = Credentials.read(files, self);
    }

    static String name(String group, String holder) {
        return "earshot://" + group + "/" + holder;
    }

    private List<ByteBuffer> content() {
        return Stream.concat(Stream.of(files.authority(), files.certificate()), files.key().stream())
                .map(Credentials::content)
                .map(ByteBuffer::wrap)
                .toList();
    }

    private synchronized Credentials current() {
        try {
            List<ByteBuffer> now = content();
            if (!now.equals(content)) {
                credentials = Credentials.read(files, self);
                content = now;
                notices.accept("uses its new TLS files since " + Instant.now());
            }
        } catch (RefusedException e) {
            notices.accept("keeps its old TLS files: " + e.getMessage());
        }
        return credentials;
    }

    /** Each connection has a context of its own, so no session is resumed without a look at the certificate. */
    private SSLContext context(List<String> holders) {
        Credentials own = current();
        TrustManager trust = new NamedTrust(
                own.trust(), holders.stream().map(holder -> name(group, holder)).toList(), why -> {
                    refused.incrementAndGet();
                    notices.accept("refuses the certificate " + why);
                });
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(own.keys(), new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no TLS 1.3", e);
        }
    }

    private static SSLParameters parameters(boolean connecting) {
        SSLParameters parameters = new SSLParameters(null, new String[] {"TLSv1.3"});
        if (connecting) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        } else {
            parameters.setNeedClientAuth(true);
        }
        return parameters;
    }

    /**
     * An engine that connects to the host, or accepts a connection there, if one of the holders is at the other end.
     * The holder {@code *} stands for all holders of the group.
     */
    public SSLEngine engine(boolean connecting, String host, int port, List<String> holders) {
        SSLEngine engine = context(holders).createSSLEngine(host, port);
        engine.setUseClientMode(connecting);
        engine.setSSLParameters(parameters(connecting));
        return engine;
    }

    /** The same over a connected socket, after the handshake. */
    public Socket secure(boolean connecting, String host, Socket plain, List<String> holders) throws IOException {
        return handshake(connecting, host, plain, holders, true);
    }

    /**
     * As {@link #secure} for an accepted socket, but the caller closes that socket. After a failed handshake this waits
     * until the other end has hung up, or the socket's timeout has passed: in TLS 1.3 a client is still writing when
     * its certificate is refused, and a reset would reach it before the reason.
     */
    public Socket accept(Socket plain, List<String> holders) throws IOException {
        try {
            return handshake(false, null, plain, holders, false);
        } catch (SSLException e) {
            try {
                plain.shutdownOutput();
                plain.getInputStream().readNBytes(REST_OF_HANDSHAKE);
            } catch (IOException gone) {
                e.addSuppressed(gone);
            }
            throw e;
        }
    }

    private Socket handshake(boolean connecting, String host, Socket plain, List<String> holders, boolean autoClose)
            throws IOException {
        SSLSocket socket =
                (SSLSocket) context(holders).getSocketFactory().createSocket(plain, host, plain.getPort(), autoClose);
        socket.setUseClientMode(connecting);
        socket.setSSLParameters(parameters(connecting));
        socket.startHandshake();
        return socket;
    }

    /** How many certificates it has refused. */
    public long refused() {
        return refused.get();
    }
}
