package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Watches {@link Spec#decidesByMajority} in a run from an initial state.
 *
 * <p>A process depends on itself, and on all that those depend on whom it has heard of. If these are no majority, it gets
 * the same result in a run in which the others never start.
 *
 * @param <P> the processes
 */
@NullMarked
final class MinorityResultWatch<P extends RoundProcess<?, ?>> {
    private final Lockstep<P> run;
    private final MajorityClaim claim;

    /** By process, those that its state depends on. */
    private List<PidSet> sources;

    MinorityResultWatch(Lockstep<P> run, MajorityClaim claim) {
        this.run = run;
        this.claim = claim;
        this.sources =
                IntStream.range(0, run.n()).mapToObj(p -> PidSet.of(Pid.of(p))).toList();
    }

    /** Notes the round that the run is about to execute. */
    void precede(HeardOfSets round) {
        sources = PidSet.all(run.n()).stream()
                .map(p -> sourcesAfter(p, round.of(p)))
                .toList();
    }

    /** A process that the runtime would keep waiting shows nothing, and neither do those who hear of it later. */
    private PidSet sourcesAfter(Pid p, PidSet heard) {
        boolean closes = run.protocol()
                .spec()
                .enforced()
                .map(it -> it.claim().holds(run.now().at(p), heard.size()))
                .orElse(true);
        return closes
                ? heard.stream().map(q -> sources.get(q.index())).reduce(sources.get(p.index()), PidSet::or)
                : PidSet.all(run.n());
    }

    /** The violation if some process has a result now that depends on no majority. */
    Optional<Violation> check() {
        return PidSet.all(run.n()).stream()
                .filter(p -> 2 * sources.get(p.index()).size() <= run.n()
                        && run.output(p).isPresent())
                .findFirst()
                .map(p -> new Violation(
                        MajorityClaim.NAME,
                        claim.where(),
                        run.round(),
                        List.of(p),
                        p + " has a result that depends on only "
                                + sources.get(p.index()).size() + " of " + run.n() + " processes"));
    }
}
