package dev.earshot.verifier.pipeline.verdicts;

import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.claimsWith;
import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.names;
import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.quoted;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.prove.obligation.results.ResultProofs;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the verdicts on lock-step runs over to the results that users get. A process's result is its first output, or
 * one that it is {@linkplain Telling told}.
 *
 * <p>Where results are told, a claim stays proved only if it is proved of told results too, or the author has excepted
 * it. The same goes for a claim that is proved given others.
 *
 * <p>A claim that compares outputs stays proved only if outputs are proved not to change, whether or not that is stated,
 * or if the author has said that they may.
 */
@NullMarked
final class ResultVerdicts {
    /** Whether a sequent was proved, as the store keeps it. */
    private record Answer(boolean isProved) {}

    private final ProofProblem<?> problem;
    private final VerificationServices services;
    private final ProvisionalVerdicts lockstep;
    private final Telling<?> telling;
    private final Set<String> proved;

    /** The proved claims, and those that are proved given others. An open invariant is given in all of them. */
    private final Set<String> provedOrGiven;

    private final Optional<ResultProofs> proofs;
    private final Optional<ClaimsOnOutputs> onOutputs;
    private final Map<String, String> examples = new HashMap<>();

    private ResultVerdicts(
            ProofProblem<?> problem,
            VerificationServices services,
            Optional<OutputReading> output,
            ProvisionalVerdicts lockstep) {
        this.problem = problem;
        this.services = services;
        this.lockstep = lockstep;
        this.telling = problem.protocol().telling();
        this.proved = claimsWith(lockstep.claims(), Verdict.Proved.class::isInstance);
        this.provedOrGiven = claimsWith(lockstep.claims(), ProofGate::saysProved);
        this.proofs =
                output.map(it -> new ResultProofs(problem.system(), it, provedOrGiven::contains, new StoredSolver()));
        this.onOutputs = output.map(it -> new ClaimsOnOutputs(problem.system(), it, new StoredSolver()::provesAtOnce));
    }

    /**
     * The verdicts for users.
     *
     * @param output empty if it cannot be read
     */
    static ProvisionalVerdicts of(
            ProofProblem<?> problem,
            VerificationServices services,
            Optional<OutputReading> output,
            ProvisionalVerdicts lockstep) {
        ResultVerdicts verdicts = new ResultVerdicts(problem, services, output, lockstep);
        if (verdicts.provedOrGiven.isEmpty() || services.scheduler().isCancelled()) {
            return lockstep;
        }
        ProvisionalVerdicts derived =
                verdicts.telling.mightHappen() ? verdicts.ofToldResults() : verdicts.ofComputedResults();
        // the findings qualify proofs
        return verdicts.proved.isEmpty() ? lockstep.with(derived.claims()) : verdicts.ofFirstOutputs(derived);
    }

    /** Results are first outputs, and p0 may withdraw its 0 before p1 puts out 1. */
    private ProvisionalVerdicts ofFirstOutputs(ProvisionalVerdicts derived) {
        // ResultPremises has made the claims rest on an irrevocability that is stated
        if (problem.protocol().spec().agreesOnOutput()
                || problem.protocol().spec().allowsChangingOutputs()
                || onOutputs
                        .filter(it -> it.implyIrrevocability(proved::contains))
                        .isPresent()) {
            return derived;
        }
        Set<String> comparing = claimsWith(derived.claims(), Verdict.Proved.class::isInstance).stream()
                .filter(name -> ResultPremises.comparesOutputs(problem.protocol(), onOutputs, name))
                .collect(Collectors.toSet());
        if (comparing.isEmpty()
                || proofs.filter(ResultProofs::provesIrrevocability).isPresent()) {
            return derived;
        }
        Optional<String> change = lockstep.proved().outputChange(problem, services);
        Verdict unknown = new Verdict.Unknown(
                "it is proved of the outputs in each round, but not of results: a result is a first output, and "
                        + change.map(run -> "outputs change: " + run)
                                .orElse("it is not proved that outputs never change"),
                Optional.empty(),
                "",
                change.isPresent()
                        ? allowingChanges()
                        : "state spec.step(\"irrevocability\", Consensus.irrevocability()), to get a run in which an"
                                + " output changes, or the case that its proof lacks");
        List<ClaimReport> claims = derived.claims().stream()
                .map(claim -> comparing.contains(claim.name()) ? ResultPremises.with(claim, unknown) : claim)
                .toList();
        List<GuidedClaim> open = Stream.concat(
                        derived.openIfTold().stream(),
                        proofs.filter(any -> change.isEmpty()).flatMap(ResultProofs::irrevocability).stream())
                .toList();
        return derived.with(claims).withToldResults(derived.provedIfTold(), open);
    }

