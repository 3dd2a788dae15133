package dev.earshot.cli;

/** An algorithm that agrees whatever its parameters are, and raises no false alarm only if q exceeds f. */
final class AlarmSource {
    /** States validity as {@code Consensus} does. */
    static final String CONSENSUS = "Consensus.claim(spec, p -> p.x);";

    /** States it as an invariant of the author's own. */
    static final String BY_HAND = """
            spec.property("agreement", Consensus.agreement());
            spec.invariant("no false alarm", (init, g) -> g.none(p -> p.decided()) || init.exists(p -> p.x));
            """;

    private AlarmSource() {}

    /** The class {@code Alarm} with these claims. */
    static String with(String claims) {
        return """
                import dev.earshot.specs.*;
                import dev.earshot.specs.heardof.ValueFaults;
                import java.util.List;

                public final class Alarm extends DecidingProcess<Boolean, Boolean> {
                    @Parameter("liars") final int f;
                    @Parameter("reports that are needed") final int q;
                    boolean x;

                    public Alarm(int f, int q) { this.f = f; this.q = q; }

                    @Override protected void init(Boolean input) { x = input; }

                    @Override protected List<Round<?>> rounds() { return List.of(new Exchange()); }

                    final class Exchange extends Round<Boolean> {
                        @Override public void send(Outbox<Boolean> out) { out.broadcast(x); }

                        @Override public void update(Mailbox<Boolean> in) {
                            if (in.countOf(true) >= q) decide(true);
                        }
                    }

                    static final class Claims implements Specification<Alarm> {
                        @Override public void specify(Spec<Alarm> spec) {
                            spec.constrain("0 <= f <= n", p -> 0 <= p.f && p.f <= p.n());
                            spec.constrain("q > f", p -> p.q > p.f);
                            spec.assume(ValueFaults.atMostLiars(p -> p.f));
                            spec.invariant("only alarms", g -> g.forAll(p -> !p.decided() || p.decision()));
                            spec.invariant("inputs stay", (init, g) -> g.forAll(p -> p.x == init.at(p).x));
                            %s
                        }
                    }
                }
                """.formatted(claims);
    }
}
