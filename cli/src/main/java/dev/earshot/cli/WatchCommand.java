package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.options.CodeWatch;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.verify.LemmaOptions;
import dev.earshot.cli.verify.VerifyCommand;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.store.ProofStore;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies again whenever the code has changed. */
@picocli.CommandLine.Command(
        name = "watch",
        description = {
            "Verify each ALGORITHM, and again whenever its sources or class files have changed, until Ctrl-C.",
            "Proofs that a change does not affect are reused, and the last lemmas and good rounds are tried first. A .java file is compiled when it is saved; compile classes with your editor or build."
        })
final class WatchCommand implements Command {
    @Parameters(arity = "1..*", paramLabel = "ALGORITHM", description = "Your .java files or classes.")
    List<String> names;

    @Mixin
    ClassPathOption classPath;

    @Option(names = "--quick", description = "Only search small groups for counterexamples.")
    boolean quick;

    @Option(names = "--no-infer", description = "Prove from the stated invariants alone, and infer no others.")
    boolean noInfer;

    @Option(
            names = "--claim",
            paramLabel = "NAME",
            description = "Verify only this claim and the invariants; may be given more than once.")
    List<String> claims = List.of();

    @Option(names = "--alone", description = "With --claim: take the other invariants as given, and infer none.")
    boolean alone;

    @Mixin
    LemmaOptions lemmas;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws InterruptedException {
        CodeLocation code = classPath.including(console, names).locate(console);
        CodeWatch watch = CodeWatch.settled(console, code);
        if (watch.isEmpty()) {
            // a missing or uncompiled source is the likelier reason
            names.forEach(name -> Protocols.find(name, classPath.get(console)));
            throw new InputException(
                    "there is nothing to watch; name a .java file, or the folder of your class files with --classpath");
        }
        // a jar that was replaced is to be read anew
        URLConnection.setDefaultUseCaches("jar", false);
        List<String> verify = new ArrayList<>(List.of("verify"));
        verify.addAll(names);
        verify.addAll(classPath.given());
        verify.addAll(lemmas.given());
        claims.forEach(claim -> verify.add("--claim=" + claim));
        if (alone) {
            verify.add("--alone");
        }
        if (quick) {
            verify.add("--quick");
        }
        if (noInfer) {
            verify.add("--no-infer");
        }
        ProofStore store = VerifyCommand.store(console);
        LastFindings findings = new LastFindings();
        while (true) {
            verifyUntilChange(console, verify, store, findings, watch);
            console.err().println(watched(watch) + " have changed");
            watch = CodeWatch.settled(console, code);
        }
    }

    private static String watched(CodeWatch watch) {
        return watch.hasSources() ? "sources" : "class files";
    }

    /** An author mostly edits as soon as a counterexample is shown, so a change ends the verification that is under way. */
    private static void verifyUntilChange(
            Console console, List<String> arguments, ProofStore store, LastFindings findings, CodeWatch watch)
            throws InterruptedException {
        CompletableFuture<Boolean> change = new CompletableFuture<>();
        Thread watcher = new Thread(
                () -> {
                    try {
                        watch.awaitChange();
                        change.complete(true);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "earshot-watch");
        watcher.setDaemon(true);
        watcher.start();
        try {
            Shell.run(
                    console,
                    command -> {
                        VerifyCommand verify = (VerifyCommand) command;
                        verify.use(store);
                        verify.startFrom(findings);
                        verify.skipBuild();
                        verify.showStepsAtOnce();
                        verify.abandonOn(change);
                    },
                    arguments.toArray(String[]::new));
            if (!change.isDone()) {
                console.err().println("waiting for " + watched(watch) + " to change; Ctrl-C ends");
            }
            watcher.join();
        } finally {
            watcher.interrupt();
        }
    }
}
