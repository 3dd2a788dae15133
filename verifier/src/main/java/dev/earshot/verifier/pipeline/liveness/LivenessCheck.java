package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.CrashClaim;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Counterexamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the crashes that the good rounds of a proved claim tolerate, and the rounds that can close too early. */
public final class LivenessCheck {
    /** The effort for one search for a small case. */
    private static final Effort SEARCH = new Effort(1_000_000, 1_000_000);

    /** Groups up to this size are searched before the harder proof: that is cheaper than a proof that fails. */
    private static final int SMALL = 4;

    /** The largest group in which a case is searched. */
    private static final int LARGEST = 7;

    private final RoundSystem system;
    private final List<ClosingRule> rules;
    private final List<TimedRoundQuorum> runtime;

    /**
     * What the solver has found out about one chain. It has no source positions, so it can be stored.
     *
     * @param doubts the rounds whose {@code enough} is not proved to allow their good round, each once
     */
    public record Findings(CrashTolerance tolerance, List<SuspectRound> doubts) {}

    /**
     * A round whose {@code enough} is not proved to allow its good round.
     *
     * @param rule the index of its rule
     * @param early a case in which it does not, if one was found
     */
    record SuspectRound(int rule, Optional<EarlyClosingExample> early) {}

    /**
     * A check of the claims of this system, whose invariants are proved.
     *
     * @param rules those of its rounds, over its state
     */
    public LivenessCheck(RoundSystem system, List<ClosingRule> rules, Spec.Synchrony synchrony) {
        this.system = system;
        this.rules = List.copyOf(rules);
        this.runtime = synchrony == Spec.Synchrony.SYNCHRONOUS ? List.of() : TimedRoundQuorum.of(system);
    }

    /**
     * What the solver has found out about a claim of crashes.
     *
     * @param tolerated what is shown to be tolerated, as a clause
     * @param premises what that takes for granted
     */
    public record Tolerated(boolean isProved, String tolerated, List<String> premises) {}

    /**
     * Asks the solver whether the good rounds come with so many crashes.
     *
     * @throws ProtocolException if the bound names something besides n and the parameters
     */
    public Tolerated tolerates(GoodRoundChain chain, CrashClaim claim, Prover prover) {
        LiveQuorum claimed = LiveQuorum.of(claim.bound(), system.parameters())
                .orElseThrow(() -> new ProtocolException("tolerates at " + ProtocolException.place(claim.where())
                        + ": \"" + claim.crashes() + "\" may name only n and the parameters of the algorithm"));
        Premises premises = new Premises(system);
        LiveSetRequirements demands = LiveSetRequirements.of(system, chain, runtime, premises, prover);
        return new Tolerated(
                chain.start().isEmpty() && demands.areMetWith(claimed, premises, prover),
                CrashTolerance.of(system, chain, demands, bound -> demands.areMetWith(bound, premises, prover))
                        .text(),
                CrashTolerance.premises(system, chain));
    }

    /** The settings for its prover: the seeds of these, with small budgets. */
    public static Settings limited(Settings settings) {
        return new Settings(settings.attempts(), SEARCH, settings.nMin(), settings.nCheck(), settings.nMax());
    }

    /**
     * Asks the solver about one chain.
     *
     * @param lastComposed the last good round whose proof has used earlier ones, counted from 0; -1 if none has
     * @param prover once it is cancelled, as when its budget is spent, the remaining rounds count as not checked
     * @param real runs the code on a counterexample
     */
    public Findings examine(GoodRoundChain chain, int lastComposed, Prover prover, Counterexamples<?> real) {
        Premises premises = new Premises(system);
        LiveSetRequirements demands = LiveSetRequirements.of(system, chain, runtime, premises, prover);
        CrashTolerance tolerance =
                CrashTolerance.of(system, chain, demands, bound -> demands.areMetWith(bound, premises, prover));
        NavigableMap<Integer, EarlyClosingCheck> early = new TreeMap<>();
        NavigableMap<Integer, Integer> ruleOf = new TreeMap<>();
        for (int link = 0; link < chain.links().size(); link++) {
            for (int index = 0; index < rules.size(); index++) {
                if (system.places().inPhases(link) != rules.get(index).round()
                        || chain.links().get(link).conditions().isEmpty()) {
                    continue;
                }
                EarlyClosingCheck closing =
                        new EarlyClosingCheck(system, premises, chain, link, rules.get(index), demands.quorums());
                if (!closing.isGood(prover)) {
                    early.put(link, closing);
                    ruleOf.put(link, index);
                }
            }
        }

        int last = early.isEmpty() ? -1 : Math.max(lastComposed, lastComposedByPart(chain, premises, prover));
        List<ClosingQuestion> questions = new ArrayList<>();
        early.tailMap(last, false)
                .forEach((link, closing) ->
                        questions.add(ClosingQuestion.alone(closing, Objects.requireNonNull(ruleOf.get(link)), real)));
        for (int end : ComposedClosingCheck.ends(system, chain, last)) {
            NavigableMap<Integer, EarlyClosingCheck> composed = early.headMap(end, true);
            if (!composed.isEmpty()) {
                ComposedClosingCheck together = new ComposedClosingCheck(system, chain, end, composed);
                questions.add(ClosingQuestion.composed(together, ruleOf.headMap(end, true), real));
            }
        }
        return new Findings(tolerance, doubts(questions, prover));
    }

