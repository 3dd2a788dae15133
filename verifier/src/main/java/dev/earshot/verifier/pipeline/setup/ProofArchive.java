package dev.earshot.verifier.pipeline.setup;

import dev.earshot.verifier.Report;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.ProofEvidence;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps what one verification has proved, for those who want to check it without Earshot. */
public final class ProofArchive {
    /** The proof of one obligation. */
    public record Proof(String obligation, ProofEvidence evidence) {}

    /** Follows the name of a termination whose good rounds are derived. */
    private static final String DERIVED = ", derived";

    private Optional<RoundSystem> system = Optional.empty();
    private final List<Proof> proofs = new ArrayList<>();
    private final Map<String, GoodRoundChain> derived = new LinkedHashMap<>();
    private final List<Proof> ofDerived = new ArrayList<>();

    /** The system with all claims and lemmas, and the derived good rounds that the report gives; empty if the code was refused. */
    public synchronized Optional<RoundSystem> system(Report report) {
        List<DerivedRounds> given = report.details().terminations().derived();
        List<GoodRoundChain> chains = derived.entrySet().stream()
                .filter(it -> given.stream()
                        .anyMatch(rounds -> rounds.claim().equals(it.getKey())
                                || rounds.claim().equals(TerminationDiagnosis.UNCLAIMED)))
                .map(Map.Entry::getValue)
                .toList();
        return system.map(it -> it.claiming(
                it.claims(),
                Stream.concat(it.terminations().stream(), chains.stream()).toList()));
    }

    /** The proofs of the system, then those of the derived good rounds. */
    public synchronized List<Proof> proofs() {
        return Stream.concat(proofs.stream(), ofDerived.stream()).toList();
    }

    /**
     * Keeps the final proofs of a verification, in place of all that it has.
     *
     * @param proved the system that they are about
     * @param stated has the refuted claims too, which the other leaves out
     */
    public synchronized void keep(
            RoundSystem proved, RoundSystem stated, Prover prover, Map<ProofObligation, Certificate> certificates) {
        Stream.of(proofs, ofDerived, derived.keySet()).forEach(Collection::clear);
        List<GuidedClaim> claims = new ArrayList<>(stated.claims());
        Set<String> names = stated.stated();
        proved.claims().stream().filter(it -> !names.contains(it.name())).forEach(claims::add);
        List<GoodRoundChain> chains = stated.terminations().stream()
                .map(chain -> chainOf(proved, chain.name()).orElse(chain))
                .toList();
        system = Optional.of(proved.claiming(claims, chains));
        certificates.forEach((obligation, certificate) ->
                proofs.add(new Proof(obligation.name(), ProofEvidence.of(prover, certificate))));
    }

    /**
     * Keeps derived good rounds, in place of those that were tried before for the termination.
     *
     * @param certificates none unless they are proved
     */
    public synchronized void keepDerived(
            String termination, RoundSystem edited, Prover prover, Map<ProofObligation, Certificate> certificates) {
        String name = termination + DERIVED;
        chainOf(edited, termination)
                .ifPresent(it -> derived.put(
                        termination, new GoodRoundChain(name, new CodePlace("inferred", 0), it.start(), it.links())));
        certificates.forEach((obligation, certificate) ->
                ofDerived.add(new Proof("derived, " + obligation.name(), ProofEvidence.of(prover, certificate))));
    }

    private static Optional<GoodRoundChain> chainOf(RoundSystem system, String name) {
        return system.terminations().stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
    }
}
