package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import java.util.List;

/** A clause whose instances a refutation may use, with the facts from which it follows without quantifiers. */
public final class Scheme {
    /** Applies the kernel's rules for one scheme. */
    interface Rules {
        List<DerivedFact> apply(SchemeDeriver deriver);
    }

    private final Clause clause;
    private final Term subject;
    private final Rules rules;

    /** @param subject the term for which instances are made */
    Scheme(String origin, List<Var> variables, Term matrix, Term subject, Rules rules) {
        this.clause =
                new Clause(origin, variables, matrix, variables.isEmpty() ? List.of() : List.of(List.of(subject)));
        this.subject = subject;
        this.rules = rules;
    }

    /** The clause. Its pattern is not matched, since models choose the instances. */
    public Clause clause() {
        return clause;
    }

    /** The subject at these values of the variables. That of an overlap is the process in which the sets meet. */
    public Term subject(List<Term> values) {
        return Rewriting.substitute(subject, Instance.substitution(clause.variables(), values));
    }

    Rules rules() {
        return rules;
    }
}
