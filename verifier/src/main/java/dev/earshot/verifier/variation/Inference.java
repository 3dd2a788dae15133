package dev.earshot.verifier.variation;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.store.ProofStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds invariants from which the claims of an algorithm follow, and has them verified. The search is not trusted: its
 * result is Java, which is compiled, read and proved like an author's.
 */
public final class Inference {
    /**
     * What was found.
     *
     * @param statements Java for the body of {@code specify(Spec spec)}, one invariant each
     * @param candidates how many formulas were considered
     * @param states how many states of executed runs these were tried on
     * @param counterexamples how many counterexamples to induction chose among them
     * @param report the verification of the algorithm with the statements
     * @param isExhausted whether the search ended because its budget of effort was used up
     */
    public record Result(
            List<String> statements,
            int candidates,
            int states,
            int counterexamples,
            Report report,
            boolean isExhausted) {
        /** Copies the list. */
        public Result {
            statements = List.copyOf(statements);
        }
    }

    /** The part of a {@link Result} that the search gives, as the store keeps it. */
    record Found(List<String> statements, int candidates, int states, int counterexamples, boolean isExhausted) {}

    /** Who asks for inference waits longer than a verification does. */
    private static final long EFFORT = 4 * InvariantSearch.EFFORT;

    private final Options options;
    private final TaskResultCache results;
    private final Progress progress;
    private final Reader reader;
    private final Prover prover;
    private final Verifier verifier;
    /** For what is printed as a comment, since it has to be written into one of the author's statements. */
    private final Verifier inferring;

    /** An inference that ends in a verification with these options. */
    public Inference(Options options, Progress progress, Reader reader, ProofStore store) {
        this.options = options;

        this.progress = progress;
        this.reader = reader;
        this.prover = new Prover(options.proving());
        this.verifier = new Verifier(options, progress, reader, store);
        this.results = new TaskResultCache(store, () -> prover.isCancelled() || prover.stoppedByClock() > 0);
        this.inferring = verifier.inferring(true);
    }

    /**
     * Looks for the invariants that the specification nested in the class lacks. None are looked for if the code cannot
     * be read, or a sampled run breaks a claim; the report says so.
     *
     * @param parameters values with which a process can be constructed; the proof is for all
     * @param ignored names of claims that are neither used nor proved
     * @throws ProtocolException if the class is not a protocol, or the statements cannot be compiled beside it
     * @throws UncheckedIOException if no temporary files can be written
     */
    public Result infer(Class<?> type, Map<String, Integer> parameters, Set<String> ignored) {
        return infer(Protocol.of(type, parameters), ignored);
    }

    /** Makes a running inference end soon; callable from any thread. */
    public void cancel() {
        prover.cancel();
        verifier.cancel();
        inferring.cancel();
    }

    private <P extends RoundProcess<?, ?>> Result infer(Protocol<P> whole, Set<String> ignored) {
        Predicate<String> kept = name -> !ignored.contains(name);
        Protocol<P> protocol = whole.withClaims(spec -> spec.include(whole.spec(), kept));
        RoundSystem system = reader.read(protocol)
                .system()
                .map(read -> AuxiliaryInvariants.added(reader, protocol, read, prover))
                .orElse(null);
        if (system == null) {
            return new Result(List.of(), 0, 0, 0, verifier.verify(protocol), false);
        }
        // the statements quote names, which the key of a system lacks
        Found found = results.of(
                        Found.class,
                        () -> List.of(
                                new ProtocolCodeDigests(whole).ofAll(),
                                whole.identity(),
                                system,
                                system.print(),
                                ignored,
                                options.proving()))
                .orElse(() -> searched(protocol, system, ignored));
        return new Result(
                found.statements(),
                found.candidates(),
                found.states(),
                found.counterexamples(),
                verified(protocol, system, kept, found.statements()),
                found.isExhausted());
    }

    private <P extends RoundProcess<?, ?>> Found searched(
            Protocol<P> protocol, RoundSystem system, Set<String> ignored) {
        InvariantSearch.InferenceResult found = InvariantSearch.run(
                protocol,
                Instances.of(protocol)::among,
                new Session(system, prover),
                prover,
                ignored,
                EFFORT,
                progress::at);
        return new Found(
                found.statements(),
                found.candidates(),
                found.states(),
                found.counterexamples(),
                found.ending() == InvariantSearch.StopReason.EXHAUSTED);
    }

    private Report verified(Protocol<?> protocol, RoundSystem system, Predicate<String> kept, List<String> statements) {
        if (statements.isEmpty()) {
            return verifier.verify(protocol);
        }
        try (Pasted pasted = new Pasted(protocol.type())) {
            pasted.open(new StateAccessPaths(protocol, system).named());
            pasted.open(protocol.rounds());
            boolean isWhole = statements.stream().noneMatch(it -> it.startsWith("//"));
            return (isWhole ? verifier : inferring).verify(pasted.protocol(protocol.parameters(), kept, statements));
        } catch (IOException e) {
            throw new UncheckedIOException("what is inferred cannot be compiled in a temporary folder", e);
        }
    }
}
