package dev.earshot.verifier.explore.termination;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.search.StableRuns;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.TerminationDiagnosis.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts each answer on a termination into words, with its evidence and the next step. */
public final class TerminationWording {
    /** The next step where there is no answer. */
    public static final String BY_HAND = "look at the good rounds at the end of the refuting run; strengthen them with"
            + " when(…), repeat them with times(…), or fix the algorithm";

    private static final String STATE =
            "state good rounds with spec.termination(…), which verify then proves or refutes";
    private static final String BAD_LUCK = "no number of good rounds suffices, since coins can fall badly every time";

    private final GoodPhases<?> phases;

    /** The next step where the conditions are too weak, and no others were derived. */
    private static final String DERIVE = "strengthen the conditions; earshot verify derives good rounds that suffice";

    /** The next step after this answer, if good rounds were derived. */
    public static String toUseDerived(TerminationDiagnosis answer, DerivedRounds derived) {
        String step = derived.isProved()
                ? "replace the good rounds by the derived ones"
                : "try the derived good rounds, which are not proved";
        return answer.crashed().isEmpty()
                ? step
                : "if it need not survive so many crashes, " + step + "; otherwise fix the algorithm";
    }

    /** The next step after this answer, if the derivation has found none. */
    public static String withoutDerived(TerminationDiagnosis answer) {
        return "no good rounds were derived; "
                + (answer.crashed().isEmpty()
                        ? BY_HAND
                        : "fix the algorithm, or strengthen them with when(…) so that they allow fewer crashes");
    }

