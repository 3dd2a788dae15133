package dev.earshot.specs.engine.parts;

import dev.earshot.specs.Condition;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.LiftedPredicate;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The specification of one part, lifted to its sequence. Its properties become invariants and its step claims lemmas,
 * so that the proofs about the sequence can use them.
 *
 * @param <P> the sequence
 */
public final class LiftedSpec<P extends RoundProcess<?, ?>> {
    private final boolean isFirst;
    private final SequencePart part;
    private final RoundOrder order;
    private final String label;
    private final Spec<Object> own;
    private final SequenceSpecBuilder<P> stated;
    private final SequenceSpecBuilder<P> conditions;

    /**
     * Translates the specification of a part.
     *
     * @param isAsked whether a claim of the part applies at the start of its round with this number
     * @param waits whether either part enforces something
     */
    @SuppressWarnings("unchecked")
    public <Q> LiftedSpec(
            SequencePart whole,
            SequenceSide side,
            Spec<Q> spec,
            BiPredicate<Claim<Q>, Integer> isAsked,
            boolean waits) {
        this.isFirst = side == SequenceSide.FIRST;
        this.part = whole.part(side);
        this.order = whole.order();
        boolean clash = whole.parts().stream()
                        .map(it -> it.type().getSimpleName())
                        .distinct()
                        .count()
                == 1;
        this.label = (clash ? side.word() + " " : "") + part.type().getSimpleName();
        this.own = (Spec<Object>) spec;
        this.stated = new SequenceSpecBuilder<>(new Spec<>(List.of()));
        this.conditions = new SequenceSpecBuilder<>(new Spec<>(List.of()));
        premises(waits);
        // who is alive goes on changing after the handover
        boolean lasts = spec.assumptions().stream()
                .flatMap(it -> it.named().stream())
                .noneMatch(it -> it.form().dependsOn() == RoundPredicate.HeardOfForm.DependsOn.ALIVE);
        for (Claim<Q> claim : spec.claims()) {
            boolean isStep = claim.kind() == Claim.Kind.STEP;
            if (claim.kind() != Claim.Kind.REACHABLE) {
                claim(
                        (Claim<Object>) claim,
                        round -> round >= part.start() + (isStep ? 1 : 0)
                                && (round <= part.end() || (lasts && !isStep))
                                && isAsked.test(claim, part.round(round)));
            }
        }
        if (!isFirst) {
            own.terminations().forEach(this::termination);
            own.telling()
                    .filter(it -> !it.isAllowed())
                    .ifPresent(it -> stated.spec().forbidTelling());
            if (own.allowsChangingOutputs()) {
                stated.spec().allowChangingOutputs();
            }
        }
        guides();
    }

    /** What reports call the part. */
    public String label() {
        return label;
    }

    /** The name in the sequence of something that the part states. */
    public String name(String inPart) {
        return label + ": " + inPart;
    }

    /** The premises and claims of the part. */
    public Spec<P> stated() {
        return stated.spec();
    }

    /** What the sequence must prove so that the claims of the part hold in it. */
    public Spec<P> conditions() {
        return conditions.spec();
    }

    /** States what both parts do in the specification of their sequence. */
    public static <P extends RoundProcess<?, ?>> void addTo(Spec<P> spec, LiftedSpec<P> first, LiftedSpec<P> second) {
        SequenceSpecBuilder<P> joint = new SequenceSpecBuilder<>(new Spec<>(List.of()));
        Class<?> type = first.part.type();
        joint.claim(second.sinceHandover(
                first.label + " has an output at the handover",
                new StackTraceElement(
                        type.getName(), "output", type.getNestHost().getSimpleName() + ".java", 0),
                g -> g.forAll(
                        p -> SequenceDriver.output(SequenceDriver.first(p)).isPresent())));
        List<Spec.Enforced<Object>> enforced = Stream.of(first, second)
                .flatMap(it -> it.own.enforced().stream())
                .toList();
        if (!enforced.isEmpty()) {
            LocalClaim<Object> one = first.enforced();
            LocalClaim<Object> two = second.enforced();
            joint.enforce(new Spec.Enforced<>(
                    Stream.of(first, second)
                            .flatMap(it -> it.own.enforced().map(each -> it.name(each.name())).stream())
                            .collect(Collectors.joining(", then ")),
                    (p, heard) -> SequenceDriver.handedOver(p)
                            ? two.holds(SequenceDriver.second(p), heard)
                            : one.holds(SequenceDriver.first(p), heard),
                    enforced.get(0).where()));
        }
        List.of(first.stated(), joint.spec(), second.conditions(), second.stated())
                .forEach(each -> spec.include(each, name -> true));
        // a specification has one enforced condition, so the parts share this premise
        Stream.of(first, second)
                .filter(it -> it.own.enforced().isPresent())
                .forEach(it -> it.stated.enforce(joint.spec().enforced().orElseThrow()));
    }

