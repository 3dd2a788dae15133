package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Proves an algorithm that states no invariant. It returns a line for each result. */
public final class Inferring implements Callable<List<String>>, Progress {
    private volatile boolean wasTold;

    /** Decides a value that more than two thirds have sent. */
    public static final class Bare<V> extends DecidingProcess<V, V> {
        V x;

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<V> in) {
                if (3 * in.size() <= 2 * n()) {
                    return;
                }
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }

        static final class Claims<V> implements Specification<Bare<V>> {
            @Override
            public void specify(Spec<Bare<V>> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    @Override
    public void at(int done, int total, String task) {}

    @Override
    public void inferring() {
        wasTold = true;
    }

    @Override
    public List<String> call() {
        Report report = new Verifier(Options.usual().validating(10), this, Reader.create(), ProofStore.inMemory())
                .inferring(true)
                .verify(Protocol.of(Bare<Integer>::new));
        List<String> lines = new ArrayList<>();
        lines.add("exit " + report.exitCode());
        lines.add("told " + wasTold);
        lines.add("inferred " + !report.inferred().isEmpty());
        return lines;
    }
}
