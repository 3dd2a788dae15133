package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.variation.thresholds.ThresholdDerivation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Derives the condition on the parameters under which an algorithm is safe. */
@NullMarked
@picocli.CommandLine.Command(
        name = "thresholds",
        description = {
            "Derive for which parameters ALGORITHM is safe, and print the condition as Java to paste.",
            "The condition is proved for all n; the exit code is 2 if it stays a conjecture, if none is found,"
                    + " or if a termination or a reachable claim fails under it."
        })
public final class ThresholdsCommand extends Question {
    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name = "";

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Mixin
    ParameterOption parameters = new ParameterOption();

    @Option(
            names = "--claim",
            paramLabel = "NAME",
            description = "A claim that must hold; may be given more than once (default: all claims).")
    List<String> claims = List.of();

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        Class<?> type = Protocols.findProvable(name, classPath.get(console, name));
        Protocol<?> protocol = Protocols.make(type, parameters.forSomeGroup(type));
        Protocols.noteLeftOut(protocol, console);
        Optional<Answer> nothing = ExplainSweepVerdicts.nothingClaimed(protocol);
        if (nothing.isPresent()) {
            return nothing.get();
        }
        Set<String> asked = SweepCommand.asked(protocol, claims);
        if (protocol.spec().terminations().stream().anyMatch(it -> asked.contains(it.name()))) {
            throw new InputException("--claim: thresholds handles only safety claims;"
                    + " for termination, paste the condition and run verify");
        }
        try (Decided decided = new Decided(console, null);
                VerifyProgress told = new VerifyProgress(console, protocol, decided)) {
            ThresholdDerivation<?> derivation = new ThresholdDerivation<>(
                    protocol,
                    claims.isEmpty() ? Set.of() : asked,
                    Options.usual(),
                    told,
                    SourceFolders.reader(console.directory()),
                    VerifyCommand.store(console));
            return new ThresholdsAnswer(
                            protocol,
                            asked,
                            !claims.isEmpty(),
                            told.during(derivation::cancel, derivation::derive),
                            console.tableWidth())
                    .answer();
        }
    }
}
