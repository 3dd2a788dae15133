package dev.earshot.verifier.pipeline.derivation;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.question.BareTermination;
import dev.earshot.verifier.explore.termination.SmallGroups;
import dev.earshot.verifier.explore.termination.StableFindings;
import dev.earshot.verifier.explore.termination.TerminationWording;
import dev.earshot.verifier.pipeline.derivation.search.CounterFacts;
import dev.earshot.verifier.pipeline.derivation.search.FoundRounds;
import dev.earshot.verifier.pipeline.derivation.search.GoodRoundDerivation;
import dev.earshot.verifier.pipeline.derivation.search.RoundCondition;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers when an algorithm reaches a goal. It searches the weakest good rounds in small groups, and has them proved for all
 * n. A run of the prover against them goes back into the search. Where no good rounds suffice, or they need all processes,
 * it searches a stable network for a run that blocks.
 *
 * @param <P> the processes
 */
public final class DerivedTermination<P extends RoundProcess<?, ?>> {
    /** Rounds that are refuted so often are taken to grow with n or with a parameter. */
    private static final int MOST_PROOFS = 3;

    /** The most units for a proof. One that fails then costs about two cold proofs of LastVoting. */
    private static final long EFFORT = 48_000_000;

    /** The same with quorum systems, where the bounded check of the lemmas alone can take as much. */
    private static final long EFFORT_WITH_QUORUMS = 2 * EFFORT;

    /**
     * How many times the states of a diagnosis three processes get. That covers all runs of LastVoting with a lock, which
     * blocks only after four bad phases.
     */
    private static final int DEPTH = 3;

    private final ProofProblem<P> problem;
    private final VerificationServices services;
    private final BareTermination<P> termination;
    private final String claim;
    private final ClaimProver prover;
    private final TerminationWording wording;

    private DerivedTermination(
            ProofProblem<P> problem,
            VerificationServices services,
            BareTermination<P> termination,
            String claim,
            ClaimProver prover) {
        this.problem = problem;
        this.services = services;
        this.termination = termination;
        this.claim = claim;
        this.prover = prover;
        this.wording = new TerminationWording(termination.phases());
    }

    /** When all decide, for an algorithm that claims no termination. Its invariants must be proved. */
    public static <P extends RoundProcess<?, ?>> TerminationAnswers ofDeciding(
            ProofProblem<P> problem, VerificationServices services, ClaimProver prover) {
        return new DerivedTermination<>(
                        problem,
                        services,
                        BareTermination.ofDeciding(problem.protocol()),
                        TerminationDiagnosis.UNCLAIMED,
                        prover)
                .stored();
    }

    /** When the goal of a stated termination is reached, whatever its conditions are. */
    public static <P extends RoundProcess<?, ?>> TerminationAnswers of(
            ProofProblem<P> problem, VerificationServices services, GoodPhases<P> stated, ClaimProver prover) {
        return new DerivedTermination<>(
                        problem, services, BareTermination.of(problem.protocol(), stated), stated.name(), prover)
                .stored();
    }

    /** An answer that depends on the last good rounds of {@code watch} is kept out of the store. */
    private TerminationAnswers stored() {
        if (services.setup().last().isPresent()) {
            return searched();
        }
        return StoredAnswers.of(
                services.results()
                        .of(
                                StoredAnswers.class,
                                () -> List.of(
                                        problem.code().ofAll(),
                                        problem.system(),
                                        claim,
                                        services.inference(),
                                        services.options().withThreads(1).toString())),
                problem.instances().loader()::load,
                this::searched);
    }

    private TerminationAnswers searched() {
        if (problem.protocol().isAltered()) {
            return answer(
                    wording.notDerived(List.of("messages may be altered, and no derived condition speaks of that")));
        }
        try {
            Instances<P> instances = Instances.of(termination.protocol());
            return searched(new GoodRoundDerivation<>(
                    termination,
                    problem.system(),
                    instances::among,
                    n -> SmallGroups.options(
                            n,
                            (n <= 3 ? DEPTH : 1) * services.options().states(),
                            1,
                            services.scheduler()::isCancelled)));
        } catch (ProtocolException | IllegalArgumentException e) {
            return answer(wording.notDerived(List.of(String.valueOf(e.getMessage()))));
        } catch (Disagreement e) {
            // a run against a proof puts the verdicts in doubt too
            throw e;
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            // the verdicts stand without this answer, so its failure must not change the exit code
            return answer(wording.notDerived(List.of("the search has failed; please report it with the algorithm: "
                    + e.toString().lines().findFirst().orElse(""))));
        }
    }

    private TerminationAnswers searched(GoodRoundDerivation<P> search) {
        String why = GoodRoundDerivation.MOST_PHASES
                + " phases in which all hear all do not suffice with every choice of coordinators";
        for (int proofs = 0; proofs < MOST_PROOFS && !services.scheduler().isCancelled(); proofs++) {
            Optional<List<RoundCondition>> rounds = weakest(search);
            if (rounds.isEmpty()) {
                break;
            }
            List<List<String>> conditions =
                    rounds.get().stream().map(search.text()::java).toList();
            DerivedClaim candidate = new DerivedClaim(termination, conditions, CounterFacts.NONE);
            ClaimProver.Result result = verified(candidate, search.hasQuorums() ? EFFORT_WITH_QUORUMS : EFFORT);
            if (!result.verdict().isGood() && !(result.verdict() instanceof Verdict.Refuted)) {
                for (CounterFacts facts : search.counters(rounds.get()).stream().toList()) {
                    DerivedClaim guided = new DerivedClaim(termination, conditions, facts);
                    ClaimProver.Result again = verified(guided, EFFORT / 4);
                    if (again.verdict().isGood()) {
                        return answer(search, rounds.get(), guided, again);
                    }
                }
            }
            if (result.verdict() instanceof Verdict.Vacuous) {
                why = "the good rounds that suffice in small groups cannot be met in others";
                break;
            }
            if (!(result.verdict() instanceof Verdict.Refuted refuted)) {
                return answer(search, rounds.get(), candidate, result);
            }
            search.refute(rounds.get(), refuted.trace().schedule());
            why = "the good rounds that suffice in the searched groups are refuted for n="
                    + refuted.trace().schedule().n()
                    + "; no fixed number of rounds may suffice for all n and parameters";
        }
        return search.searchedSizes().isEmpty()
                ? answer(wording.notDerived(List.of(search.whyNotSearched())))
                : answer(wording.withoutGoodRounds(search.stable(true), why));
    }

