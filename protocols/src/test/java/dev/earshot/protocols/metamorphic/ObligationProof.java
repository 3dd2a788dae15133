package dev.earshot.protocols.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.prove.smt.SmallGroups;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the prover made of one obligation. Small groups are searched only if the first strategies fail.
 *
 * @param least the smallest group that the constraints allow
 * @param units of all attempts, without the bounded check, whose cost depends on how many values it tries
 * @param strategies those that proved a part of it
 */
record ObligationProof(Sequent sequent, int least, Outcome outcome, long units, Set<ProofStrategy> strategies) {
    private static final Prover PROVER = new Prover(Settings.USUAL);

    /** Those of a protocol, up to the first that is not proved. That assumptions are satisfiable is not asked. */
    static List<ObligationProof> of(Protocol<?> protocol) {
        Reader reader = Reader.create();
        Reading reading = reader.read(protocol);
        assertThat(reading.refusals()).as(protocol.name()).isEmpty();
        Session session = new Session(
                AuxiliaryInvariants.added(reader, protocol, reading.system().orElseThrow(), PROVER), PROVER);
        List<ProofObligation> obligations = session.proofObligations().stream()
                .filter(it -> it.kind() != ProofObligation.Kind.POSSIBLE)
                .toList();
        List<ObligationProof> proofs = new ArrayList<>();
        for (ProofObligation obligation : obligations) {
            if (areProved(proofs)) {
                proofs.add(of(obligation.alternatives().get(0), session.groups().least(), ProofStrategy.TABLE));
            }
        }
        return proofs;
    }

    private static ObligationProof of(Sequent sequent, int least, List<ProofStrategy> table) {
        ProofSearch.Goal goal = new ProofSearch.Goal(PROVER, sequent, table);
        Optional<Outcome.Proved> quick = goal.glance();
        if (quick.isPresent()) {
            return new ObligationProof(sequent, least, quick.get(), quick.get().effort(), goal.contributors());
        }
        SmallGroups small = PROVER.searched(List.of(sequent), least).get(0);
        long check = small.effort();
        Outcome outcome = goal.prove(small, Prover.Patience.WHOLE);
        return new ObligationProof(sequent, least, outcome, outcome.effort() - check, goal.contributors());
    }

    static boolean areProved(List<ObligationProof> proofs) {
        return proofs.stream().allMatch(ObligationProof::isProved);
    }

    static long effort(List<ObligationProof> proofs) {
        return proofs.stream().mapToLong(ObligationProof::units).sum();
    }

    boolean isProved() {
        return outcome instanceof Outcome.Proved;
    }

    /** Whether the other strategies together fail. */
    boolean needs(ProofStrategy strategy) {
        List<ProofStrategy> others =
                ProofStrategy.TABLE.stream().filter(it -> !it.equals(strategy)).toList();
        return !of(sequent, least, others).isProved();
    }
}
