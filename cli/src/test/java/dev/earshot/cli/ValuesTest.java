package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands make of values. */
class ValuesTest {
    private static final Path FROZEN = Path.of("src/test/resources/values/version-7.itf.json");

    @TempDir
    Path folder;

    /** The frozen trace names it. */
    record Batch(Set<Integer> commands, Object note) {}

    @Test
    void a_trace_whose_values_are_records_is_frozen_and_replays() throws IOException {
        Protocol<LastVoting<Batch>> protocol = Protocol.of(LastVoting<Batch>::new);
        List<Object> inputs = List.of(
                new Batch(new TreeSet<>(List.of(7, 8)), Duration.ofMillis(5)), new Batch(Set.of(), List.of("a", 2L)));
        Schedule schedule = new Schedule(
                protocol.type().getName(),
                Map.of(),
                inputs,
                List.of(),
                List.of(),
                Collections.nCopies(4, HeardOfSets.complete(2)));

        Ran replayed = Ran.in(folder, "replay", FROZEN.toAbsolutePath().toString());

        assertThat(ItfWriter.write(protocol, Trace.execute(protocol, schedule))).isEqualTo(Files.readString(FROZEN));
        assertThat(ItfFile.read(FROZEN).decode(protocol).schedule()).isEqualTo(schedule);
        assertThat(replayed.exit()).as(replayed.both()).isZero();
    }

    @Test
    void a_class_that_is_missing_or_has_no_values_is_named() throws IOException {
        String trace = Files.readString(FROZEN);
        Files.writeString(folder.resolve("missing.json"), trace.replace(Batch.class.getName(), "shop.Order"));
        Files.writeString(folder.resolve("foreign.json"), trace.replace(Batch.class.getName(), "java.lang.Thread"));

        assertThat(Ran.in(folder, "replay", "missing.json").err())
                .contains("the class shop.Order of this value cannot be loaded; add it to the class path");
        assertThat(Ran.in(folder, "replay", "foreign.json").err()).contains("such values cannot be read from a file");
    }

    /** A process that hears only itself in the first round makes its backup the log itself. */
    static final class Backup extends DecidingProcess<Integer, Integer> {
        List<Integer> log = new ArrayList<>();
        List<Integer> backup = new ArrayList<>();

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Beat());
        }

        final class Beat extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (phase() == 0 && in.size() == 1) {
                    backup = log;
                }
                if (phase() == 2) {
                    decide(0);
                }
            }
        }

        static final class Claims implements Specification<Backup> {
            @Override
            @SuppressWarnings("ReferenceEquality")
            public void specify(Spec<Backup> spec) {
                spec.property("the backup is a copy", g -> g.forAll(p -> p.backup != p.log));
            }
        }
    }

    @Tag("medium")
    @Test
    void a_series_of_simulations_finds_a_violation_that_only_an_alias_shows() {
        Ran ran = Ran.in(folder, "simulate", Backup.class.getName(), "--n", "4", "--loss", "0.25", "--runs", "600");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(1);
        assertThat(ran.out()).contains("the backup is a copy");
    }

    /** Receipts are equal if their prices are. */
    record Paid(int price, Pid holder) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Paid paid && paid.price == price;
        }

        @Override
        public int hashCode() {
            return price;
        }
    }

    static final class Receipt extends DecidingProcess<Integer, Paid> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pay());
        }

        final class Pay extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(new Paid(1, id()));
            }
        }

        static final class Claims implements Specification<Receipt> {
            @Override
            public void specify(Spec<Receipt> spec) {
                spec.property(
                        "its own receipt",
                        g -> g.forAll(p -> !p.decided() || p.decision().holder() == p.id()));
            }
        }
    }

    @Tag("medium")
    @Test
    void verify_refuses_an_output_that_holds_a_record_with_its_own_equals() {
        Ran ran = Ran.in(folder, "verify", Receipt.class.getName());

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.both()).containsIgnoringWhitespaces("the output holds a Paid, which has its own equals");
    }

    static class Priced {
        final int price = 1;

        @Override
        public final boolean equals(Object other) {
            return other instanceof Priced priced && priced.price == price;
        }

        @Override
        public final int hashCode() {
            return price;
        }
    }

    static final class Dated extends Priced {
        final int epoch;

        Dated(int epoch) {
            this.epoch = epoch;
        }
    }

    static final class Epoch extends RoundProcess<Integer, Dated> {
        boolean done;
        int epoch;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Dated> output() {
            return done ? Optional.of(new Dated(epoch)) : Optional.empty();
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                epoch = round();
                done |= in.isMajority();
            }
        }

        static final class Claims implements Specification<Epoch> {
            @Override
            public void specify(Spec<Epoch> spec) {
                spec.invariant(
                        "in its epoch", g -> g.forAll(p -> !p.done || p.output().get().epoch == p.epoch));
            }
        }
    }

    @Tag("medium")
    @Test
    void and_one_that_holds_an_object_which_inherits_such_an_equals() {
        Ran ran = Ran.in(folder, "verify", Epoch.class.getName());

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.both()).containsIgnoringWhitespaces("the output holds a Dated, which has its own equals");
    }

    /** Sends a view only in groups that no cross-check runs. */
    static final class Showing extends DecidingProcess<Integer, Integer> {
        record Shown(Set<Pid> voters, List<Integer> tail) {}

        final Map<Pid, Integer> votes = new HashMap<>();

        @SuppressWarnings("JdkObsolete") // its sublists are no values
        final List<Integer> log = new LinkedList<>();

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Keys(), new Tail());
        }

        final class Keys extends Round<Set<Pid>> {
            @Override
            public void send(Outbox<Set<Pid>> out) {
                if (n() > 40) {
                    out.broadcast(votes.keySet());
                }
            }

            @Override
            public void update(Mailbox<Set<Pid>> in) {}
        }

        final class Tail extends Round<Shown> {
            @Override
            public void send(Outbox<Shown> out) {
                if (n() > 40) {
                    out.broadcast(new Shown(Set.of(), log.subList(0, 0)));
                }
            }

            @Override
            public void update(Mailbox<Shown> in) {}
        }

        static final class Claims implements Specification<Showing> {
            @Override
            public void specify(Spec<Showing> spec) {
                spec.property("nobody decides", g -> g.none(p -> p.decided()));
            }
        }
    }

    @Tag("medium")
    @Test
    void verify_refuses_a_view_that_no_engine_would_send() {
        Ran ran = Ran.in(folder, "verify", Showing.class.getName());

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.both()).containsIgnoringWhitespaces("a view of a map is used as a value", "a sublist is sent");
    }
}
