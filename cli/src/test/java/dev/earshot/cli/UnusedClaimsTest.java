package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Specifications that are objects: enum constants, singletons, records and their constants. Each case is a declaration, and after a bar a statement of the chosen claims. */
@Tag("medium")
class UnusedClaimsTest {
    private static final String TRUE = " s.property(\"yes\", g -> true); ";
    private static final String FALSE = " s.property(\"no\", g -> false); ";
    private static final String SPECIFY =
            " public void specify(Spec<Still> s) { s.property(\"of \" + this, g -> true); } ";
    private static final String BOUND = "record Bound(String name, int k) implements Specification<Still> {"
            + " public void specify(Spec<Still> s) { s.property(name, g -> g.forAll(p -> p.x <= k)); } }";
    private static final String LIVE = " record Live(String name, int k) implements Specification<Still> {"
            + " public void specify(Spec<Still> s) { s.termination(name).then(\"done\", g -> true).times(k); } }";
    private static final String CLASS = "class More implements Specification<Still> {" + SPECIFY;
    private static final String SINGLETON = CLASS + "static final More ONE = new More(); ";
    private static final String ENUM = "enum More implements Specification<Still> { ONE {" + SPECIFY + "} }";

    @TempDir
    Path folder;

    private Ran sampled(String members, String statement, String siblings) throws IOException {
        StillSource.write(
                folder.resolve("Still.java"),
                StillSource.text("Still", "1")
                                .replace("int x;", "int x; " + members)
                                .replace("spec.invariant", statement + " spec.invariant")
                        + siblings);
        return StillSource.sample(folder, "Still.java");
    }

    private Ran withClass(String example) throws IOException {
        String[] parts = example.split("\\|", -1);
        return sampled("", parts[1], parts[0]);
    }

