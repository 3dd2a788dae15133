package dev.earshot.specs.lockstep;

import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The current state of a run of the {@link TellingProbe}, as the probe judges it. From the first state in which some
 * process has an output, a told process takes the decision of that process.
 *
 * <p>The claims are judged by {@link ToldResults}, and no verdict rests on this class. It only chooses the
 * default, which must stay the same for every class: otherwise an upgrade would change what a deployed program does.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
final class ProbedState<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Lockstep<P> run;

    /** Judges the current state of this run, whenever it is asked. */
    ProbedState(Lockstep<P> run) {
        this.protocol = run.protocol();
        this.run = run;
    }

    /** The first of these claims that is false now if one undecided process is told the result, or all are. */
    Optional<Violation> possibleViolation(Predicate<Claim<P>> watched) {
        List<Claim<P>> claims =
                protocol.telling().claims().stream().filter(watched).toList();
        PidSet undecided = PidSet.of(PidSet.all(run.n()).stream()
                .filter(p -> run.output(p).isEmpty())
                .toArray(Pid[]::new));
        return Stream.concat(undecided.stream().map(PidSet::of), Stream.of(undecided))
                .distinct()
                .flatMap(told -> violation(claims, told).stream())
                .findFirst();
    }

    private Optional<Violation> violation(List<Claim<P>> claims, PidSet told) {
        Optional<?> result = PidSet.all(run.n()).stream()
                .flatMap(p -> run.output(p).stream())
                .findFirst();
        if (result.isEmpty() || told.isEmpty()) {
            return Optional.empty();
        }
        String processes = told.stream().map(Pid::toString).collect(Collectors.joining(", "));
        return claims.stream()
                .filter(claim -> ClaimWatch.isAsked(protocol, claim, run.round(), run.hasStepped()))
                .filter(claim -> isRefuted(claim, told))
                .findFirst()
                .map(claim -> new Violation(
                        claim.name(),
                        claim.where(),
                        run.round(),
                        told.stream().toList(),
                        "false once " + processes + (told.size() == 1 ? " takes" : " take") + " the forwarded decision "
                                + StateFields.show(result.get())));
    }

    private boolean isRefuted(Claim<P> claim, PidSet told) {
        if (claim instanceof Claim.OfPair<P> step && step.kind() == Claim.Kind.STEP) {
            Global<P> before = view(run.before(), told).hearing(run.earlier().known());
            return holds(() -> step.claim().holds(run.before(), run.now()))
                    && !holds(() -> step.claim().holds(before, view(run.now(), told)));
        }
        return holds(claim, run.now()) && !holds(claim, view(run.now(), told));
    }

    private boolean holds(Claim<P> claim, Global<P> now) {
        return holds(() -> claim instanceof Claim.OfPair<P> pair
                ? pair.claim().holds(run.initial(), now)
                : ((Claim.OfState<P>) claim).claim().holds(now));
    }

    /** A claim that throws, say on a field that only a deciding round sets, does not hold. */
    private static boolean holds(BooleanSupplier claim) {
        try {
            return claim.getAsBoolean();
        } catch (RuntimeException | AssertionError e) {
            return false;
        }
    }

    /** The state as claims see it. */
    private GlobalState<P> view(Global<P> state, PidSet told) {
        GlobalState<P> real = (GlobalState<P>) state;
        List<P> processes = new ArrayList<>(real.processes());
        real.processes().stream()
                .filter(p -> output(copy(p, p.round())).isPresent())
                .findFirst()
                .ifPresent(teller -> processes.replaceAll(p -> told.contains(p.id()) ? told(p, teller) : p));
        return new GlobalState<>(processes, protocol.rounds().size(), real.round(), real.alive())
                .altering(protocol.isAltered());
    }

    /** A copy of the process that has the teller's value only in those fields without which it lacks that output. */
    private P told(P process, P teller) {
        Optional<?> result = output(copy(teller, teller.round()));
        ProcessHost<P> host = copy(process, teller.round());
        if (output(host).isPresent()) {
            return process;
        }
        Object[] own = protocol.fields().values(process);
        Object[] values = protocol.fields().values(teller);
        for (int field = 0; field < values.length; field++) {
            Object[] kept = values.clone();
            kept[field] = own[field];
            values = Content.differ(result, output(host, kept)) ? values : kept;
        }
        protocol.fields().restore(host.process(), values);
        return host.process();
    }

    private ProcessHost<P> copy(P process, int round) {
        ProcessHost<P> host = protocol.host(run.n(), process.id(), run.coordinators(), Coins.none());
        protocol.fields().copy(process, host.process());
        host.moveTo(round);
        return host;
    }

    private Optional<?> output(ProcessHost<P> host, Object[] fields) {
        protocol.fields().restore(host.process(), fields);
        return output(host);
    }

    /** Empty if it throws, as it may in a state that is put together. */
    private static Optional<?> output(ProcessHost<?> host) {
        try {
            return host.output();
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }
}
