package dev.earshot.log.net;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** One TCP connection: TLS, the hellos, envelopes, and pings that find it half-open. Used on its event loop only. */
@SuppressWarnings("FutureReturnValueIgnored")
final class FramedTcpConnection extends ChannelInboundHandlerAdapter {
    /** A connection with more unsent bytes than this has no room. */
    static final int BACKLOG = 32 << 20;

    /** The holder that stands for all of the group. */
    static final String ANYBODY = "*";

    private static final long HELLO_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int TICKS_PER_TIMEOUT = 4;
    private static final int SILENT_TICKS = 2 * TICKS_PER_TIMEOUT;
    private static final int TLS_HANDSHAKE = 0x1603;
    private static final int TLS_ALERT = 0x1503;
    private static final int URI_NAME = 6;

    /** Decides on the hello of the other end. */
    interface Greeter {
        /** @throws RefusedException with the reason, which both ends are told */
        Receiver greet(FramedTcpConnection connection, ConnectionHello hello);
    }

    /** Takes what follows the hello. A {@link MalformedException} closes the connection. */
    interface Receiver {
        /** The largest envelope that it takes, in bytes. */
        int largest();

        /** Both ends have sent their hellos. */
        void opened();

        /** Reads the body of an envelope or ping, which is valid during the call. */
        void receive(byte kind, ByteBuffer in);

        /** A part of an envelope has come. */
        default void arriving() {}

        /** A burst of envelopes has ended. */
        default void drained() {}

        /** Whether pings keep the connection open. */
        default boolean isWanted() {
            return true;
        }
    }

    private final SocketChannel channel;
    private final ConnectionSettings self;
    private final ConnectionHello own;
    private final Greeter greeter;
    private final boolean dials;
    private final String other;
    private final ReceiveBuffer inbound = new ReceiveBuffer();
    private @Nullable Receiver receiver;
    private @Nullable Future<?> timer;
    private String failure = "";
    private int silentTicks;
    private boolean wrote;
    private boolean received;
    private boolean willFlush;

    private FramedTcpConnection(
            SocketChannel channel,
            ConnectionSettings self,
            ConnectionHello own,
            Greeter greeter,
            boolean dials,
            String other) {
        this.channel = channel;
        this.self = self;
        this.own = own;
        this.greeter = greeter;
        this.dials = dials;
        this.other = other;
        channel.config()
                .setTcpNoDelay(true)
                .setRecvByteBufAllocator(
                        self.tls().isPresent() ? new AdaptiveRecvByteBufAllocator(512, 2048, 1 << 20) : inbound)
                .setWriteBufferWaterMark(new WriteBufferWaterMark(BACKLOG / 2, BACKLOG));
    }

    /** Serves a channel that was accepted. */
    static void accept(SocketChannel channel, ConnectionSettings self, ConnectionHello own, Greeter greeter) {
        HostPort from = new HostPort(channel.remoteAddress().getHostString(), 0);
        new FramedTcpConnection(channel, self, own, greeter, false, "from " + from.host())
                .attach(from, ANYBODY, () -> {});
    }

    /** Begins to connect to the holder of a certificate. A name is looked up on a thread of its own. */
    static FramedTcpConnection dial(
            EventLoop loop, HostPort to, String holder, ConnectionSettings self, ConnectionHello own, Greeter greeter) {
        String other = "to " + (holder.equals(ANYBODY) ? "" : holder + " at ") + to;
        FramedTcpConnection connection =
                new FramedTcpConnection(new NioSocketChannel(), self, own, greeter, true, other);
        loop.register(connection.channel)
                .addListener(registered -> connection.attach(
                        to,
                        holder,
                        () -> HostNameResolver.SYSTEM
                                .resolve(to.host())
                                .thenAcceptAsync(found -> connection.connect(found, to.port()), loop)));
        return connection;
    }

    private void attach(HostPort address, String holder, Runnable then) {
        channel.pipeline().addLast(this);
        awaitHello();
        onClose(this::stopTimer);
        self.tls()
                .ifPresentOrElse(
                        tls -> new TlsHandshakeExecutor()
                                .secure(
                                        channel,
                                        () -> tls.engine(dials, address.host(), address.port(), List.of(holder)),
                                        then),
                        then);
    }

    private void connect(List<InetAddress> found, int port) {
        if (found.isEmpty()) {
            report("the name of its host is unknown");
        }
        if (!isOpen()) {
            return;
        }
        channel.connect(new InetSocketAddress(found.get(0), port)).addListener(connected -> {
            if (!connected.isSuccess()) {
                close("nothing accepts it");
            } else {
                // on a long link, TLS and the hello need all of their time
                awaitHello();
                send(own.write());
            }
        });
    }

