package dev.earshot.log.service.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.log.service.kv.Keyspace.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What each operation does to the keys, and what it replies. */
final class KeyValueInterpreter {
    /** The most that the replies of a transaction may take, because sessions store answers. */
    private static final int TRANSACTION_REPLY_BYTES = 2 << 20;

    private static final String UNDONE = "EXECABORT Transaction discarded because ";

    private final Keyspace keys;

    KeyValueInterpreter(Keyspace keys) {
        this.keys = keys;
    }

    /** Runs it. A time to live that it reports counts from the given time. */
    RespReply run(KeyValueOperation operation, long time) {
        return switch (operation.kind()) {
            case GET -> value(keys.get(operation.key(0)));
            case MGET ->
                RespReply.array(
                        operation.keys().map(key -> value(keys.get(key))).toList());
            case EXISTS ->
                RespReply.integer(
                        operation.keys().filter(key -> keys.get(key) != null).count());
            case DBSIZE -> RespReply.integer(keys.size());
            case TTL -> timeToLive(operation, time, 1000);
            case PTTL -> timeToLive(operation, time, 1);
            case STRLEN -> length(keys.get(operation.key(0)));
            case KEYS -> new KeyScan(keys, operation.key(0)).all();
            case SCAN ->
                new KeyScan(keys, operation.key(0))
                        .page(
                                operation.number(),
                                KeyValueOperation.integer(operation.arguments().get(1))
                                        .orElse(1));
            case WATCH -> RespReply.integer(keys.revision());
            case SET, SETIF -> set(operation);
            case DELIF -> flag(allows(operation, keys.get(operation.key(0))) && keys.remove(operation.key(0)) != null);
            case GETDEL -> value(keys.remove(operation.key(0)));
            case GETEX -> getAndExpire(operation);
            case EXPIRE -> flag(expire(operation));
            case PERSIST -> flag(persist(keys.get(operation.key(0))));
            case EXEC -> transaction(KeyValueFormat.operations(operation));
            case FLUSHALL -> {
                keys.clear();
                yield RespReply.OK;
            }
            case SKEW -> {
                keys.skew = Math.max(0, operation.number());
                yield RespReply.OK;
            }
            case MSET -> setAll(operation);
            case DEL -> delete(operation);
            case INCRBY -> add(operation.key(0), operation.number());
            case APPEND -> append(operation.key(0), operation.arguments().get(1));
        };
    }

    private RespReply transaction(List<KeyValueOperation> operations) {
        if (keys.hasChanged(operations.stream()
                .filter(it -> it.kind() == KeyValueOperation.Kind.WATCH)
                .toList())) {
            return RespReply.NIL_ARRAY;
        }
        List<RespReply> replies = new ArrayList<>();
        if (keys.atomically(() -> runWithinLimits(operations, replies))) {
            return RespReply.array(replies);
        }
        return RespReply.error(UNDONE
                + (keys.effort.isExhausted() ? "it would hold up the log" : "its replies exceed 2 MiB") + "; split it");
    }

    private boolean runWithinLimits(List<KeyValueOperation> operations, List<RespReply> replies) {
        long size = 0;
        for (KeyValueOperation operation : operations) {
            if (operation.kind() != KeyValueOperation.Kind.WATCH) {
                RespReply reply = run(operation, keys.now());
                replies.add(reply);
                size += reply.size();
                if (size > TRANSACTION_REPLY_BYTES || keys.effort.isExhausted()) {
                    return false;
                }
            }
        }
        return true;
    }

    private static RespReply flag(boolean isSet) {
        return RespReply.integer(isSet ? 1 : 0);
    }

    private static RespReply length(@Nullable Entry entry) {
        return RespReply.integer(entry == null ? 0 : entry.value().length);
    }

    private static RespReply value(@Nullable Entry entry) {
        return entry == null ? RespReply.NIL : RespReply.bulk(entry.value());
    }

    private RespReply timeToLive(KeyValueOperation operation, long time, int unit) {
        Entry entry = keys.get(operation.key(0));
        if (entry == null || entry.deadline() == Keyspace.NEVER) {
            return RespReply.integer(entry == null ? -2 : -1);
        }
        return RespReply.integer(
                operation.has(KeyValueOperation.AT)
                        ? Long.divideUnsigned(entry.deadline() - keys.skew + unit / 2, unit)
                        : (entry.deadline() - time + unit / 2) / unit);
    }

