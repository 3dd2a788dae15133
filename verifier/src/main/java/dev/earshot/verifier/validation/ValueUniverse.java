package dev.earshot.verifier.validation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The values of one case. It draws objects, and keeps the elements of each sort in their order. */
@NullMarked
final class ValueUniverse implements JavaValues.Filling {
    private static final int TRIES = 300;
    private static final int PLAIN_TRIES = 100;

    final RandomGenerator random;
    private final World world;
    private final Drawing drawing;
    private final Optional<Structure> given;
    private final int n;
    private final ValidationCaseSettings common;
    private final int values;
    private final Map<Sort.Values, List<Object>> elements = new HashMap<>();

    /** @param given has the sizes of the sorts that are not drawn */
    ValueUniverse(World world, Drawing drawing, Optional<Structure> given, ValidationCaseSettings common) {
        this.world = world;
        this.random = world.random;
        this.drawing = drawing;
        this.given = given;
        this.n = world.n;
        this.common = common;
        this.values = 1 + random.nextInt(4);
    }

    PidSet subset(double density) {
        PidSet set = PidSet.empty();
        for (int p = 0; p < n; p++) {
            if (random.nextDouble() < density) {
                set = set.with(Pid.of(p));
            }
        }
        return set;
    }

    @Override
    public int n() {
        return n;
    }

    @Override
    public int width() {
        return common.width();
    }

    @Override
    public boolean coin() {
        return random.nextBoolean();
    }

    /** A random value of the sort, of a field of the type. */
    @Override
    public Value random(Sort sort, Class<?> type) {
        if (sort == Sort.BOOL) {
            return new Value.Truth(random.nextBoolean());
        }
        if (sort == Sort.INT) {
            return new Value.Int(drawing.integer(type, random.nextBoolean() ? world.phase : world.round()));
        }
        if (sort == Sort.PID) {
            return new Value.Process(random.nextInt(n));
        }
        if (sort instanceof Sort.Enumeration enumeration) {
            return new Value.Constant(
                    enumeration, random.nextInt(enumeration.constants().size()));
        }
        Sort.Values ordered = (Sort.Values) sort;
        return new Value.Element(ordered, random.nextInt(elements(ordered).size()));
    }

    /** The objects of the sort, in increasing order. */
    private List<Object> elements(Sort.Values sort) {
        List<Object> known = elements.get(sort);
        if (known == null) {
            boolean sized = given.isPresent() && given.get().sorts().contains(sort);
            known = drawing.values(sort.name(), sized ? given.get().size(sort) : values);
            elements.put(sort, known);
        }
        return known;
    }

    /** The object that the element stands for, each time another one where there are several equal ones. */
    Object object(Value.Element element) {
        return Drawing.copy(elements(element.sort()).get(element.rank()));
    }

    /** The value that stands for the object. */
    @Override
    public Value value(Object object, Sort sort) {
        return sort instanceof Sort.Values ordered
                ? new Value.Element(ordered, elements(ordered).indexOf(object))
                : JavaValues.value(object, sort);
    }

    /** A random object that the layout can hold. */
    @Nullable
    Object sample(Layout layout) {
        if (layout instanceof Layout.Plain plain) {
            return JavaValues.object(random(plain.function().result(), plain.type()), plain.type(), this::object);
        }
        if (layout instanceof Layout.Maybe maybe) {
            Object content = random.nextInt(3) == 0 ? null : sample(maybe.content());
            return maybe.optional() ? Optional.ofNullable(content) : content;
        }
        if (layout instanceof Layout.Product product) {
            return sample(product);
        }
        if (layout instanceof Layout.Choice choice) {
            return sample(
                    choice.cases().get(random.nextInt(choice.cases().size())).layout());
        }
        if (layout instanceof Layout.Keyed keyed) {
            return CollectionConverter.sample(keyed, this);
        }
        if (layout instanceof Layout.Table table) {
            Object usual = sample(table.content());
            double others = random.nextDouble();
            return PidMap.of(n, e -> random.nextDouble() < others ? sample(table.content()) : usual);
        }
        int kind = random.nextInt(8);
        return subset(kind == 0 ? 0 : kind == 1 ? 1 : random.nextDouble());
    }

