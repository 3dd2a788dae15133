package dev.earshot.verifier.bytecode.library;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An algorithm around one use. Its first round runs the use, and its second may change a collection.
 *
 * @param source where the collections are that the use is given
 * @param store how its result is kept
 */
@NullMarked
record LibraryUseProgram(
        LibraryUse use, SampleElementType element, Place place, Source source, Store store, Change change) {
    /** Where code may stand. An output with a string in it is inspected, and not translated. */
    enum Place {
        UPDATE,
        SEND,
        INIT,
        INITIALISER,
        CONSTANT,
        CLAIM,
        ASSUMPTION,
        OUTPUT,
        INSPECTED_OUTPUT,
        ENOUGH
    }

    enum Source {
        LOCAL,
        FIELD,
        RECORD
    }

    /** In the type and the expression, T is the type of the result and $ the result. */
    enum Store {
        FIELD("T", "$", "kept"),
        RECORD("Box<T>", "new Box<>($)", "kept.it()"),
        OPTIONAL("Optional<T>", "Optional.of($)", "kept.get()"),
        ELEMENT("List<T>", "List.<T>of($)", "kept.get(0)"),
        MAP_VALUE("Map<Integer, T>", "Holder.map($)", "kept.get(0)"),
        OBJECT("Holder<T>", "new Holder<>($)", "kept.it");

        private final String type;
        private final String code;
        private final String content;

        Store(String type, String code, String content) {
            this.type = type;
            this.code = code;
            this.content = content;
        }
    }

    enum Change {
        NOTHING,
        SOURCE,
        RESULT
    }

    /** A collection that a use may name, with the statements that fill it. */
    private record Given(String name, String type, String filling) {}

    private static final List<Given> GIVEN = List.of(
            new Given("list", "List<E>", "new ArrayList<>(List.of(a, b));"),
            new Given("deque", "Deque<E>", "new ArrayDeque<>(List.of(a, b));"),
            new Given("set", "Set<E>", "new HashSet<>(List.of(a, b));"),
            new Given("tree", "TreeSet<E>", "new TreeSet<>(List.of(a, b));"),
            new Given("map", "Map<E, Integer>", "new HashMap<>(); map.put(a, 1); map.put(b, 2);"),
            new Given("sorted", "TreeMap<E, Integer>", "new TreeMap<>(); sorted.put(a, 1); sorted.put(b, 2);"),
            new Given("array", "E[]", "new RAW[] {a, b};"));

    static final String SHARED = """
            import dev.earshot.specs.*; import dev.earshot.specs.heardof.*; import java.math.*;
            import java.util.*; import java.util.function.*; import java.util.stream.*;
            enum K { A, B }
            sealed interface S permits One, Two {}
            record One(int v) implements S {}
            record Two() implements S {}
            record Ranked(int v) implements Comparable<Ranked> {
                public int compareTo(Ranked other) { return Integer.compare(v, other.v); }
            }
            record Box<T>(T it) {}
            final class Holder<T> {
                T it;
                Holder(T it) { this.it = it; }
                static <T> Map<Integer, T> map(T it) { Map<Integer, T> map = new HashMap<>(); map.put(0, it); return map; }
            }
            """;

    private static final String TEMPLATE = """
            final class NAME extends RoundProcess<Integer, Object> {
                int x;
                int y;
                <FIELDS>
                static E e(int i, Pid p) { return <ELEMENT>; }
                <USE>
                protected void init(Integer input) { x = input > 0 ? 1 : 0; <INIT> }
                protected List<Round<?>> rounds() { return List.of(new Step(), new Later()); }
                public Optional<Object> output() { return <OUTPUT>; }
                final class Step extends Round<<MESSAGE>> {
                    public void send(Outbox<<MESSAGE>> out) { <SEND> }
                    public void update(Mailbox<<MESSAGE>> in) { <UPDATE> y = in.size(); }
                    public boolean enough(Mailbox<<MESSAGE>> in) { return <ENOUGH>; }
                }
                final class Later extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(x); }
                    public void update(Mailbox<Integer> in) { <LATER> x = in.countOf(0) > 1 ? 1 : 0; }
                }
                static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) { <CLAIMS> }
                }
            }
            """;

    LibraryUseProgram(LibraryUse use, SampleElementType element, Place place) {
        this(use, element, place, Source.LOCAL, Store.FIELD, Change.NOTHING);
    }

    /** The places where the use compiles and makes sense, its usual one first. */
    static List<Place> places(LibraryUse use) {
        return switch (use.home()) {
            case "update" -> List.of(Place.UPDATE);
            case "mailbox" -> List.of(Place.UPDATE, Place.ENOUGH);
            case "send" -> List.of(Place.SEND);
            case "claim" -> List.of(Place.CLAIM);
            case "assumption" -> List.of(Place.ASSUMPTION);
            case "unread" -> List.of(Place.UPDATE, Place.CONSTANT, Place.INSPECTED_OUTPUT);
            default ->
                Stream.of(Place.values())
                        .filter(each -> each != Place.ASSUMPTION)
                        .filter(each -> use.home().isEmpty() || (each != Place.INITIALISER && each != Place.CONSTANT))
                        .toList();
        };
    }

    static boolean takesCollection(LibraryUse use) {
        return GIVEN.stream().anyMatch(each -> use.mentions(each.name));
    }

    String text(String name) {
        String result = boxed(use.type());
        Map<String, String> holes = new HashMap<>(Map.of(
                "FIELDS", store.type.replace("T", result) + " kept;",
                "ELEMENT", element.code,
                "USE", method(),
                "OUTPUT", "Optional.empty()",
                "MESSAGE", "E",
                "SEND", "out.broadcast(e(x > 0 ? 1 : 0, id()));",
                "ENOUGH", "super.enough(in)"));
        place(holes, result);
        List<Given> held = source == Source.LOCAL ? List.of() : given();
        for (Given each : held) {
            boolean isBoxed = source == Source.RECORD;
            holes.merge(
                    "FIELDS",
                    (isBoxed ? "Box<%s> %sHeld;" : "%s %sHeld;").formatted(each.type, each.name),
                    String::concat);
            holes.merge(
                    "INIT",
                    "{ E a = e(0, id()); E b = e(1, id()); %s %s = %s %2$sHeld = %s; }"
                            .formatted(
                                    each.type,
                                    each.name,
                                    each.filling,
                                    isBoxed ? "new Box<>(" + each.name + ")" : each.name),
                    (old, first) -> first + old);
            if (change == Change.SOURCE) {
                holes.merge("LATER", changed(held(each), each.type), String::concat);
            }
        }
        if (change == Change.RESULT) {
            holes.put("LATER", "if (kept != null) { " + changed(store.content, use.type()) + " }");
        }
        return Pattern.compile("<(FIELDS|ELEMENT|USE|INIT|OUTPUT|MESSAGE|SEND|UPDATE|ENOUGH|LATER|CLAIMS)>")
                .matcher(TEMPLATE)
                .replaceAll(hole -> Matcher.quoteReplacement(holes.getOrDefault(hole.group(1), "")))
                .replaceAll("\\b[EO]\\b", element.type)
                .replace("RAW", element.type.replaceAll("<.*", ""))
                .replace("NAME", name);
    }

    private void place(Map<String, String> holes, String result) {
        String stored = "kept = " + store.code.replace("T", result).replace("$", call("", "x", "y")) + ";";
        String constant = "use(1, 2, Pid.of(0))";
        switch (place) {
            case UPDATE -> holes.put("UPDATE", stored);
            case INIT -> holes.put("INIT", stored);
            case SEND ->
                holes.putAll(
                        use.home().equals("send")
                                ? Map.of("SEND", call("", "x", "y") + ";", "UPDATE", "kept = in.countOf(e(0, id()));")
                                : Map.of(
                                        "MESSAGE",
                                        "Box<" + result + ">",
                                        "SEND",
                                        "out.broadcast(new Box<>(" + call("", "x", "y") + "));",
                                        "UPDATE",
                                        "if (in.has(id())) { kept = in.from(id()).it(); }"));
            case INITIALISER -> holes.put("FIELDS", result + " kept = " + constant + ";");
            case CONSTANT ->
                holes.putAll(Map.of(
                        "FIELDS",
                        result + " kept; static final " + result + " FIXED = " + constant + ";",
                        "UPDATE",
                        "kept = FIXED;"));
            case CLAIM -> holes.put("CLAIMS", "spec.reachable(\"used\", g -> g.exists(p -> " + observed("p.") + "));");
            case ASSUMPTION ->
                holes.put(
                        "CLAIMS",
                        "spec.assume(ValueFaults.atMostAltered(p -> 1)); spec.assume(\"used\", g -> g.forAll(p -> "
                                + call("p.", "x", "y") + "));");
            case OUTPUT ->
                holes.putAll(Map.of(
                        "OUTPUT",
                        observed("") + " ? Optional.of(1) : Optional.empty()",
                        "CLAIMS",
                        "spec.reachable(\"used\", g -> g.exists(p -> p.output().isPresent()));"));
            case INSPECTED_OUTPUT -> holes.put("OUTPUT", "Optional.of(\"it is \" + " + observed("") + ")");
            case ENOUGH -> holes.put("ENOUGH", observed(""));
        }
    }

    private String observed(String process) {
        String first = call(process, "x", "y");
        return use.type().equals("boolean")
                ? first
                : (use.type().endsWith("]") ? "Arrays" : "Objects") + ".equals(" + first + ", "
                        + call(process, "y", "x") + ")";
    }

    private String call(String process, String i, String j) {
        String more = switch (use.home()) {
            case "update", "mailbox" -> ", in";
            case "send" -> ", out";
            case "claim", "assumption" -> ", g";
            default -> "";
        };
        return "%1$suse(%1$s%2$s > 0 ? 1 : 0, %1$s%3$s > 1 ? 2 : %1$s%3$s > 0 ? 1 : 0, %1$sid()%4$s)"
                .formatted(process, i, j, more);
    }

    private String method() {
        String more = switch (use.home()) {
            case "update", "mailbox" -> ", Mailbox<E> in";
            case "send" -> ", Outbox<E> out";
            case "claim", "assumption" -> ", Global<NAME> g";
            default -> "";
        };
        return "%s%s use(int i, int j, Pid self%s) { E a = e(i, self); E b = e(j, self); %s %s; }"
                .formatted(
                        place == Place.CONSTANT ? "static " : "",
                        use.type(),
                        more,
                        given().stream()
                                .map(each -> each.type + " " + each.name + " = "
                                        + (source == Source.LOCAL ? each.filling : held(each) + ";"))
                                .collect(Collectors.joining(" ")),
                        use.mentions("return") ? use.code() : "return " + use.code());
    }

    private List<Given> given() {
        return GIVEN.stream().filter(each -> use.mentions(each.name)).toList();
    }

    private String held(Given given) {
        return given.name + (source == Source.RECORD ? "Held.it()" : "Held");
    }

    /** A statement that changes the collection, and does not throw if the collection is mutable. */
    private static String changed(String collection, String type) {
        if (type.endsWith("]")) {
            return "Arrays.fill(" + collection + (type.equals("int[]") ? ", y);" : ", e(1, id()));");
        }
        return type.matches("List<[EO]>")
                ? "if (!%1$s.isEmpty()) { %1$s.set(0, e(1, id())); }".formatted(collection)
                : collection + ".clear();";
    }

    private static String boxed(String type) {
        return Map.of("int", "Integer", "long", "Long", "boolean", "Boolean").getOrDefault(type, type);
    }
}
