package dev.earshot.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.member.BatchCodec;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The frozen parts of the wire are read with their meaning, and written again as they were. Each is in the file of the version that brought it. */
@NullMarked
class FrozenWireTest {
    private static final String TEXT = "'votes' (n=3, groups=2, ToyLastVoting<String>, fingerprint 0123456789abcdef)";
    private static final Identity IDENTITY = Identity.ofText(TEXT);
    private static final Wire WIRE =
            new Wire(IDENTITY, 3, 2, Protocol.of(ToyLastVoting<String>::new), String.class, false);
    private static final Token TOKEN = new Token(7, -9);
    private static final Frame.Hello HELLO = new Frame.Hello(new Token(3, 4), TEXT, 11, 13, 500);
    private static final SenderJournalPosition STAMP = new SenderJournalPosition(-5, 70);
    private static final Frame.Input INPUT = new Frame.Input(2, 1, 301, "d");

    private static byte[] frozen(int version, String name) throws IOException {
        Properties all = new Properties();
        try (InputStream in = FrozenWireTest.class.getResourceAsStream("/wire/wire-" + version + ".properties")) {
            all.load(in);
        }
        return HexFormat.of().parseHex(all.getProperty(name));
    }

    /** The parts of a frame, after checking that they give its bytes. */
    private static List<Frame.Part> parts(int version, String name) throws IOException {
        Frame frame = WIRE.read(frozen(version, name), (from, token) -> true);
        ByteWriter out = new ByteWriter();
        if (frame.parts().contains(STAMP)) {
            Wire.writeHeader(1, TOKEN, STAMP, out);
        } else {
            Wire.writeHeader(1, TOKEN, out);
        }
        frame.parts().stream().filter(part -> !part.equals(STAMP)).forEach(part -> WIRE.write(part, out));
        assertThat(out.take()).isEqualTo(frozen(version, name));
        return frame.parts();
    }

    private static InstanceSet demanded() {
        InstanceSet set = InstanceSet.upTo(40);
        set.add(500, 500);
        return set;
    }

    @Test
    void hellos() throws IOException {
        HelloTrailer trailer = new HelloTrailer(
                2,
                IDENTITY,
                new JournalSyncMark(4, -5, 70),
                13,
                new JournalSyncMark(1, 21, 30),
                Optional.of(new JournalSyncMark(3, 23, 60)),
                demanded(),
                PidSet.of(Pid.of(2)),
                true,
                false);

        assertThat(parts(1, "hello")).containsExactly(HELLO);
        assertThat(parts(2, "hello")).containsExactly(HELLO, trailer);
        assertThat(frozen(2, "hello")).startsWith(frozen(1, "hello"));
    }

    @Test
    void a_hello_of_a_later_version_is_read_without_its_unknown_entries() throws IOException {
        byte[] later = HexFormat.of().parseHex(HexFormat.of().formatHex(frozen(2, "hello")) + "7e04abcd" + "020206");

        HelloTrailer trailer =
                (HelloTrailer) WIRE.read(later, (from, token) -> true).parts().get(1);

        assertThat(trailer.version()).isEqualTo(3);
        assertThat(trailer.demanded()).isEqualTo(demanded());
    }

    @Test
    void messages_inputs_and_heartbeats() throws IOException {
        List<String> seen = new ArrayList<>();
        for (Frame.Part part : parts(2, "messages")) {
            if (part instanceof Frame.Messages it) {
                it.batch().look((instance, round, delay) -> seen.add(it.group() + "/" + instance + "/" + round));
            }
        }

        assertThat(seen).containsExactly("1/300/0", "1/300/1", "1/300/3");
        assertThat(parts(2, "messages")).endsWith(INPUT);
        assertThat(parts(2, "heartbeat")).containsExactly(STAMP);
    }

    @Test
    void messages_of_version_1_are_refused_with_what_to_do() {
        assertThatThrownBy(() -> parts(1, "messages")).hasMessageEndingWith("upgrade all members to 0.9.0 first");
    }

    @Test
    void recaps() throws IOException {
        assertThat(parts(3, "recap"))
                .containsExactly(
                        STAMP,
                        new CatchUpMessage.Question(demanded().complement()),
                        new CatchUpMessage.Result(301, "d"),
                        new CatchUpMessage.Answer(InstanceSet.exact(301, 301), demanded(), InstanceSet.upTo(3), 40));
    }

    @Test
    void bars_lookups_and_recaps_of_groups() throws IOException {
        InstanceBar heard = new InstanceBar();
        heard.addEverywhere(InstanceSet.upTo(3));
        heard.add(1, demanded());

        assertThat(parts(4, "bar"))
                .containsExactly(STAMP, new BarMessage.Request(1), new BarMessage.Page(13, 1, 0, heard));
        assertThat(parts(4, "lookup"))
                .containsExactly(
                        STAMP,
                        new LookupMessage.Question(5, 1, 301),
                        new LookupMessage.Answer(5, InstanceState.of(InstanceState.Kind.UNUSED)),
                        new LookupMessage.Answer(6, InstanceState.of(InstanceState.Kind.RUNNING)),
                        new LookupMessage.Answer(7, InstanceState.decided("d")),
                        new LookupMessage.Answer(8, InstanceState.of(InstanceState.Kind.GONE)));
        assertThat(parts(4, "recap"))
                .containsExactly(STAMP, new CatchUpMessage.InGroup(1, new CatchUpMessage.Result(301, "d")));
    }

