package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Condition;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Spec.Guide;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Lambdas;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.At;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the claims of a specification. */
final class ClaimReader<P extends RoundProcess<?, ?>> {
    private final Spec<P> spec;
    private final Machine machine;
    private final Protocol<P> protocol;
    private final int rounds;
    private final RoundOrder order;
    private final ProofGuidanceCheck<P> checks;

    ClaimReader(Spec<P> spec, Machine machine, Protocol<P> protocol) {
        this.spec = spec;
        this.machine = machine;
        this.protocol = protocol;
        this.rounds = protocol.rounds().size();
        this.order = machine.model.order();
        this.checks = new ProofGuidanceCheck<>(
                spec, (where, why) -> machine.refusals.add(place(where), why, "the specification"));
    }

    static CodePlace place(StackTraceElement where) {
        String type = where.getClassName();
        return new CodePlace(
                where.getFileName() == null ? type : where.getFileName(),
                where.getLineNumber(),
                type.substring(0, Math.max(0, type.lastIndexOf('.'))));
    }

    private View view(Tense moment, int round, boolean hearing) {
        return new View(moment, Vocabulary.phase(), round, hearing);
    }

    private Val.Global now(int round, boolean hearing) {
        return new Val.Global(view(Tense.NOW, round, hearing));
    }

    private static Val.Global start() {
        return new Val.Global(new View(Tense.INITIAL, Terms.integer(0), 0, false));
    }

    private IntStream everyRound() {
        return IntStream.range(0, rounds);
    }

    /** Reads a functional object applied to values, at one round. */
    private At read(Class<?> functional, Object claim, String name, CodePlace where, int round, List<Val> values) {
        machine.target = new Target(Target.Kind.CLAIM, Optional.empty(), null, null);
        Term formula = Literal.TRUE;
        try {
            Call call = new Call(machine, "claim", "", List.of(), new LinkedHashMap<>(), Path.START, null);
            Val result = machine.questions.of(
                    claim, () -> Lambdas.apply(call, functional, machine.constants.of(claim), values));
            if (!(result instanceof Val.Poison)) {
                formula = Numbers.asBool(result);
                Target.requireSame(formula, "the claim");
            }
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            machine.refusals.add(where, Unreadable.of(problem).getMessage(), "the claim \"" + name + "\"");
        } catch (Machine.NeverReturns never) {
            formula = Literal.FALSE;
        }
        return new At(
                round,
                formula,
                machine.target.defined.stream()
                        .map(each -> calledFrom(where, each))
                        .toList(),
                machine.target.lines(),
                machine.target.definitions);
    }

    /** A library's claim has its code elsewhere; the line that stated it belongs to the place. */
    private static Definedness calledFrom(CodePlace where, Definedness each) {
        if (each.where().equals(where) || each.callers().contains(where)) {
            return each;
        }
        List<CodePlace> callers = new ArrayList<>(each.callers());
        callers.add(where);
        return new Definedness(
                each.kind(), each.where(), callers, each.what(), each.process(), each.condition(), each.exact());
    }

    private GuidedClaim stated(
            Kind kind,
            Class<?> functional,
            Object claim,
            String name,
            StackTraceElement where,
            IntStream at,
            IntFunction<List<Val>> values) {
        CodePlace place = place(where);
        List<At> readings = new ArrayList<>();
        at.forEach(round ->
                readings.add(likeFirst(readings, read(functional, claim, name, place, round, values.apply(round)))));
        return new GuidedClaim(kind, name, place, readings);
    }

    /**
     * A reading that says the same as the first, up to the identity of bound variables, gets the first one's formulas.
     */
    private static At likeFirst(List<At> readings, At reading) {
        if (readings.isEmpty()) {
            return reading;
        }
        At first = readings.get(0);
        Alikeness alikeness = new Alikeness();
        boolean same =
                alikeness.of(first.formula(), reading.formula()) && alikeness.of(first.defined(), reading.defined());
        return same
                ? new At(reading.round(), first.formula(), first.defined(), first.lines(), first.definitions())
                : reading;
    }