    private Object sample(Layout.Product product) {
        for (int tries = 0; ; tries++) {
            List<@Nullable Object> parts = new ArrayList<>();
            product.components().forEach(component -> parts.add(sample(component)));
            try {
                return admitted(product, JavaValues.record(product.type(), parts));
            } catch (JavaValues.Rejected e) {
                drawing.plain(tries > PLAIN_TRIES);
                if (tries == TRIES) {
                    throw e;
                }
            } finally {
                drawing.plain(false);
            }
        }
    }

    /** Makes the values in the object elements of their sorts, in place of drawn ones. */
    void gather(Layout layout, Object object) {
        ValueLeafWalker.visit(layout, object, n, (sort, leaf) -> {
            if (sort instanceof Sort.Values ordered) {
                elements.putIfAbsent(ordered, List.of(leaf));
            }
        });
        admitted(layout, object);
    }

    /**
     * The object, whose values become elements of their sorts: the constructor of a record may have made new ones.
     *
     * @throws JavaValues.Rejected if it holds what no structure of this case can
     */
    Object admitted(Layout layout, Object object) {
        ValueLeafWalker.visit(layout, object, n, (sort, leaf) -> {
            if (sort instanceof Sort.Values ordered && !elements(ordered).contains(leaf)) {
                if (leaf.getClass() != elements(ordered).get(0).getClass()) {
                    throw new JavaValues.Rejected(new IllegalArgumentException("no value of " + sort + ": " + leaf));
                }
                TreeSet<Object> more = new TreeSet<>(elements(ordered));
                more.add(leaf);
                elements.put(ordered, List.copyOf(more));
                world.forgetStructure();
            }
        });
        return object;
    }

    /** Makes the invariants about null hold of drawn fields: where one does not, the references are set. */
    void repair(@Nullable Object[] fields) {
        if (!holdInvariants(fields)) {
            setReferences(fields);
        }
    }

    /** A record whose constructor does not accept that stays as it is, if the invariants allow it. */
    private void setReferences(@Nullable Object[] fields) {
        JavaValues.Rejected rejected = null;
        for (int i = 0; i < fields.length; i++) {
            try {
                fields[i] = withoutNull(common.system().variables().get(i).layout(), fields[i]);
            } catch (JavaValues.Rejected e) {
                rejected = e;
            }
        }
        if (rejected != null && !holdInvariants(fields)) {
            throw rejected;
        }
    }

    /** The object with a random value for each null, also inside options and records. */
    private @Nullable Object withoutNull(Layout layout, @Nullable Object object) {
        if (layout instanceof Layout.Maybe maybe) {
            return maybe.optional()
                    ? ((Optional<?>) Objects.requireNonNull(object))
                            .map(content -> withoutNull(maybe.content(), content))
                    : withoutNull(maybe.content(), object == null ? sample(maybe.content()) : object);
        }
        if (layout instanceof Layout.Product product) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (int i = 0; i < product.components().size(); i++) {
                parts.add(withoutNull(
                        product.components().get(i), RecordSnapshot.component(Objects.requireNonNull(object), i)));
            }
            return admitted(product, JavaValues.record(product.type(), parts));
        }
        if (layout instanceof Layout.Choice choice) {
            for (Layout.Case each : choice.cases()) {
                if (each.type().isInstance(object)) {
                    return withoutNull(each.layout(), object);
                }
            }
        }
        return object;
    }

    /** Whether the invariants about null, each of which speaks of one process, hold of a process with these fields. */
    private boolean holdInvariants(@Nullable Object[] fields) {
        for (int fact = 0; fact < common.system().presence().size(); fact++) {
            if (common.constrained().get(fact).stream()
                    .allMatch(i -> common.constants()
                            .contains(common.system().variables().get(i)))) {
                continue;
            }
            Structure.Builder alone = Structure.of(1);
            for (int i : common.constrained().get(fact)) {
                Layout layout = common.system().variables().get(i).layout();
                if (!(layout instanceof Layout.Members)) {
                    JavaValues.write(layout, fields[i], 0, Tense.NOW, this, alone);
                }
            }
            if (!Evaluator.holds(
                    common.system().presence().get(fact).at().get(0).formula(), alone.build())) {
                return false;
            }
        }
        return true;
    }

    void size(Function function, Structure.Builder builder) {
        size(function.result(), builder);
        function.parameters().forEach(sort -> size(sort, builder));
    }

    void size(Sort sort, Structure.Builder builder) {
        if (sort instanceof Sort.Values ordered) {
            builder.values(ordered, elements(ordered).size());
        }
    }
}
