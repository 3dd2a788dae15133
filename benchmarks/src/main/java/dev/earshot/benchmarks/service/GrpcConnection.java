package dev.earshot.benchmarks.service;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Put and Range of etcd, straight on HTTP/2, so that the client takes little of the members' cores. */
final class GrpcConnection extends Http2FrameAdapter implements KeyValueConnection {
    private static final Http2Headers PUT = headers("Put");
    private static final Http2Headers RANGE = headers("Range");

    private record Call(CompletableFuture<String> reply, StringBuilder body) {}

    private final Channel channel;
    private final Http2ConnectionHandler http;
    private final Map<Integer, Call> calls = new HashMap<>();

    GrpcConnection(Channel channel) {
        this.channel = channel;
        http = new Http2ConnectionHandlerBuilder()
                .server(false)
                .frameListener(this)
                .gracefulShutdownTimeoutMillis(0)
                .build();
        channel.pipeline().addLast(new FlushConsolidationHandler(), http);
    }

    private static Http2Headers headers(String method) {
        return new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .authority("127.0.0.1")
                .path("/etcdserverpb.KV/" + method)
                .add("content-type", "application/grpc")
                .add("te", "trailers");
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public CompletableFuture<String> put(String key, String value) {
        return call(PUT, field(1, key) + field(2, value));
    }

    @Override
    public CompletableFuture<String> get(String key) {
        return call(RANGE, field(1, key));
    }

    /** A short field of bytes in Protocol Buffers. */
    private static String field(int number, String text) {
        return "" + (char) (8 * number + 2) + (char) text.length() + text;
    }

    private CompletableFuture<String> call(Http2Headers headers, String message) {
        ChannelHandlerContext context = channel.pipeline().context(http);
        int stream = http.connection().local().incrementAndGetNextStreamId();
        Call call = new Call(new CompletableFuture<>(), new StringBuilder());
        calls.put(stream, call);
        ByteBuf body = channel.alloc().buffer().writeByte(0).writeInt(message.length());
        body.writeCharSequence(message, StandardCharsets.ISO_8859_1);
        var unusedHeaders = http.encoder().writeHeaders(context, stream, headers, 0, false, context.newPromise());
        var unusedData = http.encoder().writeData(context, stream, body, 0, true, context.newPromise());
        channel.flush();
        return call.reply();
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
        Objects.requireNonNull(calls.get(stream)).body().append(data.toString(StandardCharsets.ISO_8859_1));
        return data.readableBytes() + padding;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean isExclusive,
            int padding,
            boolean isLast) {
        Call call = isLast ? calls.remove(stream) : null;
        if (call != null && headers.contains("grpc-status", "0")) {
            call.reply().complete(call.body().toString());
        } else if (call != null) {
            call.reply().completeExceptionally(new IOException(headers.toString()));
        }
    }
}
