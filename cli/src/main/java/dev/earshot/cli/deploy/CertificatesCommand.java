package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.runtime.tls.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes certificates for tests. */
@picocli.CommandLine.Command(
        name = "certificates",
        description = "Create a certificate authority and certificates for a group and its client, for tests.")
public final class CertificatesCommand implements Command {
    @Parameters(paramLabel = "GROUP", description = "The file of the group, in HOCON.")
    Path file;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) {
        try {
            for (Path written : GroupFileOptions.read(console, file).makeTestCertificates()) {
                console.out()
                        .println("wrote "
                                + (written.startsWith(console.directory())
                                        ? console.directory().relativize(written)
                                        : written));
            }
        } catch (IOException e) {
            throw new InputException(
                    "the certificates cannot be written: " + e.getMessage() + "; name other files in the section tls",
                    e);
        }
        console.out()
                .println("These are for tests. They are valid for " + TestAuthority.VALID.toDays()
                        + " days, and the key of the authority is not kept.");
        console.out().println("Give each machine only its own key.");
        return Exit.HOLDS;
    }
}
