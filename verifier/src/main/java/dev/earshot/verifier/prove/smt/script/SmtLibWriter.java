package dev.earshot.verifier.prove.smt.script;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.Clause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes clauses as a script. Every assertion is one of the clauses or an instance of one.
 *
 * <p>A clause with variables is defined as a function, and an instance applies that function to its values. So the
 * solver that reads the script does the substitution, and no choice of values can assert what does not follow.
 */
public final class SmtLibWriter {
    private final SmtLibSignature signature = new SmtLibSignature();
    private final StringBuilder assertions = new StringBuilder();

    private SmtLibWriter() {}

    /**
     * The clauses without variables, and these instances of the others.
     *
     * @param title any text, for the header
     * @throws IllegalArgumentException if an instance is of another clause
     */
    public static Script ground(String title, List<Clause> clauses, Collection<ClauseInstance> instances) {
        Map<Clause, List<ClauseInstance>> byClause =
                instances.stream().collect(Collectors.groupingBy(ClauseInstance::clause));
        if (!Set.copyOf(clauses).containsAll(byClause.keySet())) {
            throw new IllegalArgumentException("an instance is of none of the clauses of " + title);
        }
        SmtLibWriter writer = new SmtLibWriter();
        for (int i = 0; i < clauses.size(); i++) {
            Clause clause = clauses.get(i);
            if (clause.variables().isEmpty()) {
                writer.assertClause(clause);
            } else if (byClause.containsKey(clause)) {
                writer.assertInstances("c_" + (i + 1), clause, byClause.remove(clause));
            }
        }
        return new Script(writer.text(title + "\nquantifiers: none", "ALL"), false);
    }

    /**
     * The clauses as they are, with their quantifiers and patterns.
     *
     * @param title any text, for the header
     * @param why why the quantifiers are kept, for the header
     */
    public static Script quantified(String title, List<Clause> clauses, String why) {
        SmtLibWriter writer = new SmtLibWriter();
        clauses.forEach(writer::assertClause);
        long kept =
                clauses.stream().filter(clause -> !clause.variables().isEmpty()).count();
        String quantifiers = kept == 0 ? "none" : "kept in " + kept + " of " + clauses.size() + " clauses, " + why;
        return new Script(writer.text(title + "\nquantifiers: " + quantifiers, "ALL"), kept > 0);
    }

    /** A formula without binders, whose variables are constants. */
    static String step(String title, Term formula) {
        SmtLibWriter writer = new SmtLibWriter();
        SmtLibTermPrinter printer = new SmtLibTermPrinter(writer.signature, List.copyOf(formula.free()));
        writer.assertions.append(printer.constants()).append("(assert " + printer.print(formula) + ")\n");
        return writer.text(title, "QF_UFLIA");
    }

    private void assertClause(Clause clause) {
        SmtLibTermPrinter printer = new SmtLibTermPrinter(signature, clause.variables());
        String formula = printer.print(clause.matrix());
        if (!clause.variables().isEmpty()) {
            String patterns = clause.patterns().stream()
                    .map(pattern -> " :pattern (" + terms(printer, pattern) + ")")
                    .collect(Collectors.joining());
            formula = "(forall " + printer.sortedVariables() + " (! " + formula + patterns + "))";
        }
        assertions.append(comment(clause.origin())).append("(assert " + formula + ")\n");
    }

    private void assertInstances(String name, Clause clause, List<ClauseInstance> instances) {
        SmtLibTermPrinter printer = new SmtLibTermPrinter(signature, clause.variables());
        assertions.append(comment(clause.origin()));
        assertions.append("(define-fun " + name + " " + printer.sortedVariables() + " Bool "
                + printer.print(clause.matrix()) + ")\n");
        SmtLibTermPrinter ground = new SmtLibTermPrinter(signature, List.of());
        for (ClauseInstance instance : instances) {
            assertions.append("(assert (" + name + " " + terms(ground, instance.values()) + "))\n");
        }
    }

    private static String terms(SmtLibTermPrinter printer, List<Term> terms) {
        return terms.stream().map(printer::print).collect(Collectors.joining(" "));
    }

    private String text(String header, String logic) {
        return comment(header) + "(set-logic " + logic + ")\n" + signature.declarations() + assertions
                + "(check-sat)\n";
    }

    /** The text as comment lines. Names of claims are any text, and a carriage return too would end a comment. */
    private static String comment(String text) {
        StringBuilder comment = new StringBuilder("; ");
        text.codePoints().forEach(c -> {
            if (c == '\n') {
                comment.append("\n; ");
            } else if (Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE) {
                comment.append(' ');
            } else {
                comment.appendCodePoint(c);
            }
        });
        return comment.append('\n').toString();
    }
}
