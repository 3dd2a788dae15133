package dev.earshot.cli.console;

import org.jspecify.annotations.NullMarked;

/** Where an internal error is reported, and with what. */
@NullMarked
public final class BugReport {
    /** The lines that end the message of an internal error. */
    public static final String ADVICE = """
            to report it, open an issue in Earshot's repository with the form "Bug report" (.github/ISSUE_TEMPLATE/bug.yml)
            attach this output, that of earshot --version, and the sources and files that the command read, without keys or passwords
            """;

    private BugReport() {}
}