    private String allowingChanges() {
        return problem.protocol().spec().agreements().isEmpty()
                ? "if the claims are about the present outputs, as those of a lock are, state"
                        + " spec.allowChangingOutputs(); otherwise let a process keep its first output"
                : "let a process keep its first output, since Consensus.agreement() is about results";
    }

    private ProvisionalVerdicts ofToldResults() {
        if (telling.mayBeForged()) {
            return ofForgedResults();
        }
        List<? extends Claim<?>> required = telling.claims().stream()
                .filter(claim -> provedOrGiven.contains(claim.name()) && !ConsensusClaims.justifiesTelling(claim))
                .toList();
        Map<String, String> late = laggingReads(required);
        List<String> unproved = names(required, claim -> late.containsKey(claim.name()) || !holdsIfTold(claim));
        // of a DecidingProcess the probe finds no harm that a proof excludes, so it is only asked if one is missing
        boolean isExact =
                DecidingProcess.class.isAssignableFrom(problem.protocol().type());
        if ((!unproved.isEmpty() || !isExact) && !telling.mayHappen()) {
            return telling.isPossible() ? lockstep.and(new ResultFinding.Harmful(unproved)) : ofComputedResults();
        }
        List<String> held = names(required, claim -> proved.contains(claim.name()) && !unproved.contains(claim.name()));
        List<String> restated = held.stream().filter(this::readsResults).toList();
        List<ClaimReport> claims = lockstep.claims().stream()
                .map(claim -> unproved.contains(claim.name())
                        ? withheld(claim, Optional.ofNullable(late.get(claim.name())), unproved)
                        : claim)
                .toList();
        List<GuidedClaim> open = unproved.stream()
                .filter(name -> !late.containsKey(name) && example(name).isEmpty())
                .flatMap(name -> proofs.map(it -> it.ifAllAreTold(name)).stream())
                .toList();
        return (telling.isPossible() ? lockstep : ofComputedResults())
                .with(claims)
                .and(new ResultFinding.Told(required, restated))
                .withToldResults(held, open);
    }

    private boolean readsResults(String claim) {
        return proofs.map(it -> it.readsResults(claim)).orElse(true);
    }

    /**
     * A forged result need not even agree with the others. It is irrevocable all the same: only a process without a result
     * is told one, and that process keeps it.
     */
    private ProvisionalVerdicts ofForgedResults() {
        List<String> unproved = names(
                telling.claims(),
                claim -> provedOrGiven.contains(claim.name())
                        && readsResults(claim.name())
                        && !ConsensusClaims.isIrrevocability(claim));
        String why =
                ": the specification of the class itself expects no Byzantine processes, so a process that lags may"
                        + " take a forged decision";
        String hint = "assume the Byzantine processes in the class, or " + forbidding();
        List<ClaimReport> claims = lockstep.claims().stream()
                .map(claim -> unproved.contains(claim.name()) ? withheld(claim, why, hint) : claim)
                .toList();
        return lockstep.with(claims);
    }

    private boolean holdsIfTold(Claim<?> claim) {
        BooleanSupplier isBroken = () -> !example(claim.name()).isEmpty();
        return ToldResults.isUnaffected(claim)
                || proofs.filter(it -> it.holdsIfTold(claim.name(), isBroken)).isPresent();
    }

    /** By the name of a claim, what it reads beside a result that may be of an earlier round at a told process. */
    private Map<String, String> laggingReads(List<? extends Claim<?>> claims) {
        Set<String> goals = goals(problem.protocol()).collect(Collectors.toSet());
        Map<String, String> reads = new HashMap<>();
        for (String name : names(claims, claim -> !ToldResults.isUnaffected(claim))) {
            proofs.flatMap(it -> it.laggingRead(name, goals.contains(name))).ifPresent(read -> reads.put(name, read));
        }
        return reads;
    }

