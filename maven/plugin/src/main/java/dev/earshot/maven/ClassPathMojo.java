package dev.earshot.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a project's script the classes, sources and libraries of each module, in {@code .earshot/target/modules}. It is not
 * for use in a pom. It has no settings, and resolves no dependencies of tests.
 */
@NullMarked
@Mojo(
        name = "class-path",
        aggregator = true,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public final class ClassPathMojo extends AbstractMojo {
    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    @SuppressWarnings("NullAway.Init") // Maven sets it
    MavenSession session;

    @Override
    public void execute() throws MojoExecutionException {
        Path answers = Path.of(session.getExecutionRootDirectory(), ".earshot", "target", "modules");
        try {
            Files.createDirectories(answers);
            for (MavenProject module : session.getProjects()) {
                Files.write(
                        answers.resolve(module.getGroupId() + "-" + module.getArtifactId() + ".module"), lines(module));
            }
        } catch (IOException e) {
            throw new MojoExecutionException("'" + answers + "' must be writable: " + e, e);
        }
    }

    private static List<String> lines(MavenProject module) {
        List<String> lines = new ArrayList<>();
        lines.add("classes\t" + module.getBuild().getOutputDirectory());
        module.getCompileSourceRoots().forEach(root -> lines.add("sources\t" + root));
        module.getArtifacts().stream()
                // the command has these itself, and a second catalogue would count as the user's
                .filter(library -> !library.getGroupId().equals("dev.earshot"))
                .filter(library -> library.getFile() != null)
                .forEach(library -> lines.add("library\t" + library.getFile()));
        return lines;
    }
}
