package dev.earshot.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.TestAuthority;
import dev.earshot.runtime.tls.Tls;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who gets a word in. */
@Timeout(600)
class ConnectionTest {
    @TempDir
    Path folder;

    private final TestAuthority authority = new TestAuthority("g");
    private Endpoint where;
    private int made;

    @BeforeEach
    void findPort() throws IOException {
        where = GroupConfig.read(Loopback.write(folder, 1, "")).members().get(0);
    }

    private KeyFiles files(TestAuthority by, String holder, String host, Duration valid) throws IOException {
        Path own = folder.resolve("" + made++);
        KeyFiles files = new KeyFiles(own.resolve("ca"), own.resolve("crt"), Optional.of(own.resolve("key")), "");
        by.issue(files, holder, Optional.of(host), valid);
        return files;
    }

    private KeyFiles files(String holder) throws IOException {
        return files(authority, holder, "127.0.0.1", TestAuthority.VALID);
    }

    private static Tls tls(KeyFiles files, String holder) {
        return new Tls(files, "g", holder, notice -> {});
    }

    private void connect(Tls server, Tls client) throws IOException {
        ClientPort port = new ClientPort(where, Optional.of(server), List.of("client"), "hello", Connection::read);
        try (port) {
            Connection.to(0, where, Optional.of(client), "hello").close();
        }
    }

    @Test
    void a_store_serves_as_well_as_pem() throws IOException {
        KeyFiles store = new KeyFiles(folder.resolve("ca"), folder.resolve("client.p12"), Optional.empty(), "secret");
        authority.issue(store, "client", Optional.empty(), TestAuthority.VALID);

        connect(tls(files("p0"), "p0"), tls(store, "client"));

        assertThatThrownBy(() ->
                        tls(new KeyFiles(store.authority(), store.certificate(), Optional.empty(), "wrong"), "client"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("password");
    }

    @Test
    void another_process_or_another_host_at_the_address_is_refused_and_counted() throws IOException {
        Tls client = tls(files("client"), "client");

        assertThatThrownBy(() -> connect(tls(files("p2"), "p2"), client))
                .hasMessageContaining("it names [earshot://g/p2] and not earshot://g/p0");
        assertThatThrownBy(() -> connect(tls(files(authority, "p0", "127.0.0.9", TestAuthority.VALID), "p0"), client))
                .hasMessageContaining("matching IP address 127.0.0.1");
        assertThat(client.refused()).isEqualTo(2);
    }

    @Test
    void a_client_of_another_authority_gets_in_only_after_the_files_are_replaced() throws IOException {
        KeyFiles own = files("p0");
        KeyFiles foreign = files(new TestAuthority("g"), "client", "127.0.0.1", TestAuthority.VALID);
        String both = Files.readString(own.authority()) + Files.readString(foreign.authority());
        Files.writeString(foreign.authority(), both);
        Tls server = tls(own, "p0");
        Tls client = tls(foreign, "client");
        assertThatThrownBy(() -> connect(server, client)).isInstanceOf(RefusedException.class);

        Files.writeString(own.authority(), both);
        connect(server, client);
        Files.writeString(own.certificate(), "half written");
        connect(server, client);

        assertThat(server.refused()).isOne();
    }

    @Test
    void a_client_that_is_still_writing_learns_that_its_certificate_is_refused() throws IOException {
        KeyFiles own = files("p0");
        KeyFiles foreign = files(new TestAuthority("g"), "client", "127.0.0.1", TestAuthority.VALID);
        Files.writeString(foreign.authority(), Files.readString(own.authority()), StandardOpenOption.APPEND);
        Tls client = tls(foreign, "client");
        ClientPort port =
                new ClientPort(where, Optional.of(tls(own, "p0")), List.of("client"), "hello", Connection::read);
        // writes its last flight so slowly that the member has refused the certificate before the end
        Socket slow = new Socket(where.host(), where.clientPort()) {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int from, int length) throws IOException {
                        out.write(bytes, from, length);
                        LockSupport.parkNanos(100_000_000);
                    }
                };
            }
        };

        try (port;
                slow) {
            assertThatThrownBy(() -> client.secure(true, where.host(), slow, List.of("p0"))
                            .getInputStream()
                            .read())
                    .hasMessageContaining("Received fatal alert");
            assertThatThrownBy(() -> Connection.to(0, where, Optional.of(client), "hello"))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("is up, and refuses the certificate that it was shown");
        }
    }

    @Test
    void own_files_that_do_not_fit_are_refused_at_the_start() throws IOException {
        KeyFiles good = files("p0");
        KeyFiles foreign = files(new TestAuthority("g"), "p0", "h", TestAuthority.VALID);

        assertThatThrownBy(() -> tls(good, "p1")).hasMessageContaining("names [earshot://g/p0] and not earshot://g/p1");
        assertThatThrownBy(() -> tls(files(authority, "p0", "h", Duration.ofHours(-1)), "p0"))
                .hasMessageEndingWith("and not now; renew it, or set the clock");
        assertThatThrownBy(() -> tls(new KeyFiles(good.authority(), foreign.certificate(), foreign.key(), ""), "p0"))
                .hasMessageContaining("was not issued for TLS clients by the authority");
        assertThatThrownBy(() -> tls(new KeyFiles(good.authority(), good.certificate(), foreign.key(), ""), "p0"))
                .hasMessageContaining("does not match the certificate");
    }

    @Test
    void who_comes_without_tls_is_told_so() throws IOException {
        ClientPort port = new ClientPort(
                where, Optional.of(tls(files("p0"), "p0")), List.of("client"), "hello", Connection::read);
        try (port) {
            assertThatThrownBy(() -> Connection.to(0, where, Optional.empty(), "hello"))
                    .hasMessageContaining("it speaks TLS, and the file here has no section tls");
        }
    }
}
