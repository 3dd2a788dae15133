package dev.earshot.maven;

import dev.earshot.cli.Shell;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.console.InputException;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.engine.loading.ProtocolScanner.Found;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Proves the claims of the project's protocols for every number of processes, and fails the build where one does not
 * hold or is not decided. The reports are those of the command {@code earshot verify}.
 */
@Mojo(
        name = "verify",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE,
        threadSafe = true)
public final class VerifyMojo extends AbstractMojo {
    /**
     * The names of the classes of the protocols, as {@code org.example.Vote}; all that the project has, if none is
     * given.
     */
    @Parameter(property = "earshot.protocols")
    List<String> protocols = List.of();

    /** The format of the report in the folder: text, json, junit, sarif or html. */
    @Parameter(property = "earshot.format", defaultValue = "html")
    String format;

    /** The folder for the report and for the runs that break a claim. */
    @Parameter(property = "earshot.out", defaultValue = "${project.build.directory}/earshot")
    File out;

    /** Whether a module without protocols fails the build. Otherwise it fails only if no module has one. */
    @Parameter(property = "earshot.failIfNoProtocols", defaultValue = "false")
    boolean failIfNoProtocols;

    /** Whether to prove from the stated invariants alone. Otherwise missing ones are inferred. */
    @Parameter(property = "earshot.noInfer", defaultValue = "false")
    boolean noInfer;

    /** Whether to write the inferred lemmas to the module's folder {@code earshot-lemmas}. Otherwise it is only read. */
    @Parameter(property = "earshot.saveLemmas", defaultValue = "false")
    boolean saveLemmas;

    /**
     * Whether a public constructor or factory method that no proof covers fails the build, unless it is marked
     * {@code @UnprovedConstructor}. Otherwise it is a warning.
     */
    @Parameter(property = "earshot.requireProvedConstructors", defaultValue = "true")
    boolean requireProvedConstructors;

    /** Whether to skip verification. */
    @Parameter(property = "earshot.skip", defaultValue = "false")
    boolean skip;

    @Parameter(defaultValue = "${project.basedir}", readonly = true, required = true)
    File directory;

    @Parameter(defaultValue = "${project.build.outputDirectory}", readonly = true, required = true)
    File classes;

    /** Gradle has a folder of classes for each language. */
    List<Path> furtherClasses = List.of();

    /** Maven can keep a class that holds an old constant, and the goal can run without a compilation. */
    boolean refusesOutdatedClasses = true;

    @Parameter(defaultValue = "${project.compileClasspathElements}", readonly = true, required = true)
    List<String> classPath;

    @Parameter(defaultValue = "${project.model}", readonly = true, required = true)
    Model model = new Model();

