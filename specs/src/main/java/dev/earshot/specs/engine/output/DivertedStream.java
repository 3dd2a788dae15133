package dev.earshot.specs.engine.output;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A standard stream that gives some of its text to another receiver. The rest reaches the original, which encodes it. */
final class DivertedStream extends PrintStream {
    private final PrintStream original;
    private final Supplier<@Nullable Consumer<String>> diversion;

    /** The diversion gives the receiver of what this thread writes now, or null for the original. */
    DivertedStream(PrintStream original, Supplier<@Nullable Consumer<String>> diversion) {
        super(original, false, Charset.defaultCharset());
        this.original = original;
        this.diversion = diversion;
    }

    @Override
    public void print(@Nullable String text) {
        Consumer<String> receiver = diversion.get();
        if (receiver == null) {
            original.print(text);
        } else {
            receiver.accept(String.valueOf(text));
        }
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }

    @Override
    public void print(char character) {
        print(String.valueOf(character));
    }

    @Override
    public void print(char[] characters) {
        print(String.valueOf(characters));
    }

    @Override
    public void println(@Nullable String text) {
        print(text + System.lineSeparator());
    }

    @Override
    public void println(@Nullable Object value) {
        println(String.valueOf(value));
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        Consumer<String> receiver = diversion.get();
        if (receiver == null) {
            original.write(bytes, offset, length);
        } else {
            receiver.accept(new String(bytes, offset, length, Charset.defaultCharset()));
        }
    }
}
