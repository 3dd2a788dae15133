package dev.earshot.verifier.validation;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Compares the claims. */
final class ClaimCase<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Map<String, Claim<P>> claims;
    private final World world;
    private final Structure structure;
    private final GlobalState<P> now;
    private final GlobalState<P> hearing;
    private final GlobalState<P> start;
    private final GlobalState<P> after;

    /** @param claims those of the protocol, by name */
    ClaimCase(Protocol<P> protocol, Map<String, Claim<P>> claims, World world) {
        this.protocol = protocol;
        this.claims = claims;
        this.world = world;
        this.structure = world.structure();
        List<P> processes = processes(Tense.NOW, world.round());
        this.now = global(processes, world.round(), world.alive);
        this.hearing = global(processes, world.round(), world.alive).hearing(world.heardOf());
        this.start = global(processes(Tense.INITIAL, 0), 0, PidSet.all(world.n));
        this.after = global(
                processes(Tense.AFTER, world.round() + 1),
                world.round() + 1,
                world.alive.and(world.heardOf().safeKernel()));
    }

    private List<P> processes(Tense moment, int round) {
        List<P> processes = new ArrayList<>();
        for (int p = 0; p < world.n; p++) {
            ProcessHost<P> host = protocol.host(world.n, Pid.of(p), world::coordinator, Coins.none());
            protocol.fields().restore(host.process(), world.states.get(moment)[p]);
            host.moveTo(round);
            processes.add(host.process());
        }
        return processes;
    }

    private GlobalState<P> global(List<P> processes, int round, PidSet alive) {
        return new GlobalState<>(processes, world.system.rounds().size(), round, alive).altering(protocol.isAltered());
    }

    /** Compares what each form states; the code of a statement runs once for all of them. */
    void compare(List<Validator.Form> forms, Compared comparison) {
        Statements statements = new Statements(comparison);
        forms.forEach(form -> statements.compare(form.system(), form.moved()));
        forms.get(0).system().enforced().ifPresent(any -> statements.enforced(forms));
        comparison.look(Root.Stage.CLAIM, world.index, structure);
    }

    /** Some code on some states. It runs at most once, for all forms. */
    private static final class Call {
        private final Object code;
        private final String when;
        /** The terms that its outcome agrees with. Two forms have most in common. */
        private Object agreeing;

        private boolean hasRun;
        private boolean value;
        private Throwable thrown;

        Call(Object code, String when) {
            this.code = code;
            this.when = when;
        }

        /** Whether the last comparison was with the same terms. */
        boolean repeats(Object terms) {
            Object before = agreeing;
            agreeing = terms;
            return before != null && terms.equals(before);
        }

        /** What the code throws, or null. */
        Throwable run(BooleanSupplier running) {
            if (!hasRun) {
                hasRun = true;
                thrown = Compared.thrownBy(() -> value = running.getAsBoolean());
            }
            return thrown;
        }
    }

    /** The comparisons of one validator in this case. */
    private final class Statements {
        private final Spec<P> spec = protocol.spec();
        private final Compared comparison;
        private final List<Call> calls = new ArrayList<>();

        Statements(Compared comparison) {
            this.comparison = comparison;
        }

        private <T> Optional<T> named(List<T> all, Function<T, String> name, String wanted) {
            for (T each : all) {
                if (name.apply(each).equals(wanted)) {
                    return Optional.of(each);
                }
            }
            return Optional.empty();
        }

        void compare(RoundSystem system, Moved moved) {
            for (GuidedClaim read : system.claims()) {
                claim(read, Objects.requireNonNull(claims.get(read.name())), moved);
            }
            for (GuidedClaim read : system.assumptions()) {
                Assumption<P> stated =
                        named(spec.assumptions(), Assumption::name, read.name()).orElseThrow();
                compare(read, world.index, read.name(), () -> stated.claim().holds(hearing));
            }
            for (GuidedClaim read : system.constraints()) {
                BooleanSupplier code = named(spec.constraints(), Spec.Constraint::name, read.name())
                        .<BooleanSupplier>map(stated ->
                                () -> stated.condition().holds(now.processes().get(0)))
                        .orElseGet(() -> {
                            Assumption<P> given = named(spec.given(), Assumption::name, read.name())
                                    .orElseThrow();
                            return () -> given.claim().holds(start);
                        });
                compare(read, 0, read.name(), code);
            }
            for (GoodRoundChain read : system.terminations()) {
                termination(
                        read,
                        named(spec.terminations(), GoodPhases::name, read.name())
                                .orElseThrow(),
                        moved);
            }
        }

        /** As it is read, and as obligations say it: of the initial state, and of the end of the round. */
        private void claim(GuidedClaim read, Claim<P> stated, Moved moved) {
            if (stated instanceof Claim.OfPair<P> pair && pair.kind() == Claim.Kind.STEP) {
                compare(read, world.index, read.name(), () -> pair.claim().holds(hearing, after));
                return;
            }
            compare(read, world.index, read.name(), () -> holds(stated, now));
            Optional<Moved.Said> said = moved.initially(read);
            if (said.isPresent()) {
                equal(read, call(read.name(), "initially"), said.get(), () -> holds(stated, start));
            }
            atEnd(read, read.name(), moved, () -> holds(stated, after));
        }

        private boolean holds(Claim<P> claim, GlobalState<P> state) {
            if (!ClaimWatch.isAsked(protocol, claim, state.round(), true)) {
                return true;
            }
            return claim instanceof Claim.OfPair<P> pair
                    ? pair.claim().holds(start, state)
                    : ((Claim.OfState<P>) claim).claim().holds(state);
        }

        private void atEnd(GuidedClaim read, Object id, Moved moved, BooleanSupplier code) {
            Optional<Moved.Said> said = moved.after(world.index, read);
            if (said.isPresent()) {
                equal(read, call(id, "after the round"), said.get(), code);
            }
        }

        private void termination(GoodRoundChain read, GoodPhases<P> stated, Moved moved) {
            read.start()
                    .ifPresent(claim -> compare(
                            claim,
                            world.index,
                            read.name(),
                            () -> stated.start().orElseThrow().claim().holds(now)));
            for (int i = 0; i < read.links().size(); i++) {
                GoodPhases.Link<P> link = stated.links().get(i);
                for (int j = 0; j < link.conditions().size(); j++) {
                    Assumption<P> condition = link.conditions().get(j);
                    compare(
                            read.links().get(i).conditions().get(j),
                            world.index,
                            List.of(read.name(), i, j),
                            () -> condition.claim().holds(hearing));
                }
                GuidedClaim reached = read.links().get(i).reached();
                List<Object> id = List.of(read.name(), i);
                compare(reached, world.index, id, () -> link.claim().holds(now));
                atEnd(reached, id, moved, () -> link.claim().holds(after));
            }
        }

        /** No other statement draws a number, so the others do not depend on whether this one shares the case. */
        void enforced(List<Validator.Form> forms) {
            Spec.Enforced<P> stated = spec.enforced().orElseThrow();
            for (int p : world.watched) {
                int heard = world.random.nextInt(world.n + 1);
                P process = now.processes().get(p);
                for (Validator.Form form : forms) {
                    Enforced read = form.system().enforced().orElseThrow();
                    compare(
                            "what is enforced",
                            read.at().get(world.index),
                            Map.of(read.process(), new Value.Process(p), read.heard(), new Value.Int(heard)),
                            call(p, ""),
                            () -> stated.claim().holds(process, heard));
                }
            }
        }

        private Call call(Object code, String when) {
            for (Call each : calls) {
                if (each.when.equals(when) && each.code.equals(code)) {
                    return each;
                }
            }
            calls.add(new Call(code, when));
            return calls.get(calls.size() - 1);
        }

        private void equal(GuidedClaim read, Call call, Moved.Said said, BooleanSupplier code) {
            if (call.repeats(said) || !comparison.affords(said.formula()) || !comparison.affords(said.inRange())) {
                return;
            }
            if (Evaluator.holds(said.inRange(), structure) && call.run(code) == null) {
                comparison.equal(
                        call.value,
                        () -> Evaluator.holds(said.formula(), structure),
                        "\"%s\" %s",
                        read.name(),
                        call.when);
            }
        }

        private void compare(GuidedClaim read, int index, Object id, BooleanSupplier code) {
            Optional<GuidedClaim.At> at = read.at(index);
            if (at.isPresent()) {
                compare("\"" + read.name() + "\"", at.get(), Map.of(), call(id, ""), code);
            }
        }

        private void compare(
                String what, GuidedClaim.At at, Map<Var, Value> variables, Call call, BooleanSupplier code) {
            List<Object> terms = List.of(at.formula(), at.defined());
            if (call.repeats(terms) || !comparison.affords(at.formula())) {
                return;
            }
            for (Definedness each : at.defined()) {
                if (!comparison.affords(each.condition())) {
                    return;
                }
            }
            if (comparison.defined(what, () -> call.run(code), at.defined(), structure, variables)) {
                comparison.equal(
                        call.value,
                        () -> JavaValues.truth(Evaluator.evaluate(at.formula(), structure, variables)),
                        "%s",
                        what);
            }
        }
    }
}
