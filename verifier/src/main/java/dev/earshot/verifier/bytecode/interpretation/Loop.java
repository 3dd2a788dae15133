package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.values.Accumulation;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Datum;
import dev.earshot.verifier.transition.Definedness;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A loop {@code for (M m : in)}. Its body is read once, for an arbitrary message. The effect is then generalised to the
 * whole mailbox. This works if each changed variable only counts, is set, or accumulates {@code &&} or {@code ||}, or
 * if the loop searches for a message and exits.
 */
public final class Loop {
    private static final String OTHER =
            "a loop that is not for (M m : in); use count, exists, forAll, any, min or maxBy of the mailbox";

    private static final String USED =
            "an iterator that was made outside of the loop around this one, or that another loop goes through: what is left"
                    + " of it is not known; loop with for (M m : in), which makes a new one";

    /** A way out of the loop. */
    record Exit(FlowNode to, Term condition, StackFrame frame) {}

    private final Activation activation;
    private final FlowNode node;
    private final StackFrame before;
    private final Path path;
    /** The loop that this one is in; null of an outermost one. */
    private final Loop around;

    /** The sender of the message of this iteration. */
    private final Var sender;
    /** Whether there is a next message. */
    private final Var more = Var.fresh("more", Sort.BOOL);

    private Val.MailboxIterator iterator;
    /** What it goes through, which is known once the iterator was asked. */
    private Val.Mailbox mailbox = Val.Mailbox.RECEIVED;

    private int taken;
    private int looked;
    private boolean isUsed;
    /**
     * The variables that the loop changes, by local variable or field, with what stands for their value before an
     * iteration.
     */
    private final Map<Object, Var> changing = new LinkedHashMap<>();
    /** Variables that are changed in a way that is not understood; an error if they are used. */
    private final Map<Object, Val> lost = new LinkedHashMap<>();

    private Loop(Activation activation, FlowNode node, StackFrame before, Path path) {
        this.activation = activation;
        this.node = node;
        this.before = before;
        this.path = path;
        List<Loop> loops = activation.machine.loops;
        this.around = loops.isEmpty() ? null : loops.get(loops.size() - 1);
        this.sender = activation.machine.sender(path.elements().size());
    }

    /** Where the loop leads to, in which states. */
    static List<Exit> read(Activation activation, FlowNode node, StackFrame frame, Path path) {
        return new Loop(activation, node, frame, path).read();
    }

    /** An iterator of the mailbox, at its beginning. */
    public static Val iterator(Call call) {
        if (!(call.argument(0) instanceof Val.Mailbox mailbox)) {
            throw new Unreadable("iterator() of " + Describe.kind(call.argument(0)), "iterator");
        }
        List<Loop> loops = call.machine().loops;
        Loop around = loops.isEmpty() ? null : loops.get(loops.size() - 1);
        return new Val.MailboxIterator(
                call.machine().number(), mailbox, call.path().elements(), around);
    }

    /** The loop in which an iterator is asked. */
    public static Loop current(Call call) {
        List<Loop> loops = call.machine().loops;
        if (loops.isEmpty()) {
            throw new Unreadable("an iterator outside of for (M m : in)", call.name());
        }
        return loops.get(loops.size() - 1);
    }

    public Val hasNext(Call call) {
        accept(call);
        looked++;
        if (looked > 1) {
            throw new Unreadable(OTHER, "hasNext");
        }
        return Val.bool(more);
    }

    public Val next(Call call) {
        accept(call);
        taken++;
        if (taken > 1 || call.path().innermost() != more) {
            throw new Unreadable(OTHER, "next");
        }
        return call.machine().target.received.message(sender);
    }

    private void accept(Call call) {
        if (!(call.argument(0) instanceof Val.MailboxIterator asked) || iterator != null && !asked.equals(iterator)) {
            throw new Unreadable(OTHER);
        }
        boolean isFirst = activation.machine.asked.computeIfAbsent(asked, it -> this) == this;
        if (!isFirst || asked.loop() != around || !asked.within().equals(path.elements())) {
            isUsed = true;
            throw new Unreadable(USED);
        }
        iterator = asked;
    }

    /** Whether the loop goes through the message of the sender. */
    private Term member() {
        return activation.machine.target.received.from(mailbox, sender);
    }

    private List<Exit> read() {
        if (activation.machine.target.received == null) {
            throw new Unreadable("a loop where there is no mailbox; in claims use forAll, exists, none and count");
        }
        if (!activation.asksFirst(node.loop)) {
            throw new Unreadable(OTHER);
        }
        Machine machine = activation.machine;
        while (true) {
            Target.Mark mark = machine.target.mark();
            int refused = machine.refusals.mark();
            StackFrame start = start();
            Activation.Outcome outcome = iterate(start);
            if (iterator == null || taken == 0) {
                machine.forget(refused);
                throw new Unreadable(isUsed ? USED : OTHER);
            }
            StackFrame back = outcome.ends().get(node.loop.end);
            boolean isOther = !iterator.mailbox().equals(mailbox);
            mailbox = iterator.mailbox();
            if (!isOther && (back == null || !discover(start, back))) {
                return finished(outcome, back, mark);
            }
            machine.target.forget(mark);
            machine.forget(refused);
        }
    }

