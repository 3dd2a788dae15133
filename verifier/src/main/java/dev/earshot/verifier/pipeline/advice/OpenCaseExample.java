package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.reduction.Choice;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.Splitting;
import dev.earshot.verifier.prove.reduction.Task;
import dev.earshot.verifier.verdict.Example;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds a small state in which the case applies that the prover could not close. */
final class OpenCaseExample {
    /** The numbers of fresh constants, which depend on the premises that an attempt had. */
    private static final Pattern NUMBER = Pattern.compile("![0-9]+");

    private static final int LEAVES = 200;

    private final String wanted;
    private int seen;

    private OpenCaseExample(String leaf) {
        this.wanted = plain(leaf);
    }

    /** @param leaf the case, as the verdict prints it; may be empty */
    static Optional<Example> example(OpenObligation open, String leaf, AdviceChecker trials) {
        List<Labelled> premises = open.sequent().hypotheses();
        Optional<Structure> inCase = new OpenCaseExample(leaf)
                .of(open)
                .flatMap(found -> telling(open, OpenObligation.both(premises, found.hypotheses()), trials));
        String what = "no counterexample, but a state in which the premises hold"
                + (inCase.isPresent() ? " and the open case applies" : "");
        return inCase.or(() -> telling(open, premises, trials))
                .map(state -> open.example(state, Example.Source.OPEN_CASE, what));
    }

    /** If possible, a state whose parameters are positive: with f = 0 it shows no fault. */
    private static Optional<Structure> telling(OpenObligation open, List<Labelled> premises, AdviceChecker trials) {
        List<Labelled> positive = open.system().parameters().stream()
                .map(it -> new Labelled(it.name() + " is positive", Terms.ge(Terms.apply(it), Terms.integer(1))))
                .toList();
        return (positive.isEmpty()
                        ? Optional.<Structure>empty()
                        : changing(open, OpenObligation.both(premises, positive), trials))
                .or(() -> changing(open, premises, trials));
    }

    /** If possible, a state in which the round changes what the goal speaks of. */
    private static Optional<Structure> changing(OpenObligation open, List<Labelled> premises, AdviceChecker trials) {
        Term goal = open.obligation().alternatives().get(0).goal().formula();
        Set<Function> spoken = Rewriting.functions(goal);
        List<Term> changes = new ArrayList<>();
        for (Layout.Update update : open.round().updates()) {
            if (spoken.contains(Tense.AFTER.of(update.function()))) {
                changes.add(Terms.exists(update.arguments(), Terms.not(Terms.eq(update.before(), update.value()))));
            }
        }
        // the goal is a premise too, so that the structure has the fields that only the goal speaks of
        List<Labelled> holding =
                OpenObligation.both(premises, List.of(open.sequent().goal()));
        return (changes.isEmpty()
                        ? Optional.<Structure>empty()
                        : trials.state(OpenObligation.both(
                                holding, List.of(new Labelled("a change", open.at(open.step(), Terms.or(changes)))))))
                .or(() -> trials.state(holding));
    }

    private Optional<Leaf> of(OpenObligation open) {
        try {
            return wanted.isEmpty() ? Optional.empty() : among(Splitting.tasks(new Flattening(open.sequent()).plain()));
        } catch (ArithmeticException e) {
            // the prover could not split it either: an integer exceeds a long
            return Optional.empty();
        }
    }

    private Optional<Leaf> among(List<Task> tasks) {
        for (Task task : tasks) {
            if (++seen > LEAVES) {
                break;
            }
            Optional<Leaf> found = task instanceof Choice choice
                    ? choice.alternatives().stream()
                            .takeWhile(each -> seen <= LEAVES)
                            .flatMap(each -> among(each.tasks().get()).stream())
                            .findFirst()
                    : Optional.of((Leaf) task)
                            .filter(leaf -> plain(leaf.readable()).equals(wanted));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static String plain(String leaf) {
        return NUMBER.matcher(leaf).replaceAll("");
    }
}
