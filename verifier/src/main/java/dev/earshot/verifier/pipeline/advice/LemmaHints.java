package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.joined;
import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.quoted;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.pipeline.search.NextStatement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Says what a lemma or an invariant has to be about, where the prover lacks a step of a proof. */
@NullMarked
final class LemmaHints {
    /** So many fields are tried as the one whose change the prover cannot follow. */
    private static final int TRIED = 4;

    private final OpenObligation open;
    private final AdviceChecker trials;
    private final Set<Function> spoken;

    LemmaHints(OpenObligation open, AdviceChecker trials) {
        this.open = open;
        this.trials = trials;
        this.spoken = Rewriting.functions(
                open.obligation().alternatives().get(0).goal().formula());
    }

    /** For an obligation across a round. A lemma is advised only if the round changes a field of the claim. */
    String lemma() {
        String round = open.round().name();
        String claim = quoted(open.name());
        Map<String, Term> kept = kept();
        if (kept.isEmpty()) {
            return round + " changes no field of " + claim + ", so no lemma about it helps; " + smaller();
        }
        Optional<String> only = kept.entrySet().stream()
                .limit(TRIED)
                .filter(stays -> trials.glance(open.assuming(
                        List.of(new Labelled(stays.getKey() + " stays", open.at(open.step(), stays.getValue()))))))
                .map(Map.Entry::getKey)
                .findFirst();
        String fields = only.orElseGet(() -> joined(List.copyOf(kept.keySet())));
        return only.map(field -> round + " is proved for " + claim + " where it leaves " + field + " unchanged, so ")
                        .orElse("for " + claim + ", ")
                + "state as a lemma what a process's new " + fields + " after " + round
                + " implies about the state before it"
                + (counts() ? ", such as how many processes held that value" : "")
                + ": spec.lemma(\"…\", (before, after) -> …).in(" + open.literal(open.round()) + ")";
    }

    private boolean counts() {
        return open.round().updates().stream()
                .anyMatch(update ->
                        Rewriting.contains(update.value(), part -> part instanceof Bind bind && bind.is(Binder.COUNT)));
    }

    /** For an obligation that needs the earlier rounds of its phase. What is stated in between divides its proof. */
    String intermediate() {
        RoundRelation before = open.round(open.step() - 1);
        String what = NextStatement.inThenBefore(open.obligation())
                .orElse("state what holds before " + open.round().name() + " as an invariant .after("
                        + open.literal(before) + ")");
        return "this proof begins at " + open.round(0).name() + "; to divide it, " + what;
    }

    /** For an obligation about one state. */
    String invariant() {
        List<String> fields = open.system().variables().stream()
                .filter(variable -> variable.functions().stream().anyMatch(spoken::contains))
                .map(variable -> variable.name())
                .toList();
        return fields.isEmpty()
                ? quoted(open.name()) + " reads no field, so no invariant helps; " + smaller()
                : "state the last step of your argument for " + quoted(open.name()) + " as an invariant about "
                        + joined(fields) + ", which this proof then uses";
    }

    private static String smaller() {
        return "split it into its conjuncts, or state the part after \"to show\" without a count or an existential";
    }

    /** By each field of the goal that the round may change, the formula that no process changes it. */
    private Map<String, Term> kept() {
        Map<String, Term> kept = new LinkedHashMap<>();
        open.system().variables().forEach(variable -> {
            List<Term> stays = open.round().updates().stream()
                    .filter(update -> variable.functions().contains(update.function())
                            && spoken.contains(Tense.AFTER.of(update.function())))
                    .flatMap(update -> Optional.of(update.before())
                            .filter(before -> !before.equals(update.value()))
                            .map(before -> Terms.forAll(
                                    update.arguments(),
                                    Terms.eq(
                                            Terms.apply(
                                                    Tense.AFTER.of(update.function()), List.copyOf(update.arguments())),
                                            before)))
                            .stream())
                    .toList();
            if (!stays.isEmpty()) {
                kept.put(variable.name(), Terms.and(stays));
            }
        });
        return kept;
    }
}
