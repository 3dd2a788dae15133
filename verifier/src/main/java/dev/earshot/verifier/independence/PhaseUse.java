package dev.earshot.verifier.independence;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.MailboxOperator;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.walk.Choices;
import dev.earshot.verifier.formula.walk.TermMemo;
import dev.earshot.verifier.transition.Definedness;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out what a relation and claims use the number of the phase for.
 *
 * <p>Let φ be the phase. An explored state of a phase φ after the first represents states of other phases whose clocks
 * have the same order. Clock values from 1 to φ change, while 0 and φ + 1 keep their roles. So a comparison between any
 * two of the clocks, 0 and φ + 1 has the same result in all these states. The same holds for {@code clock <= φ}, but
 * not for {@code clock = φ}.
 */
final class PhaseUse {
    /** What an integer term denotes. */
    private enum Kind {
        /** A number that has nothing to do with phases. */
        PLAIN,
        /** The literal 0, which both kinds of numbers can be. */
        ZERO,
        /** The literal 1, which may be compared with a clock to see whether that is 0. */
        ONE,
        /** A clock, or the number of the next phase, or 0. */
        CLOCK,
        /** The number of the phase. */
        PHASE,
        /** The number of the next phase. */
        NEXT_PHASE
    }

    /** Thrown where a number of a phase is used for something else. */
    private static final class Other extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Other() {
            super(null, null, false, false);
        }
    }

    private final TransitionSystem system;
    private final List<StatedClaim> claims = new ArrayList<>();
    /** The functions that hold numbers of phases: fields at each moment, and results of mailbox operators. */
    private final Set<Function> clocks = new HashSet<>();
    /** The fields among them, as at the start of a round. */
    private final Set<Function> clockFields = new HashSet<>();

    /** Like {@link #checked}, valid until another clock is found. */
    private final TermMemo<Kind> kinds = new TermMemo<>();

    private final Set<Term> checked = new HashSet<>();

    private boolean usesPhase;
    private Phases.Numbering coordinators;

    /** @param coordinators how code outside the relation asks for them */
    PhaseUse(TransitionSystem system, Set<String> names, Phases.Numbering coordinators) {
        this.coordinators = coordinators;
        this.system = system;
        system.claims().stream().filter(claim -> names.contains(claim.name())).forEach(claims::add);
        system.assumptions().stream()
                .filter(claim -> names.contains(claim.name()))
                .forEach(claims::add);
        for (GoodRounds good : system.terminations()) {
            if (names.contains(good.name())) {
                good.start().ifPresent(claims::add);
                good.links().forEach(link -> {
                    claims.addAll(link.conditions());
                    claims.add(link.reached());
                });
            }
        }
    }

    Phases phases() {
        try {
            while (findClocks()) {
                // each one may make others
            }
            check();
        } catch (Other e) {
            return Phases.NOT_SEEN;
        }
        if (coordinators == Phases.Numbering.ANY) {
            return Phases.NOT_SEEN;
        }
        return usesPhase || !clockFields.isEmpty()
                ? new Phases(Phases.Kind.CLOCKS, fields(), coordinators)
                : new Phases(Phases.Kind.NOTHING, List.of(), coordinators);
    }

    /** The indices of the fields, each of which is one number. */
    private List<Integer> fields() {
        List<Integer> fields = new ArrayList<>();
        int found = 0;
        for (int f = 0; f < system.variables().size(); f++) {
            if (system.variables().get(f).layout() instanceof Layout.Plain plain
                    && plain.type() == int.class
                    && clockFields.contains(plain.function())) {
                fields.add(f);
                found++;
            }
        }
        if (found < clockFields.size()) {
            throw new AssertionError("clocks that are no fields: " + clockFields);
        }
        return fields;
    }

    /** Whether one more function is seen to hold numbers of phases. */
    private boolean findClocks() {
        int before = clocks.size();
        for (RoundRelation round : system.rounds()) {
            for (MailboxOperator operator : round.operators()) {
                boolean isNumber = operator.function().result() == Sort.INT;
                if (isNumber && isOfPhases(operator.key())) {
                    addClock(operator.function());
                }
            }
            for (Layout.Update update : round.updates()) {
                if (update.function().result() == Sort.INT && isOfPhases(update.value())) {
                    addField(update.function());
                }
            }
        }
        return clocks.size() > before;
    }

    private void addClock(Function function) {
        if (clocks.add(function)) {
            kinds.clear();
            checked.clear();
        }
    }

    private void addField(Function field) {
        boolean isPlain = system.variables().stream()
                .anyMatch(variable -> variable.layout() instanceof Layout.Plain plain
                        && plain.type() == int.class
                        && plain.function() == field);
        if (!isPlain) {
            throw new Other();
        }
        clockFields.add(field);
        for (Tense moment : Tense.values()) {
            addClock(moment.of(field));
        }
    }

    /** Whether some number that the term may be is that of a phase. */
    private boolean isOfPhases(Term term) {
        return Choices.outcomes(term).stream().anyMatch(outcome -> !isPlain(kind(outcome)));
    }

    private void check() {
        for (Layout.Update update : system.initial().updates()) {
            value(update);
        }
        system.initial().coins().forEach(coin -> truth(coin.when()));
        defined(system.initial().defined());
        for (RoundRelation round : system.rounds()) {
            truth(round.sends());
            round.message().map(term -> {
                message(term);
                return term;
            });
            round.updates().forEach(this::value);
            round.coins().forEach(coin -> truth(coin.when()));
            round.branches().forEach(branch -> truth(branch.taken()));
            defined(round.defined());
            defined(round.waiting().orElseThrow(Other::new));
            for (MailboxOperator operator : round.operators()) {
                truth(operator.member());
                plain(operator.rank());
                key(operator);
            }
        }
        for (StatedClaim claim : claims) {
            claim.at().forEach(at -> {
                truth(at.formula());
                defined(at.defined());
            });
        }
    }

    private void defined(List<Definedness> conditions) {
        conditions.forEach(each -> truth(each.condition()));
    }

    /** What is in a message is a clock wherever it is one; what it is compared with is seen where it is received. */
    private void message(Term term) {
        if (term.sort() == Sort.INT) {
            Kind kind = kind(term);
            if (kind == Kind.PHASE) {
                throw new Other();
            }
        } else {
            truth(term);
        }
    }

    private void key(MailboxOperator operator) {
        if (operator.key().sort() != Sort.INT) {
            truth(operator.key());
            return;
        }
        Kind kind = kind(operator.key());
        if (kind == Kind.PHASE || clocks.contains(operator.function()) && kind == Kind.PLAIN) {
            throw new Other();
        }
    }

    private void value(Layout.Update update) {
        if (update.function().result() != Sort.INT) {
            truth(update.value());
            return;
        }
        Kind kind = kind(update.value());
        boolean fits = clockFields.contains(update.function())
                ? kind == Kind.CLOCK || kind == Kind.NEXT_PHASE || kind == Kind.ZERO
                : kind == Kind.PLAIN || kind == Kind.ZERO || kind == Kind.ONE;
        if (!fits) {
            throw new Other();
        }
    }

    /** What an integer is; checks what is inside. */
    private Kind kind(Term term) {
        return kinds.of(term, this::classify);
    }

    private Kind classify(Term term) {
        if (term instanceof Literal literal) {
            return literal.value() == 0 ? Kind.ZERO : literal.value() == 1 ? Kind.ONE : Kind.PLAIN;
        }
        if (term instanceof Bind bind) {
            truth(bind.body());
            return Kind.PLAIN;
        }
        if (!(term instanceof Apply apply)) {
            return Kind.PLAIN;
        }
        if (apply.is(Vocabulary.PHASE)) {
            return Kind.PHASE;
        }
        if (apply.is(Operator.ITE)) {
            truth(apply.argument(0));
            return joined(kind(apply.argument(1)), kind(apply.argument(2)));
        }
        if (apply.is(Operator.ADD) && isNextPhase(apply)) {
            return Kind.NEXT_PHASE;
        }
        boolean isClock = apply.symbol() instanceof Function function && clocks.contains(function);
        for (Term argument : apply.arguments()) {
            plain(argument);
        }
        return isClock ? Kind.CLOCK : Kind.PLAIN;
    }

    private static boolean isNextPhase(Apply sum) {
        Term one = sum.argument(0);
        Term other = sum.argument(1);
        return sum.arguments().size() == 2 && (isPhase(one) && isOne(other) || isPhase(other) && isOne(one));
    }

    private static boolean isPhase(Term term) {
        return term instanceof Apply apply && apply.is(Vocabulary.PHASE);
    }

    private static boolean isOne(Term term) {
        return term instanceof Literal literal && literal.sort() == Sort.INT && literal.value() == 1;
    }

    private static boolean isPlain(Kind kind) {
        return kind == Kind.PLAIN || kind == Kind.ZERO || kind == Kind.ONE;
    }

    private static Kind joined(Kind one, Kind other) {
        if (one == other) {
            return one;
        }
        if (isPlain(one) && isPlain(other)) {
            return Kind.PLAIN;
        }
        boolean clocks = one != Kind.PHASE
                && one != Kind.PLAIN
                && one != Kind.ONE
                && other != Kind.PHASE
                && other != Kind.PLAIN
                && other != Kind.ONE;
        if (!clocks) {
            throw new Other();
        }
        return Kind.CLOCK;
    }

    /** Checks a part that must have nothing to do with phases as a number. */
    private void plain(Term term) {
        if (term.sort() == Sort.INT) {
            if (!isPlain(kind(term))) {
                throw new Other();
            }
        } else {
            truth(term);
        }
    }

    /** Checks a term that is no number. */
    private void truth(Term term) {
        if (!checked.add(term)) {
            return;
        }
        if (term instanceof Bind bind) {
            truth(bind.body());
        } else if (term instanceof Apply apply) {
            if (apply.is(Vocabulary.COORDINATOR)) {
                coordinator(apply.argument(0));
            } else if (apply.arguments().size() == 2
                    && apply.argument(0).sort() == Sort.INT
                    && (apply.is(Operator.EQ) || apply.is(Operator.LT) || apply.is(Operator.LE))) {
                compare(apply, kind(apply.argument(0)), kind(apply.argument(1)));
            } else {
                apply.arguments().forEach(this::plain);
            }
        }
    }

    private void coordinator(Term number) {
        Kind kind = kind(number);
        if (kind == Kind.CLOCK) {
            throw new Other();
        }
        coordinators = coordinators.and(isPlain(kind) ? Phases.Numbering.CONSTANT : Phases.Numbering.BY_PHASE);
    }

    private void compare(Apply comparison, Kind left, Kind right) {
        if (isPlain(left) && isPlain(right)) {
            return;
        }
        usesPhase = true;
        boolean isOfClocks = isClockLike(left) && isClockLike(right);
        boolean isWhetherOfNext = comparison.is(Operator.LE) && left == Kind.CLOCK && right == Kind.PHASE
                || comparison.is(Operator.LT) && left == Kind.PHASE && right == Kind.CLOCK;
        boolean isWhetherZero = comparison.is(Operator.LE) && left == Kind.ONE && right == Kind.CLOCK
                || comparison.is(Operator.LT) && left == Kind.CLOCK && right == Kind.ONE;
        // phase 0 stands for itself only
        boolean isWhetherFirst = left == Kind.PHASE && right == Kind.ZERO
                || left == Kind.ZERO && right == Kind.PHASE
                || comparison.is(Operator.LE) && left == Kind.ONE && right == Kind.PHASE
                || comparison.is(Operator.LT) && left == Kind.PHASE && right == Kind.ONE;
        if (!isOfClocks && !isWhetherOfNext && !isWhetherZero && !isWhetherFirst) {
            throw new Other();
        }
    }

    private static boolean isClockLike(Kind kind) {
        return kind == Kind.CLOCK || kind == Kind.NEXT_PHASE || kind == Kind.ZERO;
    }
}
