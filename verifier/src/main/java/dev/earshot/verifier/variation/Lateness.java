package dev.earshot.verifier.variation;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.VerdictScopeBuilder;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.PremiseCheck;
import dev.earshot.verifier.variation.LateMessages.Monotone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which rounds need no coordination. In such a round a process may hear, of each sender, any one message that this has
 * sent it in that round of this or an earlier phase. Nothing is assumed of heard-of sets in any round. The invariants,
 * properties and steps are proved all the same, for every n that the constraints allow, and no operation fails. Nothing
 * is said of termination.
 *
 * <p>A run in which no message is late is one of these runs. So a round is called proved only if the claims, taken for
 * proved without assumptions, pass every cross-check of a verification.
 */
public final class Lateness {
    /**
     * What is known of one round. Those without an obstacle are proved to be late all together.
     *
     * @param obstacle why there is no proof; that is no refutation
     * @param monotone how what the round sends is proved to move, as in {@code x only grows}
     * @param stale how many late messages the runs beside its proof heard that differ from those just sent
     */
    public record OfRound(String round, Optional<String> obstacle, List<String> monotone, int stale) {}

    /**
     * What is known of all rounds.
     *
     * @param runs how many runs with late messages were executed beside the proofs
     * @param notes what a reader of the proofs should know
     */
    public record LateRounds(List<OfRound> rounds, int runs, List<String> notes) {}

    private final Verifier verifier;
    private final Reader reader;
    private final boolean infers;
    private final Prover prover;
    private final long seed;
    private final int cases;

    /** A question that is answered with this effort. */
    public Lateness(Options options, Reader reader, InferenceSettings inference, ProofStore store) {
        this.verifier = inference.appliedTo(new Verifier(options, Progress.none(), reader, store));
        this.infers = inference.infers();
        this.reader = reader;
        this.seed = options.validationSeed();
        this.cases = options.validationCases();
        this.prover = new Prover(options.proving());
    }

    /** Makes the question end soon; callable from any thread. */
    public void cancel() {
        prover.cancel();
        verifier.cancel();
    }

    /**
     * The rounds in order, each tried together with those that were proved before it.
     *
     * @throws AssertionError if an executed run breaks what was proved: an error of the verifier, not of the protocol
     */
    public LateRounds of(Protocol<?> protocol, Progress progress) {
        if (protocol.isAltered()) {
            return none(protocol, "messages may be altered here, and nothing is known of them without the assumptions");
        }
        Protocol<?> inTime = inTime(protocol);
        Protocol<?> altered = altered(inTime);
        Reading reading = reader.readLate(altered);
        if (reading.system().isEmpty()) {
            return none(
                    protocol,
                    "late messages are read as altered ones, and this is refused: "
                            + reading.refusals()
                                    .get(0)
                                    .toString()
                                    .lines()
                                    .findFirst()
                                    .orElseThrow());
        }
        Session session = new Session(reading.system().get(), prover);
        Optional<String> unfit = unfit(session);
        if (unfit.isPresent()) {
            return none(protocol, unfit.get());
        }
        Attempt best = withLemmas(attempt(session, progress), inTime, progress);
        LateRounds found = checked(altered, reading, best);
        if (best.late().isEmpty() || verifier.admitsProofOfAll(inTime)) {
            return found;
        }
        return none(
                protocol,
                prover.isCancelled()
                        ? "cancelled, perhaps before the cross-checks ended"
                        : "the code is refused without late messages, so no proof can be cross-checked");
    }

    /** The attempt with the lemmas that a verification infers, if more rounds are proved with them. */
    private Attempt withLemmas(Attempt stated, Protocol<?> inTime, Progress progress) {
        RoundSystem system = stated.session().model();
        if (!infers || stated.late().size() == system.rounds().size()) {
            return stated;
        }
        Report verified = verifier.verify(inTime);
        RoundSystem stronger = ClaimAccounting.withLemmas(verified, system);
        if (verified.inferred().isEmpty() || stronger.presence().stream().anyMatch(Lateness::speaksOfHearing)) {
            return stated;
        }
        Attempt helped = attempt(new Session(stronger, prover), progress);
        return helped.late().size() > stated.late().size() ? helped : stated;
    }

    private static LateRounds none(Protocol<?> protocol, String why) {
        return new LateRounds(
                RoundNames.of(protocol.rounds()).stream()
                        .map(round -> new OfRound(round, Optional.of(why), List.of(), 0))
                        .toList(),
                0,
                List.of());
    }

