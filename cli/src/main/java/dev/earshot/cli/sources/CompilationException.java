package dev.earshot.cli.sources;

/** Sources do not compile. The message has the compiler's lines, which are shown as they are. */
public final class CompilationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CompilationException(String diagnostics) {
        super(diagnostics);
    }
}
