package dev.earshot.cli.project;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a project with an algorithm, its claims, a test that proves them, a workflow, and a copy of Earshot. */
@picocli.CommandLine.Command(
        name = "new",
        description = {
            "Make a Maven or Gradle project in the folder DIR: an algorithm, its claims, a JUnit test that proves them,"
                    + " a workflow for GitHub, and a copy of Earshot, so that it builds where none is installed.",
            "Without --add or --upgrade, the folder must be empty, or not there yet."
        })
public final class NewCommand implements Command {
    @Parameters(paramLabel = "DIR", description = "The folder of the project.")
    Path folder;

    @Option(
            names = "--from",
            paramLabel = "ALGORITHM",
            description =
                    "Start from a copy of this algorithm of the catalogue (default: the tutorial's TwoThirdsVote).")
    String from;

    @Option(
            names = "--name",
            paramLabel = "CLASS",
            description = "The name of the algorithm's class (default with --from: My and the original's name).")
    String className;

    @Option(
            names = "--package",
            paramLabel = "NAME",
            defaultValue = "org.example",
            description = "The Java package of the algorithm (default: org.example).")
    String packageName;

    @Option(names = "--gradle", description = "Build with Gradle and not with Maven.")
    boolean gradle;

    @Option(
            names = "--akka",
            description =
                    "Add an Akka Cluster application of three nodes, built with Maven (default of --from: LastVoting).")
    boolean akka;

    @Option(
            names = {"--add", "--upgrade"},
            description = "Put this Earshot into the existing project in DIR, in place of any other, and print what its"
                    + " build lacks.")
    boolean existing;

    @Spec
    CommandSpec spec;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) {
        ProjectFolder project = new ProjectFolder(console.resolve(folder).normalize(), folder);
        try {
            console.out().print(existing ? upgrade(project, console) : create(project, console));
        } catch (IOException e) {
            throw Recordings.unwritable("the project", folder, e, "DIR");
        }
        console.out().flush();
        return Exit.HOLDS;
    }

    private String create(ProjectFolder project, Console console) throws IOException {
        if (akka && gradle) {
            throw new InputException("the application of --akka is built with Maven; leave out --gradle");
        }
        project.requireEmpty();
        BundledArtifacts artifacts = BundledArtifacts.find(console);
        StarterAlgorithm starter = starter(artifacts);
        BuildTool tool = gradle ? BuildTool.GRADLE : BuildTool.MAVEN;
        if (akka) {
            AkkaProjectFiles.check(starter);
        }
        project.create(tool, starter, akka, artifacts);
        AlgorithmClassName names = starter.names();
        String here = "." + File.separator;
        List<String> next = Stream.of(
                        enter(project, console),
                        tool.command,
                        here + "earshot " + starter.check(),
                        akka ? here + "cluster" : "")
                .filter(command -> !command.isEmpty())
                .toList();
        return "MADE " + folder + "\n"
                + "  algorithm  " + folder.resolve(names.file("main", names.className())) + "\n"
                + "  test       " + folder.resolve(names.file("test", names.className() + "Test")) + "\n"
                + starter.unproved()
                        .map(reason -> "             samples the claims; the original has no proof: " + reason + "\n")
                        .orElse("")
                + "  Earshot    " + folder.resolve(".earshot") + ", version " + ProjectTemplates.version()
                + "; commit it too\n"
                + "  next:      " + String.join("\n             ", next) + "\n";
    }

    /** The command that changes into the project's folder; empty if that is the working directory. */
    private String enter(ProjectFolder project, Console console) {
        if (project.root().equals(console.directory().normalize())) {
            return "";
        }
        // a shell expands no ~ in quotes, and cd reads a leading - as an option
        boolean plain = !folder.toString().startsWith("~") && !folder.toString().startsWith("-");
        return "cd " + ShellWords.quoted((plain ? folder : project.root()).toString());
    }

    private StarterAlgorithm starter(BundledArtifacts artifacts) {
        if (from == null && !akka) {
            return StarterAlgorithm.ofTutorial(new AlgorithmClassName(
                    packageName, Objects.requireNonNullElse(className, StarterAlgorithm.TUTORIAL)));
        }
        Entry entry = Catalog.find(Objects.requireNonNullElse(from, AkkaProjectFiles.ALGORITHM))
                .orElseThrow(() -> new InputException("--from is '" + from + "', which is not in the catalogue"
                        + Nearest.question(
                                from,
                                Catalog.names(),
                                "see "
                                        + ShellWords.quoted(
                                                LauncherScript.command().orElse("earshot")) + " list")));
        return StarterAlgorithm.of(
                entry,
                new AlgorithmClassName(packageName, Objects.requireNonNullElse(className, "My" + entry.name())),
                artifacts,
                akka);
    }

    private String upgrade(ProjectFolder project, Console console) throws IOException {
        for (String option : List.of("--from", "--name", "--package", "--akka")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InputException(option + " is for a new project, and --add or --upgrade writes no algorithm;"
                        + " leave out one of them");
            }
        }
        BuildTool tool = gradle || !project.isBuiltBy(BuildTool.MAVEN) ? BuildTool.GRADLE : BuildTool.MAVEN;
        if (!project.isBuiltBy(tool)) {
            throw new InputException(folder + " has no " + (gradle ? "" : "pom.xml and no ")
                    + "build file of Gradle; name the root folder of a project, or leave out --add or --upgrade to make"
                    + " a new one");
        }
        ProjectFolder.Upgrade done = project.upgrade(tool, BundledArtifacts.find(console));
        StringBuilder text = new StringBuilder("PUT Earshot " + ProjectTemplates.version() + " into " + folder
                + done.former().map(version -> ", which had " + version).orElse("") + "\n"
                + "  written    " + String.join(", ", done.written()) + "; commit them\n");
        if (!done.edited().isEmpty()) {
            text.append("  edited     " + String.join(", ", done.edited()) + "\n");
        }
        return text + done.advice();
    }
}
