package dev.earshot.verifier.bytecode;

import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Construction;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses invariants from the canonical constructors of the records in the state: the constructor accepts what a record
 * holds, and does not change it. They need not be true, and nothing may rest on one that is not proved.
 */
@NullMarked
final class ConstructorInvariants {
    private final Machine machine;
    private final List<GuidedClaim> guesses = new ArrayList<>();

    private ConstructorInvariants(Machine machine) {
        this.machine = machine;
    }

    /** An invariant for each record in the variables whose constructor can be read, and checks or changes something. */
    static List<GuidedClaim> invariants(Machine machine, List<StateVariable> variables) {
        ConstructorInvariants constructors = new ConstructorInvariants(machine);
        for (StateVariable variable : variables) {
            constructors.visit(variable.name(), variable.layout(), List.of(Var.fresh("p", Sort.PID)), Literal.TRUE);
        }
        return List.copyOf(constructors.guesses);
    }

    private void visit(String name, Layout layout, List<Var> at, Term guard) {
        if (layout instanceof Layout.Maybe maybe) {
            visit(name, maybe.content(), at, Terms.and(guard, Terms.apply(maybe.present(), List.<Term>copyOf(at))));
        } else if (layout instanceof Layout.Table table) {
            List<Var> entry = Stream.concat(at.stream(), Stream.of(Var.fresh("q", Sort.PID)))
                    .toList();
            visit(name, table.content(), entry, guard);
        } else if (layout instanceof Layout.Choice choice) {
            List<Datum.Case> cases = ((Datum.Choice) choice.read(List.<Term>copyOf(at), Tense.NOW)).cases();
            for (int i = 0; i < cases.size(); i++) {
                Datum.Case each = cases.get(i);
                String part = name + "." + each.type().getSimpleName();
                visit(part, choice.cases().get(i).layout(), at, Terms.and(guard, each.guard()));
            }
        } else if (layout instanceof Layout.Product product && product.type().isRecord()) {
            guess(name, product, at, guard);
            for (int i = 0; i < product.components().size(); i++) {
                String part = name + "." + RecordReflection.of(product.type()).name(i);
                visit(part, product.components().get(i), at, guard);
            }
        }
    }

    private void guess(String name, Layout.Product product, List<Var> at, Term guard) {
        try {
            Site site = machine.files.canonical(product.type()).start();
            Term formula = Terms.forAll(at, Terms.implies(guard, isFixedPoint(product, at, site)));
            if (!(formula instanceof Literal) && formula.free().isEmpty()) {
                List<GuidedClaim.At> everywhere = IntStream.range(
                                0, machine.model.order().size())
                        .mapToObj(round -> new GuidedClaim.At(round, formula, List.of()))
                        .toList();
                String claim =
                        name + " is as the constructor of " + product.type().getSimpleName() + " makes it";
                guesses.add(new GuidedClaim(GuidedClaim.Kind.INVARIANT, claim, site.place(), everywhere));
            }
        } catch (Unreadable | IllegalArgumentException | ArithmeticException | Machine.NeverReturns e) {
            // a constructor that no round calls may be any code
        }
    }

    /** That the constructor makes the same record of its components; true, if that cannot be said. */
    private Term isFixedPoint(Layout.Product product, List<Var> at, Site site) {
        Target target = new Target(Target.Kind.OUTPUT, Optional.of(at.get(0)), null, null);
        machine.target = target;
        Val.Allocated allocated = new Val.Allocated(machine.number(), product.type());
        List<Val> arguments = new ArrayList<>(List.of(allocated));
        product.components().forEach(part -> arguments.add(new Val.Data(part.read(List.<Term>copyOf(at), Tense.NOW))));
        int refused = machine.refusals.mark();
        String descriptor = site.code().method().desc;
        Val made = Construction.record(
                new Call(machine, "<init>", descriptor, arguments, new LinkedHashMap<>(), Path.START, site), allocated);
        if (machine.refusals.forget(refused) || !(made instanceof Val.Data data)) {
            return Literal.TRUE;
        }
        List<Term> parts = new ArrayList<>();
        target.defined.stream().filter(each -> !each.isInRange()).forEach(each -> parts.add(each.condition()));
        for (Layout.Update update : product.write(at, data.datum())) {
            List<Var> members =
                    update.arguments().subList(at.size(), update.arguments().size());
            Term same = Terms.eq(update.before(), update.value());
            parts.add(members.isEmpty() ? same : Terms.forAll(members, same));
        }
        return Terms.and(parts);
    }
}
