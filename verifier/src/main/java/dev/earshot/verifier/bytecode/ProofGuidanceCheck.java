package dev.earshot.verifier.bytecode;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Spec.Guide;
import dev.earshot.specs.engine.loading.SpellingSuggestions;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance.Witness;
import dev.earshot.verifier.logic.transition.WitnessInstantiation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Refuses guidance that names nothing, is circular, or does not fit its claim. */
@NullMarked
final class ProofGuidanceCheck<P> {
    /** How many names an error lists if none is near the mistyped one. */
    private static final int LISTED = 8;

    /** What a name stands for. */
    private enum Named {
        INVARIANT("an invariant"),
        LEMMA("a lemma"),
        PROPERTY("a property"),
        STEP("a step claim"),
        TERMINATION("a termination claim"),
        ASSUMPTION("an assumption"),
        REACHABLE("a reachable claim"),
        PREMISE("a premise");

        private final String text;

        Named(String text) {
            this.text = text;
        }
    }

    private final Map<String, Named> names = new LinkedHashMap<>();
    private final List<String> conditioned = new ArrayList<>();
    private final List<Guide<P>> accepted = new ArrayList<>();
    private final BiConsumer<StackTraceElement, String> refuse;

    /** @param refuse takes the line of each guide that is refused, and the reason */
    ProofGuidanceCheck(Spec<P> spec, BiConsumer<StackTraceElement, String> refuse) {
        this.refuse = refuse;
        spec.claims().forEach(claim -> names.put(claim.name(), named(spec, claim)));
        for (GoodPhases<P> phases : spec.terminations()) {
            names.put(phases.name(), Named.TERMINATION);
            for (GoodPhases.Link<P> link : phases.links()) {
                names.put(phases.nameOf(link), Named.TERMINATION);
                if (!link.conditions().isEmpty()) {
                    conditioned.addAll(List.of(phases.name(), phases.nameOf(link)));
                }
            }
        }
        spec.assumptions().forEach(each -> names.put(each.name(), Named.ASSUMPTION));
        spec.constraints().forEach(each -> names.put(each.name(), Named.PREMISE));
        spec.given().forEach(each -> names.put(each.name(), Named.PREMISE));
        spec.enforced().ifPresent(each -> names.put(each.name(), Named.PREMISE));
        for (Guide<P> guide : spec.guides()) {
            problem(guide).ifPresentOrElse(why -> refuse.accept(guide.where(), why), () -> accepted.add(guide));
        }
    }

    private static Named named(Spec<?> spec, Claim<?> claim) {
        return switch (claim.kind()) {
            case INVARIANT -> Named.INVARIANT;
            case PROPERTY -> Named.PROPERTY;
            case STEP -> spec.isLemma(claim.name()) ? Named.LEMMA : Named.STEP;
            case REACHABLE -> Named.REACHABLE;
        };
    }

    /** The guides that were not refused for their names. */
    List<Guide<P>> accepted() {
        return accepted;
    }

    private Optional<String> problem(Guide<P> guide) {
        String claim = quoted(guide.claim());
        Named named = names.get(guide.claim());
        if (named == null) {
            return Optional.of("there is no claim " + claim + " whose proof could be guided"
                    + suggestion(guide.claim(), names.keySet()));
        }
        if (named == Named.REACHABLE || named == Named.PREMISE) {
            return Optional.of(claim + " is " + named.text + ", which has no proof to guide");
        }
        if (guide instanceof Guide.HeardOf<P>) {
            return named == Named.ASSUMPTION || conditioned.contains(guide.claim())
                    ? Optional.empty()
                    : Optional.of("heardOf(…) shows that an assumption or a when(…) is possible, but " + claim + " is "
                            + named.text + (named == Named.TERMINATION ? " without a when(…)" : ""));
        }
        if (named == Named.ASSUMPTION) {
            return Optional.of(
                    claim + " is an assumption, which is only shown to be possible; guide that with heardOf(…)");
        }
        return guide instanceof Guide.Using<P> using
                ? using.names().stream()
                        .flatMap(used -> problem(guide.claim(), named, used).stream())
                        .findFirst()
                : Optional.empty();
    }

    private Optional<String> problem(String claim, Named user, String used) {
        String start = "the proof of " + quoted(claim) + " cannot use " + quoted(used);
        Named named = names.get(used);
        if (named == null) {
            List<String> usable = names.keySet().stream()
                    .filter(name -> names.get(name) == Named.INVARIANT || names.get(name) == Named.LEMMA)
                    .toList();
            return Optional.of(start + ": there is no such invariant or lemma" + suggestion(used, usable));
        }
        List<String> order = List.copyOf(names.keySet());
        return Optional.ofNullable(
                switch (named) {
                    case INVARIANT -> null;
                    case LEMMA -> {
                        if (user == Named.PROPERTY) {
                            yield start + ": a lemma is about a round, and a property about one state; state the"
                                    + " property as an invariant";
                        }
                        yield user == Named.LEMMA && order.indexOf(used) >= order.indexOf(claim)
                                ? start + ": a lemma may use only the lemmas stated before it, which rules out circles"
                                : null;
                    }
                    case PROPERTY -> start + ", which is a property; state it as an invariant";
                    case STEP -> start + ", which is a step claim; state it as a lemma";
                    case TERMINATION, REACHABLE -> start + ", which is " + named.text + "; name invariants and lemmas";
                    case ASSUMPTION, PREMISE ->
                        quoted(used) + " is " + named.text + ", which the proof of " + quoted(claim)
                                + " has anyway; name only invariants and lemmas";
                });
    }

    /**
     * Refuses the witnesses given under a name that fit no existential.
     *
     * @param claims what the name stands for, as read
     */
    void requireExistential(String name, List<GuidedClaim> claims) {
        for (Guide<P> guide : accepted) {
            boolean isForEach = guide instanceof Guide.WitnessForEach<P>;
            if (guide.claim().equals(name)
                    && (isForEach || guide instanceof Guide.Witness<P>)
                    && claims.stream().noneMatch(claim -> fits(guide, claim))) {
                refuse.accept(
                        guide.where(),
                        "the witness is unused: " + quoted(name)
                                + " claims no exists(…) or existsValue(…) over processes"
                                + (isForEach ? " inside a forAll(…)" : ""));
            }
        }
    }

    private static boolean fits(Guide<?> guide, GuidedClaim claim) {
        CodePlace where = ClaimReader.place(guide.where());
        return claim.at().stream().anyMatch(at -> {
            List<Witness> own = claim.guidance().witnesses(at.round()).stream()
                    .filter(witness -> witness.where().equals(where))
                    .toList();
            // a claim that was refused reads as true, and needs no second error
            return at.formula().equals(Literal.TRUE)
                    || !WitnessInstantiation.only(own, at.formula()).equals(at.formula());
        });
    }

    private static String suggestion(String typed, Collection<String> known) {
        List<String> near = SpellingSuggestions.nearest(typed, known);
        if (!near.isEmpty()) {
            return near.stream()
                    .map(ProofGuidanceCheck::quoted)
                    .collect(Collectors.joining(" or ", "; did you mean ", "?"));
        }
        return known.isEmpty()
                ? ""
                : known.stream()
                        .limit(LISTED)
                        .map(ProofGuidanceCheck::quoted)
                        .collect(Collectors.joining(", ", "; there are ", known.size() > LISTED ? ", …" : ""));
    }

    private static String quoted(String name) {
        return "\"" + name + "\"";
    }
}
