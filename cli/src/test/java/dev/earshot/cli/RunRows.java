package dev.earshot.cli;

/** Lines of {@code runs.csv}. */
public final class RunRows {
    private RunRows() {}

    /** The header or a row up to {@code length_ns}. A row of 0.9.0 or before has nothing in the columns after that. */
    public static String withoutMeasures(String line) {
        return line.replaceFirst(",(measures|m1 [0-9]+;).*", "");
    }
}
