package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every method that takes an algorithm's {@code Spec} has stated something or is left out, wherever it stands. */
@Tag("medium")
class ClaimPlacementsTest {
    private static final Pattern OFFER = Pattern.compile("spec\\.leaveOut\\(\"([\\w.]+)\"\\)");
    private static final Pattern FILE = Pattern.compile("(?:class|interface|enum|record) (\\w+)");

    /**
     * A variant of {@link StillSource}. {@code NO} stands for a false claim in {@code s}, and {@code YES} for a true one.
     *
     * @param unchecked the names that the error offers to leave out, joined by spaces
     * @param header replaces the algorithm's {@code extends} clause
     * @param files further sources, of the package {@code own} unless they declare one
     */
    record Variant(String unchecked, String header, String claims, String members, String calls, List<String> files) {
        static Variant lacking(String unchecked) {
            return new Variant(unchecked, "extends RoundProcess<Boolean, Boolean>", "", "", "", List.of());
        }

        static Variant right() {
            return lacking("");
        }

        Variant header(String text) {
            return new Variant(unchecked, text, claims, members, calls, files);
        }

        /** The superclass of its specification. */
        Variant claimsExtend(String type) {
            return new Variant(unchecked, header, "extends " + type, members, calls, files);
        }

        Variant inside(String text) {
            return new Variant(unchecked, header, claims, text, calls, files);
        }

        Variant calling(String text) {
            return new Variant(unchecked, header, claims, members, calls + text, files);
        }

        Variant beside(String... texts) {
            return new Variant(unchecked, header, claims, members, calls, List.of(texts));
        }
    }

    private static final String BASE = "abstract class Base extends RoundProcess<Boolean, Boolean> { ";
    private static final String OTHER = "abstract class Other extends RoundProcess<Boolean, Boolean> {}";
    private static final String KIT = "class Kit<P> implements Specification<P> { ";
    private static final String PROPERTY = "abstract class Property implements Specification<Still> {"
            + " abstract boolean holds(); public void specify(Spec<Still> s) { s.property(\"it\", g -> holds()); } }";

