package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.FirstElementEncoder;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Ranges;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Kind;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Declares mailbox operators. */
public final class MailboxOperatorFactory implements FirstElementEncoder.Operators {
    private final Call call;
    private final List<Var> around;

    private MailboxOperatorFactory(Call call, List<Var> around) {
        this.call = call;
        this.around = around;
    }

    static FirstElementEncoder picks(Call call) {
        return new FirstElementEncoder(
                new MailboxOperatorFactory(call, call.path().elements()));
    }

    @Override
    public MailboxOperatorFactory within(List<Var> variables) {
        return new MailboxOperatorFactory(call, ComprehensionOperations.concat(around, variables));
    }

    @Override
    public boolean areAvailable() {
        return call.target().received != null;
    }

    @Override
    public Term declare(Kind kind, Var variable, Term member, Term key, Term rank) {
        if (!areAvailable() && !isOfSender(kind, variable, member, key)) {
            throw new Unreadable("an element of a collection can be chosen only in update;"
                    + " choose in update and keep the result in a field, or use anyMatch or allMatch");
        }
        boolean isDetermined = !chooses(kind) || !rank.equals(Tie.UNKNOWN.rank());
        int known = call.target().operators.size();
        Term result = declared(kind, variable, member, key, rank, isDetermined);
        call.target().operators.stream()
                .skip(known)
                .forEach(each -> call.target().tentative.add(each.function()));
        if (!chooses(kind)
                && key.sort() == Sort.INT
                && !IntegerRange.ofType(int.class).contains(Ranges.of(call.machine(), key))) {
            // a method of the mailbox may share the operator, on a branch where the key has a narrower type
            call.model().ranges().tell((Function) ((Apply) result).symbol(), BigInteger.class);
        }
        return result;
    }

    /** Whether it is the least or largest key in the state of a sender, which is the same for all receivers. */
    private boolean isOfSender(Kind kind, Var element, Term member, Term key) {
        Target target = call.target();
        return target.kind == Target.Kind.SEND
                && (kind == Kind.MIN || kind == Kind.MAX)
                && element.sort() != Sort.PID
                && !call.model().isAltered()
                && Stream.of(member, key).noneMatch(it -> it.free().contains(target.receiver));
    }

    /** The operator of a method of the mailbox. One that the mailbox determines is shared; a choice is made anew. */
    public static Term ofMailbox(Call call, Kind kind, Term member, Term key, Term rank, Var sender) {
        return new MailboxOperatorFactory(call, List.of()).declared(kind, sender, member, key, rank, !chooses(kind));
    }

    private static boolean chooses(Kind kind) {
        return kind == Kind.ANY || kind == Kind.ARG_MAX;
    }

    private Term declared(Kind kind, Var variable, Term member, Term key, Term rank, boolean isDetermined) {
        Target target = call.target();
        Set<Var> free = new LinkedHashSet<>(List.of(target.process.orElseThrow()));
        Stream.of(member, key, rank).forEach(term -> free.addAll(term.free()));
        free.addAll(isDetermined ? List.of() : around);
        free.remove(variable);
        List<Var> receivers = List.copyOf(free);
        for (MailboxOperator known : target.operators) {
            if (isDetermined
                    && known.kind() == kind
                    && known.rank().equals(rank)
                    && known.receivers().equals(receivers)
                    && known.sender().sort().equals(variable.sort())
                    && Rewriting.substitute(known.member(), known.sender(), variable)
                            .equals(member)
                    && Rewriting.substitute(known.key(), known.sender(), variable)
                            .equals(key)) {
                return known.result();
            }
        }
        Function function = Function.of(
                call.model().unused(name(kind)),
                receivers.stream().map(Var::sort).toList(),
                chooses(kind) ? variable.sort() : key.sort(),
                Role.OPERATOR);
        MailboxOperator operator = new MailboxOperator(kind, function, receivers, variable, member, key, rank);
        target.operators.add(operator);

        return operator.result();
    }

    private static String name(Kind kind) {
        return switch (kind) {
            case MIN -> "min";
            case MAX -> "max";
            case SMALLEST -> "smallest";
            case SMALLEST_MOST_OFTEN -> "mostOften";
            case ARG_MAX -> "best";
            case ANY -> "any";
        };
    }

    /** Drops the operators of folds on which neither the values nor anything that the target collected depends. */
    public static void prune(Target target, List<Datum> values) {
        Set<Function> used = new HashSet<>();
        Consumer<Term> use = term -> used.addAll(Rewriting.functions(term));
        values.forEach(value -> Substitutions.terms(new Val.Data(value)).forEach(use));
        target.defined.forEach(each -> use.accept(each.condition()));
        target.coins.forEach(each -> use.accept(each.when()));
        target.branches().forEach(each -> use.accept(each.taken()));
        for (int i = target.operators.size() - 1; i >= 0; i--) {
            MailboxOperator operator = target.operators.get(i);
            if (target.tentative.contains(operator.function()) && !used.contains(operator.function())) {
                target.operators.remove(i);
            } else {
                Stream.of(operator.member(), operator.key(), operator.rank()).forEach(use);
            }
        }
    }
}
