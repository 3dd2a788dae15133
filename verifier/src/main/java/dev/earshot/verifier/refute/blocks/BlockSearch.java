package dev.earshot.verifier.refute.blocks;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.CircuitSolver;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Searches runs against claims while n and the parameters stay unknown. The processes form a few blocks. The members of
 * a block have one input, hear the same blocks, and are heard together, so they always have one state. A count is then a
 * sum of the blocks' sizes, and the formula does not grow with n.
 *
 * <p>For example, quorums of more than 7n/10 and of more than 2n/7 first miss each other at n = 17. The solver finds
 * blocks of 1, 5 and 11: the coordinator, those who decide first, and the rest.
 *
 * <p>Each run is expanded to all n processes and executed on the real code, so the encoding is not trusted. Finding no
 * run proves nothing. For one thread at a time.
 *
 * @param <P> the processes
 */
public final class BlockSearch<P extends RoundProcess<?, ?>> implements AutoCloseable {
    /** An executed run, and the name of the claim that it breaks. */
    public record Refutation(String claim, Trace run) {}

    private final Protocol<P> protocol;
    private final BlockBounds bounds;
    private final BlockRuns runs;
    private final Circuit circuit;
    private final LinearForm n;
    private final CircuitSolver solver;

    /** For each claim that is searched, and each number of rounds, the condition that it is broken after them. */
    private final Map<String, List<Proposition>> violations = new LinkedHashMap<>();

    private boolean hasLeftOut;
    private boolean isExhaustive = true;

    /**
     * Encodes the runs. A claim that cannot be encoded is left out.
     *
     * @param system what was read from the protocol
     * @param claims the names of claims about states or steps, and perhaps {@link Obligations#DEFINEDNESS}
     */
    public BlockSearch(
            Prover prover, Protocol<P> protocol, RoundSystem system, Set<String> claims, BlockBounds bounds) {
        this.protocol = protocol;
        this.bounds = bounds;
        this.runs = new BlockRuns(system, bounds);
        this.circuit = runs.universe.circuit;
        this.n = runs.universe.partition.n();
        Unencodable.unlessThrown(runs::premises).ifPresent(premises -> {
            premises.forEach(circuit::require);
            for (String claim : claims) {
                Unencodable.unlessThrown(() -> runs.violations(claim)).ifPresent(it -> violations.put(claim, it));
            }
        });
        runs.universe.breakSymmetry();
        this.hasLeftOut = violations.size() < claims.size();
        this.solver = new CircuitSolver(prover, circuit, bounds.units());
    }

    /** The effort so far, in the solver's units. */
    public long effort() {
        return solver.effort() + runs.universe.effort();
    }

    /** Whether every question that found no run was answered in full, for all claims. */
    public boolean isExhaustive() {
        return isExhaustive && !hasLeftOut;
    }

    /** Whether a claim could not be encoded, or the code did not reproduce a run against it. */
    public boolean hasLeftOut() {
        return hasLeftOut;
    }

    /** Searches no further runs against the claim. */
    public void drop(String claim) {
        violations.remove(claim);
    }

    /** A run against any of the claims, with the fewest processes and then rounds that the budget finds. */
    public Optional<Refutation> smallest() {
        return smallest(Terms.and());
    }

    /**
     * The same among the runs that satisfy a condition on n and the parameters. Each call has the whole budget. Once a run
     * is known, making it smaller gets twice as much.
     */
    public Optional<Refutation> smallest(Term condition) {
        return search(condition, (solution, given) -> {
            solver.allow(2 * bounds.units());
            Assignment smallest = withFewestProcesses(solution, given);
            solver.allow(bounds.units() / 4);
            return withFewestRounds(smallest, given);
        });
    }

    /** Any run that satisfies a condition on n and the parameters, with no larger blocks than it needs. */
    public Optional<Refutation> any(Term condition) {
        return search(condition, this::withSmallerBlocks);
    }

    /** Any run that satisfies a condition which fixes n, so that smaller blocks need not be tried. */
    public Optional<Refutation> anyOfOneSize(Term condition) {
        return search(condition, (solution, given) -> solution);
    }

    /** @param shrinking is given a solution that the code reproduces, and the encoded condition */
    private Optional<Refutation> search(Term condition, BiFunction<Assignment, Proposition, Assignment> shrinking) {
        Optional<Proposition> encoded = Unencodable.unlessThrown(() -> runs.initially(condition));
        isExhaustive &= encoded.isPresent();
        Proposition given = encoded.orElse(Proposition.FALSE);
        solver.allow(bounds.units());
        while (!violations.isEmpty()) {
            Optional<Assignment> found = solver.solve(List.of(given, brokenWithin(bounds.rounds())));
            if (found.isEmpty()) {
                isExhaustive &= !solver.hasGivenUp();
                break;
            }
            String claim = firstBroken(found.get());
            Optional<Refutation> any = executed(found.get(), claim);
            if (any.isPresent()) {
                Assignment smaller = shrinking.apply(found.get(), given);
                return smaller.equals(found.get())
                        ? any
                        : executed(smaller, firstBroken(smaller)).or(() -> any);
            }
            // the claim or the code tells the members of a block apart
            hasLeftOut = true;
            drop(claim);
        }
        return Optional.empty();
    }

