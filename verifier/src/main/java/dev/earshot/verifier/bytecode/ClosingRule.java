package dev.earshot.verifier.bytecode;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The {@code enough} of a round that overrides the default, as the code says it. One that cannot be read has no rule, and leaves no claim proved.
 *
 * @param round the place of the round
 * @param owner the simple name of the class that declares the method
 * @param where its first line; absent if it is one of Earshot's own
 * @param enough its value, over the process of the round's relation
 * @param operators the mailbox operators that it needs besides those of the relation
 * @hidden
 */
@Internal
@NullMarked
public record ClosingRule(
        int round, String owner, Optional<CodePlace> where, Term enough, List<MailboxOperator> operators) {
    /** Copies the list. */
    public ClosingRule {
        operators = List.copyOf(operators);
    }

    ClosingRule map(UnaryOperator<Term> change) {
        List<MailboxOperator> changed = operators.stream()
                .map(it -> new MailboxOperator(
                        it.kind(),
                        it.function(),
                        it.receivers(),
                        it.sender(),
                        change.apply(it.member()),
                        change.apply(it.key()),
                        change.apply(it.rank())))
                .toList();
        return new ClosingRule(round, owner, where, change.apply(enough), changed);
    }
}
