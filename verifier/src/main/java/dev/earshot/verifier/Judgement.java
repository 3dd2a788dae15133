package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.Branches;
import dev.earshot.verifier.session.Remainder;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reaches verdicts on the claims of one protocol. Cheap checks come first, so that false claims are found before any
 * proof is tried. It explores the first phases among few processes, and then searches small groups for rounds that
 * break an invariant. It tries no proof of a refuted claim, or of one that depends on it.
 *
 * @param <P> the processes
 */
final class Judgement<P extends RoundProcess<?, ?>> {
    /**
     * The state budget of the first search for mistakes, as a multiple of the budget for cross-checking proofs. These
     * states are cheap because they need no clocks.
     */
    private static final long GLANCE = 20;
    /** The same multiple for finding a run, once something has failed. */
    private static final long SUSPICION = 100;

    private static final int LARGEST_EXPLORED = 5;
    /** Among more processes than these, the solver finds a short run sooner than the explorer. */
    private static final int EXPLORED_WELL = 2;
    /** A run against a termination is looked for in the group of its counterexample, and in the next up to this. */
    private static final int LARGEST_STALLING = 3;

    private final Protocol<P> protocol;
    private final TransitionSystem system;
    private final Options options;
    private final Session session;
    private final Workers workers;
    private final Progress progress;
    private final Proofs<P> proofs;
    private final Counterexamples.Loader<P> loader;
    private final Instances<P> instances;
    private final SmallRuns<P> runs;
    private final Executions<P> executions;
    private final Culprits culprits;

    /** By claim, a run from an initial state that breaks it. */
    private final Map<String, Trace> broken = new LinkedHashMap<>();

    /** Claims that no run breaks, though they rest on some that do not hold. */
    private final Set<String> settled = new HashSet<>();

    private boolean isSuspect;
    private final Set<Obligation> passedOver = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param searcher looks for runs
     * @param culprits tell the part of a claim that is false
     */
    Judgement(
            Protocol<P> protocol,
            Session session,
            Options options,
            Prover searcher,
            Workers workers,
            Progress progress,
            ProofStore store,
            Culprits culprits) {
        this.protocol = protocol;
        this.session = session;
        this.system = session.system();
        this.options = options;
        this.workers = workers;
        this.progress = progress;
        this.culprits = culprits;
        this.instances = Instances.of(protocol);
        this.loader = instances.loader();
        this.runs = new SmallRuns<>(
                instances,
                system.initial().input(),
                options.phases() * system.rounds().size(),
                session::isCancelled);
        this.executions = new Executions<>(searcher, options, session.groups(), protocol, loader, system);
        this.proofs = new Proofs<>(
                session,
                options.proving(),
                Conclusions.proved(system),
                store,
                new Counterexamples<>(loader, system),
                culprits,
                protocol.type().getName());
    }

    /** The verdicts, the runs that they met, and what a reader should know besides. */
    record Verdicts(
            Map<Obligation, ObligationReport> decided,
            List<Report.ClaimReport> claims,
            List<Report.Explored> explored,
            List<String> notes) {}

    Proofs<P> proofs() {
        return proofs;
    }

    Verdicts verdicts() {
        List<Obligation> obligations = session.obligations();
        explore(openNames(), GLANCE);
        Map<Obligation, ObligationReport> decided = decided(obligations);
        if (!options.quick() && !session.isCancelled()) {
            progress.allDecided(List.copyOf(decided.values()));
        }
        if (!obligations.isEmpty()) {
            notes.addAll(Conclusions.constraints(system));
            notes.addAll(weaknesses(obligations));
            notes.addAll(options.quick() ? List.of() : branches());
        }
        Map<Obligation, ObligationReport> failed = failed(decided);
        Set<String> failing = claims(failed.keySet(), Obligation::isFoundation);
        if (!failing.isEmpty() && !holdInSmallGroups(failing, failed)) {
            suspect(failing);
        }
        List<StatedClaim> open = open().stream()
                .filter(claim -> Floor.of(claim, failed).isPresent())
                .toList();
        if (!open.isEmpty()) {
            int smallest = open.stream()
                    .mapToInt(claim -> Floor.of(claim, failed).getAsInt())
                    .min()
                    .getAsInt();
            executions.breaking(open, smallest, covered(open), this::refute);
        }
        if (!broken.containsKey(Obligations.DEFINEDNESS) && !settled.contains(Obligations.DEFINEDNESS)) {
            Floor.ofDefinedness(failed)
                    .ifPresent(smallest -> executions
                            .findUndefined(smallest)
                            .ifPresent(trace -> refute(Obligations.DEFINEDNESS, trace)));
        }
        requireAgreement(decided);
        Map<String, Trace> traces = new LinkedHashMap<>(broken);
        List<StatedClaim> reachable = system.claims().stream()
                .filter(claim -> claim.kind() == StatedClaim.Kind.REACHABLE)
                .toList();
        List<Optional<Trace>> found =
                workers.all(reachable, claim -> "runs: " + claim.name(), claim -> reaching(claim));
        for (int i = 0; i < reachable.size(); i++) {
            String name = reachable.get(i).name();
            found.get(i)
                    .or(() -> runs.reaching(
                            name, session.groups().least(), LARGEST_EXPLORED, SUSPICION * options.states()))
                    .ifPresent(trace -> traces.put(name, trace));
        }
        traces.putAll(unenforced(failed));
        List<Report.ClaimReport> claims = new Conclusions(
                        system, protocol, decided, proofs::shown, passedOver, traces, unreached(decided), culprits)
                .claims();
        List<Report.Explored> explored =
                new Meeting<>(instances, options.states(), session::isCancelled).of(claims, workers);
        Meeting.note(explored).ifPresent(notes::add);
        return new Verdicts(decided, claims, explored, notes);
    }

