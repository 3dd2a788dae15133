package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.verifier.store.LemmaDirectory;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** Where inferred lemmas are kept. */
@NullMarked
public final class LemmaOptions {
    @Option(
            names = "--lemmas",
            paramLabel = "DIR",
            description = "The folder of the lemma files, which are tried before inference (default: earshot-lemmas).")
    Path folder = Path.of(LemmaDirectory.USUAL);

    @Option(
            names = "--save-lemmas",
            description = "Write the inferred lemmas to that folder, so that an edit does not repeat inference.")
    boolean saves;

    LemmaDirectory folder(Console console) {
        return new LemmaDirectory(console.resolve(folder), saves);
    }

    /** The options as arguments. */
    public List<String> given() {
        return saves ? List.of("--lemmas=" + folder, "--save-lemmas") : List.of("--lemmas=" + folder);
    }
}
