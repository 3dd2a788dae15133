package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.specs.engine.plumbing.FolderTree;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.report.EarlyRefutation;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.TerminalReport;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the usual commands once and prints nothing, so that the launcher script can archive the classes they load. */
final class Rehearsal {
    private Rehearsal() {}

    /** Runs them in this process; see JEP 310. */
    public static void main(String[] args) throws IOException {
        Path scratch = Files.createTempDirectory("earshot-rehearsal");
        try {
            rehearse(scratch);
        } finally {
            FolderTree.deleteWhatCanBe(scratch);
        }
    }

    private static void rehearse(Path scratch) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Console console = new Console(
                scratch,
                scratch.resolve("cache"),
                nowhere,
                nowhere,
                false,
                true,
                false,
                System::nanoTime,
                new Folders());
        Shell.run(console, "list");
        Shell.run(console, "--help");
        Shell.run(console, "--version");
        // loads the options of all commands
        Commands.line();
        // the second time loads what reads the cache
        for (int i = 0; i < 2; i++) {
            Shell.run(console, "verify", "LastVoting", "--cases", "20");
        }
        Shell.run(console, "verify", RehearsedVote.class.getName(), "--classpath", ".", "--cases", "20");
        new Refuting().run();
        Shell.run(console, "explore", "LastVoting", "--n", "4", "--claim", "agreement", "--claim", "irrevocability");
        Shell.run(console, "sample", "OneThirdRule", "--n", "3", "--rounds", "100");
        Shell.run(console, "simulate", "OneThirdRule", "--n", "20");
        Shell.run(console, "run", "LastVoting", "--n", "3");
    }

    /** Shows a run as verify does, but saves no file. The catalogue has no false claim, so it states one. */
    private static final class Refuting implements Progress {
        private final Protocol<OneThirdRule<Integer>> protocol = Protocol.of(
                OneThirdRule::new, spec -> spec.property("nobody decides", g -> g.forAll(p -> !p.decided())));
        private final Verifier verifier = new Verifier(Options.usual().quickly(), this, Reader.create());

        void run() {
            verifier.verify(protocol);
        }

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void firstRefutation(ClaimReport claim) {
            EarlyRefutation early = new EarlyRefutation(protocol.name(), claim);
            ItfWriter.write(protocol, early.run());
            new TerminalReport(ReportStyle.SHORT, Replays.none()).of(early);
            verifier.cancel();
        }
    }
}
