package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The definitions of one round: who sends what, the next state of a process, and when its code does not throw. */
final class RoundText {
    /** How many conditions deep an update is split into cases, each of which repeats what they share. */
    private static final int MOST_TESTS = 4;

    /**
     * What a definition about the receiver has besides its spellings.
     *
     * @param own gives the name of its state
     * @param messages gives that of the messages
     * @param restated puts calls and messages into a term of the relation
     */
    private record Receiver(Supplier<String> own, Supplier<String> messages, UnaryOperator<Term> restated) {}

    private final ModuleContext module;
    private final RoundRelation round;
    private final String name;
    private final Var self;
    private final ReceivedMessages messages;
    private final Map<String, Datum> before;
    private final List<String> lines = new ArrayList<>();
    private final String sends;
    private final String message;
    private final String update;
    private final String possible;
    private final boolean isPersonal;
    private boolean hasChoices;

    RoundText(ModuleContext module, RoundRelation round) {
        this.module = module;
        this.round = round;
        this.name = module.rounds.get(round.index());
        this.self = round.process();
        this.messages = new ReceivedMessages(round);
        this.before = module.fields(self, List.of());
        this.sends = module.names.define(name + "Sends");
        this.message = module.names.define(name + "Message");
        this.update = module.names.define(name + "Update");
        this.possible = module.names.define(name + "Messages");
        this.isPersonal = Formulas.terms(round.message()).stream()
                .anyMatch(it -> it.free().contains(self));
        lines.add(Blocks.title("Round " + round.name() + ", " + round.where()));
        round.operatorsOfSend().forEach(this::defineOfSender);
        defineSending();
        defineUpdate();
    }

    List<String> lines() {
        return lines;
    }

    /** The set of the next states of p under HO. */
    String outcomes() {
        return hasChoices ? update + "(p, HO)" : "{" + update + "(p, HO)}";
    }

    /** The selected conditions without which code throws, or leaves what the logic describes. */
    static List<Term> conditions(List<Definedness> all, Predicate<Definedness> selected) {
        return all.stream()
                .filter(it -> it.kind() == Definedness.Kind.DEFINED || it.kind() == Definedness.Kind.MODELLED)
                .filter(selected)
                .map(Definedness::condition)
                .toList();
    }

    /** The conditions for all processes. */
    static List<Term> closed(List<Term> conditions) {
        return conditions.stream()
                .map(it -> Terms.forAll(List.copyOf(it.free()), it))
                .toList();
    }

    /** Defines when {@code update} of p does not throw under HO, and gives the call; empty if it cannot throw. */
    Optional<String> defineUpdateDefined(List<String> into) {
        List<Term> conditions = conditions(round.defined(), it -> !round.isBeforeHearing(it));
        if (conditions.isEmpty()) {
            return Optional.empty();
        }
        String head = module.names.define(name + "Defined") + "(p, HO)";
        into.add(Blocks.define(head, module.definition(in -> {
            Term formula = receiver(in).restated().apply(Terms.and(conditions));
            return in.locals.around(in.show(formula));
        })));
        return Optional.of(head);
    }

    /** That {@code send}, or else {@code output}, does not throw in any process. */
    Term definedBeforeHearing(boolean ofOutput) {
        return Terms.and(closed(
                conditions(round.defined(), it -> round.isBeforeHearing(it) && round.isOfOutput(it) == ofOutput)));
    }

    private void defineOfSender(MailboxOperator operator) {
        String own = module.names.define(name + Names.capital(OperatorTexts.wish(operator)));
        lines.add(module.definition(in -> {
            List<String> heads = operator.receivers().stream()
                    .map(it -> in.locals.parameter(it, it.name()))
                    .toList();
            return Blocks.define(
                    Blocks.call(own, heads),
                    in.locals.around(OperatorTexts.of(operator, in, it -> module.named(in, it))));
        }));
        module.spellings.value(
                operator.function(),
                (in, at) -> Blocks.call(own, at.stream().map(in::show).toList()));
    }

