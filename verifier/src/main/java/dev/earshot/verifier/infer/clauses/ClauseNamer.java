package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.WholeTests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Names a clause by all that it says, as in "if p.ready, more than n/2 have ts > phase". */
public final class ClauseNamer {
    /** From Java to the notation of a paper, in this order. */
    private static final List<Map.Entry<String, String>> SHORTER = List.of(
            Map.entry("g\\.count\\((\\w) -> !g\\.alive\\(\\1\\)\\)", "faults"),
            Map.entry("init\\.at\\((\\w)\\)", "initial $1"),
            Map.entry("p\\.rotating\\(g\\.phase\\(\\)\\)", "the coordinator"),
            Map.entry("g\\.alive\\((\\w)\\)", "$1.alive"),
            Map.entry("\\.isPresent\\(\\)| != null", " is set"),
            Map.entry("\\.isEmpty\\(\\)| == null", " is not set"),
            Map.entry(
                    "\\.get(AsInt|AsLong)?\\(\\)|(?<=\\b[pqrsk])\\.id\\(\\)|\\(\\)|(?<![.\\w])g\\.|\\(long\\) |\"", ""),
            Map.entry("\\.get\\(([^()]+)\\)", "[$1]"),
            Map.entry("!((?:initial )?[\\w.\\[\\]]+)\\.equals\\(([^()]*)\\)", "$1 != $2"),
            Map.entry("\\.equals\\(([^()]*)\\)", " = $1"),
            Map.entry("\\.compareTo\\(([^()]*)\\) (\\S+) 0", " $2 $1"),
            Map.entry("(?<![.\\w])(?![pqrsk]\\.)(?:\\w+\\.)+(?=[A-Z])", ""),
            Map.entry("==", "="),
            Map.entry("&&", "and"),
            Map.entry("\\|\\|", "or"),
            Map.entry("!(?!=)", "not "));

    /** The words of the notation, each with the Java that would read as that word if a field had its name. */
    private static final Map<String, Pattern> WORDS = Map.of(
            "n", Pattern.compile("\\.n\\b"),
            "phase", Pattern.compile("\\.phase\\b"),
            "alive", Pattern.compile("\\.alive\\b"),
            "position", Pattern.compile("\\.position\\b"),
            "faults", Pattern.compile("!g\\.alive\\("),
            "p", Pattern.compile("\\bp\\.id\\("),
            "q", Pattern.compile("\\bq\\.id\\("),
            "r", Pattern.compile("\\br\\.id\\("),
            "k", Pattern.compile("\\bk ->"));

    private static final Pattern STRING = Pattern.compile("\"([^\"]*)\"");

    private final StateAccessPaths parts;
    /** The quantifier of the clause, if the name leaves it out. */
    private final Optional<Bind> all;

    /** How many of p and q the clause speaks of. */
    private final int processes;

    private ClauseNamer(StateAccessPaths parts, Optional<Bind> all) {
        this.parts = parts;
        this.all = all;
        this.processes = (int) all.stream()
                .flatMap(it -> it.variables().stream())
                .filter(it -> it.sort() == Sort.PID && !it.name().matches("k\\d*"))
                .count();
    }

    /** The name is the clause's Java where the shorter notation could be read as another claim. */
    public static String of(Term clause, StateAccessPaths parts) {
        return JavaClaimPrinter.of(clause, parts, List.of())
                .filter(java -> isAmbiguous(java, parts))
                .orElseGet(() -> shortened(clause, parts));
    }

    private static boolean isAmbiguous(String java, StateAccessPaths parts) {
        return parts.mimicsOptional(java)
                || WORDS.entrySet().stream()
                        .anyMatch(word -> parts.access().hasField(word.getKey())
                                && word.getValue().matcher(java).find())
                || STRING.matcher(java)
                        .results()
                        .map(it -> it.group(1))
                        .anyMatch(it -> !it.matches("\\w+")
                                || it.equals("null")
                                || parts.access().hasField(it));
    }

