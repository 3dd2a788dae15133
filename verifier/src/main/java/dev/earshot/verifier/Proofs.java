package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.counterexample.Execution;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Bounds;
import dev.earshot.verifier.smt.Certificate;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides obligations one by one: a proof for all n, an executed counterexample to induction, or neither.
 *
 * @param <P> the processes
 */
final class Proofs<P extends RoundProcess<?, ?>> {
    private final Session session;
    private final Settings settings;
    private final Verdict.Proved proved;
    private final ProofStore store;
    private final Counterexamples<P> counterexamples;
    private final Culprits culprits;
    private final Advice advice;
    /**
     * Proofs kept by this verification: if it used them for other obligations, its effort would depend on the order.
     */
    private final Set<Path> made = ConcurrentHashMap.newKeySet();

    /** By obligation, the alternative that could be proved. */
    private final Map<Obligation, Sequent> shown = new ConcurrentHashMap<>();

    /** What was proved now, and by what. */
    private final Map<Obligation, Certificate> certificates = new ConcurrentHashMap<>();

    private final String className;

    /**
     * @param settings those of the prover
     * @param proved the verdict to give for a proof
     * @param store where proofs are kept
     * @param culprits which tell the part of a claim that is false
     */
    Proofs(
            Session session,
            Settings settings,
            Verdict.Proved proved,
            ProofStore store,
            Counterexamples<P> counterexamples,
            Culprits culprits,
            String className) {
        this.session = session;
        this.proved = proved;
        this.settings = settings;
        this.store = store;
        this.counterexamples = counterexamples;
        this.culprits = culprits;
        this.advice = new Advice(session.system());
        this.className = className;
    }

    /** The report on an obligation that needs no solving: it was proved before, or cannot be decided. */
    Optional<ObligationReport> known(Obligation obligation) {
        long start = System.nanoTime();
        if (obligation.alternatives().isEmpty()) {
            String why =
                    "\"" + obligation.name() + "\" is about code that cannot be read as logic, so it is not proved that"
                            + " it does not throw; "
                            + (obligation.name().startsWith(Obligations.OUTPUT)
                                    ? "put out what the state holds, and make texts of it elsewhere"
                                    : "ask the mailbox and calculate with integers, as in 2 * in.size() > n()");
            return Optional.of(report(obligation, unknown(why), 0, start, false));
        }
        OptionalLong effort = place(obligation)
                .filter(place -> !made.contains(place))
                .map(ProofStore::effort)
                .orElse(OptionalLong.empty());
        return effort.isEmpty()
                ? Optional.empty()
                : Optional.of(report(obligation, proved, effort.getAsLong(), start, true));
    }

    private Optional<Path> place(Obligation obligation) {
        return obligation.kind() == Obligation.Kind.POSSIBLE ? Optional.empty() : store.place(obligation, settings);
    }

    /**
     * The report on an obligation whose proof would be pointless, with a small counterexample if there is one.
     *
     * @param small what is known from small groups, if anything
     * @param why why a proof is not looked for
     */
    ObligationReport passOver(Obligation obligation, Optional<SmallGroups> small, String why) {
        long start = System.nanoTime();
        Verdict verdict = small.flatMap(SmallGroups::refuted)
                .map(refuted -> executed(obligation, refuted.structure()))
                .orElseGet(() -> new Verdict.Unknown(
                        why, small.flatMap(SmallGroups::held).map(Proofs::held), ""));
        return report(obligation, verdict, small.map(SmallGroups::effort).orElse(0L), start, false);
    }

    /**
     * Looks for a proof.
     *
     * @param small what is known from small groups, if anything
     */
    ObligationReport decide(Obligation obligation, Optional<SmallGroups> small, Patience patience) {
        long start = System.nanoTime();
        Outcome outcome = null;
        long effort = 0;
        for (Sequent sequent : obligation.alternatives()) {
            outcome = small.isPresent() ? session.prove(small.get(), patience) : session.prove(sequent);
            effort += outcome.effort();
            if (outcome instanceof Outcome.Proved && isOfNoGroup(obligation, sequent)) {
                outcome = null;
            } else if (outcome instanceof Outcome.Proved found) {
                certificates.put(obligation, found.certificate());
                shown.put(obligation, sequent);
                break;
            }
        }
        Verdict verdict = verdict(obligation, outcome);
        if (verdict instanceof Verdict.Proved) {
            verdict = switch (session.possibility(obligation)) {
                case SEEN -> verdict;
                case NONE ->
                    new Verdict.Vacuous(
                            "the premises contradict each other for every n, which was proved, so a proof says nothing");
                case NOT_KNOWN ->
                    unknown("there is a proof, but no group was found that satisfies its premises, " + searched()
                            + ", so it may say nothing");
            };
        }
        if (verdict instanceof Verdict.Proved && session.isCancelled()) {
            verdict = unknown("cancelled, perhaps before the premises were known to be possible");
        }
        if (verdict instanceof Verdict.Proved) {
            long used = effort;
            place(obligation).ifPresent(place -> {
                made.add(place);
                ProofStore.keep(place, used);
            });
        }
        return report(obligation, verdict, effort, start, false);
    }

