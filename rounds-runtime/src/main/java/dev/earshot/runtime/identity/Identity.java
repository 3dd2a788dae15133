package dev.earshot.runtime.identity;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess.Revision;
import dev.earshot.specs.lockstep.PrintedLines;
import dev.earshot.specs.lockstep.ProcessConstants;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the members, clients and journals of a group must share: names, parameters, the shapes of values, behaviour and
 * the declared revision. Members and journals must also share instructions and constructor arguments. No comment or claim
 * changes any of these. Immutable. {@code docs/formats/identity.md} has the stored form.
 */
public final class Identity {
    /** The most bytes that a stored form may have. */
    public static final int LARGEST = 1 << 16;

    private static final Codec<String> TEXT = Codec.of(String.class);

    private final Map<String, String> entries;
    private final int revision;
    private final int compatibleFrom;
    private final byte[] bytes;

    private Identity(Map<String, String> entries) {
        this.entries = Collections.unmodifiableMap(entries);
        this.revision = number(entries, IdentityKeys.REVISION);
        this.compatibleFrom = number(entries, IdentityKeys.COMPATIBLE_FROM);
        ByteWriter out = new ByteWriter();
        out.writeNumber(entries.size());
        entries.forEach((key, value) -> {
            TEXT.write(key, out);
            TEXT.write(value, out);
        });
        this.bytes = out.take();
    }

    /**
     * The identity of this many groups of the same n members. It runs the algorithm, so make it once.
     *
     * @param values what the type parameter of the algorithm stands for
     * @throws ProtocolException if inputs, messages or results cannot be written as bytes, if the revision is invalid, or
     *     if there is none and a class file cannot be read
     */
    public static Identity of(String group, int n, int groups, Protocol<?> protocol, Class<?> values) {
        // the application may have set up its logging since it loaded the algorithm
        PrintedLines.silenceSearches(protocol.type());
        // these refuse the types that have no shape
        MessageCodec.of(protocol, values);
        Codec.ofInputs(protocol, values);
        Map<String, String> entries = LegacyIdentityText.entriesOf(group, n, groups, protocol, values);
        Revision declared = protocol.type().getAnnotation(Revision.class);
        if (declared != null) {
            declare(declared, protocol.type(), entries);
        }
        BehaviourRun.Types types = BehaviourRun.Types.of(protocol, values);
        List<String> names = protocol.fields().names();
        entries.put(
                IdentityKeys.STATE,
                TypeLayouts.joined(IntStream.range(0, names.size())
                        .mapToObj(i -> names.get(i) + ": "
                                + TypeLayouts.stored(types.fields().get(i)))));
        entries.put(
                IdentityKeys.MESSAGES,
                TypeLayouts.joined(IntStream.range(0, types.messages().size())
                        .mapToObj(i -> (i < protocol.roundOrder().opening() ? TypeLayouts.ONCE : "")
                                + TypeLayouts.sent(types.messages().get(i)))));
        entries.put(IdentityKeys.INPUT, TypeLayouts.joined(Stream.of(TypeLayouts.sent(types.input()))));
        entries.put(IdentityKeys.RESULT, TypeLayouts.joined(Stream.of(TypeLayouts.stored(types.output()))));
        SealedCaseOrder.name(protocol, values, entries);
        entries.put(
                IdentityKeys.ROUNDS,
                TypeLayouts.joined(protocol.rounds().stream().map(Class::getSimpleName)));
        boolean isCompared = declared == null || declared.compareBehaviour();
        Map.Entry<String, String> behaviour = isCompared
                ? BehaviourHash.of(protocol, n, values, Duration.ofSeconds(BehaviourHash.PATIENCE_SECONDS))
                : BehaviourHash.unknown("its @Revision says so");
        entries.put(behaviour.getKey(), behaviour.getValue());
        List<ProcessConstants.Constant> fields = ProcessConstants.ofFirstRecipe(protocol::make);
        List<String> constants = isCompared ? finals(fields) : List.of();
        if (!constants.isEmpty()) {
            entries.put(IdentityKeys.CONSTANTS, TypeLayouts.joined(constants.stream()));
        }
        InstructionHash.put(protocol, types, fields, entries);
        return new Identity(entries);
    }

    private static List<String> finals(List<ProcessConstants.Constant> fields) {
        return fields.stream()
                .filter(constant -> constant.kind() == ProcessConstants.Kind.FINAL)
                .map(ProcessConstants.Constant::text)
                .sorted()
                .toList();
    }

    private static void declare(Revision declared, Class<?> type, Map<String, String> entries) {
        int from = declared.compatibleFrom() == Revision.NONE ? declared.value() : declared.compatibleFrom();
        if (from < 0 || from > declared.value()) {
            throw new ProtocolException(type.getName() + " has @RoundProcess.Revision(value = " + declared.value()
                    + ", compatibleFrom = " + from + "); revisions are counted from 0, and compatibleFrom names an"
                    + " earlier one");
        }
        entries.put(IdentityKeys.REVISION, Integer.toString(declared.value()));
        entries.put(IdentityKeys.COMPATIBLE_FROM, Integer.toString(from));
    }

