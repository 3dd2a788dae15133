package dev.earshot.log.shell;

import dev.earshot.log.message.Frame;
import java.util.Map;

/** Passes frames by reference among the running hosts of one loop, who share the map. */
public record LocalTransport(String name, Map<String, Shell> running) implements Transport {
    @Override
    public void start(Shell shell) {
        running.values().forEach(peer -> peer.reconnected(name));
        running.put(name, shell);
    }

    @Override
    public void send(String to, Frame frame) {
        Shell peer = running.get(to);
        if (peer != null) {
            peer.enqueue(name, frame);
        }
    }

    @Override
    public void close() {
        running.remove(name);
    }
}
