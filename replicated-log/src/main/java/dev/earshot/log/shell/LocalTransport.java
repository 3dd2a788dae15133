package dev.earshot.log.shell;

import dev.earshot.log.message.LogFrame;
import java.util.Map;

/** Passes frames by reference among the running hosts of one loop, who share the map. */
public record LocalTransport(String name, Map<String, HostRunner> running) implements FrameTransport {
    @Override
    public void start(HostRunner shell) {
        running.values().forEach(peer -> peer.reconnected(name));
        running.put(name, shell);
    }

    @Override
    public void send(String to, LogFrame frame) {
        HostRunner peer = running.get(to);
        if (peer != null) {
            peer.enqueue(name, frame);
        }
    }

    @Override
    public void close() {
        running.remove(name);
    }
}
