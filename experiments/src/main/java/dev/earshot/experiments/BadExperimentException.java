package dev.earshot.experiments;

import java.util.List;

/** Thrown if an experiment cannot be run as written; lists all its problems. */
public class BadExperimentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    /** With these problems, one or more, each with its place. */
    public BadExperimentException(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    /** What is wrong, in the order of the file. */
    public List<String> problems() {
        return problems;
    }
}
