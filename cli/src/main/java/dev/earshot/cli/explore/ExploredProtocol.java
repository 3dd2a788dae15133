package dev.earshot.cli.explore;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.report.Page;
import dev.earshot.verifier.report.TestSuite;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The result for one protocol. */
sealed interface ExploredProtocol permits ExploredRuns, CheckedInduction, FairRuns, RepeatedGoodRounds {
    Protocol<?> protocol();

    ExplorationOptions options();

    /** Records what was found of each claim. */
    void record(ClaimStatusTable account);

    /** What became of the claims of the author. */
    default ClaimStatusTable account() {
        ClaimStatusTable account = ClaimStatusTable.of(protocol().spec());
        account.select(options().claims());
        if (options().claims().contains(Violation.DEFINEDNESS)) {
            account.allowNoClaims();
        }
        account.leaveToVerifier();
        record(account);
        return account;
    }

    /** How a command ends that asked only this. */
    default Exit exit() {
        return Exit.of(account());
    }

    /** The line that says that there was no claim to check, if so. */
    default Optional<String> nothingClaimed() {
        return account().outcome() == OverallOutcome.NOTHING_CLAIMED
                ? Optional.of(ClaimMessages.nothingClaimed(protocol()))
                : Optional.empty();
    }

    /** The name of a claim, with the rounds that it is limited to. */
    default String limited(String claim) {
        String rounds = ClaimMessages.rounds(protocol().spec(), claim);
        return rounds.isEmpty() ? claim : claim + ", only " + rounds;
    }

    /** For a person; ends in a newline. */
    String text();

    /** The text without the details of the search. */
    default String brief(int tableWidth) {
        return text();
    }

    /** For a program. */
    Map<String, Object> data();

    /** What is counted, to be added up over protocols. */
    Map<String, Long> figures();

    /** The same as tests, for a build server. */
    TestSuite tests();

    /** Adds it to a page. */
    void show(Page page);

    /** What was done to which protocol, and how long it took. */
    static String headline(String strength, Protocol<?> protocol, Duration time) {
        return strength + "   " + protocol.name() + Words.parameters(protocol) + "   "
                + String.format(Locale.ROOT, "%.2f s", time.toNanos() / 1e9)
                + ", " + AnswerFormat.classes(protocol.identity(), protocol.origin());
    }
}