    private Optional<List<RoundCondition>> weakest(GoodRoundDerivation<P> search) {
        Optional<LastFindings> last = services.setup().last();
        String subject = problem.className() + "." + claim;
        Optional<FoundRounds> found = search.weakest(last.flatMap(it -> it.of(FoundRounds.class, subject)));
        found.filter(any -> !services.scheduler().isCancelled())
                .ifPresent(rounds -> last.ifPresent(it -> it.keep(subject, rounds)));
        return found.map(FoundRounds::rounds);
    }

    /** @param units for the usual options, with whose effort they grow */
    private ClaimProver.Result verified(DerivedClaim candidate, long units) {
        return candidate.verify(problem.lemmas().withoutSteps().statements(), services.scaled(units), prover);
    }

    private TerminationAnswers answer(TerminationDiagnosis diagnosis) {
        return TerminationAnswers.of(diagnosis.about(claim, this::ofStated));
    }

    /** The same run of the algorithm as it is stated, so that no report shows the search's termination in it. */
    private Trace ofStated(Trace run) {
        Trace stated =
                Trace.execute(problem.instances().loader().load(run.schedule().parameters()), run.schedule(), "");
        return run.loop().isPresent() ? stated.withLoop(run.loop().getAsInt()) : stated;
    }

    private TerminationAnswers answer(
            GoodRoundDerivation<P> search,
            List<RoundCondition> rounds,
            DerivedClaim candidate,
            ClaimProver.Result result) {
        List<String> remarks = new ArrayList<>();
        result.needs().ifPresent(needs -> needs.remarksBelowClaim().forEach(it -> remarks.add("progress: " + it)));
        String java = candidate.java(result.needs().flatMap(LivenessRequirements::claimable));
        remarks.addAll(privateFieldsIn(java));
        if (!result.verdict().isGood() && services.budget().isSpent()) {
            remarks.add("the budget was spent before their proof; --effort raises it");
        }
        TerminationAnswers blocking = TerminationAnswers.NONE;
        // a condition sees one round, and so cannot ask for the same live processes in several
        boolean needsAll = search.needsAll(rounds);
        boolean isProved = result.verdict() instanceof Verdict.Proved;
        if (needsAll || !isProved) {
            StableFindings stable = search.stable(!isProved);
            if (stable.blocksWithoutCrash()) {
                return answer(wording.blocksUnclaimed(stable));
            }
            wording.ofSurvivedCrashes(stable).filter(any -> needsAll).ifPresent(remarks::add);
            blocking = stable.blocks() ? answer(wording.blocksUnclaimed(stable)) : blocking;
        }
        RoundOrder order = problem.protocol().roundOrder();
        DerivedRounds derived = new DerivedRounds(
                claim,
                headline(search, result.verdict()),
                isProved,
                IntStream.range(0, rounds.size())
                        .mapToObj(round -> new DerivedRounds.GoodRound(
                                problem.protocol().roundName(order.inPhases(round)),
                                search.text().words(rounds.get(round))))
                        .toList(),
                result.needs().flatMap(LivenessRequirements::crashes),
                remarks,
                java,
                search.weakenings(rounds).stream()
                        .map(it -> new DerivedRounds.WeakerRounds(
                                it.change(), it.run().map(this::ofStated)))
                        .toList());
        return blocking.and(new TerminationAnswers(List.of(), List.of(derived)));
    }

    /** The proof has read them regardless, but the compiler may not let the author's claims do so. */
    private List<String> privateFieldsIn(String java) {
        return Stream.<Class<?>>iterate(problem.protocol().type(), it -> it != RoundProcess.class, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> Modifier.isPrivate(field.getModifiers()))
                .filter(field -> Pattern.compile("\\bp\\." + Pattern.quote(field.getName()) + "\\b(?!\\()")
                        .matcher(java)
                        .find())
                .map(field -> field.getName() + " is private in "
                        + field.getDeclaringClass().getSimpleName()
                        + "; claims outside that class must call a getter in its place")
                .toList();
    }

    private String headline(GoodRoundDerivation<P> search, Verdict verdict) {
        String rounds = " in these good rounds"
                + termination
                        .phases()
                        .start()
                        .map(start -> " from \"" + start.name() + '"')
                        .orElse("");
        String goal = '"' + termination.goal().reached() + '"';
        if (verdict instanceof Verdict.Proved proved) {
            return (termination.isOfDeciding() ? "decides" : "reaches " + goal) + rounds + "; proved for "
                    + proved.reach();
        }
        return (termination.isOfDeciding() ? "may decide" : "may reach " + goal) + rounds
                + "; not proved, but no run against them was found for "
                + search.searchedSizes().stream().map(String::valueOf).collect(Collectors.joining(", ", "n=", ""));
    }
}
