package dev.earshot.verifier.variation;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.Refusal;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.PremiseCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What the claims of an algorithm follow from: the invariants and assumptions that were enough for their proofs. Others
 * may be enough too.
 *
 * @param refusals why the code cannot be read; if there are refusals, everything else is empty
 * @param claims in the order in which their obligations are shown
 * @param idle invariants and lemmas that are not needed to prove the other claims; empty if any obligation is open
 * @param unused assumptions that no proof used; none if something is open
 */
public record Reasons(List<Refusal> refusals, List<Reason> claims, List<String> idle, List<String> unused) {
    /**
     * Why one claim holds.
     *
     * @param claim its name
     * @param open the words of the obligations for which no proof was found, by name
     * @param invariants the invariants and lemmas that its proofs used besides itself, by name, with the rounds of those
     *     proofs; a proof may use a premise in an earlier round of its phase
     * @param assumptions the same of assumptions and constraints
     */
    public record Reason(
            String claim,
            Map<String, String> open,
            Map<String, List<String>> invariants,
            Map<String, List<String>> assumptions) {
        /** Copies the lists. */
        public Reason {
            open = Collections.unmodifiableMap(new LinkedHashMap<>(open));
            invariants = Collections.unmodifiableMap(new LinkedHashMap<>(invariants));
            assumptions = Collections.unmodifiableMap(new LinkedHashMap<>(assumptions));
        }
    }

    /** Copies the lists. */
    public Reasons {
        refusals = List.copyOf(refusals);
        claims = List.copyOf(claims);
        idle = List.copyOf(idle);
        unused = List.copyOf(unused);
    }

    /** Proves the claims, and looks at what the proofs used. No counterexamples are searched. */
    public static Reasons of(Reader reader, Protocol<?> protocol, Options options, Progress progress) {
        return of(reader, protocol, options, progress, ProofStore.none(), UnaryOperator.identity());
    }

    /** The same after a verification of all claims, whose inferred lemmas are explained like stated invariants. */
    public static Reasons after(
            Report verified,
            Reader reader,
            Protocol<?> protocol,
            Options options,
            Progress progress,
            ProofStore store) {
        return of(reader, protocol, options, progress, store, system -> ClaimAccounting.withLemmas(verified, system));
    }

    private static Reasons of(
            Reader reader,
            Protocol<?> protocol,
            Options options,
            Progress progress,
            ProofStore store,
            UnaryOperator<RoundSystem> addLemmas) {
        Reading reading = reader.read(protocol);
        if (reading.system().isEmpty()) {
            return new Reasons(Extract.of(reader, protocol).refusals(), List.of(), List.of(), List.of());
        }
        Prover prover = new Prover(options.proving());
        RoundSystem stated = reading.system().get();
        TaskResultCache results = new TaskResultCache(store, () -> prover.stoppedByClock() > 0);
        RoundSystem system = addLemmas.apply(
                AuxiliaryInvariants.of(reader, protocol, stated).added(results, options.proving(), () -> prover));
        Session session = new Session(system, prover);
        try (Workers workers = new Workers(options.threads(), progress::at)) {
            List<ProofObligation> obligations = session.proofObligations();
            new PremiseCheck<>(protocol, reading.read().orElseThrow(), stated, system, obligations)
                    .stored(
                            results,
                            new ProtocolCodeDigests(protocol),
                            options.validationSeed(),
                            options.validationCases(),
                            prover::isCancelled);
            List<Optional<Set<String>>> used = workers.all(
                    obligations, ProofObligation::name, obligation -> used(session, obligation, results, options));
            return new Explained(system, obligations, used).reasons();
        }
    }

    /** The labels of the hypotheses that are enough; empty if there is no proof. */
    private static Optional<Set<String>> used(
            Session session, ProofObligation obligation, TaskResultCache results, Options options) {
        List<Sequent> ways = new ArrayList<>(obligation.alternatives());
        session.composed().of(obligation).ifPresent(composed -> ways.add(composed.sequent()));
        for (Sequent sequent : ways) {
            // the key of a sequent has no labels
            Used used = results.of(Used.class, () -> List.of(sequent, labels(sequent.hypotheses()), options.proving()))
                    .orElse(() -> session.prove(sequent) instanceof Outcome.Proved proof
                            ? new Used(true, labels(session.needed(sequent, proof)))
                            : new Used(false, List.of()));
            if (used.isProved()) {
                return Optional.of(new LinkedHashSet<>(used.labels()));
            }
        }
        return Optional.empty();
    }

