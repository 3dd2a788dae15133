package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.refute.Instances;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Finds parameters that the constraints allow in a group of any size, for runs of the real code.
 *
 * @param <P> the processes
 */
@NullMarked
public final class AllowedGroups<P extends RoundProcess<?, ?>> {
    /** So many small values of the parameters are drawn, or fewer once so many are allowed. */
    private static final int DRAWS = 200;

    private static final int WANTED = 8;

    private final Instances<P> instances;
    private final List<Integer> smallest;
    private final IntFunction<Optional<Map<String, Integer>>> solved;

    /**
     * @param smallest the sizes of the smallest groups that the constraints allow, ascending
     * @param solved by size, parameters that the solver finds; asked only if no small ones are allowed
     */
    public AllowedGroups(
            Instances<P> instances, List<Integer> smallest, IntFunction<Optional<Map<String, Integer>>> solved) {
        this.instances = instances;
        this.smallest = List.copyOf(smallest);
        this.solved = solved;
    }

    /** The groups that the constraints of this system allow. */
    public static <P extends RoundProcess<?, ?>> AllowedGroups<P> of(
            ProofProblem<P> problem, VerificationServices services) {
        return new AllowedGroups<>(
                problem.instances(), problem.session().groups().allowed(), n -> solve(problem, services, n));
    }

    /** Parameters that satisfy the constraints in a group of n, however large they must be. */
    private static Optional<Map<String, Integer>> solve(ProofProblem<?> problem, VerificationServices services, int n) {
        SearchResult search = services.scheduler()
                .proverForChecks(services.options().proving())
                .satisfiable("constraints", new Premises(problem.system()).constraints(), n);
        if (!(search instanceof SearchResult.Found found)) {
            return Optional.empty();
        }
        Map<String, Integer> values = new LinkedHashMap<>();
        problem.system()
                .parameters()
                .forEach(it -> values.put(
                        Vocabulary.fieldOf(it),
                        found.structure()
                                .valueOf(it, List.of())
                                .map(value -> (int) ((Value.Int) value).value())
                                .orElse(0)));
        return Optional.of(values);
    }

    public List<Integer> smallest() {
        return smallest;
    }

    /** The protocol with the least and with the greatest of all small parameters that a small group allows. */
    public List<Protocol<P>> extremes(int n) {
        List<Protocol<P>> allowed = instances.among(n);
        if (allowed.isEmpty()) {
            return bySolver(n);
        }
        return allowed.size() < 2 ? allowed : List.of(allowed.get(0), allowed.get(allowed.size() - 1));
    }

    /** Up to three allowed instances: those with the greatest, the least and middling parameters of some that are drawn. */
    public List<Protocol<P>> varied(int n) {
        SplittableRandom random = new SplittableRandom(n);
        Set<Map<String, Integer>> tried = new LinkedHashSet<>();
        List<Protocol<P>> allowed = new ArrayList<>();
        for (int i = 0; i < DRAWS && allowed.size() < WANTED; i++) {
            Map<String, Integer> values = new LinkedHashMap<>();
            instances.parameters().forEach(name -> values.put(name, random.nextInt(n + 2)));
            if (tried.add(values)) {
                allowed(n, values).ifPresent(allowed::add);
            }
        }
        if (allowed.isEmpty()) {
            return bySolver(n);
        }
        allowed.sort(Comparator.comparingInt(
                it -> it.parameters().values().stream().mapToInt(value -> value).sum()));
        return List.of(allowed.size() - 1, 0, allowed.size() / 2).stream()
                .distinct()
                .map(allowed::get)
                .toList();
    }

    private List<Protocol<P>> bySolver(int n) {
        return instances.parameters().isEmpty()
                ? List.of()
                : solved.apply(n).flatMap(values -> allowed(n, values)).stream().toList();
    }

    private Optional<Protocol<P>> allowed(int n, Map<String, Integer> values) {
        try {
            return Optional.of(instances.loader().load(values))
                    .filter(protocol -> protocol.brokenConstraint(n).isEmpty());
        } catch (ProtocolException refused) {
            // a constructor may refuse what the constraints exclude
            return Optional.empty();
        }
    }

    /** As in {@code n=4 f=1}. */
    public static String name(int n, Protocol<?> instance) {
        StringBuilder text = new StringBuilder("n=" + n);
        instance.parameters()
                .forEach((name, value) ->
                        text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }
}
