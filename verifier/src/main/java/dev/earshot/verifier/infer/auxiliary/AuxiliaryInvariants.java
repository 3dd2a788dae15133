package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.auxiliary.UpperBoundEstimator.Policy;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.StateCell;
import dev.earshot.verifier.prove.session.RecordInvariantSelector;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds to a system the invariants that its author need not state: what the constructors of records ensure, which
 * references are never null, bounds on integers, and that enough processes are alive. Each is added only if an
 * obligation needs it and a proof of it was found. The choice is not trusted: what is added has obligations like any
 * other invariant.
 */
public final class AuxiliaryInvariants {
    /**
     * One kind of guesses, with the obligations that they may close.
     *
     * @param name starts the ids of its guesses
     * @param guesses for the system with what earlier stages have added
     */
    private record Stage(
            String name, List<OperationObligation> needs, Function<RoundSystem, List<InvariantGuess>> guesses) {}

    private final RoundSystem system;
    private final List<GuidedClaim> ofConstructors;
    private final List<GuidedClaim> ofSurvivors;
    private final List<InvariantGuess> ofSentinels;
    private final List<Stage> stages = new ArrayList<>();

    /** The names of the author's claims, also of those that are not asked for. */
    private final Set<String> claimed;

    private AuxiliaryInvariants(RoundSystem system, List<GuidedClaim> ofConstructors, Set<String> claimed) {
        this.system = system;
        this.claimed = claimed;
        Set<String> taken = taken(system);
        this.ofConstructors = FoundNames.apart(ofConstructors, taken);
        this.ofSurvivors = FoundNames.apart(AliveCountInvariants.guesses(system), taken);
        List<StateCell> cells = StateCell.ofState(system);
        List<StateCell> references = InvariantGuesser.initiallySet(system, cells);
        List<StateCell> integers = cells.stream().filter(StateCell::isInteger).toList();
        this.ofSentinels = SentinelInvariants.guesses(system, integers);
        if (references.isEmpty() && integers.isEmpty()) {
            return;
        }
        DataDependencies flow = new DataDependencies(system);
        List<ProofObligation> operations = Obligations.ofOperations(system);
        List<OperationObligation> ofNull =
                OperationObligation.reading(references, ProofObligation.Kind.DEFINED, operations, flow);
        stages.add(
                new Stage(InvariantGuesser.NOT_NULL, ofNull, known -> InvariantGuesser.neverNull(known, references)));
        List<OperationObligation> ofRange =
                OperationObligation.reading(integers, ProofObligation.Kind.IN_RANGE, operations, flow);
        boolean isAltered =
                system.rounds().stream().anyMatch(round -> round.arrival().isPresent());
        for (Policy policy : Policy.values()) {
            if (policy != Policy.TRUSTING || isAltered) {
                stages.add(new Stage(
                        policy.name(),
                        ofRange,
                        known -> InvariantGuesser.bounds(
                                known, OperationObligation.sources(ofRange, integers, flow), policy)));
            }
        }
        stages.removeIf(stage -> stage.needs().isEmpty());
    }

    /** Prepares the search for a system that was read of the protocol. It needs no solver. */
    public static AuxiliaryInvariants of(Reader reader, Protocol<?> protocol, RoundSystem system) {
        Set<String> claimed = new HashSet<>();
        protocol.spec().claims().forEach(claim -> claimed.add(claim.name()));
        protocol.spec().terminations().forEach(chain -> claimed.add(chain.name()));
        return DeepStack.call(() -> new AuxiliaryInvariants(
                OpeningRoundInvariants.added(protocol, InputPreconditions.assumed(protocol, system), claimed),
                reader.guesses(protocol, system),
                claimed));
    }

    /** The system with the invariants that are {@link #chosen}. */
    public static RoundSystem added(Reader reader, Protocol<?> protocol, RoundSystem system, Prover prover) {
        AuxiliaryInvariants routine = of(reader, protocol, system);
        return routine.with(routine.chosen(prover));
    }

    /**
     * The system with the invariants that are chosen, or that the store has as chosen.
     *
     * @param prover has these settings, and is asked for only if it is needed
     */
    public RoundSystem added(TaskResultCache results, Settings settings, Supplier<Prover> prover) {
        return with(
                isNeedless()
                        ? List.of()
                        : results.of(Chosen.class, () -> List.of(system(), guesses(), settings))
                                .orElse(() -> new Chosen(chosen(prover.get())))
                                .invariants());
    }

    /** Which auxiliary invariants were chosen. They have obligations like any other, so the choice is not trusted. */
    private record Chosen(List<String> invariants) {}

    /** What a report says of the proofs against overflow, if there are any: what they rest on, and what was added. */
    public static List<String> notes(RoundSystem system) {
        List<String> bounds = system.presence().stream()
                .filter(InvariantGuesser::isBound)
                .map(claim -> "\"" + claim.name() + "\"")
                .toList();
        if (Obligations.ofOperations(system).stream().noneMatch(each -> each.kind() == ProofObligation.Kind.IN_RANGE)) {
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
        RoundSystem known = RecordInvariantSelector.added(system, ofConstructors, prover);
        List<String> chosen = new ArrayList<>();
        ofConstructors.stream().filter(known.presence()::contains).forEach(guess -> chosen.add(guess.name()));
        for (InvariantGuess guess : ofSentinels) {
            if (new InvariantGuessSelector(known, prover)
                    .unproved(List.of(guess))
                    .isEmpty()) {
                chosen.add(guess.id());
                known = withGuesses(known, List.of(guess));
            }
        }
        InvariantGuessSelector selection = new InvariantGuessSelector(known, prover);
        for (Stage stage : stages) {
            List<OperationObligation> open = selection.open(stage.needs());
            List<InvariantGuess> guesses =
                    open.isEmpty() ? List.of() : selection.among(stage.guesses().apply(known), open);
            if (!guesses.isEmpty()) {
                guesses.forEach(guess -> chosen.add(guess.id()));
                known = withGuesses(known, guesses);
                selection = new InvariantGuessSelector(known, prover);
            }
        }
        for (GuidedClaim guess : ofSurvivors) {
            if (AliveCountInvariants.helps(known, guess, prover)) {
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
        for (InvariantGuess guess : ofSentinels) {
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

    private RoundSystem withGuesses(RoundSystem known, List<InvariantGuess> guesses) {
        return known.withFound(FoundNames.apart(
                List.copyOf(InvariantGuesser.stated(known, guesses).keySet()), taken(known)));
    }

    private Set<String> taken(RoundSystem known) {
        Set<String> taken = FoundNames.taken(known);
        taken.addAll(claimed);
        return taken;
    }
}
