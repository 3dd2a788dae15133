package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Condition;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.iteration.MailboxOperatorFactory;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Kind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** Mailboxes and outboxes. */
final class MailboxMeanings {
    private MailboxMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> mailbox = Mailbox.class;
        table.add(mailbox, "size()", each((call, q) -> Terms.count(q, from(call, q))));
        table.add(mailbox, "isEmpty()", call -> Val.bool(Terms.not(some(call))));
        table.add(
                mailbox,
                "isMajority()",
                each((call, q) -> Terms.lt(Terms.n(), Terms.mul(2, Terms.count(q, from(call, q))))));
        table.add(mailbox, "isComplete()", each((call, q) -> Terms.forAll(q, from(call, q))));
        table.add(mailbox, "has(Pid)", call -> Val.bool(from(call, call.term(1, Sort.PID))));
        table.add(mailbox, "from(Pid)", MailboxMeanings::message);
        table.add(mailbox, "senders()", call -> set(q -> from(call, q)));
        table.add(mailbox, "where(Condition)", MailboxMeanings::part);
        table.add(mailbox, "union(Term)", unlessThrown(call -> combined(call, false), set(q -> Literal.FALSE)));
        table.add(mailbox, "intersection(Term)", call -> {
            requireSome(call, "…");
            return combined(call, true);
        });
        table.add(mailbox, "count(Condition)", each((call, q) -> Terms.count(q, satisfying(call, q, true))));
        table.add(
                mailbox,
                "countOf(Object)",
                unlessThrown(
                        each((call, q) -> Terms.count(q, Terms.and(from(call, q), equal(call, q)))), Val.integer(0)));
        table.add(mailbox, "exists(Condition)", each((call, q) -> Terms.exists(q, satisfying(call, q, false))));
        table.add(
                mailbox,
                "forAll(Condition)",
                each((call, q) -> Terms.forAll(q, Terms.implies(from(call, q), condition(call, q, false)))));
        table.add(mailbox, "any()", MailboxMeanings::any);
        table.add(mailbox, "any(Condition)", MailboxMeanings::any);
        table.add(mailbox, "min()", call -> extreme(call, Kind.MIN));
        table.add(mailbox, "max()", call -> extreme(call, Kind.MAX));
        table.add(mailbox, "min(Term)", call -> extreme(call, Kind.MIN));
        table.add(mailbox, "max(Term)", call -> extreme(call, Kind.MAX));
        table.add(mailbox, "smallestMostOften()", call -> extreme(call, Kind.SMALLEST_MOST_OFTEN));
        table.add(mailbox, "smallestMostOften(Term)", call -> extreme(call, Kind.SMALLEST_MOST_OFTEN));
        table.add(mailbox, "smallest(int)", MailboxMeanings::smallest);
        table.add(mailbox, "smallest(int, Term)", MailboxMeanings::smallest);
        table.add(mailbox, "maxBy(IntTerm)", call -> largest(call, IntTerm.class));
        table.add(mailbox, "maxByLong(ToLongFunction)", call -> largest(call, ToLongFunction.class));
        table.add(mailbox, "maxBy(IntTerm, Term)", MailboxMeanings::largestOfLargest);

