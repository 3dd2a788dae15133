package library;

import dev.earshot.verifier.junit.Algorithms;
import dev.earshot.verifier.junit.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;
import sequences.Auction;

/** Runs the tests of the algorithms beside it. It returns a line for each claim, and for each algorithm that is skipped. */
public final class Proving implements Callable<List<String>> {
    @Override
    public List<String> call() throws ClassNotFoundException {
        Algorithms algorithms = Algorithms.beside(Eager.class).broken(Rash.class, Expectation.refuted("agreement"));
        for (Class<?> other : List.of(
                Bare.class, Remembering.class, Tally.class, Auction.class, Class.forName("sequences.Auction$Bids"),
                Class.forName("tutorial.LeaderVote"))) {
            algorithms = algorithms.except(other, "it is tested elsewhere");
        }
        List<String> lines = new ArrayList<>();
        for (DynamicTest test : algorithms.obligations().toList()) {
            // the rest names an obligation or a verdict, in words that may change
            String name = test.getDisplayName().split(":")[0];
            try {
                test.getExecutable().execute();
                lines.add("passed " + name);
            } catch (TestAbortedException e) {
                lines.add("skipped " + name);
            } catch (Throwable e) {
                lines.add("failed " + test.getDisplayName() + ": " + e);
            }
        }
        return lines.stream().distinct().sorted().toList();
    }
}