    private StackFrame start() {
        StackFrame start = before.copy();
        changing.forEach((slot, variable) -> set(start, slot, gathered(slot, variable)));
        lost.forEach((slot, clash) -> set(start, slot, clash));
        return start;
    }

    /** What a variable holds before an iteration; what is known of an integer is only good for adding to it. */
    private Val gathered(Object slot, Var variable) {
        return variable.sort() == Sort.BOOL ? Val.of(variable, type(slot)) : new Val.Gathered(variable, type(slot));
    }

    private Class<?> type(Object slot) {
        Class<?> type =
                get(before, slot) instanceof Val.Data data && Datum.target(data.datum()) instanceof Datum.Atom atom
                        ? atom.type()
                        : int.class;
        boolean isFlag = changing.get(slot).sort() == Sort.BOOL && type != Boolean.class;
        return isFlag ? boolean.class : type;
    }

    private Activation.Outcome iterate(StackFrame start) {
        Machine machine = activation.machine;
        taken = 0;
        looked = 0;
        Path inside = path.loop(sender, member(), node.loop.exits.size() == 1);
        machine.loops.add(this);
        try {
            return activation.execute(node.loop, start, inside);
        } finally {
            machine.loops.remove(machine.loops.size() - 1);
        }
    }

    /**
     * Whether an iteration changes a variable that was not known to change, or changes one in a way that was not tried.
     */
    private boolean discover(StackFrame start, StackFrame back) {
        boolean found = false;
        for (Object slot : slots(start, back)) {
            Val old = get(start, slot);
            Val now = get(back, slot);
            Var variable = changing.get(slot);
            // what cannot be done to an integer may be done to a truth value
            boolean isWrong = now instanceof Val.Poison && !(variable != null && isTruth(slot, variable));
            if (old == Val.Unset.UNSET || lost.containsKey(slot) || isWrong) {
                continue;
            }
            if (variable == null) {
                if (!atNext(now).equals(old)) {
                    begin(slot, old);
                    found = true;
                }
            } else if (closed(slot, variable, now) == null) {
                changing.remove(slot);
                if (isTruth(slot, variable)) {
                    changing.put(slot, Var.fresh("flag", Sort.BOOL));
                } else {
                    lose(slot);
                }
                found = true;
            }
        }
        return found;
    }

    /** Whether an integer that was tried may be a truth value, which bytecode does not tell apart. */
    private boolean isTruth(Object slot, Var variable) {
        return variable.sort() == Sort.INT && Numbers.asBool(get(before, slot)) != null;
    }

    private void begin(Object slot, Val old) {
        Term term = Numbers.term(old);
        if (term == null || term.sort() != Sort.INT && term.sort() != Sort.BOOL) {
            lose(slot);
        } else {
            changing.put(slot, Var.fresh(term.sort() == Sort.INT ? "count" : "flag", term.sort()));
        }
    }

    private void lose(Object slot) {
        String name = slot instanceof Field field ? "field " + field.getName() : "a local variable";
        lost.put(
                slot,
                new Val.Clash(
                        "the value of " + name + " after a loop that does not only count, set a flag, or gather && or"
                                + " ||; use count, exists, forAll, min or maxBy of the mailbox"));
    }

    private static Set<Object> slots(StackFrame start, StackFrame back) {
        Set<Object> slots = new LinkedHashSet<>();
        for (int i = 0; i < start.locals.length; i++) {
            slots.add(i);
        }
        slots.addAll(start.heap.keySet());
        slots.retainAll(union(start, back));
        return slots;
    }

    private static Set<Object> union(StackFrame start, StackFrame back) {
        Set<Object> all = new LinkedHashSet<>(back.heap.keySet());
        for (int i = 0; i < start.locals.length; i++) {
            all.add(i);
        }
        return all;
    }

    private static Val get(StackFrame frame, Object slot) {
        return slot instanceof Integer local ? frame.locals[local] : frame.heap.get(slot);
    }

    private static void set(StackFrame frame, Object slot, Val value) {
        if (slot instanceof Integer local) {
            frame.locals[local] = value;
        } else {
            frame.heap.put(slot, value);
        }
    }

    /** The value under the condition that there was a next message. */
    private Val atNext(Val value) {
        return Substitutions.in(value, Map.of(more, Literal.TRUE));
    }

    /** The value of a changing variable after the loop; null if that is not understood. */
    private Term closed(Object slot, Var variable, Val now) {
        Val value = atNext(now);
        Term term = value instanceof Val.Gathered gathered
                ? gathered.term()
                : variable.sort() == Sort.BOOL ? Numbers.asBool(value) : Numbers.asInt(value);
        Term first =
                variable.sort() == Sort.BOOL ? Numbers.asBool(get(before, slot)) : Numbers.asInt(get(before, slot));
        if (term == null || first == null) {
            return null;
        }
        Accumulation accumulation = new Accumulation(variable, this::isOpen, sender, member());
        return variable.sort() == Sort.BOOL ? accumulation.flag(term, first) : accumulation.count(term, first);
    }

