package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.List;

/** What a process inherits. */
final class ProcessMeanings {
    private ProcessMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> process = RoundProcess.class;
        addOfGroup(table, "n()", call -> Val.integer(Terms.n()));
        addOfGroup(table, "id()", call -> Val.of(self(call).pid(), Pid.class));
        table.add(process, "phase()", call -> Val.integer(phase(call, self(call).view())));
        table.add(process, "round()", call -> Val.integer(round(call, self(call).view())));
        addOfGroup(
                table,
                "rotating(int)",
                call -> Val.of(Terms.apply(Vocabulary.COORDINATOR, call.term(1, Sort.INT)), Pid.class));
        addOfGroup(table, "position()", call -> Val.integer(position(call)));
        addOfGroup(table, "inTurn(int)", call -> inTurn(call.term(1, Sort.INT)));
        addOfGroup(table, "left()", call -> inTurn(Terms.sub(position(call), Terms.integer(1))));
        addOfGroup(table, "right()", call -> inTurn(Terms.add(position(call), Terms.integer(1))));
        table.add(process, "coin()", ProcessMeanings::toss);
        table.add(Mailbox.class, "commonCoin()", ProcessMeanings::commonCoin);
        table.add(process, "recordValue(String, DoubleSupplier)", ProcessMeanings::refuseRecording);
        table.add(process, "recordEvent(String, BooleanSupplier)", ProcessMeanings::refuseRecording);
    }

    /** A call of the usual form is not in the code that is read. */
    private static Val refuseRecording(Call call) {
        throw call.refusal(
                "this call of " + call.name() + " computes its arguments, which may change the run; call it on"
                        + " the process itself, with a constant name and a lambda");
    }

    /** One constant for each round. */
    private static Val commonCoin(Call call) {
        Target target = call.target();
        if (target.kind != Target.Kind.UPDATE) {
            throw new Unreadable(
                    "commonCoin() outside update; ask it in update and keep the outcome in a field", "commonCoin");
        }
        if (target.commonCoin == null) {
            target.commonCoin = new Coin(
                    Function.of(call.model().unused("commonCoin"), List.of(), Sort.BOOL, Role.ENVIRONMENT),
                    Literal.TRUE,
                    call.site().visible().place());
        }
        return Val.bool(Terms.apply(target.commonCoin.function()));
    }

    /** Adds a method that throws until the process has its place in a group. */
    private static void addOfGroup(Meaning.Table table, String method, Meaning meaning) {
        table.add(RoundProcess.class, method, call -> {
            if (call.target().inConstructor) {
                throw call.refusal(call.name()
                        + "() in a constructor or a field initialiser, where there is no group yet; move it into init");
            }
            return meaning.of(call);
        });
    }

    private static Term position(Call call) {
        return Terms.apply(Function.POSITION, self(call).pid());
    }

    private static Val inTurn(Term number) {
        return Val.of(Terms.apply(Function.IN_TURN, number), Pid.class);
    }

    private static Val.Process self(Call call) {
        return call.as(Val.Process.class, 0);
    }

    static Term phase(Call call, View view) {
        if (view.phase() == null) {
            throw call.refusal(call.name() + "() where there is no phase yet; use it from init on");
        }
        call.machine().questions.noteRound(view);
        return isFixed(call, view)
                ? Terms.integer(view.part().order().phase(view.part().round(view.round())))
                : view.phase();
    }

    /** Whether it is of a part whose round follows from the place alone: in the opening, or after it has stopped. */
    private static boolean isFixed(Call call, View view) {
        return view.part() != null
                && (view.round() < call.model().order().opening()
                        || view.round() >= view.part().end());
    }

    static Term round(Call call, View view) {
        if (view.phase() == null) {
            throw new Unreadable("round() where there is no round yet; use it from init on", "round");
        }
        call.machine().questions.noteRound(view);
        int own = call.model().part(view).round(view.round());
        if (isFixed(call, view)) {
            return Terms.integer(own);
        }
        int perPhase = call.model().order().perPhase();
        return Terms.add(Terms.mul(perPhase, view.phase()), Terms.integer(own));
    }

    private static Val toss(Call call) {
        Target target = call.target();
        if (target.kind != Target.Kind.UPDATE && target.kind != Target.Kind.INIT || target.inConstructor) {
            throw new Unreadable(
                    "coin() outside init and update; toss it in update and keep the outcome in a field", "coin");
        }
        if (call.path().isRepeated()) {
            throw new Unreadable(
                    "coin() is not supported in a lambda or loop over several elements; toss once beforehand", "coin");
        }
        Function function = Function.of(call.model().unused("coin"), List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);
        Term when = Terms.not(call.path().imply(Terms.not(Literal.TRUE)));
        Target.requireSame(when, "a toss of the coin");
        target.coins.add(new Coin(function, when, call.site().visible().place()));
        return Val.bool(Terms.apply(function, self(call).pid()));
    }
}
