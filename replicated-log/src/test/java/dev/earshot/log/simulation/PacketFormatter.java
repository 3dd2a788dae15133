package dev.earshot.log.simulation;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Writes packets for a trace, the same in each JVM. */
final class PacketFormatter {
    private PacketFormatter() {}

    static String of(List<LogPacket> packets) {
        return packets.stream()
                .map(packet -> packet.log() + "(commit " + packet.commit() + ", touched " + packet.touched() + ") "
                        + packet.messages().stream().map(PacketFormatter::of).collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }

    static String of(LogBatch batch) {
        return batch + batch.parts().stream().map(PacketFormatter::of).toList().toString();
    }

    private static String of(LogMessage message) {
        if (message instanceof LogMessage.Submit submit) {
            return "Submit[" + of(submit.chunk()) + "]";
        }
        if (message instanceof LogMessage.Piece piece) {
            return "Piece[slot=" + piece.slot() + ", offset=" + piece.offset() + ", size=" + piece.size() + "]";
        }
        return message.toString();
    }

    private static String of(BatchItem part) {
        if (!(part instanceof RequestChunk chunk)) {
            return part.toString();
        }
        return Integer.toHexString((short) chunk.session() & 0xffff) + "/" + chunk.number()
                + Arrays.stream(chunk.commands())
                        .map(command -> switch (chunk.kind()) {
                            case COMMAND -> " #" + Command.numberIn(command);
                            case CHANGE -> " " + MembershipChange.of(command);
                            case BARRIER -> " barrier";
                        })
                        .collect(Collectors.joining());
    }
}
