package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The notes on which branches of the code can be taken: a task for each round. */
@NullMarked
public final class BranchReachabilityNotes {
    private final List<RoundRelation> rounds;
    private final Branches branches;
    private final List<Future<Branches.Obstacles>> found = new ArrayList<>();

    /** Queues the tasks. */
    public BranchReachabilityNotes(
            Session session, Settings settings, TaskResultCache results, VerificationScheduler scheduler) {
        this.rounds = session.model().rounds();
        this.branches = new Branches(
                scheduler.prover(Branches.limited(settings), Attempt.Stage.ADVICE),
                session.model(),
                session.groups(),
                settings.nMax());
        for (RoundRelation round : rounds) {
            found.add(scheduler.later(
                    "branches of " + round.name(),
                    () -> results.of(Branches.Obstacles.class, () -> List.of(branches.inputs(round), settings))
                            .orElse(() -> branches.obstacles(round))));
        }
    }

    /** The line of each branch that is proved never to be taken, as often as it has one in every round that has the line. */
    public List<CodePlace> awaitDead() {
        Map<CodePlace, Integer> fewest = new LinkedHashMap<>();
        for (RoundRelation round : rounds) {
            List<CodePlace> dead = Workers.result(found.get(round.index())).all().stream()
                    .filter(Branches.Obstacle::isProved)
                    .map(each -> round.branches().get(each.branch()).where())
                    .toList();
            round.branches()
                    .forEach(it -> fewest.merge(it.where(), Collections.frequency(dead, it.where()), Math::min));
        }
        return fewest.entrySet().stream()
                .flatMap(each -> Collections.nCopies(each.getValue(), each.getKey()).stream())
                .toList();
    }

    /** How many branches can be taken, and a line for each that cannot, or of which it is not known. */
    public ReportNotes await(Function<CodePlace, Optional<String>> sources) {
        List<String> lines = new ArrayList<>();
        List<String> dead = new ArrayList<>();
        boolean isExact = true;
        int written = 0;
        for (RoundRelation round : rounds) {
            Branches.Obstacles obstacles = Workers.result(found.get(round.index()));
            lines.addAll(branches.lines(round, obstacles, sources));
            dead.addAll(branches.lines(
                    round,
                    new Branches.Obstacles(obstacles.all().stream()
                            .filter(each -> each.isProved()
                                    && !round.branches()
                                            .get(each.branch())
                                            .taken()
                                            .equals(Literal.FALSE))
                            .toList()),
                    sources));
            isExact &= obstacles.all().stream().allMatch(Branches.Obstacle::isProved);
            written += round.branches().size();
        }
        if (written > 0) {
            lines.add(
                    0,
                    (isExact ? "" : "at least ") + (written - lines.size()) + " of " + written
                            + " branches of send and update can be taken from a state that satisfies the invariants");
        }
        // several branches of one line may read the same
        return new ReportNotes(
                lines.stream().distinct().toList(),
                lines.stream().filter(line -> !dead.contains(line)).collect(Collectors.toSet()));
    }
}
