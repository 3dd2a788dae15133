package dev.earshot.verifier.pipeline.composition;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.engine.parts.LiftedSpec;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.ProvedPartFacts;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The trusted rule for one part of a sequence: every run of the sequence contains a run of the part, so the part's proved
 * claims hold of it. This class checks what can be seen without a solver. What must hold at the handover is among the
 * obligations of the sequence, on which all its verdicts rest.
 *
 * @param <P> the sequence
 */
public final class SequentialCompositionRule<P extends RoundProcess<?, ?>> {
    private final Protocol<P> whole;
    private final RoundSystem system;
    private final SequenceSide side;
    private final SequencePart part;
    private final boolean isVarying;
    private final Protocol<?> alone;
    private final LiftedSpec<P> inherited;

    /** The rule for one side of a sequence that was read, with all its claims. */
    public SequentialCompositionRule(Protocol<P> whole, Reading reading, SequenceSide side) {
        int index = side == SequenceSide.FIRST ? 0 : 1;
        this.whole = whole;
        this.system = reading.orElseThrow();
        this.side = side;
        this.part = ProtocolStructure.whole(whole).part(side);
        this.isVarying = reading.varyingParts().contains(part);
        this.alone = ProtocolStructure.parts(whole).get(index);
        this.inherited = ProtocolStructure.inherited(whole).get(index);
    }

    /** The part as a protocol of its own. */
    public Protocol<?> part() {
        return alone;
    }

    /** What reports call it. */
    public String label() {
        return inherited.label();
    }

    /** Why the sequence may have runs that a proof of the part does not cover. */
    public Optional<String> obstacle() {
        Spec<P> spec = whole.spec();
        Spec<P> stated = inherited.stated();
        if (!spec.constraints().containsAll(stated.constraints())
                || !spec.given().containsAll(stated.given())
                || !spec.assumptions().containsAll(stated.assumptions())
                || (stated.enforced().isPresent() && !stated.enforced().equals(spec.enforced()))
                || !spec.claims().containsAll(inherited.conditions().claims())) {
            return Optional.of("one of its premises is left out");
        }
        if (whole.isAltered() != alone.isAltered()) {
            return Optional.of("only the sequence lets messages be altered");
        }
        if (isVarying
                && ClassParameters.of(part.type())
                        .constructorOf(alone.parameters().keySet())
                        .isEmpty()) {
            return Optional.of("it would cover only one value of the arguments without @Parameter");
        }
        if (!isAsConstructed(alone)) {
            return Optional.of("the part is not what its constructor makes of its parameters");
        }
        for (ValueType argument : side.type(TypeResolver.of(whole.type())).arguments()) {
            if (argument.raw() == Optional.class) {
                return Optional.of("it takes every value to count in distinct(), and an empty Optional does not");
            }
            if (TypePath.of(argument).firstNamed(it -> !isPlain(it)).isPresent()) {
                return Optional.of(
                        "it takes values to be immutable, and compared by content, which is not known of " + argument);
            }
        }

        return needsStart() && (part.isSequence() || !spec.claims().containsAll(stated.claims()))
                ? Optional.of("it starts with all processes alive")
                : Optional.empty();
    }

    /** Why this report on the part does not suffice. */
    public Optional<String> obstacle(Report report) {
        if (!report.refusals().isEmpty()) {
            return Optional.of("its code cannot be read on its own");
        }
        Set<String> optional = new HashSet<>();
        alone.spec().majorityClaim().ifPresent(any -> optional.add(MajorityClaim.NAME));
        alone.spec().terminations().forEach(it -> optional.add(it.name()));
        alone.spec().crashClaims().forEach(it -> optional.add(it.name()));
        alone.spec().claims().stream()
                .filter(it -> it.kind() == Claim.Kind.REACHABLE)
                .forEach(it -> optional.add(it.name()));
        for (Report.ClaimReport claim : report.claims()) {
            if (!(claim.verdict() instanceof Verdict.Proved
                    || claim.verdict() instanceof Verdict.Given
                    || optional.contains(claim.name()))) {
                return Optional.of("on its own, \"" + claim.name() + "\" is "
                        + claim.verdict().strength());
            }
        }
        if (report.claims().stream().anyMatch(it -> it.verdict() instanceof Verdict.Given)) {
            return Optional.of("it rests on an unproved claim");
        }
        Set<String> stated = new HashSet<>(optional);
        alone.spec().claims().forEach(it -> stated.add(it.name()));
        alone.spec().assumptions().forEach(it -> stated.add(it.name()));
        boolean hasFound = !report.inferred().isEmpty()
                || report.claims().stream()
                        .anyMatch(it -> !stated.contains(it.name()) && !ClaimAccounting.isDefinedness(it.name()));
        return needsStart() && hasFound
                ? Optional.of("the invariants that were found for it may need all processes alive at its start")
                : Optional.empty();
    }

