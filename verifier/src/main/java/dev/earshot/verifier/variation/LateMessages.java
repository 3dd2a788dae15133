package dev.earshot.verifier.variation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One round as logic, where p may hear what q sent it in the same round of an earlier phase. The state from which q
 * sent has functions of its own: {@code x@sent(p, q)}. Where p hears nothing of q, that is the state of now.
 *
 * @param system read as if messages were altered, so that what arrives has functions of its own
 * @param growth what every round is proved to keep
 * @param copies the functions of earlier states that were made so far
 */
record LateMessages(RoundSystem system, RoundRelation round, List<Monotone> growth, Map<Function, Copy> copies) {
    private static final Set<Role> TIMELESS =
            Set.of(Role.INITIAL, Role.PARAMETER, Role.COORDINATOR, Role.RING, Role.UNSPECIFIED);
    private static final UnaryOperator<Term> NOW = term -> term;
    private static final String OF_OTHERS = "*";

    LateMessages(RoundSystem system, RoundRelation round, List<Monotone> growth) {
        this(system, round, growth, new HashMap<>());
    }

    /**
     * A function at an earlier moment: when a process last changed a field, or else when a receiver's message from a
     * sender was sent. Those processes are its first arguments.
     */
    record Copy(Function original, OptionalInt field) {}

    /**
     * A state function never falls, or never rises; one without an order stays. This is transitive, so it holds of any
     * two moments.
     */
    record Monotone(Function function, boolean rises) {
        static Stream<Monotone> bothWays(Function function) {
            return Stream.of(new Monotone(function, true), new Monotone(function, false));
        }

        String text() {
            return function.name() + (rises ? " only grows" : " only shrinks");
        }

        Term between(Var process, UnaryOperator<Term> earlier, UnaryOperator<Term> later) {
            List<Var> keys = function.parameters().stream()
                    .skip(1)
                    .map(sort -> Var.fresh("k", sort))
                    .toList();
            Term value = Terms.apply(
                    function,
                    Stream.<Term>concat(Stream.of(process), keys.stream()).toList());
            Term low = (rises ? earlier : later).apply(value);
            Term high = (rises ? later : earlier).apply(value);
            return Terms.forAll(
                    keys,
                    value.sort() == Sort.BOOL
                            ? Terms.implies(low, high)
                            : Sort.isOrdered(value.sort()) ? Terms.le(low, high) : Terms.eq(low, high));
        }
    }

    /** How the state that the round sends from might grow. */
    static Stream<Monotone> candidates(RoundRelation round) {
        return Stream.concat(Stream.of(round.sends()), messages(round).stream().map(Layout.Update::value))
                .flatMap(term -> Rewriting.functions(term).stream())
                .filter(function -> function.role() == Role.STATE)
                .flatMap(Monotone::bothWays);
    }

    private static List<Layout.Update> messages(RoundRelation round) {
        return round.arrival().map(Arrival::sent).orElse(List.of());
    }

    /** The sequent where all messages are of this phase. */
    Sequent inTime(Sequent sequent) {
        return arriving(sequent, NOW);
    }

    /**
     * The sequent where messages may be late.
     *
     * @param withHistory whether it is also said how fields came to be set, which is dear
     */
    Sequent late(Sequent sequent, boolean withHistory) {
        Sequent late = arriving(sequent, this::sent);
        // what is said of earlier states rests on the invariants, and must not help to prove them of the initial one
        boolean isOfRound = sequent.functions().contains(Vocabulary.HEARD)
                && sequent.hypotheses().containsAll(new Premises(system).at(round.index()));
        return !isOfRound ? late : with(late, Stream.concat(facts(), withHistory ? history() : Stream.empty()));
    }

    /** All that is assumed of earlier states. */
    List<Term> premises() {
        return Stream.concat(facts(), history()).toList();
    }

