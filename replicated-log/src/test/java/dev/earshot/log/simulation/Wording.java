package dev.earshot.log.simulation;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Change;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Part;
import dev.earshot.log.message.Message;
import dev.earshot.log.message.Packet;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Writes packets for a trace, the same in each JVM. */
final class Wording {
    private Wording() {}

    static String of(List<Packet> packets) {
        return packets.stream()
                .map(packet -> packet.log() + "(commit " + packet.commit() + ", touched " + packet.touched() + ") "
                        + packet.messages().stream().map(Wording::of).collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }

    static String of(Batch batch) {
        return batch + batch.parts().stream().map(Wording::of).toList().toString();
    }

    private static String of(Message message) {
        if (message instanceof Message.Submit submit) {
            return "Submit[" + of(submit.chunk()) + "]";
        }
        if (message instanceof Message.Piece piece) {
            return "Piece[slot=" + piece.slot() + ", offset=" + piece.offset() + ", size=" + piece.size() + "]";
        }
        return message.toString();
    }

    private static String of(Part part) {
        if (!(part instanceof Chunk chunk)) {
            return part.toString();
        }
        return Integer.toHexString((short) chunk.session() & 0xffff) + "/" + chunk.number()
                + Arrays.stream(chunk.commands())
                        .map(command -> switch (chunk.kind()) {
                            case COMMAND -> " #" + Command.numberIn(command);
                            case CHANGE -> " " + Change.of(command);
                            case BARRIER -> " barrier";
                        })
                        .collect(Collectors.joining());
    }
}
