package dev.earshot.protocols.values;

/**
 * One value, as Java source that may use {@link Types}.
 *
 * @param use what a step does with the value, which is called {@code v}; this may change it
 */
record ValueRow(String name, String type, String value, String use) {
    private static final String SOURCE = """
            package generated;

            import static dev.earshot.protocols.values.Types.*;

            import dev.earshot.protocols.values.*;
            import dev.earshot.specs.*;
            import java.math.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.concurrent.atomic.*;

            public final class @NAME implements Subject {
                static @TYPE make() { return @VALUE; }

                static String use(@TYPE v) {
                    try { return String.valueOf(@USE); } catch (RuntimeException e) { return e.getClass().getSimpleName(); }
                }

                public String plain() { return use(make()); }

                public Object holder() { return new Holder(make()); }

                public String useHeld(Object holder) { return use(((Holder) holder).it()); }

                public record Holder(@TYPE it) {}

                public abstract static class Checked extends DecidingProcess<Integer, String> {
                    static final String PLAIN = use(make());

                    boolean isPlain() { return !decided() || decided(PLAIN); }
                }

                public static final class InField extends Checked {
                    @TYPE held;

                    protected void init(Integer input) { held = make(); }

                    protected List<Round<?>> rounds() { return List.of(new Use()); }

                    final class Use extends Round<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(0); }

                        public void update(Mailbox<Integer> in) { if (!decided()) decide(use(held)); }
                    }

                    static final class Claims implements Specification<InField> {
                        public void specify(Spec<InField> spec) { spec.invariant("@CLAIM", g -> g.forAll(p -> p.isPlain())); }
                    }
                }

                public static final class InMessage extends Checked {
                    protected void init(Integer input) {}

                    protected List<Round<?>> rounds() { return List.of(new Use()); }

                    final class Use extends Round<@TYPE> {
                        public void send(Outbox<@TYPE> out) { out.broadcast(make()); }

                        public void update(Mailbox<@TYPE> in) { if (!decided() && in.has(Pid.of(0))) decide(use(in.from(Pid.of(0)))); }
                    }

                    static final class Claims implements Specification<InMessage> {
                        public void specify(Spec<InMessage> spec) { spec.invariant("@CLAIM", g -> g.forAll(p -> p.isPlain())); }
                    }
                }

                public static final class Passing extends DecidingProcess<Integer, Integer> {
                    @TYPE held;

                    protected void init(Integer input) { held = @VALUE; }

                    protected List<Round<?>> rounds() { return List.of(new Pass()); }

                    final class Pass extends Round<@TYPE> {
                        public void send(Outbox<@TYPE> out) { out.broadcast(held); }

                        public void update(Mailbox<@TYPE> in) { if (in.has(id())) held = in.from(id()); }
                    }
                }
            }
            """;

    /** The claim that the decisions are what plain Java gives. */
    static final String CLAIM = "as in plain Java";

    /** A {@link Subject} of this simple name, in the package {@code generated}. */
    String source(String className) {
        return SOURCE.replace("@NAME", className)
                .replace("@TYPE", type)
                .replace("@VALUE", value)
                .replace("@USE", use)
                .replace("@CLAIM", CLAIM);
    }
}