    /** Who has once sent to a process still does. The relation knows only of messages from such senders. */
    Sequent stillSends() {
        String name = stillSends(round.name());
        Labelled goal = new Labelled(name, ofPairs(Terms.implies(sent(round.sends()), round.sends())));
        return with(new Sequent(name, new Premises(system).at(round.index()), goal), facts());
    }

    static String stillSends(String round) {
        return "who has sent in " + round + " sends there ever after";
    }

    private static Sequent with(Sequent sequent, Stream<Term> facts) {
        Stream<Labelled> more = facts.map(fact -> new Labelled("earlier states", fact));
        return new Sequent(
                sequent.name(),
                Stream.concat(sequent.hypotheses().stream(), more).toList(),
                sequent.goal());
    }

    private Sequent arriving(Sequent sequent, UnaryOperator<Term> when) {
        UnaryOperator<Labelled> change = each -> new Labelled(each.label(), arriving(each.formula(), when));
        List<Labelled> hypotheses = sequent.hypotheses().stream()
                .filter(each -> !Rewriting.functions(each.formula()).contains(Vocabulary.SAFELY_HEARD))
                .map(change)
                .toList();
        return new Sequent(sequent.name(), hypotheses, change.apply(sequent.goal()));
    }

    private Term arriving(Term term, UnaryOperator<Term> when) {
        return Rewriting.replace(
                term,
                (function, arguments) -> messages(round).stream()
                        .filter(message -> message.function() == function)
                        .findFirst()
                        .map(message -> new Layout.Update(function, message.arguments(), when.apply(message.value()))
                                .at(arguments))
                        .orElseGet(() -> Terms.apply(function, arguments)));
    }

    /** The sender did send, has grown since, and satisfied the invariants that speak of one process. */
    private Stream<Term> facts() {
        Term phase = sent(Vocabulary.phase());
        Stream<Term> always = Stream.of(
                Terms.implies(round.received(round.process(), round.sender()), sent(round.sends())),
                Terms.and(Terms.le(Terms.integer(0), phase), Terms.le(phase, Vocabulary.phase())),
                grown(this::sent, NOW));
        Stream<Term> invariants = new Premises(system)
                .at(round.index()).stream()
                        .flatMap(each -> ofSender(each.formula()))
                        .map(this::sent)
                        .filter(each -> Rewriting.functions(each).stream()
                                .noneMatch(function -> function.name().endsWith(OF_OTHERS)));
        return Stream.concat(always, invariants).map(this::ofPairs);
    }

    private Stream<Term> ofSender(Term invariant) {
        if (invariant instanceof Apply apply && apply.is(Operator.AND)) {
            return apply.arguments().stream().flatMap(this::ofSender);
        }
        if (invariant instanceof Bind bind
                && bind.is(Binder.FOR_ALL)
                && bind.variables().get(0).sort() == Sort.PID) {
            Term body = Rewriting.substitute(bind.body(), bind.variables().get(0), round.sender());
            return Stream.of(Terms.forAll(rest(bind.variables()), body));
        }
        return Stream.empty();
    }

    /**
     * Of two states of a sender one came first. A field that only this round writes, and that has been set, was last
     * changed by it, upon messages from such states.
     */
    private Stream<Term> history() {
        List<Term> facts = new ArrayList<>(List.of(inLine(this::sent)));
        Var p = round.process();
        for (StateVariable field : system.variables()) {
            Term isSet = Terms.or(of(field, system.initial().updates())
                    .filter(start ->
                            start.value() == Literal.FALSE && start.arguments().size() == 1)
                    .map(start -> Terms.apply(start.function(), p))
                    .toList());
            boolean isOurs = system.rounds().stream()
                    .filter(other -> other.index() != round.index())
                    .flatMap(other -> of(field, other.updates()))
                    .allMatch(update -> update.value() == update.before());
            if (isSet != Literal.FALSE && isOurs) {
                UnaryOperator<Term> then =
                        term -> earlier(term, OptionalInt.of(system.variables().indexOf(field)), List.of(), p);
                Term written = holds(field, update -> then.apply(arriving(update.value(), this::sent)));
                Term unchanged = holds(field, update -> then.apply(update.before()));
                facts.add(Terms.forAll(p, Terms.implies(isSet, Terms.and(written, Terms.not(unchanged)))));
                facts.add(inLine(term -> then.apply(sent(term))));
            }
        }
        return facts.stream();
    }

