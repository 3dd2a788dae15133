package dev.earshot.log.replay;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.codec.OutOfBandValueCodecs;
import dev.earshot.specs.PidSet;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The slot events of one start of a member, a line each. A line reaches the kernel before its step has any effect, so a
 * killed process loses no line that matters. Batches are written without their content.
 */
public final class EventFile implements SlotObserver, Closeable {
    private final OutputStream out;
    private final OutOfBandValueCodecs<LogBatch> codecs;

    /** Writes to a new file. */
    public EventFile(Path file, SlotProtocol protocol) throws IOException {
        out = Files.newOutputStream(file);
        codecs = protocol.codecs();
    }

    @Override
    public void started(String log, long slot, int n, int process, Object input) {
        List<?> values =
                input instanceof SlotPaxos.Input<?> both ? List.of(both.first(), both.later()) : List.of(input);
        write(values, "started", log, slot, process, n);
    }

    @Override
    public void resumed(String log, long slot, int process, int round) {
        write(List.of(), "resumed", log, slot, process, round);
    }

    @Override
    public void closed(String log, long slot, int process, int round, PidSet heard, @Nullable Object[] state) {
        List<LogBatch> values = new ArrayList<>();
        String fields = HexFormat.of().formatHex(codecs.writeState(state, values));
        write(values, "closed", log, slot, process, round, heard.bits(), fields);
    }

    @Override
    public void committed(String log, long slot, LogBatch value, boolean own) {
        write(List.of(value), "committed", log, slot, own);
    }

    private void write(List<?> batches, Object... words) {
        String line = Stream.concat(Stream.of(words), batches.stream())
                .map(Object::toString)
                .collect(Collectors.joining(" ", "", "\n"));
        try {
            out.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Tells the observer the events of a file, but for a last line that a kill has cut short. */
    public static void read(Path file, SlotProtocol protocol, SlotObserver to) throws IOException {
        OutOfBandValueCodecs<LogBatch> codecs = protocol.codecs();
        String text = Files.readString(file);
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            List<LogBatch> values = words.stream()
                    .filter(word -> word.contains("@"))
                    .map(EventFile::batch)
                    .toList();
            String log = words.get(1);
            long slot = Long.parseLong(words.get(2));
            if (words.get(0).equals("committed")) {
                to.committed(log, slot, values.get(0), Boolean.parseBoolean(words.get(3)));
                continue;
            }
            int process = Integer.parseInt(words.get(3));
            int number = Integer.parseInt(words.get(4));
            switch (words.get(0)) {
                case "started" ->
                    to.started(
                            log,
                            slot,
                            number,
                            process,
                            values.size() == 1 ? values.get(0) : new SlotPaxos.Input<>(values.get(0), values.get(1)));
                case "resumed" -> to.resumed(log, slot, process, number);
                case "closed" ->
                    to.closed(
                            log,
                            slot,
                            process,
                            number,
                            PidSet.ofBits(Long.parseLong(words.get(5))),
                            codecs.readState(HexFormat.of().parseHex(words.get(6)), values));
                default -> throw new IOException(file + " has the line '" + line + "'");
            }
        }
    }

    private static LogBatch batch(String name) {
        String[] parts = name.split("[@#]", -1);
        return new LogBatch(Long.parseLong(parts[1]), Long.parseUnsignedLong(parts[2], 16), parts[0], List.of());
    }
}
