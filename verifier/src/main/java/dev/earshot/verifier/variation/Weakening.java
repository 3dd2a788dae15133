package dev.earshot.verifier.variation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What becomes of some claims if less is assumed: without each assumption, and with the weakest predicate for each round.
 * Each trial is a whole verification in which nothing is enforced.
 *
 * @param <P> the processes
 */
public final class Weakening<P extends RoundProcess<?, ?>> {
    /**
     * One verification.
     *
     * @param detail how far the finding reaches, or why nothing is known
     * @param run what refutes a claim, if anything does
     */
    public record Trial(Sweep.Finding finding, String detail, Optional<Trace> run) {
        static Trial of(Protocol<?> protocol, Set<String> claims, Verifier verifier) {
            Sweep.Point point = new Sweep<>(protocol, claims, verifier).forAllParameters();
            return new Trial(point.finding(), point.detail(), point.run());
        }

        boolean isProved() {
            return finding == Sweep.Finding.PROVED;
        }
    }

    /**
     * What is known of one assumption.
     *
     * @param without the trial in which it is dropped
     * @param weakest the weaker predicates that take its place in some rounds
     */
    public record Weakened(String assumption, Trial without, List<String> weakest) {}

    /**
     * What one round needs, given what the others have.
     *
     * @param predicates their names; empty if it needs nothing
     * @param weaker by what it has changed, the trial with the next weaker predicate in the place of each
     */
    public record RoundNeed(String round, List<String> predicates, Map<String, Trial> weaker) {}

    /**
     * All that was found.
     *
     * @param rounds empty unless {@code byRound} is proved
     * @param byRound the trial with what the rounds need; or why no assumptions were found to start from
     */
    public record Result(List<Weakened> assumptions, List<RoundNeed> rounds, Trial byRound) {}

    private final Protocol<P> protocol;
    private final Set<String> claims;
    private final Verifier verifier;
    private final Map<RoundAssumptions<P>, Trial> trials = new HashMap<>();

    /**
     * @param claims the names of those that count; other invariants only serve the proofs
     * @throws IllegalArgumentException if there is none
     */
    public Weakening(Protocol<P> protocol, Set<String> claims, Verifier verifier) {
        if (claims.isEmpty()) {
            throw new IllegalArgumentException("a weakening of " + protocol.name() + " is asked about no claim");
        }
        this.protocol = protocol;
        this.claims = Set.copyOf(claims);
        this.verifier = verifier;
    }

    /** Drops each assumption in turn, while the others stay. Then it weakens them round by round. */
    public Result all() {
        List<Assumption<P>> assumptions = protocol.spec().assumptions();
        // to drop an assumption would drop its refusal too
        Report stated = verifier.verify(protocol, claims);
        Optional<Trial> refused = stated.refusals().stream()
                .findFirst()
                .map(it -> "as stated it is refused: " + it.text())
                .or(() -> vacuous(stated).flatMap(any -> contradiction()))
                .map(why -> new Trial(Sweep.Finding.UNKNOWN, why, Optional.empty()));
        if (refused.isPresent()) {
            return new Result(
                    assumptions.stream()
                            .map(it -> new Weakened(it.name(), refused.get(), List.of()))
                            .toList(),
                    List.of(),
                    refused.get());
        }
        RoundAssumptions<P> asStated = RoundAssumptions.of(protocol);
        Sweep.Point judged = new Sweep<>(protocol, claims, verifier).judged(stated);
        trials.put(asStated, new Trial(judged.finding(), judged.detail(), judged.run()));
        RoundAssumptions<P> start = trial(asStated).run().isPresent() ? strengthened(asStated) : asStated;
        Map<Integer, Map<String, Trial>> failed = new HashMap<>();
        RoundAssumptions<P> weakest = trial(start).isProved() ? weakened(start, failed) : start;
        List<Weakened> each = new ArrayList<>();
        for (int i = 0; i < assumptions.size(); i++) {
            each.add(new Weakened(assumptions.get(i).name(), trial(asStated.without(i)), weakest.inPlaceOf(i)));
        }
        List<RoundNeed> rounds = IntStream.range(
                        0, trial(weakest).isProved() ? protocol.roundOrder().size() : 0)
                .mapToObj(place -> new RoundNeed(
                        protocol.roundName(place), weakest.names(place), failed.getOrDefault(place, Map.of())))
                .toList();
        return new Result(each, rounds, trial(weakest));
    }

    /** Adds the first usual predicate, in all rounds, with which the claims are proved; or else the last one. */
    private RoundAssumptions<P> strengthened(RoundAssumptions<P> stated) {
        List<RoundAssumptions<P>> candidates =
                stated.usual().stream().map(stated::with).toList();
        return candidates.stream()
                .filter(it -> trial(it).isProved())
                .findFirst()
                .orElse(candidates.get(candidates.size() - 1));
    }

    /**
     * Gives each predicate of each round the weakest form with which the claims are proved, the last round first.
     *
     * @param failed gets the last trial that has failed for each predicate, by its round
     */
    private RoundAssumptions<P> weakened(RoundAssumptions<P> start, Map<Integer, Map<String, Trial>> failed) {
        RoundAssumptions<P> weakest = start;
        for (int row = 0; row < start.size(); row++) {
            // most assumptions that can be dropped at all can be dropped in all rounds at once
            weakest = start.isWeakened(row) && trial(weakest.without(row)).isProved() ? weakest.without(row) : weakest;
            for (int place = protocol.roundOrder().size() - 1; place >= 0; place--) {
                Map<String, Trial> last = Map.of();
                for (RoundAssumptions.Change<P> change : weakest.weaker(row, place)) {
                    if (trial(change.result()).isProved()) {
                        weakest = change.result();
                        break;
                    }
                    last = Map.of(change.text(), trial(change.result()));
                }
                failed.computeIfAbsent(place, any -> new LinkedHashMap<>()).putAll(last);
            }
        }
        return weakest;
    }

    private Trial trial(RoundAssumptions<P> assumptions) {
        return trials.computeIfAbsent(assumptions, any -> {
            try {
                return Trial.of(assumptions.assumed(), claims, verifier);
            } catch (ProtocolException nameInUse) {
                return new Trial(Sweep.Finding.UNKNOWN, nameInUse.getMessage(), Optional.empty());
            }
        });
    }

    /** Asked without the claims, since invariants that contradict each other leave no heard-of sets either. */
    private Optional<String> contradiction() {
        List<String> kept = new ArrayList<>();
        protocol.spec().assumptions().forEach(it -> kept.add(it.name()));
        protocol.spec().constraints().forEach(it -> kept.add(it.name()));
        return vacuous(verifier.verify(protocol.withClaims(spec -> spec.include(protocol.spec(), kept::contains))))
                .map(words -> "the assumptions contradict each other: " + words
                        + " is disproved for every n allowed; fix that first");
    }

    /** The obligation that assumptions are possible, if it is proved that they are not. */
    private static Optional<String> vacuous(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.kind().equals("assumption"))
                .flatMap(claim -> claim.obligations().stream())
                .filter(obligation -> obligation.verdict() instanceof Verdict.Vacuous)
                .map(obligation -> report.details().words(obligation.name()))
                .findFirst();
    }
}