    /**
     * Looks closer if something does not hold: which claims are true all the same, and which runs break the others.
     *
     * @param failing the claims of which something is not proved
     */
    private void suspect(Set<String> failing) {
        Set<String> all = new HashSet<>(failing);
        all.addAll(broken.keySet());
        if (!isSuspect && !all.isEmpty()) {
            isSuspect = true;
            if (!options.quick()) {
                settled.addAll(new Remainder(session, workers).claims(all));
            }
            explore(openNames(), SUSPICION);
        }
    }

    /**
     * Whether these invariants lack only a proof. No small run then breaks what rests on them, so the other claims need
     * no closer look.
     */
    private boolean holdInSmallGroups(Set<String> failing, Map<Obligation, ObligationReport> failed) {
        Set<String> unproved = openNames();
        unproved.retainAll(claims(failed.keySet(), each -> true));
        if (isSuspect || !unproved.containsAll(failing) || Floor.ofAll(failed).orElse(0) <= options.largestRun()) {
            return false;
        }
        // the solver's integers were bounded, and those of runs are not
        explore(unproved, SUSPICION);
        return broken.isEmpty();
    }

    /**
     * A run among few processes. The smallest groups are explored first: a long run is a large formula.
     */
    private Optional<Trace> reaching(StatedClaim claim) {
        int least = session.groups().least();
        return runs.reaching(claim.name(), least, Math.min(least + 2, LARGEST_EXPLORED), options.states())
                .or(() -> executions.reaching(claim));
    }

    /** Keeps the run, and tells it; the first one is a smallest. */
    private void refute(String claim, Trace trace) {
        if (broken.putIfAbsent(claim, trace) == null) {
            progress.refuted(claim, trace);
        }
    }

    /**
     * No run may break a claim if everything that it depends on is proved.
     *
     * @throws Disagreement if one does
     */
    private void requireAgreement(Map<Obligation, ObligationReport> decided) {
        for (Map.Entry<String, Trace> run : broken.entrySet()) {
            boolean own = run.getKey().equals(Obligations.DEFINEDNESS)
                    || decided.keySet().stream().anyMatch(each -> each.claim().equals(run.getKey()));
            boolean proved = decided.entrySet().stream()
                    .filter(entry -> entry.getKey().isFoundation()
                            || entry.getKey().claim().equals(run.getKey()))
                    .allMatch(entry -> entry.getValue().verdict().isGood());
            if (own && proved) {
                Trace trace = run.getValue();
                throw new Disagreement(loader.load(trace.schedule().parameters()), run.getKey(), trace);
            }
        }
    }

    /** The obligations whose proof failed or that have a counterexample; they suggest that a run breaks a claim. */
    private Map<Obligation, ObligationReport> failed(Map<Obligation, ObligationReport> decided) {
        Map<Obligation, ObligationReport> failed = new LinkedHashMap<>(decided);
        failed.values()
                .removeIf(each ->
                        each.verdict().isGood() || options.quick() && each.verdict() instanceof Verdict.Unknown);
        return failed;
    }

    /** The claims that a run may break, as far as is known. */
    private List<StatedClaim> open() {
        return system.claims().stream()
                .filter(claim -> claim.kind() != StatedClaim.Kind.REACHABLE)
                .filter(claim -> !broken.containsKey(claim.name()) && !settled.contains(claim.name()))
                .toList();
    }

