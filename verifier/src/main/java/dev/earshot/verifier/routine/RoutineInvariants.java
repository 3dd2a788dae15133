package dev.earshot.verifier.routine;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.obligation.Cell;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.routine.Estimator.Policy;
import dev.earshot.verifier.session.RecordInvariants;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Vocabulary.FoundNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Adds to a system the invariants that its author need not state: what the constructors of records ensure, which
 * references are never null, bounds on integers, and that enough processes are alive. Each is added only if an
 * obligation needs it and a proof of it was found. The choice is not trusted: what is added has obligations like any
 * other invariant.
 */
public final class RoutineInvariants {
    /**
     * One kind of guesses, with the obligations that they may close.
     *
     * @param name starts the ids of its guesses
     * @param guesses for the system with what earlier stages have added
     */
    private record Stage(String name, List<Need> needs, Function<RoundSystem, List<Guess>> guesses) {}

    private final RoundSystem system;
    private final List<GuidedClaim> ofConstructors;
    private final List<GuidedClaim> ofSurvivors;
    private final List<Guess> ofSentinels;
    private final List<Stage> stages = new ArrayList<>();

    /** The names of the author's claims, also of those that are not asked for. */
    private final Set<String> claimed;

    private RoutineInvariants(RoundSystem system, List<GuidedClaim> ofConstructors, Set<String> claimed) {
        this.system = system;
        this.claimed = claimed;
        Set<String> taken = taken(system);
        this.ofConstructors = FoundNames.apart(ofConstructors, taken);
        this.ofSurvivors = FoundNames.apart(Survivors.guesses(system), taken);
        List<Cell> cells = Cell.ofState(system);
        List<Cell> references = Guesses.initiallySet(system, cells);
        List<Cell> integers = cells.stream().filter(Cell::isInteger).toList();
        this.ofSentinels = Sentinels.guesses(system, integers);
        if (references.isEmpty() && integers.isEmpty()) {
            return;
        }
        Flow flow = new Flow(system);
        List<ProofObligation> operations = Obligations.ofOperations(system);
        List<Need> ofNull = Need.reading(references, Obligation.Kind.DEFINED, operations, flow);
        stages.add(new Stage(Guesses.NOT_NULL, ofNull, known -> Guesses.neverNull(known, references)));
        List<Need> ofRange = Need.reading(integers, Obligation.Kind.IN_RANGE, operations, flow);
        boolean isAltered =
                system.rounds().stream().anyMatch(round -> round.arrival().isPresent());
        for (Policy policy : Policy.values()) {
            if (policy != Policy.TRUSTING || isAltered) {
                stages.add(new Stage(
                        policy.name(),
                        ofRange,
                        known -> Guesses.bounds(known, Need.sources(ofRange, integers, flow), policy)));
            }
        }
        stages.removeIf(stage -> stage.needs().isEmpty());
    }

    /** Prepares the search for a system that was read of the protocol. It needs no solver. */
    public static RoutineInvariants of(Reader reader, Protocol<?> protocol, RoundSystem system) {
        Set<String> claimed = new HashSet<>();
        protocol.spec().claims().forEach(claim -> claimed.add(claim.name()));
        protocol.spec().terminations().forEach(chain -> claimed.add(chain.name()));
        return DeepStack.call(() -> new RoutineInvariants(
                Openings.added(protocol, GivenInputs.assumed(protocol, system), claimed),
                GuidedClaim.models(reader.guesses(protocol, system.view())),
                claimed));
    }

    /** The system with the invariants that are {@link #chosen}. */
    public static RoundSystem added(Reader reader, Protocol<?> protocol, RoundSystem system, Prover prover) {
        RoutineInvariants routine = of(reader, protocol, system);
        return routine.with(routine.chosen(prover));
    }

    /** What a report says of the proofs against overflow, if there are any: what they rest on, and what was added. */
    public static List<String> notes(RoundSystem system) {
        List<String> bounds = system.presence().stream()
                .filter(Guesses::isBound)
                .map(claim -> "\"" + claim.name() + "\"")
                .toList();
        if (Obligations.ofOperations(system).stream().noneMatch(each -> each.kind() == Obligation.Kind.IN_RANGE)) {
            return List.of();
        }
        return List.of("overflow is checked within the limits that engines enforce: rounds below 2^30, n and"
                + " parameters up to 2^24"
                + (bounds.isEmpty() ? "" : "; verify has found " + String.join(", ", bounds) + " for it"));
    }

    /** The system without additions. The choice depends on this, on {@link #guesses} and on the prover's settings. */
    public RoundSystem system() {
        return system;
    }

    /** What the constructors of records suggest. */
    public List<GuidedClaim> guesses() {
        return ofConstructors;
    }

    /** Whether it is evident that nothing would be chosen. */
    public boolean isNeedless() {
        return ofConstructors.isEmpty() && ofSurvivors.isEmpty() && ofSentinels.isEmpty() && stages.isEmpty();
    }

    /** Searches with the solver; the result is an argument for {@link #with}. */
    public List<String> chosen(Prover prover) {
        return isNeedless() ? List.of() : DeepStack.call(() -> choose(prover));
    }

    private List<String> choose(Prover prover) {
        RoundSystem known = RecordInvariants.added(system, ofConstructors, prover);
        List<String> chosen = new ArrayList<>();
        ofConstructors.stream().filter(known.presence()::contains).forEach(guess -> chosen.add(guess.name()));
        for (Guess guess : ofSentinels) {
            if (new Selection(known, prover).unproved(List.of(guess)).isEmpty()) {
                chosen.add(guess.id());
                known = withGuesses(known, List.of(guess));
            }
        }
        Selection selection = new Selection(known, prover);
        for (Stage stage : stages) {
            List<Need> open = selection.open(stage.needs());
            List<Guess> guesses =
                    open.isEmpty() ? List.of() : selection.among(stage.guesses().apply(known), open);
            if (!guesses.isEmpty()) {
                guesses.forEach(guess -> chosen.add(guess.id()));
                known = withGuesses(known, guesses);
                selection = new Selection(known, prover);
            }
        }
        for (GuidedClaim guess : ofSurvivors) {
            if (Survivors.helps(known, guess, prover)) {
                chosen.add(guess.name());
                known = known.withFound(List.of(guess));
            }
        }
        return chosen;
    }

    /** The system with what was chosen. It needs no solver. */
    public RoundSystem with(List<String> chosen) {
        return chosen.isEmpty() ? system : DeepStack.call(() -> replayed(chosen));
    }

    private RoundSystem replayed(List<String> chosen) {
        RoundSystem known = system.withFound(ofConstructors.stream()
                .filter(guess -> chosen.contains(guess.name()))
                .toList());
        for (Guess guess : ofSentinels) {
            known = chosen.contains(guess.id()) ? withGuesses(known, List.of(guess)) : known;
        }
        for (Stage stage : stages) {
            if (chosen.stream().anyMatch(id -> id.startsWith(stage.name() + " "))) {
                known = withGuesses(
                        known,
                        stage.guesses().apply(known).stream()
                                .filter(guess -> chosen.contains(guess.id()))
                                .toList());
            }
        }
        return known.withFound(ofSurvivors.stream()
                .filter(guess -> chosen.contains(guess.name()))
                .toList());
    }

    private RoundSystem withGuesses(RoundSystem known, List<Guess> guesses) {
        return known.withFound(
                FoundNames.apart(List.copyOf(Guesses.stated(known, guesses).keySet()), taken(known)));
    }

    private Set<String> taken(RoundSystem known) {
        Set<String> taken = FoundNames.taken(known);
        taken.addAll(claimed);
        return taken;
    }
}
