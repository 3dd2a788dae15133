package dev.earshot.specs.itf;

/** Lets a frozen trace of an earlier version pin what is written today. */
public final class FrozenTraces {
    private FrozenTraces() {}

    /** The trace with all that version 7 writes differently. */
    public static String inLatestVersion(String frozen) {
        return frozen.replaceFirst("( *)\"version\": 3,", "$0\n$1\"tagged\": true,")
                .replaceFirst("\"version\": [1-6],", "\"version\": 7,")
                .replace("{\"#tup\":[]}", "\"u_OF_UNIT\"");
    }
}
