package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.guards.BranchProbes;
import dev.earshot.verifier.bytecode.guards.MiniatureProtocol;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.WholeRunValidation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Compares one {@link MiniatureProtocol} with what is read of it. The claims may be false of a copy, but the reader must
 * be right about any code that it admits.
 *
 * @param <P> the processes
 */
@NullMarked
final class CopyValidation<P extends RoundProcess<?, ?>> {
    /** A whole run of so many phases in each of these sizes of group. */
    record Runs(List<Integer> sizes, int phases) {}

    static final Runs SHORT_RUNS = new Runs(List.of(2, 3, 5), 7);
    static final Runs LONG_RUNS = new Runs(List.of(4, 7, 13), 150);

    /** The effort for comparing one run with the relation, in the units of a meter. */
    private static final long EFFORT = 500_000;

    private final ReadProtocol<P> copy;
    private final BranchProbes probes;

    private CopyValidation(Protocol<P> protocol, Reading reading, BranchProbes probes, ReadProtocol<?> like) {
        // a stored result would leave the probes silent
        TaskResultCache none = new TaskResultCache(ProofStore.none(), () -> true);
        this.copy = new ReadProtocol<>(
                protocol,
                reading,
                new ProtocolCodeDigests(protocol),
                new VerificationServices(like.services().setup(), none, like.scheduler()),
                like.options());
        this.probes = probes;
    }

    /**
     * Loads and reads the copy, and makes the comparisons.
     *
     * @param like has the options, the reader and the scheduler
     * @param hasClaims whether the claims are read and compared too
     * @return empty if the copy cannot be made, read or run
     * @throws AssertionError if the copy differs from what is read of it
     */
    static <R> Optional<R> of(
            MiniatureProtocol miniature,
            ReadProtocol<?> like,
            boolean hasClaims,
            Function<CopyValidation<?>, R> comparisons) {
        return miniature.load().flatMap(loaded -> {
            try {
                Protocol<?> protocol = hasClaims ? loaded.protocol() : withoutClaims(loaded.protocol());
                Reading reading = like.services().setup().reader().read(protocol);
                return reading.read()
                        .map(any -> comparisons.apply(new CopyValidation<>(protocol, reading, loaded.probes(), like)))
                        .filter(any -> !loaded.probes().isOutOfFuel());
            } catch (ProtocolException | ExceptionInInitializerError | UnlinkedCodeError e) {
                return Optional.empty();
            } catch (RuntimeException | Error e) {
                if (loaded.probes().isOutOfFuel()) {
                    return Optional.empty();
                }
                if (e instanceof AssertionError) {
                    throw new AssertionError("in " + miniature + ", " + e.getMessage(), e);
                }
                throw e;
            }
        });
    }

    /** A sequence keeps its claims, since its parameters cannot be changed without them. */
    private static <P extends RoundProcess<?, ?>> Protocol<P> withoutClaims(Protocol<P> protocol) {
        return ProtocolStructure.parts(protocol).isEmpty()
                ? ProvedClaims.of(List.of()).alone(protocol)
                : protocol;
    }

    ReadingTrace trace() {
        return copy.trace();
    }

    BranchProbes probes() {
        return probes;
    }

    /** Random cases in small groups, for the relation as read. */
    Validator<P> casesAsRead() {
        return Validator.ofSmallGroups(
                copy.protocol(), List.of(copy.asRead()), copy.reading().constants(), seed());
    }

    /** Random cases in small groups, for the relation as read and as simplified. */
    Validator<P> casesOfBothForms() {
        return Validator.ofSmallGroups(
                copy.protocol(),
                List.of(copy.asRead(), copy.simplified()),
                copy.reading().constants(),
                seed());
    }

    /** Makes the checks that the original's reading gets, with the solver's cases. */
    void validate() {
        ReadingValidation.gaps(copy);
    }

    void run(Runs runs) {
        Protocol<P> protocol = copy.protocol();
        int rounds = protocol.roundOrder().opening()
                + runs.phases() * protocol.roundOrder().perPhase();
        DeepStack.call(() -> {
            WholeRunValidation<P> steps = new WholeRunValidation<>(
                    protocol, copy.asRead(), copy.reading().constants());
            runs.sizes().forEach(n -> steps.drawn(n, rounds, seed() + n, EFFORT));
            return true;
        });
    }

    private long seed() {
        return copy.options().validationSeed();
    }
}
