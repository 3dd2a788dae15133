package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port for clients is taken, so a member ends just after its algorithm is admitted. */
@Tag("slow")
class NodeAdmissionTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            public final class Own extends DecidingProcess<Integer, Boolean> {
                boolean agrees;
                protected void init(Integer amount) { agrees = amount != 4711; }
                protected java.util.List<Round<?>> rounds() { return java.util.List.of(new Vote()); }
                final class Vote extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) { out.broadcast(agrees); }
                    public void update(Mailbox<Boolean> in) { if (RULE) decide(true); }
                }
                static final class Claims implements Specification<Own> {
                    public void specify(Spec<Own> spec) { spec.decidesByMajority(); }
                }
            }
            """;

    private static final String ADMITTED = "cannot listen on";
    private static final String DISTRUST = "p0 does not rely on decidesByMajority(), which is not proved";

    @TempDir
    Path folder;

    private Ran node(String options) throws IOException {
        Endpoint own = GroupConfig.read(Loopback.write(folder, 3, "protocol = Own"))
                .members()
                .get(0);
        try (ServerSocket taken = own.listen(own.clientPort())) {
            assertThat(taken.isBound()).isTrue();
            return Ran.in(folder, ("node group.conf p0 --classpath classes" + options).split(" "));
        }
    }

    @Test
    void a_false_claim_of_a_majority_founds_no_group_and_is_never_relied_on() throws Exception {
        Javac.compiled(folder, "Own", SOURCE.replace("RULE", "!agrees || in.isMajority()"));

        assertThat(node(" --first-start").both()).contains("--allow-").doesNotContain(ADMITTED);
        assertThat(node(" --first-start --allow-refuted").err()).contains("warning: Own is ", DISTRUST, ADMITTED);
        assertThat(node("").err()).contains("warning: Own is ", DISTRUST, ADMITTED);
    }

    @Test
    void a_proved_one_needs_no_option() throws Exception {
        Javac.compiled(folder, "Own", SOURCE.replace("RULE", "in.isMajority()"));

        assertThat(node(" --first-start").err()).contains(ADMITTED).doesNotContain("warning", DISTRUST);
    }
}
