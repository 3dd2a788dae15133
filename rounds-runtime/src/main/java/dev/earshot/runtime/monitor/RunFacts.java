package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which assumptions one run kept, and so what the proofs of its algorithm say of it.
 *
 * <p>Predicates are counted on the heard-of sets of the running processes: one that has stopped hears nobody, and need
 * not hear anybody. Assumptions and good phases are judged on the lock-step run of {@link RunRecord#toSchedule}, which
 * no running process can tell from the actual run.
 *
 * @param n the number of processes
 * @param safety the names of the claims that hold as long as the assumptions do
 * @param rounds what each round was like
 * @param predicates in how many rounds each predicate was evaluated, and in how many it held; the conditions of good
 *     phases are evaluated only in their own round of the phase
 * @param assumptions what the algorithm assumes of every round
 * @param broken the first assumption that was broken and the round, if one was
 * @param goodPhases what became of the termination claims
 */
public record RunFacts(
        int n,
        List<String> safety,
        List<RoundFacts> rounds,
        Map<String, Held> predicates,
        List<String> assumptions,
        Optional<Broken> broken,
        List<GoodPhaseFacts> goodPhases) {
    /** The name of the predicate that a majority hears of the rotating coordinator. */
    public static final String COORDINATOR = "coordinator-heard-by-majority";

    /** How often a predicate held; {@code 0 <= rounds <= asked}. */
    public record Held(int rounds, int asked) {
        /** Whether it was evaluated at least once, and always held. */
        public boolean throughout() {
            return asked > 0 && rounds == asked;
        }
    }

    /** The assumption that was broken first, and the round in which it was, counted from 0. */
    public record Broken(String assumption, int round) {}

    /** Copies the collections. */
    public RunFacts {
        safety = List.copyOf(safety);
        rounds = List.copyOf(rounds);
        predicates = Collections.unmodifiableMap(new LinkedHashMap<>(predicates));
        assumptions = List.copyOf(assumptions);
        goodPhases = List.copyOf(goodPhases);
    }

    /** Whether rounds were seen, and all of them kept the assumptions; of a run without rounds nothing is known. */
    public boolean keptAssumptions() {
        return !rounds.isEmpty() && broken.isEmpty();
    }

    /** The facts of this run. It is executed once more for that, in lock-step. */
    public static <P extends RoundProcess<?, ?>> RunFacts of(Protocol<P> protocol, RunRecord record) {
        return CutWatch.of(protocol, record).facts();
    }

    static List<String> safety(Protocol<?> protocol) {
        return protocol.spec().claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE)
                .map(Claim::name)
                .toList();
    }

    /** How many rounds, of all processes together, closed for this reason. */
    public long closings(Cause cause) {
        return rounds.stream()
                .mapToInt(round -> round.closedBy().getOrDefault(cause, 0))
                .sum();
    }

    /**
     * A summary for people, line by line: the predicates, and what each theorem says about this run. Rounds count from
     * 1 here, as in tables.
     */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> held = new ArrayList<>();
        predicates.forEach((name, each) -> held.add(name + " " + each.rounds() + "/" + each.asked()));
        lines.add("rounds that satisfied each predicate: "
                + (held.isEmpty() ? "no round was seen" : String.join(", ", held)));
        if (!safety.isEmpty()) {
            lines.add("safety: " + safetyApplies());
        }
        goodPhases.forEach(each -> lines.add(each.name() + ": " + promised(each)));
        return lines;
    }

    private String safetyApplies() {
        if (rounds.isEmpty()) {
            return "no round was observed, so it was not checked";
        }
        if (broken.isPresent()) {
            return "the assumption " + broken.get().assumption() + " broke in round "
                    + (broken.get().round() + 1) + ", so the proofs do not cover this run";
        }
        if (assumptions.isEmpty()) {
            return "the claims assume nothing about the network";
        }
        return "the assumption " + String.join(" and ", assumptions)
                + " held in every round, so its proofs apply to this run";
    }

    private String promised(GoodPhaseFacts facts) {
        if (facts.good().isEmpty()) {
            return "no complete good phase occurred, so termination is not guaranteed";
        }
        GoodPhaseWatch.Span span = facts.good().get();
        return "a good phase began in round " + (span.began() + 1) + ", so after round " + (span.ended() + 1) + " "
                + facts.goal()
                + (rounds.get(span.ended()).heard().size() < n
                        ? " (stopped processes count as listening but silent)"
                        : "");
    }
}