    static Stream<Variant> uncheckedClaims() {
        return Stream.of(
                Variant.lacking("own.Still.more").inside("private static void more(Spec<Still> s) { NO }"),
                Variant.lacking("own.Still.more").inside("protected void more(Spec<Still> s) { NO }"),
                Variant.lacking("own.Still.more").inside("static void more(long a, double b, Spec<Still> s) { NO }"),
                Variant.lacking("own.Still.more").inside("static <P> void more(Spec<P> s) { NO }"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s) { YES } static void more(Spec<Still> s, int k) { NO }")
                        .calling("more(spec);"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s, int k) { NO }")
                        .calling("if (Boolean.getBoolean(\"strict\")) more(spec, 1);"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s, int k) { NO }")
                        .calling("switch (\"a\".length()) { case 0: case 2: case 3: more(spec, 1); default: }"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s, int k) { NO }")
                        .calling("try { Integer.parseInt(\"\"); more(spec, 1); } catch (RuntimeException e) {}"),
                Variant.lacking("own.Still.more")
                        .inside("static void some(Spec<Still> s, int k) { if (k == 0) return; more(s); }"
                                + " static void more(Spec<Still> s) { NO }")
                        .calling("some(spec, 0);"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s) { if (Boolean.getBoolean(\"strict\")) NO }")
                        .calling("more(spec);"),
                Variant.lacking("own.Still.more")
                        .inside("static void more(Spec<Still> s) { NO }")
                        .calling("more(new Spec<>(List.of()));"),
                Variant.lacking("own.Base.Claims.specify")
                        .header("extends Base")
                        .beside(BASE + "static class Claims implements Specification<Base> {"
                                + " public void specify(Spec<Base> s) { NO } } }"),
                Variant.lacking("far.Base.more")
                        .header("extends far.Base")
                        .beside("package far; public " + BASE
                                + "protected static <P extends Base> void more(Spec<P> s) { NO } }"),
                Variant.lacking("own.More.more")
                        .header("extends Base")
                        .beside(BASE + "}", "class More { static void more(Spec<? extends Base> s) { NO } }"),
                Variant.lacking("own.Marked.more")
                        .header("extends RoundProcess<Boolean, Boolean> implements Marked")
                        .beside("interface Marked { default <P extends RoundProcess<?, ?> & Marked>"
                                + " void more(Spec<P> s) { NO } }"),
                Variant.lacking("own.Old.specify")
                        .claimsExtend("Old")
                        .beside("class Old { public void specify(Spec<Still> s) { NO } }"),
                Variant.lacking("own.Old.more")
                        .claimsExtend("Old")
                        .inside("/*CLAIMS*/ void more(Spec<Still> s, int k) {}")
                        .calling("all(spec);")
                        .beside("class Old { void all(Spec<Still> s) { YES more(s, 1); }"
                                + " void more(Spec<Still> s, int k) { NO } }"),
                Variant.lacking("own.Kit.specify")
                        .claimsExtend("Kit<Still>")
                        .beside(KIT + "public void specify(Spec<P> s) { NO } }"),
                Variant.lacking("own.Kit.more")
                        .claimsExtend("Kit<Still>")
                        .inside("/*CLAIMS*/ void more(Spec<Still> s) {}")
                        .calling("super.specify(spec);")
                        .beside(KIT + "public void specify(Spec<P> s) { YES more(s); } void more(Spec<P> s) { NO } }"),
                Variant.lacking("own.More.MORE")
                        .beside(
                                KIT + "public void specify(Spec<P> s) { NO } }",
                                "class More { static final Kit<Still> MORE = new Kit<>(); }"),
                Variant.lacking("own.More.MORE")
                        .beside(
                                "class Kit { static <P> void more(Spec<P> s) { NO } }",
                                "class More { static final Specification<Still> MORE = Kit::more; }"),
                Variant.lacking("far.More.specify")
                        .beside("package far; class More implements Specification<own.Still> {"
                                + " public void specify(Spec<own.Still> s) { NO } }"),
                Variant.lacking("own.More.MORE")
                        .calling("More.USED.specify(spec);")
                        .beside("interface More { Specification<Still> USED = s -> { YES }, MORE = s -> { NO }; }"),
                Variant.lacking("own.More.MORE")
                        .beside("class More { static final List<java.util.function.Consumer<Spec<Still>>> MORE"
                                + " = List.of(s -> { NO }); }"),
                Variant.lacking("own.More.more")
                        .beside(
                                "interface Part extends Specification<Still> {}",
                                "class More { Part more() { return s -> { NO }; } }"),
                Variant.lacking("own.Still.Claims.specify").calling("Specification<Still> more = s -> { NO };"),
                Variant.lacking("own.More.B")
                        .calling("More.A.claims.specify(spec);")
                        .beside("enum More { A(s -> { YES }), B(s -> { NO }); final Specification<Still> claims;"
                                + " More(Specification<Still> claims) { this.claims = claims; } }"),
                Variant.lacking("own.More.2.add")
                        .calling("More.A.add(spec);")
                        .beside("enum More { A { void add(Spec<Still> s) { YES } },"
                                + " B { void add(Spec<Still> s) { NO } }; abstract void add(Spec<Still> s); }"),
                Variant.lacking("own.More.B")
                        .calling("More.A.specify(spec);")
                        .beside("enum More implements Specification<Still> { A, B;"
                                + " public void specify(Spec<Still> s) { s.property(name(), g -> this == A); } }"),
                Variant.lacking("own.False")
                        .calling("new True().specify(spec);")
                        .beside(
                                PROPERTY,
                                "class True extends Property { boolean holds() { return true; } }",
                                "class False extends Property { boolean holds() { return false; } }"),
                Variant.lacking("own.More").beside("class More { More(Spec<Still> s) { NO } }"),
                Variant.lacking("own.More.more")
                        .calling("new More(spec).used();")
                        .beside("class More { final Spec<Still> s; More(Spec<Still> s) { this.s = s; }"
                                + " void used() { YES } void more() { NO } }"),
                Variant.lacking("own.Still.Box.Deep.more")
                        .inside("static class Box { class Deep { @SuppressWarnings(\"rawtypes\")"
                                + " void more(Spec s) { s.property(\"no\", (StateClaim<Still>) g -> false); } } }"),
                Variant.lacking("own.Still.1Local.more")
                        .inside("static void make() { class Local { void more(Spec<Still> s) { NO } } }"),
                Variant.lacking("own.Other.more")
                        .beside(OTHER.replace("{}", "{ static void more(Spec<Still> s) { NO } }")));
    }

    static Stream<Variant> rightPrograms() {
        return Stream.of(
                Variant.right()
                        .inside("static void some(Spec<Still> s, int k) { if (k > 0) NO }"
                                + " static void all(Spec<Still> s) { some(s, 0); }")
                        .calling("all(spec);"),
                Variant.right()
                        .calling("new Kit(false).specify(spec);")
                        .beside("record Kit(boolean all) implements Specification<Still> {"
                                + " public void specify(Spec<Still> s) { if (all) NO } }"),
                Variant.right()
                        .inside("static void some(Spec<Still> s, List<Integer> ks) { ks.forEach(k -> { NO }); }")
                        .calling("some(spec, List.of());"),
                Variant.right()
                        .inside("protected static void hook(Spec<Still> s) {}"
                                + " static void later(Spec<Still> s) { throw new Error(); }"
                                + " static int count(Spec<Still> s) { return s.claims().size(); }"),
                Variant.right()
                        .inside("static void guide(Spec<Still> s) { s.proof(\"x is 1\").using(); }"
                                + " static void silence(Spec<Still> s) { s.forbidTelling(); }")
                        .calling("if (spec != null) { guide(spec); silence(spec); }"),
                Variant.right()
                        .inside("static void more(Spec<Still> s) { YES }")
                        .calling("Spec<Still> part = new Spec<>(List.of()); if (spec != null) more(part);"
                                + " spec.include(part, any -> true);"),
                Variant.right()
                        .header("extends Base")
                        .calling("spec.include(new Base.Claims());")
                        .beside(BASE + "static class Claims implements Specification<Base> {"
                                + " public void specify(Spec<Base> s) { YES } } }"),
                Variant.right()
                        .claimsExtend("Kit<Still>")
                        .calling("super.specify(spec);")
                        .beside(KIT + "public void specify(Spec<P> s) { YES } void offer(Spec<P> s) { NO } }"),
                Variant.right()
                        .claimsExtend("Kit<Still>")
                        .beside("public class Kit<P> extends Root<P> {}"
                                + " class Root<P> { public void offer(Spec<P> s) { NO } }"),
                Variant.right()
                        .calling("Kit.used(spec);")
                        .beside(
                                "class Kit { static <P> void used(Spec<P> s) { YES } static void of(Spec<Other> s) { NO }"
                                        + " static <P extends RoundProcess<?, ?>> void offer(Spec<P> s) { NO }"
                                        + " static <P> Specification<P> lambda(Still any) { return s -> { NO }; } }"
                                        + OTHER),
                Variant.right()
                        .calling("Shelf.OWN.specify(spec);")
                        .beside("class Shelf { static final Specification<Still> OWN = s -> { YES };"
                                + " static final Specification<Other> FOREIGN = s -> { NO }; }" + OTHER),
                Variant.right()
                        .beside("class Heir extends Still { static class Claims implements Specification<Still> {"
                                + " public void specify(Spec<Still> s) { NO } } }"),
                Variant.right()
                        .header("extends Base")
                        .beside(
                                BASE + "}",
                                "interface Mixin { class Claims implements Specification<Base> {"
                                        + " public void specify(Spec<Base> s) { NO } } }"
                                        + " abstract class Twin extends Base implements Mixin {}"),
                Variant.right()
                        .inside("public static void main(String[] a) {"
                                + " dev.earshot.specs.lockstep.Protocol.of(Still::new, s -> { NO }); }"));
    }

    @TempDir
    Path folder;

    private static String expanded(String source) {
        return source.replace("NO", "s.property(\"no\", g -> false);")
                .replace("YES", "s.property(\"yes\", g -> true);");
    }

    private void write(Variant variant) throws IOException {
        boolean isOfClaims = variant.members().startsWith("/*CLAIMS*/");
        StillSource.write(
                folder.resolve("own/Still.java"),
                expanded(StillSource.text("Still", "1")
                        .replace("extends RoundProcess<Boolean, Boolean>", variant.header())
                        .replace("class Claims", "class Claims " + variant.claims())
                        .replace("spec.invariant", variant.calls() + " spec.invariant")
                        .replaceFirst(
                                isOfClaims ? "(?=public void specify)" : "(?=int x;)",
                                Matcher.quoteReplacement(variant.members()))));
        for (String text : variant.files()) {
            String home = text.startsWith("package far;") ? "far" : "own";
            String name = FILE.matcher(text).results().findFirst().orElseThrow().group(1);
            StillSource.write(
                    folder.resolve(home + "/" + name + ".java"),
                    "package " + home + "; import dev.earshot.specs.*; import java.util.*; "
                            + expanded(text.replace("package far;", "")));
        }
    }

    private Ran asSource() {
        return StillSource.sample(folder, "own/Still.java");
    }

    private Ran asClass() throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-nowarn", "-d", folder.resolve("classes").toString()));
        try (Stream<Path> files = Files.walk(folder)) {
            files.map(Path::toString)
                    .filter(file -> file.matches(".*\\b(own|far).\\w+\\.java") && !file.contains("cache"))
                    .forEach(arguments::add);
        }
        assertThat(Javac.run(arguments)).doesNotContain("error");
        return StillSource.sample(folder, "own.Still", "--classpath", "classes");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("uncheckedClaims")
    void a_claim_that_is_not_stated_is_refused_until_it_is_left_out_as_the_error_says(Variant variant)
            throws IOException {
        write(variant);
        for (Ran ran : List.of(asSource(), asClass())) {
            assertExit(3, ran);
            assertThat(OFFER.matcher(ran.err()).results().map(it -> it.group(1)))
                    .as(ran.err())
                    .containsExactly(variant.unchecked());
        }

        write(variant.calling("spec.leaveOut(\"" + variant.unchecked() + "\");"));
        Ran ran = asSource();

        assertThat(ran.err()).contains("note: left out, and not checked: " + variant.unchecked() + "\n");
        assertExit(0, ran);
    }

    @ParameterizedTest
    @MethodSource("rightPrograms")
    void a_program_that_hides_no_claim_is_accepted(Variant variant) throws IOException {
        write(variant);

        assertExit(0, asSource());
        assertExit(0, asClass());
    }
}
