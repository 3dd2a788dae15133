package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.CannotSample;
import dev.earshot.specs.sampling.Sampler;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Looks for a random run of the real code in which a process changes or withdraws its output. */
@NullMarked
public final class OutputChangeSearch {
    private static final String CLAIM = "no output changes in a run";

    /** The first few sizes up to this one that the constraints allow are tried. */
    private static final int LARGEST_GROUP = 11;

    private static final int GROUPS = 3;
    private static final int RUNS = 100;

    private OutputChangeSearch() {}

    /**
     * The run in words, if one is found.
     *
     * @param instances by size of the group, the protocol with parameters that it allows, if there are any
     */
    public static <P extends RoundProcess<?, ?>> Optional<String> find(
            IntFunction<Optional<Protocol<P>>> instances, long seed, BooleanSupplier cancelled) {
        int tried = 0;
        for (int n = 2; n <= LARGEST_GROUP && tried < GROUPS; n++) {
            Optional<Protocol<P>> instance = instances.apply(n).map(OutputChangeSearch::claimingNoChange);
            Optional<Trace> run = instance.isPresent() ? sampled(instance.get(), n, seed, cancelled) : Optional.empty();
            if (run.isPresent()) {
                return change(instance.get(), run.get().schedule());
            }
            tried += instance.isPresent() ? 1 : 0;
        }
        return Optional.empty();
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> claimingNoChange(Protocol<P> protocol) {
        Spec<P> stated = protocol.spec();
        Set<String> claims = new HashSet<>();
        stated.claims().forEach(claim -> claims.add(claim.name()));
        stated.terminations().forEach(termination -> claims.add(termination.name()));
        return protocol.withClaims(spec -> {
            spec.include(stated, name -> !claims.contains(name));
            spec.step(CLAIM, Consensus.irrevocability());
            spec.forbidTelling();
        });
    }

    private static Optional<Trace> sampled(Protocol<?> instance, int n, long seed, BooleanSupplier cancelled) {
        if (!instance.inputs().isKnown()) {
            return Optional.empty();
        }
        try {
            return Sampler.of(instance, n)
                    .withoutTelling()
                    .runs(RUNS)
                    .seed(seed)
                    .sample(done -> !cancelled.getAsBoolean())
                    .failure();
        } catch (ProtocolException e) {
            if (e.getCause() instanceof CannotSample) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The first change of an output when the schedule is executed. */
    private static <P extends RoundProcess<?, ?>> Optional<String> change(Protocol<P> instance, Schedule schedule) {
        Lockstep<P> run = schedule.start(instance);
        for (HeardOfSets heard : schedule.rounds()) {
            List<Optional<String>> before = outputs(run);
            run.step(heard);
            List<Optional<String>> after = outputs(run);
            for (int p = 0; p < run.n(); p++) {
                if (before.get(p).isPresent() && !before.get(p).equals(after.get(p))) {
                    return Optional.of("with " + start(schedule) + ", round " + (run.round() - 1)
                            + " can change the output of p" + p + " from "
                            + before.get(p).get() + " to " + after.get(p).orElse("none"));
                }
            }
        }
        return Optional.empty();
    }

    private static List<Optional<String>> outputs(Lockstep<?> run) {
        return IntStream.range(0, run.n())
                .mapToObj(p -> run.output(Pid.of(p)).map(StateFields::show))
                .toList();
    }

    private static String start(Schedule schedule) {
        String parameters = schedule.parameters().entrySet().stream()
                .map(it -> it.getKey() + " = " + it.getValue() + " and ")
                .collect(Collectors.joining());
        return parameters + "the inputs "
                + schedule.inputs().stream().map(StateFields::show).collect(Collectors.joining(","));
    }
}
