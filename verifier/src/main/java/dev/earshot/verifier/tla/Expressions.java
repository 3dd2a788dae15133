package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Writes the terms of one definition, with the parentheses that TLA+ needs. */
final class Expressions {
    /** How tightly an expression binds, from the loosest on. */
    enum Level {
        LOOSE,
        JUNCTION,
        COMPARISON,
        SUM,
        PRODUCT,
        ATOM
    }

    /** An expression, and how tightly it binds. */
    private record Text(Level level, String text) {
        String as(Level wanted) {
            return level.compareTo(wanted) < 0 ? cat("(", text, ")") : text;
        }
    }

    /** A term that occurs twice gets a local name if its text is longer. */
    private static final int LONGEST_REPEATED = 36;

    final Spellings spellings;
    final Locals locals;
    final FiniteSets sets = new FiniteSets(this);
    final ValueTexts values = new ValueTexts(this);

    /** What to call a term if it gets a name. */
    final Map<Term, String> wishes = new HashMap<>();

    private final Set<Term> written = new HashSet<>();
    private final Set<Term> repeated;
    private final boolean isDraft;
    private final Map<Term, Supplier<String>> named = new HashMap<>();

    /** @param draft has written the same definition, and so knows the repeated terms; absent if this is the draft */
    Expressions(Spellings shared, Names names, Optional<Expressions> draft) {
        this.spellings = new Spellings(shared);
        this.locals = new Locals(names);
        this.isDraft = draft.isEmpty();
        this.repeated = draft.map(it -> it.repeated).orElseGet(HashSet::new);
    }

    String show(Term term) {
        return text(term).text();
    }

    /** The term as an operand of this level. */
    String show(Term term, Level wanted) {
        return text(term).as(wanted);
    }

    private Text text(Term term) {
        if (isDraft && written.contains(term)) {
            repeated.add(term);
            return new Text(Level.ATOM, "again");
        }
        if (!isDraft && repeated.contains(term) && term.free().stream().allMatch(locals::isParameter)) {
            String wish = wishes.getOrDefault(
                    term, term.sort() == Sort.BOOL ? "holds" : term instanceof Bind ? "count" : "value");
            Supplier<String> name = named.computeIfAbsent(
                    term,
                    it -> locals.definition(
                            () -> locals.reserve(wish),
                            List.of(),
                            () -> spelled(it).text()));
            return new Text(Level.ATOM, name.get());
        }
        Text text = spelled(term);
        if (text.text().length() > LONGEST_REPEATED && term.free().stream().allMatch(locals::isParameter)) {
            written.add(term);
        }
        return text;
    }

    private Text spelled(Term term) {
        if (term instanceof Var variable) {
            return new Text(Level.ATOM, locals.nameOf(variable));
        }
        if (term instanceof Literal literal) {
            return literal.sort() == Sort.BOOL
                    ? new Text(Level.ATOM, literal.equals(Literal.TRUE) ? "TRUE" : "FALSE")
                    : new Text(literal.value() < 0 ? Level.LOOSE : Level.ATOM, integer(literal.value()));
        }
        if (term instanceof Bind bind) {
            return bind.is(Binder.COUNT)
                    ? new Text(Level.ATOM, cat("Cardinality(", sets.those(bind.variable(), bind.body()), ")"))
                    : quantifier(bind.binder(), bind.variables(), bind.body());
        }
        Apply apply = (Apply) term;
        if (apply.symbol() instanceof Shape shape) {
            if (!(shape.sort() instanceof Sort.Enumeration sort)) {
                throw new Unexportable("a term has the sort " + shape.sort());
            }
            return new Text(Level.ATOM, Names.constant(sort.constants().get(shape.index())));
        }
        return apply.symbol() instanceof Operator operator ? operation(operator, apply) : applied(apply, true);
    }

    static String integer(long value) {
        if (value != (int) value) {
            throw new Unexportable("the number " + value + " is beyond the 32 bits that TLC has");
        }
        return value == Integer.MIN_VALUE ? (value + 1) + " - 1" : Long.toString(value);
    }