    private static String shortened(Term clause, StateAccessPaths parts) {
        List<Term> cases = new ArrayList<>(clause.operands(Operator.OR));
        if (cases.get(cases.size() - 1) instanceof Bind all
                && all.is(Binder.FOR_ALL)
                && JavaClaimPrinter.within(all, List.of(), Literal.TRUE, parts).isPresent()) {
            cases.set(cases.size() - 1, all.body());
            return new ClauseNamer(parts, Optional.of(all)).implication(Terms.or(cases));
        }
        return new ClauseNamer(parts, Optional.empty()).implication(clause);
    }

    private String implication(Term body) {
        List<Term> disjuncts = new ArrayList<>(body.operands(Operator.OR));
        // where a part is set, so is the record that holds it
        List<Term> guards = parts.guard(body).operands(Operator.AND);
        guards.stream()
                .filter(guard -> body.operands(Operator.OR).contains(Terms.not(guard)))
                .forEach(guard ->
                        parts.guard(guard).operands(Operator.AND).forEach(outer -> disjuncts.remove(Terms.not(outer))));
        // an index is never negative
        guards.stream()
                .filter(guard -> guard instanceof Apply order
                        && order.is(Operator.LE)
                        && order.argument(0).equals(Terms.integer(0))
                        && order.argument(1) instanceof Var)
                .forEach(guard -> disjuncts.remove(Terms.not(guard)));
        List<Term> conclusions =
                disjuncts.stream().filter(it -> quantity(it).isPresent()).toList();
        if (conclusions.isEmpty()) {
            conclusions = List.of(disjuncts.stream()
                    .reduce((one, other) -> rank(one) > rank(other) ? one : other)
                    .orElse(body));
        }
        disjuncts.removeAll(conclusions);
        StringJoiner name = new StringJoiner(" and ", "if ", ", ").setEmptyValue("");
        disjuncts.forEach(each -> name.add(premise(Terms.not(each))));
        List<String> texts = conclusions.stream()
                .map(it -> quantity(it).orElseGet(() -> text(it, List.of())))
                .toList();
        String whole = name + (texts.size() == 1 ? texts.get(0) : "(" + String.join(") or (", texts) + ")");
        return processes < 2 && quantified(body).isEmpty() ? whole.replaceAll("(?<![.\\w])p\\.", "") : whole;
    }

    private String premise(Term premise) {
        Optional<String> counted = quantity(premise);
        String text = counted.orElseGet(() -> text(premise, List.of()));
        return counted.isPresent()
                        || (premise instanceof Apply apply && (apply.is(Operator.OR) || apply.is(Operator.ITE)))
                ? "(" + text + ")"
                : text;
    }

    /** Solves a threshold for its count: {@code n < 2 * count + f} gives "more than (n - f)/2". */
    private Optional<String> amount(Term threshold, Bind count) {
        if (!(threshold instanceof Apply order && (order.is(Operator.LT) || order.is(Operator.LE)))) {
            return Optional.empty();
        }
        IntFunction<Term> lacking = k -> Rewriting.rewrite(
                Terms.sub(order.argument(0), order.argument(1)), it -> it.equals(count) ? Terms.integer(k) : it);
        if (!(Terms.sub(lacking.apply(0), lacking.apply(1)) instanceof Literal factor && factor.value() > 0)) {
            return Optional.empty();
        }
        Term rest = Terms.add(Terms.sub(order.argument(0), order.argument(1)), Terms.mul(factor, count));
        if (quantified(rest).isPresent()) {
            // not linear in the count, or a sum of several
            return Optional.empty();
        }
        String bound = text(lacking.apply(0), List.of()).replaceAll("(?<![.\\w])p\\.", "");
        boolean isSum = lacking.apply(0) instanceof Apply sum && sum.is(Operator.ADD);
        return Optional.of((order.is(Operator.LT) ? "more than " : "at least ")
                + (factor.value() == 1 ? bound : (isSum ? "(" + bound + ")" : bound) + "/" + factor.value())
                        .replaceAll("(?<=\\d) \\* ", ""));
    }

    private int rank(Term disjunct) {
        if (quantified(disjunct).isPresent()) {
            return quantity(Terms.not(disjunct))
                            .filter(any -> !isNegation(disjunct))
                            .isPresent()
                    ? -1
                    : 3;
        }
        return isNegation(disjunct)
                ? 0
                : disjunct instanceof Apply apply && (apply.is(Operator.LE) || apply.is(Operator.LT)) ? 1 : 2;
    }

