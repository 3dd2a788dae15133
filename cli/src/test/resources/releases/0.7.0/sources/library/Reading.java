package library;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Three members with journals in a folder decide an instance, and read it. It returns a line for each result. */
public final class Reading implements Function<Path, List<String>> {
    @Override
    public List<String> apply(Path folder) {
        GroupConfig config = onFreePorts(folder, "reading");
        Map<Integer, Consumer<byte[]>> inboxes = new ConcurrentHashMap<>();
        List<Member<Integer, Integer>> members = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        try {
            for (int p = 0; p < 3; p++) {
                members.add(Member.<Integer, Integer, Signed>of(Signed::new)
                        .notices(notice -> {})
                        .carrier(carrier(p, inboxes))
                        .join(config, "p" + p));
            }
            List<CompletionStage<Integer>> asked = members.stream().map(member -> member.propose(1, 7)).toList();
            lines.add("decided " + asked.stream().map(Reading::await).toList());
            lines.add("read " + await(members.get(0).read(1)) + " " + await(members.get(1).read(0, 1)));
            lines.add("unused " + await(members.get(2).read(2)));
            MemberStatus status = await(members.get(0).status());
            lines.add("learning " + status.isLearning() + ", hung " + status.isDiskHung());
        } finally {
            members.forEach(Member::close);
        }
        RoundPolicy policy = RoundPolicy.timeout(Duration.ofMillis(100));
        lines.add("other rules " + !Policies.withRules(policy, "0.6").equals(Policies.withRules(policy, "0.7 - fallback")));
        lines.add("untold " + Protocol.of(() -> new Signed(), Spec::forbidTelling).name());
        return lines;
    }

    private static <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        return future.orTimeout(5, TimeUnit.MINUTES).join();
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
