package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.Loopback;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogAdmissionTest {
    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void a_refuted_protocol_begins_a_store_only_with_the_flag_and_opens_one_with_a_warning() throws Exception {
        Javac.compiled(folder, "dev.you.Own", """
                package dev.you;
                import dev.earshot.specs.*;
                public final class Own<V> extends DecidingProcess<V, V> {
                    V x;
                    protected void init(V input) { x = input; }
                    protected java.util.List<Round<?>> rounds() { return java.util.List.of(new Only()); }
                    final class Only extends Round<V> {
                        public void send(Outbox<V> out) { out.broadcast(x); }
                        public void update(Mailbox<V> in) { decide(x); }
                    }
                    static final class Claims<V> implements Specification<Own<V>> {
                        public void specify(Spec<Own<V>> spec) {
                            spec.given("equal inputs", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
                            spec.property("agreement", Consensus.agreement());
                            spec.step("irrevocability", Consensus.irrevocability());
                        }
                    }
                }
                """);
        Loopback.write(folder, 1, "protocol = dev.you.Own\njournal = data");
        // the port for clients is taken, so a member ends once it has opened its store
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String serve = "log serve group.conf p0 --insecure --classpath classes --port " + taken.getLocalPort();

            Ran refused = Ran.in(folder, serve.split(" "));

            assertThat(refused.exit()).as(refused.both()).isEqualTo(1);
            assertThat(refused.both()).contains("REFUTED  Own.agreement", "--allow-refuted");
            assertThat(Ran.in(folder, "log restore group.conf backup --classpath classes".split(" "))
                            .err())
                    .contains("error: no group is made, since Own is refuted");
            assertThat(folder.resolve("data")).doesNotExist();
            Files.writeString(
                    Files.createDirectories(folder.resolve("data/p0-log")).resolve(".gitignore"), "*");
            assertThat(Ran.in(folder, serve.split(" ")).exit()).isEqualTo(1);
            for (String flag : new String[] {" --allow-refuted", ""}) {
                assertThat(Ran.in(folder, (serve + flag).split(" ")).err())
                        .contains("warning: Own is refuted", "p0 has the fast paths: none", ":" + taken.getLocalPort());
                assertThat(folder.resolve("data/p0-log/meta")).exists();
            }
            Files.writeString(folder.resolve("data/p0-log/meta"), "damaged");
            assertThat(Ran.in(folder, "log recover group.conf p0 --classpath classes".split(" "))
                            .err())
                    .contains("error: no group is made, since Own is refuted");
            assertThat(folder.resolve("data/p0-log/meta")).hasContent("damaged");
        }
    }

    @Test
    @Tag("slow")
    void a_protocol_with_unchecked_claims_begins_a_log_only_on_request() throws Exception {
        String source = """
                import dev.earshot.specs.*;
                public final class Own<V> extends DecidingProcess<V, V> {
                    V x;
                    protected void init(V input) { x = input; }
                    protected java.util.List<Round<?>> rounds() { return java.util.List.of(new Only()); }
                    final class Only extends Round<V> {
                        public void send(Outbox<V> out) { out.broadcast(x); }
                        public void update(Mailbox<V> in) { if (RULE) decide(x); }
                    }
                    static <V> void more(Spec<Own<V>> spec) { spec.property("no", g -> false); }
                    static final class Claims<V> implements Specification<Own<V>> {
                        public void specify(Spec<Own<V>> spec) {
                            spec.property("agreement", Consensus.agreement());
                            spec.step("irrevocability", Consensus.irrevocability());
                        }
                    }
                }
                """;
        Loopback.write(folder, 1, "protocol = Own\njournal = data");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String[] serve = ("log serve group.conf p0 --insecure --classpath classes --port " + taken.getLocalPort())
                    .split(" ");

            Javac.compiled(folder, "Own", source.replace("RULE", "true"));
            assertThat(Ran.in(folder, serve).both()).contains("REFUTED  Own.agreement", "--allow-refuted");

            Javac.compiled(folder, "Own", source.replace("RULE", "n() == 1"));
            assertThat(Ran.in(folder, serve).err()).contains("error: Own is not proved", "give --allow-unproved");
            assertThat(folder.resolve("data")).doesNotExist();
            for (String flag : new String[] {" --allow-unproved", ""}) {
                assertThat(Ran.in(folder, (String.join(" ", serve) + flag).split(" "))
                                .err())
                        .contains("warning: Own is not proved", "p0 has the fast paths: none");
                assertThat(folder.resolve("data/p0-log")).isNotEmptyDirectory();
            }
        }
    }
}