    private Text operation(Operator operator, Apply term) {
        Term first = term.argument(0);
        Term last = term.argument(term.arity() - 1);
        return switch (operator) {
            case NOT -> negation(first);
            case AND -> junction(true, term.arguments());
            case OR -> implication(term.arguments());
            case ITE -> new Text(Level.LOOSE, Blocks.branch(show(first), show(term.argument(1)), show(last)));
            case EQ -> isFixed(first) ? equation(last, "= ", first) : equation(first, "= ", last);
            case LT -> order(first, "", last);
            case LE -> order(first, "=", last);
            case ADD -> new Text(Level.SUM, sum(term.arguments()));
            case MUL ->
                first.equals(Terms.integer(-1))
                        ? new Text(Level.LOOSE, cat("-", show(last, Level.ATOM)))
                        : new Text(Level.PRODUCT, cat(show(first, Level.ATOM), " * ", show(last, Level.ATOM)));
            case DIV -> new Text(Level.ATOM, Blocks.call("Div", List.of(show(first), show(last))));
        };
    }

    private Text negation(Term operand) {
        if (operand instanceof Apply apply && apply.symbol() instanceof Function) {
            return applied(apply, false);
        }
        if (operand instanceof Bind bind) {
            Binder dual = bind.is(Binder.EXISTS) ? Binder.FOR_ALL : Binder.EXISTS;
            return quantifier(dual, bind.variables(), Terms.not(bind.body()));
        }
        return operand instanceof Apply apply && apply.is(Operator.EQ)
                ? equation(apply.argument(0), "# ", apply.argument(1))
                : new Text(Level.COMPARISON, cat("~", show(operand, Level.ATOM)));
    }

    private Text equation(Term left, String sign, Term right) {
        return comparison(show(left, Level.SUM), sign, show(right, Level.SUM));
    }

    private static Text comparison(String left, String sign, String right) {
        return new Text(Level.COMPARISON, Blocks.chain(List.of(left, cat(sign, right))));
    }

    /** A threshold stands on the right. */
    private Text order(Term less, String orEqual, Term more) {
        return isFixed(less) && !isFixed(more)
                ? comparison(ordinal(more, Level.SUM), ">" + orEqual + " ", ordinal(less, Level.SUM))
                : comparison(ordinal(less, Level.SUM), "<" + orEqual + " ", ordinal(more, Level.SUM));
    }

    private static boolean isFixed(Term term) {
        return !Rewriting.contains(term, Var.class::isInstance)
                && !Formulas.speaksOf(term, it -> it.role() != Role.PARAMETER || it.equals(Vocabulary.PHASE));
    }

    /** The term as an integer with the same order. */
    String ordinal(Term term, Level wanted) {
        return order(term.sort())
                .map(order -> Blocks.call("Ordinal", List.of(show(term), order)))
                .orElseGet(() -> show(term, wanted));
    }

    /** The values of a sort in their order, unless they are integers. */
    static Optional<String> order(Sort sort) {
        if (sort instanceof Sort.Enumeration enumeration) {
            return Optional.of(Blocks.list(
                    "<<", enumeration.constants().stream().map(Names::constant).toList(), ">>"));
        }
        return sort == Sort.BOOL ? Optional.of("<<FALSE, TRUE>>") : Optional.empty();
    }

    private String sum(List<Term> summands) {
        List<String> parts = new ArrayList<>();
        for (Term summand : summands.stream()
                .sorted(Comparator.comparing(Expressions::isNegative))
                .toList()) {
            if (parts.isEmpty()) {
                parts.add(show(summand, Level.SUM));
            } else {
                boolean isSubtracted = isNegative(summand);
                parts.add(cat(
                        isSubtracted ? "- " : "+ ",
                        show(isSubtracted ? Terms.mul(-1, summand) : summand, Level.PRODUCT)));
            }
        }
        return Blocks.chain(parts);
    }

    private static boolean isNegative(Term summand) {
        Term factor = summand instanceof Apply product && product.is(Operator.MUL) ? product.argument(0) : summand;
        return factor instanceof Literal literal && literal.value() < 0;
    }

