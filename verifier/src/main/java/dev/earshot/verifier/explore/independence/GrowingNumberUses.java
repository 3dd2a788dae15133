package dev.earshot.verifier.explore.independence;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link GrowingNumbers} of a relation, and checks that it only copies, shifts and compares them. */
@NullMarked
final class GrowingNumberUses {
    /** A number as so many growing ones that are added and subtracted, and a rest of at most this magnitude. */
    private record Form(int added, int subtracted, double rest) {
        Form plus(Form other) {
            return new Form(added + other.added, subtracted + other.subtracted, rest + other.rest);
        }

        Form negated() {
            return new Form(/* added= */ subtracted, /* subtracted= */ added, rest);
        }
    }

    private static final Form UNBOUNDED = new Form(0, 0, Double.POSITIVE_INFINITY);

    private final RoundSystem system;
    private final PhaseLinearityAnalysis magnitudes;
    private final Set<Function> growing = new HashSet<>();
    private final TermMemo<Set<Form>> forms = new TermMemo<>();
    private final Set<Term> checked = new HashSet<>();
    private boolean isOnlyCompared = true;
    private double small;

    private GrowingNumberUses(RoundSystem system, PhaseLinearityAnalysis magnitudes) {
        this.system = system;
        this.magnitudes = magnitudes;
    }

    static GrowingNumbers find(
            RoundSystem system,
            int n,
            Map<String, Integer> parameters,
            Set<String> claims,
            TimestampAbstraction clocks) {
        return DeepStack.call(
                () -> new GrowingNumberUses(system, new PhaseLinearityAnalysis(system, n, parameters, false))
                        .of(claims, clocks));
    }

    GrowingNumbers of(Set<String> claims, TimestampAbstraction clocks) {
        Stream.concat(magnitudes.growing().stream(), magnitudes.counters().stream())
                .filter(it -> !clocks.scales().containsKey(it))
                .forEach(this::add);
        for (int known = -1; known != growing.size(); forms.clear()) {
            known = growing.size();
            system.rounds()
                    .forEach(round -> stores(round).forEach((target, value) -> {
                        if (grows(value)) {
                            add(target);
                        }
                    }));
        }
        double step = system.rounds().stream().mapToDouble(this::check).max().orElse(0);
        claims(claims).flatMap(claim -> claim.at().stream()).forEach(at -> {
            check(at.formula());
            check(at.defined());
        });
        Map<Integer, Layout> fields = new LinkedHashMap<>();
        for (int f = 0; f < system.variables().size(); f++) {
            Layout layout = system.variables().get(f).layout();
            isOnlyCompared &= TimestampAbstraction.canMove(layout, growing);
            if (layout.functions().stream().anyMatch(growing::contains)) {
                fields.put(f, layout);
            }
        }
        Map<Function, Long> scales = growing.stream().collect(Collectors.toMap(it -> it, any -> 1L));
        return isOnlyCompared && Math.max(step, small) <= PhaseUse.MOST_PHASES
                ? new GrowingNumbers(
                        new TimestampAbstraction(fields, scales, 0, 0, 0, 1, false), (long) step, (long) small)
                : GrowingNumbers.NONE;
    }

    private void add(Function function) {
        growing.add(function);
        if (function.role() == Role.STATE) {
            Stream.of(Tense.values()).forEach(tense -> growing.add(tense.of(function)));
        }
    }

    private Stream<GuidedClaim> claims(Set<String> names) {
        return Stream.concat(
                system.assumptions().stream(),
                system.terminations().stream()
                        .filter(chain -> names.contains(chain.name()))
                        .map(chain ->
                                chain.links().get(chain.links().size() - 1).reached()));
    }

    /** What the round gives to its fields, and to those operators whose result is one of the keys. */
    private static Map<Function, Term> stores(RoundRelation round) {
        Map<Function, Term> stores = new LinkedHashMap<>();
        round.updates().forEach(update -> stores.put(update.function(), update.value()));
        round.operators().stream().filter(it -> !it.isChoice()).forEach(it -> stores.put(it.function(), it.key()));
        return stores;
    }

