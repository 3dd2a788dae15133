package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundLayout;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Writes the claims of a system, and its good rounds. */
final class ClaimTexts {
    /**
     * What TLC is to check of one claim.
     *
     * @param checks the lines of a configuration
     */
    record Exported(String claim, String operator, boolean isReachable, List<String> checks) {}

    private final ModuleContext module;
    private final Hearing hearing;
    private int goodRounds;

    ClaimTexts(ModuleContext module, Hearing hearing) {
        this.module = module;
        this.hearing = hearing;
    }

    /** A claim whose evaluation throws does not hold. */
    static Term withDefinedness(GuidedClaim.At at) {
        return Terms.and(Terms.and(RoundText.closed(RoundText.conditions(at.defined(), any -> true))), at.formula());
    }

    static boolean hears(GuidedClaim claim) {
        return claim.at().stream().anyMatch(at -> Hearing.hears(withDefinedness(at)));
    }

    /** That the reading for the round that comes next holds, if there is one. */
    static String always(ModuleContext module, Expressions in, Map<Integer, Term> readings) {
        return Blocks.all(grouped(
                module,
                readings,
                (formula, isNext) -> isNext.isEmpty()
                        ? in.show(module.named(in, formula))
                        : in.implies(isNext.get(), module.named(in, formula))));
    }

    private static List<String> grouped(
            ModuleContext module, Map<Integer, Term> readings, BiFunction<Term, Optional<String>, String> text) {
        Map<Term, List<Integer>> places = new LinkedHashMap<>();
        readings.forEach((place, formula) -> {
            Term same = places.keySet().stream()
                    .filter(it -> TermPattern.match(it, Set.of(), formula).isPresent())
                    .findFirst()
                    .orElse(formula);
            places.computeIfAbsent(same, any -> new ArrayList<>()).add(place);
        });
        List<String> texts = new ArrayList<>();
        places.forEach((formula, some) -> texts.add(text.apply(
                formula, some.size() == module.rounds.size() ? Optional.empty() : Optional.of(module.isNext(some)))));
        return texts;
    }

    Exported claim(GuidedClaim claim, List<String> lines) {
        Map<Integer, Term> readings = new LinkedHashMap<>();
        claim.at().forEach(at -> readings.put(at.round(), withDefinedness(at)));
        String body = module.definition(in -> body(claim, readings, in));
        // the name of an inferred invariant may be a formula
        boolean isFormula =
                module.system.presence().contains(claim) && !claim.name().matches("[\\w ]+");
        String name = module.names.defineClaim(
                isFormula ? "found " + (module.system.presence().indexOf(claim) + 1) : claim.name());
        boolean isStep = claim.kind() == GuidedClaim.Kind.STEP;
        if (!name.equalsIgnoreCase(claim.name().replace(" ", ""))) {
            lines.add(Blocks.comment(claim.name()));
        }
        // "[round \in" would begin a function
        lines.add(Blocks.define(
                name,
                !isStep
                        ? body
                        : body.startsWith("round \\in") ? cat("[][(", body, ")]_vars") : cat("[][", body, "]_vars")));
        if (claim.kind() != GuidedClaim.Kind.REACHABLE) {
            return new Exported(claim.name(), name, false, List.of((isStep ? "PROPERTY " : "INVARIANT ") + name));
        }
        String never = module.names.define("Never" + name);
        lines.add(Blocks.define(never, "~" + name));
        return new Exported(claim.name(), name, true, List.of("INVARIANT " + never));
    }

    private String body(GuidedClaim claim, Map<Integer, Term> readings, Expressions in) {
        if (claim.kind() == GuidedClaim.Kind.REACHABLE) {
            return in.locals.around(Blocks.any(grouped(
                    module,
                    readings,
                    (formula, isNext) ->
                            Blocks.all(Stream.concat(isNext.stream(), Stream.of(in.show(module.named(in, formula))))
                                    .toList()))));
        }
        if (claim.kind() != GuidedClaim.Kind.STEP || !hears(claim)) {
            return in.locals.around(always(module, in, readings));
        }
        hearing.spellCollection(in);
        return Blocks.hang("\\A HOs \\in Causes :", in.locals.around(always(module, in, readings)));
    }

    /**
     * States a termination as safety: at the start of any phase, the variable {@code good} may begin to count through the good
     * rounds, and what each of them reaches is an invariant.
     *
     * @param actions gets the steps of the counter
     */
    Exported termination(GoodRoundChain chain, Hearing.Rule assumed, List<String> lines, List<String> actions) {
        lines.add(Blocks.title(chain.name() + ", " + chain.where()));
        List<String> steps = new ArrayList<>();
        List<String> checks = new ArrayList<>();
        RoundLayout places = module.system.places();
        List<String> from = new ArrayList<>(List.of("good = 0"));
        if (module.variables.hasRound()) {
            from.add(module.isNext(List.of(places.opening())));
        }
        chain.start()
                .ifPresent(start -> from.add(
                        define(start, module.formula(withDefinedness(start.at().get(0))), lines)));
        for (GoodRoundChain.Link link : chain.links()) {
            int number = ++goodRounds;
            Hearing.Rule rule = hearing.good(
                    module.names.define("GoodRound" + number),
                    assumed,
                    link.conditions(),
                    places.inPhases(steps.size()),
                    lines);
            steps.add(Blocks.all(
                    List.of(String.join(" /\\ ", from) + " /\\ good' = " + number, hearing.action(rule), "Advance")));
            from.clear();
            from.add("good = " + number);
            Term reached = withDefinedness(link.reached().at().get(0));
            if (!reached.equals(Literal.TRUE)) {
                String body = module.definition(
                        in -> in.locals.around(in.implies("good = " + number, module.named(in, reached))));
                checks.add("INVARIANT " + define(link.reached(), body, lines));
            }
        }
        actions.addAll(steps);
        return new Exported(chain.name(), module.names.defineClaim(chain.name()), false, checks);
    }

    private String define(GuidedClaim claim, String body, List<String> lines) {
        String name = module.names.defineClaim(claim.name());
        lines.add(Blocks.define(name, body));
        return name;
    }
}
