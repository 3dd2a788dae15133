package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.logic.transition.CodePlace;

/**
 * A line of the author's code.
 *
 * @param className the class that contains it, {@link Class#getName}
 * @param file the file's name without folders, or an empty string if the class was compiled without it
 * @param line counted from 1; 0 or less if unknown
 */
public record Place(String className, String file, int line) {
    /** The place of a stack frame. */
    public static Place of(StackTraceElement frame) {
        return new Place(
                frame.getClassName(), frame.getFileName() == null ? "" : frame.getFileName(), frame.getLineNumber());
    }

    /**
     * A place in the code of the protocol with this class.
     *
     * @hidden
     */
    @Internal
    public static Place of(String className, CodePlace where) {
        String home = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (where.packageName() == null || where.packageName().equals(home)) {
            return new Place(className, where.file(), where.line());
        }
        // code of another package: a base class, a helper, or a claim of the library
        String type = where.file().replaceFirst("\\.[^.]*$", "");
        return new Place(
                where.packageName().isEmpty() ? type : where.packageName() + "." + type, where.file(), where.line());
    }

    /** As in {@code LastVoting.java:31}. */
    @Override
    public String toString() {
        return line > 0 ? file + ":" + line : file.isEmpty() ? className : file;
    }
}