    /**
     * The little that is known of a member or journal that has only a {@linkplain #text text}: names and parameters, and
     * that its revision is 0.
     *
     * @throws MalformedException if this is no such text
     */
    public static Identity ofText(String text) {
        if (text.length() > LARGEST) {
            throw tooLarge(text.length());
        }
        return new Identity(LegacyIdentityText.entries(text));
    }

    /**
     * Reads what {@link #bytes} gave, in this or any other release. Unknown entries are kept, and not compared.
     *
     * @throws MalformedException if the bytes are no identity
     */
    public static Identity read(byte[] stored) {
        if (stored.length > LARGEST) {
            throw tooLarge(stored.length);
        }
        ByteReader in = new ByteReader(stored);
        Map<String, String> entries = new LinkedHashMap<>();
        for (int left = in.readLength(); left > 0; left--) {
            entries.put(TEXT.read(in), TEXT.read(in));
        }
        for (String key : IdentityKeys.REQUIRED) {
            if (!entries.containsKey(key)) {
                throw new MalformedException("its identity has no entry '" + key + "'");
            }
        }
        return new Identity(entries);
    }

    private static MalformedException tooLarge(int size) {
        return new MalformedException("its identity has " + size + " bytes, and " + LARGEST + " are allowed");
    }

    private static int number(Map<String, String> entries, String key) {
        String text = entries.getOrDefault(key, "");
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new MalformedException(
                    "its identity has the " + key + " '" + IdentityDiff.shown(text) + "', which is not a number");
        }
    }

    /** The stored form: the number of entries, then the key and the value of each as texts. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** The entries in their stored order, to show them. Those that were read may hold any characters. */
    public Map<String, String> entries() {
        return entries;
    }

    /** The text that hellos and greetings carry, and that journals of format 1 have stored. */
    public String text() {
        return get(IdentityKeys.TEXT);
    }

    /**
     * This identity as the successor of the one in a journal. It takes over that one's {@linkplain #text text}, which the
     * members that are not upgraded yet still expect, unless its revision excludes them.
     *
     * @throws IllegalArgumentException if the two have a {@linkplain #difference difference}
     */
    public Identity after(Identity stored) {
        difference(stored).ifPresent(difference -> {
            throw new IllegalArgumentException(difference);
        });
        if (compatibleFrom > 0 || text().equals(stored.text())) {
            return this;
        }
        Map<String, String> inherited = new LinkedHashMap<>(entries);
        inherited.put(IdentityKeys.TEXT, stored.text());
        return new Identity(inherited);
    }

    /**
     * Why the two must not work together, and what to do; empty if they may. The words call this one "here" and the
     * other "there". The verdict is the same from both sides.
     */
    public Optional<String> difference(Identity other) {
        return IdentityDiff.first(this, other);
    }

    /**
     * Like {@link #difference}, for a side that takes no steps and only reads or writes values, as a client does. It
     * needs neither the same instructions nor the same constructor arguments.
     */
    public Optional<String> differenceForReader(Identity other) {
        Map<String, String> compared = new LinkedHashMap<>(entries);
        compared.keySet()
                .removeAll(List.of(IdentityKeys.INSTRUCTIONS, IdentityKeys.FIELDS, IdentityKeys.FIELDS_WITH_ATOMS));
        return new Identity(compared).difference(other);
    }

    /** What an operator may want to know of another identity that has no {@linkplain #difference difference}. */
    public Optional<String> note(Identity other) {
        return IdentityDiff.note(this, other);
    }

    /**
     * Whether it has shapes, which one {@linkplain #ofText of a text} lacks. If a journal without them
     * cannot be decoded, the cause may be another shape, and not damage.
     */
    public boolean isComplete() {
        return has(IdentityKeys.STATE);
    }

    /** Whether the fixed runs of the algorithm have ended in time, and repeat. */
    public boolean hasBehaviour() {
        return has(IdentityKeys.BEHAVIOUR);
    }

    int revision() {
        return revision;
    }

    /** Whether the revisions are equal, or the later one is declared compatible with the earlier one. */
    boolean admits(Identity other) {
        return revision == other.revision
                || (revision > other.revision ? compatibleFrom <= other.revision : other.compatibleFrom <= revision);
    }

    boolean has(String key) {
        return entries.containsKey(key);
    }

    String get(String key) {
        return entries.getOrDefault(key, "");
    }

    /** Whether the stored forms say the same; {@link #difference} says whether two identities fit. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Identity identity && entries.equals(identity.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    /** Names and parameters, as in {@code 'votes' (n=3, LastVoting<String>, revision 2)}. */
    @Override
    public String toString() {
        return IdentityDiff.shown("'" + get(IdentityKeys.GROUP) + "' (n=" + get(IdentityKeys.N)
                + (get(IdentityKeys.GROUPS).equals("1") ? "" : ", groups=" + get(IdentityKeys.GROUPS)) + ", "
                + get(IdentityKeys.ALGORITHM)
                + (get(IdentityKeys.VALUES).isEmpty() ? "" : "<" + get(IdentityKeys.VALUES) + ">")
                + (get(IdentityKeys.PARAMETERS).isEmpty() ? "" : " {" + get(IdentityKeys.PARAMETERS) + "}")
                + (revision == 0 ? "" : ", revision " + revision) + ")");
    }
}
