package dev.earshot.maven;

import java.util.List;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.NullMarked;

/** Tells the last module of a build whether any had a protocol. Each notes that in its project, since loaders may differ. */
@NullMarked
final class ReactorProofs {
    private static final String PLUGIN = "dev.earshot:earshot-maven-plugin";
    private static final String HAD_NOTHING = PLUGIN + ":had nothing";

    private ReactorProofs() {}

    /**
     * Notes that the current module has nothing to prove.
     *
     * @return whether that is now known of all modules that run the goal, in a build of the whole project
     */
    static boolean endsWithoutProof(MavenSession session, MojoExecution execution) {
        List<MavenProject> modules = session.getProjects();
        synchronized (session.getRequest()) {
            session.getCurrentProject().setContextValue(HAD_NOTHING, true);
            return isWhole(session)
                    && modules.stream()
                            .filter(module -> execution.getSource() == MojoExecution.Source.CLI || binds(module))
                            .allMatch(module -> module.getContextValue(HAD_NOTHING) != null);
        }
    }

    /** The proofs may be in a module that {@code -pl} leaves out, or beside the one in whose folder Maven was started. */
    private static boolean isWhole(MavenSession session) {
        MavenProject parent = session.getTopLevelProject().getParent();
        boolean isModule = parent != null
                && parent.getFile() != null
                && !session.getProjects().contains(parent)
                && !parent.getModules().isEmpty();
        return !isModule
                && session.getProjects().size() == session.getAllProjects().size();
    }

    private static boolean binds(MavenProject module) {
        Plugin plugin = module.getPlugin(PLUGIN);
        return plugin != null
                && plugin.getExecutions().stream().anyMatch(it -> it.getGoals().contains("verify"));
    }
}
