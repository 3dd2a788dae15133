package dev.earshot.verifier.prove.cache;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The source of a protocol with places that an author edits.
 *
 * @param choices by place, which of its texts stands there; the first if none is given
 */
record EditedSource(Map<Edit, Integer> choices) {
    /** With the first text at every place, all claims are proved. */
    static final EditedSource ORIGINAL = new EditedSource(Map.of());

    /** A place, and the texts that may stand there. */
    enum Edit {
        LINES("", "\n", "\n\n\n"),
        VARIABLE("p", "one", "other"),
        FIRST_ROUND("in.size() > f", "in.size() > f + 1", "in.size() >= f"),
        SECOND_ROUND("true", "!in.isEmpty()", "in.size() > n()", "count < 0 || seen"),
        ROUNDS("new Gather(), new Count()", "new Count(), new Gather()", "new Gather(), new Count(), new Again()"),
        HELPER("value < Limits.MOST", "value + 1 < Limits.MOST", "value <= Limits.MOST + 3"),
        /** Changes nothing that is read, but the explorer has to tell the processes apart. */
        DEAD_CODE("", "Object unused = rotating(0);", "Object unused = rotating(1);"),
        CONSTANT("3", "4", "9"),
        CONSTRUCTOR("1", "2", "-1"),
        INIT("0", "1", "-1"),
        PARAMETER("0", "1", "2"),
        CONSTRAINT("p.f < p.n()", "2 * p.f < p.n()", "p.f + 2 < p.n()"),
        ASSUMPTION(
                "", "spec.assume(PerRound.majority());", "spec.assume(\"heard\", g -> g.forAll(p -> g.heard(p, p)));"),
        /** Stands before the other claims, so it changes the numbers of their lambdas. */
        NEW_CLAIM(
                "",
                "spec.property(\"new\", g -> g.forAll(p -> p.count > -2));",
                "spec.invariant(\"new\", g -> g.forAll(p -> p.count > -2));",
                "spec.property(\"new\", g -> g.count(p -> p.seen) < 19);",
                "spec.property(\"new\", g -> g.none(p -> p.seen));"),
        INVARIANT("5", "6", "2"),
        CAPTURED("7", "8", "1"),
        REACHABLE("1", "2", "50"),
        TERMINATION("p.seen", "p.seen && p.count >= 0", "p.count > 3");

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<String> texts;

        Edit(String... texts) {
            this.texts = List.of(texts);
        }

        int count() {
            return texts.size();
        }
    }

    private static final String TEMPLATE = """
        import dev.earshot.specs.*;
        import dev.earshot.specs.heardof.*;
        import java.util.*;
        $LINES$
        final class Limits {
            static final Integer MOST = $CONSTANT$;
        }

        public final class Edited extends RoundProcess<Integer, Integer> {
            @Parameter("a threshold") final int f;
            final int step;
            int x;
            int count;
            boolean seen;

            Edited(int f) {
                this.f = f;
                this.step = $CONSTRUCTOR$;
            }

            protected void init(Integer input) {
                x = input;
                count = $INIT$;
            }

            protected List<Round<?>> rounds() {
                return List.of($ROUNDS$);
            }

            protected Optional<Integer> output() {
                return Optional.empty();
            }

            private int raised(int value) {
                $DEAD_CODE$
                return $HELPER$ ? value + step : value;
            }

            final class Gather extends Round<Integer> {
                public void send(Outbox<Integer> out) {
                    out.broadcast(x);
                }

                public void update(Mailbox<Integer> in) {
                    if ($FIRST_ROUND$) {
                        x = in.min();
                        seen = true;
                    }
                }
            }

            final class Again extends Count {}

            class Count extends Round<Integer> {
                public void send(Outbox<Integer> out) {}

                public void update(Mailbox<Integer> in) {
                    if ($SECOND_ROUND$) {
                        count = raised(count);
                    }
                }
            }

            static final class Claims implements Specification<Edited> {
                public void specify(Spec<Edited> spec) {
                    spec.constrain("few", p -> p.f >= 0 && $CONSTRAINT$);
                    $ASSUMPTION$
                    $NEW_CLAIM$
                    spec.invariant("bounded", g -> g.forAll(p -> p.count >= 0 && p.count <= $INVARIANT$));
                    int most = $CAPTURED$;
                    spec.property("small", g -> g.forAll($VARIABLE$ -> $VARIABLE$.count < most));
                    spec.reachable("counted", g -> g.exists(p -> p.count >= $REACHABLE$));
                    spec.termination("all see")
                            .when(PerRound.complete())
                            .then("all have seen", g -> g.forAll(p -> $TERMINATION$));
                }
            }
        }
        """;

    int choice(Edit place) {
        return choices.getOrDefault(place, 0);
    }

    EditedSource with(Edit place, int choice) {
        Map<Edit, Integer> changed = new EnumMap<>(Edit.class);
        changed.putAll(choices);
        changed.put(place, choice);
        return new EditedSource(changed);
    }

    /** Compiles it in a new subfolder. */
    Protocol<?> compiled(Path folder) {
        String source = TEMPLATE;
        for (Edit place : Edit.values()) {
            source = source.replace("$" + place + "$", place.texts.get(choice(place)));
        }
        try {
            Path own = Files.createTempDirectory(folder, "classes");
            Path file = Files.writeString(own.resolve("Edited.java"), source);
            Class<?> type = Compilers.javac(List.of(file), own, "-g").loadClass("Edited");
            return Protocol.of(type, Map.of("f", choice(Edit.PARAMETER)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
