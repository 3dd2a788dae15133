package dev.earshot.verifier.inference.clauses;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
            Map.entry("\\.get(AsInt|AsLong)?\\(\\)|(?<=\\b[pqr])\\.id\\(\\)|\\(\\)|(?<![.\\w])g\\.|\\(long\\) |\"", ""),
            Map.entry("!((?:initial )?[\\w.]+)\\.equals\\(([^()]*)\\)", "$1 != $2"),
            Map.entry("\\.equals\\(([^()]*)\\)", " = $1"),
            Map.entry("\\.compareTo\\(([^()]*)\\) (\\S+) 0", " $2 $1"),
            Map.entry("(?<![.\\w])(?![pqr]\\.)(?:\\w+\\.)+(?=[A-Z])", ""),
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
            "r", Pattern.compile("\\br\\.id\\("));

    private static final Pattern STRING = Pattern.compile("\"([^\"]*)\"");

    private ClauseNamer() {}

    /** The name is the clause's Java where the shorter notation could be read as another claim. */
    public static String of(Term clause, StateAccessPaths parts) {
        return JavaClaimPrinter.of(clause, parts, List.of())
                .filter(java -> isAmbiguous(java, parts))
                .orElseGet(() -> shortened(clause, parts));
    }

    private static boolean isAmbiguous(String java, StateAccessPaths parts) {
        return parts.mimicsOptional(java)
                || WORDS.entrySet().stream()
                        .anyMatch(word -> parts.isVisible(word.getKey())
                                && word.getValue().matcher(java).find())
                || STRING.matcher(java)
                        .results()
                        .map(it -> it.group(1))
                        .anyMatch(it -> !it.matches("\\w+") || it.equals("null") || parts.isVisible(it));
    }

    private static String shortened(Term clause, StateAccessPaths parts) {
        List<Term> cases = new ArrayList<>(clause.operands(Operator.OR));
        List<Var> scope = new ArrayList<>();
        if (cases.get(cases.size() - 1) instanceof Bind all
                && all.is(Binder.FOR_ALL)
                && all.variables().stream().allMatch(it -> it.sort() == Sort.PID)) {
            cases.set(cases.size() - 1, all.body());
            scope.addAll(all.variables());
        }
        Term body = Terms.or(cases);
        List<Term> disjuncts = new ArrayList<>(body.operands(Operator.OR));
        // where a part is set, so is the record that holds it
        List<Term> guards = parts.guard(body).operands(Operator.AND);
        guards.stream()
                .filter(guard -> body.operands(Operator.OR).contains(Terms.not(guard)))
                .forEach(guard ->
                        parts.guard(guard).operands(Operator.AND).forEach(outer -> disjuncts.remove(Terms.not(outer))));
        Term conclusion = disjuncts.stream()
                .reduce((one, other) -> rank(one) > rank(other) ? one : other)
                .orElse(body);
        disjuncts.remove(conclusion);
        StringJoiner name = new StringJoiner(" and ", "if ", ", ").setEmptyValue("");
        disjuncts.forEach(each -> name.add(premise(Terms.not(each), parts, scope)));
        String whole = name + conclusion(conclusion, parts, scope);
        return scope.size() < 2 && quantified(conclusion).isEmpty() ? whole.replaceAll("(?<![.\\w])p\\.", "") : whole;
    }

    private static String premise(Term premise, StateAccessPaths parts, List<Var> scope) {
        String text = text(premise, parts, scope);
        return premise instanceof Apply apply && (apply.is(Operator.OR) || apply.is(Operator.ITE))
                ? "(" + text + ")"
                : text;
    }

    /** Solves a threshold for its count: {@code n < 2 * count + f} gives "more than (n - f)/2". */
    private static Optional<String> amount(Term threshold, Bind count, StateAccessPaths parts, List<Var> scope) {
        if (!(threshold instanceof Apply order && (order.is(Operator.LT) || order.is(Operator.LE)))) {
            return Optional.empty();
        }
        IntFunction<Term> lacking = k -> Rewriting.rewrite(
                Terms.sub(order.argument(0), order.argument(1)), it -> it.equals(count) ? Terms.integer(k) : it);
        if (!(Terms.sub(lacking.apply(0), lacking.apply(1)) instanceof Literal factor && factor.value() > 0)) {
            return Optional.empty();
        }
        Term rest = Terms.add(Terms.sub(order.argument(0), order.argument(1)), Terms.mul(factor, count));
        if (Rewriting.contains(rest, count::equals)) {
            // not linear in the count
            return Optional.empty();
        }
        String bound = text(lacking.apply(0), parts, scope).replaceAll("(?<![.\\w])p\\.", "");
        boolean isSum = lacking.apply(0) instanceof Apply sum && sum.is(Operator.ADD);
        return Optional.of((order.is(Operator.LT) ? "more than " : "at least ")
                + (factor.value() == 1 ? bound : (isSum ? "(" + bound + ")" : bound) + "/" + factor.value())
                        .replaceAll("(?<=\\d) \\* ", ""));
    }

    private static int rank(Term disjunct) {
        if (quantified(disjunct).isPresent()) {
            return 3;
        }
        return disjunct instanceof Apply apply && apply.is(Operator.NOT)
                ? 0
                : disjunct instanceof Apply apply && (apply.is(Operator.LE) || apply.is(Operator.LT)) ? 1 : 2;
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

    private static String conclusion(Term conclusion, StateAccessPaths parts, List<Var> scope) {
        return quantified(conclusion)
                .filter(bind -> bind.is(Binder.COUNT) || bind.equals(conclusion))
                .flatMap(bind -> {
                    List<Var> inner = Stream.concat(scope.stream(), bind.variables().stream())
                            .toList();
                    List<Term> guards = parts.guard(bind.body()).operands(Operator.AND);
                    String member = text(
                                    Terms.and(bind.body().operands(Operator.AND).stream()
                                            .filter(it -> !guards.contains(it))
                                            .toList()),
                                    parts,
                                    inner)
                            .replaceAll("(?<![.\\w])" + (char) ('p' + scope.size()) + "\\.", "");
                    return bind.is(Binder.COUNT)
                            ? amount(conclusion, bind, parts, scope).map(it -> it + " have " + member)
                            : Optional.of((bind.is(Binder.EXISTS) ? "some process has " : "all have ") + member);
                })
                .orElseGet(() -> text(conclusion, parts, scope));
    }

    private static String text(Term term, StateAccessPaths parts, List<Var> scope) {
        String text = JavaClaimPrinter.of(term, parts, scope.isEmpty() ? List.of(ClauseGrammar.P) : scope)
                .orElseGet(term::toString);
        for (Map.Entry<String, String> rule : SHORTER) {
            text = text.replaceAll(rule.getKey(), rule.getValue());
        }
        return text;
    }
}
