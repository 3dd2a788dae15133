package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Round;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.purity.Purity;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Type;

/**
 * Reads the {@code enough} methods of rounds. It yields the conditions under which they do not throw and the logic
 * matches the code. The same reading shows that they have no side effects, and gives their values.
 */
final class Enough {
    private static final String NAME = "enough";
    private static final String DESCRIPTOR = Type.getMethodDescriptor(Type.BOOLEAN_TYPE, Type.getType(Mailbox.class));

    private final Machine machine;
    private final List<ClosingRule> rules = new ArrayList<>();

    Enough(Machine machine) {
        this.machine = machine;
    }

    /** The rules of the rounds read so far, except those with the default, which waits for all. */
    List<ClosingRule> rules() {
        return List.copyOf(rules);
    }

    /**
     * What must hold where a round is asked; absent for code that cannot be read, which is refused if it may change
     * something.
     *
     * @param index the place of the round
     * @param self the process, which is the variable
     * @param operators those of the round, to which those are added that are needed to say it
     */
    Optional<List<Definedness>> defined(
            int index,
            Object round,
            Val.Process self,
            Var p,
            Target.Received received,
            List<MailboxOperator> operators) {
        Class<?> type = round.getClass();
        Class<?> process = machine.model.part(self.view()).type();
        ClassFiles.Code code = machine.files.code(type, NAME, DESCRIPTOR);
        if (code.owner() == Round.class) {
            return Optional.of(List.of());
        }
        String what = "enough() of round " + type.getSimpleName();
        Target target = new Target(Target.Kind.OUTPUT, Optional.of(p), null, received);
        target.operators.addAll(operators);
        List<Val> arguments = List.of(machine.constants.of(round), Val.Mailbox.RECEIVED);
        Optional<Val> value = machine.readOnly(target, code, arguments, machine.model.symbolic(self));
        if (value.isEmpty()) {
            new Purity(machine.files, machine.refusals, machine.model::isVariable, process, type, what).require(code);
            return Optional.empty();
        }
        if (target.defined.stream().anyMatch(Enough::mentionsOperator)) {
            operators.addAll(target.operators.subList(operators.size(), target.operators.size()));
        }
        rules.add(rule(
                index,
                code,
                Numbers.term(value.get()),
                target.operators.subList(operators.size(), target.operators.size())));
        return Optional.of(target.defined);
    }

    private static ClosingRule rule(int index, ClassFiles.Code code, Term value, List<MailboxOperator> more) {
        boolean isOurs = code.owner().getPackageName().equals(Round.class.getPackageName());
        Optional<CodePlace> where =
                isOurs ? Optional.empty() : Optional.of(code.start().place());
        return new ClosingRule(index, code.owner().getSimpleName(), where, value, more);
    }

    private static boolean mentionsOperator(Definedness each) {
        return Rewriting.functions(each.condition()).stream()
                .map(Function::role)
                .anyMatch(role -> role == Role.OPERATOR);
    }
}