    private LocalClaim<Object> enforced() {
        return own.enforced().map(Spec.Enforced::claim).orElse((p, heard) -> true);
    }

    private void premises(boolean waits) {
        for (Spec.Constraint<Object> it : own.constraints()) {
            Condition<Object> code = it.condition();
            stated.constrain(new Spec.Constraint<>(
                    name(it.name()),
                    isFirst ? p -> code.holds(SequenceDriver.first(p)) : p -> code.holds(SequenceDriver.second(p)),
                    it.where()));
        }
        for (Assumption<Object> it : own.given()) {
            StateClaim<Object> code = it.claim();
            if (isFirst) {
                stated.given(condition(name(it.name()), it, it.rounds(), it.opening()));
            } else {
                conditions.claim(sinceHandover(
                        label + " starts as given: " + it.name(), it.where(), g -> code.holds(PartState.started(g))));
            }
        }
        for (Assumption<Object> it : own.assumptions()) {
            List<Boolean> places = IntStream.range(0, order.size())
                    .mapToObj(round -> round >= part.start() && round < part.end() && it.appliesIn(part.round(round)))
                    .toList();
            stated.assume(
                    condition(name(it.name()), it, places, order.opening()),
                    !waits || (own.enforced().isPresent() && new SequenceSpecBuilder<>(own).isAwaited(it)));
        }
    }

    private Claim<P> sinceHandover(String name, StackTraceElement where, StateClaim<P> code) {
        return new Claim.OfState<>(
                Claim.Kind.INVARIANT,
                name,
                List.of(),
                new RoundScopedClaim.OfState<>(order, round -> round >= part.start(), code),
                where);
    }

    private Assumption<P> condition(String name, Assumption<Object> it, List<Boolean> places, int opening) {
        return new Assumption<>(
                name,
                state(it.claim()),
                it.named()
                        .map(named -> LiftedPredicate.<P, Object>of(
                                named, this::state, this::number, isFirst ? PartState::first : PartState::second)),
                it.where(),
                places,
                opening);
    }

    private StateClaim<P> state(StateClaim<Object> code) {
        return isFirst ? g -> code.holds(PartState.first(g)) : g -> code.holds(PartState.second(g));
    }

    private IntTerm<P> number(IntTerm<Object> code) {
        return isFirst ? p -> code.of(SequenceDriver.first(p)) : p -> code.of(SequenceDriver.second(p));
    }

    private PairClaim<P> pair(PairClaim<Object> code, boolean isStep) {
        if (isFirst) {
            return (earlier, later) -> code.holds(PartState.first(earlier), PartState.first(later));
        }
        return isStep
                ? (before, after) -> code.holds(PartState.second(before), PartState.second(after))
                : (init, now) -> code.holds(PartState.started(now), PartState.second(now));
    }

    private void claim(Claim<Object> it, IntPredicate isAsked) {
        boolean isStep = it.kind() == Claim.Kind.STEP;
        Claim.Kind kind = isStep ? Claim.Kind.STEP : Claim.Kind.INVARIANT;
        stated.claim(
                it instanceof Claim.OfPair<Object> pair
                        ? new Claim.OfPair<>(
                                kind,
                                name(it.name()),
                                it.after(),
                                new RoundScopedClaim.OfPair<>(order, isAsked, pair(pair.claim(), isStep)),
                                it.where())
                        : new Claim.OfState<>(
                                kind,
                                name(it.name()),
                                it.after(),
                                new RoundScopedClaim.OfState<>(
                                        order, isAsked, state(((Claim.OfState<Object>) it).claim())),
                                it.where()));
    }

    private void termination(GoodPhases<Object> phases) {
        stated.termination(
                name(phases.name()),
                phases.where(),
                phases.start()
                        .map(it ->
                                new Claim.OfState<>(it.kind(), it.name(), it.after(), state(it.claim()), it.where())),
                phases.links().stream()
                        .map(link -> new GoodPhases.Link<>(
                                link.conditions().stream()
                                        .map(it -> condition(it.name(), it, it.rounds(), it.opening()))
                                        .toList(),
                                link.reached(),
                                state(link.claim()),
                                link.where()))
                        .toList());
    }

    /** The sequence shows again that assumptions are possible, since it may add its own. */
    private void guides() {
        for (Spec.Guide<Object> guide : own.guides()) {
            if (guide instanceof Spec.Guide.HeardOf<Object> sets
                    && (!isFirst
                            || own.assumptions().stream()
                                    .anyMatch(it -> it.name().equals(sets.claim())))) {
                Spec.Relation<Object> code = sets.hears();
                stated.guide(new Spec.Guide.HeardOf<>(
                        name(sets.claim()),
                        isFirst
                                ? (g, p, q) ->
                                        code.holds(PartState.first(g), SequenceDriver.first(p), SequenceDriver.first(q))
                                : (g, p, q) -> code.holds(
                                        PartState.second(g), SequenceDriver.second(p), SequenceDriver.second(q)),
                        sets.where()));
            }
        }
    }
}
