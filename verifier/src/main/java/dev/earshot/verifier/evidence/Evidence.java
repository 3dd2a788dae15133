package dev.earshot.verifier.evidence;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.setup.ProofArchive;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.tla.Bounds;
import dev.earshot.verifier.tla.ExportPlan;
import dev.earshot.verifier.tla.TlaExport;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files for a paper's artifact: {@code README.md}, the folder {@code tla} and the folder {@code smt}.
 *
 * @param files the texts by their paths, with slashes
 * @param scripts how many SMT-LIB scripts they hold
 */
public record Evidence(Map<String, String> files, TlaExport tla, int scripts) {
    /** The path of the page that explains the others. */
    public static final String README = "README.md";

    private static final int LONGEST_NAME = 80;

    /** Copies the map. */
    public Evidence {
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** The evidence of the verification that gave this report, and filled this archive. */
    public static Evidence of(Protocol<?> protocol, Reader reader, Report report, ProofArchive archive) {
        Optional<RoundSystem> read = archive.system(report);
        List<HelperCall> calls = read.isPresent() ? reader.helperCalls(protocol) : List.of();
        TlaExport tla = read.map(system -> export(protocol, system, calls, report.claims()))
                .orElseGet(() -> TlaExport.refused("the verifier cannot read its code"));
        SmtFiles smt = new SmtFiles(archive.proofs());
        Map<String, String> files = new LinkedHashMap<>();
        files.put(README, new EvidencePage(report, tla, smt).text(sources(protocol, reader, read, calls)));
        tla.files().forEach((name, text) -> files.put("tla/" + name, text));
        smt.files().forEach((name, text) -> files.put("smt/" + name, text));
        return new Evidence(files, tla, smt.scripts());
    }

    /** The system in TLA+, with bounds that cover the runs of these verdicts. */
    public static TlaExport export(
            Protocol<?> protocol, RoundSystem system, List<HelperCall> calls, List<Report.ClaimReport> verdicts) {
        Set<String> exported = new HashSet<>(Set.of(Obligations.DEFINEDNESS));
        Stream.concat(system.claims().stream(), system.presence().stream()).forEach(it -> exported.add(it.name()));
        system.terminations().forEach(it -> exported.add(it.name()));
        Map<String, Bounds> runs = new LinkedHashMap<>();
        List<String> omissions = new ArrayList<>();
        for (Report.ClaimReport claim : verdicts) {
            Optional<Schedule> run = runOf(claim.verdict());
            if (!exported.contains(claim.name())) {
                boolean isPremise =
                        system.stated().contains(claim.name()) && !(claim.verdict() instanceof Verdict.Refuted);
                if (!isPremise) {
                    omissions.add(claim.name() + ": a module has no claim of the kind " + claim.kind());
                }
            } else if (run.filter(it -> it.rounds().stream().anyMatch(HeardOfSets::isObserved))
                    .isPresent()) {
                omissions.add(
                        "the run against " + claim.name() + ": it needs a forwarded decision, so TLC will not find it");
            } else {
                run.ifPresent(it -> runs.put(claim.name(), RunBounds.of(protocol, it)));
            }
        }
        boolean mayThrow = verdicts.stream()
                .anyMatch(it -> it.name().equals(Obligations.DEFINEDNESS)
                        && !it.verdict().isGood());
        return RunBounds.usual(protocol, runs.values())
                .or(() -> runs.values().stream().findFirst())
                .map(usual -> TlaExport.of(
                        system, calls, new ExportPlan(usual, runs, Obligations.DEFINEDNESS, mayThrow, omissions)))
                .orElseGet(() -> TlaExport.refused(
                        "no small group with small inputs meets its constraints and its conditions on inputs"));
    }

    private static Optional<Schedule> runOf(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted refuted) {
            return Optional.of(refuted.trace().schedule());
        }
        return verdict instanceof Verdict.Witnessed reached
                ? Optional.of(reached.trace().schedule())
                : Optional.empty();
    }

    /** The source files that have the class, a round, a claim or a helper method, as far as they are found. */
    private static List<Path> sources(
            Protocol<?> protocol, Reader reader, Optional<RoundSystem> system, List<HelperCall> calls) {
        List<CodePlace> places = new ArrayList<>();
        for (Class<?> type = protocol.type(); type != null && type != RoundProcess.class; type = type.getSuperclass()) {
            places.add(new CodePlace(type.getNestHost().getSimpleName() + ".java", 0, type.getPackageName()));
        }
        system.ifPresent(it -> it.rounds().forEach(round -> places.add(round.where())));
        system.ifPresent(it -> it.claims().forEach(claim -> places.add(claim.where())));
        calls.forEach(call -> places.add(call.where()));
        return places.stream()
                .map(it -> new CodePlace(it.file(), 0, it.packageName()))
                .distinct()
                .flatMap(place -> reader.sourceFile(protocol, place).stream())
                .distinct()
                .toList();
    }

    /** The letters and digits of a name, short enough for any file system. */
    public static String fileName(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9]+", "-");
        return plain.substring(0, Math.min(plain.length(), LONGEST_NAME));
    }

    /** The SHA-256 of the bytes, as {@code sha256sum} prints it. */
    public static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
