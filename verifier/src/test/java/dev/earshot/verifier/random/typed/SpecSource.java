package dev.earshot.verifier.random.typed;

import static dev.earshot.verifier.random.typed.ExpressionScope.about;

import dev.earshot.verifier.random.typed.ProtocolSkeleton.Base;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A random specification: premises of every kind, claims that say what the rounds do, and claims that say anything. */
final class SpecSource {
    /** Legal names of claims that look like what the verifier writes itself. */
    private static final List<String> ODD_NAMES =
            List.of("init", "round R", "claim \\\"x\\\"", "a: b", "there are processes", "n >= 1", "|ü;", "defined");

    private final ProtocolSkeleton skeleton;
    private final List<RoundSource> rounds;
    private final GeneratorChoices dice;
    private final ExpressionScope state;
    private final Set<String> oddNames = new HashSet<>();
    private final List<String> statements = new ArrayList<>();

    /** @param rounds those of a phase, in order */
    SpecSource(ProtocolSkeleton skeleton, List<RoundSource> rounds) {
        this.skeleton = skeleton;
        this.rounds = rounds;
        this.dice = skeleton.dice();
        this.state = skeleton.state();
        premises();
        invariants();
        steps();
        if (dice.chance(0.3)) {
            loss();
        }
        properties();
        if (dice.chance(0.2)) {
            termination();
        }
    }

    /** The body of {@code specify}. */
    String text() {
        return "    " + String.join("\n    ", statements) + "\n";
    }

    private String named(String kind) {
        boolean isOdd = oddNames.size() < ODD_NAMES.size() && dice.chance(0.04);
        return "\"" + (isOdd ? dice.unused(ODD_NAMES, oddNames) : dice.fresh(kind)) + "\"";
    }

    private void state(String kind, String claim, String restriction) {
        statements.add("spec." + kind + "(" + named(kind) + ", " + claim + ")" + restriction + ";");
    }

    private String only(String how, RoundSource round) {
        return "." + how + "(" + skeleton.name() + "." + round.name + ".class)";
    }

    private void premises() {
        for (String parameter : skeleton.parameters()) {
            String value = "one." + parameter;
            String bound = dice.word(value + " <= 1", value + " < one.n()", "2L * " + value + " < one.n()");
            state("constrain", "one -> 0 <= " + value + " && " + bound, "");
        }
        if (dice.chance(0.08)) {
            state("constrain", "one -> one.n() " + dice.word(">= 2", "% 2 == 0", "<= 3"), "");
        }
        if (dice.chance(0.12)) {
            state("given", "g -> g.forAll(one -> " + some(2, "one") + ")", "");
        }
        String faults = skeleton.parameters().isEmpty()
                ? "one -> 1"
                : "one -> one." + skeleton.parameters().get(0);
        if (skeleton.isAltered()) {
            statements.add("spec.assume(ValueFaults."
                    + dice.word("atMostAltered(", "atMostLiars(", "onlyFirstLie(", "synchronousByzantine(") + faults
                    + "));");
        } else if (dice.chance(0.12)) {
            statements.add("spec.assume(PerRound." + dice.word("majority()", "nonEmpty()") + ");");
            state("enforce", "(one, count) -> " + dice.word("2 * count > one.n()", "count > 0"), "");
        } else if (dice.chance(0.3)) {
            String where = dice.chance(0.3) ? only("in", dice.among(rounds)) : "";
            if (dice.chance(0.25)) {
                state("assume", hearing(), where);
            } else {
                statements.add("spec.assume(" + predicate(faults) + ")" + where + ";");
            }
        }
    }

    private String predicate(String faults) {
        return dice.word(
                "PerRound.majority()",
                "PerRound.nonEmpty()",
                "PerRound.uniform()",
                "PerRound.noSplit()",
                "PerRound.nonEmptyKernel()",
                "PerRound.complete()",
                "PerRound.allButAtMost(" + faults + ")",
                "PerRound.synchronousCrash(" + faults + ")",
                "PerRound.coordinatorHeardByAll(one -> one.rotating(one.phase()))",
                "Topology.ring()");
    }

    /** A condition on heard-of sets that depends on the state. */
    private String hearing() {
        return "g -> g.forAll(one -> " + some(1, "one") + " || "
                + dice.word("g.heard(one, one)", "g.heardCount(one) > 0") + ")";
    }