    /** The constraints on parameters, and then what is given of the initial state. */
    List<GuidedClaim> constraints() {
        List<GuidedClaim> constraints = new ArrayList<>();
        for (Spec.Constraint<P> each : spec.constraints()) {
            Var p = Var.fresh("p", Sort.PID);
            Val process = new Val.Process(p, new View(null, null, 0, false));
            GuidedClaim claim = stated(
                    Kind.CONSTRAINT,
                    Condition.class,
                    each.condition(),
                    each.name(),
                    each.where(),
                    IntStream.of(0),
                    round -> List.of(process));
            if (claim.at().get(0).formula().free().contains(p)) {
                machine.refusals.add(
                        claim.where(),
                        "the constraint \"" + each.name()
                                + "\" refers to a process; it may refer only to parameters and n()",
                        "the specification");
            }
            constraints.add(claim);
        }
        for (Assumption<P> each : spec.given()) {
            constraints.add(premise(Kind.CONSTRAINT, each, IntStream.of(0), round -> List.of(start())));
        }
        return constraints;
    }

    List<GuidedClaim> assumptions() {
        return spec.assumptions().stream()
                .map(each -> condition(Kind.ASSUMPTION, each, everyRound().filter(each::appliesIn)))
                .map(each -> guided(each, Set.of(each.name())))
                .toList();
    }

    private GuidedClaim condition(Kind kind, Assumption<P> each, IntStream at) {
        return premise(kind, each, at, round -> List.of(now(round, true)));
    }

    private GuidedClaim premise(Kind kind, Assumption<P> each, IntStream at, IntFunction<List<Val>> values) {
        return stated(kind, StateClaim.class, each.claim(), each.name(), each.where(), at, values);
    }

    Optional<Enforced> enforced() {
        return spec.enforced().map(each -> {
            Var p = Var.fresh("p", Sort.PID);
            Var heard = Var.fresh("heard", Sort.INT);
            machine.model.ranges().tellCount(heard);
            GuidedClaim claim = stated(
                    Kind.CONDITION,
                    LocalClaim.class,
                    each.claim(),
                    each.name(),
                    each.where(),
                    everyRound(),
                    round -> List.of(new Val.Process(p, view(Tense.NOW, round, false)), Val.integer(heard)));
            Set<String> unenforceable = spec.assumptions().stream()
                    .filter(it -> !new SequenceSpecBuilder<>(spec).isAwaited(it))
                    .map(Assumption::name)
                    .collect(Collectors.toSet());
            return new Enforced(each.name(), claim.where(), p, heard, claim.at(), unenforceable);
        });
    }

    List<GuidedClaim> claims() {
        List<GuidedClaim> claims = spec.claims().stream()
                .map(each -> inItsPhases(each, claim(each)))
                .map(each -> guided(each, Set.of(each.name())))
                .toList();
        claims.forEach(each -> checks.requireExistential(each.name(), List.of(each)));
        return claims;
    }

    /** The claim with the guidance that is given under any of these names. */
    private GuidedClaim guided(GuidedClaim claim, Set<String> names) {
        boolean isCondition = claim.kind() == Kind.ASSUMPTION || claim.kind() == Kind.CONDITION;
        Optional<List<String>> using = Optional.empty();
        List<Guidance.Witness> witnesses = new ArrayList<>();
        List<Guidance.Witness> heardOf = new ArrayList<>();
        for (Guide<P> guide : checks.accepted()) {
            if (!names.contains(guide.claim()) || isCondition != guide instanceof Guide.HeardOf<P>) {
                continue;
            }
            if (guide instanceof Guide.Using<P> named) {
                using = Optional.of(Stream.concat(using.orElse(List.of()).stream(), named.names().stream())
                        .toList());
            } else {
                claim.at().forEach(at -> (isCondition ? heardOf : witnesses).add(witness(guide, claim, at.round())));
            }
        }
        boolean isLemma = claim.kind() == Kind.STEP && spec.isLemma(claim.name());
        return claim.guided(new Guidance(isLemma, using, witnesses, heardOf));
    }

    /** A witness is never executed, and any formula will do as one, so it need not be defined everywhere. */
    private Guidance.Witness witness(Guide<P> guide, GuidedClaim claim, int round) {
        Val.Global g = now(round, claim.kind() == Kind.STEP);
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("w", Sort.PID);
        List<Val> both = List.of(g, new Val.Process(p, g.view()), new Val.Process(q, g.view()));
        CodePlace where = place(guide.where());
        At read;
        if (guide instanceof Guide.Witness<P> one) {
            read = read(Spec.Choice.class, one.chosen(), claim.name(), where, round, List.of(g, both.get(2)));
        } else {
            Object relation =
                    guide instanceof Guide.HeardOf<P> sets ? sets.hears() : ((Guide.WitnessForEach<P>) guide).chosen();
            read = read(Spec.Relation.class, relation, claim.name(), where, round, both);
        }
        return new Guidance.Witness(round, where, p, q, read.formula());
    }