    /** Gives the most by which the round can change a number, also through several stores. */
    private double check(RoundRelation round) {
        check(round.sends());
        check(round.defined());
        round.coins().forEach(coin -> check(coin.when()));
        round.updates().forEach(update -> check(update.value()));
        for (MailboxOperator operator : round.operators()) {
            Stream.of(operator.member(), operator.rank(), operator.key()).forEach(this::check);
            isOnlyCompared &=
                    !grows(operator.rank()) && MailboxOperator.Tie.of(operator) != MailboxOperator.Tie.UNKNOWN;
            compare(operator.key(), operator.key());
        }
        double step = 0;
        for (Map.Entry<Function, Term> store : stores(round).entrySet()) {
            double most = 0;
            for (Form form : growing.contains(store.getKey()) ? forms(store.getValue()) : Set.<Form>of()) {
                isOnlyCompared &= form.added() <= 1 && form.subtracted() == 0;
                small = Math.max(small, form.added() == 0 ? form.rest() : 0);
                most = Math.max(most, form.added() == 0 ? 0 : form.rest());
            }
            step += most;
        }
        return step;
    }

    private void check(List<Definedness> conditions) {
        conditions.stream().filter(it -> !it.isInRange()).forEach(it -> check(it.condition()));
    }

    private void check(Term term) {
        if (!checked.add(term)) {
            return;
        }
        if (term instanceof Bind bind) {
            check(bind.body());
        } else if (term instanceof Apply apply) {
            apply.arguments().forEach(this::check);
            if (apply.is(Operator.EQ) || apply.is(Operator.LE) || apply.is(Operator.LT)) {
                compare(apply.argument(0), apply.argument(1));
            } else if (!apply.is(Operator.ADD) && !apply.is(Operator.ITE) && !isNegation(apply)) {
                isOnlyCompared &= apply.arguments().stream().noneMatch(this::grows);
            }
        }
    }

    private void compare(Term left, Term right) {
        if (grows(left) || grows(right)) {
            for (Form form : sums(forms(left), negated(forms(right)))) {
                isOnlyCompared &= form.added() <= 1 && form.subtracted() <= 1;
                small = Math.max(small, form.rest());
            }
        }
    }

    private boolean grows(Term term) {
        return term.sort() == Sort.INT && forms(term).stream().anyMatch(it -> it.added() + it.subtracted() > 0);
    }

    private Set<Form> forms(Term number) {
        return forms.of(number, this::computed);
    }

    private Set<Form> computed(Term number) {
        if (number instanceof Apply apply) {
            if (apply.symbol() instanceof Function function && growing.contains(function)) {
                return Set.of(new Form(1, 0, 0));
            }
            if (apply.is(Operator.ITE)) {
                return Stream.concat(forms(apply.argument(1)).stream(), forms(apply.argument(2)).stream())
                        .collect(Collectors.toSet());
            }
            if (apply.is(Operator.ADD)) {
                return apply.arguments().stream()
                        .map(this::forms)
                        .reduce(GrowingNumberUses::sums)
                        .orElseThrow();
            }
            if (isNegation(apply)) {
                return negated(forms(apply.argument(1)));
            }
        }
        return magnitudes.of(number).stream()
                .map(it -> it.isPlain() ? new Form(0, 0, Math.max(-it.least(), it.greatest())) : UNBOUNDED)
                .collect(Collectors.toSet());
    }

    private static boolean isNegation(Apply apply) {
        return apply.is(Operator.MUL) && apply.argument(0).equals(Terms.integer(-1));
    }

    private static Set<Form> negated(Set<Form> forms) {
        return forms.stream().map(Form::negated).collect(Collectors.toSet());
    }

    private static Set<Form> sums(Set<Form> left, Set<Form> right) {
        return left.stream().flatMap(one -> right.stream().map(one::plus)).collect(Collectors.toSet());
    }
}
