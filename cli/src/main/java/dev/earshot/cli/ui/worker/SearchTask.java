package dev.earshot.cli.ui.worker;

import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.Continuations;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.Goal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Asks the explorer for a run from a step of the draft, in which the processes that are cut off stay so. */
final class SearchTask {
    private static final String OTHERS_DECIDE = "(all others decide)";

    private enum Aim {
        BREAK,
        REACH,
        DECIDE
    }

    private SearchTask() {}

    /** What can be asked, as the fields of a request with a label. Invariants come after the other claims. */
    static List<JsonBuilder> goals(Protocol<?> protocol) {
        List<JsonBuilder> goals = new ArrayList<>();
        List<Claim<?>> claims = new ArrayList<>(protocol.spec().claims());
        claims.sort(Comparator.comparing(claim -> claim.kind() == Claim.Kind.INVARIANT));
        for (Claim<?> claim : claims) {
            boolean reach = claim.kind() == Claim.Kind.REACHABLE;
            goals.add(goal(reach ? "reach" : "break", claim.name(), (reach ? "reaches " : "breaks ") + claim.name()));
        }
        protocol.spec().terminations().forEach(good -> goals.add(goal("break", good.name(), "breaks " + good.name())));
        goals.add(goal("break", Violation.DEFINEDNESS, "throws an exception"));
        goals.add(goal("decide", "", "lets all decide"));
        return goals;
    }

    private static JsonBuilder goal(String aim, String claim, String label) {
        return JsonBuilder.of("aim", aim).and("claim", claim).and("label", label);
    }

    static Done find(LoadedDraft loaded, RequestForm form) {
        return find(loaded.protocol(), loaded.unobserved(), form);
    }

    private static <P extends RoundProcess<?, ?>> Done find(
            Protocol<P> protocol, LoadedDraft loaded, RequestForm form) {
        int at = form.number("at", 0, loaded.draft().rounds().size());
        LastingCuts<P> cuts = LastingCuts.of(loaded.draft(), at);
        Goal goal = switch (form.choice("aim", Aim.class)) {
            case BREAK -> new Goal.Break(form.text("claim"));
            case REACH -> new Goal.Reach(form.text("claim"));
            case DECIDE -> cuts.cutsNobody() ? new Goal.AllDecide() : new Goal.Reach(OTHERS_DECIDE);
        };
        Protocol<P> searched = cuts.cutsNobody()
                ? protocol
                : protocol.withClaims(spec -> {
                    spec.include(protocol.spec(), any -> true);
                    spec.assume(cuts);
                    spec.reachable(OTHERS_DECIDE, cuts.othersDecide());
                });
        Continuation answer = Continuations.find(searched, loaded.schedule(at), goal);
        OnwardPresets presets = loaded.draft().onward().cuts();
        List<ScheduleDraft> runs = new ArrayList<>();
        if (answer instanceof Continuation.Found found) {
            ScheduleDraft run = LoadedDraft.draft(protocol, found.trace().schedule());
            runs.add(run.withOnward(presets.within(run.rounds().size())));
        }
        String condition = cuts.cutsNobody() ? "" : "while the processes that are cut off stay so, ";
        return new Done(
                JsonBuilder.of("text", condition + answer.text())
                        .and("label", form.text("label"))
                        .and("found", !runs.isEmpty())
                        .toString(),
                runs);
    }
}
