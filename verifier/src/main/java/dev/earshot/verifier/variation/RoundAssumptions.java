package dev.earshot.verifier.variation;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The assumptions of an algorithm as a table, which can be changed round by round.
 *
 * @param rows one for each stated assumption, in their order, and then those that were added
 * @param <P> the processes
 */
@NullMarked
record RoundAssumptions<P extends RoundProcess<?, ?>>(Protocol<P> protocol, List<Row<P>> rows) {
    /**
     * One assumption.
     *
     * @param forms what it can be, the weakest first and itself last
     * @param chosen for each round, the index of its form there, or {@link #NOTHING}
     */
    record Row<P>(List<Assumption<P>> forms, List<Integer> chosen) {
        Assumption<P> original() {
            return forms.get(forms.size() - 1);
        }
    }

    /** @param text as in "with no-split" */
    record Change<P extends RoundProcess<?, ?>>(String text, RoundAssumptions<P> result) {}

    private static final int NOTHING = -1;

    /** As the author has stated them. */
    static <P extends RoundProcess<?, ?>> RoundAssumptions<P> of(Protocol<P> protocol) {
        RoundAssumptions<P> none = new RoundAssumptions<>(protocol, List.of());
        return new RoundAssumptions<>(
                protocol,
                protocol.spec().assumptions().stream()
                        .map(it -> none.row(it, it.named().map(none::below).orElse(List.of())))
                        .toList());
    }

    private Row<P> row(Assumption<P> assumption, List<RoundPredicate<P>> weaker) {
        List<Assumption<P>> forms = new ArrayList<>();
        weaker.forEach(it -> forms.add(new Assumption<>(it.name(), it.claim(), Optional.of(it), assumption.where())));
        forms.add(assumption);
        return new Row<>(
                forms,
                IntStream.range(0, protocol.roundOrder().size())
                        .mapToObj(place -> assumption.appliesIn(place) ? forms.size() - 1 : NOTHING)
                        .toList());
    }

    /** The predicates that one implies, each after all that it implies itself. */
    private List<RoundPredicate<P>> below(RoundPredicate<P> predicate) {
        Map<String, RoundPredicate<P>> byName = new LinkedHashMap<>();
        List<RoundPredicate<P>> next = new ArrayList<>();
        if (predicate.name().equals(PerRound.majority().name())) {
            next.add(PerRound.nonEmpty());
            next.addAll(ofCoordinator());
        }
        next.addAll(PerRound.weaker(predicate));
        for (RoundPredicate<P> weaker : next) {
            below(weaker).forEach(it -> byName.putIfAbsent(it.name(), it));
            byName.putIfAbsent(weaker.name(), weaker);
        }
        return List.copyOf(byName.values());
    }

    @SuppressWarnings("unchecked") // the predicate only reads processes, and these have a coordinator
    private List<RoundPredicate<P>> ofCoordinator() {
        return CoordinatedProcess.class.isAssignableFrom(protocol.type())
                ? List.of(
                        (RoundPredicate<P>) PerRound.<CoordinatedProcess<?, ?>>coordinatorHearsMajority(p -> p.coord()))
                : List.of();
    }

    /** What an algorithm may need whose assumptions do not suffice, the cheapest to enforce first. */
    List<RoundPredicate<P>> usual() {
        List<RoundPredicate<P>> usual = new ArrayList<>(below(PerRound.moreThan(2, 3)));
        usual.addAll(List.of(
                PerRound.moreThan(2, 3),
                PerRound.nonEmptyKernel(),
                PerRound.uniformMoreThan(1, 2),
                PerRound.complete()));
        return usual;
    }

    /** The table with a further predicate in all rounds. */
    RoundAssumptions<P> with(RoundPredicate<P> predicate) {
        StackTraceElement nowhere = new StackTraceElement(protocol.type().getName(), "specify", null, 0);
        Row<P> added = row(
                new Assumption<>(predicate.name(), predicate.claim(), Optional.of(predicate), nowhere),
                below(predicate));
        return new RoundAssumptions<>(
                protocol, Stream.concat(rows.stream(), Stream.of(added)).toList());
    }