    /** Absent under Gradle, whose script looks at all modules itself. */
    @Parameter(defaultValue = "${session}", readonly = true)
    MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true)
    MojoExecution execution;

    /** Whether the goal has found nothing to prove. */
    boolean hadNothing;

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        if (skip) {
            getLog().info("skipped, because earshot.skip is set");
            return;
        }
        if (model.getPackaging().equals("pom")
                && (protocols.isEmpty() || !model.getModules().isEmpty())) {
            skipModule("a module with packaging pom has no classes");
            return;
        }
        removeReport();
        List<String> places = classPath.stream()
                .filter(place -> Files.isReadable(Path.of(place)))
                .toList();
        List<Found> found = Stream.concat(Stream.of(classes.toPath()), furtherClasses.stream())
                .flatMap(folder -> ProtocolClasses.in(folder, places).stream())
                .toList();
        if (!(found.isEmpty() && protocols.isEmpty())
                && model.getBuild() != null
                && model.getBuild().getPlugins().stream().anyMatch(VerifyMojo::choosesJdk)) {
            getLog().warn("Earshot cannot follow Maven's toolchain: it verifies on " + mavensJava()
                    + "; run Maven on the JDK of the toolchain to verify on that");
        }
        List<String> names = protocols.isEmpty() ? chosen(found) : named(found);
        if (!names.isEmpty()) {
            verify(names, found, places);
            checkConstructors(found, places);
        } else if (failIfNoProtocols) {
            throw new MojoExecutionException(
                    "there is no algorithm in " + classes + ": no class there extends RoundProcess and has claims;"
                            + " to verify classes from elsewhere, list them in <protocols>");
        } else {
            skipModule("there is no algorithm with claims in " + classes);
        }
    }

    private void removeReport() throws MojoExecutionException {
        ByteArrayOutputStream unused = new ByteArrayOutputStream();
        try {
            Shell.removeEarlierReport(console(unused, unused), "verify", "--format", format, "--out", out.getPath());
        } catch (InputException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    private void skipModule(String reason) throws MojoExecutionException {
        hadNothing = true;
        if (session != null && ReactorProofs.endsWithoutProof(session, execution)) {
            throw new MojoExecutionException("no proof ran in this build, since no module with Earshot's plugin has a"
                    + " compiled algorithm; compile before the goal, declare the plugin for the module whose main sources"
                    + " have the algorithms, or set earshot.skip");
        }
        getLog().info("skipped: " + reason);
    }

    /** All that can be constructed, so that one without claims fails the build; the others are named in the log. */
    private List<String> chosen(List<Found> found) throws MojoExecutionException {
        List<String> names = new ArrayList<>();
        List<String> unloadable = new ArrayList<>();
        for (Found each : found) {
            switch (each.kind()) {
                case PROTOCOL, WITHOUT_CLAIMS -> names.add(each.name());
                case ABSTRACT -> getLog().info(leftOut(each.name(), each.reason()));
                case NOT_STATIC ->
                    throw new MojoExecutionException(
                            "nothing was verified: no proof can cover " + each.name() + ", since " + each.reason()
                                    + "; make it a static class with a name, or name the others in <protocols>");
                case UNLOADABLE -> unloadable.add(each.name() + " may be an algorithm, but " + each.reason());
            }
        }
        if (!unloadable.isEmpty()) {
            throw new MojoExecutionException("nothing was verified: " + String.join("; ", unloadable)
                    + "; Earshot loads classes on " + mavensJava()
                    + " and cannot follow a toolchain, so run Maven on a JDK that loads them, add what they use to the"
                    + " dependencies, or name the other classes in <protocols>");
        }
        return names;
    }

    /** Those of the configuration; the others are named in the log. */
    private List<String> named(List<Found> found) {
        for (Found each : found) {
            String name = each.name();
            if (!isNamed(name)) {
                getLog().info(leftOut(name, "it is not in <protocols>"));
            }
        }
        return protocols;
    }

    private boolean isNamed(String name) {
        return protocols.stream().anyMatch(given -> given.equals(name) || ProtocolScanner.hasSimpleName(name, given));
    }

    private void checkConstructors(List<Found> found, List<String> places)
            throws MojoExecutionException, MojoFailureException {
        List<String> verified = found.stream()
                .filter(it -> it.kind() == ProtocolScanner.Kind.PROTOCOL)
                .map(Found::name)
                .filter(name -> protocols.isEmpty() || isNamed(name))
                .toList();
        List<String> unproved = ProtocolClasses.unprovedConstructors(verified, places);
        if (requireProvedConstructors && !unproved.isEmpty()) {
            // the report knows nothing of constructors, and says that all holds
            removeReport();
            throw new MojoFailureException(String.join("\n", unproved));
        }
        unproved.forEach(getLog()::warn);
    }

    private static String leftOut(String name, String reason) {
        return name + " is left out: " + reason;
    }

    private static boolean choosesJdk(Plugin plugin) {
        return plugin.getArtifactId().equals("maven-toolchains-plugin")
                || plugin.getArtifactId().equals("maven-compiler-plugin")
                        && Stream.concat(
                                        Stream.of(plugin.getConfiguration()),
                                        plugin.getExecutions().stream().map(PluginExecution::getConfiguration))
                                .anyMatch(it ->
                                        it instanceof Xpp3Dom settings && settings.getChild("jdkToolchain") != null);
    }

    private static String mavensJava() {
        return "the Java " + Runtime.version().feature() + " that runs Maven";
    }

    private void verify(List<String> names, List<Found> found, List<String> places)
            throws MojoExecutionException, MojoFailureException {
        List<String> arguments = new ArrayList<>(List.of("verify", "--no-derive"));
        arguments.addAll(names);
        arguments.addAll(List.of("--classpath", String.join(File.pathSeparator, places)));
        arguments.addAll(List.of("--format", format, "--out", out.getPath()));
        arguments.addAll(List.of("--launcher", LauncherScript.ofBuild(directory.toPath())));
        if (refusesOutdatedClasses) {
            arguments.add("--of-build");
        }
        if (noInfer) {
            arguments.add("--no-infer");
        }
        if (saveLemmas) {
            arguments.add("--save-lemmas");
        }
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        ByteArrayOutputStream problems = new ByteArrayOutputStream();
        int code = Shell.run(console(answer, problems), arguments.toArray(String[]::new));
        String report = code == 1 || code == 2 ? withUsedPlaces(text(answer), names, found, places) : text(answer);
        VerifyOutput printed = VerifyOutput.of(LauncherScript.portable(report, directory.toPath()));
        for (String line : printed.passing()) {
            if (VerifyOutput.isWarning(line)) {
                getLog().warn(line);
            } else {
                getLog().info(line);
            }
        }
        // as errors, so that a quiet build shows them
        printed.failing().forEach(getLog()::error);
        printed.result().forEach(getLog()::info);
        text(problems).lines().forEach(code == 0 ? getLog()::warn : getLog()::error);
        printed.failures().forEach(line -> getLog().error(Reports.FAILED + line));
        if (code == 0) {
            return;
        }
        if (printed.failures().isEmpty()) {
            throw new MojoExecutionException(
                    "nothing was verified: " + text(problems).strip());
        }
        int others = printed.failures().size() - 1;
        String cause = printed.failures().get(0)
                + (others == 0
                        ? ""
                        : others == 1 ? "; 1 more algorithm fails" : "; " + others + " more algorithms fail")
                + "; see above and in " + out;
        switch (code) {
            case 1 -> throw new MojoFailureException("a claim is refuted by an executed run: " + cause);
            case 2 -> throw new MojoFailureException("a claim is not decided: " + cause);
            default -> throw new MojoExecutionException(cause);
        }
    }

    /** Shortens the commands of a report: a project's class path has many jars that its protocols do not use. */
    private String withUsedPlaces(String report, List<String> names, List<Found> found, List<String> places) {
        boolean areOwn = names.stream()
                .allMatch(given -> found.stream()
                        .map(Found::name)
                        .anyMatch(name -> name.equals(given) || ProtocolScanner.hasSimpleName(name, given)));
        if (areOwn
                && furtherClasses.stream().noneMatch(Files::exists)
                && LauncherScript.finds(classes.toPath(), directory.toPath())) {
            return report.replace(" " + option(places), "");
        }
        List<String> classes = names.stream()
                .map(given -> found.stream()
                        .map(Found::name)
                        .filter(name -> ProtocolScanner.hasSimpleName(name, given))
                        .findFirst()
                        .orElse(given))
                .toList();
        List<String> used = ProtocolClasses.usedPlaces(classes, places);
        return used.isEmpty() ? report : report.replace(option(places), option(used));
    }

    private static String option(List<String> places) {
        return ShellWords.line(List.of("--classpath", String.join(File.pathSeparator, places)));
    }

    private Console console(ByteArrayOutputStream out, ByteArrayOutputStream err) {
        Console process = Console.ofProcess(System.getenv());
        return new Console(
                directory.toPath().toAbsolutePath(),
                process.caches(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
