package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.Phases.Numbering;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.CoordinatorTable;
import dev.earshot.verifier.explore.state.CoordinatorTable.Keeping;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.symmetry.BallotRanks;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the next search keeps when code asked for something that states did not hold.
 *
 * <p>A search notices each question for a coordinator that it does not keep. That is enough only if it meets the
 * questions of all phases. A state without its true phase stands for other phases, whose questions are never asked. So
 * the {@link Numbering} limits how coordinators may be kept, and the ways are tried from the cheapest on.
 */
final class Refiner {
    private static final String GOAL = "(the goal)";

    private final Setup<?> setup;
    private final CodeFacts code;
    private final boolean seesPhases;
    private final Deadline deadline;
    private final Set<String> names;
    private Protocol<?> protocol;
    private boolean toleratesCounters;

    /** Null as long as nobody asked: reading the code takes time. */
    private Phases phases;

    private Optional<Deadline.Passed> cutShort = Optional.empty();

    /** @param seesPhases whether all that depends on phases is among the claims and assumptions of the setup */
    Refiner(Setup<?> setup, CodeFacts code, boolean seesPhases, Deadline deadline) {
        this.deadline = deadline;
        this.setup = setup;
        this.code = code;
        this.seesPhases = seesPhases;
        this.protocol = setup.protocol();
        this.names = new HashSet<>(setup.names());
    }

    /** The goal will be evaluated after every round. Its termination has it at one place of the phase only. */
    <P extends RoundProcess<?, ?>> void watch(Protocol<P> stated, StateClaim<P> goal) {
        protocol = stated.withClaims(spec -> {
            spec.include(stated.spec(), any -> true);
            spec.reachable(GOAL, goal);
        });
        names.add(GOAL);
    }

    /** From here on, a field that may grow does not make states keep the number of the round. */
    void tolerateCounters() {
        toleratesCounters = true;
    }

    private Phases analysed() {
        if (toleratesCounters) {
            return Phases.besideCounters(protocol, setup.n(), names, deadline::check);
        }
        return setup.origin().isPresent()
                ? Phases.fromAnyState(protocol, setup.n(), names, deadline::check)
                : Phases.of(protocol, setup.n(), names, deadline::check);
    }

    /** What phases are used for. */
    Phases phases() {
        if (phases == null) {
            try {
                phases = seesPhases || setup.order().opening() > 0 ? analysed() : Phases.NOT_SEEN;
            } catch (Deadline.Passed e) {
                // to know nothing is sound, and the next search reports the deadline
                cutShort = Optional.of(e);
                phases = Phases.NOT_SEEN;
            }
        }
        return phases;
    }

    /** Throws {@link Deadline.Passed} if the deadline ended the analysis of phases. */
    void requireInTime() {
        if (cutShort.isPresent()) {
            throw cutShort.get();
        }
    }

    /** What is kept at first. A process that reads the round is seen in the code; a claim is seen when it runs. */
    Kept first(Kept nothing) {
        return code.readsRoundNumber() || setup.order().opening() > 0
                ? and(nothing, new Refinement(Refinement.What.ROUND_NUMBER, "the code uses round() or phase()"))
                : nothing;
    }

    /** The same for a search of all runs, which ends only if a field that counts the phases is reduced too. */
    Kept firstOfRuns(Kept nothing) {
        boolean counts = !code.readsRoundNumber()
                && setup.origin().isEmpty()
                && setup.options().rounds().isEmpty()
                && CodeFacts.increments(setup.protocol())
                && !phases().clocks().fields().isEmpty();
        return counts
                ? and(nothing, new Refinement(Refinement.What.ROUND_NUMBER, "a field counts the phases"))
                : first(nothing);
    }

    /** The abstraction of timestamps in which the constants of {@code init} have ranks too, if code allows that. */
    Optional<TimestampAbstraction> ranked() {
        return Phases.ranked(protocol, setup.n(), names, phases().clocks());
    }

    /**
     * The fields that hold ballots of which only the order matters, if there are such. From then on, and until {@link
     * #dropBallots}, phases are known to select coordinators only.
     */
    Optional<TimestampAbstraction> useBallots() {
        boolean isRead = seesPhases && (code.readsRoundNumber() || CodeFacts.increments(protocol));
        // a field that counts the phases is reduced as a clock, which is exact
        if (!isRead
                || phases().kind() == Phases.Kind.CLOCKS
                        && !phases().clocks().fields().isEmpty()
                || cutShort.isPresent()) {
            return Optional.empty();
        }
        Optional<Phases> found = Phases.ofBallots(protocol, setup.n(), names, () -> {})
                .filter(it -> it.clocks().cells(setup.n()) <= BallotRanks.MOST_BALLOTS);
        found.ifPresent(it -> phases = Phases.unused(it.coordinators()));
        return found.map(Phases::clocks);
    }

    void dropBallots() {
        phases = null;
    }

    /** What is kept when this was asked for, too. */
    Kept and(Kept kept, Refinement need) {
        if (need instanceof Refinement.Coordinator asked && setup.everyChoice()) {
            return andCoordinator(kept, asked);
        }
        if (need.what() != Refinement.What.ROUND_NUMBER || kept.knowsRound()) {
            return kept.and(need);
        }
        // the numbering is no longer known to be constant
        Kept open = kept.withoutCoordinators();
        return phases().kind() == Phases.Kind.NOTHING
                ? open.withRoundsAlike()
                : open.and(phases().obstacle().isEmpty() ? need : new Refinement(need.what(), phases().obstacle()));
    }

    private Kept andCoordinator(Kept kept, Refinement.Coordinator asked) {
        asked.requireSmall();
        Numbering numbering = kept.knowsRound() ? phases().coordinators() : Numbering.CONSTANT;
        if (!kept.coordinator()) {
            return numbering == Numbering.CONSTANT ? kept.and(asked).withOnly(asked) : kept.and(asked);
        }
        if (kept.several().isPresent()) {
            CoordinatorTable table = kept.several().get();
            return table.keeping() == Keeping.TWO_PHASES ? whileAsked(kept) : kept.with(asked.addedTo(table));
        }
        return switch (numbering) {
            case CONSTANT -> kept.with(CoordinatorTable.empty(setup.n(), Keeping.FOR_EVER));
            case BY_PHASE -> kept.with(CoordinatorTable.empty(setup.n(), Keeping.TWO_PHASES));
            // every way is exact: the answers do not matter, or states keep their true phase
            case UNUSED, ANY -> kept.hasOneCoordinator() ? whileAsked(kept) : kept.withOnly(asked);
        };
    }

    /** The last resort, which needs the true phase. */
    private Kept whileAsked(Kept kept) {
        Kept numbered = kept.roundNumber()
                ? kept
                : kept.and(new Refinement(Refinement.What.ROUND_NUMBER, "coordinators are asked for by it"));
        return numbered.with(CoordinatorTable.empty(setup.n(), Keeping.WHILE_ASKED));
    }

    /** Whether states may keep only the order of phases. */
    boolean allowsClocks(Kept kept) {
        boolean needsTruePhase = setup.everyChoice()
                ? kept.several()
                        .filter(table -> table.keeping() == Keeping.WHILE_ASKED)
                        .isPresent()
                : kept.coordinator();
        return kept.roundNumber() && !needsTruePhase && phases().kind() == Phases.Kind.CLOCKS;
    }
}
