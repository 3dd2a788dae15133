package dev.earshot.cli.log.resp;

import dev.earshot.cli.log.kv.Operation;
import dev.earshot.cli.log.kv.Operation.Kind;
import dev.earshot.cli.log.kv.Reply;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The syntax of the commands that can give a key a deadline. */
final class ExpiringCommands {
    private static final Map<String, Unit> UNITS =
            Map.of("ex", Unit.EX, "px", Unit.PX, "exat", Unit.EXAT, "pxat", Unit.PXAT);
    private static final Map<String, Unit> UNITS_OF_EXPIRE =
            Map.of("expire", Unit.EX, "pexpire", Unit.PX, "expireat", Unit.EXAT, "pexpireat", Unit.PXAT);
    private static final Map<String, Integer> CONDITIONS_OF_SET =
            Map.of("nx", Operation.NX, "xx", Operation.XX, "ifeq", Operation.IF_EQUAL, "ifne", Operation.IF_UNEQUAL);
    private static final Map<String, Integer> CONDITIONS_OF_EXPIRE =
            Map.of("nx", Operation.NX, "xx", Operation.XX, "gt", Operation.IF_LATER, "lt", Operation.IF_EARLIER);

    private enum Unit {
        EX(1000, 0),
        PX(1, 0),
        EXAT(1000, Operation.AT),
        PXAT(1, Operation.AT);

        final long millis;
        final int flag;

        Unit(long millis, int flag) {
            this.millis = millis;
            this.flag = flag;
        }

        /** The operation with this time, or an error. Only EXPIRE takes a time below 1. */
        Step timed(String command, byte[] time, Kind kind, int flags, List<byte[]> arguments) {
            OptionalLong given = Operation.integer(time);
            if (given.isEmpty()) {
                return Step.reply(Reply.NO_INTEGER);
            }
            long least = kind == Kind.EXPIRE ? Long.MIN_VALUE / millis : 1;
            long most = (Long.MAX_VALUE - (flag == 0 ? Clock.systemUTC().millis() : 0)) / millis;
            return given.getAsLong() < least || given.getAsLong() > most
                    ? Step.error("ERR invalid expire time in '" + command + "' command")
                    : new Step.Plain(new Operation(kind, flags | flag, given.getAsLong() * millis, arguments));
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
            String word = DataCommands.keyword(words.get(index));
            if (!option.isEmpty() && !option.equals(word)) {
                return 0;
            }
            option = word;
            unit = UNITS.get(word);
            timeAt = index + 1;
            return word.equals(withoutTime) ? 1 : unit != null && timeAt < words.size() ? 2 : 0;
        }
    }

    private ExpiringCommands() {}

    static Step set(List<byte[]> words) {
        List<byte[]> arguments = words.subList(0, 2);
        Expiry expiry = new Expiry();
        int condition = 0;
        int get = 0;
        for (int i = 2; i < words.size(); ) {
            String option = DataCommands.keyword(words.get(i));
            int asked = CONDITIONS_OF_SET.getOrDefault(option, 0);
            boolean compares = asked == Operation.IF_EQUAL || asked == Operation.IF_UNEQUAL;
            int taken = compares ? 2 : 1;
            if (option.equals("get")) {
                get = Operation.GET;
            } else if (asked != 0 && (condition == 0 || condition == asked) && i + taken <= words.size()) {
                condition = asked;
                arguments = compares ? List.of(words.get(0), words.get(1), words.get(i + 1)) : arguments;
            } else {
                taken = expiry.take(words, i, "keepttl");
            }
            if (taken == 0) {
                return Step.syntaxError();
            }
            i += taken;
        }
        Kind kind = arguments.size() == 2 ? Kind.SET : Kind.SETIF;
        int flags = condition | get | (expiry.option.equals("keepttl") ? Operation.KEEP_TTL : 0);
        return expiry.unit == null
                ? new Step.Plain(new Operation(kind, flags, 0, arguments))
                : expiry.unit.timed("set", words.get(expiry.timeAt), kind, flags, arguments);
    }

    static Step setFor(String name, List<byte[]> words) {
        Unit unit = name.equals("setex") ? Unit.EX : Unit.PX;
        return unit.timed(name, words.get(1), Kind.SET, 0, List.of(words.get(0), words.get(2)));
    }

    static Step get(List<byte[]> words) {
        List<byte[]> key = words.subList(0, 1);
        Expiry expiry = new Expiry();
        for (int i = 1; i < words.size(); ) {
            int taken = expiry.take(words, i, "persist");
            if (taken == 0) {
                return Step.syntaxError();
            }
            i += taken;
        }
        if (expiry.unit == null) {
            return new Step.Plain(new Operation(words.size() == 1 ? Kind.GET : Kind.GETEX, 0, 0, key));
        }
        Step step = expiry.unit.timed("getex", words.get(expiry.timeAt), Kind.GETEX, 0, key);
        // Redis looks for the key before it checks the time
        return step instanceof Step.Local error
                ? new Step.Mapped(
                        new Operation(Kind.EXISTS, 0, 0, key),
                        found -> found.number() == 0 ? Reply.NIL : error.reply().get())
                : step;
    }

    static Step expire(String name, List<byte[]> words) {
        int flags = 0;
        for (byte[] word : words.subList(2, words.size())) {
            Integer flag = CONDITIONS_OF_EXPIRE.get(DataCommands.keyword(word));
            if (flag == null) {
                return Step.error("ERR Unsupported option " + DataCommands.quoted(word, DataCommands.QUOTED));
            }
            flags |= flag;
        }
        if ((flags & Operation.NX) != 0 && flags != Operation.NX) {
            return Step.error("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if ((flags & Operation.IF_LATER) != 0 && (flags & Operation.IF_EARLIER) != 0) {
            return Step.error("ERR GT and LT options at the same time are not compatible");
        }
        return UNITS_OF_EXPIRE
                .getOrDefault(name, Unit.EX)
                .timed(name, words.get(1), Kind.EXPIRE, flags, words.subList(0, 1));
    }
}
