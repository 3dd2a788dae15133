package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the sets that must meet in one model, given the sizes that its reasons need. An upper bound on a count is a lower
 * bound on the other side, so every argument about thresholds is an {@linkplain Schemes#overlap overlap} of large sets.
 */
final class Overlaps {
    private static final int MOST_SETS = 4;

    /** Up to so many members of a set are told apart one by one. */
    private static final int FEW = 3;

    private final Problem problem;
    private final GroundInstances instances;
    private final Valuation valuation;
    private final Agenda agenda;
    private final Justification justification;
    private final LastMembers lastMembers;
    private final long n;
    private final List<LargeSet> sets = new ArrayList<>();
    private final Map<List<Object>, LargeSet> largest = new HashMap<>();

    /** The mailboxes of which a count says something of each message. */
    private final Set<Cell> examined = new HashSet<>();

    /** The mailboxes in which everybody is heard. */
    private final Set<Cell> full = new HashSet<>();

    Overlaps(
            Problem problem,
            GroundInstances instances,
            Valuation valuation,
            Agenda agenda,
            Justification justification,
            LastMembers lastMembers) {
        this.lastMembers = lastMembers;
        this.problem = problem;
        this.instances = instances;
        this.valuation = valuation;
        this.agenda = agenda;
        this.justification = justification;
        this.n = valuation.of(Terms.n());
    }

    /** A reason needs so many processes on this side of the count. */
    void atLeast(Schemes.Side side, Apply count, long size) {
        List<Object> key = List.of(count, side.isInside());
        LargeSet known = largest.get(key);
        if (size <= (known == null ? 0 : known.size())) {
            return;
        }
        Ancestry ancestry = instances.ancestry(count);
        int cost = Math.max(agenda.cost(), ancestry.cost() + ancestry.surcharge());
        LargeSet set = new LargeSet(side, count, size, cost, justification.mailbox(count));
        largest.put(key, set);
        if (lastMembers.appliesTo(set)) {
            agenda.at(cost + Costs.WITNESS, () -> lastMembers.of(set).forEach(last -> hasLast(set, last)));
        }
        if (size >= n) {
            if (side.isInside() && set.mailbox() != null) {
                full.add(set.mailbox());
            }
            justification.universals().everybody(side, count);
            return;
        }
        int earlier = sets.size();
        sets.add(set);
        for (int many = 1; many <= MOST_SETS; many++) {
            int more = many - 1;
            agenda.at(cost + Costs.ofOverlap(many), () -> combine(List.of(set), earlier, more));
        }
    }

    /** No known member comes after the last one. */
    private void hasLast(LargeSet set, Scheme last) {
        atEachProcess(List.of(set), 0, process -> {
            if (set.membership(process, valuation) == 1) {
                justification.need(new Instance(last, set.at(process).terms()));
            }
        });
    }

    /** Considers the chosen sets together with so many more of those before an index. */
    private void combine(List<LargeSet> chosen, int before, int more) {
        if (more == 0) {
            consider(chosen);
            return;
        }
        for (int i = 0; i < before && agenda.step(); i++) {
            LargeSet next = sets.get(i);
            if (chosen.stream().noneMatch(it -> it.count().equals(next.count()))) {
                List<LargeSet> longer = new ArrayList<>(chosen);
                longer.add(next);
                combine(longer, i, more - 1);
            }
        }
    }

    private void consider(List<LargeSet> chosen) {
        long total = 0;
        long smallest = n;
        for (LargeSet set : chosen) {
            total += set.size();
            smallest = Math.min(smallest, set.size());
        }
        int depth = (int) ((total + n - 1) / n);
        // an overlap that fewer sets have already is theirs to show
        if (total - smallest <= (depth - 1) * n) {
            int surcharge = Costs.ofOverlap(chosen.size()) + (chosen.size() == 1 ? 0 : 1);
            agenda.at(cost(chosen, Ancestry.NONE) + surcharge, () -> meet(chosen, List.of(), depth));
        }
        if (chosen.size() == 2 && total == n) {
            justFailToMeet(chosen);
        } else if (chosen.size() == 1 && total == n - 1) {
            lacksAtMostOne(chosen.get(0));
        } else if (chosen.size() == 1 && total > 1 && total <= FEW) {
            hasSeveral(chosen.get(0));
        }
    }

    /**
     * Two sets of n members in all meet unless every process is in one of them. So if a count of some messages equals the size
     * of their mailbox, each message is one of them.
     */
    private void justFailToMeet(List<LargeSet> pair) {
        Cell mailbox = pair.get(0).mailbox();
        boolean isOfOneMailbox =
                mailbox != null && Objects.equals(mailbox, pair.get(1).mailbox());
        if (isOfOneMailbox) {
            examined.add(mailbox);
        }
        atEachProcess(pair, isOfOneMailbox ? 0 : Costs.POINTS, process -> {
            if (!isIn(pair, 1, process)
                    && pair.stream().noneMatch(set -> !set.side().isInside() && canJoin(List.of(set), process))
                    && pair.stream().anyMatch(set -> set.membership(process, valuation) == 0)) {
                meet(pair, List.of(process), 2);
            }
        });
    }

    /** No two processes are outside the set, as where at most one is a leader. */
    private void lacksAtMostOne(LargeSet set) {
        List<Term> outside = new ArrayList<>();
        atEachProcess(List.of(set), set.mailbox() == null ? Costs.OVERLAP : Costs.POINTS, process -> {
            if (set.membership(process, valuation) == 0) {
                outside.stream().limit(1).forEach(first -> meet(List.of(set), List.of(first, process), 2));
                outside.add(process);
            }
        });
    }

    /** Each member that is known calls for another, until there are enough. */
    private void hasSeveral(LargeSet set) {
        List<Term> members = new ArrayList<>();
        atEachProcess(List.of(set), set.mailbox() == null ? Costs.OVERLAP : Costs.POINTS, process -> {
            if (members.size() + 1 < set.size() && isIn(List.of(set), 1, process)) {
                members.add(process);
                justification.need(new Instance(
                        problem.schemes.another(set.side(), members.size()),
                        Schemes.joined(set.count().arguments(), members)));
            }
        });
    }

    private void atEachProcess(List<LargeSet> chosen, int surcharge, Consumer<Term> work) {
        if (!isEvasive(chosen)) {
            justification
                    .universals()
                    .atEachProcess(process -> agenda.at(
                            cost(chosen, instances.ancestry(process)) + surcharge, () -> work.accept(process)));
        }
    }

    private int cost(List<LargeSet> chosen, Ancestry more) {
        Ancestry all = more;
        int cost = 0;
        for (LargeSet set : chosen) {
            all = all.with(instances.ancestry(set.count()));
            cost = Math.max(cost, set.cost());
        }
        return Math.max(cost, all.cost());
    }

    /** Whether a process can be outside one of the mailboxes just by not being heard, which contradicts nothing. */
    private boolean isEvasive(List<LargeSet> chosen) {
        return chosen.stream()
                .anyMatch(set -> isUnheard(set, chosen)
                        && !problem.isConstrained(
                                Objects.requireNonNull(set.mailbox()).function()));
    }

    private void meet(List<LargeSet> chosen, List<Term> points, int depth) {
        if (isEvasive(chosen)) {
            return;
        }
        List<LargeSet> ordered = new ArrayList<>(chosen);
        ordered.sort(Comparator.comparingInt(set -> instances.number(set.count())));
        List<Term> values = new ArrayList<>();
        ordered.forEach(set -> values.addAll(set.count().arguments()));
        values.addAll(points);
        List<Schemes.Side> sides = ordered.stream().map(LargeSet::side).toList();
        Scheme known = problem.schemes.overlapIfMade(sides, points.size(), depth);
        if ((known != null && justification.followIfKnown(new Instance(known, values)))
                || (points.isEmpty() && hasExample(chosen, depth))) {
            return;
        }
        int repeating = known == null ? 0 : Costs.ofRepeating(instances.uses(known, values));
        agenda.at(
                agenda.cost() + surcharge(chosen) + repeating,
                () -> lack(chosen, points, new Instance(problem.schemes.overlap(sides, points.size(), depth), values)));
    }

    /** A process in one part of a mailbox, and otherwise only in fixed groups, is just a sender. */
    private void lack(List<LargeSet> chosen, List<Term> points, Instance overlap) {
        List<LargeSet> varying = chosen.stream()
                .filter(set -> !problem.isFixed(set.side().count()))
                .toList();
        Cell mailbox = varying.size() == 1 && varying.get(0).side().isInside()
                ? varying.get(0).mailbox()
                : null;
        if (mailbox == null || !points.isEmpty()) {
            agenda.lacks(overlap);
        } else {
            agenda.lacksSender(
                    mailbox,
                    overlap,
                    chosen.stream()
                            .mapToInt(set -> problem.conditions(set.side().count()))
                            .sum());
        }
    }

    /** How unlikely it is that a process in these sets contradicts anything. */
    private int surcharge(List<LargeSet> chosen) {
        long rounds = chosen.stream()
                .map(LargeSet::mailbox)
                .filter(Objects::nonNull)
                .map(Cell::function)
                .distinct()
                .count();
        if (chosen.stream().anyMatch(set -> isBare(set, chosen))) {
            return Costs.BARE;
        }
        if (rounds > 1
                || keys(chosen) > 1
                || (chosen.size() > 1
                        && chosen.stream().noneMatch(set -> set.side().isInside()))) {
            return Costs.UNRELATED;
        }
        if (chosen.stream().anyMatch(set -> isUnheard(set, chosen))) {
            return Costs.UNHEARD;
        }
        return chosen.size() == 1 && rounds == 0 ? Costs.SINGLE : 0;
    }

    /** Whether the set is a whole mailbox, of whose messages neither the other sets nor the code say anything. */
    private boolean isBare(LargeSet set, List<LargeSet> chosen) {
        Cell mailbox = set.mailbox();
        return mailbox != null
                && set.side().isInside()
                && set.side().count().body().operands(Operator.AND).size() == 1
                && !examined.contains(mailbox)
                && !justification.universals().examines(mailbox)
                && chosen.stream().noneMatch(it -> !it.side().isInside() && Objects.equals(mailbox, it.mailbox()));
    }

    /** Whether a process can be in the set by not being heard, as far as the chosen sets tell. */
    private boolean isUnheard(LargeSet set, List<LargeSet> chosen) {
        Cell mailbox = set.mailbox();
        return mailbox != null
                && !set.side().isInside()
                && !full.contains(mailbox)
                && chosen.stream().noneMatch(it -> it.side().isInside() && Objects.equals(mailbox, it.mailbox()));
    }

    private long keys(List<LargeSet> chosen) {
        Set<Long> keys = new HashSet<>();
        for (LargeSet set : chosen) {
            int key = problem.roles.key(set.side().count());
            if (key >= 0) {
                keys.add(valuation.of(set.count().argument(key)));
            }
        }
        return keys.size();
    }

    /** Most overlaps contradict nothing: some individual is in the sets already, or could as well be heard. */
    private boolean hasExample(List<LargeSet> chosen, int depth) {
        Collection<Term> processes = justification.processes();
        return processes.stream().anyMatch(it -> isIn(chosen, depth, it))
                || (depth > 1 && depth == chosen.size() && processes.stream().anyMatch(it -> canJoin(chosen, it)));
    }

    /** Whether the process is in all the sets if it is heard where the model leaves that open. That is then justified. */
    private boolean canJoin(List<LargeSet> chosen, Term process) {
        return valuation.byHearing(() -> chosen.stream().allMatch(set -> set.achieves(process, valuation)))
                && isIn(chosen, chosen.size(), process);
    }

    /** Whether the process is in so many of the sets already. That is then justified. */
    private boolean isIn(List<LargeSet> chosen, int depth, Term process) {
        int missed = 0;
        for (LargeSet set : chosen) {
            if (set.membership(process, valuation) != 1 && ++missed > chosen.size() - depth) {
                return false;
            }
        }
        chosen.stream()
                .filter(set -> set.membership(process, valuation) == 1)
                .forEach(set -> justification.follow(set.side().count().body(), set.at(process)));
        return true;
    }
}