    private RespReply set(KeyValueOperation set) {
        String key = set.key(0);
        Entry old = keys.get(key);
        boolean allowed = allows(set, old);
        if (allowed && set.number() > 0) {
            putUntil(key, set.arguments().get(1), deadline(set));
        } else if (allowed) {
            keys.put(
                    key,
                    set.arguments().get(1),
                    old != null && set.has(KeyValueOperation.KEEP_TTL) ? old.deadline() : Keyspace.NEVER);
        }
        return set.has(KeyValueOperation.GET) ? value(old) : allowed ? RespReply.OK : RespReply.NIL;
    }

    private static boolean allows(KeyValueOperation write, @Nullable Entry old) {
        if (!write.has(KeyValueOperation.IF_EQUAL | KeyValueOperation.IF_UNEQUAL)) {
            return !write.has(old == null ? KeyValueOperation.XX : KeyValueOperation.NX);
        }
        byte[] expected = write.arguments().get(write.arguments().size() - 1);
        return write.has(KeyValueOperation.IF_EQUAL) == (old != null && Arrays.equals(old.value(), expected));
    }

    private long deadline(KeyValueOperation operation) {
        long origin = operation.has(KeyValueOperation.AT) ? keys.skew : keys.now();
        return origin + Math.min(operation.number(), Keyspace.NEVER - 1 - origin);
    }

    private void putUntil(String key, byte[] value, long deadline) {
        if (deadline > keys.now()) {
            keys.put(key, value, deadline);
        } else {
            keys.remove(key);
        }
    }

    private boolean expire(KeyValueOperation expire) {
        Entry old = keys.get(expire.key(0));
        long deadline = deadline(expire);
        if (old == null
                || expire.has(old.deadline() == Keyspace.NEVER ? KeyValueOperation.XX : KeyValueOperation.NX)
                || (expire.has(KeyValueOperation.IF_LATER) && deadline <= old.deadline())
                || (expire.has(KeyValueOperation.IF_EARLIER) && deadline >= old.deadline())) {
            return false;
        }
        putUntil(old.key(), old.value(), deadline);
        return true;
    }

    private boolean persist(@Nullable Entry entry) {
        if (entry == null || entry.deadline() == Keyspace.NEVER) {
            return false;
        }
        keys.put(entry.key(), entry.value(), Keyspace.NEVER);
        return true;
    }

    private RespReply getAndExpire(KeyValueOperation operation) {
        Entry old = keys.get(operation.key(0));
        if (operation.number() > 0) {
            expire(operation);
        } else {
            persist(old);
        }
        return value(old);
    }

    private RespReply setAll(KeyValueOperation pairs) {
        for (int i = 0; i < pairs.arguments().size(); i += 2) {
            keys.put(pairs.key(i), pairs.arguments().get(i + 1), Keyspace.NEVER);
        }
        return RespReply.OK;
    }

    private RespReply delete(KeyValueOperation operation) {
        long before = keys.size();
        operation.keys().forEach(keys::remove);
        return RespReply.integer(before - keys.size());
    }

    private RespReply add(String key, long increment) {
        Entry old = keys.get(key);
        OptionalLong value = old == null ? OptionalLong.of(0) : KeyValueOperation.integer(old.value());
        if (value.isEmpty()) {
            return RespReply.NO_INTEGER;
        }
        long sum = value.getAsLong() + increment;
        if ((sum < value.getAsLong()) != (increment < 0)) {
            return RespReply.error("ERR increment or decrement would overflow");
        }
        keys.put(key, Long.toString(sum).getBytes(ISO_8859_1), old == null ? Keyspace.NEVER : old.deadline());
        return RespReply.integer(sum);
    }

    private RespReply append(String key, byte[] tail) {
        Entry old = keys.get(key);
        byte[] head = old == null ? new byte[0] : old.value();
        int length = head.length + tail.length;
        if (length > KeyValueStore.VALUE_BYTES) {
            return RespReply.error("ERR string exceeds maximum allowed size (1 MiB)");
        }
        byte[] value = ByteBuffer.allocate(length).put(head).put(tail).array();
        keys.put(key, value, old == null ? Keyspace.NEVER : old.deadline());
        return RespReply.integer(length);
    }
}
