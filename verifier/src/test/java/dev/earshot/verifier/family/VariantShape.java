package dev.earshot.verifier.family;

/**
 * The algorithms of the family. Each has two quorums: one to pick a value, and one to decide. In the source of the rounds,
 * {@code PICKS(k)} and {@code DECIDES(k)} stand for the tests that k messages are such a quorum.
 */
public enum VariantShape {
    /** Adopts the most frequent value, and decides in the same round. */
    ONE_THIRD_RULE(2, false, "", "Vote", """
            final class Vote extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    if (in.isEmpty()) return;
                    Integer most = in.smallestMostOften();
                    if (PICKS(in.size())) x = most;
                    if (DECIDES(in.countOf(most))) decide(most);
                }
            }
            """),

    /** Only those who have just adopted a value vote for it, in a second round. */
    ADOPT_THEN_DECIDE(2, false, "boolean adopted;", "Adopt Decide", """
            final class Adopt extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    if (PICKS(in.size())) { x = in.smallestMostOften(); adopted = true; }
                }
            }
            final class Decide extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { if (adopted) out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    if (in.exists(v -> DECIDES(in.countOf(v)))) decide(in.any(v -> DECIDES(in.countOf(v))));
                    adopted = false;
                }
            }
            """),

    /** A coordinator picks the latest value, and all count the votes. */
    SHORT_LAST_VOTING(1, true, Parts.STAMPED, "Collect Propose Decide", Parts.COORDINATED + Parts.ALL_COUNT),

    /** The coordinator also counts the votes, and announces the decision. */
    LAST_VOTING(1, true, Parts.STAMPED + " boolean ready;", "Collect Propose Ack Decide", Parts.COORDINATED + """
            final class Ack extends Round<Boolean> {
                @Override public void send(Outbox<Boolean> out) { if (ts == phase() + 1) out.send(coord(), true); }
                @Override public void update(Mailbox<Boolean> in) { ready = id() == coord() && DECIDES(in.size()); }
            }
            final class Decide extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { if (ready && vote.isPresent()) out.broadcast(vote.get()); }
                @Override public void update(Mailbox<Integer> in) {
                    if (in.has(coord())) decide(in.from(coord()));
                    vote = Optional.empty();
                    ready = false;
                }
            }
            """),

    /** Without a coordinator: all pick the latest value, and vote for what a majority has picked. */
    NEW_ALGORITHM(1, false, Parts.STAMPED, "Pick Vote Decide", """
            final class Pick extends Round<Stamped> {
                @Override public void send(Outbox<Stamped> out) { out.broadcast(new Stamped(x, ts)); }
                @Override public void update(Mailbox<Stamped> in) {
                    if (PICKS(in.size())) {
                        Integer latest = in.maxBy(Stamped::ts).x();
                        vote = Optional.of(latest);
                    }
                }
            }
            final class Vote extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { if (vote.isPresent()) out.broadcast(vote.get()); }
                @Override public void update(Mailbox<Integer> in) {
                    if (in.exists(v -> 2 * in.countOf(v) > n())) {
                        x = in.any(v -> 2 * in.countOf(v) > n());
                        ts = phase() + 1;
                    }
                }
            }
            """ + Parts.ALL_COUNT),

    /** A smaller mailbox suffices if it is unanimous, and meets every quorum to decide. */
    SAME_OR_MOST(2, false, "int ts;", "Adopt Decide", """
            final class Adopt extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    int silent = n() - in.size();
                    if (!in.isEmpty() && in.min().equals(in.max()) && !(DECIDES(silent))) {
                        x = in.min();
                        ts = phase() + 1;
                    } else if (PICKS(in.size())) {
                        x = in.smallestMostOften();
                        ts = phase() + 1;
                    }
                }
            }
            """ + Parts.ALL_TALLY),

    /** Without a coordinator: all adopt the most frequent of the latest values. */
    LATEST_MOST(2, false, "record Stamped(int x, int ts) {} int ts;", "Adopt Decide", """
            final class Adopt extends Round<Stamped> {
                @Override public void send(Outbox<Stamped> out) { out.broadcast(new Stamped(x, ts)); }
                @Override public void update(Mailbox<Stamped> in) {
                    if (PICKS(in.size())) {
                        int latest = in.maxBy(Stamped::ts).ts();
                        x = in.where(m -> m.ts() == latest).smallestMostOften(Stamped::x);
                        ts = phase() + 1;
                    }
                }
            }
            """ + Parts.ALL_TALLY),