    /** The protocol with its claims about all runs, and without assumptions. */
    private static <P extends RoundProcess<?, ?>> Protocol<P> inTime(Protocol<P> protocol) {
        Set<String> dropped = new HashSet<>();
        protocol.spec().assumptions().forEach(it -> dropped.add(it.name()));
        protocol.spec().terminations().forEach(it -> dropped.add(it.name()));
        protocol.spec().enforced().ifPresent(it -> dropped.add(it.name()));
        protocol.spec().majorityClaim().ifPresent(any -> dropped.add(MajorityClaim.NAME));
        protocol.spec().claims().stream()
                .filter(it -> it.kind() == Claim.Kind.REACHABLE)
                .forEach(it -> dropped.add(it.name()));
        return protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !dropped.contains(name)));
    }

    /** The same protocol, in which every message may be altered. */
    private static <P extends RoundProcess<?, ?>> Protocol<P> altered(Protocol<P> protocol) {
        return protocol.withClaims(spec -> {
            spec.include(protocol.spec(), name -> true);
            spec.assume(ValueFaults.atMostAltered(p -> p.n()));
        });
    }

    /** Why a proof would say nothing. */
    private static Optional<String> unfit(Session session) {
        List<GuidedClaim> claims = session.model().claims().stream()
                .filter(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE)
                .toList();
        if (session.model().places().opening() > 0) {
            return Optional.of("the algorithm has opening rounds");
        }
        if (claims.isEmpty()) {
            return Optional.of("no invariant, property or step is claimed");
        }
        for (GuidedClaim claim : claims) {
            if (speaksOfHearing(claim)) {
                return Optional.of("\"" + claim.name() + "\" speaks of who is heard in time");
            }
        }
        Premises premises = new Premises(session.model());
        List<Labelled> start = premises.constants();
        start.add(premises.initialState());
        start.addAll(premises.given());
        return session.possibility(start) == Session.Possibility.SEEN
                ? Optional.empty()
                : Optional.of("no initial state was found that the constraints allow");
    }

    private static boolean speaksOfHearing(GuidedClaim claim) {
        Set<Function> hearing =
                Set.of(Vocabulary.HEARD, Vocabulary.SAFELY_HEARD, Vocabulary.ALIVE, Vocabulary.ALIVE_AFTER);
        return claim.at().stream()
                .flatMap(GuidedClaim.At::terms)
                .anyMatch(term -> !Collections.disjoint(hearing, Rewriting.functions(term)));
    }

    /**
     * The proofs for one set of invariants, before any check.
     *
     * @param obstacles by round
     * @param ofAll the proof that all rounds without an obstacle may be late; empty if there is no such round
     */
    private record Attempt(Session session, List<Optional<String>> obstacles, Optional<LateProof> ofAll) {
        List<RoundRelation> late() {
            return ofAll.map(proof -> proof.late).orElse(List.of());
        }
    }

    private static Attempt attempt(Session session, Progress progress) {
        List<Optional<String>> obstacles = new ArrayList<>();
        Optional<LateProof> ofAll = Optional.empty();
        List<RoundRelation> late = new ArrayList<>();
        for (RoundRelation round : session.model().rounds()) {
            progress.at(round.index(), session.model().rounds().size(), round.name());
            late.add(round);
            LateProof proof = new LateProof(session, late);
            Optional<String> obstacle = proof.obstacle().map(goal -> "no proof of " + goal);
            obstacles.add(obstacle);
            if (obstacle.isPresent()) {
                late.remove(round);
            } else {
                ofAll = Optional.of(proof);
            }
        }
        return new Attempt(session, obstacles, ofAll);
    }

    /** Makes the checks that concern late messages. */
    private LateRounds checked(Protocol<?> protocol, Reading reading, Attempt attempt) {
        Session session = attempt.session();
        List<RoundRelation> late = attempt.late();
        LateProof ofAll = attempt.ofAll().orElse(null);
        LateRuns<?> runs = new LateRuns<>(
                protocol,
                session.model(),
                late.stream().map(RoundRelation::index).collect(Collectors.toSet()),
                late.isEmpty() ? List.of() : ofAll.growth,
                seed);
        List<String> notes = new ArrayList<>();
        if (!late.isEmpty()) {
            String implicit = new VerdictScopeBuilder(protocol, session.model(), List.of())
                    .ofRuns(List.of())
                    .implicit()
                    .conditions();
            if (!implicit.isEmpty()) {
                notes.add("the proofs hold if " + implicit);
            }
            notes.addAll(reading.notes());
            // a proof is of what was read, so that is compared with the running code
            notes.addAll(verifier.validate(protocol, reading));
            new PremiseCheck<>(
                            protocol,
                            reading.read().orElseThrow(),
                            reading.system().orElseThrow(),
                            session.model(),
                            ofAll.inTime())
                    .unaltered()
                    .run(reading.constants(), seed, cases, prover::isCancelled);
            late.stream().map(ofAll::messages).forEach(each -> runs.evaluate(each, each.premises()));
            runs.execute(prover::isCancelled);
            notes.add(runs.note());
        }
        // one late round may end the growth that was proved for an earlier one
        List<OfRound> found = new ArrayList<>();
        for (RoundRelation round : session.model().rounds()) {
            found.add(new OfRound(
                    round.name(),
                    attempt.obstacles().get(round.index()),
                    late.contains(round) ? ofAll.monotone(round) : List.of(),
                    runs.stale(round.index())));
        }
        return new LateRounds(found, runs.runs(), notes);
    }

    /** One induction over the rounds of a run, of the invariants and of growth together. */
    private static final class LateProof {
        private final Session session;
        private final List<RoundRelation> late;
        private List<Monotone> growth;

        LateProof(Session session, List<RoundRelation> late) {
            this.session = session;
            this.late = List.copyOf(late);
            this.growth =
                    late.stream().flatMap(LateMessages::candidates).distinct().toList();
            for (int before = -1; before != growth.size(); ) {
                before = growth.size();
                growth = growth.stream().filter(this::isKept).toList();
            }
        }

        /** The first thing that is not proved, in words. */
        Optional<String> obstacle() {
            for (RoundRelation round : late) {
                Sequent stillSends = messages(round).stillSends();
                if (!isProved(stillSends)) {
                    return Optional.of('"' + stillSends.name() + '"');
                }
            }
            return session.proofObligations().stream()
                    .filter(each -> each.kind() != ProofObligation.Kind.POSSIBLE)
                    // those of the newest late round fail soonest
                    .sorted(Comparator.comparing(
                            each -> each.round() != late.get(late.size() - 1).index()))
                    .filter(each -> each.alternatives().stream()
                            .noneMatch(way ->
                                    isProved(way, session.model().rounds().get(each.round()), true)))
                    .filter(each -> !isProvedWithEarlierRounds(each))
                    .findFirst()
                    .map(ProofObligation::located);
        }

        /** Each round of the phase up to that of the obligation is late or not, as it is in its own obligations. */
        private boolean isProvedWithEarlierRounds(ProofObligation obligation) {
            return session.composed()
                    .of(obligation)
                    .filter(it -> isProved(composed(it, false))
                            || (late.stream().anyMatch(round -> round.index() <= it.step())
                                    && isProved(composed(it, true))))
                    .isPresent();
        }

        private Sequent composed(ComposedObligation obligation, boolean withHistory) {
            ComposedPhase phase = obligation.phase();
            Premises premises = new Premises(session.model());
            Sequent own = obligation.single().alternatives().get(0);
            Set<Labelled> all = new LinkedHashSet<>();
            Labelled goal = own.goal();
            for (int step = 0; step <= obligation.step(); step++) {
                RoundRelation round = phase.round(step);
                Sequent single = step == obligation.step()
                        ? own
                        : premises.sequent(own.name(), premises.stepping(round.index()), "any", Literal.TRUE);
                Sequent arrived = late.contains(round)
                        ? messages(round).late(single, withHistory)
                        : messages(round).inTime(single);
                for (Labelled hypothesis : arrived.hypotheses()) {
                    all.add(phase.at(step, hypothesis));
                }
                goal = phase.at(step, arrived.goal());
            }
            return new Sequent(own.name(), List.copyOf(all), goal);
        }

        /** The obligations for the steps in which no message is late. */
        List<ProofObligation> inTime() {
            return session.proofObligations().stream()
                    .map(each -> Obligations.rewritten(
                            each, messages(session.model().rounds().get(each.round()))::inTime))
                    .toList();
        }

        List<String> monotone(RoundRelation round) {
            return LateMessages.candidates(round)
                    .distinct()
                    .filter(each ->
                            growth.contains(each) && !growth.contains(new Monotone(each.function(), !each.rises())))
                    .map(Monotone::text)
                    .toList();
        }

        private boolean isKept(Monotone candidate) {
            RoundSystem system = session.model();
            Var p = Var.fresh("p", Sort.PID);
            return system.rounds().stream().allMatch(round -> {
                Term goal =
                        Terms.forAll(p, candidate.between(p, term -> term, term -> system.after(round.index(), term)));
                return isProved(
                        new Sequent(
                                "growth", new Premises(system).stepping(round.index()), new Labelled("growth", goal)),
                        round,
                        false);
            });
        }

        private boolean isProved(Sequent sequent, RoundRelation round, boolean triesHistory) {
            LateMessages messages = messages(round);
            return late.contains(round)
                    ? isProved(messages.late(sequent, false)) || triesHistory && isProved(messages.late(sequent, true))
                    : isProved(messages.inTime(sequent));
        }

        private boolean isProved(Sequent sequent) {
            return session.prove(sequent) instanceof Outcome.Proved;
        }

        private LateMessages messages(RoundRelation round) {
            return new LateMessages(session.model(), round, growth);
        }
    }
}
