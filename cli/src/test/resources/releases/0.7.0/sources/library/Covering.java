package library;

import dev.earshot.verifier.junit.Algorithms;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DynamicTest;

/** Proves the algorithm beside it, and requires that its constructors are covered. It returns a line for each claim. */
public final class Covering implements Callable<List<String>> {
    @Override
    public List<String> call() {
        List<String> lines = new ArrayList<>();
        for (DynamicTest test : Algorithms.beside(Signed.class).requireProvedConstructors().obligations().toList()) {
            // the rest names an obligation or a verdict, in words that may change
            String name = test.getDisplayName().split(":")[0];
            try {
                test.getExecutable().execute();
                lines.add("passed " + name);
            } catch (Throwable e) {
                lines.add("failed " + test.getDisplayName() + ": " + e);
            }
        }
        return lines.stream().distinct().sorted().toList();
    }
}