    private boolean isOpen(Term term) {
        return !Collections.disjoint(term.free(), changing.values());
    }

    private List<Exit> finished(Activation.Outcome outcome, StackFrame back, Target.Mark mark) {
        StackFrame after = before.copy();
        lost.forEach((slot, clash) -> set(after, slot, clash));
        if (back != null) {
            changing.forEach((slot, variable) -> {
                Term closed = closed(slot, variable, get(back, slot));
                // there is none after an error
                set(
                        after,
                        slot,
                        closed == null ? new Val.Poison(get(before, slot).size()) : Val.of(closed, type(slot)));
            });
        }
        rewriteCollected(mark);
        changing.forEach((slot, variable) -> keepInRange(slot, variable, after));
        FlowNode normal = null;
        FlowNode early = null;
        for (FlowNode exit : outcome.ends().keySet()) {
            Term reached = outcome.reached().get(exit);
            if (exit != node.loop.end && with(reached, Literal.FALSE) == Literal.TRUE) {
                normal = exit;
            }
            if (exit != node.loop.end && with(reached, Literal.TRUE) != Literal.FALSE) {
                if (early != null) {
                    throw new Unreadable(
                            "a loop that is left in two places besides its end; which comes first depends on the"
                                    + " order of messages: use exists or any");
                }
                early = exit;
            }
        }
        if (normal == null) {
            throw new Unreadable(OTHER);
        }
        if (early == null) {
            return List.of(new Exit(outer(normal), Literal.TRUE, after));
        }
        return left(outcome, normal, early, after);
    }

    private List<Exit> left(Activation.Outcome outcome, FlowNode normal, FlowNode early, StackFrame after) {
        if (!changing.isEmpty()) {
            throw new Unreadable(
                    "a loop that changes a variable and can be left early; how often it changes depends on the"
                            + " order of messages: use count, exists or any");
        }
        Term leaves = with(outcome.reached().get(early), Literal.TRUE);
        Term found = Terms.exists(sender, Terms.and(member(), leaves));
        StackFrame away = independent(outcome.ends().get(early));
        if (normal != early) {
            return List.of(new Exit(outer(early), found, away), new Exit(outer(normal), Terms.not(found), after));
        }
        StackFrame joined = StackFrame.choose(
                List.of(away, after), slot -> Conditionals.join(found, slot.apply(away), slot.apply(after)));
        return List.of(new Exit(outer(normal), Literal.TRUE, joined));
    }

    private Term with(Term term, Literal hasMore) {
        return Rewriting.substitute(term, more, hasMore);
    }

    /** The node after the loop that an exit inside stands for. */
    private FlowNode outer(FlowNode exit) {
        return node.branches.get(node.loop.exits.indexOf(exit));
    }

    /** The frame at an early exit; what depends on the message that was found is not known afterwards. */
    private StackFrame independent(StackFrame frame) {
        StackFrame result = frame.copy();
        for (int i = 0; i < result.locals.length; i++) {
            result.locals[i] = independent(result.locals[i]);
        }
        result.stack.replaceAll(this::independent);
        result.heap.replaceAll((slot, value) -> independent(value));
        return result;
    }

    private Val independent(Val value) {
        Val known = atNext(value);
        boolean depends = Substitutions.terms(known).stream()
                .anyMatch(term -> term.free().contains(sender) || term.free().contains(more));
        return depends
                ? new Val.Clash(
                        "a value of the message at which a loop is left; which message is first is not determined: use"
                                + " any(…) or from(…)")
                : known;
    }

    /** What was gathered stays within its type; in between, sums wrap around and come back. */
    private void keepInRange(Object slot, Var variable, StackFrame after) {
        if (variable.sort() == Sort.INT && !(get(after, slot) instanceof Val.Poison)) {
            Ranges.kept(
                    activation.machine,
                    path,
                    activation.site(Math.max(node.first, node.last - 1)),
                    Convert.unboxed(type(slot)),
                    Numbers.asInt(get(after, slot)),
                    Numbers.asInt(get(before, slot)));
        }
    }

    /** What was collected inside speaks of a next message, and must not depend on earlier iterations. */
    private void rewriteCollected(Target.Mark mark) {
        Target target = activation.machine.target;
        for (int i = mark.defined(); i < target.defined.size(); i++) {
            Definedness each = target.defined.get(i);
            Term condition = with(each.condition(), Literal.TRUE);
            if (isOpen(condition)) {
                throw new Unreadable(
                        "an operation in a loop that may fail depending on earlier messages: " + each.what());
            }
            target.defined.set(i, each.with(condition));
        }
    }
}
