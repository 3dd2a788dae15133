package dev.earshot.log.service.resp;

import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.KeyValueOperation.Kind;
import dev.earshot.log.service.kv.RespReply;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The syntax of the commands that can give a key a deadline. */
final class ExpiryCommandParser {
    private static final Map<String, Unit> UNITS =
            Map.of("ex", Unit.EX, "px", Unit.PX, "exat", Unit.EXAT, "pxat", Unit.PXAT);
    private static final Map<String, Unit> UNITS_OF_EXPIRE =
            Map.of("expire", Unit.EX, "pexpire", Unit.PX, "expireat", Unit.EXAT, "pexpireat", Unit.PXAT);
    private static final Map<String, Integer> CONDITIONS_OF_SET = Map.of(
            "nx",
            KeyValueOperation.NX,
            "xx",
            KeyValueOperation.XX,
            "ifeq",
            KeyValueOperation.IF_EQUAL,
            "ifne",
            KeyValueOperation.IF_UNEQUAL);
    private static final Map<String, Integer> CONDITIONS_OF_EXPIRE = Map.of(
            "nx",
            KeyValueOperation.NX,
            "xx",
            KeyValueOperation.XX,
            "gt",
            KeyValueOperation.IF_LATER,
            "lt",
            KeyValueOperation.IF_EARLIER);

    private enum Unit {
        EX(1000, 0),
        PX(1, 0),
        EXAT(1000, KeyValueOperation.AT),
        PXAT(1, KeyValueOperation.AT);

        final long millis;
        final int flag;

        Unit(long millis, int flag) {
            this.millis = millis;
            this.flag = flag;
        }

        /** The operation with this time, or an error. Only EXPIRE takes a time below 1. */
        RespRequestAction timed(String command, byte[] time, Kind kind, int flags, List<byte[]> arguments) {
            OptionalLong given = KeyValueOperation.integer(time);
            if (given.isEmpty()) {
                return RespRequestAction.reply(RespReply.NO_INTEGER);
            }
            long least = kind == Kind.EXPIRE ? Long.MIN_VALUE / millis : 1;
            long most = (Long.MAX_VALUE - (flag == 0 ? Clock.systemUTC().millis() : 0)) / millis;
            return given.getAsLong() < least || given.getAsLong() > most
                    ? RespRequestAction.error("ERR invalid expire time in '" + command + "' command")
                    : new RespRequestAction.Plain(
                            new KeyValueOperation(kind, flags | flag, given.getAsLong() * millis, arguments));
        }
    }

    /** The one option about time that SET or GETEX may have, although repeatedly. */
    private static final class Expiry {
        String option = "";

        @Nullable
        Unit unit;

        int timeAt;

        /** The number of words that it takes from this index on; 0 if they are no such option. */
        int take(List<byte[]> words, int index, String withoutTime) {
            String word = DataCommandParser.keyword(words.get(index));
            if (!option.isEmpty() && !option.equals(word)) {
                return 0;
            }
            option = word;
            unit = UNITS.get(word);
            timeAt = index + 1;
            return word.equals(withoutTime) ? 1 : unit != null && timeAt < words.size() ? 2 : 0;
        }
    }

    private ExpiryCommandParser() {}

    static RespRequestAction set(List<byte[]> words) {
        List<byte[]> arguments = words.subList(0, 2);
        Expiry expiry = new Expiry();
        int condition = 0;
        int get = 0;
        for (int i = 2; i < words.size(); ) {
            String option = DataCommandParser.keyword(words.get(i));
            int asked = CONDITIONS_OF_SET.getOrDefault(option, 0);
            boolean compares = asked == KeyValueOperation.IF_EQUAL || asked == KeyValueOperation.IF_UNEQUAL;
            int taken = compares ? 2 : 1;
            if (option.equals("get")) {
                get = KeyValueOperation.GET;
            } else if (asked != 0 && (condition == 0 || condition == asked) && i + taken <= words.size()) {
                condition = asked;
                arguments = compares ? List.of(words.get(0), words.get(1), words.get(i + 1)) : arguments;
            } else {
                taken = expiry.take(words, i, "keepttl");
            }
            if (taken == 0) {
                return RespRequestAction.syntaxError();
            }
            i += taken;
        }
        Kind kind = arguments.size() == 2 ? Kind.SET : Kind.SETIF;
        int flags = condition | get | (expiry.option.equals("keepttl") ? KeyValueOperation.KEEP_TTL : 0);
        return expiry.unit == null
                ? new RespRequestAction.Plain(new KeyValueOperation(kind, flags, 0, arguments))
                : expiry.unit.timed("set", words.get(expiry.timeAt), kind, flags, arguments);
    }

    static RespRequestAction setFor(String name, List<byte[]> words) {
        Unit unit = name.equals("setex") ? Unit.EX : Unit.PX;
        return unit.timed(name, words.get(1), Kind.SET, 0, List.of(words.get(0), words.get(2)));
    }

    static RespRequestAction get(List<byte[]> words) {
        List<byte[]> key = words.subList(0, 1);
        Expiry expiry = new Expiry();
        for (int i = 1; i < words.size(); ) {
            int taken = expiry.take(words, i, "persist");
            if (taken == 0) {
                return RespRequestAction.syntaxError();
            }
            i += taken;
        }
        if (expiry.unit == null) {
            return new RespRequestAction.Plain(
                    new KeyValueOperation(words.size() == 1 ? Kind.GET : Kind.GETEX, 0, 0, key));
        }
        RespRequestAction step = expiry.unit.timed("getex", words.get(expiry.timeAt), Kind.GETEX, 0, key);
        // Redis looks for the key before it checks the time
        return step instanceof RespRequestAction.Local error
                ? new RespRequestAction.Mapped(
                        new KeyValueOperation(Kind.EXISTS, 0, 0, key),
                        found -> found.number() == 0
                                ? RespReply.NIL
                                : error.reply().get())
                : step;
    }

    static RespRequestAction expire(String name, List<byte[]> words) {
        int flags = 0;
        for (byte[] word : words.subList(2, words.size())) {
            Integer flag = CONDITIONS_OF_EXPIRE.get(DataCommandParser.keyword(word));
            if (flag == null) {
                return RespRequestAction.error(
                        "ERR Unsupported option " + DataCommandParser.quoted(word, DataCommandParser.QUOTED));
            }
            flags |= flag;
        }
        if ((flags & KeyValueOperation.NX) != 0 && flags != KeyValueOperation.NX) {
            return RespRequestAction.error("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if ((flags & KeyValueOperation.IF_LATER) != 0 && (flags & KeyValueOperation.IF_EARLIER) != 0) {
            return RespRequestAction.error("ERR GT and LT options at the same time are not compatible");
        }
        return UNITS_OF_EXPIRE
                .getOrDefault(name, Unit.EX)
                .timed(name, words.get(1), Kind.EXPIRE, flags, words.subList(0, 1));
    }
}
