package dev.earshot.verifier;

import dev.earshot.specs.account.Account;
import dev.earshot.specs.account.Wording;
import dev.earshot.specs.api.Attachment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a verification knows besides the components of its {@link Report}.
 *
 * @param stated the claims that the author wrote
 * @param asked the selected claims; empty for all
 * @param rounds by claim, the rounds that it is limited to
 * @param nothingClaimed what to tell an author who claims nothing
 */
@NullMarked
record ReportDetails(
        List<Account.Entry> stated,
        Set<String> asked,
        Map<String, String> rounds,
        String nothingClaimed,
        Optional<Inferred> inferred,
        List<Liveness> liveness) {
    static ReportDetails of(
            Protocol<?> protocol, Set<String> asked, Optional<Inferred> inferred, List<Liveness> liveness) {
        List<Account.Entry> stated = Account.of(protocol.spec()).entries();
        Map<String, String> rounds =
                new HashMap<>(inferred.map(Inferred::rounds).orElse(Map.of()));
        stated.forEach(claim -> rounds.put(claim.name(), Wording.rounds(protocol.spec(), claim.name())));
        String nothingClaimed = stated.isEmpty() ? Wording.nothingClaimed(protocol) : "";
        return new ReportDetails(stated, Set.copyOf(asked), rounds, nothingClaimed, inferred, List.copyOf(liveness));
    }

    /** Empty for a report that a program has put together. */
    static Optional<ReportDetails> of(Report report) {
        return Attachment.of(report.claims(), ReportDetails.class);
    }

    /** The claims for a report with these details. */
    List<ClaimReport> attachTo(List<ClaimReport> claims) {
        return Attachment.attach(claims, this);
    }
}