    private Set<String> openNames() {
        return open().stream().map(StatedClaim::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Looks for runs that break these claims, and tells them at once. */
    private void explore(Set<String> claims, long more) {
        long states = more * options.states();
        runs.breaking(
                claims,
                session.groups().least(),
                LARGEST_EXPLORED,
                states,
                (claim, trace) -> refute(claim.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : claim, trace));
    }

    private Map<Obligation, ObligationReport> decided(List<Obligation> obligations) {
        Map<Obligation, ObligationReport> decided = new HashMap<>();
        for (Obligation obligation : obligations) {
            proofs.known(obligation).ifPresent(report -> decided.put(obligation, report));
        }
        List<Obligation> open =
                obligations.stream().filter(each -> !decided.containsKey(each)).toList();
        Map<Obligation, SmallGroups> small = session.small(workers, open);
        lookCloser(small, obligations);
        boolean rests = obligations.stream()
                .filter(Obligation::isFoundation)
                .anyMatch(each -> broken.containsKey(each.claim()) || isRefuted(small, each));
        decide(open, small, rests ? Patience.LITTLE : Patience.WHOLE, decided);
        Map<Obligation, ObligationReport> ordered = new LinkedHashMap<>();
        obligations.forEach(each -> ordered.put(each, decided.get(each)));
        return ordered;
    }

    /** Looks for runs against the claims that small groups put in doubt, before any proof is tried. */
    private void lookCloser(Map<Obligation, SmallGroups> small, List<Obligation> obligations) {
        Set<String> failing = claims(small.keySet(), each -> isRefuted(small, each));
        List<StatedClaim> doubted =
                open().stream().filter(claim -> failing.contains(claim.name())).toList();
        smallestRefuted(small, each -> true)
                .filter(n -> n > EXPLORED_WELL && broken.isEmpty())
                .ifPresent(n -> executions.glance(doubted, n, covered(doubted), this::refute));
        for (GoodRounds chain : broken.isEmpty() ? system.terminations() : List.<GoodRounds>of()) {
            smallestRefuted(small, each -> each.claim().equals(chain.name()))
                    .flatMap(n -> runs.stalling(chain.name(), n, GLANCE * options.states())
                            .or(() -> n < LARGEST_STALLING
                                    ? runs.stalling(chain.name(), n + 1, GLANCE * options.states())
                                    : Optional.empty()))
                    .ifPresent(trace -> refute(chain.name(), trace));
        }
        if (obligations.stream()
                .filter(Obligation::isFoundation)
                .anyMatch(each -> failing.contains(each.claim()) || broken.containsKey(each.claim()))) {
            suspect(failing);
        } else {
            // the invariants stand so far, and with them all other claims
            Set<String> own = openNames();
            own.retainAll(failing);
            explore(own, SUSPICION);
        }
    }

    /** The fewest processes in a counterexample to one of these obligations. */
    private static Optional<Integer> smallestRefuted(Map<Obligation, SmallGroups> small, Predicate<Obligation> which) {
        return small.keySet().stream()
                .filter(which)
                .flatMap(each -> small.get(each).refuted().stream())
                .map(Outcome.Refuted::n)
                .min(Integer::compare);
    }

    private Executions.Known covered(List<StatedClaim> claims) {
        Set<String> names = claims.stream().map(StatedClaim::name).collect(Collectors.toSet());
        return (n, rounds) -> runs.covers(names, n, rounds);
    }

    private static Set<String> claims(Collection<Obligation> obligations, Predicate<Obligation> which) {
        return obligations.stream().filter(which).map(Obligation::claim).collect(Collectors.toSet());
    }

    /** Decides the obligations, skipping those that depend on a refuted claim. */
    private void decide(
            List<Obligation> obligations,
            Map<Obligation, SmallGroups> small,
            Patience patience,
            Map<Obligation, ObligationReport> decided) {
        Map<Obligation, String> pointless = new HashMap<>();
        obligations.forEach(each -> pointless(each).ifPresent(why -> pointless.put(each, why)));
        Map<String, List<Obligation>> byBudget = obligations.stream()
                .collect(Collectors.groupingBy(Judgement::budgetOf, LinkedHashMap::new, Collectors.toList()));
        workers.all(
                        List.copyOf(byBudget.keySet()),
                        name -> name,
                        name -> inTurn(byBudget.get(name), small, patience, pointless))
                .forEach(decided::putAll);
        pointless.keySet().stream().filter(each -> !isRefuted(small, each)).forEach(passedOver::add);
    }

    /** The obligations of a claim share a budget. Operations that may throw have nothing to do with each other. */
    private static String budgetOf(Obligation obligation) {
        return obligation.claim().equals(Obligations.DEFINEDNESS) ? obligation.name() : obligation.claim();
    }

    /** Decides obligations that share a budget. One that stays open has used it up: the claim cannot be proved. */
    private Map<Obligation, ObligationReport> inTurn(
            List<Obligation> obligations,
            Map<Obligation, SmallGroups> small,
            Patience patience,
            Map<Obligation, String> pointless) {
        Map<Obligation, ObligationReport> reports = new HashMap<>();
        Patience left = patience;
        for (Obligation obligation : obligations) {
            Optional<SmallGroups> known = Optional.ofNullable(small.get(obligation));
            String why = options.quick() ? "only mistakes were looked for, and no proof" : pointless.get(obligation);
            ObligationReport report =
                    why == null ? proofs.decide(obligation, known, left) : proofs.passOver(obligation, known, why);
            if (report.verdict() instanceof Verdict.Unknown unknown
                    && !unknown.leaf().isEmpty()) {
                left = Patience.GLANCE;
            }
            progress.decided(obligation.claim(), report);
            reports.put(obligation, report);
        }
        return reports;
    }

    /** Whether a small group has a counterexample, which may be none that the code can be in. */
    private static boolean isRefuted(Map<Obligation, SmallGroups> small, Obligation obligation) {
        return small.containsKey(obligation) && small.get(obligation).refuted().isPresent();
    }

    /** Why a proof of the obligation would be pointless; empty if it would be useful. */
    private Optional<String> pointless(Obligation obligation) {
        // where code throws in one place, it may be right in all others
        if (broken.containsKey(obligation.claim()) && !obligation.claim().equals(Obligations.DEFINEDNESS)) {
            return Optional.of("no proof was looked for, since a run breaks \"" + obligation.claim() + "\"");
        }
        return system.claims().stream()
                .filter(claim -> claim.isInvariant() && broken.containsKey(claim.name()))
                .filter(claim -> obligation.restsOnInvariants())
                .findFirst()
                .map(claim ->
                        "no proof was looked for, since it rests on \"" + claim.name() + "\", which a run breaks");
    }

    /** For each assumption that the enforced condition does not imply, a run that shows it. */
    private Map<String, Trace> unenforced(Map<Obligation, ObligationReport> decided) {
        Map<String, Trace> traces = new LinkedHashMap<>();
        for (StatedClaim assumption : system.assumptions()) {
            boolean implied = decided.entrySet().stream()
                    .filter(entry -> entry.getKey().kind() == Obligation.Kind.ENFORCED)
                    .filter(entry -> entry.getKey().claim().equals(assumption.name()))
                    .allMatch(entry -> entry.getValue().verdict().isGood());
            if (!implied) {
                executions.findUnenforced(assumption).ifPresent(trace -> traces.put(assumption.name(), trace));
            }
        }
        return traces;
    }

    /** The terminations whose obligations are proved, but whose starting states no run was found to reach. */
    private Set<String> unreached(Map<Obligation, ObligationReport> decided) {
        Set<String> open =
                claims(decided.keySet(), each -> !decided.get(each).verdict().isGood());
        List<GoodRounds> restricted = system.terminations().stream()
                .filter(chain -> chain.start().isPresent() && !open.contains(chain.name()))
                .toList();
        List<Optional<Trace>> starts =
                workers.all(restricted, chain -> "start of " + chain.name(), executions::findStart);
        Set<String> unreached = new LinkedHashSet<>();
        for (int i = 0; i < restricted.size(); i++) {
            if (starts.get(i).isEmpty()) {
                unreached.add(restricted.get(i).name());
            }
        }
        return unreached;
    }

    /** Assumptions and conditions that are known to be possible in larger groups only. */
    private List<String> weaknesses(List<Obligation> obligations) {
        List<String> notes = new ArrayList<>();
        for (Obligation obligation : obligations) {
            if (obligation.kind() == Obligation.Kind.POSSIBLE) {
                proofs.shown(obligation)
                        .filter(how -> Obligations.smallestGroup(how) > 1)
                        .ifPresent(how -> notes.add("\"" + obligation.name() + "\" is shown for a part of the groups: "
                                + how.goal().label()));
            }
        }
        return notes;
    }

    /** How many branches of the code can be taken, and those that cannot, or of which it is not known. */
    private List<String> branches() {
        Branches branches = session.branches(options.proving().nMax());
        List<String> lines = new ArrayList<>();
        workers.all(system.rounds(), round -> "branches of " + round.name(), branches::notSeen)
                .forEach(lines::addAll);
        int written = system.rounds().stream()
                .mapToInt(round -> round.branches().size())
                .sum();
        if (written > 0) {
            boolean open = lines.stream().anyMatch(line -> line.contains(Branches.OPEN));
            lines.add(
                    0,
                    (open ? "at least " : "") + (written - lines.size()) + " of " + written
                            + " branches of send and update can be taken from a state that satisfies the invariants");
        }
        return lines;
    }
}