    private Assignment withFewestProcesses(Assignment solution, Proposition given) {
        Assignment best = solution;
        for (Optional<Assignment> next = Optional.of(solution); next.isPresent(); ) {
            best = withSmallerBlocks(next.get(), given);
            next = solver.solve(List.of(given, brokenWithin(bounds.rounds()), atMost(best.value(n) - 1)));
        }
        return best;
    }

    /** The same inputs, losses and lies among fewer processes. That is a matter of arithmetic alone, and cheap. */
    private Assignment withSmallerBlocks(Assignment solution, Proposition given) {
        Assignment best = solution;
        long excluded = 0;
        while (best.value(n) > excluded + 1) {
            long middle = (best.value(n) + excluded) / 2;
            List<Proposition> goals = new ArrayList<>(solution.inputs());
            goals.addAll(List.of(given, brokenWithin(bounds.rounds()), atMost(middle)));
            Optional<Assignment> smaller = solver.solve(goals);
            best = smaller.orElse(best);
            excluded = smaller.isPresent() ? excluded : middle;
        }
        return best;
    }

    private Assignment withFewestRounds(Assignment solution, Proposition given) {
        Assignment best = solution;
        for (Optional<Assignment> next = Optional.of(solution); next.isPresent(); ) {
            best = next.get();
            next = solver.solve(List.of(given, brokenWithin(rounds(best) - 1), atMost(best.value(n))));
        }
        return best;
    }

    private Proposition atMost(long processes) {
        return circuit.atMost(n, LinearForm.of(processes));
    }

    private Proposition brokenWithin(int rounds) {
        return violations.values().stream()
                .flatMap(each -> each.stream().limit(rounds + 1L))
                .reduce(Proposition.FALSE, circuit::or);
    }

    /** After how many rounds the first claim is broken. */
    private int rounds(Assignment solution) {
        int rounds = 0;
        while (rounds < bounds.rounds() && !solution.holds(brokenWithin(rounds))) {
            rounds++;
        }
        return rounds;
    }

    /** Code that throws comes first: what the formulas say of that round's result is of no run. */
    private String firstBroken(Assignment solution) {
        int rounds = rounds(solution);
        List<String> broken = violations.keySet().stream()
                .filter(claim -> solution.holds(violation(claim, rounds)))
                .toList();
        return broken.contains(Obligations.DEFINEDNESS) ? Obligations.DEFINEDNESS : broken.get(0);
    }

    private Proposition violation(String claim, int rounds) {
        return Objects.requireNonNull(violations.get(claim)).get(rounds);
    }

    /** Executes the solution, without the losses and lies that the violation does not need. */
    private Optional<Refutation> executed(Assignment solution, String claim) {
        int rounds = rounds(solution);
        Proposition other = claim.equals(Obligations.DEFINEDNESS) || !violations.containsKey(Obligations.DEFINEDNESS)
                ? brokenWithin(rounds - 1)
                : circuit.or(brokenWithin(rounds - 1), violation(Obligations.DEFINEDNESS, rounds));
        Assignment plain = solution.withFewerInputs(circuit.and(violation(claim, rounds), other.not()));
        return Unencodable.unlessThrown(() -> runs.schedule(protocol.type(), plain, rounds))
                .flatMap(schedule -> executed(schedule, claim))
                .map(run -> new Refutation(claim, run));
    }

    /** The run as the real code does it; empty if it breaks a premise, or does not break the claim. */
    private Optional<Trace> executed(Schedule found, String claim) {
        try {
            Protocol<P> instance = instanceFor(found);
            if (instance.brokenConstraint(found.n(), found.coordination()).isPresent()) {
                return Optional.empty();
            }
            String watched = claim.equals(Obligations.DEFINEDNESS) ? Violation.DEFINEDNESS : claim;
            Trace run = Trace.execute(instance, found.withoutImpossibleAlterations(instance), watched);
            boolean isBroken = run.violation()
                    .filter(it -> it.claim().equals(watched) && !it.isIndeterminate())
                    .isPresent();
            return isBroken
                            && run.schedule()
                                    .brokenAssumption(instance, instance.spec().assumptions())
                                    .isEmpty()
                    ? Optional.of(run)
                    : Optional.empty();
        } catch (ProtocolException | Lockstep.Unalterable e) {
            // a constructor refuses the parameters, or the code of a claim throws
            return Optional.empty();
        }
    }

    /** The algorithm with the parameters of the run. One that a supplier makes may have no constructor for them. */
    public Protocol<P> instanceFor(Schedule run) {
        return run.parameters().equals(protocol.parameters()) ? protocol : protocol.withParameters(run.parameters());
    }

    @Override
    public void close() {
        solver.close();
    }
}
