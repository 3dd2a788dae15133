package dev.earshot.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A small correct algorithm with one more claim, of some kind and in some place, which is true or false. */
record PlantedClaim(Kind kind, Place place, boolean isTrue) {
    /** A statement in which {@code OK} is true of every process, or of none. */
    enum Kind {
        INVARIANT("spec.invariant(NAME, g -> g.forAll(p -> OK));"),
        INVARIANT_SINCE_START("spec.invariant(NAME, (s, g) -> g.forAll(p -> OK));"),
        FIRST_OF_TWO_AFTERS(
                "var it = spec.invariant(NAME, g -> g.forAll(p -> p.last != 1 || OK)); it.after(Toy.A.class); it.after(Toy.C.class);"),
        AFTER_THE_DECISION("spec.invariant(NAME, g -> g.forAll(p -> OK)).after(Toy.B.class);"),
        PROPERTY("spec.property(NAME, g -> g.forAll(p -> OK));"),
        PROPERTY_SINCE_START("spec.property(NAME, (s, g) -> g.forAll(p -> OK));"),
        STEP("spec.step(NAME, (s, g) -> g.forAll(p -> OK));"),
        FIRST_OF_TWO_INS(
                "var it = spec.step(NAME, (s, g) -> g.forAll(p -> p.last != 1 || OK)); it.in(Toy.A.class); it.in(Toy.C.class);"),
        LEMMA("spec.lemma(NAME, (s, g) -> g.forAll(p -> OK)).in(Toy.A.class);"),
        REACHABLE("spec.reachable(NAME, g -> g.forAll(p -> OK));"),
        TERMINATION("spec.termination(NAME).then(\"goal\", g -> g.forAll(p -> OK));");

        final String statement;

        Kind(String statement) {
            this.statement = statement;
        }
    }

    /** What becomes of the claims of a place. */
    enum Fate {
        CHECKED,
        REFUSED,
        NOT_FOUND
    }

    /** Where in the source the claim goes. A place that is refused comes with true claims in the usual place. */
    enum Place {
        NESTED(Fate.CHECKED, "INSIDE", "static class More IMPLEMENTS { METHOD }"),
        PRIVATE(Fate.CHECKED, "INSIDE", "private static class More IMPLEMENTS { METHOD }"),
        IN_SUPERCLASS(Fate.CHECKED, "ABOVE", "static class More IMPLEMENTS { METHOD }"),
        IN_INTERFACE(Fate.CHECKED, "MIXED", "class More IMPLEMENTS { METHOD }"),
        CALLED(
                Fate.CHECKED,
                "INSIDE",
                "static class Box { static class More IMPLEMENTS { METHOD } } static class Claims IMPLEMENTS { public void specify(Spec<Toy> s) { new Box.More().specify(s); } }"),
        EXTENDED(
                Fate.CHECKED,
                "INSIDE",
                "static class Box { static class More IMPLEMENTS { METHOD } } static class Claims extends Box.More {}"),
        CONSTANT_THROUGH_HELPER(
                Fate.CHECKED,
                "INSIDE",
                "static final Specification<Toy> More = spec -> { CLAIM }; static void all(Spec<Toy> s) { More.specify(s); } static class Claims IMPLEMENTS { public void specify(Spec<Toy> s) { all(s); } }"),
        CALLED_THROUGH_HELPER(
                Fate.CHECKED,
                "INSIDE",
                "static class Box { static class More IMPLEMENTS { public void specify(Spec<Toy> s) { state(s); } } static void state(Spec<Toy> spec) { CLAIM } static void all(Spec<Toy> s) { new More().specify(s); } } static class Claims IMPLEMENTS { public void specify(Spec<Toy> s) { Box.all(s); } }"),
        BESIDE_AN_OFFER(
                Fate.CHECKED, "ABOVE", "static void offer(Spec<Toy> s) {} static class More IMPLEMENTS { METHOD }"),
        DEEPER_CONSTANT(
                Fate.REFUSED,
                "INSIDE",
                "static class Box { static final Specification<Toy> More = spec -> { CLAIM }; }"),
        RETURNED(Fate.REFUSED, "INSIDE", "static Specification<Toy> More() { return spec -> { CLAIM }; }"),
        UNCALLED(Fate.REFUSED, "INSIDE", "static void More(Spec<Toy> spec) { CLAIM }"),
        UNRELATED_INTERFACE(Fate.REFUSED, "BESIDE", "interface Box { class More IMPLEMENTS { METHOD } }", "INSIDE"),
        BOUNDED(
                Fate.REFUSED,
                "BESIDE",
                "class More<P extends Toy> implements Specification<P> { public void specify(Spec<P> spec) { CLAIM } }",
                "INSIDE"),
        SECOND(Fate.REFUSED, "INSIDE", "static class More IMPLEMENTS { METHOD }"),
        INNER(Fate.REFUSED, "INSIDE", "class More IMPLEMENTS { METHOD }", "ABOVE"),
        ABSTRACT(Fate.REFUSED, "INSIDE", "abstract static class More IMPLEMENTS { METHOD }", "ABOVE"),
        HIDDEN_INTERFACE(Fate.REFUSED, "MIXED", "class More IMPLEMENTS { METHOD }", "ABOVE"),
        ITSELF(Fate.NOT_FOUND, "INSIDE", "METHOD"),
        DEEPER(Fate.NOT_FOUND, "INSIDE", "static class Box { static class More IMPLEMENTS { METHOD } }"),
        DEEPER_IN_SUPERCLASS(Fate.NOT_FOUND, "ABOVE", "static class Box { static class More IMPLEMENTS { METHOD } }"),
        IN_ROUND(Fate.NOT_FOUND, "ROUND", "static class More IMPLEMENTS { METHOD }"),
        NO_INTERFACE(Fate.NOT_FOUND, "INSIDE", "static class More { METHOD }"),
        BESIDE(Fate.NOT_FOUND, "BESIDE", "class More IMPLEMENTS { METHOD }"),
        CONSTANT(Fate.NOT_FOUND, "INSIDE", "static final Specification<Toy> More = spec -> { CLAIM };"),
        ALSO_ITSELF(ITSELF),
        ALSO_DEEPER(DEEPER),
        ALSO_DEEPER_IN_SUPERCLASS(DEEPER_IN_SUPERCLASS),
        ALSO_IN_ROUND(IN_ROUND),
        ALSO_NO_INTERFACE(NO_INTERFACE),
        ALSO_BESIDE(BESIDE),
        ALSO_CONSTANT(CONSTANT);