    private void defineSending() {
        lines.add(Blocks.define(sends + "(q, p)", module.definition(in -> {
            in.locals.parameter(round.sender(), "q");
            in.locals.parameter(self, "p");
            return in.locals.around(in.show(module.named(in, round.sends())));
        })));
        Datum sent = round.arrival()
                .map(it -> it.message(self, round.sender()).map(term -> Formulas.updated(term, it.sent())))
                .orElse(round.message());
        if (!round.sends().equals(Literal.FALSE) || round.arrival().isPresent()) {
            lines.add(Blocks.define(messageOf("q"), module.definition(in -> {
                in.locals.parameter(round.sender(), "q");
                in.locals.parameter(self, "p");
                return round.sends().equals(Literal.FALSE)
                        ? "Null"
                        : in.locals.around(in.values.of(sent.map(it -> module.named(in, it))));
            })));
        }
        round.arrival()
                .ifPresent(it -> lines.add(Blocks.define(possible, ValueTexts.all(it.layout(), this::integersOfLies))));
    }

    /** The explorer makes the same difference. */
    private String integersOfLies(Class<?> type) {
        return module.system
                        .initial()
                        .input()
                        .filter(it -> it instanceof Layout.Plain input && input.type() == type)
                        .isPresent()
                ? "Values"
                : "Numbers";
    }

    private String messageOf(String sender) {
        return message + "(" + sender + (isPersonal ? ", p)" : ")");
    }

    private void defineUpdate() {
        Map<String, Datum> after = module.fields(self, round.updates());
        lines.add(Blocks.define(update + "(p, HO)", module.definition(in -> {
            Receiver receiver = receiver(in);
            var unusedState = receiver.own().get();
            if (round.arrival().isPresent()) {
                // what can arrive restricts HO, whether or not the update reads it
                var unusedMessages = receiver.messages().get();
            }
            String body = updated(in, mapped(after, it -> it.map(receiver.restated())), MOST_TESTS);
            hasChoices = in.locals.hasChoices();
            return in.locals.aroundValue(body);
        })));
    }

    /** Spells what the receiver p can speak of under HO. */
    private Receiver receiver(Expressions in) {
        Locals locals = in.locals;
        locals.parameter(self, "p");
        Stream.of("HO", "s", "rcvd", "msg").forEach(locals::reserve);
        Supplier<String> own = locals.definition(() -> "s", List.of(), () -> "state[p]");
        module.spellState(
                in.spellings,
                Tense.NOW,
                (any, at) -> at.get(0).equals(self)
                        ? own.get()
                        : ModuleContext.process("state").at(in, at));
        String heard = module.hasLies ? "HO.heard" : "HO";
        in.spellings.set(Vocabulary.HEARD, (any, at) -> heard);
        Supplier<String> received =
                locals.definition(() -> "rcvd", List.of(), () -> "{q \\in " + heard + " : " + sends + "(q, p)}");
        in.spellings.set(ReceivedMessages.RECEIVED, (any, at) -> received.get());
        Supplier<String> mail = spellMessages(in, received);
        round.coins().stream().filter(it -> !RunVariables.isCommon(it)).forEach(coin -> {
            Supplier<String> toss = locals.choice(() -> locals.reserve("coin"), () -> "BOOLEAN");
            in.spellings.value(coin.function(), (any, at) -> toss.get());
        });
        UnaryOperator<Term> restated = module.helpers.restoring(in, messages);
        round.operators().stream()
                .filter(it -> !module.spellings.has(it.function()))
                .forEach(it -> spell(it, in, restated));
        return new Receiver(own, mail, restated);
    }

    private Supplier<String> spellMessages(Expressions in, Supplier<String> received) {
        if (round.arrival().isPresent()) {
            Supplier<String> arrived = in.locals.choice(
                    () -> "msg",
                    () -> Blocks.call(
                            "Arrivals",
                            List.of(
                                    "HO",
                                    received.get(),
                                    isPersonal ? "LAMBDA q : " + messageOf("q") : message,
                                    possible)));
            in.spellings.layout(
                    round.arrival().get().layout(),
                    Tense.NOW,
                    2,
                    (any, at) -> cat(arrived.get(), "[", in.show(at.get(1)), "]"));
            return arrived;
        }
        Var sender = Var.fresh("q", Sort.PID);
        Supplier<String> sent = in.locals.definition(() -> "msg", List.of(sender), () -> messageOf(in.show(sender)));
        in.spellings.layout(
                messages.layout(), Tense.NOW, 1, (any, at) -> cat(sent.get(), "(", in.show(at.get(0)), ")"));
        return sent;
    }

