package library;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.reduction.Tier;
import dev.earshot.verifier.smt.Effort;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/** A program that proves with one tier, and takes advice before the report. It returns a line for each result. */
public final class Advised implements Callable<List<String>>, Progress {
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Override
    public void at(int done, int total, String task) {}

    @Override
    public void advised(Report.ClaimReport claim) {
        lines.add("advised " + describe(claim));
    }

    @Override
    public List<String> call() {
        Report report = new Verifier(only(Tier.SIDES), this, Reader.create(), ProofStore.inMemory())
                .verify(Protocol.of(Levels.class, Map.of("f", 1)));
        report.claims().forEach(claim -> lines.add("reported " + describe(claim)));
        return lines;
    }

    private static Options only(Tier tier) {
        Options usual = Options.usual();
        Settings proving = new Settings(List.of(new Settings.Attempt(tier, Effort.USUAL, 0)), Effort.USUAL, 1, 2, 2);
        return new Options(
                proving, usual.running(), usual.runningInAll(), usual.runningTogether(), 2, 2, 10, 0, 1000, 1, false);
    }

    private static String describe(Report.ClaimReport claim) {
        boolean isProved = claim.obligations().stream().allMatch(each -> each.verdict().isGood());
        return claim.name() + ": " + (isProved ? "obligations proved " : "open ")
                + claim.diagnosis().map(diagnosis -> diagnosis.cause().id());
    }
}
