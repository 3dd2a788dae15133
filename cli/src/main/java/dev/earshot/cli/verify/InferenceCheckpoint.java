package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.store.LemmaDirectory;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Saves the lemmas that the search for invariants has found so far. The lemmas go to a file in the cache at once, so
 * that they survive however the process ends. A verification reads that file only if it is told to.
 */
@NullMarked
final class InferenceCheckpoint {
    private final Protocol<?> protocol;
    private final LemmaDirectory folder;
    private final Set<String> closed = new LinkedHashSet<>();
    private List<String> statements = List.of();
    private boolean isKept;

    InferenceCheckpoint(Console console, Protocol<?> protocol) {
        this.protocol = protocol;
        this.folder = new LemmaDirectory(console.caches().resolve("lemmas"), true);
    }

    /** Keeps the lemmas, and returns the claims that were not closed before. */
    List<String> add(List<String> claims, List<String> java, String lemmaFile) {
        List<String> added = claims.stream().filter(it -> !closed.contains(it)).toList();
        closed.addAll(added);
        // a second search begins with nothing
        if (java.size() > statements.size() || !(added.isEmpty() || java.isEmpty())) {
            statements = java;
            try {
                folder.write(protocol, lemmaFile);
                isKept = true;
            } catch (IOException e) {
                isKept = false;
            }
        }
        return added;
    }

    boolean hasLemmas() {
        return !statements.isEmpty();
    }

    int claims() {
        return closed.size();
    }

    /** The closed claims, the lemmas as Java, and how to go on from them. */
    String text() {
        StringBuilder text = new StringBuilder();
        closed.forEach(claim -> text.append("closed, but not cross-checked   " + protocol.name() + "." + claim + "\n"));
        text.append(hasLemmas() ? "inferred so far:\n" : "");
        statements.forEach(java -> text.append(java.indent(4)));
        String option = ShellWords.line(List.of("--lemmas", folder.path().toString()));
        return text
                + (isKept ? "  to go on from these, paste them into specify(), or verify with " + option + "\n" : "");
    }
}
