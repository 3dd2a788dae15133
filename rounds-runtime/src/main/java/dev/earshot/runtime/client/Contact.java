package dev.earshot.runtime.client;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.MemberStatus;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * What a client knows of a member.
 *
 * @param status its latest status, while it is reachable
 * @param trouble why it is unreachable, otherwise
 * @param misfit whether the cause is a wrong configuration, and not just silence
 */
public record Contact(Optional<MemberStatus> status, String trouble, boolean misfit) {
    /**
     * Asks p0, p1, … once, whatever algorithm they run.
     *
     * @param insecure whether it may go without TLS beyond loopback
     * @throws RefusedException if the certificate of the client is not valid
     */
    public static List<Contact> all(GroupConfig group, boolean insecure) {
        return MemberStatusReply.ofAll(group, insecure).stream()
                .map(MemberStatusReply::contact)
                .toList();
    }

    static Contact lost(Exception why) {
        String text = Objects.requireNonNullElse(why.getMessage(), "it has hung up");
        return why instanceof IOException
                ? new Contact(Optional.empty(), text.toLowerCase(Locale.ROOT), false)
                : new Contact(Optional.empty(), text, true);
    }

    /**
     * Checks that the client itself is not misconfigured.
     *
     * @throws RefusedException if it reaches no member, and some member's configuration does not match
     */
    public static void refuseMisfit(List<Contact> all) {
        if (all.stream().allMatch(it -> it.status.isEmpty())) {
            all.stream().filter(Contact::misfit).findFirst().ifPresent(it -> {
                throw new RefusedException(it.trouble);
            });
        }
    }
}