        final Fate fate;
        private final String slot;
        private final String text;
        private final String slotOfOthers;

        Place(Place alone) {
            this(Fate.REFUSED, alone.slot, alone.text, "ABOVE");
        }

        Place(Fate fate, String slot, String text) {
            this(fate, slot, text, slot);
        }

        Place(Fate fate, String slot, String text, String slotOfOthers) {
            this.fate = fate;
            this.slot = slot;
            this.text = text;
            this.slotOfOthers = slotOfOthers;
        }

        /** Whether the class has one specification that can be made. */
        boolean isLoaded() {
            return this != SECOND && this != INNER && this != ABSTRACT;
        }

        boolean isItself() {
            return this == ITSELF || this == ALSO_ITSELF;
        }
    }

    /** Decides in the first of three rounds. The maximum gives it a verdict on definedness. */
    static final String ALGORITHM = """
    import dev.earshot.specs.*;
    import java.util.*;
    interface Mixin { /*MIXED*/ }
    abstract class Base extends RoundProcess<Boolean, Integer> { /*ABOVE*/ }
    class Toy extends Base implements Mixin /*ITSELF*/ {
        @Parameter("unused") final int k;
        int last;
        boolean seen;
        boolean done;
        Toy(int k) { this.k = k; }
        protected void init(Boolean input) {}
        protected List<Round<?>> rounds() { return List.of(new A(), new B(), new C()); }
        protected Optional<Integer> output() { return done ? Optional.of(1) : Optional.empty(); }
        abstract class Step extends Round<Boolean> {
            public void send(Outbox<Boolean> out) { out.broadcast(true); }
        }
        class A extends Step {
            public void update(Mailbox<Boolean> in) { last = 1; done = true; seen = !in.isMajority() || in.max(); }
            /*ROUND*/
        }
        class B extends Step { public void update(Mailbox<Boolean> in) { last = 2; } }
        class C extends Step { public void update(Mailbox<Boolean> in) { last = 3; } }
        /*INSIDE*/
    }
    /*BESIDE*/
    """;

    private static final String TRUE_CLAIMS = "spec.constrain(\"few\", p -> p.n() <= 2 && p.k == 1);"
            + "spec.step(\"moves\", (s, g) -> g.forAll(p -> p.last > 0));"
            + "spec.invariant(\"small\", g -> g.forAll(p -> p.last < 4));"
            + "spec.termination(\"ends\").then(\"done\", g -> g.forAll(p -> p.done));";

    private String packageName() {
        return (kind + "_" + place + "_" + isTrue).toLowerCase(Locale.ROOT);
    }

    String className() {
        return packageName() + ".Toy";
    }

    private String source() {
        String others = place.fate == Fate.REFUSED
                ? "static class Claims IMPLEMENTS { public void specify(Spec<Toy> spec) { " + TRUE_CLAIMS + " } }"
                : "";
        return "package " + packageName() + ";\n"
                + ALGORITHM
                        .replace("/*" + place.slotOfOthers, others + "/*" + place.slotOfOthers)
                        .replace("/*" + place.slot + "*/", place.text)
                        .replace("/*ITSELF*/", place.isItself() ? ", Specification<Toy>" : "")
                        .replace("METHOD", "public void specify(Spec<Toy> spec) { CLAIM }")
                        .replace("CLAIM", TRUE_CLAIMS + kind.statement)
                        .replace("IMPLEMENTS", "implements Specification<Toy>")
                        .replace("NAME", "\"planted\"")
                        .replace("OK", isTrue ? "p.last < 5" : "p.last == 5");
    }

    /** Compiles them all into {@code classes} in the folder. */
    static void compile(Path folder, List<PlantedClaim> all) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("-g", "-d", folder.resolve("classes").toString()));
        for (PlantedClaim each : all) {
            Path file =
                    Files.createDirectories(folder.resolve(each.packageName())).resolve("Toy.java");
            arguments.add(Files.writeString(file, each.source()).toString());
        }
        String said = Javac.run(arguments);
        if (!said.isEmpty()) {
            throw new AssertionError(said);
        }
    }
}
