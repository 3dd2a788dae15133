package dev.earshot.verifier.explore.termination;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.search.StableRuns;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.TerminationDiagnosis.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Puts each answer on a termination into words, with its evidence and the next step. */
public final class TerminationWording {
    /** The next step where there is no answer. */
    public static final String BY_HAND = "look at the good rounds at the end of the refuting run; strengthen them with"
            + " when(…), repeat them with times(…), or fix the algorithm";

    private final GoodPhases<?> phases;

    TerminationWording(GoodPhases<?> phases) {
        this.phases = phases;
    }

    /**
     * @param times the least number that the groups need; a trial is about the stated number if that is larger
     * @param tooFewAmong the size of a group in which one time less is too few
     * @param mayBeTold whether a told result could break the goal
     */
    TerminationDiagnosis enough(
            int times,
            int tooFewAmong,
            List<String> falseClaims,
            SearchedGroups searched,
            Trial trial,
            boolean mayBeTold) {
        int stated = phases.timesStated().orElse(1);
        boolean areTooFew = times > stated;
        List<String> evidence = new ArrayList<>();
        if (times > 1) {
            evidence.add((times == 2 ? "once is" : (times - 1) + " times are") + " too few for n=" + tooFewAmong);
        }
        int sufficient = trial instanceof Trial.Proved ? Math.max(times, stated) : times;
        String often = sufficient == 1 ? "once suffices " : sufficient + " times suffice ";
        evidence.add(
                trial instanceof Trial.Proved proved
                        ? "it is proved that " + often + proved.reach()
                        : often
                                + searched.text(whereItStarts())
                                + (trial instanceof Trial.Open ? "; that is not proved for all n" : ""));
        if (mayBeTold && !(trial instanceof Trial.Proved)) {
            evidence.add("that is about the results that processes compute; a told result may still break the goal");
        }
        List<String> edits = new ArrayList<>();
        if (areTooFew) {
            edits.add(
                    phases.timesStated().isEmpty()
                            ? "append .times(" + times + ") to the termination at "
                                    + ProtocolException.place(goal().where())
                            : "change times(" + phases.timesStated().getAsInt() + ") to times(" + times + ")");
        }
        if (!falseClaims.isEmpty()) {
            String names = falseClaims.stream().map(it -> '"' + it + '"').collect(Collectors.joining(", "));
            evidence.add(names + " can be false on the way");
            edits.add("drop " + names + "; a round may end with a bare then()");
        }
        return new TerminationDiagnosis(
                phases.name(),
                areTooFew ? Answer.TOO_FEW : Answer.ENOUGH,
                (trial instanceof Trial.Proved ? "" : searched.summary() + ", ")
                        + (areTooFew
                                ? "the good rounds suffice if they come " + times + " times"
                                : "the good rounds reach their goal as they are"),
                evidence,
                Optional.of(String.join(", and ", edits)).filter(any -> !edits.isEmpty()),
                OptionalInt.of(sufficient),
                trial instanceof Trial.Proved,
                Optional.empty(),
                PidSet.empty());
    }

    private String whereItStarts() {
        return phases.start()
                .map(start -> " where \"" + start.name() + "\" holds")
                .orElse("");
    }

    private GoodPhases.Link<?> goal() {
        return phases.links().get(phases.links().size() - 1);
    }

    TerminationDiagnosis tooWeak(Trace lasso, SearchedGroups stable, boolean needsLuck, boolean hasCrashes) {
        String ofStable = "once " + (hasCrashes ? "the live" : "all")
                + " processes hear each other and coordinate in turn, they reach the goal "
                + (needsLuck ? "with probability 1, " : "") + stable.text(whereItStarts());
        List<String> evidence = List.of(
                ofGoodRounds(lasso),
                ofStable,
                hasCrashes
                        ? "only crashes that the assumptions and the good rounds tolerate were searched"
                        : "no crash was searched");
        return needsLuck
                ? withLasso(
                        Answer.NEEDS_LUCK,
                        "no number of good rounds suffices, since coins can fall badly every time",
                        evidence,
                        "claim a goal that does not depend on coins, or state with from(…) the lucky states from which the"
                                + " good rounds suffice",
                        lasso,
                        PidSet.empty())
                : withLasso(
                        Answer.TOO_WEAK,
                        "the good rounds never suffice, but a stable network does " + stable.summary(),
                        evidence,
                        "the conditions are too weak; add a when(…) that the loop does not satisfy",
                        lasso,
                        PidSet.empty());
    }

