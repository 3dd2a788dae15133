package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Branch;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that the system as read and the system as proved are equivalent in every small group, given the invariants
 * about null references.
 *
 * <p>So whatever holds of the second form in such a group holds of the first, and small searches in effect apply to the
 * system as read.
 */
@NullMarked
public final class SimplificationCheck {
    private static final int LARGEST_N = 3;

    private final RoundSystem first;
    private final RoundSystem last;
    private final List<Labelled> given = new ArrayList<>();

    private SimplificationCheck(RoundSystem first, RoundSystem last) {
        this.first = first;
        this.last = last;
        Set<Function> kept = new HashSet<>(last.functions());
        for (Function flag : first.functions()) {
            if (!kept.contains(flag)) {
                Var p = Var.fresh("p", Sort.PID);
                always(flag.name() + " is always true", Terms.forAll(p, Terms.apply(flag, p)));
            }
        }
        last.presence().forEach(fact -> always(fact.name(), fact.at().get(0).formula()));
    }

    private void always(String name, Term formula) {
        for (Tense moment : Tense.values()) {
            Map<Function, Function> renamed = new HashMap<>();
            first.functions().forEach(function -> renamed.put(function, moment.of(function)));
            given.add(new Labelled(name + ", " + moment, Rewriting.rename(formula, renamed)));
        }
    }

    /** What has to be compared: the initial state, each round, and the claims. */
    public static List<Equivalence> of(RoundSystem first, RoundSystem last) {
        return DeepStack.call(() -> {
            SimplificationCheck forms = new SimplificationCheck(first, last);
            List<Equivalence> all = new ArrayList<>();
            forms.parts().forEach((part, formulas) -> {
                Sequent same = new Sequent(
                        "both forms of " + part + " of " + first.name(),
                        forms.given,
                        new Labelled("they say the same", Terms.and(formulas)));
                all.add(new Equivalence(part, same, formulas.size()));
            });
            return all;
        });
    }

    /**
     * That both forms of a part say the same.
     *
     * @param formulas how many differ in form
     */
    public record Equivalence(String part, Sequent same, int formulas) {
        /**
         * Searches small groups for a difference.
         *
         * @return a sentence if the part could not be compared
         * @throws AssertionError if the forms differ in what they say
         */
        public Optional<String> gap(Prover prover) {
            return DeepStack.call(() -> {
                Optional<String> gap = Optional.empty();
                for (int n = 1; n <= LARGEST_N && formulas > 0; n++) {
                    SearchResult search = prover.refute(same, n);
                    if (search instanceof SearchResult.Found found) {
                        throw new AssertionError("simplifying has changed what is said: " + same.name()
                                + " differ in the structure\n" + found.structure());
                    }
                    if (search instanceof SearchResult.GaveUp gaveUp && gap.isEmpty()) {
                        gap = Optional.of(
                                "a self-check of " + part + " did not finish for n = " + n + ": " + gaveUp.reason());
                    }
                }
                return gap;
            });
        }
    }

    /** By part of the system, what has to be true for the two forms to say the same. */
    private Map<String, List<Term>> parts() {
        Map<String, List<Term>> parts = new LinkedHashMap<>();
        List<Term> start = new ArrayList<>();
        updates(first.initial().updates(), last.initial().updates(), start);
        start.add(defined(first.initial().defined(), last.initial().defined()));
        parts.put("the initial state", start);
        for (int i = 0; i < first.rounds().size(); i++) {
            parts.put(
                    "round " + first.rounds().get(i).name(),
                    round(first.rounds().get(i), last.rounds().get(i)));
        }
        List<Term> claims = new ArrayList<>();
        claims(first.constraints(), last.constraints(), claims);
        claims(first.assumptions(), last.assumptions(), claims);
        claims(first.claims(), last.claims(), claims);
        for (int i = 0; i < first.terminations().size(); i++) {
            claims(
                    claims(first.terminations().get(i)),
                    claims(last.terminations().get(i)),
                    claims);
        }
        first.enforced().ifPresent(read -> {
            Enforced proved = last.enforced().orElseThrow();
            for (int i = 0; i < read.at().size(); i++) {
                Term same =
                        Terms.eq(read.at().get(i).formula(), proved.at().get(i).formula());
                claims.add(Terms.forAll(List.of(read.process(), read.heard()), same));
            }
        });
        parts.put("the claims", claims);
        parts.values().forEach(list -> list.removeIf(Literal.TRUE::equals));
        return parts;
    }

    private static List<GuidedClaim> claims(GoodRoundChain chain) {
        List<GuidedClaim> claims = new ArrayList<>();
        chain.start().ifPresent(claims::add);
        for (GoodRoundChain.Link link : chain.links()) {
            claims.addAll(link.conditions());
            claims.add(link.reached());
        }
        return claims;
    }

