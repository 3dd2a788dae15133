package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.store.KeptText;
import dev.earshot.verifier.store.ProverCode;
import dev.earshot.verifier.store.ReportInputs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports of earlier verifications in a folder, a file for each. Only fully successful reports are stored, so failed
 * claims are tried again.
 *
 * <p>The name of a file is a hash of the question: the algorithm, its parameters, what was asked, the class files of
 * Earshot, and the versions of the solver and the virtual machine. Its first line has the {@link ReportInputs} of the
 * verification, and the report counts only while these are unchanged.
 *
 * @hidden
 */
@Internal
public final class ReportStore {
    private static final String FORMAT = "earshot-report/2";

    private static final String UNCHANGED =
            "all of this is from an earlier verification: neither the algorithm nor Earshot has changed since";

    private final Path folder;
    private final Optional<String> prover = ProverCode.fingerprint();

    private ReportStore(Path folder) {
        this.folder = folder;
    }

    /** Reports are kept in the folder, which is made when it is needed. */
    public static ReportStore in(Path folder) {
        return new ReportStore(folder);
    }

    /**
     * The stored report of an identical verification, if there is one. Its obligations are marked as cached, and a note
     * says so.
     *
     * @param type the class of the processes
     * @param parameters the values with which it is made
     * @param claims the claims that are asked for; none for all
     */
    public Optional<Report> find(Class<?> type, Map<String, Integer> parameters, Options options, Set<String> claims) {
        long start = System.nanoTime();
        return place(type, parameters, options, claims).flatMap(KeptText::read).flatMap(text -> {
            Protocol<?> protocol = Protocol.of(type, parameters);
            int end = text.indexOf('\n');
            if (end < 0 || !ReportInputs.areUnchanged(text.substring(0, end), protocol)) {
                return Optional.empty();
            }
            return new StoredReport(type)
                    .read(text.substring(end + 1))
                    .map(report -> remembered(report, protocol.origin(), Duration.ofNanos(System.nanoTime() - start)));
        });
    }

    /** Stores a report if it is fully successful and no solver check timed out. */
    public void keep(
            Class<?> type, Map<String, Integer> parameters, Options options, Set<String> claims, Report report) {
        if (report.exitCode() == 0
                && report.stoppedByClock() == 0
                && report.secondOpinion().isEmpty()) {
            place(type, parameters, options, claims)
                    .ifPresent(place -> KeptText.keep(
                            place,
                            ReportInputs.of(Protocol.of(type, parameters)) + "\n"
                                    + new StoredReport(type).write(report)));
        }
    }

    private Optional<Path> place(Class<?> type, Map<String, Integer> parameters, Options options, Set<String> claims) {
        return prover.map(code -> folder.resolve(KeptText.hash(String.join(
                "\n",
                FORMAT,
                code,
                System.getProperty("java.vm.vendor") + " " + System.getProperty("java.vm.version"),
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                type.getName() + " " + type.desiredAssertionStatus(),
                CodeIdentity.of(type),
                new TreeMap<>(parameters).toString(),
                options.toString(),
                // a name may have any sign in it
                new TreeSet<>(claims).stream().map(KeptText::hash).toList().toString()))));
    }

    private static Report remembered(Report report, String origin, Duration time) {
        // the same class files may be in another place today
        Map<String, String> environment = new LinkedHashMap<>(report.environment());
        environment.put("origin", origin);
        List<String> notes = new ArrayList<>(report.notes());
        notes.add(UNCHANGED);
        return new Report(
                report.protocol(),
                report.className(),
                report.rounds(),
                report.relations(),
                report.refusals(),
                report.claims().stream().map(ReportStore::remembered).toList(),
                notes,
                report.validation(),
                report.explored(),
                report.stoppedByClock(),
                environment,
                report.secondOpinion(),
                time);
    }

    private static ClaimReport remembered(ClaimReport claim) {
        List<ObligationReport> obligations = claim.obligations().stream()
                .map(it -> new ObligationReport(it.name(), it.where(), it.verdict(), it.effort(), Duration.ZERO, true))
                .toList();
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), claim.verdict(), claim.scope(), obligations);
    }
}
