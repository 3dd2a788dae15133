package dev.earshot.verifier.logic.transition;

/**
 * A line of the author's source.
 *
 * @param file the name of the source file
 * @param line counted from 1; 0 where the class file does not tell
 * @param packageName the package of the file; empty for the unnamed package, null if it is not known
 */
public record CodePlace(String file, int line, String packageName) {
    /** A place in a package that is not known. */
    public CodePlace(String file, int line) {
        this(file, line, null);
    }

    /** As in {@code LastVoting.java:31}. */
    @Override
    public String toString() {
        return line > 0 ? file + ":" + line : file;
    }
}