        table.add(Outbox.class, "broadcast(Object)", call -> send(call, Literal.TRUE, call.argument(1)));
        table.add(
                Outbox.class,
                "send(Pid, Object)",
                call -> send(call, Terms.eq(call.term(1, Sort.PID), call.target().receiver), call.argument(2)));
        table.add(Outbox.class, "sendEach(Term)", MailboxMeanings::sendEach);
    }

    /** If code throws for every message, an obligation says that there is none, and the call still returns. */
    private static Meaning unlessThrown(Meaning meaning, Val ofNone) {
        return call -> {
            try {
                return meaning.of(call);
            } catch (Machine.NeverReturns always) {
                return ofNone;
            }
        };
    }

    /** The variable for the sender of a message; one for each depth of nesting, so that equal terms are built alike. */
    private static Var sender(Call call) {
        return call.machine().sender(call.path().elements().size());
    }

    private static Term from(Call call, Term q) {
        return call.target().received.from(call.as(Val.Mailbox.class, 0), q);
    }

    private static Val message(Call call, Term q) {
        return call.target().received.message(q);
    }

    /** The messages of which the condition holds; it is asked of each. */
    private static Val part(Call call) {
        Var q = sender(call);
        Term kept = Terms.and(call.as(Val.Mailbox.class, 0).keeps(q), condition(call, q, true));
        Var element = Var.fresh("q", Sort.PID);
        return new Val.Mailbox(new Datum.Members(element, Rewriting.substitute(kept, q, element)));
    }

    /** The processes of which this holds. */
    private static Val set(UnaryOperator<Term> contains) {
        Var element = Var.fresh("e", Sort.PID);
        return new Val.Data(new Datum.Members(element, contains.apply(element)));
    }

    /** The processes that are in one, or in all, of the sets that are read from the messages. */
    private static Val combined(Call call, boolean inAll) {
        Var q = sender(call);
        Val read = key(call, 1, dev.earshot.specs.Term.class, q);
        if (read instanceof Val.Poison) {
            return read;
        }
        if (!(call.datum(read) instanceof Datum.Members members)) {
            throw call.refusalOf(read);
        }
        return set(process -> {
            Term contains = Rewriting.substitute(members.body(), members.element(), process);
            return inAll
                    ? Terms.forAll(q, Terms.implies(from(call, q), contains))
                    : Terms.exists(q, Terms.and(from(call, q), contains));
        });
    }

    private static Term some(Call call) {
        Var q = sender(call);
        return Terms.exists(q, from(call, q));
    }

    private static Term satisfying(Call call, Var q, boolean all) {
        return Terms.and(from(call, q), condition(call, q, all));
    }

    /** The meaning that is a number or a truth value over a sender. */
    private static Meaning each(BiFunction<Call, Var, Term> meaning) {
        return call -> Val.primitive(meaning.apply(call, sender(call)));
    }

    /** The condition given to the call, of the message of q. */
    private static Term condition(Call call, Var q, boolean all) {
        Term member = from(call, q);
        if (member == Literal.FALSE) {
            return Literal.FALSE;
        }
        Val message = message(call, q);
        return call.holds(Condition.class, call.argument(1), call.path().each(q, member, all), message);
    }

    private static Term equal(Call call, Var q) {
        Val value = call.argument(1);
        Val message = message(call, q);
        if (from(call, q) == Literal.FALSE || message instanceof Val.Poison) {
            return Literal.FALSE;
        }
        // the message is asked, also about null, once for each sender
        return Equality.equal(call.on(call.path().each(q, from(call, q), true)), message, value);
    }

    private static Val message(Call call) {
        Term sender = call.term(1, Sort.PID);
        call.require(from(call, sender), "the sender is heard of where from(…) is called");
        return message(call, sender);
    }

    private static void requireSome(Call call, String arguments) {
        call.require(some(call), "the mailbox is not empty where " + call.name() + "(" + arguments + ") is called");
    }

    private static Val any(Call call) {
        Var q = sender(call);
        Term condition = call.arguments().size() == 1 ? Literal.TRUE : condition(call, q, false);
        if (call.arguments().size() == 1) {
            requireSome(call, "");
        } else {
            call.require(
                    Terms.exists(q, Terms.and(from(call, q), condition)),
                    "some message satisfies the condition where any(…) is called");
        }
        return message(
                call, MailboxOperatorFactory.ofMailbox(call, Kind.ANY, from(call, q), condition, Terms.integer(1), q));
    }

    private static Val largest(Call call, Class<?> functional) {
        requireSome(call, "…");
        Var q = sender(call);
        Val key = key(call, 1, functional, q);
        if (key instanceof Val.Poison) {
            return key;
        }
        Term number = call.term(key, Sort.INT);
        return message(
                call, MailboxOperatorFactory.ofMailbox(call, Kind.ARG_MAX, from(call, q), number, Terms.integer(1), q));
    }

    /** Of the messages with the largest key, one with the largest second key. */
    private static Val largestOfLargest(Call call) {
        requireSome(call, "…");
        Var q = sender(call);
        Val key = key(call, 1, IntTerm.class, q);
        Val second = key(call, 2, dev.earshot.specs.Term.class, q);
        if (key instanceof Val.Poison || second instanceof Val.Poison) {
            return Val.Poison.WORD;
        }
        Datum.Atom first = new Datum.Atom(call.term(key, Sort.INT), int.class);
        Term largest = Numbers.term(ranked(call, Kind.MAX, first, Terms.integer(1), q));
        Term among = Terms.and(from(call, q), Terms.eq(first.term(), largest));
        Term best = MailboxOperatorFactory.ofMailbox(
                call, Kind.ARG_MAX, among, ordered(call, second).term(), Terms.integer(1), q);
        return message(call, best);
    }

    /** The function given to the call as this argument, of the message of q. */
    private static Val key(Call call, int argument, Class<?> functional, Var q) {
        Val message = message(call, q);
        Path each = call.path().each(q, from(call, q), true);
        Val key = call.applied(functional, call.argument(argument), each, message);
        if (key instanceof Val.Poison) {
            return key;
        }
        return call.machine().dereference(key, call.name(), call.on(each));
    }

    private static Val extreme(Call call, Kind kind) {
        boolean plain = call.arguments().size() == 1;
        requireSome(call, plain ? "" : "…");
        Var q = sender(call);
        Val key = plain ? message(call, q) : key(call, 1, dev.earshot.specs.Term.class, q);
        if (key instanceof Val.Poison) {
            return key;
        }
        if (kind != Kind.SMALLEST_MOST_OFTEN
                && call.datum(key) instanceof Datum.Product record
                && Comparable.class.isAssignableFrom(record.type())) {
            return ScalarMeanings.modelled(
                            call.name(),
                            plain ? List.of(Mailbox.class) : List.of(Mailbox.class, dev.earshot.specs.Term.class))
                    .of(call);
        }
        return ranked(call, kind, ordered(call, key), Terms.integer(1), q);
    }

    /** An operator that gives one of the keys. */
    private static Val ranked(Call call, Kind kind, Datum.Atom key, Term rank, Var q) {
        Term result = MailboxOperatorFactory.ofMailbox(call, kind, from(call, q), key.term(), rank, q);
        call.model().ranges().tell((Function) ((Apply) result).symbol(), key.type());
        return Val.of(result, key.type());
    }

    private static Val smallest(Call call) {
        Term rank = call.term(1, Sort.INT);
        Var q = sender(call);
        call.require(
                Terms.and(Terms.le(Terms.integer(1), rank), Terms.le(rank, Terms.count(q, from(call, q)))),
                "k is from 1 to the number of messages where smallest(k) is called");
        Val key = call.arguments().size() == 2 ? message(call, q) : key(call, 2, dev.earshot.specs.Term.class, q);
        if (key instanceof Val.Poison) {
            return key;
        }
        return ranked(call, Kind.SMALLEST, ordered(call, key), rank, q);
    }

    /** What is compared, which must have an order. */
    private static Datum.Atom ordered(Call call, Val key) {
        Datum datum = call.datum(key);
        if (datum instanceof Datum.Atom atom && Sort.isOrdered(atom.term().sort())) {
            return atom;
        }
        String instead =
                call.name().equals("maxBy") ? "let the second key be one" : "give it a function that reads one";
        throw call.refusal(call.name() + " compares " + Describe.kind(datum)
                + "; only numbers, enums and values have an order here: " + instead);
    }

    private static Val send(Call call, Term addressed, Val message) {
        call.require(message.isSet(), "the message is not null where " + call.name() + "(…) is called");
        return sent(call, addressed, call.datum(message.target()));
    }

    private static Val sendEach(Call call) {
        Target target = call.target();
        Path each = call.path().each(target.receiver, Literal.TRUE, true);
        Val message =
                call.applied(dev.earshot.specs.Term.class, call.argument(1), each, Val.of(target.receiver, Pid.class));
        if (message instanceof Val.Poison) {
            return null;
        }
        call.on(each).require(message.isSet(), "the message is not null where sendEach(…) is called");
        return sent(call, Literal.TRUE, call.datum(message.target()));
    }

    private static Val sent(Call call, Term addressed, Datum message) {
        if (call.path().lambdas() > 0) {
            throw call.refusal(
                    "send is not supported in a lambda that is applied to several elements; use sendEach(q -> …)");
        }
        Map<Object, Val> heap = call.heap();
        Term earlier = Numbers.term(heap.get(StackFrame.Sent.ADDRESSED));
        boolean isToAll = addressed == Literal.TRUE;
        Term repeats = isToAll
                ? Numbers.term(heap.get(StackFrame.Sent.CALLED))
                : Rewriting.substitute(earlier, call.target().receiver, call.term(1, Sort.PID));
        call.require(
                Terms.not(repeats),
                "nothing was sent " + (isToAll ? "" : "to that process ") + "before in this round where " + call.name()
                        + "(…) is called");
        heap.put(StackFrame.Sent.CALLED, Val.bool(Literal.TRUE));
        heap.put(StackFrame.Sent.ADDRESSED, Val.bool(Terms.or(earlier, addressed)));
        heap.put(
                StackFrame.Sent.MESSAGE,
                Conditionals.join(addressed, new Val.Data(message), heap.get(StackFrame.Sent.MESSAGE)));
        return null;
    }
}
