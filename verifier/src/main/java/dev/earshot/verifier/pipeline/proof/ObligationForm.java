package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import java.util.Optional;

/** An obligation as it is tried: in its own round, or with the earlier rounds of its phase. */
record ObligationForm(ProofObligation single, Optional<ComposedObligation> composed) {
    ObligationForm(ProofObligation single) {
        this(single, Optional.empty());
    }

    /** Empty if no round of its phase precedes that of the obligation. */
    static Optional<ObligationForm> composed(ProofObligation single, Session session) {
        return session.composed().of(single).map(it -> new ObligationForm(single, Optional.of(it)));
    }

    ProofObligation asked() {
        return composed.map(ComposedObligation::composed).orElse(single);
    }

    /** The sequent of a form with one alternative. */
    Sequent sequent() {
        return asked().alternatives().get(0);
    }
}
