package dev.earshot.log.transit;

import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.HostSettings;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The large messages that are under way to one member, so that none is sent again before it has arrived or is lost.
 *
 * <p>An <i>echo</i> follows them. It is a packet of a log that cannot exist, which every release answers with
 * {@link LogMessage.Absent} under the same name. A connection keeps its order, so the answer covers all that left before.
 */
public final class InFlightMessages {
    /** Smaller messages are repeated freely. */
    public static final int LARGE = 1 << 10;

    private static final String ECHO = "#";

    private record Key(Object log, Class<?> kind, long first, long second) {}

    /** The number of the first echo behind a message, and when it was sent. */
    private record Sent(long echo, long at) {}

    private final HostSettings settings;
    private final String prefix;
    private final Map<Key, Sent> underWay = new LinkedHashMap<>();

    /** When messages arrived whose answers may be held up by a slow link. */
    private final Map<Key, Long> arrived = new LinkedHashMap<>();

    private long echoes;
    private boolean wantsEcho;
    private long slowUntil;
    private boolean isReceiving;
    private long receivingSince;

    /** For the member that has started with this random number. */
    public InFlightMessages(HostSettings settings, long boot, long now) {
        this.settings = settings;
        this.prefix = ECHO + Long.toHexString(boot) + ECHO;
        this.slowUntil = now;
    }

    /** Whether the packet is an echo, or the answer to one. */
    public static boolean isEcho(LogPacket packet) {
        return packet.log().startsWith(ECHO);
    }

    /** Notes a large message of a log, unless the same is under way, and says whether to send it. */
    public boolean admits(Object log, LogMessage message, long now) {
        Key key = key(log, message);
        boolean isNew = !arrived.containsKey(key) && underWay.putIfAbsent(key, new Sent(echoes, now)) == null;
        wantsEcho |= !isNew;
        return isNew;
    }

    /** Notes a large answer to a fetch, which brings the member up to this slot. */
    public void answered(Object log, long slot, long now) {
        underWay.putIfAbsent(new Key(log, LogMessage.Fetched.class, slot, 0), new Sent(echoes, now));
    }

    /** Whether that answer is still under way. If so, an echo becomes due. */
    public boolean awaitsAnswer(Object log, long slot) {
        boolean isUnderWay = underWay.containsKey(new Key(log, LogMessage.Fetched.class, slot, 0));
        wantsEcho |= isUnderWay;
        return isUnderWay;
    }

    private static Key key(Object log, LogMessage message) {
        if (message instanceof LogMessage.Submit submit) {
            return new Key(
                    log,
                    LogMessage.Submit.class,
                    submit.chunk().session(),
                    submit.chunk().number());
        } else if (message instanceof LogMessage.Piece piece) {
            return new Key(log, LogMessage.Piece.class, piece.slot(), piece.offset());
        } else if (message instanceof LogMessage.Decided decided) {
            return new Key(log, LogMessage.Decided.class, decided.slot(), 0);
        }
        return new Key(
                log,
                message.getClass(),
                ((LogMessage.OfSlot) message).slot(),
                message instanceof LogMessage.RoundMessage said ? said.round() : 0);
    }

    /** Says whether an echo is due. */
    public boolean tick(long now) {
        if (!underWay.isEmpty()) {
            wantsEcho = true;
            waitedSince(underWay.values().iterator().next().at() + settings.retry(), now);
        }
        arrived.values().removeIf(at -> !isSlow(now) || now - at > settings.patience() / 4);
        return wantsEcho;
    }

    /** Ends the packets of a frame with an echo, if one is due. */
    public void follow(List<LogPacket> packets) {
        if (wantsEcho) {
            wantsEcho = false;
            packets.add(new LogPacket(prefix + echoes++, 0, -1, 0, 0, 0, List.of()));
        }
    }

    /** The member does not have the log of this name. */
    public void absent(String log, long now) {
        String number = log.startsWith(prefix) ? log.substring(prefix.length()) : "";
        long echo = number.matches("\\d{1,18}") ? Long.parseLong(number) : -1;
        for (Iterator<Map.Entry<Key, Sent>> all = underWay.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Key, Sent> each = all.next();
            if (each.getValue().echo() > echo) {
                return;
            }
            waitedSince(each.getValue().at() + settings.retry(), now);
            // a member that fetches after the answer does need them again
            Class<?> kind = each.getKey().kind();
            if (isSlow(now) && kind != LogMessage.Piece.class && kind != LogMessage.Decided.class) {
                arrived.put(each.getKey(), now);
            }
            all.remove();
        }
    }

    /** Bytes have come from the member, which may have completed a frame. */
    public void received(boolean isWhole, long now) {
        receivingSince = isReceiving ? receivingSince : now;
        isReceiving = !isWhole;
        waitedSince(receivingSince, now);
    }

    private void waitedSince(long since, long now) {
        slowUntil = now - since > settings.retry() ? now + settings.timeout() / 2 : slowUntil;
    }

    /** Whether something has lately taken longer than the interval of repeats, in either direction. */
    public boolean isSlow(long now) {
        return now - slowUntil < 0;
    }

    /** What was under way may be lost. */
    public void reset(long now) {
        underWay.clear();
        arrived.clear();
        isReceiving = false;
        slowUntil = now;
    }
}
