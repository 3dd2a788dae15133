package dev.earshot.cli.corpus;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code verify} says of one input, as in {@code refuted, 4 claims, false "agreement", open "validity"}. A claim that
 * the answer does not name holds.
 *
 * @param claims how many the author has stated; 0 if there is no report
 * @param refuted the claims that an executed run breaks
 * @param open the other claims that do not hold
 */
record Answer(Outcome outcome, int claims, List<String> refuted, List<String> open) {
    private static final Pattern TEXT = Pattern.compile("([a-z]+)(?:, (\\d+) claims?)?(?:, false(" + ClaimNames.PATTERN
            + "))?(?:, open(" + ClaimNames.PATTERN + "))?");

    /** The claims that can fail a command although the author has not stated them. */
    private static final Set<String> IMPLICIT_KINDS = Set.of("definedness", "assumption");

    /** An exception in inference leaves the claims open, and only a note with these words shows it. */
    private static final String FAULT = "please report it";

    /** How a verification has ended. */
    enum Outcome {
        PROVED,
        REFUTED,
        OPEN,
        REFUSED,
        /** An internal error, or a JVM that died. */
        CRASHED,
        /** Ended at a limit of CPU time, so a longer run may decide more. */
        CAPPED,
        /** The source needs an API that this release lacks. */
        UNCOMPILED;

        static Outcome ofExit(int code) {
            return switch (code) {
                case 0 -> PROVED;
                case 1 -> REFUTED;
                case 2 -> OPEN;
                case 3 -> REFUSED;
                default -> CRASHED;
            };
        }
    }

    Answer {
        refuted = refuted.stream().distinct().sorted().toList();
        open = open.stream().distinct().sorted().toList();
    }

    static Answer withoutReport(Outcome outcome) {
        return new Answer(outcome, 0, List.of(), List.of());
    }

    /** Reads the JSON report on one protocol. */
    static Answer of(JsonNode json) {
        JsonNode report = json.at("/reports/0");
        for (JsonNode note : report.path("notes")) {
            if (note.asText().contains(FAULT)) {
                return withoutReport(Outcome.CRASHED);
            }
        }
        List<String> refuted = new ArrayList<>();
        List<String> open = new ArrayList<>();
        for (JsonNode claim : report.path("account")) {
            String status = claim.path("status").asText();
            if (!status.equals("holds")) {
                (status.equals("refuted") ? refuted : open).add(nameOf(claim));
            }
        }
        for (JsonNode claim : report.path("claims")) {
            if (IMPLICIT_KINDS.contains(claim.path("kind").asText())
                    && !claim.at("/verdict/good").asBoolean()) {
                (claim.at("/verdict/outcome").asText().equals("refuted") ? refuted : open).add(nameOf(claim));
            }
        }
        return new Answer(
                Outcome.ofExit(json.path("exit").asInt(-1)),
                report.path("account").size(),
                refuted,
                open);
    }

    private static String nameOf(JsonNode claim) {
        return ClaimNames.plain(claim.path("name").asText());
    }

    static Answer parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no answer; one is: refuted, 4 claims, false \"agreement\", open \"validity\"");
        }
        return new Answer(
                Outcome.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2)),
                ClaimNames.parse(parts.group(3)),
                ClaimNames.parse(parts.group(4)));
    }

    /** Whether there are verdicts on claims. Of code that it refuses, {@code verify} proves nothing. */
    boolean hasVerdicts() {
        return claims > 0 && outcome != Outcome.REFUSED;
    }

    /** Whether this claim of the input is proved or reached. */
    boolean holds(String claim) {
        return hasVerdicts() && !refuted.contains(claim) && !open.contains(claim);
    }

    @Override
    public String toString() {
        return outcome.name().toLowerCase(Locale.ROOT)
                + (claims == 0 ? "" : ", " + claims + (claims == 1 ? " claim" : " claims"))
                + (refuted.isEmpty() ? "" : ", false " + ClaimNames.text(refuted))
                + (open.isEmpty() ? "" : ", open " + ClaimNames.text(open));
    }
}