    private static List<String> labels(List<Labelled> hypotheses) {
        return hypotheses.stream().map(Labelled::label).toList();
    }

    /** The hypotheses that the proof of one sequent needs, as the store keeps them. */
    record Used(boolean isProved, List<String> labels) {}

    /** Sorts what was used by claims. */
    private record Explained(RoundSystem system, List<ProofObligation> obligations, List<Optional<Set<String>>> used) {
        Reasons reasons() {
            Map<String, Reason> all = new LinkedHashMap<>();
            for (ProofObligation obligation : obligations) {
                all.computeIfAbsent(obligation.claim(), this::reason);
            }
            List<String> assumptions =
                    system.assumptions().stream().map(GuidedClaim::name).toList();
            List<Reason> claims = all.values().stream()
                    .filter(reason -> !assumptions.contains(reason.claim()))
                    .toList();
            if (all.values().stream().anyMatch(reason -> !reason.open().isEmpty())) {
                // without a proof, its dependencies are unknown
                return new Reasons(List.of(), claims, List.of(), List.of());
            }
            List<String> invariants = names(each -> each.isInvariant() || each.isLemma());
            Set<String> needed = needed(all, new HashSet<>(invariants));
            Set<String> assumed = new HashSet<>();
            claims.forEach(reason -> assumed.addAll(reason.assumptions().keySet()));
            return new Reasons(
                    List.of(),
                    claims,
                    invariants.stream().filter(name -> !needed.contains(name)).toList(),
                    assumptions.stream().filter(name -> !assumed.contains(name)).toList());
        }

        private List<String> names(Predicate<GuidedClaim> which) {
            return system.claims().stream().filter(which).map(GuidedClaim::name).toList();
        }

        /** The invariants on which other claims rest, and those on which these rest, and so on. */
        private static Set<String> needed(Map<String, Reason> claims, Set<String> invariants) {
            Set<String> needed = new HashSet<>();
            Deque<String> open = new ArrayDeque<>();
            claims.keySet().stream()
                    .filter(claim -> !invariants.contains(claim))
                    .forEach(open::add);
            while (!open.isEmpty()) {
                Reason reason = claims.get(open.remove());
                for (String invariant :
                        reason == null ? Set.<String>of() : reason.invariants().keySet()) {
                    if (needed.add(invariant)) {
                        open.add(invariant);
                    }
                }
            }
            return needed;
        }

        private Reason reason(String claim) {
            List<GuidedClaim> given = new ArrayList<>(system.assumptions());
            given.addAll(system.constraints());
            List<GuidedClaim> invariants = new ArrayList<>(system.presence());
            invariants.removeIf(each -> each.name().equals(claim));
            system.claims().stream()
                    .filter(each -> (each.isInvariant() || each.isLemma())
                            && !each.name().equals(claim))
                    .forEach(invariants::add);
            Map<String, String> open = new LinkedHashMap<>();
            for (int i = 0; i < obligations.size(); i++) {
                if (obligations.get(i).claim().equals(claim) && used.get(i).isEmpty()) {
                    open.put(obligations.get(i).name(), obligations.get(i).located());
                }
            }
            return new Reason(claim, open, used(claim, invariants), used(claim, given));
        }

        /** Those of these claims that the proofs of one claim used, with the rounds of those proofs. */
        private Map<String, List<String>> used(String claim, List<GuidedClaim> stated) {
            Map<String, List<String>> rounds = new LinkedHashMap<>();
            for (GuidedClaim each : stated) {
                Set<String> in = new LinkedHashSet<>();
                for (int i = 0; i < obligations.size(); i++) {
                    if (obligations.get(i).claim().equals(claim)
                            && used.get(i).orElse(Set.of()).contains(each.name())) {
                        in.add(system.rounds().get(obligations.get(i).round()).name());
                    }
                }
                if (!in.isEmpty()) {
                    rounds.put(each.name(), List.copyOf(in));
                }
            }
            return rounds;
        }
    }
}
