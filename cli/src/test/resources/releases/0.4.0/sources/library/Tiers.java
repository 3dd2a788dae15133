package library;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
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

/** A program that proves with two tiers of its choice. It returns a line for each claim. */
public final class Tiers implements Callable<List<String>> {
    @Override
    public List<String> call() {
        Report report = new Verifier(options(), (done, total, task) -> {}, Reader.create(), ProofStore.inMemory())
                .verify(Protocol.of(GuardedShares.class, Map.of()));
        return report.claims().stream()
                .map(claim -> claim.name() + ": " + claim.verdict().isGood())
                .toList();
    }

    private static Options options() {
        Options usual = Options.usual();
        List<Settings.Attempt> attempts = List.of(
                new Settings.Attempt(Tier.SHALLOW, Effort.USUAL, 0), new Settings.Attempt(Tier.SPARSE, Effort.USUAL, 0));
        Settings proving = new Settings(attempts, Effort.USUAL, 1, 2, 2);
        return new Options(
                proving, usual.running(), usual.runningInAll(), usual.runningTogether(), 2, 2, 10, 0, 1000, 1, false);
    }

    public static void main(String[] arguments) {
        new Tiers().call().forEach(System.out::println);
    }
}
