package dev.earshot.specs.engine.encoding;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Reads bytes as UTF-8, or as UTF-16 if they begin with its byte order mark. No other encoding is guessed. */
public final class EncodedText {
    /** What a {@link #reader} gives for bytes that are no character. Unicode keeps it free for such uses. */
    public static final char MALFORMED = '\uFFFF';

    private EncodedText() {}

    /** The text without its byte order mark. The caller closes the reader, and refuses {@link #MALFORMED}. */
    public static Reader reader(InputStream bytes) throws IOException {
        InputStream in = new BufferedInputStream(bytes);
        in.mark(3);
        String head = HexFormat.of().formatHex(in.readNBytes(3));
        if (!head.equals("efbbbf")) {
            in.reset();
        }
        Charset charset =
                head.startsWith("feff") || head.startsWith("fffe") ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        return new InputStreamReader(
                in,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(MALFORMED)));
    }

    /**
     * The whole text.
     *
     * @throws IOException if the bytes are in another encoding; the message names the line
     */
    public static String decode(byte[] bytes) throws IOException {
        String text = whole(bytes);
        int malformed = text.indexOf(MALFORMED);
        if (malformed >= 0) {
            throw new IOException(
                    refusal(text.substring(0, malformed + 1).lines().count()));
        }
        return text;
    }

    /** The text with U+FFFD for bytes that are no character. It is for searching and quoting, and never for values. */
    public static String legible(byte[] bytes) throws IOException {
        return whole(bytes).replace(MALFORMED, '\uFFFD');
    }

    /** What to say about malformed bytes in this line, counted from 1. */
    public static String refusal(long line) {
        return "line " + line + " is not in UTF-8; save the file as UTF-8, which a spreadsheet calls \"CSV UTF-8\"";
    }

    private static String whole(byte[] bytes) throws IOException {
        try (Reader reader = reader(new ByteArrayInputStream(bytes))) {
            StringWriter all = new StringWriter();
            reader.transferTo(all);
            return all.toString();
        }
    }
}
