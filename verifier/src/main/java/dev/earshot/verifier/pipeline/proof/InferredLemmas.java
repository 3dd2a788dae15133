package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.lemmas.LemmaText;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.cache.StoredTerm;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a verification takes from the search for invariants, in a form that can be stored. It can only add to what
 * is to be proved, so a faulty search cannot weaken a claim.
 *
 * @param statements Java for the author: that of the invariants, then that of the steps
 */
public record InferredLemmas(List<Invariant> invariants, List<Step> steps, List<String> statements) {
    /** No lemmas. */
    public static final InferredLemmas NONE = new InferredLemmas(List.of(), List.of(), List.of());

    private static final CodePlace PLACE = new CodePlace("inferred", 0);

    /** An invariant, by the rounds at whose start it holds. */
    public record Invariant(
            String name, boolean isSinceStart, Map<Integer, StoredTerm> at, List<ConjectureFamily> families) {}

    /** What holds after a good round besides what its author states. */
    public record Step(int termination, int link, Map<Integer, StoredTerm> at, List<ConjectureFamily> families) {}

    /** What the search adds to the system. */
    public static InferredLemmas of(
            List<InvariantSearch.Invariant> found, List<InvariantSearch.GoodRoundLemma> ends, RoundSystem system) {
        List<Invariant> invariants = found.stream()
                .map(it -> new Invariant(
                        it.claim().name(),
                        it.claim().kind() == GuidedClaim.Kind.INVARIANT_SINCE_START,
                        stored(it.claim()),
                        it.families()))
                .toList();
        List<Step> steps = new ArrayList<>();
        for (int t = 0; t < system.terminations().size(); t++) {
            GoodRoundChain chain = system.terminations().get(t);
            for (InvariantSearch.GoodRoundLemma step : ends) {
                if (step.termination().equals(chain.name())
                        && step.link() < chain.links().size() - 1) {
                    int round =
                            chain.links().get(step.link()).reached().at().get(0).round();
                    steps.add(new Step(t, step.link(), Map.of(round, StoredTerm.of(step.formula())), step.families()));
                }
            }
        }
        return new InferredLemmas(
                invariants,
                steps,
                Stream.concat(
                                found.stream().map(InvariantSearch.Invariant::statement),
                                ends.stream().map(InvariantSearch.GoodRoundLemma::statement))
                        .toList());
    }

    /** The text of a lemma file. */
    public String text(Protocol<?> protocol, RoundSystem system) {
        List<RestoredLemmas.Step> ends = new ArrayList<>();
        steps.forEach(step -> step.at()
                .values()
                .forEach(it -> ends.add(new RestoredLemmas.Step(
                        system.terminations().get(step.termination()).name(), step.link(), it.term()))));
        return new LemmaText(protocol, system).write(claims(), ends);
    }

    private static Map<Integer, StoredTerm> stored(GuidedClaim claim) {
        Map<Integer, StoredTerm> at = new TreeMap<>();
        claim.at().forEach(each -> at.put(each.round(), StoredTerm.of(each.formula())));
        return at;
    }

    /** Traces that the final proofs use these lemmas, with a line for each family of each. */
    public void traceUse(AttemptTrace attempts, RoundSystem system) {
        BiConsumer<String, List<ConjectureFamily>> used =
                (lemma, families) -> families.forEach(family -> attempts.at(Attempt.Stage.LEMMAS)
                        .add(Attempt.Kind.CONJECTURE, Attempt.word(family), lemma, Attempt.Result.USED, 0));
        invariants.forEach(it -> used.accept(it.name(), it.families()));
        steps.forEach(it -> used.accept(
                system.terminations().get(it.termination()).name() + ", after good round " + (it.link() + 1),
                it.families()));
    }

