package library;

import dev.earshot.protocols.sequence.OneStepLastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import sequences.Auction;

/**
 * Starts three members on the journals that WriteStates.java left in a folder, and proposes 999 in each of their
 * instances, which must never win. It returns a line for each result.
 */
public final class Resuming implements Function<Path, List<String>> {
    /** Instance 1 is decided, and the others were cut off in rounds 0 to 4. */
    public static final int INSTANCES = 6;

    /** The algorithm of the group with this name. */
    public static Protocol<?> protocol(String group) {
        return switch (group) {
            case "mutable" -> Protocol.of(Tally::new);
            case "sequence" -> Protocol.of(Auction::new);
            case "onestep" -> Protocol.of(() -> new OneStepLastVoting<Integer>(0));
            default -> throw new IllegalArgumentException(group);
        };
    }

    @Override
    public List<String> apply(Path folder) {
        String name = folder.getFileName().toString();
        GroupConfig config = onFreePorts(folder, name);
        Map<Integer, Consumer<byte[]>> inboxes = new ConcurrentHashMap<>();
        List<Member<Object, Object>> members = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        try {
            for (int p = 0; p < 3; p++) {
                members.add(Member.ofAny(protocol(name))
                        .values(Integer.class)
                        .notices(notice -> {})
                        .carrier(carrier(p, inboxes))
                        .join(config, "p" + p));
            }
            for (int instance = 1; instance <= INSTANCES; instance++) {
                List<CompletableFuture<Object>> asked = new ArrayList<>();
                for (Member<Object, Object> member : members) {
                    asked.add(member.propose(instance, 999).toCompletableFuture().orTimeout(5, TimeUnit.MINUTES));
                }
                lines.add(name + " " + instance + " " + asked.stream().map(CompletableFuture::join).distinct().toList());
            }
        } finally {
            members.forEach(Member::close);
        }
        return lines;
    }

    private static GroupConfig onFreePorts(Path folder, String name) {
        try {
            List<ServerSocket> sockets = new ArrayList<>();
            StringBuilder text = new StringBuilder("name = " + name + "\njournal = \".\"\nmembers = [\n");
            for (int i = 0; i < 6; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
                int port = sockets.get(i).getLocalPort();
                text.append(i % 2 == 0 ? "{ host = \"127.0.0.1\", port = " + port : ", client-port = " + port + " }\n");
            }
            for (ServerSocket socket : sockets) {
                socket.close();
            }
            return GroupConfig.read(Files.writeString(folder.resolve("group.conf"), text + "]"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Carrier carrier(int process, Map<Integer, Consumer<byte[]>> inboxes) {
        return new Carrier() {
            @Override
            public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
                inboxes.put(process, frames);
            }

            @Override
            public void send(int to, byte[] frame) {
                inboxes.getOrDefault(to, lost -> {}).accept(frame);
            }

            @Override
            public void close() {}
        };
    }
}