    /** A disjunction of so many conditions on a process. */
    private String some(int count, String process) {
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            conditions.add(about(process, state.condition()));
        }
        return "(" + String.join(" || ", conditions) + ")";
    }

    private static String same(VariableAccess field, String first, String second) {
        return "Objects.equals(" + about(first, field.code()) + ", " + about(second, field.code()) + ")";
    }

    /** Any claim about a state. */
    private String anything(String g) {
        VariableAccess field = dice.among(skeleton.fields());
        return dice.oneOf(
                () -> g + ".forAll(one -> " + some(2, "one") + ")",
                () -> g + ".exists(one -> " + some(2, "one") + ")",
                () -> g + ".none(one -> !" + some(2, "one") + " && " + g + ".alive(one))",
                () -> "2 * " + g + ".count(one -> " + some(2, "one") + ") >= " + g + ".n()",
                () -> g + ".forAll(one -> " + g + ".forAll(two -> " + same(field, "one", "two") + " || "
                        + some(1, "two") + "))");
    }

    /** All other claims rest on the invariants, so most of these are true. */
    private void invariants() {
        for (VariableAccess field : skeleton.fields()) {
            if (!field.guard().isEmpty() && dice.chance(0.1)) {
                state("invariant", "g -> g.forAll(one -> " + about("one", field.guard()) + ")", "");
            }
            if (rounds.stream().allMatch(round -> round.untouched.contains(field))) {
                state("invariant", "(start, g) -> g.forAll(one -> " + same(field, "one", "start.at(one)") + ")", "");
            }
        }
        if (dice.chance(0.3)) {
            RoundSource round = dice.among(rounds);
            // the state before round 0 counts as one after the last round
            state("invariant", "g -> g.round() == 0 || " + isSet(round), only("after", round));
        }
        if (dice.chance(0.15)) {
            state("invariant", "g -> " + anything("g"), dice.chance(0.3) ? only("after", dice.among(rounds)) : "");
        }
    }

    /** That the field which the round computes has a value. */
    private static String isSet(RoundSource round) {
        return "g.forAll(one -> Objects.nonNull(" + about("one", round.computed.code()) + "))";
    }

    private void steps() {
        RoundSource round = dice.among(rounds);
        String each = "(g, after) -> g.forAll(one -> ";
        String where = dice.chance(0.9) ? only("in", round) : "";
        if (dice.chance(0.6)) {
            state(
                    "step",
                    each + "Objects.equals(" + about("after.at(one)", round.computed.code()) + ", "
                            + about("one", round.computation) + "))",
                    where);
        }
        round.received
                .filter(any -> dice.chance(0.6))
                .ifPresent(field -> state(
                        "step",
                        each + same(field, "one", "after.at(one)")
                                + " || g.exists(two -> g.heard(one, two) && Objects.equals("
                                + about("after.at(one)", field.code()) + ", " + about("two", round.sent) + ")))",
                        where));
        if (dice.chance(0.4)) {
            state(
                    "step",
                    each + same(dice.among(skeleton.fields()), "one", "after.at(one)") + " || "
                            + some(1, dice.word("one", "after.at(one)")) + ")",
                    "");
        }
    }

    /** True where no message is lost, and seldom otherwise. */
    private void loss() {
        state(
                "step",
                "(g, after) -> g.forAll(one -> g.heardCount(one) == g.n() || "
                        + same(dice.among(rounds).computed, "one", "after.at(one)") + ")",
                "");
    }

    private void properties() {
        if (dice.chance(0.6)) {
            state("property", "g -> " + anything("g"), "");
        }
        VariableAccess field = dice.among(skeleton.fields());
        String term = "one -> " + about("one", field.code());
        if (dice.chance(0.25) && field.guard().isEmpty()) {
            state(
                    "property",
                    dice.oneOf(
                            () -> "(start, g) -> g.forAll(one -> start.exists(two -> " + same(field, "one", "two")
                                    + "))",
                            () -> "g -> g.existsValue(" + term + ", it -> g.exists(two -> Objects.equals(it, "
                                    + about("two", field.code()) + ")))",
                            () -> "g -> g.distinct(" + term + ") <= " + dice.word("1", "2")),
                    "");
        }
        if (dice.chance(0.15)) {
            state("reachable", "g -> g.exists(one -> " + some(2, "one") + ")", "");
        }
        if (dice.chance(0.25)) {
            boolean isStep = dice.chance(0.5);
            state(isStep ? "step" : "property", isStep ? "Consensus.irrevocability()" : "Consensus.agreement()", "");
        }
        if (skeleton.base() != Base.PLAIN && state.dares()) {
            state(
                    "step",
                    "(g, after) -> g.forAll(one -> " + some(1, "one")
                            + " || after.at(one).decision().equals(one.decision()))",
                    "");
        }
    }

    private void termination() {
        StringBuilder chain = new StringBuilder("spec.termination(" + named("termination") + ")");
        if (dice.chance(0.4)) {
            chain.append(".from(" + named("from") + ", g -> " + anything("g") + ")");
        }
        for (RoundSource round : rounds) {
            chain.append(dice.oneOf(
                    () -> "",
                    () -> ".when(PerRound.complete())",
                    () -> ".when(" + predicate("one -> 1") + ")",
                    () -> ".when(" + named("when") + ", " + hearing() + ")"));
            String goal = dice.oneOf(
                    () -> "g -> " + isSet(round), () -> "g -> " + anything("g"), () -> "Consensus.allDecided()");
            chain.append(".then(" + named("then") + ", " + goal + ")");
        }
        statements.add(chain + ";");
    }
}
