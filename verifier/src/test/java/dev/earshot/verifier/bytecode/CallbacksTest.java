package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A constant does not come from outside, whoever runs the code that computes it. */
@Tag("medium")
class CallbacksTest {
    private static final String PROTOCOL = """
        import dev.earshot.specs.*;
        import dev.earshot.specs.heardof.*;
        import java.util.*;
        import java.util.function.*;

        public final class NAME extends RoundProcess<Integer, Integer> {
            MEMBERS
            int x;

            static int outside(Object any) { return Integer.getInteger("earshot.test.unset", 1); }
            protected void init(Integer input) {}
            protected List<Round<?>> rounds() { return List.of(new Step()); }
            protected Optional<Integer> output() { return Optional.empty(); }

            final class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) {}
                public void update(Mailbox<Integer> in) { x = W; }
            }

            static final class Claims implements Specification<NAME> {
                public void specify(Spec<NAME> spec) {
                    spec.invariant("small", g -> g.forAll(p -> p.x <= 1));
                }
            }
        }
        """;

    /** @param refused what the refusal names; empty if there is none */
    record Case(String name, String refused, String members) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final String PROPERTY = "Integer.getInteger";

    private static final List<Case> CASES = List.of(
            new Case("Literal", "", "static final int W = PidMap.of(1, q -> 1).get(Pid.of(0));"),
            new Case("Filtered", "", "static final int W = PidMap.of(2, Pid::index).where(i -> i > 0).size();"),
            new Case("Lambda", PROPERTY, "static final int W = PidMap.of(1, q -> outside(q)).values().get(0);"),
            new Case("Reference", PROPERTY, "static final int W = PidMap.of(1, NAME::outside).values().get(0);"),
            new Case("Where", PROPERTY, "static final int W = PidMap.of(1, q -> q).where(q -> outside(q) > 0).size();"),
            new Case("Instance", PROPERTY, "final int W = PidMap.of(1, q -> outside(q)).values().get(0);"),
            new Case("Stored", PROPERTY, """
                static final Term<Pid, Integer> T = q -> outside(q);
                static final int W = PidMap.of(1, T).values().get(0);
                """),
            new Case("Chosen", PROPERTY, """
                static int of(boolean b) { return PidMap.<Integer>of(1, b ? q -> outside(q) : q -> 1).values().get(0); }
                static final int W = of(true);
                """),
            new Case("Nested", PROPERTY, """
                static final int W = PidMap.of(1, p -> PidMap.of(1, q -> outside(q)).get(p)).values().get(0);
                """),
            new Case("Indirect", PROPERTY, """
                static int by(BiFunction<Integer, Term<Pid, Integer>, PidMap<Integer>> f) {
                    return f.apply(1, q -> outside(q)).values().get(0);
                }
                static final int W = by(PidMap::of);
                """),
            new Case("TwoTypes", PROPERTY, """
                interface Mine { boolean holds(Object value); }
                static int by(Object f) { return ((Mine) f).holds(0) ? 1 : 0; }
                static final int W = by((Condition<Object> & Mine) q -> outside(q) > 0);
                """),
            new Case("ByName", PROPERTY, """
                interface Weighted { int weight(); }
                enum Kind implements Weighted { A; final int w = outside(this); public int weight() { return w; } }
                static final int W = ((Weighted) Enum.valueOf(Kind.class, "A")).weight();
                """),
            new Case("Hashed", "PidMap.hashCode", """
                enum Kind { A }
                static final int W = PidMap.of(1, q -> Kind.A).hashCode() & 1;
                """),
            new Case("OfEnum", "Enum.hashCode", "static final int W = Spec.Claim.Kind.REACHABLE.hashCode() & 1;"),
            new Case("Depth", "Throwable.getStackTrace", """
                static final int W = new ProtocolException("").getStackTrace().length & 1;
                """),
            new Case("Delivered", "a new Incoming", """
                static int count() {
                    Mailbox.Incoming<Integer> in = new Mailbox.Incoming<>(1);
                    in.put(0, 0);
                    return in.mailbox().count(m -> outside(m) > 0);
                }
                static final int W = count();
                """),
            new Case("Sent", "a new Outgoing", """
                static int first() {
                    Outbox.Outgoing<Integer> out = new Outbox.Outgoing<>(1);
                    out.sendEach(q -> outside(q));
                    return out.to(0);
                }
                static final int W = first();
                """),
            new Case("Native", "the native method", """
                static native int foreign();
                static int of(boolean b) { return b ? foreign() : 1; }
                static final int W = of(false);
                """));

    private static ClassLoader classes;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Case each : CASES) {
            String source = PROTOCOL.replace("MEMBERS", each.members()).replace("NAME", each.name());
            sources.add(Files.writeString(folder.resolve(each.name() + ".java"), source));
        }
        classes = Compilers.javac(sources, Files.createDirectories(folder.resolve("classes")));
    }

    static Stream<Case> cases() {
        return CASES.stream();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_constant_is_read_only_if_it_is_the_same_in_every_run(Case each) throws ClassNotFoundException {
        Reading reading = Reader.create().read(Protocol.of(classes.loadClass(each.name()), Map.of()));

        if (each.refused().isEmpty()) {
            assertThat(reading.refusals()).isEmpty();
        } else {
            assertThat(reading.refusals().toString())
                    .contains(each.refused(), "is not supported in the initialiser of a constant");
        }
    }
}
