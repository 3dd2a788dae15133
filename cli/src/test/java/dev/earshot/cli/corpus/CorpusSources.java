package dev.earshot.cli.corpus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives other tests the sources of the corpus. */
public final class CorpusSources {
    private CorpusSources() {}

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
