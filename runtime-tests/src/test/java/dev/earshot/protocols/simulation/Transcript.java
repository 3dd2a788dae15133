package dev.earshot.protocols.simulation;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** What happens in a run, one line an event. A run without a reader pays nothing for it. */
final class Transcript {
    private final VirtualEventQueue agenda;
    private final Consumer<String> reader;
    private final CRC32C bytes = new CRC32C();

    /** @param reader null for none */
    Transcript(VirtualEventQueue agenda, Consumer<String> reader) {
        this.agenda = agenda;
        this.reader = reader;
    }

    void say(Supplier<String> line) {
        if (reader != null) {
            reader.accept(String.format(Locale.ROOT, "%12.6f  %s", agenda.now() / 1e9, line.get()));
        }
    }

    /** Takes note of bytes that are sent or written. */
    void digest(byte[] more) {
        if (reader != null) {
            bytes.update(more);
        }
    }

    void end() {
        say(() -> "checksum of all frames and writes: " + Long.toHexString(bytes.getValue()));
    }

    static String duration(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
