package dev.earshot.cli.log.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Operation.Kind;
import dev.earshot.cli.log.kv.Reply;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The syntax of the commands that the store runs. What is wrong with it never reaches the log. */
final class DataCommands {
    private DataCommands() {}

    /** Null if there is no such command with this name, which is in lower case. */
    static @Nullable Step parse(String name, List<byte[]> arguments, Clock clock) {
        return switch (name) {
            case "get" -> plain(name, Kind.GET, 0, arguments);
            case "mget" -> plain(name, Kind.MGET, 0, arguments);
            case "exists" -> plain(name, Kind.EXISTS, 0, arguments);
            case "dbsize" -> plain(name, Kind.DBSIZE, 0, arguments);
            case "ttl" -> plain(name, Kind.TTL, 0, arguments);
            case "pttl" -> plain(name, Kind.PTTL, 0, arguments);
            case "mset" -> plain(name, Kind.MSET, 0, arguments);
            case "del" -> plain(name, Kind.DEL, 0, arguments);
            case "append" -> plain(name, Kind.APPEND, 0, arguments);
            case "incr" -> plain(name, Kind.INCRBY, 1, arguments);
            case "decr" -> plain(name, Kind.INCRBY, -1, arguments);
            case "incrby" -> add(name, 1, arguments);
            case "decrby" -> add(name, -1, arguments);
            case "set" -> arguments.size() < 2 ? Step.wrongArity(name) : set(arguments, clock);
            default -> null;
        };
    }

    /** A word as a name or option, which may be in any case. */
    static String keyword(byte[] word) {
        return new String(word, ISO_8859_1).toLowerCase(Locale.ROOT);
    }

    private static Step plain(String name, Kind kind, long number, List<byte[]> arguments) {
        return kind.takes(arguments.size())
                ? new Step.Stored(new Operation(kind, 0, number, arguments))
                : Step.wrongArity(name);
    }

    private static Step add(String name, int sign, List<byte[]> arguments) {
        if (arguments.size() != 2) {
            return Step.wrongArity(name);
        }
        OptionalLong amount = Operation.integer(arguments.get(1));
        if (amount.isEmpty()) {
            return Step.reply(Reply.NO_INTEGER);
        }
        return sign < 0 && amount.getAsLong() == Long.MIN_VALUE
                ? Step.error("ERR decrement would overflow")
                : plain(name, Kind.INCRBY, sign * amount.getAsLong(), arguments.subList(0, 1));
    }

    private static Step set(List<byte[]> arguments, Clock clock) {
        int flags = 0;
        String unit = null;
        OptionalLong life = OptionalLong.of(0);
        for (int i = 2; i < arguments.size(); i++) {
            String option = keyword(arguments.get(i));
            boolean isUnit = unit == null ? option.equals("ex") || option.equals("px") : option.equals(unit);
            if (option.equals("nx") && (flags & Operation.XX) == 0) {
                flags |= Operation.NX;
            } else if (option.equals("xx") && (flags & Operation.NX) == 0) {
                flags |= Operation.XX;
            } else if (option.equals("get")) {
                flags |= Operation.GET;
            } else if (isUnit && ++i < arguments.size()) {
                unit = option;
                life = Operation.integer(arguments.get(i));
            } else {
                return Step.error("ERR syntax error");
            }
        }
        if (life.isEmpty()) {
            return Step.reply(Reply.NO_INTEGER);
        }
        long scale = "ex".equals(unit) ? 1000 : 1;
        if (unit != null && (life.getAsLong() <= 0 || life.getAsLong() > (Long.MAX_VALUE - clock.millis()) / scale)) {
            return Step.error("ERR invalid expire time in 'set' command");
        }
        return new Step.Stored(new Operation(Kind.SET, flags, life.getAsLong() * scale, arguments.subList(0, 2)));
    }
}
