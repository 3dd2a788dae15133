package dev.earshot.verifier.random.typed;

import dev.earshot.verifier.random.typed.ProtocolSkeleton.Base;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A random round, and what is known to be true of it. */
final class RoundSource {
    private final ProtocolSkeleton skeleton;
    private final GeneratorChoices dice;
    private final ExpressionScope state;
    private final JavaType message;

    final String name;

    /** The field that the round computes from the state alone, and no other statement of it writes. */
    final VariableAccess computed;

    /** What that field becomes. */
    final String computation;

    /** The field that the round only sets to messages, if it has one. */
    final Optional<VariableAccess> received;

    /** What a process sends, if it sends. */
    final String sent;

    /** The fields that the round leaves alone. */
    final List<VariableAccess> untouched;

    private final List<VariableAccess> written = new ArrayList<>();
    private final String text;

    RoundSource(ProtocolSkeleton skeleton, String name, TypeGenerator types) {
        this.skeleton = skeleton;
        this.name = name;
        this.dice = skeleton.dice();
        this.state = skeleton.state();
        List<VariableAccess> free = new ArrayList<>(skeleton.fields());
        this.computed = free.remove(dice.below(free.size()));
        this.computation = state.value(computed.type());
        this.received = Optional.of(dice.among(free))
                .filter(field -> dice.chance(0.6)
                        && !(skeleton.isAltered() && field.type().holdsMap()));
        received.ifPresent(free::remove);
        this.message = received.map(VariableAccess::type)
                .orElseGet(() ->
                        types.draw(1, skeleton.isAltered() ? TypeGenerator.Use.WITHOUT_MAPS : TypeGenerator.Use.STATE));
        this.sent = state.value(message);
        free.stream().filter(field -> dice.chance(0.85)).forEach(written::add);
        free.removeAll(written);
        this.untouched = free;
        this.text = "final class " + name + " extends Round<" + message.name() + "> {\n"
                + "  public void send(Outbox<" + message.name() + "> outbox) { " + send() + " }\n"
                + "  public void update(Mailbox<" + message.name() + "> inbox) {\n" + update() + "  }\n"
                + (dice.chance(0.15)
                        ? "  public boolean enough(Mailbox<" + message.name() + "> inbox) { return " + heard() + "; }\n"
                        : "")
                + "}\n";
    }

    String text() {
        return text;
    }

    private String send() {
        return dice.oneOf(
                () -> "outbox.broadcast(" + sent + ");",
                () -> "outbox.broadcast(" + sent + ");",
                () -> "if (" + state.condition() + ") { outbox.broadcast(" + sent + "); }",
                () -> "outbox.send(" + state.value(ScalarTypes.PID) + ", " + sent + ");",
                () -> "outbox.sendEach(receiver -> " + sent + ");");
    }

    private String update() {
        List<String> statements = new ArrayList<>(List.of(computed.code() + " = " + computation + ";"));
        received.ifPresent(field -> statements.add(receiving(taken -> field.code() + " = " + taken.code() + ";")));
        written.forEach(field -> statements.add(statement(field)));
        if (skeleton.base() != Base.PLAIN) {
            statements.add(receiving(taken -> "if (" + dice.word("!decided()", "!decided()", "inbox.isComplete()")
                    + ") { decide(" + state.with(taken).value(skeleton.output()) + "); }"));
        }
        return "    " + String.join("\n    ", statements) + "\n";
    }

    private String statement(VariableAccess field) {
        JavaType type = field.type();
        String assigned = field.code() + " = ";
        if (!field.guard().isEmpty() && dice.chance(0.2)) {
            return "if (" + heard() + ") { " + assigned + "null; }";
        }
        return dice.oneOf(
                () -> "if (" + heard() + ") { " + assigned + summarised().value(type) + "; }",
                () -> "if (" + (dice.chance(0.5) ? "coin()" : state.condition()) + ") { " + assigned
                        + summarised().value(type) + "; }",
                () -> receiving(taken -> assigned + state.with(taken).value(type) + ";"),
                () -> assigned + summarised().value(type) + ";");
    }

    /** The state, and what the mailbox says as a whole. */
    private ExpressionScope summarised() {
        ExpressionScope scope = state.with(new VariableAccess("inbox.size()", ScalarTypes.INT))
                .with(new VariableAccess("inbox.senders()", ScalarTypes.SET));
        VariableAccess each = new VariableAccess(dice.fresh("m"), message);
        for (VariableAccess key : state.over(List.of(each)).accesses()) {
            if (key.type().isOrdered() && key.guard().isEmpty()) {
                String function = each.code() + " -> " + key.code() + ")";
                String call = key.equals(each)
                        ? dice.word("min()", "max()", "smallestMostOften()", "smallest(1)")
                        : "<" + key.type().name() + ">" + dice.word("min(", "max(", "smallest(1, ") + function;
                return scope.with(new VariableAccess("inbox." + call, key.type(), "!inbox.isEmpty()"));
            }
        }
        return scope;
    }

    /** A condition on the mailbox. */
    private String heard() {
        VariableAccess each = new VariableAccess(dice.fresh("m"), message);
        String condition = each.code() + " -> " + state.test(each) + ")";
        return dice.oneOf(
                () -> dice.word("inbox.isMajority()", "!inbox.isEmpty()", "inbox.isComplete()"),
                () -> "inbox.size() > " + state.value(ScalarTypes.INT),
                () -> "inbox." + dice.word("exists(", "forAll(") + condition,
                () -> "2 * inbox.count(" + condition + " > n()",
                () -> "inbox.where(" + condition + ".has(" + state.process() + ")",
                () -> "inbox.countOf(" + state.value(message) + ") > 1");
    }

    /** A statement that takes one message, if there is one. */
    private String receiving(Function<VariableAccess, String> body) {
        VariableAccess each = new VariableAccess(dice.fresh("m"), message);
        String sender = skeleton.base() == Base.COORDINATED ? "coord()" : state.process();
        String condition = each.code() + " -> " + state.test(each) + ")";
        List<String> way = dice.oneOf(
                () -> List.of("inbox.has(" + sender + ")", "inbox.from(" + sender + ")"),
                () -> List.of("inbox.has(" + sender + ")", "inbox.from(" + sender + ")"),
                () -> List.of("inbox.isMajority()", "inbox.any()"),
                () -> List.of("inbox.exists(" + condition, "inbox.any(" + condition),
                () -> List.of(
                        "!inbox.isEmpty()",
                        "inbox.maxBy(" + each.code() + " -> "
                                + state.over(List.of(each)).value(ScalarTypes.INT) + ")"));
        VariableAccess taken = new VariableAccess(dice.fresh("m"), message);
        return "if (" + (state.dares() ? state.condition() : way.get(0)) + ") { " + message.name() + " " + taken.code()
                + " = " + way.get(1) + "; " + body.apply(taken) + " }";
    }
}