    /** Each function of the receiver's field has this value now. */
    private Term holds(StateVariable field, java.util.function.Function<Layout.Update, Term> value) {
        return Terms.and(of(field, round.updates())
                .map(update -> Terms.forAll(rest(update.arguments()), Terms.eq(update.before(), value.apply(update))))
                .toList());
    }

    /** This state of the sender came before or after each of which a message is heard now. */
    private Term inLine(UnaryOperator<Term> one) {
        Var receiver = Var.fresh("r", Sort.PID);
        UnaryOperator<Term> other = term -> Rewriting.substitute(sent(term), round.process(), receiver);
        return ofPairs(Terms.forAll(receiver, Terms.or(grown(one, other), grown(other, one))));
    }

    private Term grown(UnaryOperator<Term> earlier, UnaryOperator<Term> later) {
        return Terms.and(growth.stream()
                .map(each -> each.between(round.sender(), earlier, later))
                .toList());
    }

    private Term sent(Term term) {
        return earlier(term, OptionalInt.empty(), List.of(round.process()), round.sender());
    }

    /** The term at an earlier moment, which is another one for each owner and each choice of the others. */
    private Term earlier(Term term, OptionalInt field, List<Term> others, Var owner) {
        String mark = field.isPresent() ? "@set:" + field.getAsInt() : "@sent";
        return replaced(term, new HashMap<>(), new HashMap<>(), (function, arguments) -> {
            if (TIMELESS.contains(function.role()) && function != Vocabulary.PHASE) {
                return Terms.apply(function, arguments);
            }
            boolean isOwn = !arguments.isEmpty() && arguments.get(0) == owner;
            List<Term> all = new ArrayList<>(others);
            all.addAll(isOwn ? List.of() : List.of(owner));
            all.addAll(arguments);
            String name = function.name() + mark + (isOwn || arguments.isEmpty() ? "" : OF_OTHERS);
            Function copy =
                    Function.of(name, all.stream().map(Term::sort).toList(), function.result(), Role.ENVIRONMENT);
            copies.put(copy, new Copy(function, field));
            return Terms.apply(copy, all);
        });
    }

    /**
     * As {@link Rewriting#replace}, but the rule may bring in variables: all bound ones are renewed, so none is
     * captured.
     */
    private static Term replaced(
            Term term, Map<Term, Term> known, Map<Var, Var> renewed, BiFunction<Function, List<Term>, Term> rule) {
        if (known.containsKey(term)) {
            return known.get(term);
        }
        Term result = term;
        if (term instanceof Bind bind) {
            List<Var> fresh = bind.variables().stream()
                    .map(each -> renewed.computeIfAbsent(each, any -> Var.fresh(each.name(), each.sort())))
                    .toList();
            result = Terms.rebind(
                    bind.binder(), fresh, replaced(Rewriting.instantiate(bind, fresh), known, renewed, rule));
        } else if (term instanceof Apply apply) {
            List<Term> arguments = apply.arguments().stream()
                    .map(each -> replaced(each, known, renewed, rule))
                    .toList();
            result = apply.symbol() instanceof Function function
                    ? rule.apply(function, arguments)
                    : Terms.rebuild(apply.symbol(), arguments);
        }
        known.put(term, result);
        return result;
    }

    private Term ofPairs(Term fact) {
        return Terms.forAll(List.of(round.process(), round.sender()), fact);
    }

    private static Stream<Layout.Update> of(StateVariable field, List<Layout.Update> updates) {
        return updates.stream().filter(update -> field.functions().contains(update.function()));
    }

    private static List<Var> rest(List<Var> variables) {
        return variables.subList(1, variables.size());
    }
}
