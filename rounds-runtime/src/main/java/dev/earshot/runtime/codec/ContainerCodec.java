package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionForm;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ReadOnlyView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes collections, maps and arrays, as docs/formats/wire.md describes. */
@NullMarked
final class ContainerCodec implements ValueCodec {

    private static final int HAS_NULL = 1;
    private static final int READ_ONLY = 2;
    private static final int FLAG_BITS = 2;
    /** The flags and the form take these bits. Those above count the views that follow {@link ReadOnlyView#WHOLE}. */
    private static final int FORM_AND_FLAG_BITS = 8;

    private static final List<CollectionForm> FORMS = List.of(CollectionForm.values());
    private static final List<ReadOnlyView> VIEWS = List.of(ReadOnlyView.values());

    private final ValueType type;
    private final ValueCodec[] elements;
    private final ComparatorRegistry comparators;
    private final boolean nulls;
    /** What is read where no form is written. */
    private final CollectionTraits implied;

    /**
     * The codec of a type, given that of its elements, or those of its keys and values.
     *
     * @param nulls whether those can write null
     * @param impliesMutable whether a {@code List} or a {@code Map} without a written form can be changed
     */
    ContainerCodec(
            ValueType type,
            ValueCodec[] elements,
            boolean nulls,
            boolean impliesMutable,
            ComparatorRegistry comparators) {
        this.type = type;
        this.elements = elements;
        this.nulls = nulls;
        this.comparators = comparators;

        if (type.raw() == Map.class) {
            implied = new CollectionTraits(
                    CollectionForm.LINKED_HASH_MAP, impliesMutable ? ReadOnlyView.NONE : ReadOnlyView.WHOLE, null);
        } else if (type.raw() == List.class && !impliesMutable) {
            implied = new CollectionTraits(CollectionForm.IMMUTABLE_LIST, ReadOnlyView.NONE, null);
        } else {
            implied = type.kind() == ValueKind.ARRAY
                    ? new CollectionTraits(CollectionForm.ARRAY_LIST, ReadOnlyView.NONE, null)
                    : CollectionTraits.defaultOf(type);
        }
    }

    @Override
    @SuppressWarnings({"EnumOrdinal", "NullAway"}) // the codecs of states take null
    public void write(Object value, ByteWriter out) {
        boolean isArray = type.kind() == ValueKind.ARRAY;
        CollectionTraits container = isArray ? implied : CollectionTraits.checked(value, false);
        @Nullable Object[] parts = CompositeValues.of(value);
        boolean marked = type.content().kind() != ValueKind.VOID
                && ((!nulls && Arrays.asList(parts).contains(null)) || CollectionTraits.isLenient(value));
        if (marked || !container.equals(implied)) {
            out.writeNumber(~(container.form().ordinal() << FLAG_BITS
                    | (container.isReadOnly() ? (container.view().ordinal() - 1) << FORM_AND_FLAG_BITS | READ_ONLY : 0)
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

    @Override
    public Object read(ByteReader in) {
        in.enter();
        long first = in.readNumber();
        boolean hasForm = first < 0 && isTraits(~first);
        CollectionTraits container = hasForm ? readTraits(~first, in) : implied;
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

    private static boolean isTraits(long code) {
        long narrowing = code >> FORM_AND_FLAG_BITS;
        return formNumber(code) < FORMS.size()
                && narrowing < ((code & READ_ONLY) == 0 ? 1 : VIEWS.size() - 1)
                && view(code).fits(FORMS.get(formNumber(code)));
    }

    private static int formNumber(long code) {
        return (int) (code % (1 << FORM_AND_FLAG_BITS)) >> FLAG_BITS;
    }

    private static ReadOnlyView view(long code) {
        return (code & READ_ONLY) == 0 ? ReadOnlyView.NONE : VIEWS.get(1 + (int) (code >> FORM_AND_FLAG_BITS));
    }

    private CollectionTraits readTraits(long code, ByteReader in) {
        CollectionForm form = FORMS.get(formNumber(code));
        int comparator =
                form.isSorted() ? (int) in.readNumber(0, comparators.all().size() - 1L) : 0;
        return new CollectionTraits(form, view(code), comparators.all().get(comparator));
    }
}
