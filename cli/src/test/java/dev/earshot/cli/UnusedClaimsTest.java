package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts as a use of a specification. Each case is a declaration, and after a bar a statement of the chosen claims. */
@Tag("medium")
class UnusedClaimsTest {
    private static final String SPECIFY = " public void specify(Spec<Still> s) {} ";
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
        assertThat(ran.err()).contains(name + " is a specification that nothing uses");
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
                        + " static boolean isSane() { return OK.contains(1); } }|More.isSane();"
            })
    void a_specification_that_only_makes_itself_is_unused(String example) throws IOException {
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
                CLASS + "static class Tool { public static void main(String[] a) { new More(); } } }|",
                CLASS + "static { Shelf.ALL.add(new More()); } static void load() {} }"
                        + " class Shelf { static final List<Specification<Still>> ALL = new ArrayList<>(); }"
                        + "|More.load(); Shelf.ALL.forEach(it -> it.specify(spec));"
            })
    void one_whose_instance_other_code_can_get_or_run_is_used(String example) throws IOException {
        assertExit(0, withClass(example));
    }

    private Ran withMember(String example) throws IOException {
        String[] parts = example.split("\\|", -1);
        return sampled(
                parts[0],
                parts[1],
                "interface Part extends Specification<Still> {} abstract class Base<V, P extends RoundProcess<?, ?>>"
                        + " implements Specification<P> { public void specify(Spec<P> s) {} }"
                        + " abstract class Other extends RoundProcess<Boolean, Boolean> {}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Part more = s -> {};|",
                "static final Base<String, Still> more = new Base<>() {};|",
                "static class Kit { static Part more() { return s -> {}; } }|"
            })
    void a_member_of_a_subtype_of_specification_must_be_used(String example) throws IOException {
        assertUnused(".more", withMember(example));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Part more = s -> {};|more.specify(spec);",
                "static final Base<Still, Other> more = new Base<>() {};|",
                "static final Claims CLAIMS = new Claims();|",
                "static class Kit { enum More implements Specification<Still> { A, B;" + SPECIFY + "} }"
                        + "|for (Kit.More each : Kit.More.values()) each.specify(spec);"
            })
    void such_a_member_is_accepted_if_it_hides_no_claims(String example) throws IOException {
        assertExit(0, withMember(example));
    }
}
