package dev.earshot.verifier.logic.formula.walk;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Takes nested conditional terms apart. */
public final class ConditionalBranches {
    private ConditionalBranches() {}

    /** The distinct terms among which it chooses, from left to right; itself if it is no conditional. */
    public static List<Term> outcomes(Term term) {
        List<Term> outcomes = new ArrayList<>();
        Set<Term> seen = new HashSet<>();
        Deque<Term> open = new ArrayDeque<>(List.of(term));
        while (!open.isEmpty()) {
            Term next = open.pop();
            if (!seen.add(next)) {
                continue;
            }
            if (next instanceof Apply choice && choice.is(Operator.ITE)) {
                open.push(choice.argument(2));
                open.push(choice.argument(1));
            } else {
                outcomes.add(next);
            }
        }
        return outcomes;
    }
}
