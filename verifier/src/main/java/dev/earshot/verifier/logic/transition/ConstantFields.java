package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Fields that {@code init} computes from n, the identity and the parameters, and that no round writes. The reader reads
 * their values in their place. After {@code quorum = n() / 2 + 1}, every stage thus sees the guard
 * {@code in.size() >= quorum} as if it had been written out.
 *
 * <p>That each field has this value is an invariant of the system. It is proved like any other, so the way in which the
 * fields are found is not trusted.
 */
@NullMarked
public final class ConstantFields {
    public static final ConstantFields NONE = new ConstantFields(List.of(), List.of());

    private final List<StateVariable> fields;
    /** What {@code init} does, to these fields and others. */
    private final List<Layout.Update> initial;

    private ConstantFields(List<StateVariable> fields, List<Layout.Update> initial) {
        this.fields = fields;
        this.initial = initial;
    }

    /** The constant fields of a system. One that has a default value is none: its author has yet to write it. */
    public static ConstantFields of(RoundSystem system) {
        return unchanging(system)
                .where(field -> !isDefault(field.layout(), system.initial().updates()));
    }

    private static ConstantFields unchanging(RoundSystem system) {
        Set<Function> rigid = new HashSet<>(List.of(Function.N, Function.POSITION, Function.IN_TURN));
        rigid.addAll(system.parameters());
        List<Layout.Update> initial = system.initial().updates();
        return new ConstantFields(system.variables(), initial)
                .where(field -> hasFixedShape(field.layout())
                        && updatesOf(field, initial).stream()
                                .allMatch(it -> rigid.containsAll(Rewriting.functions(it.value()))))
                .keptBy(system);
    }

    /** Whether it is 0, false, the first constant of an enum or an empty set, or holds only these. */
    private static boolean isDefault(Layout layout, List<Layout.Update> initial) {
        List<Function> content = (layout instanceof Layout.Maybe maybe ? maybe.content() : layout).functions();
        return initial.stream()
                .filter(it -> content.contains(it.function()))
                .allMatch(it -> isFirstOfItsType(it.value()));
    }

    private static boolean isFirstOfItsType(Term value) {
        return value instanceof Literal literal
                ? literal.value() == 0
                : value instanceof Apply constant
                        && constant.symbol() instanceof Shape shape
                        && shape.kind() == Shape.Kind.CONSTANT
                        && shape.index() == 0;
    }

    /** Those of which an invariant that was found speaks, and that the system may therefore not read. */
    public static List<StateVariable> replacedIn(RoundSystem system) {
        Set<Function> mentioned = new HashSet<>();
        system.presence()
                .forEach(fact ->
                        mentioned.addAll(Rewriting.functions(fact.at().get(0).formula())));
        return mentioned.isEmpty()
                ? List.of()
                : unchanging(system).where(field -> !Collections.disjoint(field.functions(), mentioned)).fields;
    }

    private static boolean hasFixedShape(Layout layout) {
        if (layout instanceof Layout.Product product) {
            return product.components().stream().allMatch(ConstantFields::hasFixedShape);
        }
        if (layout instanceof Layout.Maybe maybe) {
            return hasFixedShape(maybe.content());
        }
        if (layout instanceof Layout.Keyed array) {
            return array.length().isPresent()
                    && array.content().filter(ConstantFields::hasFixedShape).isPresent();
        }
        return layout instanceof Layout.Plain || layout instanceof Layout.Members;
    }

    public ConstantFields where(Predicate<StateVariable> test) {
        return new ConstantFields(fields.stream().filter(test).toList(), initial);
    }

    /** Those that every round of the system leaves as they are. */
    public ConstantFields keptBy(RoundSystem system) {
        return where(field -> system.rounds().stream()
                .flatMap(round -> updatesOf(field, round.updates()).stream())
                .allMatch(Layout.Update::keeps));
    }

    public int size() {
        return fields.size();
    }

    /** Replaces the fields in a term by their values, at any moment. */
    public UnaryOperator<Term> replacing() {
        Map<Function, Layout.Update> values = new HashMap<>();
        for (StateVariable field : fields) {
            for (Layout.Update value : updatesOf(field, initial)) {
                for (Tense moment : Tense.values()) {
                    values.put(moment.of(value.function()), value);
                }
            }
        }
        return Rewriting.rewriter(part -> {
            Layout.Update value = part instanceof Apply use ? values.get(use.symbol()) : null;
            return value == null ? part : value.at(((Apply) part).arguments());
        });
    }

    /** The value of a field as code sees it. */
    public Datum read(StateVariable field, Term process, Tense moment) {
        Datum held = field.layout().read(process, moment);
        return has(field) ? held.map(replacing()) : held;
    }

    /** The values at the end of a round, in which a field that still has its constant value is left as it is. */
    public List<Datum> unchanged(List<StateVariable> variables, Var process, List<Datum> values) {
        return IntStream.range(0, values.size())
                .mapToObj(i -> {
                    StateVariable field = variables.get(i);
                    boolean isKept = has(field)
                            && field.layout().write(process, values.get(i)).stream()
                                    .allMatch(
                                            it -> it.value().equals(replacing().apply(it.before())));
                    return isKept ? field.layout().read(process, Tense.NOW) : values.get(i);
                })
                .toList();
    }

    private boolean has(StateVariable field) {
        return fields.stream().anyMatch(it -> it.functions().equals(field.functions()));
    }

    /** The system, which was read with these constants, with an invariant for each. */
    public RoundSystem statedIn(RoundSystem system) {
        List<GuidedClaim> invariants =
                fields.stream().map(field -> invariant(field, system)).toList();
        return system.withFound(FoundNames.apart(invariants, FoundNames.taken(system)));
    }

    private GuidedClaim invariant(StateVariable field, RoundSystem system) {
        Term formula = Terms.and(updatesOf(field, initial).stream()
                .map(it -> Terms.forAll(it.arguments(), Terms.eq(it.before(), it.value())))
                .toList());
        CodePlace code = system.rounds().get(0).where();
        return new GuidedClaim(
                GuidedClaim.Kind.INVARIANT,
                field.name() + " is constant",
                new CodePlace(code.file(), 0, code.packageName()),
                system.rounds().stream()
                        .map(round -> new GuidedClaim.At(round.index(), formula, List.of()))
                        .toList());
    }

    private static List<Layout.Update> updatesOf(StateVariable field, List<Layout.Update> all) {
        List<Function> functions = field.functions();
        return all.stream().filter(it -> functions.contains(it.function())).toList();
    }
}
