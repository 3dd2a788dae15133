package dev.earshot.benchmarks.service;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/** SET and GET in the protocol of Redis. */
final class RespConnection extends SimpleChannelInboundHandler<ByteBuf> implements KeyValueConnection {
    static final String PASSWORD = "benchmark";

    private final Channel channel;
    private final ArrayDeque<CompletableFuture<String>> waiting = new ArrayDeque<>();

    RespConnection(Channel channel) {
        this.channel = channel;
        channel.pipeline().addLast(new LineBasedFrameDecoder(4096), this);
        var unused = call("*2\r\n" + bulk("AUTH") + bulk(PASSWORD));
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public CompletableFuture<String> put(String key, String value) {
        return call("*3\r\n" + bulk("SET") + bulk(key) + bulk(value));
    }

    @Override
    public CompletableFuture<String> get(String key) {
        return call("*2\r\n" + bulk("GET") + bulk(key));
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private CompletableFuture<String> call(String request) {
        CompletableFuture<String> reply = new CompletableFuture<>();
        waiting.add(reply);
        var unused = channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), request), channel.voidPromise());
        return reply;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        String line = bytes.toString(StandardCharsets.ISO_8859_1);
        if (line.startsWith("-") || line.equals("$-1")) {
            waiting.remove().completeExceptionally(new IOException(line));
        } else if (!line.startsWith("$")) {
            waiting.remove().complete(line);
        }
    }
}