    private void awaitHello() {
        stopTimer();
        timer = channel.eventLoop()
                .schedule(
                        () -> close("no hello came"), Math.max(HELLO_NANOS, 2 * self.timeout()), TimeUnit.NANOSECONDS);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    boolean isOpen() {
        return failure.isEmpty() && channel.isOpen();
    }

    /** Whether it is open, and its backlog is within the bound. */
    boolean hasRoom() {
        return isOpen() && channel.isWritable();
    }

    /** Whether the kernel has taken all that was sent. */
    boolean isFlushed() {
        return channel.bytesBeforeUnwritable() >= BACKLOG;
    }

    /** The bytes that the kernel has not taken, up to the backlog. */
    long unsent() {
        return BACKLOG - channel.bytesBeforeUnwritable();
    }

    /** Why it has ended, for a person. */
    String failure() {
        return "the connection " + other + " ended: " + (failure.isEmpty() ? "the other end closed it" : failure);
    }

    void onClose(Runnable then) {
        channel.closeFuture().addListener(closed -> then.run());
    }

    /** Queues an envelope of {@link EnvelopeFormat#begin}, and releases it. */
    void write(ByteBuf envelope) {
        wrote = true;
        channel.write(EnvelopeFormat.end(envelope), channel.voidPromise());
    }

    void flush() {
        willFlush = false;
        channel.flush();
    }

    void send(ByteBuf envelope) {
        write(envelope);
        flush();
    }

    /** Sends it together with all that the present task of the loop adds. */
    void sendSoon(ByteBuf envelope) {
        write(envelope);
        if (!willFlush) {
            willFlush = true;
            channel.eventLoop().execute(this::flush);
        }
    }

    void close(String why) {
        if (failure.isEmpty()) {
            failure = why;
        }
        channel.close();
    }

    /** Closes it for a reason that an operator has to see to. */
    private void report(String why) {
        if (failure.isEmpty()) {
            failure = why;
            self.notices().accept(failure());
        }
        channel.close();
    }

    /** Silence is counted in ticks and not by the clock, so a pause of this JVM closes nothing. */
    private void tick(Receiver to) {
        if (++silentTicks > SILENT_TICKS) {
            close("it was silent for two timeouts");
        } else if (!wrote && to.isWanted() && hasRoom()) {
            send(EnvelopeFormat.begin(EnvelopeFormat.PING, 0));
        }
        wrote = false;
        inbound.shrink();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
        silentTicks = 0;
        inbound.add((ByteBuf) read);
        int missing = takeEnvelopes(inbound.bytes());
        inbound.awaits(missing);
        if (missing > 0 && receiver != null) {
            receiver.arriving();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        inbound.release();
    }

    /** Returns the bytes that the next envelope lacks, if its length has come. */
    private int takeEnvelopes(ByteBuf in) {
        while (isOpen() && in.readableBytes() >= Integer.BYTES) {
            int length = in.getInt(in.readerIndex());
            if (receiver == null) {
                int start = length >>> Short.SIZE;
                EnvelopeFormat.require(start != TLS_HANDSHAKE && start != TLS_ALERT, "only the other end uses TLS");
                EnvelopeFormat.require(length > 0 && length <= ConnectionHello.LARGEST, ConnectionHello.FOREIGN);
            } else if (length <= 0 || length > receiver.largest()) {
                throw new MalformedException("an envelope is not of 1 to " + receiver.largest() + " bytes");
            }
            if (in.readableBytes() - Integer.BYTES < length) {
                return Integer.BYTES + length - in.readableBytes();
            }
            ByteBuffer body = in.nioBuffer(in.readerIndex() + Integer.BYTES, length);
            in.skipBytes(Integer.BYTES + length);
            take(body.get(), body);
        }
        if (!isOpen()) {
            in.skipBytes(in.readableBytes());
        }
        return 0;
    }

    private void take(byte kind, ByteBuffer in) {
        if (kind == EnvelopeFormat.REFUSAL) {
            report("the other end refuses it: " + EnvelopeFormat.line(in));
        } else if (receiver != null) {
            received |= kind != EnvelopeFormat.PING;
            receiver.receive(kind, in);
            EnvelopeFormat.require(!in.hasRemaining(), "an envelope has trailing bytes");
        } else {
            EnvelopeFormat.require(kind == EnvelopeFormat.HELLO, ConnectionHello.FOREIGN);
            greet(in);
        }
    }

    private void greet(ByteBuffer in) {
        ConnectionHello hello;
        Receiver greeted;
        try {
            hello = ConnectionHello.read(in);
            checkCertificate(hello.name());
            greeted = greeter.greet(this, hello);
        } catch (RefusedException e) {
            ByteBuf refusal = EnvelopeFormat.begin(EnvelopeFormat.REFUSAL, 0);
            EnvelopeFormat.write(String.valueOf(e.getMessage()), refusal);
            send(refusal);
            report(String.valueOf(e.getMessage()));
            return;
        }
        receiver = greeted;
        stopTimer();
        long tick = Math.max(Math.max(self.timeout(), hello.timeout()) / TICKS_PER_TIMEOUT, 1_000_000);
        timer = channel.eventLoop().scheduleWithFixedDelay(() -> tick(greeted), tick, tick, TimeUnit.NANOSECONDS);
        if (!dials) {
            send(own.write());
        }
        received = true;
        greeted.opened();
    }

    private void checkCertificate(String holder) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return;
        }
        String name = "earshot://" + self.group() + "/" + holder;
        try {
            Collection<List<?>> names =
                    ((X509Certificate) tls.engine().getSession().getPeerCertificates()[0]).getSubjectAlternativeNames();
            if (names == null || !names.contains(List.of(URI_NAME, name))) {
                throw new RefusedException("the hello is from " + holder + ", and the certificate does not name " + name
                        + "; give each member its own certificate");
            }
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            throw new RefusedException("the certificate of " + holder + " cannot be read");
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (received && receiver != null) {
            received = false;
            receiver.drained();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (cause instanceof NotSslRecordException) {
            report("only this end uses TLS");
        } else if (cause instanceof SSLException && receiver == null) {
            report("TLS failed: " + cause.getMessage());
        } else if (cause instanceof IOException) {
            close(cause instanceof ClosedChannelException ? "the other end closed it" : "it broke");
        } else if (cause instanceof BufferUnderflowException) {
            report("an envelope ends early");
        } else {
            report(cause instanceof MalformedException ? String.valueOf(cause.getMessage()) : cause.toString());
        }
    }
}
