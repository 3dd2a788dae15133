package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which conditions of what was read were true, and which were false, where that decided what came of them.
 *
 * <p>The conditions are the smallest truth values out of which the larger ones are made by and, or, not and choice:
 * comparisons, flags, who hears of whom, and what is said of all, some or a number of processes. One decides if the
 * others of its conjunction are true, those of its disjunction are false, and its branch of a choice is the one taken.
 */
final class Coverage {
    /** A condition, and the two ways in which it can turn out. */
    private static final class Condition {
        private final Root root;
        private final Way[] ways;
        private final boolean[] seen = new boolean[2];
        /** The effort of looking for its ways so far. */
        private long effort;

        Condition(Root root, Term term, List<Var> variables, List<Term> reached) {
            this.root = root;
            this.ways = new Way[] {way(root, term, variables, reached), way(root, Terms.not(term), variables, reached)};
        }

        private static Way way(Root root, Term turnsOut, List<Var> variables, List<Term> reached) {
            List<Term> all = new ArrayList<>(reached);
            all.add(turnsOut);
            Term decides = Terms.exists(variables, Terms.and(all));
            return new Way(root.what(), root.where(), root.round(), turnsOut, decides);
        }
    }

    /** A condition that depends on more others than this is passed over. */
    private static final int DEEPEST = 32;

    /** So are those after which what is to be evaluated in each case would have more parts than this. */
    private static final int MOST_PARTS = 300_000;

    /** The effort for one look at a way, and for all looks at one condition. */
    private static final long LOOK = 100_000;

    private static final long ALL_LOOKS = 500_000;

    private final Map<Term, Condition> conditions = new LinkedHashMap<>();
    private int parts;
    private int passedOver;

    private Coverage(List<Root> roots) {
        for (Root root : roots) {
            new Search(root).visit(root.term());
        }
    }

    /** Of the conditions in these terms. */
    static Coverage of(List<Root> roots) {
        return new Coverage(roots);
    }

    /** Looks which ways are taken where the code of this stage of this round runs, as far as it can be afforded. */
    void look(Root.Stage stage, int round, Structure structure, World world) {
        for (Condition condition : conditions.values()) {
            if (condition.root.stage() == stage && condition.root.round() == round) {
                look(condition, 0, structure, world);
                look(condition, 1, structure, world);
            }
        }
    }

    private void look(Condition condition, int way, Structure structure, World world) {
        Term reached = condition.ways[way].reached();
        // the case for a branch is always looked at, since it tells whether the search is over
        boolean isAfforded = world.isGiven() || condition.effort <= ALL_LOOKS;
        if (!condition.seen[way] && isAfforded && world.affords(reached)) {
            long before = world.meter.used();
            world.meter.within(LOOK, () -> condition.seen[way] = holds(reached, structure));
            condition.effort += world.meter.used() - before;
        }
    }

    private static boolean holds(Term reached, Structure structure) {
        try {
            return Evaluator.holds(reached, structure);
        } catch (ArithmeticException | IllegalArgumentException e) {
            // integers beyond a long, or the mailboxes of processes that are not looked at in a large group
            return false;
        }
    }

    /** The number of ways in all. */
    int ways() {
        return 2 * conditions.size();
    }

    /** How many conditions are not looked at, since that would cost too much. */
    int passedOver() {
        return passedOver;
    }

    /** All ways, in the order of the terms. */
    List<Way> all() {
        return conditions.values().stream()
                .flatMap(condition -> Stream.of(condition.ways))
                .toList();
    }

    /** The ways that were not taken so far. */
    List<Way> open() {
        List<Way> open = new ArrayList<>();
        for (Condition condition : conditions.values()) {
            for (int i = 0; i < condition.seen.length; i++) {
                if (!condition.seen[i]) {
                    open.add(condition.ways[i]);
                }
            }
        }
        return open;
    }

    /** The search for the conditions in a term. Of a part that occurs several times, the first occurrence counts. */
    private final class Search {
        private final Root root;
        private final Set<Term> done = new HashSet<>();
        private final List<Var> variables;
        private final List<Term> reached = new ArrayList<>();

        Search(Root root) {
            this.root = root;
            this.variables = new ArrayList<>(root.variables());
        }

        void visit(Term term) {
            if (!done.add(term)) {
                return;
            }
            boolean isConnective = term instanceof Apply apply
                    && (apply.is(Operator.AND)
                            || apply.is(Operator.OR)
                            || apply.is(Operator.NOT)
                            || apply.is(Operator.ITE));
            boolean isCondition = term.sort() == Sort.BOOL && !(term instanceof Var) && !(term instanceof Literal);
            if (isCondition && !isConnective) {
                add(term);
            }
            if (term instanceof Bind bind) {
                bound(bind);
            } else if (term instanceof Apply apply) {
                parts(apply);
            }
        }

        private void add(Term term) {
            if (conditions.containsKey(term)) {
                return;
            }
            if (reached.size() > DEEPEST || parts > MOST_PARTS) {
                passedOver++;
                return;
            }
            Condition condition = new Condition(root, term, variables, reached);
            Rewriting.visit(condition.ways[0].reached(), part -> parts++);
            conditions.put(term, condition);
        }

        private void bound(Bind bind) {
            variables.addAll(bind.variables());
            visit(bind.body());
            variables
                    .subList(variables.size() - bind.variables().size(), variables.size())
                    .clear();
        }

        private void parts(Apply apply) {
            boolean and = apply.is(Operator.AND);
            if (and || apply.is(Operator.OR)) {
                for (Term part : apply.arguments()) {
                    under(
                            apply.arguments().stream()
                                    .filter(other -> other != part)
                                    .map(other -> and ? other : Terms.not(other))
                                    .toList(),
                            part);
                }
            } else if (apply.is(Operator.ITE)) {
                visit(apply.argument(0));
                under(List.of(apply.argument(0)), apply.argument(1));
                under(List.of(Terms.not(apply.argument(0))), apply.argument(2));
            } else {
                apply.arguments().forEach(this::visit);
            }
        }

        private void under(List<Term> more, Term part) {
            reached.addAll(more);
            visit(part);
            reached.subList(reached.size() - more.size(), reached.size()).clear();
        }
    }
}
