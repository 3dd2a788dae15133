package dev.earshot.log.net;

import dev.earshot.runtime.tls.Tls;
import java.util.Optional;

/**
 * This end of all connections.
 *
 * @param group empty for a client that takes any group
 * @param name of the member, or {@link Tls#CLIENT}
 * @param address where others reach the member; for a client, the name of its log
 * @param timeout nanoseconds of silence after which a member is suspected; a client gives 0 and adopts the member's
 */
public record ConnectionSettings(
        String group, String name, String address, Optional<Tls> tls, long timeout, NoticeThrottle notices) {}
