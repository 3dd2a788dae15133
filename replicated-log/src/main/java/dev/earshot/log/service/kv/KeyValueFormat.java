package dev.earshot.log.service.kv;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of the store's commands and answers; see docs/formats/key-value.md. */
public final class KeyValueFormat {
    private static final short MAGIC = 'K' << 8 | 'V';
    private static final byte VERSION = 2;
    private static final int HEADER = 3;
    private static final int OPERATION = 14;
    private static final KeyValueOperation.Kind[] KINDS = KeyValueOperation.Kind.values();

    private KeyValueFormat() {}

    /** A command that runs the operations in order, in the oldest version that has them. Without any, it only moves the log's time. */
    public static byte[] command(List<KeyValueOperation> operations) {
        int version = 1;
        for (KeyValueOperation operation : operations) {
            version = Math.max(version, operation.version());
        }
        return encode(HEADER, operations)
                .putShort(0, MAGIC)
                .put(HEADER - 1, (byte) version)
                .array();
    }

    /** One operation that runs all of these or none. Each WATCH among them is a condition, with its revision. */
    public static KeyValueOperation transaction(List<KeyValueOperation> operations) {
        return new KeyValueOperation(
                KeyValueOperation.Kind.EXEC, 0, 0, List.of(encode(0, operations).array()));
    }

    /** The command with each time to live so many milliseconds longer. Dates and unknown bytes stay as they are. */
    static byte[] prolonged(byte[] command, long millis) {
        boolean isKnown = command.length > HEADER && command[HEADER - 1] >= 1 && command[HEADER - 1] <= VERSION;
        List<KeyValueOperation> operations = isKnown ? operations(command) : List.of();
        return operations.isEmpty() ? command : command(prolonged(operations, millis));
    }

    private static List<KeyValueOperation> prolonged(List<KeyValueOperation> operations, long millis) {
        return operations.stream()
                .map(it -> switch (it.kind()) {
                    case EXEC -> transaction(prolonged(operations(it), millis));
                    case SET, SETIF, GETEX, EXPIRE ->
                        it.number() <= 0 || it.has(KeyValueOperation.AT)
                                ? it
                                : new KeyValueOperation(
                                        it.kind(),
                                        it.flags(),
                                        Math.min(it.number(), Long.MAX_VALUE - millis) + millis,
                                        it.arguments());
                    default -> it;
                })
                .toList();
    }

    private static ByteBuffer encode(int offset, List<KeyValueOperation> operations) {
        int size = offset;
        for (KeyValueOperation operation : operations) {
            size += OPERATION;
            for (byte[] argument : operation.arguments()) {
                size += Integer.BYTES + argument.length;
            }
        }
        ByteBuffer out = ByteBuffer.allocate(size).position(offset);
        for (KeyValueOperation operation : operations) {
            out.put((byte) operation.kind().ordinal()).put((byte) operation.flags());
            out.putLong(operation.number()).putInt(operation.arguments().size());
            operation
                    .arguments()
                    .forEach(argument -> out.putInt(argument.length).put(argument));
        }
        return out;
    }

    /**
     * The operations of a command. There are none in other bytes, which any client of the log can append.
     *
     * @throws IllegalStateException if the version is a later one: skipping it would make this member differ
     */
    static List<KeyValueOperation> operations(byte[] command) {
        ByteBuffer in = ByteBuffer.wrap(command);
        if (command.length < HEADER || in.getShort() != MAGIC) {
            return List.of();
        }
        int version = in.get();
        requireKnown("command", version);
        return decode(in, version);
    }

    /** The operations of a transaction. There are none if it is malformed or holds what cannot be undone. */
    static List<KeyValueOperation> operations(KeyValueOperation transaction) {
        List<KeyValueOperation> all =
                decode(ByteBuffer.wrap(transaction.arguments().get(0)), VERSION);
        return all.stream()
                        .anyMatch(it ->
                                it.kind() == KeyValueOperation.Kind.EXEC || it.kind() == KeyValueOperation.Kind.SKEW)
                ? List.of()
                : all;
    }

    private static List<KeyValueOperation> decode(ByteBuffer in, int version) {
        List<KeyValueOperation> operations = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                int code = Byte.toUnsignedInt(in.get());
                int flags = version == 1 ? in.get() & KeyValueOperation.FLAGS_OF_VERSION_1 : in.get();
                long number = in.getLong();
                List<byte[]> arguments = new ArrayList<>();
                for (int count = in.getInt(); count > 0; count--) {
                    arguments.add(bytes(in));
                }
                if (code >= KINDS.length || !KINDS[code].takes(arguments.size())) {
                    return List.of();
                }
                KeyValueOperation operation = new KeyValueOperation(KINDS[code], flags, number, arguments);
                if (operation.version() > version) {
                    return List.of();
                }
                operations.add(operation);
            }
            return operations;
        } catch (BufferUnderflowException e) {
            return List.of();
        }
    }

    static void requireKnown(String what, int version) {
        if (version < 1 || version > VERSION) {
            throw new IllegalStateException("a " + what + " of the key-value store has version " + version
                    + ", and this Earshot reads versions 1 to " + VERSION + "; upgrade this member");
        }
    }

    static byte[] answer(List<RespReply> replies) {
        long size = 0;
        for (RespReply reply : replies) {
            size += Integer.BYTES + reply.size();
        }
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(size));
        for (RespReply reply : replies) {
            out.putInt((int) reply.size());
            reply.parts().forEach(out::put);
        }
        return out.array();
    }

    /** The replies to the operations that ran, which are the first ones of the command. */
    public static List<RespReply> replies(byte[] answer) {
        List<RespReply> replies = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(answer); in.hasRemaining(); ) {
            replies.add(RespReply.of(bytes(in)));
        }
        return replies;
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
