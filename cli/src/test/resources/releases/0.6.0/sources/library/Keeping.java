package library;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Proves an algorithm from a folder of lemmas, and saves its lemmas to a folder within. It returns a line for each result. */
public final class Keeping implements Function<Path, List<String>> {
    @Override
    public List<String> apply(Path lemmas) {
        Verifier verifier =
                new Verifier(Options.usual().validating(10), Progress.none(), Reader.create(), ProofStore.inMemory());
        List<String> lines = new ArrayList<>();
        Report read = verifier.withLemmas(lemmas, false).verify(Protocol.of(Bare<Integer>::new));
        lines.add("exit " + read.exitCode());
        lines.add("notes on the file " + read.notes().stream().filter(note -> note.contains(".lemmas")).toList());
        lines.add("step " + read.inferred().stream().anyMatch(java -> java.contains("spec.afterGoodRound(")));

        Path saved = lemmas.resolve("saved");
        lines.add("exit " + verifier.withLemmas(saved, true).verify(Protocol.of(Bare<Integer>::new)).exitCode());
        lines.add("saved " + List.of(saved.toFile().list()));
        return lines;
    }
}
