package dev.earshot.specs.lockstep;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Telling.Harm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a claim that a told result breaks, in a few fixed lock-step runs. In each, most messages arrive, so that some
 * process decides soon, and one process hears little, so that it is left to be told.
 *
 * <p>The runs do not depend on the size of the caller's group or on its parameters. So the verifier, whose verdict is
 * for all of those, gets the answer that every engine gets.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
final class TellingProbe<P extends RoundProcess<?, ?>> {
    /** The first groups of these that the constraints allow are tried. */
    private static final int[] SIZES = {4, 3, 5, 2, 6, 7, 8, 9, 10, 11};

    private static final int GROUPS = 3;
    private static final int RUNS = 16;
    private static final int PHASES = 6;
    private static final int VALUES = 3;

    /** How many states of a run are judged, from the first output on. */
    private static final int STATES = 3;

    /** How often inputs, and the heard-of sets of a round, are drawn until the specification allows them. */
    private static final int DRAWS = 8;

    private static final int LARGEST_PARAMETER = 3;
    private static final int MOST_ASSIGNMENTS = 64;

    private final Protocol<P> protocol;
    private final int n;
    private final SplittableRandom random = new SplittableRandom(0);

    private TellingProbe(Protocol<P> protocol, int n) {
        this.protocol = protocol;
        this.n = n;
    }

    /** The first harm that is found. Code that its author keeps out of fixed runs is not run. */
    static <P extends RoundProcess<?, ?>> Optional<Harm> harm(Protocol<P> protocol) {
        RoundProcess.Revision revision = protocol.type().getAnnotation(RoundProcess.Revision.class);
        if (protocol.telling().claims().stream().noneMatch(TellingProbe::isAuthors)
                || (revision != null && !revision.compareBehaviour())) {
            return Optional.empty();
        }
        List<Protocol<P>> instances = instances(protocol);
        return IntStream.of(SIZES)
                .mapToObj(n -> lastAllowed(instances, n).map(it -> new TellingProbe<>(it, n)))
                .flatMap(Optional::stream)
                .limit(GROUPS)
                .flatMap(probe -> probe.harm().stream())
                .findFirst();
    }

    /** The claims of {@link Consensus} do not care who has an output. */
    private static boolean isAuthors(Claim<?> claim) {
        return ToldResults.code(claim).getClass().getNestHost() != Consensus.class;
    }

    /** The algorithm with small values of its parameters, in rising order; the algorithm itself if it takes none. */
    private static <P extends RoundProcess<?, ?>> List<Protocol<P>> instances(Protocol<P> protocol) {
        List<String> names = List.copyOf(protocol.arguments.keySet());
        int base = LARGEST_PARAMETER + 1;
        List<Protocol<P>> instances = new ArrayList<>();
        for (int code = 0;
                !names.isEmpty() && code < Math.min(MOST_ASSIGNMENTS, Math.pow(base, names.size()));
                code++) {
            Map<String, Integer> values = new LinkedHashMap<>();
            for (int i = 0, rest = code; i < names.size(); i++, rest /= base) {
                values.put(names.get(i), rest % base);
            }
            instance(protocol, values).ifPresent(instances::add);
        }
        return names.isEmpty() ? List.of(protocol) : instances;
    }

    private static <P extends RoundProcess<?, ?>> Optional<Protocol<P>> instance(
            Protocol<P> protocol, Map<String, Integer> values) {
        try {
            return Optional.of(protocol.withParameters(values));
        } catch (ProtocolException refused) {
            return Optional.empty();
        }
    }

    /** Larger parameters usually tolerate more faults, which leaves more processes undecided. */
    private static <P extends RoundProcess<?, ?>> Optional<Protocol<P>> lastAllowed(
            List<Protocol<P>> instances, int n) {
        return IntStream.range(0, instances.size())
                .mapToObj(i -> instances.get(instances.size() - 1 - i))
                .filter(instance -> isAllowed(instance, n))
                .findFirst();
    }

    private static boolean isAllowed(Protocol<?> instance, int n) {
        try {
            return instance.brokenConstraint(n).isEmpty();
        } catch (RuntimeException e) {
            return false;
        }
    }

    private Optional<Harm> harm() {
        return IntStream.range(0, RUNS)
                .mapToObj(this::runIfPossible)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Other checks report code that throws, and inputs that cannot be made up. */
    private Optional<Harm> runIfPossible(int seed) {
        try {
            return run(seed, inputs());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private List<Object> inputs() {
        List<Object> domain = protocol.inputs().domain(VALUES, n);
        return Stream.generate(() -> {
                    // a value that most share is decided sooner
                    Object common = domain.get(random.nextInt(domain.size()));
                    return IntStream.range(0, n)
                            .mapToObj(p -> random.nextBoolean() ? common : domain.get(random.nextInt(domain.size())))
                            .toList();
                })
                .limit(DRAWS)
                .filter(inputs -> protocol.givenBrokenBy(inputs).isEmpty())
                .findFirst()
                .orElseGet(() -> protocol.someInputs(n));
    }

    private Optional<Harm> run(int seed, List<Object> inputs) {
        Lockstep<P> run = Lockstep.start(protocol, inputs, Coordinators.rotating(n), RecordedCoins.seeded(seed));
        ProbedState<P> state = new ProbedState<>(run);
        Pid laggard = Pid.of(seed % n);
        int judged = 0;
        while (judged < STATES && run.round() < PHASES * protocol.rounds().size()) {
            Optional<HeardOfSets> heard = heardOf(run, laggard);
            if (heard.isEmpty()) {
                break;
            }
            run.step(heard.get());
            long decided = PidSet.all(n).stream()
                    .filter(p -> run.output(p).isPresent())
                    .count();
            if (decided == n) {
                break;
            }
            if (decided > 0) {
                judged++;
                Optional<Violation> violation = state.possibleViolation(TellingProbe::isAuthors);
                if (violation.isPresent()) {
                    return violation.map(
                            it -> new Harm(it.claim(), Telling.example(protocol.parameters(), inputs, it)));
                }
            }
        }
        return Optional.empty();
    }

    /** Sets in which the laggard hears little, or else any that the assumptions allow. */
    private Optional<HeardOfSets> heardOf(Lockstep<P> run, Pid laggard) {
        List<Assumption<P>> assumptions = protocol.spec().assumptions();
        Stream<HeardOfSets> lagging = Stream.generate(() -> HeardOfSets.of(PidSet.all(n).stream()
                        .map(p -> heard(p.equals(laggard) ? 0.4 : 0.9))
                        .toList()))
                .limit(DRAWS);
        Stream<HeardOfSets> named = assumptions.stream()
                .flatMap(assumption -> assumption.named().stream())
                .map(predicate -> predicate.sample(run.now(), random));
        return Stream.concat(Stream.concat(lagging, named), Stream.of(HeardOfSets.complete(n)))
                .filter(sets -> assumptions.stream()
                        .allMatch(assumption -> assumption.allows(run.now().hearing(sets))))
                .findFirst();
    }

    private PidSet heard(double probability) {
        PidSet heard = PidSet.empty();
        for (Pid q : PidSet.all(n)) {
            heard = random.nextDouble() < probability ? heard.with(q) : heard;
        }
        return heard;
    }
}
