package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;

/** A fault of the prover, for tests of the checks that are to catch one. */
public final class PlantedProofs {
    private PlantedProofs() {}

    /** For deciding planted obligations, without inference. */
    public static VerificationServices services(Options options, ProofStore store, VerificationScheduler scheduler) {
        VerificationSetup setup = new VerificationSetup(
                options,
                Progress.none(),
                Reader.create(),
                store,
                Optional.empty(),
                InferenceMode.OFF,
                Optional.empty());
        return new VerificationServices(setup, scheduler);
    }

    /** Stores a short proof of each obligation of the claim, true or not. Such a proof has not had its bounded check. */
    public static void store(Protocol<?> protocol, String claim, Options options, ProofStore store) {
        Prover prover = new Prover(options.proving());
        Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);
        ProofsByPremises proofs =
                new ProofsByPremises(session, prover, options.proving(), new TaskResultCache(store, () -> false));
        Sequent trivial = new Sequent("trivial", List.of(), new Sequent.Labelled("true", Literal.TRUE));
        Outcome.Proved any = new ProofSearch.Goal(prover, trivial).glance().orElseThrow();
        session.proofObligations().stream()
                .filter(obligation -> obligation.claim().equals(claim))
                .forEach(obligation -> proofs.keep(new ObligationForm(obligation), any));
    }
}
