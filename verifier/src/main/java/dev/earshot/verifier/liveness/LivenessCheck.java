package dev.earshot.verifier.liveness;

import dev.earshot.specs.Spec;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.smt.Effort;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

    /** The settings for its prover: the seeds of these, with small budgets. */
    public static Settings limited(Settings settings) {
        return new Settings(settings.attempts(), SEARCH, settings.nMin(), settings.nCheck(), settings.nMax());
    }

    /**
     * Asks the solver about one chain.
     *
     * @param lastComposed the last good round whose proof has used earlier ones, counted from 0; -1 if none has
     * @param real runs the code on a counterexample
     */
    public Findings examine(GoodRoundChain chain, int lastComposed, Prover prover, Counterexamples<?> real) {
        Premises premises = new Premises(system);
        LiveSetRequirements demands = LiveSetRequirements.of(system, chain, runtime, premises, prover);
        NavigableMap<Integer, SuspectRound> doubts = new TreeMap<>();
        NavigableMap<Integer, EarlyClosingCheck> composed = new TreeMap<>();
        Map<Integer, Integer> ruleOf = new HashMap<>();
        for (int link = 0; link < chain.links().size(); link++) {
            for (int index = 0; index < rules.size(); index++) {
                if (system.places().inPhases(link) != rules.get(index).round()
                        || chain.links().get(link).conditions().isEmpty()
                        || hasCase(doubts.get(index))) {
                    continue;
                }
                EarlyClosingCheck closing =
                        new EarlyClosingCheck(system, premises, chain, link, rules.get(index), demands.quorums());
                if (closing.isGood(prover)) {
                    continue;
                }
                if (link <= lastComposed) {
                    composed.put(link, closing);
                    ruleOf.put(link, index);
                } else {
                    doubt(closing, index, prover, real).ifPresent(it -> doubts.put(it.rule(), it));
                }
            }
        }
        if (!composed.isEmpty()) {
            ComposedClosingCheck together = new ComposedClosingCheck(system, chain, lastComposed, composed);
            doubts(together, ruleOf, prover, real)
                    .forEach(it -> doubts.merge(it.rule(), it, (known, other) -> hasCase(known) ? known : other));
        }
        return new Findings(CrashTolerance.of(system, chain, demands), List.copyOf(doubts.values()));
    }

    private static boolean hasCase(@Nullable SuspectRound doubt) {
        return doubt != null && doubt.early().isPresent();
    }

    private static Optional<SuspectRound> doubt(
            EarlyClosingCheck closing, int rule, Prover prover, Counterexamples<?> real) {
        Optional<EarlyClosingExample> early = closing.smallCase(prover, 2, SMALL, real::execute);
        if (early.isEmpty() && closing.reachesGoal(prover)) {
            return Optional.empty();
        }
        return Optional.of(
                new SuspectRound(rule, early.or(() -> closing.smallCase(prover, SMALL + 1, LARGEST, real::execute))));
    }

    /** @param ruleOf by good round that may close early, the index of its rule */
    private static List<SuspectRound> doubts(
            ComposedClosingCheck together, Map<Integer, Integer> ruleOf, Prover prover, Counterexamples<?> real) {
        Optional<ComposedClosingCheck.Found> early = together.smallCase(prover, 2, SMALL, real);
        if (early.isEmpty() && together.reachesGoal(prover)) {
            return List.of();
        }
        return early.or(() -> together.smallCase(prover, SMALL + 1, LARGEST, real))
                .map(found -> List.of(new SuspectRound(
                        Objects.requireNonNull(ruleOf.get(found.link())), Optional.of(found.example()))))
                .orElseGet(() -> ruleOf.values().stream()
                        .map(rule -> new SuspectRound(rule, Optional.empty()))
                        .toList());
    }

    /** The findings as reports show them, with the positions in the code of this class. */
    public LivenessRequirements described(GoodRoundChain chain, Findings findings, String className) {
        List<LivenessRequirements.Warning> warnings = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (SuspectRound doubt : findings.doubts()) {
            ClosingRule rule = rules.get(doubt.rule());
            RoundRelation round = system.rounds().get(rule.round());
            Place where = ApiTypeFactory.place(className, rule.where().orElse(round.where()));
            String method = "enough() of round " + round.name();
            if (doubt.early().isEmpty()) {
                unchecked.add(method + " (" + where + ") is not checked against \"" + chain.name() + "\": "
                        + "neither a proof nor a small case was found within the budget");
                continue;
            }
            EarlyClosingExample early = doubt.early().get();
            String text = method + (rule.where().isEmpty() ? ", inherited from " + rule.owner() + "," : "")
                    + " can close it too early: " + early.text() + ". \"" + chain.name()
                    + "\" may then have to wait for the slow timed rounds (docs/progress.md);"
                    + " remove enough(), or let it hold only where further messages cannot change that";
            warnings.add(new LivenessRequirements.Warning(chain.name(), round.name(), where, early.n(), text));
        }
        CrashTolerance tolerance = findings.tolerance();
        return new LivenessRequirements(
                chain.name(),
                tolerance.crashes(),
                tolerance.conditions(),
                chain.start().map(GuidedClaim::name),
                tolerance.text(),
                warnings,
                unchecked);
    }

    /** What is reported of a chain whose check has thrown. */
    public static LivenessRequirements failed(GoodRoundChain chain, Throwable cause) {
        String text = "the good rounds of \"" + chain.name() + "\" are not checked, since the check failed: "
                + cause.toString().lines().findFirst().orElse("");
        return new LivenessRequirements(
                chain.name(),
                Optional.empty(),
                List.of(),
                chain.start().map(GuidedClaim::name),
                text,
                List.of(),
                List.of());
    }
}
