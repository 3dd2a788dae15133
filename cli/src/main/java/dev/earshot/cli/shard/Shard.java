package dev.earshot.cli.shard;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** One of the parts of a study, {@code 0 <= index < count}. */
public record Shard(int index, int count) {
    static final int MAX_COUNT = 100_000;

    private static final Pattern FORM = Pattern.compile("(-?[0-9]{1,18})/([0-9]{1,18})");

    /** The first of this shard's runs, if this many are cut into consecutive ranges. */
    int first(int runs) {
        return (int) ((long) runs * index / count);
    }

    /** The run after its last one. */
    int end(int runs) {
        return (int) ((long) runs * (index + 1) / count);
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }

    /** Reads {@code I/K}. */
    static final class Converter implements ITypeConverter<Shard> {
        @Override
        public Shard convert(String text) {
            Matcher form = FORM.matcher(text);
            if (!form.matches()) {
                throw new TypeConversionException("'" + text + "' is not I/K, as in 0/8 for the first of 8 shards");
            }
            long index = Long.parseLong(form.group(1));
            long count = Long.parseLong(form.group(2));
            if (count < 1 || count > MAX_COUNT) {
                throw new TypeConversionException(text + " has " + count + " shards; a study has 1 to " + MAX_COUNT);
            } else if (index < 0 || index >= count) {
                throw new TypeConversionException("there is no shard " + text + ": shards count from 0, so they are 0/"
                        + count + " to " + (count - 1) + "/" + count);
            }
            return new Shard((int) index, (int) count);
        }
    }
}
