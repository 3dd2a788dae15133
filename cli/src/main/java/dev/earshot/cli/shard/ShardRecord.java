package dev.earshot.cli.shard;

import dev.earshot.cli.console.InputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A record of a shard file, read field by field. What does not fit is an {@link InputException} that names the line. */
public final class ShardRecord {
    private final String file;
    private final int version;
    private final int line;
    private final List<String> fields;
    private int next = 1;

    ShardRecord(String file, int version, int line, List<String> fields) {
        this.file = file;
        this.version = version;
        this.line = line;
        this.fields = fields;
    }

    /** What messages call its file. */
    String file() {
        return file;
    }

    /** The version of the format that its file has. */
    public int version() {
        return version;
    }

    /** The first field, which says what the others are. */
    public String kind() {
        return fields.get(0);
    }

    /** The next field. */
    public String text() {
        if (next == fields.size()) {
            throw unexpected();
        }
        return fields.get(next++);
    }

    /** The next field, a whole number. */
    public long number() {
        try {
            return Long.parseLong(text());
        } catch (NumberFormatException e) {
            throw unexpected();
        }
    }

    /** The next field, a whole number that is not negative. */
    public int count() {
        long number = number();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw unexpected();
        }
        return (int) number;
    }

    /** What {@link Builder#texts} wrote. */
    public List<String> texts() {
        List<String> texts = new ArrayList<>();
        for (int left = count(); left > 0; left--) {
            texts.add(text());
        }
        return texts;
    }

    /** What {@link Builder#optional} wrote. */
    public Optional<String> optional() {
        return texts().stream().findFirst();
    }

    /** What {@link Builder#counts} wrote. */
    public Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (int left = count(); left > 0; left--) {
            counts.put(text(), number());
        }
        return counts;
    }

    /** The error for a record that does not belong here. */
    public InputException unexpected() {
        return ShardFile.damaged(file, "line " + line + " is not a record of this shard");
    }

    List<String> all() {
        return fields;
    }

    /** The fields of a record that is being written. */
    public static final class Builder {
        private final List<String> fields = new ArrayList<>();

        /** Adds a field. */
        public Builder text(String text) {
            fields.add(text);
            return this;
        }

        /** Adds a field. */
        public Builder number(long number) {
            return text(Long.toString(number));
        }

        /** Adds their number, and each. */
        public Builder texts(List<String> texts) {
            number(texts.size());
            fields.addAll(texts);
            return this;
        }

        /** Adds a list of none or one. */
        public Builder optional(Optional<String> text) {
            return texts(text.stream().toList());
        }

        /** Adds their number, and the name and the count of each. */
        public Builder counts(Map<String, Long> counts) {
            number(counts.size());
            counts.forEach((name, count) -> text(name).number(count));
            return this;
        }

        /** The fields so far. */
        public List<String> build() {
            return List.copyOf(fields);
        }
    }
}
