package dev.earshot.runtime.client;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What a member says when it is asked once, whatever algorithm it runs.
 *
 * @param greeting present if the contact has a status
 * @hidden
 */
@Internal
@NullMarked
public record MemberStatusReply(Contact contact, Optional<Greeting> greeting) {
    /**
     * Asks p0, p1, … at the same time.
     *
     * @param insecure whether it may go without TLS beyond loopback
     * @throws RefusedException if the certificate of the client is not valid
     */
    public static List<MemberStatusReply> ofAll(GroupConfig group, boolean insecure) {
        Optional<Tls> tls = group.tls(Tls.CLIENT, insecure, notice -> {});
        List<CompletableFuture<MemberStatusReply>> asked = IntStream.range(0, group.n())
                .mapToObj(p -> CompletableFuture.supplyAsync(
                        () -> ask(group, p, tls), task -> Daemons.start("earshot-status", task)))
                .toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    private static MemberStatusReply ask(GroupConfig group, int p, Optional<Tls> tls) {
        try (Connection connection = Connection.to(p, group.members().get(p), tls, Wire.owner(p, group.name()))) {
            connection.send(Wire::writeQuestion);
            connection.flush();
            return new MemberStatusReply(
                    new Contact(Optional.of(Wire.readStatus(connection.read())), "", false),
                    Optional.of(connection.greeting()));
        } catch (IOException | RefusedException | MalformedException e) {
            return new MemberStatusReply(Contact.lost(e), Optional.empty());
        }
    }
}
