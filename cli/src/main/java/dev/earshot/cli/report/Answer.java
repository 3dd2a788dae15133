package dev.earshot.cli.report;

import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a command found, for a person and for a program.
 *
 * @param exit how it ends
 * @param text what a person reads, without the summary; lines end in a newline
 * @param data the same as data: maps with string keys, lists, strings, numbers, booleans and null
 * @param summary the figures of the last line; values are numbers, booleans or words without blanks
 */
public record Answer(Exit exit, String text, Map<String, Object> data, Map<String, Object> summary) {
    /** Copies the maps in their order. */
    public Answer {
        data = Collections.unmodifiableMap(new LinkedHashMap<>(data));
        summary = Collections.unmodifiableMap(new LinkedHashMap<>(summary));
    }

    /**
     * This answer with the account of the claims, which decides how it ends. Its own exit goes into the account as the
     * result of the question besides the claims.
     *
     * @param lines what a person should know of the account
     */
    public Answer accounted(ClaimStatusTable account, String lines) {
        account.besides(
                switch (exit) {
                    case HOLDS -> ClaimStatus.HOLDS;
                    case REFUTED -> ClaimStatus.REFUTED;
                    case UNDECIDED -> ClaimStatus.UNDECIDED;
                    case BAD_INPUT -> ClaimStatus.REFUSED;
                    case INTERNAL_ERROR -> throw new AssertionError("an internal error is no answer");
                });
        Map<String, Object> all = new LinkedHashMap<>(data);
        all.put(
                "account",
                account.entries().stream().map(ClaimStatusTable.Entry::data).toList());
        if (account.claimsNothing()) {
            all.put("nothingClaimed", lines.strip());
        }
        return new Answer(Exit.of(account), text + lines, all, summary);
    }
}
