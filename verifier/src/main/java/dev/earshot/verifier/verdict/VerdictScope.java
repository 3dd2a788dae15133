package dev.earshot.verifier.verdict;

import dev.earshot.verifier.verdict.Premise.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * All premises of one verdict. Every report prints them from here.
 *
 * @param premises in the order of their kinds, and within a kind as stated
 */
public record VerdictScope(List<Premise> premises) {
    /** That of a verdict without premises. */
    public static final VerdictScope NONE = new VerdictScope(List.of());

    /** Copies the list, and sorts it by kind. */
    public VerdictScope {
        premises = premises.stream().sorted(Comparator.comparing(Premise::kind)).toList();
    }

    /** The texts of the premises of one kind. */
    public List<String> of(Kind kind) {
        return premises.stream()
                .filter(premise -> premise.kind() == kind)
                .map(Premise::text)
                .toList();
    }

    /** The part that a verdict by one executed run has: without what only a proof takes for granted. */
    public VerdictScope ofRun() {
        return new VerdictScope(premises.stream()
                .filter(premise -> premise.kind() != Kind.FIRST_LIARS && premise.kind() != Kind.VALUE_ORDER)
                .toList());
    }

    /** The part that {@link #ofRun} leaves out, which no specification states. */
    public VerdictScope implicit() {
        List<Premise> stated = ofRun().premises();
        return new VerdictScope(
                premises.stream().filter(premise -> !stated.contains(premise)).toList());
    }

    /** What restricts n, parameters, inputs, constants and outputs: the names that follow {@code for all n with:} in a verdict. */
    public List<String> constraints() {
        List<String> names = new ArrayList<>(of(Kind.CONSTRAINT));
        names.addAll(of(Kind.GIVEN));
        names.addAll(of(Kind.CONSTANT));
        names.addAll(of(Kind.CHANGING_OUTPUTS));
        return List.copyOf(names);
    }

    /** All other premises, as the clause that follows {@code if} in a verdict; empty if there are none. */
    public String conditions() {
        List<String> clauses = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            clauses.addAll(
                    switch (kind) {
                        case CONSTRAINT, GIVEN, GOOD_ROUND, START, CONSTANT, CHANGING_OUTPUTS -> List.of();
                        case ASSUMPTION -> heardOf();
                        case ENFORCED ->
                            of(kind).stream()
                                    .map(name -> "rounds wait until \"" + name + "\"")
                                    .toList();
                        case FIXED_PARAMETER, GROUP_SIZE, FIRST_LIARS, VALUE_ORDER -> of(kind);
                    });
        }
        return String.join("; ", clauses);
    }

    /** The assumptions, the good rounds and where these start, as one clause or none. */
    private List<String> heardOf() {
        String always = String.join(", ", of(Kind.ASSUMPTION));
        String good = String.join(", then ", of(Kind.GOOD_ROUND));
        StringBuilder clause = new StringBuilder(always);
        clause.append(always.isEmpty() || good.isEmpty() ? "" : ", and in good rounds ")
                .append(good);
        of(Kind.START).forEach(name -> clause.append(", starting from \"" + name + "\""));
        return clause.isEmpty() ? List.of() : List.of(clause.toString());
    }
}
