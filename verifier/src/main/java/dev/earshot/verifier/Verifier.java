package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.pipeline.Verifications;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.ProofArchive;
import dev.earshot.verifier.pipeline.setup.TerminationHelp;
import dev.earshot.verifier.pipeline.setup.VerificationMode;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Verifies protocols: reads the compiled code and its claims, proves the claims for every n, and shows an executed run
 * for each false claim.
 */
public final class Verifier {
    private final VerificationSetup setup;
    private final Set<VerificationScheduler> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isCancelled;

    /** A verifier with the usual options, quoting sources where builds customarily keep them. */
    public Verifier() {
        this(Options.usual(), Progress.none(), Reader.create(), ProofStore.none());
    }

    /** A verifier with these options that proves everything anew. */
    public Verifier(Options options, Progress progress, Reader reader) {
        this(options, progress, reader, ProofStore.none());
    }

    /** A verifier with these options that reuses the results in the store. */
    public Verifier(Options options, Progress progress, Reader reader, ProofStore store) {
        this(new VerificationSetup(
                options, progress, reader, store, Optional.empty(), InferenceMode.SUGGEST, Optional.empty()));
    }

    /** A verifier that proves everything anew and asks a second solver about every proof. */
    public Verifier(Options options, Progress progress, Reader reader, SecondSolver second) {
        this(new VerificationSetup(
                options,
                progress,
                reader,
                ProofStore.none(),
                Optional.of(second),
                InferenceMode.SUGGEST,
                Optional.empty()));
    }

    private Verifier(VerificationSetup setup) {
        this.setup = setup;
    }

    /**
     * A new verifier with the settings of this one, which is cancelled on its own. One that comes from a constructor
     * proves from the stated invariants, and only suggests others in its advice.
     *
     * @param infers true to infer and prove missing invariants, as {@code earshot verify} does; false not to search
     *     for them at all, as with {@code --no-infer}
     * @see Report#inferred()
     */
    public Verifier inferring(boolean infers) {
        return new Verifier(setup.with(infers ? InferenceMode.PROVE : InferenceMode.OFF, setup.lemmas()));
    }

    /**
     * A new verifier with the settings of this one that checks only the claims that it is asked for, given all invariants.
     *
     * @hidden
     */
    @Internal
    public Verifier assumingOthers() {
        return new Verifier(setup.with(InferenceMode.OFF, setup.lemmas()).with(VerificationMode.ALONE));
    }

    /**
     * A new verifier with the settings of this one that says of a refuted termination whether more good rounds would help.
     * That can take as long as the verification, so it is for reports that a person reads.
     *
     * @hidden
     */
    @Internal
    public Verifier diagnosing() {
        return new Verifier(setup.with(TerminationHelp.DIAGNOSIS));
    }

    /**
     * The same, and it derives good rounds where agreement is claimed without a termination, or the conditions of one are
     * too weak. The protocol must be that of a class, since the derived claim is compiled beside it.
     *
     * @hidden
     */
    @Internal
    public Verifier deriving() {
        return new Verifier(setup.with(TerminationHelp.DERIVATION));
    }

    /**
     * A new verifier with the settings of this one that tries these lemmas and good rounds before it searches, and adds those
     * that it proves.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("exports")
    public Verifier startingFrom(LastFindings findings) {
        return new Verifier(setup.with(findings));
    }

    /**
     * A new verifier with the settings of this one that {@linkplain #inferring infers} invariants, and first tries the
     * lemmas in a folder. They are proved like any other invariant, so a stale or damaged file costs only time.
     *
     * <pre>{@code
     * Report report = new Verifier().withLemmas(Path.of("earshot-lemmas"), false).verify(protocol);
     * }</pre>
     *
     * @param folder has a file for each algorithm; need not exist
     * @param saves whether a verification of all claims writes the lemmas that it has proved; a note in the report says
     *     if that fails
     * @since 0.6.0
     */
    public Verifier withLemmas(Path folder, boolean saves) {
        return new Verifier(setup.with(InferenceMode.PROVE, Optional.of(new LemmaDirectory(folder, saves))));
    }

    /**
     * A new verifier with the settings of this one that proves everything anew, and puts its proofs into the archive.
     *
     * @hidden
     */
    @Internal
    public Verifier archiving(ProofArchive archive) {
        return new Verifier(setup.with(archive));
    }

    /**
     * Verifies all claims of the protocol.
     *
     * @throws Disagreement if a run among two or three processes breaks a claim that was proved
     * @throws AssertionError if Earshot contradicts itself: an error of the verifier, not of the protocol
     */
    public Report verify(Protocol<?> protocol) {
        return verified(protocol, Set.of());
    }

    /**
     * Verifies some of the protocol's claims, and the invariants that they depend on.
     *
     * @param claims their names; {@code definedness} asks only that no operation fails
     * @throws IllegalArgumentException if it has no claim or termination of such a name
     * @throws Disagreement if a run among two or three processes breaks a claim that was proved
     * @throws AssertionError if Earshot contradicts itself: an error of the verifier, not of the protocol
     */
    public Report verify(Protocol<?> protocol, Set<String> claims) {
        for (String claim : claims) {
            if (!ClaimAccounting.isDefinedness(claim)
                    && !ClaimStatusTable.of(protocol.spec()).has(claim)) {
                throw new IllegalArgumentException(protocol.name() + " has no claim \"" + claim + "\"");
            }
        }
        return verified(protocol, claims);
    }

    /** Makes running verifications end soon, with unknown for what is not decided; callable from any thread. */
    public void cancel() {
        isCancelled = true;
        running.forEach(VerificationScheduler::cancel);
    }

    /**
     * Compares a reading with the running code, as every verification does.
     *
     * @return what the comparison left open, as notes
     * @throws AssertionError if they differ: an error of the reader, not of the protocol
     * @hidden
     */
    @Internal
    public List<String> validate(Protocol<?> protocol, Reading reading) {
        return scheduled(scheduler -> Verifications.validate(protocol, reading, setup, scheduler));
    }

    /**
     * Makes the cross-checks of a verification, for a proof of all claims from other obligations than the usual ones.
     *
     * @return whether the proof may be reported; it may not if the code is refused, or the checks were cancelled
     * @throws Disagreement if a run breaks a claim
     * @throws AssertionError if a check finds another fault of Earshot
     * @hidden
     */
    @Internal
    public boolean admitsProofOfAll(Protocol<?> protocol) {
        return scheduled(scheduler -> Verifications.admitsProofOfAll(protocol, setup, scheduler));
    }

    private <R> R scheduled(Function<VerificationScheduler, R> work) {
        VerificationScheduler scheduler = setup.scheduler();
        running.add(scheduler);
        try (scheduler) {
            if (isCancelled) {
                scheduler.cancel();
            }
            return work.apply(scheduler);
        } finally {
            running.remove(scheduler);
        }
    }

    private Report verified(Protocol<?> protocol, Set<String> claims) {
        UncheckedClaims.refuse(protocol);
        // where all claims are asked for, none is left to take as given
        VerificationSetup fitting = claims.isEmpty() ? setup.with(VerificationMode.FULL) : setup;
        return scheduled(scheduler -> Verifications.verify(protocol, claims, fitting, scheduler));
    }
}