    /** @param why nothing is known of a stable network */
    TerminationDiagnosis never(Trace lasso, String why) {
        return withLasso(
                Answer.UNDECIDED,
                "the good rounds never suffice; it is not known whether a stable network does",
                List.of(ofGoodRounds(lasso), why),
                "add a when(…) that the loop does not satisfy; if there is none, fix the algorithm",
                lasso,
                PidSet.empty());
    }

    private String ofGoodRounds(Trace lasso) {
        return "for n=" + lasso.schedule().n() + ", the good " + loop(lasso) + missesGoal();
    }

    private String missesGoal() {
        return " can repeat forever without reaching \"" + goal().reached() + '"';
    }

    /** @param scope that of the search which has found the run */
    TerminationDiagnosis blocks(StableRuns.Block block, SearchScope scope) {
        Trace lasso = block.lasso();
        PidSet crashed = block.crashed();
        List<String> evidence = new ArrayList<>();
        evidence.add("for n=" + lasso.schedule().n() + ", " + loop(lasso)
                + missesGoal() + ", although "
                + (crashed.isEmpty() ? "all" : "the live") + " processes hear each other"
                + (lasso.schedule().coordinators().stream().distinct().count() > 1 ? " and coordinate in turn" : ""));
        if (!crashed.isEmpty()) {
            evidence.add("the good rounds can be met although no live process hears " + names(crashed)
                    + (block.needsCrash()
                            ? "; without a crash, a stable network suffices in this group" + scope.withValues()
                                    + phases.start()
                                            .map(start -> ", starting from \"" + start.name() + '"')
                                            .orElse("")
                            : ""));
        }
        if (lasso.protocol().filter(it -> mayBeTold(it, lasso, crashed)).isPresent()) {
            evidence.add(
                    "a live process has a result, which a running group would tell the others; the rounds alone do not");
        }
        return withLasso(
                Answer.BLOCKS,
                "the algorithm blocks"
                        + (crashed.isEmpty()
                                ? ""
                                : " after " + names(crashed) + (crashed.size() == 1 ? " has" : " have") + " crashed"),
                evidence,
                crashed.isEmpty()
                        ? "fix the algorithm, which misses the goal although no message of the loop is lost"
                        : "fix the algorithm; if it need not survive so many crashes, the conditions are too weak, and must"
                                + " ask for more processes",
                lasso,
                crashed);
    }

    private static boolean mayBeTold(Protocol<?> protocol, Trace lasso, PidSet crashed) {
        Lockstep<?> run = lasso.schedule().execute(protocol);
        for (Pid p : PidSet.all(run.n())) {
            if (!crashed.contains(p) && run.output(p).isPresent()) {
                return protocol.telling().isOn();
            }
        }
        return false;
    }

    TerminationDiagnosis undecided(String why) {
        return TerminationDiagnosis.undecided(phases.name(), why, BY_HAND);
    }

    private TerminationDiagnosis withLasso(
            Answer answer, String headline, List<String> evidence, String next, Trace lasso, PidSet crashed) {
        return new TerminationDiagnosis(
                phases.name(),
                answer,
                headline,
                evidence,
                Optional.of(next),
                OptionalInt.empty(),
                false,
                Optional.of(lasso),
                crashed);
    }

    private static String loop(Trace lasso) {
        int first = lasso.loop().orElseThrow() + 1;
        int last = lasso.schedule().rounds().size();
        return first == last ? "round " + first : "rounds " + first + " to " + last;
    }

    private static String names(PidSet processes) {
        StringJoiner names = new StringJoiner(" and ");
        processes.forEach(p -> names.add(p.toString()));
        return names.toString();
    }
}
