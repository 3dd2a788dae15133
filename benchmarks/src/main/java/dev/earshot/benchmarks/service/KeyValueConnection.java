package dev.earshot.benchmarks.service;

import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;

/** A client's connection. It is used on the thread of its channel, with keys and values of under 50 ASCII letters. */
interface KeyValueConnection {
    Channel channel();

    CompletableFuture<String> put(String key, String value);

    /** A linearizable read. The reply contains the value. */
    CompletableFuture<String> get(String key);
}
