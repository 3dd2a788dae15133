package dev.earshot.log.net;

import static dev.earshot.log.net.RecordingNetwork.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.TestAuthority;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.specs.lockstep.Protocol;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings({"FutureReturnValueIgnored", "AddressSelection"})
class MemberNetworkTest {
    private static final SlotProtocol PAXOS = SlotProtocol.standard();
    private static final byte[] IDENTITY =
            Identity.of("shop", 3, 1, PAXOS.protocol(), String.class).bytes();

    /** No connection falls silent for so long in a test. */
    private static final Duration LONG = Duration.ofMinutes(10);

    private static final LogFrame FRAME = Samples.frame(List.of(new LogMessage.Wake(1, 2)));

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void end() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private RecordingNetwork station(String name) {
        return station(name, LONG);
    }

    private RecordingNetwork station(String name, Duration timeout) {
        return new RecordingNetwork(loops.next(), "shop", name, timeout, PAXOS, notices -> Optional.empty());
    }

    private static void call(RecordingNetwork from, String name, String address) {
        from.run(network -> network.locate(name, address));
        from.beat(name);
    }

    private Socket socket(RecordingNetwork to) throws IOException {
        return kept(new Socket("127.0.0.1", to.port));
    }

    private Socket kept(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static byte[] hello(String name, RecordingNetwork at) {
        return Samples.bytes(new ConnectionHello("shop", name, at.address, 0, IDENTITY).write());
    }

    /** A member that the test plays, once the station has answered its hello. */
    private Socket member(String name, RecordingNetwork to) throws IOException {
        Socket socket = socket(to);
        socket.getOutputStream().write(hello(name, to));
        assertThat(envelope(socket).get()).isEqualTo(EnvelopeFormat.HELLO);
        return socket;
    }

    private static ByteBuffer envelope(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private static String refusal(Socket socket) throws IOException {
        ByteBuffer in = envelope(socket);
        assertThat(in.get()).isEqualTo(EnvelopeFormat.REFUSAL);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
        return EnvelopeFormat.line(in);
    }

    private static void exchange(RecordingNetwork one, String oneName, RecordingNetwork other, String otherName)
            throws Exception {
        assertThat(next(one.connected)).isEqualTo(otherName);
        assertThat(next(other.connected)).isEqualTo(oneName);
        one.run(network -> network.send(otherName, FRAME));
        assertThat(next(other.arrivals)).isEqualTo(new RecordingNetwork.Arrival(oneName, FRAME));
        other.run(network -> network.send(oneName, FRAME));
        assertThat(next(one.arrivals)).isEqualTo(new RecordingNetwork.Arrival(otherName, FRAME));
    }

    @Test
    void a_member_that_is_found_by_name_answers_a_stranger_on_its_connection() throws Exception {
        RecordingNetwork p0 = station("p0");
        RecordingNetwork p1 = station("p1");

        call(p1, "p0", "localhost:" + p0.port);

        exchange(p1, "p1", p0, "p0");
        assertThat(p0.connected).isEmpty();
        assertThat(p0.notices).isEmpty();
    }

    @Test
    void silence_is_left_out_for_a_member_of_0_9_0() throws Exception {
        RecordingNetwork p0 = station("p0");
        LogFrame withSilence = Samples.frame(List.of(new LogMessage.Silence(1, 2), new LogMessage.Wake(1, 2)));

        assertThat(arriving(withSilence, p0, "p1", 2)).isEqualTo(FRAME);
        assertThat(arriving(withSilence, p0, "p2", 3)).isEqualTo(withSilence);
    }

    /** What a member that speaks at most this version gets of the frame. */
    private LogFrame arriving(LogFrame frame, RecordingNetwork from, String name, int version) throws Exception {
        Socket socket = socket(from);
        socket.getOutputStream()
                .write(Samples.bytes(new ConnectionHello("shop", name, from.address, 0, IDENTITY, version).write()));
        assertThat(envelope(socket).get()).isEqualTo(EnvelopeFormat.HELLO);
        assertThat(next(from.connected)).isEqualTo(name);

        from.run(network -> network.send(name, frame));

        ByteBuffer in = envelope(socket);
        assertThat(in.get()).isEqualTo(EnvelopeFormat.FRAME);
        return new FrameFormat(PAXOS.codecs()).read(in);
    }

    @Test
    void two_members_that_dial_at_once_lose_nothing() throws Exception {
        RecordingNetwork p0 = station("p0");
        RecordingNetwork p1 = station("p1");
        p0.run(network -> network.locate("p1", p1.address));
        p1.run(network -> network.locate("p0", p0.address));

        p0.run(network -> {
            network.send("p1", RecordingNetwork.HEARTBEAT);
            p1.beat("p0");
        });

        exchange(p0, "p0", p1, "p1");
    }

    @Test
    void a_stranger_whose_connection_broke_is_dialled_at_the_address_of_its_hello() throws Exception {
        RecordingNetwork p0 = station("p0");
        RecordingNetwork p3 = station("p3");
        try (Socket first = socket(p0)) {
            first.getOutputStream().write(hello("p3", p3));
            assertThat(next(p0.connected)).isEqualTo("p3");
        }

        p0.beat("p3");

        exchange(p0, "p0", p3, "p3");
    }

    @Test
    void a_connection_that_falls_silent_is_replaced() throws Exception {
        RecordingNetwork p0 = station("p0", Duration.ofMillis(100));
        try (ServerSocket p1 = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            p1.setSoTimeout(60_000);
            call(p0, "p1", "127.0.0.1:" + p1.getLocalPort());
            Socket silent = kept(p1.accept());
            silent.getOutputStream().write(hello("p1", p0));

            Socket replacement = kept(p1.accept());

            assertThat(envelope(replacement).get()).isEqualTo(EnvelopeFormat.HELLO);
        }
    }

    @Test
    void malformed_or_oversize_input_closes_that_connection_only() throws Exception {
        RecordingNetwork p0 = station("p0");
        RecordingNetwork p1 = station("p1");
        Map<String, String> causes = Map.of(
                "02000001", "an envelope is not of 1 to 33554432 bytes",
                "0000000163", "an envelope is of an unknown kind",
                "000000020700", "an envelope ends early",
                "000000020200", "an envelope has trailing bytes");
        call(p1, "p0", p0.address);
        exchange(p1, "p1", p0, "p0");

        for (Map.Entry<String, String> each : causes.entrySet()) {
            Socket socket = member("p2", p0);
            socket.getOutputStream().write(HexFormat.of().parseHex(each.getKey()));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(next(p0.notices)).isEqualTo("the connection from 127.0.0.1 ended: " + each.getValue());
        }
        socket(p0).getOutputStream().write(new byte[] {'G', 'E', 'T', ' '});
        p1.run(network -> network.send("p0", FRAME));

        assertThat(next(p0.notices)).isEqualTo("the connection from 127.0.0.1 ended: " + ConnectionHello.FOREIGN);
        assertThat(next(p0.arrivals).from()).isEqualTo("p1");
        assertThat(p1.connected).isEmpty();
    }

    @Test
    void a_client_may_send_neither_frames_nor_more_than_a_chunk() throws Exception {
        RecordingNetwork p0 = station("p0");
        Map<String, String> causes = Map.of(
                "00200001", "an envelope is not of 1 to 2097152 bytes",
                "0000000103", "an envelope is of an unknown kind");

        for (Map.Entry<String, String> each : causes.entrySet()) {
            Socket socket = member(Tls.CLIENT, p0);
            socket.getOutputStream().write(HexFormat.of().parseHex(each.getKey()));

            assertThat(next(p0.notices)).isEqualTo("the connection from 127.0.0.1 ended: " + each.getValue());
        }
    }

    @Test
    void a_hello_that_does_not_fit_is_refused_with_its_cause() throws Exception {
        RecordingNetwork p0 = station("p0");
        Socket later = socket(p0);
        Socket twin = socket(p0);
        Socket client = socket(p0);

        later.getOutputStream()
                .write(ByteBuffer.wrap(hello("p1", p0))
                        .putShort(9, (short) 4)
                        .putShort(11, (short) 5)
                        .array());
        twin.getOutputStream().write(hello("p0", p0));
        client.getOutputStream()
                .write(Samples.bytes(new ConnectionHello("bank", "client", "log", 0, new byte[0]).write()));

        assertThat(refusal(later))
                .isEqualTo("one end speaks the versions 4 to 5 of the log's wire format, and the other 2 to 3;"
                        + " upgrade the older one");
        assertThat(refusal(twin)).isEqualTo("both ends are p0; give each member a name of its own");
        assertThat(refusal(client))
                .isEqualTo("p0 is of the group 'shop', and the client asks for 'bank'; give it the group's own file");
        assertThat(p0.connected).isEmpty();
    }

    @Test
    void another_member_at_an_address_is_refused() throws Exception {
        RecordingNetwork p0 = station("p0");

        call(p0, "p1", station("p2").address);

        assertThat(next(p0.notices))
                .endsWith(" ended: p2 is at the address that p0 has for p1; give all members the same addresses");
        assertThat(p0.connected).isEmpty();
    }

    @Test
    @Tag("slow")
    void both_ends_say_that_their_protocols_differ() throws Exception {
        RecordingNetwork p0 = station("p0");
        SlotProtocol other = SlotProtocol.of(Protocol.of(LastVoting<Integer>::new));
        RecordingNetwork p1 =
                new RecordingNetwork(loops.next(), "shop", "p1", LONG, other, notices -> Optional.empty());

        call(p1, "p0", p0.address);

        String cause = "p0 (here) and p1 (there) differ: the algorithm is `SlotPaxos` here and `LastVoting` there;"
                + " all members and clients need the group file that the group began with";
        assertThat(next(p0.notices)).isEqualTo("the connection from 127.0.0.1 ended: " + cause);
        assertThat(next(p1.notices))
                .isEqualTo("the connection to p0 at " + p0.address + " ended: the other end refuses it: " + cause);
        assertThat(p0.connected).isEmpty();
    }

    @Test
    void strangers_are_bounded_and_members_are_not_counted() throws Exception {
        RecordingNetwork p0 = station("p0");
        p0.run(network -> network.locate("p1", p0.address));
        for (int i = 0; i < LogLimits.MEMBERS; i++) {
            member("stranger" + i, p0);
        }

        Socket oneMore = socket(p0);
        oneMore.getOutputStream().write(hello("late", p0));

        assertThat(refusal(oneMore))
                .isEqualTo("p0 is connected to 64 members that none of its logs has, which is the limit; add or stop"
                        + " some of them");
        member("p1", p0);
    }

    @Test
    @Tag("slow")
    void a_peer_that_does_not_read_costs_a_bounded_backlog() throws Exception {
        RecordingNetwork p0 = station("p0");
        Socket p1 = member("p1", p0);
        LogFrame large = Samples.frame(List.of(new LogMessage.Piece(1, 1 << 30, 0, 0, new byte[LogLimits.PIECE])));
        int sent = 4 * FramedTcpConnection.BACKLOG / LogLimits.PIECE;

        p0.run(network -> {
            for (int i = 0; i < sent; i++) {
                network.send("p1", large);
            }
        });
        p0.beat("p1");

        int arrived = 0;
        while (envelope(p1).remaining() > LogLimits.PIECE) {
            arrived++;
        }
        assertThat(arrived).isBetween(sent / 4 - 1, sent * 3 / 4);
    }

    @Test
    void a_port_that_is_taken_is_refused() {
        int port = station("p0").port;

        assertThatThrownBy(() -> MemberNetwork.listen("127.0.0.1", port))
                .isInstanceOf(RefusedException.class)
                .hasMessageStartingWith("cannot listen on 127.0.0.1:" + port + ": ");
    }

    private RecordingNetwork secure(String name, String holder, TestAuthority authority, Path folder)
            throws IOException {
        return secure(name, holder, authority, folder, line -> {});
    }

    private RecordingNetwork secure(
            String name, String holder, TestAuthority authority, Path folder, Consumer<String> lines)
            throws IOException {
        KeyFiles files = new KeyFiles(
                folder.resolve("authority.pem"),
                folder.resolve(name + ".pem"),
                Optional.of(folder.resolve(name + ".key")),
                "");
        authority.issue(files, holder, Optional.of("127.0.0.1"), TestAuthority.VALID);
        Function<NoticeThrottle, Optional<Tls>> tls =
                notices -> Optional.of(new Tls(files, "shop", holder, notices.andThen(lines)));
        return new RecordingNetwork(loops.next(), "shop", name, LONG, PAXOS, tls);
    }

    @Test
    @Tag("medium")
    void tls_files_are_read_and_certificates_checked_off_the_event_loop(@TempDir Path folder) throws Exception {
        TestAuthority authority = new TestAuthority("shop");
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        RecordingNetwork p0 = secure(
                "p0",
                "p0",
                authority,
                folder,
                line -> lines.add((loops.next().inEventLoop() ? "on" : "off") + " the loop: " + line));
        RecordingNetwork p2 = secure("p2", "p2", authority, folder);
        Files.delete(folder.resolve("p0.key"));

        call(p0, "p1", p2.address);

        assertThat(next(lines)).startsWith("off the loop: keeps its old TLS files");
        assertThat(next(lines)).startsWith("off the loop: refuses the certificate");
        assertThat(List.of(next(p0.notices), next(p0.notices), next(p0.notices)))
                .last()
                .asString()
                .contains("TLS failed");
        assertThat(next(p2.notices)).contains("TLS failed");
    }

    @Test
    @Tag("slow")
    void under_tls_the_certificate_must_name_the_member_of_the_hello(@TempDir Path folder) throws Exception {
        TestAuthority authority = new TestAuthority("shop");
        RecordingNetwork p0 = secure("p0", "p0", authority, folder);
        RecordingNetwork added = secure("added", "added", authority, folder);
        RecordingNetwork p1 = secure("p1", Tls.CLIENT, authority, folder);

        call(added, "p0", p0.address);
        exchange(added, "added", p0, "p0");
        call(p1, "p0", p0.address);
        assertThat(next(p0.notices))
                .isEqualTo("the connection from 127.0.0.1 ended: the hello is from p1, and the certificate does not"
                        + " name earshot://shop/p1; give each member its own certificate");
        call(added, "p1", p1.address);
        assertThat(next(added.notices))
                .isEqualTo("refuses the certificate of CN=client (for tests): it names [earshot://shop/client] and not"
                        + " earshot://shop/p1");
        call(station("p2"), "p0", p0.address);
        assertThat(next(p0.notices)).isEqualTo("the connection from 127.0.0.1 ended: only this end uses TLS");

        assertThat(p0.connected).isEmpty();
        assertThat(p1.connected).isEmpty();
    }
}
