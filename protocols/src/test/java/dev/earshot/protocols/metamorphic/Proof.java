package dev.earshot.protocols.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.routine.RoutineInvariants;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.ProofSearch;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.smt.strategy.Strategy;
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
record Proof(Sequent sequent, int least, Outcome outcome, long units, Set<Strategy> strategies) {
    private static final Prover PROVER = new Prover(Settings.USUAL);

    /** Those of a protocol, up to the first that is not proved. That assumptions are satisfiable is not asked. */
    static List<Proof> of(Protocol<?> protocol) {
        Reader reader = Reader.create();
        Reading reading = reader.read(protocol);
        assertThat(reading.refusals()).as(protocol.name()).isEmpty();
        Session session = new Session(
                RoutineInvariants.added(
                        reader, protocol, reading.system().orElseThrow().model(), PROVER),
                PROVER);
        List<ProofObligation> obligations = session.proofObligations().stream()
                .filter(it -> it.kind() != Obligation.Kind.POSSIBLE)
                .toList();
        List<Proof> proofs = new ArrayList<>();
        for (ProofObligation obligation : obligations) {
            if (areProved(proofs)) {
                proofs.add(of(obligation.alternatives().get(0), session.groups().least(), Strategy.TABLE));
            }
        }
        return proofs;
    }

    private static Proof of(Sequent sequent, int least, List<Strategy> table) {
        ProofSearch.Goal goal = new ProofSearch.Goal(PROVER, sequent, table);
        Optional<Outcome.Proved> quick = goal.glance();
        if (quick.isPresent()) {
            return new Proof(sequent, least, quick.get(), quick.get().effort(), goal.contributors());
        }
        SmallGroups small = PROVER.searched(List.of(sequent), least).get(0);
        long check = small.effort();
        Outcome outcome = goal.prove(small, Prover.Patience.WHOLE);
        return new Proof(sequent, least, outcome, outcome.effort() - check, goal.contributors());
    }

    static boolean areProved(List<Proof> proofs) {
        return proofs.stream().allMatch(Proof::isProved);
    }

    static long effort(List<Proof> proofs) {
        return proofs.stream().mapToLong(Proof::units).sum();
    }

    boolean isProved() {
        return outcome instanceof Outcome.Proved;
    }

    /** Whether the other strategies together fail. */
    boolean needs(Strategy strategy) {
        List<Strategy> others =
                Strategy.TABLE.stream().filter(it -> !it.equals(strategy)).toList();
        return !of(sequent, least, others).isProved();
    }
}