    private static void assertUnused(String name, Ran ran) {
        assertThat(ran.err()).containsPattern("spec\\.leaveOut\\(\"[\\w.]*" + Pattern.quote(name) + "[.\"]");
        assertExit(3, ran);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ENUM + "|",
                "enum More implements Specification<Still> { A, B;" + SPECIFY
                        + "int k() { switch (this) { case A: return 0; default: return 1; } } }|",
                CLASS + "static class Builder { More build() { return new More(); } } }|",
                SINGLETON + "static boolean isSane() { return true; } }|More.isSane();",
                SINGLETON + "static final Set<Integer> OK = Set.of(1); static More one() { return ONE; }"
                        + " static boolean isSane() { return OK.contains(1); } }|More.isSane();",
                SINGLETON + "static final StateClaim<Still> AGREE = Consensus.agreement();"
                        + " static boolean isSane() { return true; } }|spec.property(\"sane\", g -> More.isSane());",
                "enum More implements Specification<Still> { ONE; static final StateClaim<Still> OK = g -> true;"
                        + SPECIFY + "}|spec.property(\"ok\", More.OK);",
                "enum More implements Specification<Still> { ONE; static void addTo(Spec<Still> s) {" + TRUE + "}"
                        + " public void specify(Spec<Still> s) { addTo(s);" + FALSE + "} }|More.addTo(spec);",
                CLASS + "static class Tool { public static void main(String[] a) { new More(); } } }|"
            })
    void a_specification_that_has_not_run_is_unused(String example) throws IOException {
        assertUnused("own.More", withClass(example));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ENUM + "|for (Specification<Still> each : More.values()) each.specify(spec);",
                ENUM + "|for (Specification<Still> each : EnumSet.allOf(More.class)) each.specify(spec);",
                ENUM + "|Specification<Still> one = More.valueOf(\"ONE\"); one.specify(spec);",
                SINGLETON + "static void addTo(Spec<Still> s) { ONE.specify(s); } }|More.addTo(spec);",
                SINGLETON + "static List<Specification<Still>> all = List.of(ONE); }"
                        + "|More.all.forEach(it -> it.specify(spec));",
                CLASS + "static java.util.function.Supplier<Specification<Still>> maker() { return More::new; } }"
                        + "|More.maker().get().specify(spec);",
                CLASS + "static class Maker implements java.util.function.Supplier<Specification<Still>> {"
                        + " public Specification<Still> get() { return new More(); } } }"
                        + "|java.util.function.Supplier<Specification<Still>> m = new More.Maker(); m.get().specify(spec);",
                CLASS + "static { Shelf.ALL.add(new More()); } static void load() {} }"
                        + " class Shelf { static final List<Specification<Still>> ALL = new ArrayList<>(); }"
                        + "|More.load(); Shelf.ALL.forEach(it -> it.specify(spec));"
            })
    void one_that_has_run_is_used_whoever_made_it(String example) throws IOException {
        assertExit(0, withClass(example));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "enum More implements Specification<Still> { ONE; static void addTo(Spec<Still> s) {" + TRUE + "}"
                        + " public void specify(Spec<Still> s) { addTo(s); } }|More.addTo(spec);",
                "class Base<P> implements Specification<P> { public void specify(Spec<P> s) {" + TRUE + "} }"
                        + " class More extends Base<Still> {}|new Base<Still>().specify(spec);"
            })
    void so_is_one_that_would_only_repeat_stated_claims(String example) throws IOException {
        assertUnusedUntilLeftOut(example);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SINGLETON + "} class Kit { static Object offer() { return More.ONE; } }|",
                SINGLETON + "static void check() { dev.earshot.specs.lockstep.Protocol.of(Still::new, ONE); } }"
                        + " class Kit { static void run() { More.check(); } }|"
            })
    void so_is_one_that_may_be_checked_on_its_own(String example) throws IOException {
        assertUnusedUntilLeftOut(example);
    }

    private void assertUnusedUntilLeftOut(String example) throws IOException {
        assertUnused("own.More", withClass(example));
        assertExit(0, withClass(example + " spec.leaveOut(More.class);"));
    }

    /** The chosen claims can be extended, and have a second constructor. */
    private Ran besideOpenClaims(String member) throws IOException {
        StillSource.write(
                folder.resolve("Still.java"),
                StillSource.text("Still", "1")
                        .replace("public void specify", "Claims() {} Claims(String label) {} public void specify")
                        .replace("static final class Claims", member + " static class Claims"));
        return StillSource.sample(folder, "Still.java");
    }

    @Test
    void a_factory_of_the_chosen_claims_is_accepted() throws IOException {
        assertExit(0, besideOpenClaims("public static Claims claims() { return new Claims(); }"));
    }

    @Test
    void a_constant_that_adds_to_the_chosen_claims_is_refused_with_both_ways() throws IOException {
        Ran ran = besideOpenClaims("static final Claims STRICT = new Claims() {"
                + " public void specify(Spec<Still> s) { super.specify(s);" + FALSE + "} };");

        StillSource.assertRefused(
                "some claims of Still would not be checked: own.Still.1.specify (Still.java:21) has stated nothing;"
                        + " in own.Still.Claims, either call it or leave it out with spec.leaveOut(\"own.Still.1.specify\")",
                ran);
    }

    @Test
    void a_use_in_another_package_does_not_count() throws IOException {
        StillSource.write(
                folder.resolve("own/Still.java"),
                StillSource.text("Still", "1").replace("int x;", "int x; public static final More MORE = new More();")
                        + CLASS + "}");
        StillSource.write(
                folder.resolve("far/Use.java"), "package far; public class Use { Object used = own.Still.MORE; }");

        assertUnused("own.More", StillSource.sample(folder, "own/Still.java", "--classpath", "far/Use.java"));
    }

    @Test
    void a_termination_is_not_stated_just_because_its_line_has_run() throws IOException {
        String slow = "new Live(\"slow\", 2).specify(spec);";

        assertUnused(".more", sampled("static final Live more = new Live(\"fast\", 1);", slow, LIVE));
        assertUnused(".more", sampled("static final Live more = new Live(\"same\", 2);", slow, LIVE));
    }

    /** Each case is the type of a captured value, the stated value and another. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "String|\"a\"|\"b\"",
                "Side|Side.LEFT|Side.RIGHT",
                "List<Box>|List.of(new Box(1))|List.of(new Box(2))",
                "int[]|new int[] {1}|new int[] {2}",
                "Runnable|Box.FIRST|Box.SECOND",
                "Optional<Class<?>>|Optional.of(Side.class)|Optional.of(Box.class)",
                "Ring|new Ring(1)|new Ring(2)"
            })
    void a_constant_that_nothing_reads_is_unused_whatever_its_values(String example) throws IOException {
        String[] parts = example.split("\\|", -1);
        String stated = "new With(\"first\", " + parts[1] + ").specify(spec);";
        String types = """
                enum Side { LEFT, RIGHT }
                record Box(int k) { static final Runnable FIRST = () -> {}, SECOND = () -> {}; }
                class Ring { final int k; final Ring next = this; Ring(int k) { this.k = k; } }
                record With(String label, %s value) implements Specification<Still> {
                    public void specify(Spec<Still> s) { s.property(label + " has a value", g -> value != null); }
                }
                """.formatted(parts[0]);

        assertUnused(
                ".more", sampled("static final With more = new With(\"second\", " + parts[1] + ");", stated, types));
        assertUnused(
                ".more", sampled("static final With more = new With(\"second\", " + parts[2] + ");", stated, types));
    }

    /** Each case is a claim that reads {@code mode}. Its name is made of the other fields, within a lambda. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "this::isLax",
                "g -> mode().isEmpty()",
                "g -> g.forAll(p -> isLax(g))",
                "g -> Helper.isLax(this)",
                "g -> java.util.stream.IntStream.of(1).allMatch(new java.util.function.IntPredicate() {"
                        + " public boolean test(int i) { return mode.isEmpty(); } })",
                "new StateClaim<Still>() { public boolean holds(Global<Still> g) { return isLax(g); } }",
                "new Lax() {}",
                "g -> isInherited()"
            })
    void and_whatever_fields_its_claim_reads(String claim) throws IOException {
        String stated = "new Mode(\"lemma\", 1, \"\").specify(spec);";
        String types = """
                interface Moded { String mode(); default boolean isInherited() { return mode().isEmpty(); } }
                class Helper { static boolean isLax(Moded it) { return it.mode().isEmpty(); } }
                record Mode(String label, int id, String mode) implements Specification<Still>, Moded {
                    boolean isLax(Global<Still> g) { return mode.isEmpty(); }
                    class Lax implements StateClaim<Still> { public boolean holds(Global<Still> g) { return isLax(g); } }
                    public void specify(Spec<Still> s) { List.of(1).forEach(k -> s.property(label + id + k, %s)); }
                }
                """.formatted(claim);

        assertUnused(".more", sampled("static final Mode more = new Mode(\"fact\", 2, \"\");", stated, types));
        assertUnused(".more", sampled("static final Mode more = new Mode(\"fact\", 2, \"strict\");", stated, types));
    }

    private Ran besideCheck(String constant) throws IOException {
        return sampled("static final Check more = " + constant + ";", "new Check(\"low\", 1).specify(spec);", """
                class Check implements Specification<Still> {
                    final String name;
                    final int k;
                    Check(String name, int k) { this.name = name; this.k = k; }
                    boolean allows(int x) { if (x < 0) throw new IllegalStateException(name); return x <= k; }
                    public void specify(Spec<Still> s) { s.property(name, g -> g.forAll(p -> allows(p.x))); }
                }
                """);
    }

    @Test
    void and_if_its_claim_reads_its_own_name() throws IOException {
        assertUnused(".more", besideCheck("new Check(\"again\", 1)"));
        assertUnused(".more", besideCheck("new Check(\"again\", 0)"));
    }

    @Test
    void and_whatever_its_class_overrides() throws IOException {
        assertUnused(".more", besideCheck("new Check(\"again\", 1) {}"));
        assertUnused(".more", besideCheck("new Check(\"again\", 1) { public String toString() { return name; } }"));
        assertUnused(".more", besideCheck("new Check(\"again\", 1) { boolean allows(int x) { return x < k; } }"));
    }

    @Test
    void and_in_whatever_rounds_its_claim_holds() throws IOException {
        String shared =
                "static final StateClaim<Still> OK = g -> true; static final Part more = s -> s.invariant(\"b\", OK)";

        assertUnused(".more", withMember(shared + ";|spec.invariant(\"a\", OK).after(Stay.class);"));
        assertUnused(".more", withMember(shared + ".after(Stay.class);|spec.invariant(\"a\", OK).after(Stay.class);"));
    }

    @Test
    void a_claim_that_the_same_line_states_under_another_name_is_missing() throws IOException {
        Ran ran = sampled("static final Low more = new Low(0);", "new Low(1).specify(spec);", """
                class Limit { int k; }
                class Low extends Limit implements Specification<Still> {
                    Low(int k) { this.k = k; }
                    public void specify(Spec<Still> s) { s.property("below " + k, g -> g.forAll(p -> p.x <= k)); }
                }
                """);

        assertUnused(".more", ran);
    }

    @Test
    void so_is_a_constant_with_fewer_claims() throws IOException {
        Ran ran = sampled("static final Kit fewer = new Kit(false);", "new Kit(true).specify(spec);", """
                record Kit(boolean all) implements Specification<Still> {
                    boolean isSane() { return true; }
                    public void specify(Spec<Still> s) {
                        s.property("sane", g -> isSane());
                        if (all()) s.property("more", g -> true);
                    }
                }
                """);

        assertUnused(".fewer", ran);
    }

    @Test
    void so_is_one_with_fewer_claims_that_read_its_field() throws IOException {
        Ran ran = sampled("static final Kit fewer = new Kit(0);", "new Kit(1).specify(spec);", """
                record Kit(int most) implements Specification<Still> {
                    boolean isSane() { return true; }
                    public void specify(Spec<Still> s) {
                        s.property("sane", g -> isSane());
                        if (most > 0) s.property("few", g -> g.forAll(p -> p.x <= most));
                    }
                }
                """);

        assertUnused(".fewer", ran);
    }

    @Test
    void an_unused_class_cannot_switch_a_claim_off_for_later_settings() throws IOException {
        sampled("", "new Few().specify(spec); spec.leaveOut(Lenient.class);", """
                class Few implements Specification<Still> {
                    static final Set<String> SKIPPED = new HashSet<>();
                    public void specify(Spec<Still> s) {
                        if (!SKIPPED.contains("few")) s.property("few", g -> g.n() < 3);
                    }
                }
                class Lenient extends Few { Lenient() { SKIPPED.add("few"); } }
                """);

        Ran ran = Ran.in(
                folder,
                "experiment",
                "--set=experiment=x",
                "--set=protocol=Still.java",
                "--set=n=2,3",
                "--set=rules=default",
                "--set=warm-up=none",
                "--set=repetitions=1");

        assertExit(1, ran);
    }

    @Test
    void an_unused_method_cannot_switch_a_false_claim_off() throws IOException {
        Ran ran = sampled(
                "static Claims lenient() { Mode.isStrict = false; return new Claims(); }",
                "if (Mode.isStrict) spec.property(\"no\", g -> false);",
                "class Mode { static boolean isStrict = true; }");

        assertExit(1, ran);
        assertExit(1, Ran.in(folder, "explore", "--n=2", "Still.java"));
    }

    private Ran withMember(String example) throws IOException {
        String[] parts = example.split("\\|", -1);
        return sampled(
                parts[0],
                "spec.leaveOut(Bound.class); spec.leaveOut(Extra.class); " + parts[1],
                "interface Part extends Specification<Still> {} abstract class Base<V, P extends RoundProcess<?, ?>>"
                        + " implements Specification<P> { public void specify(Spec<P> s) {" + TRUE + "} }"
                        + BOUND + " final class Extra extends Base<String, Still> { boolean isStrict;"
                        + " Extra strict() { isStrict = true; return this; }"
                        + " public void specify(Spec<Still> s) { super.specify(s); if (isStrict)" + FALSE + "} }"
                        + " class User { Object[] used = {new Extra(), new Bound(null, 0)}; }"
                        + " abstract class Other extends RoundProcess<Boolean, Boolean> {}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Part more = s -> {" + FALSE + "};|",
                "static Part more() { return s -> { s.invariant(\"x is 1\", g -> true).after(Stay.class);" + FALSE
                        + "}; }|",
                "Part more() { return s -> {" + FALSE + "}; }|",
                "static final Part more = s -> s.termination(\"ends\");|",
                "static final Extra more = new Extra().strict();|new Extra().specify(spec);",
                "static final Bound more = new Bound(\"other\", 0);|new Bound(\"low\", 1).specify(spec);",
                "static final Specification<? super Still> more = (Specification<Still>) s -> {" + FALSE + "};|",
                "static final Base<String, Still> more = new Base<>() {};|",
                "static final Part more = s -> s.invariant(\"x is 1\", g -> g.forAll(p -> p.x == 1));|",
                "static final Extra more = new Extra();|new Extra().specify(spec);",
                "public static Extra more() { return new Extra(); }"
                        + "|for (Specification<Still> it : List.<Specification<Still>>of(new Extra())) it.specify(spec);",
                "static final Bound more = new Bound(\"other\", 1);|new Bound(\"low\", 1).specify(spec);",
                "static final Bound more = new Bound(\"low\", 0);|new Bound(\"low\", 1).specify(spec);",
                "static Part more() { throw new IllegalStateException(); }|",
                "static final Part more = s -> { throw new Error(\"not written yet\"); };|",
                "static class Kit { static Part more() { return s -> {" + FALSE + "}; } }|"
            })
    void a_member_of_a_subtype_of_specification_must_be_used(String example) throws IOException {
        assertUnused(".more", withMember(example));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Part more = s -> {" + TRUE + "};|more.specify(spec);",
                "static Bound more(int k) { return new Bound(\"low\", k); }|new Bound(\"low\", 1).specify(spec);",
                "static final Base<Still, Other> more = new Base<>() {};|",
                "static final Claims CLAIMS = new Claims();|",
                "static class Kit { enum More implements Specification<Still> { A, B;" + SPECIFY + "} }"
                        + "|for (Kit.More each : Kit.More.values()) each.specify(spec);"
            })
    void such_a_member_is_accepted_if_it_hides_no_claims(String example) throws IOException {
        assertExit(0, withMember(example));
    }
}
