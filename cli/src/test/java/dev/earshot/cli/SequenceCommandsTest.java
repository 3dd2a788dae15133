package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.Loopback;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on the manual's sequence, with its first part in a jar of its own. */
class SequenceCommandsTest {
    private static final String BIDS = "    static final class Bids";

    @TempDir
    Path folder;

    /** Moves the nested part, with one phrase replaced, into a library of which only the jar is on the class path. */
    private void build(String phrase, String instead) throws IOException {
        String source = Files.readString(Repository.root().resolve("docs/examples/sequences/Auction.java"));
        String part = source.substring(0, source.indexOf("// region")) + "public final class Bids"
                + source.substring(source.indexOf(BIDS) + BIDS.length(), source.lastIndexOf('}'));
        assertThat(part).contains(phrase);
        Path library = Javac.compiled(
                folder.resolve("library"),
                "bids.Bids",
                part.replace("package sequences", "package bids")
                        .replace("int bid;", "public int bid;")
                        .replace(phrase, instead));
        String jar = folder.resolve("bids.jar").toString();
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cf", jar, "-C", library.toString(), "."))
                .isZero();

        Path whole = Files.writeString(
                folder.resolve("Auction.java"),
                source.substring(0, source.indexOf(BIDS))
                                .replace("Auction.Bids", "bids.Bids")
                                .replace("new Bids", "new bids.Bids")
                        + "}");
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + jar;
        assertThat(Javac.run(List.of(
                        "-cp", classPath, "-d", folder.resolve("classes").toString(), whole.toString())))
                .isEmpty();
    }

    private String answer(int exit, String command) {
        Ran ran = Ran.in(folder, (command + " --classpath classes" + File.pathSeparator + "bids.jar").split(" "));
        assertThat(ran.exit()).as(ran.both()).isEqualTo(exit);
        return ran.out();
    }

    @Tag("medium")
    @Test
    void it_runs_on_akka_and_is_explored() throws IOException {
        build("in.max()", "in.max()");

        assertThat(answer(0, "run Auction --n 3 --inputs 4,9,2 --timeout 1m"))
                .contains("on Akka", "decided=1 undecided=0 refuted=0");
        assertThat(answer(0, "explore Auction --n 2 --rounds 5")).contains("EXPLORED");
    }

    @Tag("heavy")
    @Test
    void it_is_proved_and_another_jar_does_not_prove_the_consensus_again() throws IOException {
        build("in.max()", "in.max()");
        assertThat(answer(0, "verify Auction"))
                .contains("the proof of Bids on its own", "the proof of LastVoting on its own");

        build("in.max()", "in.min()");
        assertThat(answer(0, "verify Auction"))
                .containsPattern("LastVoting on its own: (\\d+) obligations, \\1 from the cache");

        build("in.max()", "7");
        assertThat(answer(1, "verify Auction")).contains("REFUTED  Auction.validity");
    }

    @Test
    void the_log_refuses_a_sequence_before_it_makes_a_store() throws Exception {
        Loopback.write(folder, 1, "protocol = ConsensusCommit\njournal = data");

        // the port for clients is taken, so a member that is admitted ends too
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ran ran = Ran.in(folder, ("log serve group.conf p0 --insecure --port " + taken.getLocalPort()).split(" "));

            assertThat(ran.err())
                    .isEqualTo(
                            "error: ConsensusCommit cannot decide the slots of a log: it is a sequence or has"
                                    + " opening rounds, and a slot may begin in any phase; use a consensus algorithm without them\n");
            assertThat(ran.exit()).isEqualTo(3);
            assertThat(folder.resolve("data")).doesNotExist();
        }
    }
}
