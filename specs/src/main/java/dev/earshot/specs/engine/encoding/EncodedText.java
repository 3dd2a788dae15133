package dev.earshot.specs.engine.encoding;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.mozilla.universalchardet.UnicodeBOMInputStream;
import org.mozilla.universalchardet.UniversalDetector;

/** Bytes with their encoding: UTF-8 if they are valid in it, and otherwise the one that juniversalchardet finds. */
public final class EncodedText {
    /** Bytes that can be read more than once. */
    public interface Source {
        /** The bytes from their start. The caller closes the stream. */
        InputStream open() throws IOException;
    }

    private static final String WESTERN = "windows-1252";

    private final Source bytes;
    private final Charset charset;

    private EncodedText(Source bytes, Charset charset) {
        this.bytes = bytes;
        this.charset = charset;
    }

    /** Finds the encoding, and keeps none of the bytes in memory. */
    public static EncodedText of(Source bytes) throws IOException {
        // the detector takes UTF-8 whose only special character is § or ö for Thai, so it sees no valid UTF-8
        try (Reader strict = new InputStreamReader(bytes.open(), StandardCharsets.UTF_8.newDecoder())) {
            strict.transferTo(Writer.nullWriter());
            return new EncodedText(bytes, StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            try (InputStream in = bytes.open()) {
                String name = UniversalDetector.detectCharset(in);
                return new EncodedText(
                        bytes, Charset.forName(name != null && Charset.isSupported(name) ? name : WESTERN));
            }
        }
    }

    /** For a format that is defined in Unicode or Windows-1252, whatever other code page the bytes resemble. */
    public EncodedText inWesternCodePage() {
        return charset.name().startsWith("UTF-") ? this : new EncodedText(bytes, Charset.forName(WESTERN));
    }

    /** The whole text of these bytes, without a byte order mark. */
    public static String decode(byte[] bytes) throws IOException {
        return of(() -> new ByteArrayInputStream(bytes)).whole();
    }

    /** The text from its start, without a byte order mark. The caller closes the reader. */
    public Reader reader() throws IOException {
        return new InputStreamReader(new UnicodeBOMInputStream(bytes.open()), charset);
    }

    /** The whole text, without a byte order mark. */
    public String whole() throws IOException {
        try (Reader reader = reader()) {
            StringWriter all = new StringWriter();
            reader.transferTo(all);
            return all.toString();
        }
    }
}
