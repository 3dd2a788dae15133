package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores short proofs under their goals, with the premises that they need. A goal that follows from some premises follows
 * from more, so such a proof outlasts an edit of all other invariants.
 *
 * <p>An entry always describes a sequent that the prover has proved. The solver's unsatisfiable core only suggests a smaller
 * one, since it lacks the premises that were inlined. A proof from here replaces only the search for a proof: its premises must
 * still be satisfiable, and it still gets the bounded check. Any number of threads may use one instance.
 */
final class ProofsByPremises {
    /** A proof of less effort is found again for less than it costs to find out which premises it needs. */
    private static final long WORTH_NARROWING = 50_000;

    /** @param premises the hashes of the hypotheses from which the goal was proved */
    private record Proved(List<String> premises, long effort) {}

    private final Session session;
    private final Prover prover;
    private final Settings settings;
    private final TaskResultCache results;

    ProofsByPremises(Session session, Prover prover, Settings settings, TaskResultCache results) {
        this.session = session;
        this.prover = prover;
        this.settings = settings;
        this.results = results;
    }

    /** The effort of a stored proof of the form's goal, if the form has all of its premises. */
    Optional<Long> find(ObligationForm form) {
        return entry(form)
                .find(proof -> hashes(form.sequent())
                        .filter(it -> it.containsAll(proof.premises()))
                        .isPresent())
                .map(Proved::effort);
    }

    /** Stores a proof under all premises of its form. That takes no effort, and serves after an invariant is added. */
    void keep(ObligationForm form, Outcome.Proved proof) {
        keep(form, form.sequent(), proof.effort());
    }

    private void keep(ObligationForm form, Sequent proved, long effort) {
        TaskResultCache.Entry<Proved> entry = entry(form);
        if (entry.isStored()) {
            hashes(proved).ifPresent(premises -> entry.keep(new Proved(premises, effort)));
        }
    }

    /** Proves the goal again without the stated premises that this proof has not used, and stores that in its place. */
    void narrow(ObligationForm form, Outcome.Proved proof) {
        if (proof.effort() < WORTH_NARROWING || !entry(form).isStored()) {
            return;
        }
        Sequent whole = form.sequent();
        Set<String> core = prover.core(proof.certificate());
        Set<String> stated = session.model().stated().stream()
                .flatMap(name -> Stream.of(name, name + ", after"))
                .collect(Collectors.toSet());
        List<Labelled> used = whole.hypotheses().stream()
                .filter(each -> core.contains(each.label()) || !stated.contains(each.label()))
                .toList();
        Sequent narrow = new Sequent(whole.name(), used, whole.goal());
        if (used.size() < whole.hypotheses().size()
                && new ProofSearch.Goal(prover, narrow).persist().isPresent()) {
            keep(form, narrow, proof.effort());
        }
    }

    /** Several rounds and algorithms can have the same goal, so the names keep their entries apart. */
    private TaskResultCache.Entry<Proved> entry(ObligationForm form) {
        String name = form.single().name();
        return results.of(
                Proved.class,
                name,
                () -> List.of(
                        session.model().name(),
                        name,
                        form.composed().isPresent(),
                        form.sequent().goal(),
                        settings));
    }

    /** Empty unless every hypothesis has one. */
    private Optional<List<String>> hashes(Sequent sequent) {
        List<String> hashes = sequent.hypotheses().stream()
                .flatMap(each -> results.hashOf(each.formula()).stream())
                .toList();
        return Optional.of(hashes)
                .filter(it -> it.size() == sequent.hypotheses().size());
    }
}
