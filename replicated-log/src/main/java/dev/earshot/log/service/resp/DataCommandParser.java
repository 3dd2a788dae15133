package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.KeyValueOperation.Kind;
import dev.earshot.log.service.kv.RespReply;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The syntax of the commands that the store runs. What is wrong with it never reaches the log. */
final class DataCommandParser {
    /** An error quotes at most this many bytes of a request. */
    static final int QUOTED = 128;

    private DataCommandParser() {}

    /** Null if there is no such command with this name, which is in lower case. */
    static @Nullable RespRequestAction parse(String name, List<byte[]> arguments) {
        int count = arguments.size();
        return switch (name) {
            case "get" -> plain(name, Kind.GET, 0, arguments);
            case "mget" -> plain(name, Kind.MGET, 0, arguments);
            case "exists" -> plain(name, Kind.EXISTS, 0, arguments);
            case "dbsize" -> plain(name, Kind.DBSIZE, 0, arguments);
            case "ttl" -> plain(name, Kind.TTL, 0, arguments);
            case "pttl" -> plain(name, Kind.PTTL, 0, arguments);
            case "mset" ->
                count > 2 && count % 2 == 1
                        ? RespRequestAction.wrongArityLater(name)
                        : plain(name, Kind.MSET, 0, arguments);
            case "del", "unlink" -> plain(name, Kind.DEL, 0, arguments);
            case "append" -> plain(name, Kind.APPEND, 0, arguments);
            case "incr" -> plain(name, Kind.INCRBY, 1, arguments);
            case "decr" -> plain(name, Kind.INCRBY, -1, arguments);
            case "incrby" -> add(name, 1, arguments);
            case "decrby" -> add(name, -1, arguments);
            case "set" -> count < 2 ? RespRequestAction.wrongArity(name) : ExpiryCommandParser.set(arguments);
            case "setex", "psetex" ->
                count != 3 ? RespRequestAction.wrongArity(name) : ExpiryCommandParser.setFor(name, arguments);
            case "getex" -> count < 1 ? RespRequestAction.wrongArity(name) : ExpiryCommandParser.get(arguments);
            case "expire", "pexpire", "expireat", "pexpireat" ->
                count < 2 ? RespRequestAction.wrongArity(name) : ExpiryCommandParser.expire(name, arguments);
            case "expiretime" -> flagged(name, Kind.TTL, KeyValueOperation.AT, arguments);
            case "pexpiretime" -> flagged(name, Kind.PTTL, KeyValueOperation.AT, arguments);
            case "persist" -> plain(name, Kind.PERSIST, 0, arguments);
            case "setnx" ->
                mapped(
                        flagged(name, Kind.SET, KeyValueOperation.NX, arguments),
                        set -> RespReply.integer(set.isNil() ? 0 : 1));
            case "getset" -> flagged(name, Kind.SET, KeyValueOperation.GET, arguments);
            case "getdel" -> plain(name, Kind.GETDEL, 0, arguments);
            case "delex" -> count < 1 ? RespRequestAction.wrongArity(name) : deleteIf(arguments);
            case "delifeq" -> flagged(name, Kind.DELIF, KeyValueOperation.IF_EQUAL, arguments);
            case "strlen" -> plain(name, Kind.STRLEN, 0, arguments);
            case "type" ->
                count != 1
                        ? RespRequestAction.wrongArity(name)
                        : mapped(
                                plain(name, Kind.EXISTS, 0, arguments),
                                found -> RespReply.line(found.number() == 0 ? "+none" : "+string"));
            case "keys" -> plain(name, Kind.KEYS, 0, arguments);
            case "scan" -> count < 1 ? RespRequestAction.wrongArity(name) : scan(arguments);
            case "flushall", "flushdb" -> flush(name, arguments);
            default -> null;
        };
    }

    /** A word as a name or option, which may be in any case. */
    static String keyword(byte[] word) {
        return new String(word, ISO_8859_1).toLowerCase(Locale.ROOT);
    }