    /** Whether it speaks only of larger groups than are known to be allowed, of which everything is true. */
    private boolean isOfNoGroup(Obligation obligation, Sequent sequent) {
        return obligation.kind() == Obligation.Kind.POSSIBLE
                && session.possibility(sequent.hypotheses()) != Session.Possibility.SEEN;
    }

    /** How an obligation was shown, if it was: the alternative that could be proved. */
    Optional<Sequent> shown(Obligation obligation) {
        return Optional.ofNullable(shown.get(obligation));
    }

    /** By what an obligation was proved in this verification; empty if its proof was kept from an earlier one. */
    Optional<Certificate> certificate(Obligation obligation) {
        return Optional.ofNullable(certificates.get(obligation));
    }

    private ObligationReport report(Obligation obligation, Verdict verdict, long effort, long start, boolean cached) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        return new ObligationReport(
                obligation.name(), place(className, obligation.where()), verdict, effort, time, cached);
    }

    static Place place(String className, dev.earshot.verifier.transition.CodePlace where) {
        String home = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (where.packageName() == null || where.packageName().equals(home)) {
            return new Place(className, where.file(), where.line());
        }
        // code of another package: a base class, a helper, or a claim of the library
        String type = where.file().replaceFirst("\\.[^.]*$", "");
        return new Place(
                where.packageName().isEmpty() ? type : where.packageName() + "." + type, where.file(), where.line());
    }

    private Verdict verdict(Obligation obligation, Outcome outcome) {
        if (outcome instanceof Outcome.Proved) {
            return proved;
        }
        if (obligation.kind() == Obligation.Kind.POSSIBLE) {
            return switch (session.possibility(obligation)) {
                case NONE ->
                    new Verdict.Vacuous(
                            "that no heard-of sets satisfy it was proved for every n, so a proof says nothing");
                case SEEN ->
                    unknown("it is possible in small groups; that it is in all of n >= "
                            + Math.max(4, session.groups().least())
                            + " is not shown by letting all hear"
                            + " of all, of all that are alive, of the coordinator, of themselves, of all others, or of"
                            + " nobody" + Advice.possible(obligation));
                case NOT_KNOWN -> unknown("no heard-of sets were found that satisfy it, " + searched());
            };
        }
        if (outcome instanceof Outcome.Refuted refuted) {
            return executed(obligation, refuted.structure());
        }
        Outcome.Unknown unknown = (Outcome.Unknown) outcome;
        return new Verdict.Unknown(
                unknown.reason(), unknown.held().map(Proofs::held), unknown.leaf(), advice.toTry(obligation, unknown));
    }

    private static Verdict.Held held(Outcome.Held held) {
        Bounds bounds = held.bounds();
        return new Verdict.Held(
                held.from(), held.to(), bounds.smallest(), bounds.largest(), bounds.further(), bounds.values());
    }

    private static Verdict unknown(String why) {
        return new Verdict.Unknown(why, Optional.empty(), "");
    }

    /** Where what satisfies premises was searched, as a clause. */
    private String searched() {
        return session.groups().allowed().isEmpty()
                ? "and none that the constraints allow at all"
                : "among those of " + session.groups()
                        + ", with few values and integers near 0 and the constants in the code";
    }

    /** Which parts of the claim that the run breaks are false, as reports say it. */
    static List<Verdict.FalsePart> parts(Culprits culprits, String className, Trace trace) {
        return culprits.of(trace).stream()
                .map(part -> new Verdict.FalsePart(part.text(), place(className, part.where()), part.bindings()))
                .toList();
    }

    private Verdict executed(Obligation obligation, Structure structure) {
        Execution execution = counterexamples.execute(obligation, structure);
        if (execution instanceof Execution.Reproduced reproduced) {
            List<Verdict.FalsePart> parts = parts(culprits, className, reproduced.trace());
            return reproduced.trace().schedule().start().isPresent()
                    ? new Verdict.NotInductive(reproduced.trace(), parts, advice.missing(obligation))
                    : new Verdict.Refuted(reproduced.trace(), parts);
        }
        String why = execution instanceof Execution.Undefined undefined
                ? undefined.why()
                : ((Execution.OnlyWithFreeChoice) execution).why();
        return unknown(why);
    }
}
