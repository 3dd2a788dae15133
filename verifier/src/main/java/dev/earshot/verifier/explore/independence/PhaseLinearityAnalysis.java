package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An abstract interpretation of the integers of a relation, for one group: the {@link PhaseLinearForm}s that each can have. */
@NullMarked
final class PhaseLinearityAnalysis {
    /** After so many changes, a field is taken to hold any number. */
    private static final int WIDENING = 8;

    /** A number beyond this is no phase that a run reaches, and serves as a sentinel. */
    private static final double FAR = 0x1p30;

    private final RoundSystem system;
    private final int n;
    private final Map<Function, List<PhaseLinearForm>> functions = new HashMap<>();
    private final Map<Function, Integer> changes = new HashMap<>();
    private final Set<Function> counters = new HashSet<>();
    /** The fields that are taken to hold timestamps only, whatever constants are stored in them. */
    private final Set<Function> ordered;

    private final TermMemo<List<PhaseLinearForm>> known = new TermMemo<>();

    PhaseLinearityAnalysis(RoundSystem system, int n, Map<String, Integer> parameters, boolean fromAnyState) {
        this(system, n, parameters, fromAnyState, Set.of());
    }

    /** The same where these fields hold timestamps only, except in the initial state that claims look back to. */
    PhaseLinearityAnalysis(RoundSystem system, int n, Map<String, Integer> parameters, Set<Function> ordered) {
        this(system, n, parameters, false, ordered);
    }

    private PhaseLinearityAnalysis(
            RoundSystem system, int n, Map<String, Integer> parameters, boolean fromAnyState, Set<Function> ordered) {
        this.ordered = ordered;
        this.system = system;
        this.n = n;
        functions.put(Function.N, List.of(PhaseLinearForm.between(n, n)));
        functions.put(Vocabulary.PHASE, List.of(new PhaseLinearForm(1, 0, 0, 0, 0)));
        for (Function parameter : system.parameters()) {
            Integer value = parameters.get(Vocabulary.fieldOf(parameter));
            functions.put(
                    parameter, List.of(value == null ? PhaseLinearForm.ANY : PhaseLinearForm.between(value, value)));
        }
        updates()
                .forEach(update ->
                        setAlways(update.function(), fromAnyState ? List.of(PhaseLinearForm.ANY) : List.of()));
        operators().forEach(operator -> functions.put(operator.function(), List.of()));
        ordered.forEach(field -> setAlways(field, List.of(PhaseLinearForm.timestamp(1))));
        ordered.forEach(field -> functions.put(Tense.INITIAL.of(field), List.of(PhaseLinearForm.ANY)));
        system.initial().updates().forEach(this::findCounter);
        for (boolean grows = true; grows; known.clear()) {
            grows = false;
            for (MailboxOperator operator : operators()) {
                grows |= widen(operator.function(), of(operator.key()).stream());
            }
            for (Layout.Update update : updates()) {
                if (!counters.contains(update.function()) && !ordered.contains(update.function())) {
                    grows |=
                            widen(update.function(), of(update.value()).stream().map(PhaseLinearityAnalysis::stored));
                    setAlways(update.function(), of(update.function()));
                }
            }
        }
    }

    private List<Layout.Update> updates() {
        return Stream.concat(
                        system.initial().updates().stream(),
                        system.rounds().stream().flatMap(round -> round.updates().stream()))
                .filter(update -> update.function().result() == Sort.INT)
                .toList();
    }

    private List<MailboxOperator> operators() {
        return system.rounds().stream()
                .flatMap(round -> round.operators().stream())
                .filter(operator -> operator.function().result() == Sort.INT)
                // a choice gives an element, of which its key says nothing
                .filter(operator -> !operator.isChoice())
                .toList();
    }

    private void setAlways(Function field, List<PhaseLinearForm> forms) {
        for (Tense moment : Tense.values()) {
            functions.put(moment.of(field), forms);
        }
    }

