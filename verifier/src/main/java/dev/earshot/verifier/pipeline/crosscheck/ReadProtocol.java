package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.VerificationScheduler;

/**
 * A protocol and what was read of it, with the means to check that.
 *
 * @param reading has no refusals
 * @param options their cases are those of translation validation and of the check of premises
 * @param <P> the processes
 */
public record ReadProtocol<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol,
        Reading reading,
        ProtocolCodeDigests code,
        VerificationServices services,
        Options options) {
    /** The subject of a validation with all the cases that the user has asked for. */
    public ReadProtocol(Protocol<P> protocol, Reading reading, VerificationServices services) {
        this(protocol, reading, new ProtocolCodeDigests(protocol), services, services.options());
    }

    public TaskResultCache results() {
        return services.results();
    }

    public VerificationScheduler scheduler() {
        return services.scheduler();
    }

    /** Generates the obligations of a system that is made from this reading. */
    public ProofProblem<P> problemOf(RoundSystem system) {
        return ProofProblem.of(protocol, asRead(), system, code, services);
    }

    /** The system as the code says it. */
    public RoundSystem asRead() {
        return reading.read().orElseThrow();
    }

    /** The system after simplification, which is the one that is proved. */
    public RoundSystem simplified() {
        return reading.system().orElseThrow();
    }

    /** The branches and large numbers that the reader met. */
    ReadingTrace trace() {
        return reading.trace();
    }

    /** A copy with a quarter of the user's cases, for code that is mostly validated elsewhere. */
    public ReadProtocol<P> withFewerCases() {
        Options all = services.options();
        Options fewer = all.validating((int) ((all.validationCases() + 3L) / 4));
        return new ReadProtocol<>(protocol, reading, code, services, fewer);
    }
}
