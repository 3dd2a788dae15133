package dev.earshot.verifier.pipeline.pasting;

import javax.tools.ForwardingJavaFileManager;
import javax.tools.StandardJavaFileManager;
import org.jspecify.annotations.NullMarked;

/**
 * A file manager with which javac runs no code of a class path. Even with {@code -proc:none}, javac creates every plugin
 * that the loader of its file manager declares, and the standard loader also sees the class path of this JVM.
 */
@NullMarked
public class PluginFreeFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {
    /** Takes all files from the standard manager, and closes it. */
    public PluginFreeFileManager(StandardJavaFileManager standard) {
        super(standard);
    }

    @Override
    public final ClassLoader getClassLoader(Location location) {
        return new ClassLoader(null) {};
    }
}