    /** A field to which each round adds a constant is the phase under another name. */
    private void findCounter(Layout.Update start) {
        Function field = start.function();
        if (field.result() != Sort.INT
                || ordered.contains(field)
                || Rewriting.functions(start.value()).stream()
                        .anyMatch(it -> it.role() == Role.STATE || it.role() == Role.INITIAL)
                || of(start.value()).size() != 1) {
            return;
        }
        PhaseLinearForm first = of(start.value()).get(0);
        long last = 0;
        long sum = 0;
        for (RoundRelation round : system.rounds()) {
            last = sum;
            for (Layout.Update update : round.updates()) {
                if (update.function().equals(field)) {
                    Term step = Terms.sub(update.value(), Terms.apply(field, List.copyOf(update.arguments())));
                    if (round.index() < system.places().opening() && !step.equals(Terms.integer(0))) {
                        // an opening round comes only once
                        return;
                    } else if (step.equals(Terms.apply(Function.N))) {
                        sum += n;
                    } else if (step instanceof Literal constant
                            && constant.value() >= 0
                            && constant.value() < Short.MAX_VALUE) {
                        sum += constant.value();
                    } else {
                        return;
                    }
                }
            }
        }
        if (sum > 0 && first.isPlain()) {
            counters.add(field);
            setAlways(field, List.of(first.plus(new PhaseLinearForm(sum, 0, 0, 0, (double) sum))));
            functions.put(Tense.NOW.of(field), List.of(first.plus(new PhaseLinearForm(sum, 0, 0, 0, (double) last))));
            functions.put(Tense.INITIAL.of(field), List.of(first));
        }
    }

    /** Bounds the fields that no round moves by more than 1, except to a bounded number, by the limit on rounds. */
    void boundByRounds() {
        for (Layout.Update start : system.initial().updates()) {
            Function field = start.function();
            if (mayGrow(field)) {
                Set<Term> seen = new HashSet<>();
                List<PhaseLinearForm> origins = new ArrayList<>(of(start.value()));
                updates().stream()
                        .filter(update -> update.function().equals(field))
                        .forEach(update -> addOrigins(
                                update.value(), Terms.apply(field, List.copyOf(update.arguments())), seen, origins));
                if (origins.stream().allMatch(PhaseLinearForm::isPlain)) {
                    setAlways(field, sums(origins, List.of(PhaseLinearForm.between(-Limits.ROUNDS, Limits.ROUNDS))));
                }
            }
        }
        known.clear();
    }

    private void addOrigins(Term value, Term old, Set<Term> seen, List<PhaseLinearForm> origins) {
        if (value instanceof Apply choice && choice.is(Operator.ITE)) {
            if (seen.add(choice)) {
                choice.arguments().subList(1, 3).forEach(each -> addOrigins(each, old, seen, origins));
            }
        } else if (!(Terms.sub(value, old) instanceof Literal step && -1 <= step.value() && step.value() <= 1)) {
            origins.addAll(of(value));
        }
    }

    /** Whether no bound was found on what the code adds up in the field. */
    boolean mayGrow(Function field) {
        return changes.getOrDefault(field, 0) > WIDENING;
    }

    /** The fields for which no bound was found. */
    Set<Function> growing() {
        return updates().stream()
                .map(Layout.Update::function)
                .filter(this::mayGrow)
                .collect(Collectors.toSet());
    }

    /** The fields that count the phases. */
    Set<Function> counters() {
        return counters;
    }

    /** Whether a field counts the phases. */
    boolean hasCounter() {
        return !counters.isEmpty();
    }

    /** What a field holds after the value was stored, if {@link PhaseUse} admits that. */
    private static PhaseLinearForm stored(PhaseLinearForm value) {
        return value.isPlain() ? value : PhaseLinearForm.timestamp(Math.max(1, Math.max(value.added(), value.phase())));
    }

