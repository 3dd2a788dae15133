package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.text.TextFile;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Where the port is, and who may use it. It always needs a password, and beyond loopback TLS. */
public record RespAccessPolicy(
        InetSocketAddress address, @Nullable SslContext tls, String password) {
    private static final int PEM_BYTES = 4 << 20;

    /** @throws RefusedException if the port would be open to others */
    public RespAccessPolicy {
        if (address.isUnresolved()) {
            throw new RefusedException(
                    "--bind " + address.getHostString() + " does not resolve; give an address of this machine");
        }
        if (!address.getAddress().isLoopbackAddress() && tls == null) {
            throw new RefusedException(
                    "--bind " + address.getHostString()
                            + " is not loopback, so others could read and write the store; add --tls-certificate and --tls-key");
        }
    }

    /**
     * The TLS of a server with these PEM files.
     *
     * @throws RefusedException if they are no certificate chain and key
     */
    public static SslContext tls(Path certificate, Path key) {
        try {
            SslContext tls =
                    SslContextBuilder.forServer(pem(certificate), pem(key)).build();
            requireHandshake(tls);
            return tls;
        } catch (IllegalArgumentException | SSLException e) {
            throw new RefusedException("the certificate " + certificate + " and the key " + key + " cannot be used: "
                    + e.getMessage() + "; give the two PEM files that were made together, the key unencrypted");
        }
    }

    /** Nothing else finds out before the first client that a key is not that of its certificate. */
    private static void requireHandshake(SslContext tls) throws SSLException {
        SslHandler client = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build()
                .newHandler(ByteBufAllocator.DEFAULT);
        SslHandler server = tls.newHandler(ByteBufAllocator.DEFAULT);
        client.setHandshakeTimeoutMillis(0);
        server.setHandshakeTimeoutMillis(0);
        EmbeddedChannel from = new EmbeddedChannel(client);
        EmbeddedChannel to = new EmbeddedChannel(server);
        try {
            while (!client.handshakeFuture().isDone()
                    && !from.outboundMessages().isEmpty()) {
                to.writeInbound(from.<Object>readOutbound());
                while (!to.outboundMessages().isEmpty()) {
                    from.writeInbound(to.<Object>readOutbound());
                }
            }
        } catch (DecoderException e) {
            throw new SSLException("a handshake with them fails", e);
        } finally {
            from.finishAndReleaseAll();
            to.finishAndReleaseAll();
        }
    }

    private static InputStream pem(Path file) {
        return new ByteArrayInputStream(TextFile.read(file, PEM_BYTES).getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