    /** The quorum to decide is that of a fast round in the first phase. A classic quorum meets every quorum to pick. */
    FAST_THEN_CLASSIC(2, true, Parts.STAMPED, "Fast Collect Propose Decide", """
            final class Fast extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { if (phase() == 0) out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    if (in.exists(v -> DECIDES(in.countOf(v)))) decide(in.any(v -> DECIDES(in.countOf(v))));
                }
            }
            final class Collect extends Round<Stamped> {
                @Override public void send(Outbox<Stamped> out) { out.send(coord(), new Stamped(x, ts)); }
                @Override public void update(Mailbox<Stamped> in) {
                    if (id() == coord() && PICKS(in.size())) {
                        int latest = in.maxBy(Stamped::ts).ts();
                        vote = Optional.of(in.where(m -> m.ts() == latest).smallestMostOften(Stamped::x));
                    }
                }
            }
            """ + Parts.PROPOSE + """
            final class Decide extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { if (ts == phase() + 1) out.broadcast(x); }
                @Override public void update(Mailbox<Integer> in) {
                    int silent = n() - in.size();
                    if (!in.isEmpty() && !(PICKS(silent))) decide(in.any());
                    vote = Optional.empty();
                }
            }
            """);

    /** The weight of the deciding quorum in the condition of safety, {@code pick + weight * decide > weight * n}. */
    final int weight;

    final boolean isCoordinated;
    final String fields;
    /** The names of the rounds, separated by spaces. */
    final String phase;

    final String rounds;

    VariantShape(int weight, boolean isCoordinated, String fields, String phase, String rounds) {
        this.weight = weight;
        this.isCoordinated = isCoordinated;
        this.fields = fields;
        this.phase = phase;
        this.rounds = rounds;
    }

    /** Whether two values can be decided with these quorums, each from 1 to n. {@link ExhaustiveOracle} checks this rule. */
    public boolean isUnsafe(int n, int pick, int decide) {
        // who must hear of all to adopt can only follow the majority
        boolean followsMajority =
                (this == ADOPT_THEN_DECIDE || this == SAME_OR_MOST || this == LATEST_MOST) && pick == n;
        return pick + weight * decide <= weight * n && !followsMajority;
    }

    private static final class Parts {
        static final String STAMPED =
                "record Stamped(int x, int ts) {} int ts; Optional<Integer> vote = Optional.empty();";

        static final String PROPOSE = """
                final class Propose extends Round<Integer> {
                    @Override public void send(Outbox<Integer> out) { if (vote.isPresent()) out.broadcast(vote.get()); }
                    @Override public void update(Mailbox<Integer> in) {
                        if (in.has(coord())) { x = in.from(coord()); ts = phase() + 1; }
                    }
                }
                """;

        static final String ALL_TALLY = """
                final class Decide extends Round<Integer> {
                    @Override public void send(Outbox<Integer> out) { if (ts == phase() + 1) out.broadcast(x); }
                    @Override public void update(Mailbox<Integer> in) {
                        if (in.exists(v -> DECIDES(in.countOf(v)))) decide(in.any(v -> DECIDES(in.countOf(v))));
                    }
                }
                """;

        static final String COORDINATED = """
                final class Collect extends Round<Stamped> {
                    @Override public void send(Outbox<Stamped> out) { out.send(coord(), new Stamped(x, ts)); }
                    @Override public void update(Mailbox<Stamped> in) {
                        if (id() == coord() && PICKS(in.size())) {
                            Integer latest = in.maxBy(Stamped::ts).x();
                            vote = Optional.of(latest);
                        }
                    }
                }
                """ + PROPOSE;

        static final String ALL_COUNT = """
                final class Decide extends Round<Integer> {
                    @Override public void send(Outbox<Integer> out) { if (ts == phase() + 1) out.broadcast(x); }
                    @Override public void update(Mailbox<Integer> in) {
                        if (DECIDES(in.size())) decide(in.any());
                        vote = Optional.empty();
                    }
                }
                """;
    }
}
