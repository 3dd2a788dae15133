package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.redis.RedisCodecException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Splits a line, as typed into telnet, into words. Quotes and escapes are those of Redis. */
final class InlineCommandParser {
    private static final String BLANKS = " \t\r\n";

    private final String line;
    private int at;

    private InlineCommandParser(String line) {
        this.line = line;
    }

    /** @throws RedisCodecException if a quote is not closed, or the decoder has replaced bytes */
    static List<byte[]> split(String text) {
        if (text.indexOf('\uFFFD') >= 0) {
            throw new RedisCodecException("inline request is not UTF-8; write other bytes as \"\\xff\"");
        }
        InlineCommandParser command = new InlineCommandParser(new String(text.getBytes(UTF_8), ISO_8859_1));
        List<byte[]> words = new ArrayList<>();
        for (; command.at < command.line.length(); command.at++) {
            if (!command.endsWord()) {
                words.add(command.word().getBytes(ISO_8859_1));
            }
        }
        return words;
    }

    private boolean endsWord() {
        return at == line.length() || BLANKS.indexOf(line.charAt(at)) >= 0;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (!endsWord()) {
            char next = line.charAt(at++);
            if (next == '"' || next == '\'') {
                quoted(next, word);
            } else {
                word.append(next);
            }
        }
        return word.toString();
    }

    private void quoted(char quote, StringBuilder word) {
        while (at < line.length() && line.charAt(at) != quote) {
            char next = line.charAt(at++);
            boolean escapes = next == '\\' && at < line.length() && (quote == '"' || line.charAt(at) == quote);
            word.append(escapes ? escaped() : next);
        }
        if (at++ == line.length() || !endsWord()) {
            throw new RedisCodecException("unbalanced quotes in request");
        }
    }

    private char escaped() {
        char next = line.charAt(at++);
        if (next == 'x'
                && at + 1 < line.length()
                && HexFormat.isHexDigit(line.charAt(at))
                && HexFormat.isHexDigit(line.charAt(at + 1))) {
            at += 2;
            return (char) HexFormat.fromHexDigits(line, at - 2, at);
        }
        int named = "nrtba".indexOf(next);
        return named < 0 ? next : "\n\r\t\b\007".charAt(named);
    }
}