    private GuidedClaim claim(Claim<P> claim) {
        // a step is read at the start of its round, and asked at its end
        int later = claim.kind() == Claim.Kind.STEP ? 1 : 0;
        IntStream at = everyRound().filter(round -> ClaimWatch.isAsked(protocol, claim, round + later, true));
        if (claim instanceof Claim.OfState<P> state) {
            Kind kind = switch (state.kind()) {
                case INVARIANT -> Kind.INVARIANT;
                case REACHABLE -> Kind.REACHABLE;
                default -> Kind.PROPERTY;
            };
            return stated(
                    kind,
                    StateClaim.class,
                    state.claim(),
                    state.name(),
                    state.where(),
                    at,
                    round -> List.of(now(round, false)));
        }
        Claim.OfPair<P> pair = (Claim.OfPair<P>) claim;
        Kind kind = switch (pair.kind()) {
            case STEP -> Kind.STEP;
            case INVARIANT -> Kind.INVARIANT_SINCE_START;
            default -> Kind.PROPERTY_SINCE_START;
        };
        IntFunction<List<Val>> states = round ->
                kind == Kind.STEP ? List.of(now(round, true), after(round)) : List.of(start(), now(round, false));
        return stated(kind, PairClaim.class, pair.claim(), pair.name(), pair.where(), at, states);
    }

    /** The state after the opening shares its place with the starts of all later phases, where the claim may not apply. */
    private GuidedClaim inItsPhases(Claim<P> claim, GuidedClaim read) {
        if (claim.kind() == Claim.Kind.STEP || ClaimWatch.isAsked(protocol, claim, rounds, true)) {
            return read;
        }
        if (read.at(order.opening()).isPresent()) {
            machine.questions.noteFirstPhase(ToldResults.code(claim));
        }
        Term isFirst = Terms.le(Vocabulary.phase(), Terms.integer(0));
        List<At> readings = new ArrayList<>(read.at());
        readings.replaceAll(at -> at.round() != order.opening()
                ? at
                : new At(
                        at.round(),
                        Terms.implies(isFirst, at.formula()),
                        at.defined().stream()
                                .map(each -> each.with(Terms.implies(isFirst, each.condition())))
                                .toList(),
                        at.lines(),
                        at.definitions()));
        return new GuidedClaim(read.kind(), read.name(), read.where(), readings);
    }

    private Val.Global after(int round) {
        boolean last = round == rounds - 1;
        Term phase = last ? Terms.add(Vocabulary.phase(), Terms.integer(1)) : Vocabulary.phase();
        return new Val.Global(new View(Tense.AFTER, phase, order.place(round + 1), false));
    }

    List<GoodRoundChain> terminations() {
        return spec.terminations().stream().map(this::termination).toList();
    }

    private GoodRoundChain termination(GoodPhases<P> phases) {
        Optional<GuidedClaim> start =
                phases.start().map(claim -> reached(claim.claim(), claim.name(), claim.where(), order.opening()));
        List<GoodRoundChain.Link> links = new ArrayList<>();
        for (int i = 0; i < phases.links().size(); i++) {
            GoodPhases.Link<P> link = phases.links().get(i);
            int round = order.inPhases(i);
            Set<String> names = Set.of(phases.name(), phases.nameOf(link));
            List<GuidedClaim> conditions = new ArrayList<>();
            for (Assumption<P> each : link.conditions()) {
                GuidedClaim condition = condition(Kind.CONDITION, each, IntStream.of(round));
                conditions.add(conditions.isEmpty() ? guided(condition, names) : condition);
            }
            GuidedClaim reached =
                    guided(reached(link.claim(), link.reached(), link.where(), order.place(round + 1)), names);
            checks.requireExistential(phases.nameOf(link), List.of(reached));
            links.add(new GoodRoundChain.Link(conditions, reached));
        }
        checks.requireExistential(
                phases.name(), links.stream().map(GoodRoundChain.Link::reached).toList());
        return new GoodRoundChain(phases.name(), place(phases.where()), start, links);
    }

    private GuidedClaim reached(Object claim, String name, StackTraceElement where, int round) {
        return stated(
                Kind.REACHED, StateClaim.class, claim, name, where, IntStream.of(round), at -> List.of(now(at, false)));
    }
}