    private static void claims(List<GuidedClaim> before, List<GuidedClaim> after, List<Term> out) {
        for (int i = 0; i < before.size(); i++) {
            for (int j = 0; j < before.get(i).at().size(); j++) {
                GuidedClaim.At read = before.get(i).at().get(j);
                GuidedClaim.At proved = after.get(i).at().get(j);
                out.add(Terms.eq(read.formula(), proved.formula()));
                out.add(defined(read.defined(), proved.defined()));
            }
        }
    }

    private List<Term> round(RoundRelation before, RoundRelation after) {
        List<Term> same = new ArrayList<>();
        same.add(Terms.forAll(List.of(before.sender(), before.process()), Terms.eq(before.sends(), after.sends())));
        before.arrival()
                .ifPresent(read -> same.add(Terms.forAll(
                        List.of(before.sender(), before.process()),
                        Terms.eq(read.safe(), after.arrival().orElseThrow().safe()))));
        updates(before.updates(), after.updates(), same);
        for (int i = 0; i < before.operators().size(); i++) {
            MailboxOperator read = before.operators().get(i);
            MailboxOperator proved = after.operators().get(i);
            List<Var> around = new ArrayList<>(read.receivers());
            around.add(read.sender());
            Term member = Terms.eq(read.member(), proved.member());
            same.add(Terms.forAll(
                    around,
                    Terms.and(
                            member,
                            Terms.eq(read.rank(), proved.rank()),
                            Terms.implies(read.member(), Terms.eq(read.key(), proved.key())))));
        }
        for (int i = 0; i < before.coins().size(); i++) {
            same.add(Terms.forAll(
                    before.process(),
                    Terms.eq(before.coins().get(i).when(), after.coins().get(i).when())));
        }
        for (int i = 0; i < before.branches().size(); i++) {
            Branch read = before.branches().get(i);
            same.add(Terms.forAll(
                    read.process(),
                    Terms.eq(read.taken(), after.branches().get(i).taken())));
        }
        same.add(defined(before.defined(), after.defined()));
        before.waiting()
                .ifPresent(read -> same.add(defined(read, after.waiting().orElseThrow())));
        return same;
    }

    /**
     * What becomes of each function where it means something: of the value behind a flag, where the flag is set. Of a
     * flag that is always set, that it stays so.
     */
    private void updates(List<Layout.Update> before, List<Layout.Update> after, List<Term> out) {
        Map<Function, Layout.Update> read = new HashMap<>();
        Map<Function, Layout.Update> proved = new HashMap<>();
        before.forEach(update -> read.put(update.function(), update));
        after.forEach(update -> proved.put(update.function(), update));
        Map<Function, Term> meant = new HashMap<>();
        first.variables().forEach(variable -> meant(variable.layout(), Literal.TRUE, read, meant));
        for (Layout.Update update : before) {
            Layout.Update other = proved.get(update.function());
            Term same = Terms.eq(update.value(), other == null ? Literal.TRUE : at(update, other));
            out.add(Terms.forAll(
                    update.arguments(), Terms.implies(Objects.requireNonNull(meant.get(update.function())), same)));
        }
    }

    /** By function, when its value after the update means something. */
    private static void meant(Layout layout, Term when, Map<Function, Layout.Update> read, Map<Function, Term> out) {
        if (layout instanceof Layout.Maybe maybe) {
            out.put(maybe.present(), when);
            meant(
                    maybe.content(),
                    Terms.and(
                            when,
                            Objects.requireNonNull(read.get(maybe.present())).value()),
                    read,
                    out);
        } else if (layout instanceof Layout.Product product) {
            product.components().forEach(component -> meant(component, when, read, out));
        } else if (layout instanceof Layout.Choice choice) {
            out.put(choice.kind(), when);
            for (Layout.Case each : choice.cases()) {
                Term kind = Terms.constant(
                        (Sort.Enumeration) choice.kind().result(), each.type().getSimpleName());
                Term chosen =
                        Terms.eq(Objects.requireNonNull(read.get(choice.kind())).value(), kind);
                meant(each.layout(), Terms.and(when, chosen), read, out);
            }
        } else {
            layout.functions().forEach(function -> out.put(function, when));
        }
    }

    private static Term at(Layout.Update read, Layout.Update other) {
        Map<Var, Term> arguments = new HashMap<>();
        for (int i = 0; i < read.arguments().size(); i++) {
            arguments.put(other.arguments().get(i), read.arguments().get(i));
        }
        return Rewriting.substitute(other.value(), arguments);
    }

    /** The definedness conditions hold in both forms or in neither; those that are always true may be omitted. */
    private static Term defined(List<Definedness> before, List<Definedness> after) {
        return Terms.eq(
                Terms.and(before.stream().map(Definedness::closed).toList()),
                Terms.and(after.stream().map(Definedness::closed).toList()));
    }
}