    private boolean widen(Function function, Stream<PhaseLinearForm> more) {
        List<PhaseLinearForm> before = of(function);
        List<PhaseLinearForm> fresh = more.filter(each -> before.stream().noneMatch(old -> covers(old, each)))
                .toList();
        if (fresh.isEmpty()) {
            return false;
        }
        boolean isRestless = changes.merge(function, 1, Integer::sum) > WIDENING;
        functions.put(
                function,
                merged(Stream.concat(
                        before.stream(),
                        fresh.stream().map(each -> isRestless && each.isPlain() ? PhaseLinearForm.ANY : each))));
        return true;
    }

    private static boolean covers(PhaseLinearForm old, PhaseLinearForm other) {
        return shape(old).equals(shape(other)) && old.least() <= other.least() && old.greatest() >= other.greatest();
    }

    /** By how much the field grows in each phase; 0 if it holds no phases. */
    long scale(Function field) {
        return of(field).stream()
                .mapToLong(each -> Math.max(each.added(), each.phase()))
                .max()
                .orElse(0);
    }

    private List<PhaseLinearForm> of(Function function) {
        return functions.getOrDefault(
                function,
                List.of(function.role() == Role.RING ? PhaseLinearForm.between(0, n - 1) : PhaseLinearForm.ANY));
    }

    /** The forms of an integer term. */
    List<PhaseLinearForm> of(Term term) {
        return known.of(term, this::compute);
    }

    private List<PhaseLinearForm> compute(Term term) {
        if (term instanceof Literal literal) {
            return List.of(PhaseLinearForm.between(0, 0).plus(literal.value()));
        }
        if (!(term instanceof Apply apply)) {
            return List.of(term instanceof Bind ? PhaseLinearForm.between(0, n) : PhaseLinearForm.ANY);
        }
        if (apply.symbol() instanceof Function function) {
            return of(function);
        }
        if (apply.is(Operator.ITE)) {
            return merged(Stream.concat(of(apply.argument(1)).stream(), of(apply.argument(2)).stream()));
        }
        if (apply.is(Operator.ADD)) {
            return apply.arguments().stream()
                    .map(this::of)
                    .reduce(PhaseLinearityAnalysis::sums)
                    .orElseThrow();
        }
        if (apply.is(Operator.MUL)) {
            return multiples(((Literal) apply.argument(0)).value(), apply.argument(1));
        }
        return apply.is(Operator.DIV) ? multiples(1, apply) : List.of(PhaseLinearForm.ANY);
    }

    private List<PhaseLinearForm> multiples(long factor, Term term) {
        return merged(
                term instanceof Apply quotient && quotient.is(Operator.DIV)
                        ? of(quotient.argument(0)).stream()
                                .map(each -> each.divided(((Literal) quotient.argument(1)).value(), factor))
                        : of(term).stream().map(each -> each.times(factor)));
    }

    /** The forms of a difference. */
    List<PhaseLinearForm> of(Term minuend, Term subtrahend) {
        return sums(
                of(minuend),
                of(subtrahend).stream().map(PhaseLinearForm::negated).toList());
    }

    private static List<PhaseLinearForm> sums(List<PhaseLinearForm> left, List<PhaseLinearForm> right) {
        return merged(left.stream().flatMap(one -> right.stream().map(one::plus)));
    }

    /** Sentinels are kept apart from small offsets. */
    private static List<PhaseLinearForm> merged(Stream<PhaseLinearForm> forms) {
        Map<List<?>, PhaseLinearForm> byShape = new LinkedHashMap<>();
        forms.forEach(each -> byShape.merge(
                List.of(shape(each), each.least() > FAR, each.greatest() < -FAR),
                each,
                (one, other) -> covers(one, other) ? one : one.spanning(other)));
        return List.copyOf(byShape.values());
    }

    private static List<Long> shape(PhaseLinearForm form) {
        return List.of(form.phase(), form.added(), form.subtracted());
    }
}
