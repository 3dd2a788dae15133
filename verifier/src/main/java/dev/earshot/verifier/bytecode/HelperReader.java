package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Pid;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.DatumLayouts;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LocalVariableNode;

/** Notes the calls of the author's methods during a reading, and afterwards reads each method for any arguments. */
@NullMarked
final class HelperReader {
    /** More calls come only from unrolled loops and recursion, where names do not help. */
    private static final int MOST_CALLS = 2_000;

    /** @param self the process whose code made the call; absent in a claim */
    private record Noted(ClassFiles.Code code, List<Val> arguments, Optional<Val.Process> self, Term result) {}

    private final Machine machine;
    private final List<Noted> noted = new ArrayList<>();

    /** Begins to watch the machine. */
    HelperReader(Machine machine) {
        this.machine = machine;
        machine.onReturn = this::note;
    }

    private void note(ClassFiles.Code code, List<Val> arguments, Val result) {
        boolean isAuthors = (code.method().access & Opcodes.ACC_SYNTHETIC) == 0
                && !ClassFiles.isOurs(code.owner())
                && !ClassFiles.isModel(code.owner())
                && !ClassFiles.isOfJdk(code.owner());
        Term term = isAuthors ? Numbers.term(result) : null;
        if (term != null && noted.size() < MOST_CALLS) {
            Optional<Val.Process> self = machine.target.process.map(any -> (Val.Process) machine.model.self());
            noted.add(new Noted(code, List.copyOf(arguments), self, term));
        }
    }

    /** The calls so far, and those that their methods make. The machine is of no further use. */
    List<HelperCall> calls() {
        List<HelperCall> calls = new ArrayList<>();
        // reading a method notes the calls in it
        for (int i = 0; i < noted.size(); i++) {
            calls.add(new Generalisation(noted.get(i)).call());
        }
        return calls;
    }

    /** One call with a parameter in place of each process and each piece of data. */
    private final class Generalisation {
        private final Noted call;
        private final List<HelperCall.Parameter> parameters = new ArrayList<>();
        private final List<Datum> arguments = new ArrayList<>();

        /** The reader needs a variable for the process that executes, so the parameter takes its place afterwards. */
        private final Var executing = Var.fresh("p", Sort.PID);

        Generalisation(Noted call) {
            this.call = call;
        }

        HelperCall call() {
            Optional<HelperCall.Method> method;
            try {
                method = method();
            } catch (Unreadable | IllegalArgumentException unreadable) {
                method = Optional.empty();
            }
            ClassFiles.Code code = call.code();
            return new HelperCall(
                    code.method().name,
                    code.start().place(),
                    call.result(),
                    method,
                    method.isPresent() ? arguments : List.of());
        }

        private Optional<HelperCall.Method> method() {
            Map<Object, Val> heap = new LinkedHashMap<>();
            Map<Var, Term> self = new HashMap<>();
            call.self().ifPresent(process -> {
                Val.Process any = new Val.Process(executing, process.view());
                machine.model.setSelf(any);
                heap.putAll(machine.model.symbolic(any));
                self.put(executing, process("p", process));
            });
            Type[] types = Type.getArgumentTypes(call.code().method().desc);
            int receivers = call.arguments().size() - types.length;
            List<Val> symbolic = new ArrayList<>();
            int slot = 0;
            for (Val given : call.arguments()) {
                boolean isReceiver = symbolic.size() < receivers;
                Type type = isReceiver ? Type.getType(Object.class) : types[symbolic.size() - receivers];
                String name = !isReceiver ? nameOf(slot) : given instanceof Val.Process ? "p" : "this";
                symbolic.add(symbolic(name, Convert.toDeclared(given, type)));
                slot += type.getSize();
            }
            Target target = call.self().isPresent()
                    ? new Target(Target.Kind.OUTPUT, Optional.of(executing), null, null)
                    : new Target(Target.Kind.CLAIM, Optional.empty(), null, null);
            return machine.readOnly(target, call.code(), symbolic, heap)
                    .map(Numbers::term)
                    .map(body -> Rewriting.substitute(body, self))
                    .filter(body -> body.free().isEmpty())
                    .map(body -> new HelperCall.Method(parameters, body));
        }

        private Val symbolic(String name, Val given) {
            if (given instanceof Val.Process process) {
                return new Val.Process(call.self().isPresent() ? executing : process(name, process), process.view());
            }
            if (given instanceof Val.Data data) {
                return new Val.Data(parameter(name, data.datum()));
            }
            if (given instanceof Val.Cases || given instanceof Val.Distinct) {
                return symbolic(name, Convert.ofCases(given));
            }
            if (given instanceof Val.Live || given instanceof Val.Global) {
                return given;
            }
            throw new Unreadable("the argument " + name + " is no data");
        }

        private Term process(String name, Val.Process process) {
            return ((Datum.Atom) parameter(name, new Datum.Atom(process.pid(), Pid.class))).term();
        }

        private Datum parameter(String name, Datum argument) {
            Layout layout = DatumLayouts.of(argument, call.code().name() + " " + name + parameters.size(), List.of());
            parameters.add(new HelperCall.Parameter(name, layout));
            arguments.add(argument);
            return layout.read(List.of(), Tense.NOW);
        }

        /** A class that was compiled without {@code -g} has no names. */
        private String nameOf(int slot) {
            return Objects.requireNonNullElse(call.code().method().localVariables, List.<LocalVariableNode>of())
                    .stream()
                    .filter(it -> it.index == slot)
                    .map(it -> it.name)
                    .findFirst()
                    .orElse("argument");
        }
    }
}