    private static boolean isNegation(Term term) {
        return term instanceof Apply apply && apply.is(Operator.NOT);
    }

    private static Optional<Bind> quantified(Term disjunct) {
        List<Bind> found = new ArrayList<>();
        Rewriting.visit(disjunct, part -> {
            if (part instanceof Bind bind && bind.variables().equals(List.of(CandidateClause.R))) {
                found.add(bind);
            }
        });
        return found.stream().findFirst();
    }

    /** The term in words, if it says that some, all or enough processes have something. */
    private Optional<String> quantity(Term term) {
        return quantified(term)
                .filter(bind -> bind.is(Binder.COUNT) || bind.equals(term))
                .flatMap(bind -> bind.is(Binder.COUNT)
                        ? amount(term, bind).map(it -> it + " have " + member(bind))
                        : Optional.of((bind.is(Binder.EXISTS) ? "some process has " : "all have ") + member(bind)))
                .or(() -> setOfQuorum(term)
                        .map(set -> Terms.count(CandidateClause.R, set.has(CandidateClause.R)))
                        .flatMap(ClauseNamer::quantified)
                        .map(count -> "a quorum has " + member(count)));
    }

    /** The set of which the term says nothing but that it is a quorum of a system with positions. */
    private static Optional<ProcessSet> setOfQuorum(Term term) {
        CanonicalForm canonical = new CanonicalForm();
        return WholeTests.ofGuard(term).entrySet().stream()
                .filter(it -> it.getValue().readsPositions()
                        && canonical.of(it.getValue().holds(it.getKey())).equals(canonical.of(term)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String member(Bind bind) {
        if (bind.body() instanceof Bind others
                && others.is(Binder.FOR_ALL)
                && others.variables().size() == 1
                && others.variable().sort() == Sort.PID) {
            return comparedWith(others, bind.variable());
        }
        Term member = withoutGuards(bind.body());
        String counted = text(bind.variable(), bind.variables());
        return text(member, bind.variables()).replaceAll("(?<![.\\w])" + Pattern.quote(counted) + "\\.", "");
    }

    /** The conjunction without the conjuncts which say that the parts that it reads are set. */
    private Term withoutGuards(Term conjunction) {
        // a quantifier over no entries says nothing of the parts that it reads
        List<Term> guards = parts.guard(Terms.and(conjunction.operands(Operator.AND).stream()
                        .filter(it -> !(Terms.not(it) instanceof Bind))
                        .toList()))
                .operands(Operator.AND);
        return Terms.and(conjunction.operands(Operator.AND).stream()
                .filter(it -> !guards.contains(it))
                .toList());
    }

    /** What a member has in relation to other processes, as in "s.ts < ts for each s with s.x != q.decision". */
    private String comparedWith(Bind others, Var member) {
        List<Var> scope = List.of(member, others.variable());
        List<Term> relations = new ArrayList<>();
        StringJoiner which = new StringJoiner(" and ", " with ", "").setEmptyValue("");
        for (Term disjunct : others.body().operands(Operator.OR)) {
            if (disjunct.free().contains(member)) {
                relations.add(withoutGuards(disjunct));
            } else {
                which.add(text(Terms.not(disjunct), scope));
            }
        }
        return (text(Terms.or(relations), scope) + " for each " + text(others.variable(), scope) + which)
                .replaceAll("(?<![.\\w])" + Pattern.quote(text(member, scope)) + "\\.", "");
    }

    private String text(Term term, List<Var> counted) {
        String text = all.map(clause -> JavaClaimPrinter.within(clause, counted, term, parts))
                .orElseGet(
                        () -> JavaClaimPrinter.of(term, parts, counted.isEmpty() ? List.of(ClauseGrammar.P) : counted))
                .orElseGet(term::toString);
        for (Map.Entry<String, String> rule : SHORTER) {
            text = text.replaceAll(rule.getKey(), rule.getValue());
        }
        return text;
    }
}
