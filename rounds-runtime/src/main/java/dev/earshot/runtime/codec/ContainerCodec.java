package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionForm;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.CopyableCollections;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes collections, maps and arrays, as docs/formats/wire.md describes. */
@NullMarked
final class ContainerCodec implements ValueCodec {
    /** What becomes of a value that is declared as {@code List} or {@code Map}. Other types always keep their form, and a sorted map its order. */
    enum Forms {
        /** It is written without its form, and read as immutable. */
        IMMUTABLE,
        /** It is written without its form, and read as mutable, for a receiver that may change its copy. */
        MUTABLE,
        /** It keeps its form. */
        KEPT
    }

    private static final int HAS_NULL = 1;
    private static final int READ_ONLY = 2;
    private static final int FLAG_BITS = 2;
    private static final List<CollectionForm> FORMS = List.of(CollectionForm.values());

    private final ValueType type;
    private final ValueCodec[] elements;
    private final Forms forms;
    private final ComparatorRegistry comparators;
    private final boolean nulls;
    /** What is read where no form is written. */
    private final CollectionTraits implied;

    /**
     * The codec of a type, given that of its elements, or those of its keys and values.
     *
     * @param nulls whether those can write null
     */
    ContainerCodec(ValueType type, ValueCodec[] elements, boolean nulls, Forms forms, ComparatorRegistry comparators) {
        this.type = type;
        this.elements = elements;
        this.nulls = nulls;
        this.comparators = comparators;
        this.forms = type.raw() == List.class || type.raw() == Map.class ? forms : Forms.KEPT;
        if (type.raw() == Map.class) {
            implied = new CollectionTraits(CollectionForm.LINKED_HASH_MAP, forms != Forms.MUTABLE, null);
        } else if (type.raw() == List.class && forms != Forms.MUTABLE) {
            implied = new CollectionTraits(CollectionForm.IMMUTABLE_LIST, false, null);
        } else {
            implied = type.kind() == ValueKind.ARRAY
                    ? new CollectionTraits(CollectionForm.ARRAY_LIST, false, null)
                    : CollectionTraits.defaultOf(type);
        }
    }

    @Override
    @SuppressWarnings({"EnumOrdinal", "NullAway"}) // the codecs of states take null
    public void write(Object value, ByteWriter out) {
        CopyableCollections.requireUnlessList(value);
        @Nullable Object[] parts = CompositeValues.of(value);
        boolean isKept = (forms == Forms.KEPT || (forms == Forms.MUTABLE && nulls)) && type.kind() != ValueKind.ARRAY;
        CollectionTraits container = isKept ? CollectionTraits.of(value) : formless(value);
        boolean marked = type.content().kind() != ValueKind.VOID
                && ((!nulls && Arrays.asList(parts).contains(null)) || (isKept && CollectionTraits.isLenient(value)));
        if (marked || !container.equals(implied)) {
            out.writeNumber(~(container.form().ordinal() << FLAG_BITS
                    | (container.readOnly() ? READ_ONLY : 0)
                    | (marked ? HAS_NULL : 0)));
            if (container.form().isSorted()) {
                out.writeNumber(comparators
                        .number(container.comparator())
                        .orElseThrow(
                                () -> new ProtocolException("in a " + type + ", " + ComparatorRegistry.UNNUMBERED)));
            }
        }
        out.writeNumber(parts.length / elements.length);
        out.enter();
        for (int i = 0; i < parts.length; i++) {
            if (marked) {
                out.writeByte(parts[i] == null ? 0 : 1);
            }
            if (!marked || parts[i] != null) {
                elements[i % elements.length].write(parts[i], out);
            }
        }
        out.leave();
    }

    /** The implied form, unless the value is a map that finds and places its keys by their order. */
    private CollectionTraits formless(Object value) {
        CollectionTraits own = type.raw() == Map.class ? CollectionTraits.of(value) : implied;
        return own.form() == CollectionForm.TREE_MAP || own.form() == CollectionForm.ENUM_MAP
                ? new CollectionTraits(own.form(), implied.readOnly(), own.comparator())
                : implied;
    }

    @Override
    public Object read(ByteReader in) {
        in.enter();
        long first = in.readNumber();
        CollectionTraits container = implied;
        boolean hasForm = first < 0 && ~first >> FLAG_BITS < FORMS.size();
        if (hasForm) {
            CollectionForm form = FORMS.get((int) ~first >> FLAG_BITS);
            container = new CollectionTraits(
                    form,
                    (~first & READ_ONLY) != 0,
                    form.isSorted()
                            ? comparators.all().get((int)
                                    in.readNumber(0, comparators.all().size() - 1L))
                            : null);
        }
        boolean marked = hasForm && (~first & HAS_NULL) != 0;
        // it grows with what is read, and not with what is announced
        List<@Nullable Object> parts = new ArrayList<>();
        for (int left = in.length(hasForm ? in.readNumber() : first); left > 0; left--) {
            for (ValueCodec element : elements) {
                parts.add(marked && in.readChoice(1) == 0 ? null : element.read(in));
            }
        }
        in.leave();
        try {
            if (type.kind() == ValueKind.ARRAY) {
                return CompositeValues.make(type, parts.toArray());
            }
            return marked && container.form().isImmutable()
                    ? type.raw().cast(container.lenient(parts.toArray()))
                    : container.makeExactly(type, parts.toArray());
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new MalformedException("no " + type + " can be made of what was read", e);
        }
    }
}