    /** These lemmas, and those that a search has added to them. */
    public InferredLemmas and(InferredLemmas more) {
        int own = invariants.size();
        int other = more.invariants.size();
        return new InferredLemmas(
                joined(invariants, more.invariants),
                joined(steps, more.steps),
                joined(
                        joined(statements.subList(0, own), more.statements.subList(0, other)),
                        joined(
                                statements.subList(own, statements.size()),
                                more.statements.subList(other, more.statements.size()))));
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** The invariants alone. */
    public InferredLemmas withoutSteps() {
        return new InferredLemmas(
                invariants,
                List.of(),
                statements.stream().limit(invariants.size()).toList());
    }

    /** Whether nothing is added to the system. */
    public boolean isEmpty() {
        return invariants.isEmpty() && steps.isEmpty();
    }

    /** For each invariant that does not hold at all rounds, where it does, as in {@code after Vote}. */
    public Map<String, String> rounds(RoundSystem system) {
        int count = system.rounds().size();
        return invariants.stream()
                .filter(it -> it.at().size() < count)
                .collect(Collectors.toMap(Invariant::name, it -> where(it, system)));
    }

    private static String where(Invariant invariant, RoundSystem system) {
        RoundLayout places = system.places();
        List<String> where = new ArrayList<>();
        // no round leads back to an opening
        if (places.opening() > 0 && invariant.at().containsKey(0)) {
            where.add("at the start");
        }
        List<String> after = system.rounds().stream()
                .filter(round -> invariant.at().containsKey(places.place(round.index() + 1)))
                .map(round -> round.name())
                .toList();
        if (!after.isEmpty()) {
            where.add("after " + String.join(" and ", after));
        }
        return String.join(" and ", where);
    }

    /** The invariants as claims. */
    public List<GuidedClaim> claims() {
        return invariants.stream()
                .map(it -> new GuidedClaim(
                        it.isSinceStart() ? GuidedClaim.Kind.INVARIANT_SINCE_START : GuidedClaim.Kind.INVARIANT,
                        it.name(),
                        PLACE,
                        it.at().entrySet().stream()
                                .map(at -> new GuidedClaim.At(
                                        at.getKey(), at.getValue().term(), List.of()))
                                .toList()))
                .toList();
    }

    /** Whether the goal of the obligation is inferred, so that no code can evaluate it. */
    boolean isGoalOf(ProofObligation obligation, RoundSystem system) {
        if (obligation.kind() != ProofObligation.Kind.LINK) {
            return invariants.stream().anyMatch(it -> it.name().equals(obligation.claim()));
        }
        return steps.stream().anyMatch(step -> {
            GoodRoundChain chain = system.terminations().get(step.termination());
            return chain.name().equals(obligation.claim())
                    && chain.links()
                            .get(step.link())
                            .reached()
                            .name()
                            .equals(obligation.alternatives().get(0).goal().label());
        });
    }

    /** The system with these lemmas among its claims. */
    public RoundSystem addedTo(RoundSystem system) {
        List<GoodRoundChain> chains = new ArrayList<>(system.terminations());
        steps.forEach(step -> chains.set(step.termination(), with(step, chains.get(step.termination()))));
        return system.claiming(system.claims(), chains).withFound(claims());
    }

    private static GoodRoundChain with(Step step, GoodRoundChain chain) {
        List<GoodRoundChain.Link> links = new ArrayList<>(chain.links());
        GuidedClaim stated = links.get(step.link()).reached();
        List<GuidedClaim.At> both = new ArrayList<>();
        for (GuidedClaim.At at : stated.at()) {
            Term more = Optional.ofNullable(step.at().get(at.round()))
                    .map(StoredTerm::term)
                    .orElse(Literal.TRUE);
            both.add(new GuidedClaim.At(
                    at.round(), Terms.and(at.formula(), more), at.defined(), at.lines(), at.definitions()));
        }
        links.set(
                step.link(),
                new GoodRoundChain.Link(
                        links.get(step.link()).conditions(),
                        new GuidedClaim(stated.kind(), stated.name(), stated.where(), both, stated.guidance())));
        return new GoodRoundChain(chain.name(), chain.where(), chain.start(), links);
    }
}