    private static RespRequestAction plain(String name, Kind kind, long number, List<byte[]> arguments) {
        return checked(name, new KeyValueOperation(kind, 0, number, arguments));
    }

    private static RespRequestAction flagged(String name, Kind kind, int flags, List<byte[]> arguments) {
        return checked(name, new KeyValueOperation(kind, flags, 0, arguments));
    }

    private static RespRequestAction checked(String name, KeyValueOperation operation) {
        return operation.kind().takes(operation.arguments().size())
                ? new RespRequestAction.Plain(operation)
                : RespRequestAction.wrongArity(name);
    }

    /** The beginning of a word, for an error. */
    static String quoted(byte[] word, int most) {
        return new String(word, 0, Math.min(most, word.length), ISO_8859_1);
    }

    private static RespRequestAction add(String name, int sign, List<byte[]> arguments) {
        if (arguments.size() != 2) {
            return RespRequestAction.wrongArity(name);
        }
        OptionalLong amount = KeyValueOperation.integer(arguments.get(1));
        if (amount.isEmpty()) {
            return RespRequestAction.reply(RespReply.NO_INTEGER);
        }
        return sign < 0 && amount.getAsLong() == Long.MIN_VALUE
                ? RespRequestAction.error("ERR decrement would overflow")
                : plain(name, Kind.INCRBY, sign * amount.getAsLong(), arguments.subList(0, 1));
    }

    private static RespRequestAction mapped(RespRequestAction step, UnaryOperator<RespReply> mapping) {
        return step instanceof RespRequestAction.Stored stored
                ? new RespRequestAction.Mapped(stored.operation(), mapping)
                : step;
    }

    private static RespRequestAction deleteIf(List<byte[]> arguments) {
        List<byte[]> key = arguments.subList(0, 1);
        if (arguments.size() != 3) {
            return arguments.size() == 1
                    ? plain("delex", Kind.DEL, 0, key)
                    : RespRequestAction.wrongArityLater("delex");
        }
        List<byte[]> both = List.of(arguments.get(0), arguments.get(2));
        return switch (keyword(arguments.get(1))) {
            case "ifeq" -> flagged("delex", Kind.DELIF, KeyValueOperation.IF_EQUAL, both);
            case "ifne" -> flagged("delex", Kind.DELIF, KeyValueOperation.IF_UNEQUAL, both);
            default -> RespRequestAction.error("ERR Invalid condition. Use IFEQ or IFNE");
        };
    }

    private static RespRequestAction flush(String name, List<byte[]> options) {
        return options.isEmpty()
                        || (options.size() == 1 && keyword(options.get(0)).matches("a?sync"))
                ? plain(name, Kind.FLUSHALL, 0, List.of())
                : RespRequestAction.syntaxError();
    }

    private static RespRequestAction scan(List<byte[]> arguments) {
        long cursor;
        try {
            cursor = Long.parseUnsignedLong(keyword(arguments.get(0)));
        } catch (NumberFormatException e) {
            return RespRequestAction.error("ERR invalid cursor");
        }
        byte[] pattern = {'*'};
        byte[] count = {'1', '0'};
        boolean wantsStrings = true;
        for (int i = 1; i < arguments.size(); i += 2) {
            switch (i + 1 < arguments.size() ? keyword(arguments.get(i)) : "") {
                case "match" -> pattern = arguments.get(i + 1);
                case "type" -> wantsStrings = keyword(arguments.get(i + 1)).equals("string");
                case "count" -> count = arguments.get(i + 1);
                default -> {
                    return RespRequestAction.syntaxError();
                }
            }
            if (KeyValueOperation.integer(count).orElse(0) < 1) {
                return KeyValueOperation.integer(count).isEmpty()
                        ? RespRequestAction.reply(RespReply.NO_INTEGER)
                        : RespRequestAction.syntaxError();
            }
        }
        return plain("scan", Kind.SCAN, wantsStrings ? cursor : Long.MAX_VALUE, List.of(pattern, count));
    }
}
