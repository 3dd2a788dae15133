package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.RunObserver;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the claims of one instance: a {@link CutWatch} as it runs, and a {@link DeferredWatch} when it has finished.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public sealed interface InstanceWatch<P extends RoundProcess<?, ?>> extends RunObserver<P>
        permits CutWatch, DeferredWatch {
    /** Ends the instance here, whatever its processes do later, and checks what is pending. */
    void finish();

    /** How much was checked so far, and where claims held. */
    Looked looked();

    /**
     * The first claim that was found to be false, with the run that led there.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw
     */
    Optional<BrokenRun> broken();

    /**
     * The first assumption on heard-of sets that was found to be broken, and in which round, the first being 1.
     *
     * @throws dev.earshot.specs.ProtocolException if the code of a claim threw
     */
    Optional<String> brokenAssumption();
}