    int size() {
        return rows.size();
    }

    /** The table in which no round has this assumption. */
    RoundAssumptions<P> without(int row) {
        return changed(row, Collections.nCopies(protocol.roundOrder().size(), NOTHING));
    }

    /** Whether single rounds may do without this assumption. One on altered messages says which lies there are at all. */
    boolean isWeakened(int row) {
        return rows.get(row)
                .original()
                .named()
                .filter(RoundPredicate::isAboutAltered)
                .isEmpty();
    }

    /** Each way to ask less of one round, the weakest first. */
    List<Change<P>> weaker(int row, int place) {
        Row<P> of = rows.get(row);
        return IntStream.range(NOTHING, isWeakened(row) ? of.chosen().get(place) : NOTHING)
                .mapToObj(form -> {
                    List<Integer> chosen = new ArrayList<>(of.chosen());
                    chosen.set(place, form);
                    return new Change<>(
                            form == NOTHING
                                    ? "without it"
                                    : "with " + name(of.forms().get(form)),
                            changed(row, chosen));
                })
                .toList();
    }

    private RoundAssumptions<P> changed(int row, List<Integer> chosen) {
        List<Row<P>> changed = new ArrayList<>(rows);
        changed.set(row, new Row<>(rows.get(row).forms(), chosen));
        return new RoundAssumptions<>(protocol, changed);
    }

    /** The predicates of one round. */
    List<String> names(int place) {
        return rows.stream()
                .filter(row -> row.chosen().get(place) != NOTHING)
                .map(row -> name(row.forms().get(row.chosen().get(place))))
                .distinct()
                .toList();
    }

    /** The weaker predicates that some rounds have in the place of an assumption. */
    List<String> inPlaceOf(int row) {
        Row<P> of = rows.get(row);
        return of.chosen().stream()
                .filter(form -> form != NOTHING && form < of.forms().size() - 1)
                .map(form -> name(of.forms().get(form)))
                .distinct()
                .toList();
    }

    /** The name of an assumption that is restricted to some rounds has those in it. */
    private static String name(Assumption<?> form) {
        return form.named().map(RoundPredicate::name).orElse(form.name());
    }

    /** The algorithm as if its class assumed this, so that its engines would go by it too. */
    Protocol<P> assumed() {
        Set<String> dropped = new HashSet<>();
        protocol.spec().enforced().ifPresent(enforced -> dropped.add(enforced.name()));
        List<Assumption<P>> added = new ArrayList<>();
        List<Row<P>> stated = of(protocol).rows();
        for (int i = 0; i < rows.size(); i++) {
            if (i >= stated.size() || !rows.get(i).chosen().equals(stated.get(i).chosen())) {
                stated.stream()
                        .skip(i)
                        .limit(1)
                        .forEach(row -> dropped.add(row.original().name()));
                added.addAll(assumptions(rows.get(i), i));
            }
        }
        Protocol<P> changed = protocol.withOwnClaims(spec -> {
            spec.include(protocol.spec(), name -> !dropped.contains(name));
            // classes of rounds cannot say where an assumption applies, since the parts of a sequence may share them
            added.forEach(it -> new SequenceSpecBuilder<>(spec).assume(it, true));
        });
        // where nothing is assumed of altered messages there are none, which would be more than was assumed
        return changed.isAltered() == protocol.isAltered()
                ? changed
                : changed.withOwnClaims(spec -> {
                    spec.include(changed.spec(), name -> true);
                    spec.assume(ValueFaults.atMostAltered(p -> p.n()));
                });
    }

    /** One for each form that some round has, under a name that no other row gives. */
    private List<Assumption<P>> assumptions(Row<P> row, int index) {
        return row.chosen().stream()
                .filter(form -> form != NOTHING)
                .distinct()
                .map(form -> {
                    Assumption<P> it = row.forms().get(form);
                    return new Assumption<>(
                            name(it) + " as assumption " + (index + 1),
                            it.claim(),
                            it.named(),
                            it.where(),
                            row.chosen().stream().map(form::equals).toList(),
                            protocol.roundOrder().opening());
                })
                .toList();
    }
}
