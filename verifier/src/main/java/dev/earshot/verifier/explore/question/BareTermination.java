package dev.earshot.verifier.explore.question;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An algorithm with a termination that has a goal, and no condition. Searches ask it which good rounds lead there.
 *
 * @param name that of the termination
 * @param <P> the process
 */
@NullMarked
public record BareTermination<P extends RoundProcess<?, ?>>(Protocol<P> protocol, String name) {
    /** The name of the goal where none is stated. */
    public static final String DECIDED = "all have decided";

    private static final String DECIDE = "all decide";

    /** Adds that all decide, under a name that is free. */
    public static <P extends RoundProcess<?, ?>> BareTermination<P> ofDeciding(Protocol<P> stated) {
        for (int number = 1; ; number++) {
            String name = number == 1 ? DECIDE : DECIDE + " (" + number + ")";
            if (!stated.spec().hasName(name) && !stated.spec().hasName(name + ": " + DECIDED)) {
                return new BareTermination<>(
                        stated.withOwnClaims(spec -> {
                            spec.include(stated.spec(), any -> true);
                            spec.termination(name).then(DECIDED, Consensus.allDecided());
                        }),
                        name);
            }
        }
    }

    /** Takes the conditions and the earlier claims from one of its terminations. */
    public static <P extends RoundProcess<?, ?>> BareTermination<P> of(Protocol<P> stated, GoodPhases<P> phases) {
        return new BareTermination<>(
                stated.withOwnClaims(spec -> {
                    spec.include(stated.spec(), name -> !name.equals(phases.name()));
                    restate(spec, phases.name(), phases, List.of());
                }),
                phases.name());
    }

    /** States a termination with these good rounds, and with the start and the goal of another. */
    public static <P> void restate(Spec<P> spec, String name, GoodPhases<P> phases, List<GoodPhases.Link<P>> rounds) {
        GoodPhases<P> restated = spec.termination(name);
        phases.start().ifPresent(start -> restated.from(start.name(), start.claim()));
        GoodPhases.Link<P> goal = phases.links().get(phases.links().size() - 1);
        for (int round = 0; round < rounds.size(); round++) {
            for (Spec.Assumption<P> condition : rounds.get(round).conditions()) {
                condition
                        .named()
                        .ifPresentOrElse(restated::when, () -> restated.when(condition.name(), condition.claim()));
            }
            if (round + 1 < rounds.size()) {
                restated.then(rounds.get(round).reached(), rounds.get(round).claim());
            }
        }
        restated.then(goal.reached(), goal.claim());
    }

    /** The termination. */
    public GoodPhases<P> phases() {
        return protocol.spec().terminations().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Its only round. */
    public GoodPhases.Link<P> goal() {
        return phases().links().get(0);
    }

    /** Whether the goal is {@link Consensus#allDecided}. */
    public boolean isOfDeciding() {
        return Consensus.allDecided().getClass().isInstance(goal().claim());
    }
}