    /** The goals that a told result may affect. A sequence has those of its parts as invariants and lemmas. */
    private static Stream<String> goals(Protocol<?> protocol) {
        Spec<?> spec = protocol.spec();
        Set<String> safety = Goals.of(spec);
        Stream<String> own = Stream.concat(
                names(spec.claims(), it -> safety.contains(it.name()) && !ToldResults.isUnaffected(it)).stream(),
                spec.terminations().stream().map(GoodPhases::name));
        List<Protocol<?>> parts = ProtocolStructure.parts(protocol);
        return Stream.concat(
                own,
                IntStream.range(0, parts.size())
                        .boxed()
                        .flatMap(i -> goals(parts.get(i))
                                .map(ProtocolStructure.inherited(protocol).get(i)::name)));
    }

    /** @param all the claims that are withheld, so that one statement settles them */
    private ClaimReport withheld(ClaimReport claim, Optional<String> laggingRead, List<String> all) {
        String example = example(claim.name());
        String statements = forbidding()
                + "; or, if only computed results are meant, name the " + (all.size() == 1 ? "claim" : "claims")
                + " in spec.allowTelling(" + quoted(all) + ")";
        if (!example.isEmpty()) {
            return withheld(claim, example, statements);
        }
        return laggingRead.isPresent()
                ? withheld(
                        claim,
                        ": it reads " + laggingRead.get()
                                + " beside a result, and a process that takes a forwarded decision while it lags has"
                                + " the state of an earlier round",
                        statements)
                : withheld(
                        claim,
                        "",
                        "if no forwarded decision can break it, state as an invariant what holds of all processes once"
                                + " one has an output; otherwise " + statements);
    }

    private static ClaimReport withheld(ClaimReport claim, String detail, String hint) {
        String premise = claim.verdict() instanceof Verdict.Given given ? "given " + quoted(given.claims()) + ", " : "";
        Verdict unknown = new Verdict.Unknown(
                premise + "it is proved of the results that processes compute, but not of a forwarded decision"
                        + detail,
                Optional.empty(),
                "",
                hint);
        return ResultPremises.with(claim, unknown);
    }

    /** The class may tell although the verified specification does not. */
    private String forbidding() {
        return "state spec.forbidTelling()"
                + (telling.isOn()
                        ? ""
                        : " in the specification of " + problem.protocol().name()
                                + " itself, since that decides what its engines do");
    }

    /** A run in which a told result breaks the claim, in words; empty if none is found. */
    private String example(String claim) {
        return examples.computeIfAbsent(claim, this::searchedExample);
    }

    private String searchedExample(String claim) {
        return lockstep.proved()
                .toldRuns(problem, services)
                .against(Set.of(claim))
                .map(run -> ": "
                        + Telling.example(
                                run.schedule().parameters(),
                                run.schedule().inputs(),
                                run.violation().orElseThrow()))
                .orElse("");
    }

    private ProvisionalVerdicts ofComputedResults() {
        return lockstep.and(new ResultFinding.NotTold(proved, onOutputs));
    }

    private final class StoredSolver implements ResultProofs.Solver {
        @Override
        public boolean provesAtOnce(Sequent sequent) {
            return stored("glance", sequent, () -> problem.prover().glance(sequent));
        }

        @Override
        public boolean proves(Sequent sequent) {
            Prover prover = problem.prover();
            int least = problem.session().groups().least();
            return stored(
                    "little",
                    sequent,
                    () -> prover.prove(prover.searched(List.of(sequent), least).get(0), Prover.Patience.LITTLE));
        }

        private boolean stored(String patience, Sequent sequent, Supplier<Outcome> attempt) {
            return services.results()
                    .of(
                            Answer.class,
                            () -> List.of(patience, sequent, services.options().proving()))
                    .orElse(() -> new Answer(attempt.get() instanceof Outcome.Proved))
                    .isProved();
        }
    }
}