    /**
     * Takes each step for all questions before the next, costlier one. So a proof that uses up the prover's budget hides
     * no small case of another round.
     */
    private static List<SuspectRound> doubts(List<ClosingQuestion> questions, Prover prover) {
        NavigableMap<Integer, SuspectRound> doubts = new TreeMap<>();
        List<ClosingQuestion> open = withoutCase(questions, 2, SMALL, prover, doubts);
        open.removeIf(question -> doubts.keySet().containsAll(question.rules())
                || (!prover.isCancelled() && question.isProved().test(prover)));
        for (ClosingQuestion question : withoutCase(open, SMALL + 1, LARGEST, prover, doubts)) {
            question.rules().forEach(rule -> doubts.putIfAbsent(rule, new SuspectRound(rule, Optional.empty())));
        }
        return List.copyOf(doubts.values());
    }

    /** Adds the cases in these groups to those known, and gives the questions for which none was found. */
    private static List<ClosingQuestion> withoutCase(
            List<ClosingQuestion> questions, int least, int largest, Prover prover, Map<Integer, SuspectRound> cases) {
        List<ClosingQuestion> open = new ArrayList<>();
        for (ClosingQuestion question : questions) {
            boolean isSkipped = prover.isCancelled() || cases.keySet().containsAll(question.rules());
            Optional<SuspectRound> found =
                    isSkipped ? Optional.empty() : question.cases().search(prover, least, largest);
            found.ifPresentOrElse(it -> cases.putIfAbsent(it.rule(), it), () -> open.add(question));
        }
        return open;
    }

    /**
     * The last good round for which the proof of a sequence's part may have used earlier ones, or claims that it inferred
     * between them; -1 if there is none.
     */
    private int lastComposedByPart(GoodRoundChain chain, Premises premises, Prover prover) {
        boolean isOfPart = system.settled().stream()
                .anyMatch(part ->
                        part.terminations().contains(chain) || part.goals().containsKey(chain));
        for (int link = chain.links().size() - 1; isOfPart && link > 0; link--) {
            if (!(ProofSearch.Goal.briefly(prover, alone(chain, link, premises)) instanceof Outcome.Proved)) {
                return link;
            }
        }
        return -1;
    }

    /** That a good round, other than the first, reaches its claim from that of the round before. */
    private Sequent alone(GoodRoundChain chain, int link, Premises premises) {
        int round = system.places().inPhases(link);
        GuidedClaim before = chain.links().get(link - 1).reached();
        GuidedClaim then = chain.links().get(link).reached();
        List<Labelled> given = premises.stepping(round);
        given.add(new Labelled(before.name(), LiveProcessTerms.stated(List.of(before), round)));
        given.addAll(premises.conditions(chain.links().get(link), round));
        Term reached = LiveProcessTerms.stated(List.of(then), system.places().place(round + 1));
        return premises.sequent(chain.name(), given, then.name(), system.after(round, reached));
    }

    /** The findings as reports show them, with the positions in the code of this class. */
    public LivenessRequirements described(GoodRoundChain chain, Findings findings, String className) {
        List<LivenessRequirements.Warning> warnings = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (SuspectRound doubt : findings.doubts()) {
            ClosingRule rule = rules.get(doubt.rule());
            RoundRelation round = system.rounds().get(rule.round());
            Place where = Place.of(className, rule.where().orElse(round.where()));
            String method = "enough() of round " + round.name();
            if (doubt.early().isEmpty()) {
                unchecked.add(method + " (" + where + ") is not checked against \"" + chain.name() + "\": "
                        + "neither a proof nor a small case was found within the budget");
                continue;
            }
            EarlyClosingExample early = doubt.early().get();
            String text = method + (rule.where().isEmpty() ? ", inherited from " + rule.owner() + "," : "")
                    + " can close it too early: " + early.text() + ". \"" + chain.name()
                    + "\" may then have to wait for the slow timed rounds (docs/reference/rounds.md);"
                    + (rule.where().isEmpty() ? " override enough(), and" : " remove enough(), or")
                    + " make it true only when further messages cannot change the outcome";
            warnings.add(new LivenessRequirements.Warning(chain.name(), round.name(), where, early.n(), text));
        }
        CrashTolerance tolerance = findings.tolerance();
        return new LivenessRequirements(
                chain.name(),
                tolerance.crashes(),
                tolerance.claimable(),
                tolerance.conditions(),
                chain.start().map(GuidedClaim::name),
                tolerance.text(),
                warnings,
                unchecked);
    }

    /** What is reported of a chain whose check has thrown. */
    public static LivenessRequirements failed(GoodRoundChain chain, Throwable cause) {
        String text = LivenessRequirements.subject(chain.name()) + " are not checked, since the check failed: "
                + cause.toString().lines().findFirst().orElse("");
        return new LivenessRequirements(
                chain.name(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                chain.start().map(GuidedClaim::name),
                text,
                List.of(),
                List.of());
    }
}