    private void spell(MailboxOperator operator, Expressions in, UnaryOperator<Term> restated) {
        List<Var> further = operator.receivers().subList(1, operator.receivers().size());
        Supplier<String> wish = () -> in.locals.reserve(OperatorTexts.wish(operator));
        Supplier<String> text = () -> {
            if (OperatorTexts.isFree(operator) && !further.isEmpty()) {
                throw new Unexportable(
                        "each turn of a loop takes an element in the order of a hash table; use a sorted collection");
            }
            return OperatorTexts.of(
                    operator,
                    in,
                    term -> restated.apply(
                            Rewriting.substitute(term, operator.receivers().get(0), self)));
        };
        Supplier<String> own = OperatorTexts.isFree(operator)
                ? in.locals.choice(wish, text)
                : in.locals.definition(wish, further, text);
        in.spellings.value(
                operator.function(),
                (any, at) ->
                        Blocks.call(own.get(), at.stream().skip(1).map(in::show).toList()));
    }

    /** The next state. A condition on which all changes depend, or several of them, becomes one IF, as in the code. */
    private String updated(Expressions in, Map<String, Datum> fields, int tests) {
        Map<String, Datum> changed = changed(fields);
        if (changed.isEmpty()) {
            return "s";
        }
        List<Term> candidates = changed.entrySet().stream()
                .flatMap(field -> Formulas.firstTests(field.getValue()).filter(it -> !isOwnFlag(field.getKey(), it)))
                .toList();
        for (Term test : tests > 0 ? candidates : List.<Term>of()) {
            Map<String, Datum> yes = mapped(changed, it -> Formulas.given(it, test));
            Map<String, Datum> no = mapped(changed, it -> Formulas.given(it, Terms.not(test)));
            long depending = changed.keySet().stream()
                    .filter(it -> !Objects.equals(yes.get(it), no.get(it)))
                    .count();
            int ifYes = changed(yes).size();
            int ifNo = changed(no).size();
            if (depending > 1 || Math.min(ifYes, ifNo) == 0) {
                return ifYes >= ifNo
                        ? Blocks.branch(in.show(test), updated(in, yes, tests - 1), updated(in, no, tests - 1))
                        : Blocks.branch(
                                in.show(Terms.not(test)), updated(in, no, tests - 1), updated(in, yes, tests - 1));
            }
        }
        List<String> parts = new ArrayList<>();
        changed.forEach((field, value) -> {
            if (value instanceof Datum.Atom atom) {
                in.wishes.putIfAbsent(atom.term(), "new" + Names.capital(field));
            }
        });
        changed.forEach((field, value) -> parts.add(cat("!." + field + " = ", in.values.of(value))));
        return Blocks.list("[s EXCEPT ", parts, "]");
    }

    private boolean isOwnFlag(String field, Term test) {
        List<Term> old = Formulas.terms(Objects.requireNonNull(before.get(field)));
        return before.get(field) instanceof Datum.Atom && (old.contains(test) || old.contains(Terms.not(test)));
    }

    private Map<String, Datum> changed(Map<String, Datum> fields) {
        Map<String, Datum> changed = new LinkedHashMap<>(fields);
        before.forEach((field, old) ->
                changed.computeIfPresent(field, (any, value) -> ValueTexts.isAlike(old, value) ? null : value));
        return changed;
    }

    private static Map<String, Datum> mapped(Map<String, Datum> fields, UnaryOperator<Datum> change) {
        Map<String, Datum> mapped = new LinkedHashMap<>(fields);
        mapped.replaceAll((field, value) -> change.apply(value));
        return mapped;
    }
}
