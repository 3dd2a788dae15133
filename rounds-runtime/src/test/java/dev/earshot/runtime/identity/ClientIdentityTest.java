package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.wire.ClientPort;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client among ports that greet as members of different builds do. */
class ClientIdentityTest {

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private Client among(long highest, String... greetings) throws Exception {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, greetings.length, ""));
        MemberStatus status = new MemberStatus(true, 0, highest, 0, 0, -1, 0, 0, 0, List.of());
        for (int p = 0; p < greetings.length; p++) {
            open.add(new ClientPort(group.members().get(p), Optional.empty(), List.of(), greetings[p], connection -> {
                connection.send(out -> Wire.write(status, out));
                connection.flush();
                while (true) {
                    connection.read().readByte();
                }
            }));
        }
        Client client = Client.connect(
                group,
                Protocol.of(Variants.Original.Vote.class, Map.of()),
                new Client.Settings(Integer.class, PidSet.all(group.n()), 0, Duration.ZERO, false));
        open.add(0, client);
        return client;
    }

    private static String greeting(int p, Class<?> variant) {
        return greeting(p, 6, variant, Integer.class);
    }

    private static String greeting(int p, int n, Class<?> variant, Class<?> values) {
        return Greeting.of(p, Identity.of("local", n, 1, Protocol.of(variant, Map.of()), values))
                .text();
    }

    @Test
    void a_client_judges_each_member_by_its_identity() throws Exception {
        List<Contact> contacts = among(
                        0,
                        greeting(0, Variants.Rewritten.Vote.class),
                        greeting(1, Variants.Fixed.Vote.class),
                        greeting(2, Variants.Original.Vote.class),
                        greeting(3, Variants.OtherThreshold.Vote.class),
                        greeting(4, 6, Variants.Original.Vote.class, Long.class),
                        "p5 of 'local', a worker")
                .contacts();

        assertThat(contacts.subList(0, 3)).allMatch(contact -> contact.status().isPresent());
        assertThat(contacts.subList(3, 6)).allMatch(Contact::misfit);
        assertThat(contacts.get(3).trouble()).contains("does not fit: the algorithm behaves differently");
        assertThat(contacts.get(4).trouble())
                .contains("does not fit: the value type is `Integer` here and `Long` there");
        assertThat(contacts.get(5).trouble()).contains("is not a member");
    }

    @Test
    void a_client_refuses_a_member_of_a_release_before_0_9_0_by_name() throws Exception {
        String older =
                greeting(1, 2, Variants.Original.Vote.class, Integer.class).replace("wire=" + Wire.LATEST, "wire=4");

        Contact contact = among(0, greeting(0, 2, Variants.Original.Vote.class, Integer.class), older)
                .contacts()
                .get(1);

        assertThat(contact.misfit()).isTrue();
        assertThat(contact.trouble()).contains("upgrade all members to 0.9.0 first");
    }

    @Test
    void a_stray_number_does_not_use_up_the_numbers_of_a_client() throws Exception {
        Client client = among(41, greeting(0, 1, Variants.Original.Vote.class, Integer.class));

        assertThat(client.propose(Wire.LAST_INSTANCE, List.of(1))).isNotDone();

        assertThat(client.next()).isEqualTo(42);
    }

    @Test
    void a_client_takes_no_low_number_while_a_stray_one_hides_which_are_in_use() throws Exception {
        Client client = among(Wire.LAST_INSTANCE - 5, greeting(0, 1, Variants.Original.Vote.class, Integer.class));

        assertThat(client.next()).isEqualTo(Wire.LAST_INSTANCE - 4);
    }
}
