package dev.earshot.cli.corpus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives other tests the sources of the corpus. */
public final class CorpusSources {
    private CorpusSources() {}

    /**
     * An input.
     *
     * @param protocol the argument of {@code verify}
     * @param files what must be compiled; nothing for an algorithm of the catalogue
     * @param parameters as in {@code f=1}
     */
    public record Input(String name, String protocol, List<Path> files, List<String> parameters, boolean isRefuted) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The inputs that the heavy tests verify. */
    public static List<Input> scheduled() throws IOException {
        return inputs(CorpusTable.read(CorpusTable.FILE).scheduled());
    }

    /** The inputs of this path or class name, or else the scheduled inputs of this folder. */
    public static List<Input> named(String name) throws IOException {
        return inputs(CorpusTable.read(CorpusTable.FILE).named(name));
    }

    private static List<Input> inputs(List<CorpusRow> rows) throws IOException {
        List<Input> inputs = new ArrayList<>();
        for (CorpusRow row : rows) {
            InputSource source = InputSource.of(row);
            inputs.add(new Input(
                    row.input(),
                    source.protocol(),
                    source.files(),
                    row.parameters(),
                    row.cells().get(CorpusRow.TODAY).startsWith("refuted")));
        }
        return inputs;
    }

    /** The files of the inputs that have this value in the table's column {@code origin}, by the name of the class. */
    public static SortedMap<String, Path> ofOrigin(String origin) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        for (CorpusRow row : CorpusTable.read(CorpusTable.FILE).rows()) {
            if (row.cells().get("origin").equals(origin)) {
                files.put(row.simpleName(), InputSource.of(row).files().get(0));
            }
        }
        return files;
    }
}