    /** What the report settles, if there is no obstacle. */
    public ProvedPartFacts settled(Report report) {
        Set<String> proved = report.claims().stream()
                .filter(it -> it.verdict() instanceof Verdict.Proved)
                .map(it -> inherited.name(it.name()))
                .collect(Collectors.toSet());
        Set<String> claims = inherited.stated().claims().stream()
                .filter(it ->
                        proved.contains(it.name()) && whole.spec().claims().contains(it) && !outlivesAlive(it))
                .map(Claim::name)
                .collect(Collectors.toSet());
        Set<GoodRoundChain> terminations = new HashSet<>();
        Map<GoodRoundChain, Term> goals = new HashMap<>();
        for (GoodPhases<P> known : inherited.stated().terminations()) {
            if (whole.spec().terminations().contains(known) && proved.contains(known.name())) {
                terminations.add(read(known));
                List<GoodRoundChain.Link> links = read(known).links();
                Term goal = links.get(links.size() - 1).reached().at().get(0).formula();
                whole.spec().terminations().stream()
                        .filter(it -> !it.equals(known) && withoutGoal(it).equals(withoutGoal(known)))
                        .forEach(it -> goals.put(read(it), goal));
            }
        }
        return new ProvedPartFacts(label(), part.start(), part.end(), claims, needsStart(), terminations, goals);
    }

    private GoodRoundChain read(GoodPhases<P> phases) {
        return system.terminations().get(whole.spec().terminations().indexOf(phases));
    }

    /** A proof for all parameters is about what the constructor makes of them. */
    private static boolean isAsConstructed(Protocol<?> part) {
        return part.parameters().isEmpty() || ProcessConstants.of(part).isStandard();
    }

    private List<?> withoutGoal(GoodPhases<P> phases) {
        List<GoodPhases.Link<P>> links = phases.links();
        return List.of(
                phases.start(),
                links.subList(0, links.size() - 1),
                links.get(links.size() - 1).conditions());
    }

    /** The state of the first part stays after the handover, but who is alive does not. */
    private boolean outlivesAlive(Claim<P> claim) {
        return side == SequenceSide.FIRST
                && ClaimWatch.isAsked(whole, claim, part.end() + 1, true)
                && system.claims().stream().anyMatch(it -> it.name().equals(claim.name()) && speaksOfAlive(it));
    }

    /** Processes may have crashed before the second part starts. Its induction holds all the same, but not its base. */
    private boolean needsStart() {
        Stream<GuidedClaim> ofGoodRounds = system.terminations().stream()
                .filter(it -> isOwn(it.name()))
                .flatMap(it -> Stream.concat(
                        it.start().stream(),
                        it.links().stream()
                                .flatMap(
                                        link -> Stream.concat(link.conditions().stream(), Stream.of(link.reached())))));
        Stream<GuidedClaim> others = Stream.concat(system.assumptions().stream(), system.claims().stream())
                .filter(it -> isOwn(it.name()));
        return side == SequenceSide.SECOND
                && Stream.concat(ofGoodRounds, others).anyMatch(SequentialCompositionRule::speaksOfAlive);
    }

    private boolean isOwn(String name) {
        Spec<P> own = inherited.stated();
        return Stream.of(
                        own.assumptions().stream().map(Spec.Assumption::name),
                        own.claims().stream().map(Claim::name),
                        own.terminations().stream().map(GoodPhases::name))
                .flatMap(names -> names)
                .anyMatch(name::equals);
    }

    private static boolean speaksOfAlive(GuidedClaim claim) {
        return claim.at().stream()
                .flatMap(GuidedClaim.At::terms)
                .map(Rewriting::functions)
                .anyMatch(it -> it.contains(Vocabulary.ALIVE) || it.contains(Vocabulary.ALIVE_AFTER));
    }

    /** Whether a proof for a type variable covers this type, given that it covers the types inside it. */
    private static boolean isPlain(ValueType type) {
        return switch (type.kind()) {
                    case VARIABLE,
                            BOOLEAN,
                            BYTE,
                            SHORT,
                            INT,
                            LONG,
                            BIG_INTEGER,
                            STRING,
                            ENUM,
                            PID,
                            PID_SET,
                            OPTIONAL,
                            SEALED -> true;
                    case RECORD -> !Comparable.class.isAssignableFrom(type.raw()) && Equality.isStructural(type.raw());
                    default -> false;
                }
                && !(type.kind() == ValueKind.SEALED && Comparable.class.isAssignableFrom(type.raw()));
    }
}
