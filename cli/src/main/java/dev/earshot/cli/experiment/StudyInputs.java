package dev.earshot.cli.experiment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a study as they were when it began. Their copies keep their places relative to the working directory, since
 * the seeds of a setting depend on how it names its files.
 */
@NullMarked
final class StudyInputs {
    /** Of all files together, which are held in memory while the study runs. */
    static final int MAX_BYTES = 50_000_000;

    private final Path directory;
    private final Map<Path, byte[]> contents = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();
    /** All files that the study reads, copied or not. */
    private final List<Path> read = new ArrayList<>();

    private long bytes;

    StudyInputs(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /** Reads a file, unless it is a pipe, too large, or on another drive. */
    void add(Path file) {
        addAs(file, file);
    }

    /** The same, for a copy that is to have another place. */
    void addAs(Path file, Path place) {
        addUncopied(file);
        Path path = absolute(place);
        try {
            if (contents.containsKey(path)) {
                return;
            } else if (isOnThisDrive(path) && Files.isRegularFile(file) && bytes + Files.size(file) <= MAX_BYTES) {
                add(path, Files.readAllBytes(file));
                return;
            }
        } catch (IOException e) {
            // it was read a moment ago, and the study can do without its copy
        }
        missing.add(relative(path));
    }

    /** Notes a file that the study reads, and that gets no copy. */
    void addUncopied(Path file) {
        read.add(file);
    }

    /** Takes this for the content of a file. */
    void add(Path file, byte[] content) {
        contents.put(absolute(file), content);
        bytes += content.length;
    }

    /** Whether the study has read this very file, by whatever path. */
    boolean contains(Path file) throws IOException {
        for (Path input : read) {
            if (Files.exists(input) && Files.isSameFile(input, file)) {
                return true;
            }
        }
        return false;
    }

    /** The files that could not be read, by their paths from the working directory. */
    List<String> missing() {
        return missing;
    }

    private Path absolute(Path file) {
        return directory.resolve(file).normalize();
    }

    private boolean isOnThisDrive(Path path) {
        return directory.getRoot().equals(path.getRoot());
    }

    /** The path of a file from the working directory. */
    String relative(Path file) {
        Path path = absolute(file);
        return isOnThisDrive(path) ? portable(directory.relativize(path)) : path.toString();
    }

    static String portable(Path relative) {
        return relative.toString().replace(relative.getFileSystem().getSeparator(), "/");
    }

    /** The place of the working directory among the copies; empty if it is their top. */
    String workingDirectory() {
        return portable(top().relativize(directory));
    }

    /** The nearest folder that has the working directory and all files. */
    private Path top() {
        Path top = directory;
        for (Path file : contents.keySet()) {
            while (isOnThisDrive(file) && !file.startsWith(top)) {
                top = top.resolve("..").normalize();
            }
        }
        return top;
    }

    /** The content of each file, by the place of its copy. */
    Map<String, byte[]> byPlace() {
        Path top = top();
        Map<String, byte[]> byPlace = new LinkedHashMap<>();
        contents.forEach((file, content) -> byPlace.put(portable(top.relativize(file)), content));
        return byPlace;
    }
}
