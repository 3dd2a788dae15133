package dev.earshot.verifier.explore.question;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is explored: the algorithm, its inputs, and the claims and assumptions that count.
 *
 * @param origin where runs start if not in the initial states: a schedule with a start, the coordinators that stay, and
 *     no rounds
 * @param tells whether claims are also checked on told results, if those may happen
 * @hidden
 */
@Internal
public record Setup<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol,
        ExplorationOptions options,
        List<Object> domain,
        List<Claim<P>> claims,
        List<GoodPhases<P>> terminations,
        List<Assumption<P>> assumptions,
        Optional<Schedule> origin,
        boolean tells) {
    public static <P extends RoundProcess<?, ?>> Setup<P> of(Protocol<P> protocol, ExplorationOptions options) {
        UncheckedClaims.refuse(protocol);
        List<Claim<P>> all = protocol.spec().claims();
        List<GoodPhases<P>> terminations = protocol.spec().terminations();
        refuseUnknown(
                "claim",
                options.claims().stream()
                        .filter(name -> !name.equals(Violation.DEFINEDNESS))
                        .collect(Collectors.toSet()),
                Stream.concat(
                        all.stream().map(Claim::name), terminations.stream().map(GoodPhases::name)));
        List<Assumption<P>> assumed = assumptions(protocol, options);
        protocol.brokenConstraint(options.n()).ifPresent(broken -> {
            throw new IllegalArgumentException(protocol.name() + " cannot run as asked: it requires " + broken);
        });
        return new Setup<>(
                protocol,
                constrainsCoordinators(protocol, options.n())
                        ? options.withCoordination(ExplorationOptions.Coordination.TAKING_TURNS)
                        : options,
                protocol.inputs().domain(options.values(), options.n()),
                all.stream().filter(claim -> isAsked(options, claim.name())).toList(),
                terminations.stream()
                        .filter(phases -> isAsked(options, phases.name()))
                        .toList(),
                assumed,
                Optional.empty(),
                false);
    }

    /**
     * The runs from an origin, with one claim; with none if no claim has that name. Lies are also made of its inputs.
     */
    public static <P extends RoundProcess<?, ?>> Setup<P> from(
            Schedule origin, Protocol<P> protocol, String claim, ExplorationOptions options) {
        ExplorationOptions group = options.withProcesses(origin.n()).withClaims(claim);
        Map<Object, Object> domain = new LinkedHashMap<>();
        if (protocol.isAltered()) {
            protocol.inputs().domain(options.values(), origin.n()).forEach(it -> domain.put(Content.key(it), it));
        }
        origin.inputs().forEach(it -> domain.putIfAbsent(Content.key(it), it));
        return new Setup<>(
                protocol,
                constrainsCoordinators(protocol, origin.n())
                        ? group.withCoordination(ExplorationOptions.Coordination.TAKING_TURNS)
                        : group,
                new ArrayList<>(domain.values()),
                protocol.spec().claims().stream()
                        .filter(it -> it.name().equals(claim))
                        .toList(),
                List.of(),
                assumptions(protocol, options),
                Optional.of(origin),
                false);
    }

    /** The assumptions that the options do not drop. */
    public static <P extends RoundProcess<?, ?>> List<Assumption<P>> assumptions(
            Protocol<P> protocol, ExplorationOptions options) {
        List<Assumption<P>> assumed = protocol.spec().assumptions();
        refuseUnknown("assumption", options.dropped(), assumed.stream().map(Assumption::name));
        return assumed.stream()
                .filter(assumption -> !options.dropped().contains(assumption.name()))
                .toList();
    }

    /** The round in which runs start, counted from 0. */
    public int firstRound() {
        return origin.flatMap(Schedule::start).map(start -> start.round()).orElse(0);
    }

    /** Whether a constraint asks for coordinators. It is then known to hold only where they take turns. */
    private static boolean constrainsCoordinators(Protocol<?> protocol, int n) {
        AtomicBoolean asked = new AtomicBoolean();
        Coordinators turns = Coordinators.rotating(n);
        protocol.brokenConstraint(n, number -> {
            asked.set(true);
            return turns.of(number);
        });
        return asked.get();
    }

    /** The same without claims but the goals of good phases. */
    public Setup<P> withoutClaims() {
        return new Setup<>(protocol, options, domain, List.of(), terminations, assumptions, origin, tells);
    }

    /** The same with or without told results. */
    public Setup<P> telling(boolean tells) {
        return new Setup<>(protocol, options, domain, claims, terminations, assumptions, origin, tells);
    }

    private static boolean isAsked(ExplorationOptions options, String claim) {
        return options.claims().isEmpty() || options.claims().contains(claim);
    }

    private static void refuseUnknown(String kind, Set<String> asked, Stream<String> known) {
        List<String> names = known.toList();
        for (String name : asked) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("there is no " + kind + " \"" + name + "\"; there is "
                        + (names.isEmpty()
                                ? "none"
                                : names.stream().map(it -> '"' + it + '"').collect(Collectors.joining(", "))));
            }
        }
    }

    /** The functional objects that say what is claimed and assumed. */
    public List<Object> conditions() {
        List<Object> conditions = new ArrayList<>();
        for (Claim<P> claim : claims) {
            conditions.add(claim instanceof Claim.OfState<P> state ? state.claim() : ((Claim.OfPair<P>) claim).claim());
        }
        assumed().forEach(assumption -> conditions.add(assumption.claim()));
        protocol.spec().given().forEach(given -> conditions.add(given.claim()));
        for (GoodPhases<P> phases : terminations) {
            phases.start().ifPresent(start -> conditions.add(start.claim()));
            for (GoodPhases.Link<P> link : phases.links()) {
                conditions.add(link.claim());
                link.conditions().forEach(condition -> conditions.add(condition.claim()));
            }
        }
        return conditions;
    }

    /** The assumptions that count anywhere: good phases satisfy all of them. */
    private List<Assumption<P>> assumed() {
        return terminations.isEmpty() ? assumptions : protocol.spec().assumptions();
    }

    /** The names of the claims, assumptions and terminations that count. */
    public Set<String> names() {
        return Stream.of(
                        claims.stream().map(Claim::name),
                        assumed().stream().map(Assumption::name),
                        terminations.stream().map(GoodPhases::name))
                .flatMap(it -> it)
                .collect(Collectors.toSet());
    }

    public int n() {
        return options.n();
    }

    public int roundsPerPhase() {
        return order().perPhase();
    }

    public RoundOrder order() {
        return protocol.roundOrder();
    }

    public boolean everyChoice() {
        return options.coordination() == ExplorationOptions.Coordination.EVERY_CHOICE;
    }

    /** Whether some claim relates the initial state to later ones. */
    public boolean speaksOfInitialState() {
        return claims.stream().anyMatch(claim -> claim instanceof Claim.OfPair<P> && claim.kind() != Claim.Kind.STEP);
    }

    /** Whether some messages are maps or trees that may be altered: of these only the leaves are tried. */
    public boolean altersLeaves() {
        return alters(messages -> messages.leaves().isPresent());
    }

    /** Whether some messages that may be altered hold numbers or other objects: of these only a few are tried. */
    public boolean altersNumbers() {
        return alters(messages -> !messages.complete() && messages.leaves().isEmpty());
    }

    private boolean alters(Predicate<Domains.OfMessages> such) {
        return protocol.isAltered() && IntStream.range(0, order().size()).anyMatch(kind -> are(kind, such));
    }

    private boolean are(int kind, Predicate<Domains.OfMessages> such) {
        try {
            return such.test(Domains.ofMessages(protocol, kind, n(), domain));
        } catch (IllegalArgumentException e) {
            // a search that comes to this round stops there, and says why
            return false;
        }
    }
}