    private Text junction(boolean isAnd, List<Term> parts) {
        List<Text> texts = parts.stream().map(this::text).toList();
        String line = texts.stream()
                .map(it -> it.as(Level.COMPARISON))
                .collect(Collectors.joining(isAnd ? " /\\ " : " \\/ "));
        if (Blocks.fits(line)) {
            return new Text(Level.JUNCTION, line);
        }
        List<String> items = texts.stream().map(Text::text).toList();
        return new Text(Level.LOOSE, isAnd ? Blocks.all(items) : Blocks.any(items));
    }

    /** The negated operands at the start become premises. */
    private Text implication(List<Term> parts) {
        int premises = (int) parts.stream()
                .limit(parts.size() - 1L)
                .takeWhile(it -> it instanceof Apply apply && apply.is(Operator.NOT))
                .count();
        if (premises == 0) {
            return junction(false, parts);
        }
        String given = show(Terms.and(Formulas.negated(parts.subList(0, premises))), Level.JUNCTION);
        return new Text(Level.LOOSE, implies(given, Terms.or(parts.subList(premises, parts.size()))));
    }

    /** That the premise, which needs no parentheses, implies the formula. */
    String implies(String premise, Term formula) {
        return Blocks.hang(cat(premise, " =>"), lastOperand(formula));
    }

    /** The formula where it may extend as far as it likes. Only an implication needs parentheses there. */
    String lastOperand(Term formula) {
        boolean isImplication = formula instanceof Apply or
                && or.is(Operator.OR)
                && or.argument(0) instanceof Apply not
                && not.is(Operator.NOT);
        return show(formula, isImplication ? Level.JUNCTION : Level.LOOSE);
    }

    private Text quantifier(Binder binder, List<Var> variables, Term body) {
        return locals.scope(variables, () -> quantified(binder == Binder.FOR_ALL, variables, body));
    }

    private Text quantified(boolean isAll, List<Var> variables, Term body) {
        List<Term> conditions = new ArrayList<>(Formulas.conjuncts(isAll ? Terms.not(body) : body));
        List<String> heads = new ArrayList<>();
        List<String> alike = new ArrayList<>();
        String last = "";
        for (Var variable : FiniteSets.inOrderOfBinding(variables)) {
            String range = sets.range(variable, conditions);
            if (conditions.isEmpty() && variables.size() == 1 && range.matches("\\w+")) {
                return comparison(range, isAll ? "= " : "# ", "{}");
            }
            if (range.equals(last) && range.matches("\\w+")) {
                heads.remove(heads.size() - 1);
            } else {
                alike.clear();
            }
            alike.add(locals.bind(variable));
            heads.add(cat(isAll ? "\\A " : "\\E ", String.join(", ", alike), " \\in ", range, " :"));
            last = range;
        }
        return new Text(
                Level.LOOSE,
                Blocks.hang(
                        Blocks.chain(heads),
                        show(isAll ? Terms.or(Formulas.negated(conditions)) : Terms.and(conditions))));
    }

    private Text applied(Apply term, boolean holds) {
        Spellings.Spelling spelling = spellings.of((Function) term.symbol());
        String place = spelling.place().at(this, term.arguments());
        return switch (spelling.form()) {
            case VALUE -> holds ? new Text(Level.ATOM, place) : new Text(Level.COMPARISON, cat("~", place));
            case IS_PRESENT -> comparison(place, holds ? "# " : "= ", "None");
            case IS_SET -> comparison(place, holds ? "# " : "= ", "Null");
            case CONTAINS ->
                comparison(
                        key(spelling.key(), term.arguments().subList(spelling.arity(), term.arity())),
                        holds ? "\\in " : "\\notin ",
                        place);
        };
    }

    /** The key that the first of these terms make up; without a layout it is the first alone. */
    String key(Optional<Layout> layout, List<Term> parts) {
        if (layout.isEmpty() || layout.get() instanceof Layout.Plain) {
            return show(parts.get(0), Level.SUM);
        }
        Iterator<Term> next = parts.iterator();
        return values.of(layout.get().read(List.of(), Tense.NOW).map(any -> next.next()));
    }
}