    /** The words for this termination. */
    public TerminationWording(GoodPhases<?> phases) {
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
            evidence.add("that is about the results that processes compute; a forwarded decision may still"
                    + " break the goal");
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

    /** That a stable network leads to the goal also after crashes, as a clause; empty if that was not seen. */
    public Optional<String> ofSurvivedCrashes(StableFindings stable) {
        return stable.hasCrashes() && stable.doubt().isEmpty() && !stable.blocks()
                ? Optional.of("the algorithm survives more than these rounds: " + ofStable(stable))
                : Optional.empty();
    }

    private String ofStable(StableFindings stable) {
        return "once " + (stable.hasCrashes() ? "the live" : "all")
                + " processes hear each other and coordinate in turn, they reach the goal "
                + (stable.needsLuck() ? "with probability 1, " : "")
                + stable.searched().text(whereItStarts());
    }

    private static String ofCrashes(StableFindings stable) {
        return stable.hasCrashes()
                ? "only crashes that the assumptions and the good rounds tolerate were searched"
                : "no crash was searched";
    }

    /** @param why nothing is known of the good rounds */
    TerminationDiagnosis stableSuffices(StableFindings stable, List<String> why) {
        return withoutRun(
                Answer.UNDECIDED,
                "a stable network suffices " + stable.searched().summary()
                        + "; it is not known whether more good rounds would",
                Stream.concat(Stream.of(ofStable(stable), ofCrashes(stable)), why.stream())
                        .toList(),
                Optional.of(BY_HAND));
    }

    /**
     * The answer where no good rounds were derived, for a termination without conditions.
     *
     * @param why the search has found none
     */
    public TerminationDiagnosis withoutGoodRounds(StableFindings stable, String why) {
        if (stable.blocks()) {
            return blocksUnclaimed(stable);
        }
        if (stable.doubt().isPresent()) {
            return notDerived(List.of(why, stable.doubt().get()));
        }
        return stable.needsLuck()
                ? withoutRun(Answer.NEEDS_LUCK, BAD_LUCK, List.of(ofStable(stable)), Optional.empty())
                : withoutRun(
                        Answer.UNDECIDED,
                        "no good rounds were derived, but a stable network suffices "
                                + stable.searched().summary(),
                        List.of(why, ofStable(stable)),
                        Optional.of(STATE));
    }

    /** The answer where nothing is known of a termination without conditions. */
    public TerminationDiagnosis notDerived(List<String> why) {
        return withoutRun(Answer.UNDECIDED, "it is not known when the algorithm decides", why, Optional.of(STATE));
    }

    TerminationDiagnosis tooWeak(Trace lasso, StableFindings stable) {
        List<String> evidence = List.of(ofGoodRounds(lasso), ofStable(stable), ofCrashes(stable));
        return stable.needsLuck()
                ? withLasso(
                        Answer.NEEDS_LUCK,
                        BAD_LUCK,
                        evidence,
                        "claim a goal that does not depend on coins, or state with from(…) the lucky states from which the"
                                + " good rounds suffice",
                        lasso,
                        PidSet.empty())
                : withLasso(
                        Answer.TOO_WEAK,
                        "the good rounds never suffice, but a stable network does "
                                + stable.searched().summary(),
                        evidence,
                        DERIVE,
                        lasso,
                        PidSet.empty());
    }

    /** @param why nothing is known of a stable network */
    TerminationDiagnosis never(Trace lasso, String why) {
        return withLasso(
                Answer.UNDECIDED,
                "the good rounds never suffice; it is not known whether a stable network does",
                List.of(ofGoodRounds(lasso), why),
                DERIVE,
                lasso,
                PidSet.empty());
    }

    private String ofGoodRounds(Trace lasso) {
        return "for n=" + lasso.schedule().n() + ", the good " + loop(lasso) + missesGoal();
    }

    private String missesGoal() {
        return " can repeat forever without reaching \"" + goal().reached() + '"';
    }

    TerminationDiagnosis blocks(StableFindings stable) {
        StableRuns.Block block = stable.block().orElseThrow();
        if (block.crashed().isEmpty()) {
            return blocksUnclaimed(stable);
        }
        List<String> evidence = ofBlock(block);
        evidence.add(
                1,
                "the good rounds can be met although no live process hears " + names(block.crashed())
                        + withoutCrash(stable));
        withoutCondition(block.lasso()).ifPresent(rounds -> evidence.add(2, rounds));
        return withLasso(
                Answer.BLOCKS,
                "the good rounds allow " + share(block) + " to crash, and then the algorithm blocks" + ifChosen(block),
                evidence,
                "if it need not survive so many crashes, " + DERIVE + "; otherwise fix the algorithm",
                block.lasso(),
                block.crashed());
    }

    /** The answer on a run that blocks, which does not speak of good rounds. */
    public TerminationDiagnosis blocksUnclaimed(StableFindings stable) {
        StableRuns.Block block = stable.block().orElseThrow();
        boolean hasCrash = !block.crashed().isEmpty();
        List<String> evidence = ofBlock(block);
        if (hasCrash) {
            evidence.add(1, "no live process hears " + names(block.crashed()) + withoutCrash(stable));
        }
        return withLasso(
                Answer.BLOCKS,
                "the algorithm blocks" + (hasCrash ? " " + ifCrashed(block) : "") + ifChosen(block),
                evidence,
                hasCrash
                        ? "fix the algorithm if it must survive that"
                        : "fix the algorithm, which misses the goal although no message of the loop is lost",
                block.lasso(),
                block.crashed());
    }

    /** The answer on a number of repetitions, where a crash can keep them from ever coming. */
    TerminationDiagnosis blocksDespite(TerminationDiagnosis number, StableFindings stable) {
        StableRuns.Block block = stable.block().orElseThrow();
        List<String> evidence = new ArrayList<>(number.evidence());
        evidence.addAll(ofBlock(block));
        evidence.add("the turns of " + names(block.crashed())
                + ", whom no live process hears, keep the good rounds from coming so often in a row");
        return new TerminationDiagnosis(
                number.claim(),
                number.answer(),
                number.headline() + ", but the algorithm blocks " + ifCrashed(block) + ifChosen(block),
                evidence,
                Optional.of("fix the algorithm if it must survive that"
                        + number.next().map(it -> "; otherwise " + it).orElse("")),
                number.times(),
                number.isProved(),
                Optional.of(block.lasso()),
                block.crashed());
    }

    private List<String> ofBlock(StableRuns.Block block) {
        Trace lasso = block.lasso();
        List<String> evidence = new ArrayList<>();
        evidence.add("for n=" + lasso.schedule().n() + ", " + loop(lasso) + missesGoal() + ", although "
                + (block.crashed().isEmpty() ? "all" : "the live") + " processes hear each other"
                + (lasso.schedule().coordinators().stream().distinct().count() > 1 ? " and coordinate in turn" : ""));
        if (!lasso.schedule().takesTurns()) {
            evidence.add("the model allows the coordinators of this run, but a running group takes turns from p0 on");
        }
        if (lasso.protocol().filter(it -> mayBeTold(it, lasso, block.crashed())).isPresent()) {
            evidence.add("a live process has a result, which a running group would forward to the others; the rounds"
                    + " alone do not");
        }
        return evidence;
    }

    private String withoutCrash(StableFindings stable) {
        return stable.block().orElseThrow().needsCrash()
                ? "; without a crash, a stable network suffices in this group" + stable.valuesOfBlock()
                        + phases.start()
                                .map(start -> ", starting from \"" + start.name() + '"')
                                .orElse("")
                : "";
    }

    /** The good rounds that ask for nothing, as a clause. */
    private Optional<String> withoutCondition(Trace lasso) {
        Protocol<?> protocol = lasso.protocol().orElseThrow();
        List<String> rounds = IntStream.range(0, phases.once().links().size())
                .filter(link -> phases.once().links().get(link).conditions().isEmpty())
                .mapToObj(link -> (link + 1) + " ("
                        + protocol.roundName(protocol.roundOrder().inPhases(link)) + ")")
                .toList();
        return rounds.isEmpty()
                ? Optional.empty()
                : Optional.of((rounds.size() == 1 ? "good round " : "good rounds ") + String.join(" and ", rounds)
                        + (rounds.size() == 1 ? " has" : " have") + " no condition");
    }

    private static String share(StableRuns.Block block) {
        return block.crashed().size() + " of " + block.lasso().schedule().n() + " processes";
    }

    private static String ifChosen(StableRuns.Block block) {
        return block.lasso().schedule().takesTurns() ? "" : ", with some choice of coordinators";
    }

    private static String ifCrashed(StableRuns.Block block) {
        return "if " + share(block) + (block.crashed().size() == 1 ? " crashes" : " crash");
    }

    private TerminationDiagnosis withoutRun(
            Answer answer, String headline, List<String> evidence, Optional<String> next) {
        return new TerminationDiagnosis(
                phases.name(),
                answer,
                headline,
                evidence,
                next,
                OptionalInt.empty(),
                false,
                Optional.empty(),
                PidSet.empty());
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
