package dev.earshot.cli.ui.worker;

import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.Continuations;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.Goal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Asks the explorer for a run from a step of the draft. */
final class SearchTask {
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
        Goal goal = switch (form.choice("aim", Aim.class)) {
            case BREAK -> new Goal.Break(form.text("claim"));
            case REACH -> new Goal.Reach(form.text("claim"));
            case DECIDE -> new Goal.AllDecide();
        };
        int at = form.number("at", 0, loaded.draft().rounds().size());
        Continuation answer = Continuations.find(loaded.protocol(), loaded.schedule(at), goal);
        List<ScheduleDraft> runs = answer instanceof Continuation.Found found
                ? List.of(LoadedDraft.draft(loaded.protocol(), found.trace().schedule()))
                : List.of();
        return new Done(
                JsonBuilder.of("text", answer.text())
                        .and("label", form.text("label"))
                        .and("found", !runs.isEmpty())
                        .toString(),
                runs);
    }
}
