package dev.earshot.verifier.validation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares {@code init}. */
final class InitialCase<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<RoundSystem> forms;
    private final RoundSystem system;
    private final World world;
    private final Compared comparison;
    private final List<Object> inputs = new ArrayList<>();
    private final List<P> processes = new ArrayList<>();
    private final RoundCase.Hosts<P> hosts;
    private Structure tossed;

    /** For new processes. */
    InitialCase(Protocol<P> protocol, List<RoundSystem> forms, World world, Compared comparison) {
        this(
                protocol,
                forms,
                world,
                comparison,
                (p, coins) -> protocol.host(world.n, Pid.of(p), world::coordinator, coins));
    }

    InitialCase(
            Protocol<P> protocol, List<RoundSystem> forms, World world, Compared comparison, RoundCase.Hosts<P> hosts) {
        this.hosts = hosts;
        this.protocol = protocol;
        this.system = forms.get(0);
        RoundSystem last = forms.get(forms.size() - 1);
        boolean isSame =
                last.variables().equals(system.variables()) && last.initial().equals(system.initial());
        this.forms = isSame ? List.of(system) : forms;
        this.world = world;
        this.comparison = comparison;
    }

    /**
     * Compares it at all processes that are watched.
     *
     * @return whether the constants are those of the relation: no integer leaves its type where they are computed from
     *     parameters
     */
    boolean compare() {
        Choices choices =
                new Choices(system.initial().process(), system.initial().coins(), world);
        Structure known = before();
        List<States.Step> steps = new ArrayList<>();
        for (RoundSystem form : forms) {
            InitialState initial = form.initial();
            Choices own = steps.isEmpty() ? choices : new Choices(initial.process(), initial.coins(), choices);
            steps.add(States.Step.of(form, own, own.made(known, List.of()), initial.updates()));
        }
        comparison.look(Root.Stage.INIT, 0, steps.get(0).before());
        tossed = steps.get(0).before();
        boolean constantsFit = true;
        for (int p : world.watched) {
            ProcessHost<P> host = hosts.host(p, choices.coins());
            Object input = inputs.get(p);
            Throwable thrown = Compared.thrownBy(() -> host.init(input));
            if (thrown == null) {
                processes.add(host.process());
            }
            Map<Var, Value> self = Map.of(system.initial().process(), new Value.Process(p));
            constantsFit &= world.parameters.isEmpty() || isInRange(steps.get(0).before(), self);
            for (States.Step step : steps) {
                InitialState initial = step.form().initial();
                if (comparison.defined("init", () -> thrown, initial.defined(), step.before(), self)) {
                    States.compare(protocol, host.process(), p, step, world, comparison, "after init");
                    if (!initial.coins().isEmpty()) {
                        step.choices().compareTosses(p, comparison);
                    }
                }
            }
        }
        return constantsFit;
    }

    /** Compares that the constructor threw: whatever the inputs are, it is not defined for these parameters. */
    void compareThrown(Throwable thrown) {
        Structure before =
                new Choices(system.initial().process(), system.initial().coins(), world).made(before(), List.of());
        for (int p : world.watched) {
            Map<Var, Value> self = Map.of(system.initial().process(), new Value.Process(p));
            forms.forEach(form -> comparison.defined(
                    "the constructor", () -> thrown, form.initial().defined(), before, self));
        }
    }

    /** What there is before {@code init}, with new inputs. */
    private Structure before() {
        Structure known = world.structure();
        Structure.Builder builder = known.toBuilder();
        for (int p = 0; p < world.n; p++) {
            int process = p;
            Object input = world.input(p);
            inputs.add(input);
            system.initial()
                    .input()
                    .ifPresent(layout -> JavaValues.write(layout, input, process, Tense.NOW, world.universe, builder));
        }
        if (world.structure() == known) {
            return builder.build();
        }
        // the constructor of an input has made a new value, which gave the others new ranks
        return withInputs().build();
    }

    private Structure.Builder withInputs() {
        Structure.Builder builder = world.structure().toBuilder();
        system.initial().input().ifPresent(layout -> {
            for (int p = 0; p < world.n; p++) {
                JavaValues.write(layout, inputs.get(p), p, Tense.NOW, world.universe, builder);
            }
        });
        return builder;
    }

    /** The case as it is now, with the inputs and coins of the comparison. */
    Structure known() {
        Structure.Builder builder = withInputs();
        system.initial()
                .coins()
                .forEach(coin ->
                        tossed.table(coin.function()).forEach((at, value) -> builder.set(coin.function(), at, value)));
        return builder.build();
    }

    /** The processes whose {@code init} has returned in the comparison. */
    List<P> processes() {
        return processes;
    }

    private boolean isInRange(Structure before, Map<Var, Value> self) {
        return system.initial().defined().stream()
                .filter(Definedness::isInRange)
                .allMatch(each -> JavaValues.truth(Evaluator.evaluate(each.condition(), before, self)));
    }
}
