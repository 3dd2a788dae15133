package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.data.SyncPoint;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.message.RollbackStamp;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WireTest {
    /** The labels of the frozen lines that differ from the names of their classes. No name is on the wire. */
    private static final Map<String, String> FROZEN_LABELS =
            Map.of("RoundMessage", "Said", "PreVote", "Canvass", "PreVoteGranted", "Support", "NotFounded", "Blank");

    private static final int HEAD = Integer.BYTES + 1;

    private final FrameFormat format = new FrameFormat(SlotProtocol.standard().codecs());

    @SuppressWarnings("ArrayRecordComponent")
    private record Case(String name, Object value, byte[] bytes, Function<ByteBuffer, Object> reader) {}

    private List<Case> cases() {
        return Stream.concat(casesOfMessages().stream(), casesOfStampsAndQuestions().stream())
                .toList();
    }

    private List<Case> casesOfStampsAndQuestions() {
        List<Case> cases = new ArrayList<>();

        for (RollbackStamp stamp : Arrays.asList(
                null, new RollbackStamp(new SyncPoint(21, 2, 3), new SyncPoint(4, 5, 6), new SyncPoint(21, 8, 9)))) {
            LogFrame frame = new LogFrame(21, -22, true, List.of(), 23, stamp);
            cases.add(new Case("heartbeat", frame, write(frame).get(0), format::read));
        }
        for (ClientQuery.Kind kind : List.of(ClientQuery.Kind.BACKUP, ClientQuery.Kind.DIAGNOSIS)) {
            cases.add(new Case(
                    "question",
                    List.of(12L, kind, new byte[0]),
                    Samples.bytes(ClientWireFormat.question(12, kind, new byte[0])),
                    in -> List.of(
                            in.getLong(),
                            EnvelopeFormat.choice(in, ClientQuery.Kind.values()),
                            EnvelopeFormat.bytes(in, 2))));
        }
        return cases;
    }

    private List<Case> casesOfMessages() {
        List<Case> cases = new ArrayList<>();
        for (LogMessage message : Samples.MESSAGES) {
            LogFrame frame = Samples.frame(List.of(message));
            cases.add(new Case(
                    message.getClass().getSimpleName(), frame, write(frame).get(0), format::read));
        }
        LogFrame heartbeat = new LogFrame(21, -22, false, List.of(), 0, null);
        cases.add(new Case("heartbeat", heartbeat, write(heartbeat).get(0), format::read));
        for (ConnectionHello hello : List.of(
                new ConnectionHello("shop", "p0", "127.0.0.1:7400", 1_000_000_000, new byte[] {1, 2}, 2),
                new ConnectionHello("shop", "p0", "127.0.0.1:7400", 1_000_000_000, new byte[] {1, 2}))) {
            cases.add(new Case("hello", hello, Samples.bytes(hello.write()), ConnectionHello::read));
        }
        cases.add(new Case(
                "relay", Samples.CHUNK, Samples.bytes(ClientWireFormat.relay(Samples.CHUNK)), EnvelopeFormat::chunk));
        byte[] query = {3, 4};
        cases.add(new Case(
                "question",
                List.of(12L, ClientQuery.Kind.LEASE, query),
                Samples.bytes(ClientWireFormat.question(12, ClientQuery.Kind.LEASE, query)),
                in -> List.of(
                        in.getLong(),
                        EnvelopeFormat.choice(in, ClientQuery.Kind.values()),
                        EnvelopeFormat.bytes(in, 2))));
        for (ClientReply reply : Samples.REPLIES) {
            cases.add(new Case(
                    reply.getClass().getSimpleName(),
                    List.of(true, reply),
                    Samples.bytes(ClientWireFormat.reply(true, reply)),
                    in -> List.of(EnvelopeFormat.flag(in), ClientWireFormat.reply(in))));
        }
        return cases;
    }

    private List<byte[]> write(LogFrame frame) {
        List<byte[]> envelopes = new ArrayList<>();
        format.write(frame, envelope -> envelopes.add(Samples.bytes(envelope)));
        return envelopes;
    }

    private static ByteBuffer body(byte[] envelope) {
        return ByteBuffer.wrap(envelope).position(HEAD);
    }

    private List<LogPacket> packets(List<byte[]> envelopes) {
        return envelopes.stream()
                .flatMap(envelope -> format.read(body(envelope)).packets().stream())
                .toList();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(WireTest::records) : Stream.of(type);
    }

    @Test
    void every_kind_of_message_has_a_sample() {
        assertThat(Samples.MESSAGES.stream().<Class<?>>map(Object::getClass))
                .hasSameElementsAs(records(LogMessage.class).toList());
        assertThat(Samples.REPLIES.stream().<Class<?>>map(Object::getClass))
                .hasSameElementsAs(records(ClientReply.class).toList());
    }

    @Test
    void what_is_written_is_read_back_whole() {
        for (Case each : cases()) {
            ByteBuffer in = body(each.bytes());

            Object read = each.reader().apply(in);

            assertThat(read).as(each.name()).usingRecursiveComparison().isEqualTo(each.value());
            assertThat(in.remaining()).as(each.name()).isZero();
        }
    }

    @Test
    void a_member_of_0_9_0_is_accepted_and_one_that_speaks_only_version_1_is_refused() {
        String hello = "000000270045534c470001000%d0000000473686f7000000002703000000000000000000000000100000000";

        assertThat(ConnectionHello.read(body(HexFormat.of().parseHex(hello.formatted(2))))
                        .name())
                .isEqualTo("p0");
        assertThatThrownBy(() -> ConnectionHello.read(body(HexFormat.of().parseHex(hello.formatted(1)))))
                .isInstanceOf(RefusedException.class)
                .hasMessageEndingWith("upgrade the older one to 0.9.0 first");
    }

    @Test
    void the_bytes_are_the_frozen_ones() throws IOException {
        List<String> written = cases().stream()
                .map(each -> FROZEN_LABELS.getOrDefault(each.name(), each.name()) + " "
                        + HexFormat.of().formatHex(each.bytes()))
                .toList();

        assertThat(written)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(frozen(2), frozen(3)).toList());
    }

    /** The samples that a version has added. */
    private Stream<String> frozen(int version) throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/log-wire/" + version + ".txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines();
        }
    }

    @Test
    void damaged_bytes_are_read_or_refused_and_nothing_else() {
        for (Case each : cases()) {
            int refused = 0;
            for (int seed = 0; seed < 200; seed++) {
                Random random = new Random(seed * 7919L);
                int length = each.bytes().length;
                byte[] damaged = Arrays.copyOf(each.bytes(), seed % 4 == 0 ? random.nextInt(HEAD + 1, length) : length);
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    damaged[random.nextInt(HEAD, damaged.length)] = (byte) random.nextInt();
                }
                try {
                    assertThat(each.reader().apply(body(damaged))).isNotNull();
                } catch (MalformedException | BufferUnderflowException | RefusedException e) {
                    refused++;
                } catch (RuntimeException e) {
                    throw new AssertionError(each.name() + " with seed " + seed, e);
                }
            }
            assertThat(refused).as(each.name()).isPositive();
        }
    }

    @Test
    void numbers_and_configurations_that_no_member_sends_are_refused() {
        byte[][] commands = {{1}};
        List<LogMessage> wrong = List.of(
                new LogMessage.Wake(1, -1),
                new LogMessage.Ahead(1, Integer.MAX_VALUE),
                new LogMessage.Decided(-1, Samples.BATCH),
                new LogMessage.Offer(Long.MAX_VALUE, Samples.BATCH),
                new LogMessage.FetchPiece(1, -1),
                new LogMessage.Probed(1, 1, -1),
                new LogMessage.Piece(1, 2, 0, 2, new byte[1]),
                new LogMessage.Piece(1, 1 << 30, 0, 0, new byte[LogLimits.PIECE + 1]),
                new LogMessage.Submit(RequestChunk.of(1, 0, 0, 0, RequestChunk.Kind.COMMAND, commands), true),
                new LogMessage.Submit(RequestChunk.of(1, 0, 2, 2, RequestChunk.Kind.COMMAND, commands), true),
                new LogMessage.Submit(RequestChunk.of(1, 0, 1, 0, RequestChunk.Kind.CHANGE, commands), true),
                new LogMessage.Genesis(new MembershipConfig(List.of(Samples.VOTER, Samples.LEARNER), "p2", 0)),
                new LogMessage.Genesis(new MembershipConfig(List.of(Samples.VOTER, Samples.VOTER), "p0", 0)));

        for (LogMessage message : wrong) {
            List<byte[]> envelopes = write(Samples.frame(List.of(message)));
            assertThatThrownBy(() -> packets(envelopes), "%s", message).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void a_frame_of_many_logs_is_split_between_its_packets() {
        List<LogPacket> packets = IntStream.range(0, 30_000)
                .mapToObj(i -> new LogPacket("log" + i, 1, i, i, i, i, List.of(new LogMessage.Fetch())))
                .toList();

        List<byte[]> envelopes = write(new LogFrame(1, 2, true, packets, 0, null));

        assertThat(envelopes.size()).isEqualTo(2);
        assertThat(packets(envelopes).equals(packets)).isTrue();
    }

    @Test
    void only_the_last_part_of_a_split_packet_has_its_commit() {
        List<LogMessage> messages = LongStream.range(0, FrameFormat.ITEMS + 10)
                .<LogMessage>mapToObj(LogMessage.PreVote::new)
                .toList();

        List<LogPacket> parts = packets(write(Samples.frame(messages)));

        assertThat(parts.stream().map(part -> List.of(part.commit(), part.index(), part.touched(), part.floor())))
                .containsExactly(List.of(0L, 0L, 44L, 0L), List.of(40L, 92L, 44L, 38L));
        assertThat(parts.stream()
                        .flatMap(part -> part.messages().stream())
                        .toList()
                        .equals(messages))
                .isTrue();
    }

    @Test
    @Tag("slow")
    void a_packet_is_split_at_16_MiB_and_its_rest_is_dropped_when_there_is_no_room() {
        LogFrame frame = Samples.frame(
                Collections.nCopies(70, new LogMessage.Piece(1, 1 << 30, 0, 0, new byte[LogLimits.PIECE])));
        List<byte[]> first = new ArrayList<>();

        format.write(frame, envelope -> !first.add(Samples.bytes(envelope)));

        assertThat(packets(write(frame)).stream().map(part -> part.messages().size()))
                .containsExactly(32, 32, 6);
        assertThat(first.size()).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void answers_beyond_the_limit_are_marked_and_the_others_arrive() {
        byte[] large = new byte[LogLimits.ANSWERS / 2 + 1];
        ChunkAnswers answers = new ChunkAnswers(1, 1, 1, new byte[][] {large, large, {}, {1}});
        byte[] bytes = Samples.bytes(ClientWireFormat.reply(true, new ClientReply.Applied(answers)));

        byte[][] read = ((ClientReply.Applied)
                        ClientWireFormat.reply(body(bytes).position(HEAD + 1)))
                .answers()
                .answers();

        assertThat(Stream.of(read).map(answer -> answer == ChunkAnswers.OMITTED ? -1 : answer.length))
                .containsExactly(large.length, -1, 0, 1);
    }

    @Test
    void an_address_is_a_host_and_a_port() {
        assertThat(HostPort.parse("[::1]:7400"))
                .isEqualTo(new HostPort("::1", 7400))
                .hasToString("[::1]:7400");
        assertThat(HostPort.parse("localhost:65535")).isEqualTo(new HostPort("localhost", 65535));
        for (String wrong : List.of("", "localhost", "::1:7400", "localhost:0", "localhost:65536", "a b:1")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> HostPort.parse(wrong))
                    .withMessage(
                            "'%s' is not an address; give host:port with a port from 1 to 65535, such as"
                                    + " 127.0.0.1:7400 or [::1]:7400",
                            wrong);
        }
    }

    @Test
    void an_address_from_another_end_is_loopback_unless_any_is_allowed() {
        HostPort elsewhere = new HostPort("member.invalid", 7400);

        assertThat(elsewhere.allowed(true)).isEqualTo(elsewhere);
        assertThat(new HostPort("::1", 7400).allowed(false).port()).isEqualTo(7400);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> elsewhere.allowed(false))
                .withMessage("member.invalid:7400 is not loopback, and there is no TLS");
    }

    @Test
    void a_notice_is_given_once_and_on_one_line() {
        List<String> lines = new ArrayList<>();
        NoticeThrottle notices = new NoticeThrottle(lines::add);

        Stream.of("a\nb", "c", "a\nb").forEach(notices);
        IntStream.range(0, 1000).forEach(i -> notices.accept("line " + i));

        assertThat(lines).startsWith("a?b", "c", "line 0").hasSize(256);
    }
}