    @Test
    void messages_with_a_report_whose_list_of_begun_instances_is_skipped() throws IOException {
        Frame.Messages messages = (Frame.Messages)
                WIRE.read(frozen(4, "timed"), (from, token) -> true).parts().get(1);
        ByteWriter out = new ByteWriter();
        BatchCodec.writeReport(messages.batch(), out);
        ByteReader report = new ByteReader(out.take());

        assertThat(messages.batch().instance(0)).isEqualTo(300);
        assertThat(List.of(report.readNumber(), report.readNumber())).containsExactly(1_000L, Long.MIN_VALUE);
        assertThat(List.of((long) report.readByte(), report.readNumber()))
                .as("no bound, and no list")
                .containsOnly(0L);
    }

    @Test
    void messages_with_a_report_on_late_members() throws IOException {
        Frame.Messages messages = (Frame.Messages) parts(5, "lateness").get(1);
        ByteWriter out = new ByteWriter();
        BatchCodec.writeLateness(messages.batch(), out);
        ByteReader lateness = new ByteReader(out.take());

        assertThat(messages.batch().instance(0)).isEqualTo(300);
        assertThat(List.of(lateness.readNumber(), lateness.readNumber())).containsExactly(1_000L, 2L);
        assertThat(Codec.of(PidSet.class).read(lateness)).isEqualTo(PidSet.of(Pid.of(0), Pid.of(2)));
    }

    @Test
    void silence() throws IOException {
        List<String> seen = new ArrayList<>();

        ((Frame.Messages) parts(6, "silence").get(1))
                .batch()
                .look((instance, round, delay) -> seen.add(instance + "/" + round));

        assertThat(seen).containsExactly("300/2");
    }

    @Test
    void greetings() throws IOException {
        Greeting first = Wire.readGreeting("p1 of " + TEXT, new ByteReader(frozen(1, "greeting")));
        Greeting second = Wire.readGreeting("p1 of " + TEXT, new ByteReader(frozen(2, "greeting")));

        assertThat(List.of(first, second)).extracting(Greeting::wire).containsExactly(1, 2);
        assertThat(List.of(first, second)).extracting(Greeting::identity).containsOnly(IDENTITY);
        assertThat(first.release()).isEmpty();
        assertThat(second.release()).contains("0.2.0");
        assertThat(Greeting.of(1, IDENTITY).text().replaceFirst("release=.*", "release=0.2.0"))
                .isEqualTo(second.text().replace("wire=2", "wire=6"));
    }

    @Test
    void requests_and_answers() throws IOException {
        Reply reply = new Reply(1, 301, Reply.Kind.OUTPUT, 3, "d");
        MemberStatus status = new MemberStatus(true, 1, 2, 3, 4, 5, 6, 7, 8, List.of(new MemberStatus.Peer(9, "up")));
        List<Object> read = new ArrayList<>();
        ByteWriter out = new ByteWriter();

        WIRE.readRequests(new ByteReader(frozen(1, "requests")), read::add, () -> read.add("question"));
        WIRE.readAnswers(new ByteReader(frozen(1, "answers")), read::add, read::add);
        WIRE.write(reply, out);
        Wire.write(status, out);

        assertThat(read).containsExactly(INPUT, "question", reply, status);
        assertThat(out.take()).isEqualTo(frozen(1, "answers"));
    }

    @Test
    void a_status_holds_the_condition_of_its_member_as_a_negative_silence() {
        List<MemberStatus> statuses = LongStream.of(0, -2, -3)
                .mapToObj(
                        own -> new MemberStatus(true, 1, 2, 3, 4, 5, 6, 7, 8, List.of(new MemberStatus.Peer(own, ""))))
                .toList();

        assertThat(statuses).extracting(MemberStatus::isReady).containsExactly(true, false, false);
        assertThat(statuses).extracting(MemberStatus::isLearning).containsExactly(false, true, false);
        assertThat(statuses).extracting(MemberStatus::isDiskHung).containsExactly(false, false, true);
    }

    @Test
    void admission_states() throws IOException {
        AdmissionState first = AdmissionState.read(frozen(1, "admission"));
        AdmissionState second = new AdmissionState(
                11,
                demanded(),
                List.of(new JournalSyncMark(3, 23, 60), new JournalSyncMark(4, -5, 70)),
                "",
                List.of(new AdmissionState.Peer(13, demanded(), List.of(9L), new JournalSyncMark(1, 21, 30), 4, true)),
                0);

        assertThat(first.peers().get(1))
                .isEqualTo(new AdmissionState.Peer(
                        13, InstanceSet.upTo(500), List.of(11L), JournalSyncMark.NONE, 0, true));
        assertThat(AdmissionState.read(frozen(2, "admission"))).isEqualTo(second);
        assertThat(second.bytes())
                .isEqualTo(ByteBuffer.allocate(frozen(2, "admission").length + 2)
                        .put(frozen(2, "admission"))
                        .put(new byte[] {0, 1})
                        .array());
    }
}
