package dev.earshot.runtime.node;

import static dev.earshot.runtime.wire.Reply.Kind.ABSENT;
import static dev.earshot.runtime.wire.Reply.Kind.BUSY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Several proposers ask more of three healthy members than those have room for. Each reaches another member first. */
class BurstTest {
    private static final int PROPOSERS = 3;

    private final ScriptedGroup group = new ScriptedGroup();
    private final List<Reply> withoutResult = new ArrayList<>();

    enum Numbering {
        BLOCKS,
        INTERLEAVED,
        DESCENDING,
        SHUFFLED;

        List<Long> of(int proposer, int count) {
            List<Long> all = new ArrayList<>(
                    LongStream.rangeClosed(1, (long) PROPOSERS * count).boxed().toList());
            switch (this) {
                case BLOCKS -> {}
                case INTERLEAVED -> all.sort((one, other) -> Long.compare(one % PROPOSERS, other % PROPOSERS));
                case DESCENDING -> Collections.reverse(all);
                case SHUFFLED -> Collections.shuffle(all, new Random(1));
            }
            return all.subList(proposer * count, (proposer + 1) * count);
        }
    }

    enum Way {
        LOCAL,
        CLIENT,
        THROUGH_ONE_MEMBER
    }

    /** Has at most most-instances proposals open, and repeats them each second. */
    private final class Proposer {
        final int index;
        final Way way;
        final Deque<Long> unsent;
        /** The members that have not answered, as bits. */
        final Map<Long, Integer> open = new TreeMap<>();

        final List<Consumer<Reply>> connections;

        Proposer(int index, Way way, List<Long> numbers) {
            this.index = index;
            this.way = way;
            this.unsent = new ArrayDeque<>(numbers);
            this.connections = IntStream.range(0, 3)
                    .<Consumer<Reply>>mapToObj(p -> reply -> replied(p, reply))
                    .toList();
        }

        void replied(int p, Reply reply) {
            if (reply.kind() != BUSY) {
                open.computeIfPresent(reply.instance(), (any, bits) -> bits == 1 << p ? null : bits & ~(1 << p));
            }
            if (reply.kind() != BUSY && !reply.isResult()) {
                withoutResult.add(reply);
            }
        }

        void step(int millis) {
            while (open.size() < group.mostInstances && !unsent.isEmpty()) {
                long instance = unsent.remove();
                open.put(instance, way == Way.THROUGH_ONE_MEMBER ? 1 << index : 7);
                send(instance, millis == 0 && way != Way.THROUGH_ONE_MEMBER ? 1 << index : 7);
            }
            if (millis % 1000 == 10 + 300 * index) {
                new TreeMap<>(open)
                        .forEach((instance, bits) -> send(instance, way == Way.THROUGH_ONE_MEMBER ? 7 : bits));
            }
        }

        void send(long instance, int members) {
            for (int p = 0; p < 3; p++) {
                if ((members & (1 << p)) != 0) {
                    var input = group.blueprint.wire().input(p, 0, instance, 7);
                    int to = way == Way.THROUGH_ONE_MEMBER ? index : p;
                    group.get(to).begin();
                    if (way == Way.LOCAL) {
                        group.get(to).request(input, connections.get(to));
                    } else {
                        group.get(to).requestOfClient(input, connections.get(to));
                    }
                    group.wake(to);
                }
            }
        }
    }

    private void burst(Numbering numbering, Way way, int count, int seconds) {
        group.results = 1 << 16;
        group.start(0, 1, 2);
        List<Proposer> all = IntStream.range(0, PROPOSERS)
                .mapToObj(i -> new Proposer(i, way, numbering.of(i, count)))
                .toList();
        for (int millis = 0;
                millis < 1000 * seconds && all.stream().anyMatch(it -> it.unsent.size() + it.open.size() > 0);
                millis += 10) {
            for (Proposer it : all) {
                it.step(millis);
            }
            group.run(10);
            group.sent.clear();
        }

        group.run(3000);

        assertThat(withoutResult).isEmpty();
        for (int p = 0; p < 3; p++) {
            assertThat(group.get(p).results()).hasSize(PROPOSERS * count);
        }
    }

    static Stream<Arguments> bursts() {
        return Stream.of(Numbering.values())
                .flatMap(numbering -> Stream.of(Way.values())
                        .flatMap(way -> Stream.of(1, 8).map(most -> Arguments.of(numbering, way, most))));
    }

    /** OneThirdRule needs all three, so one abandoned instance is enough to fail. */
    @Tag("medium")
    @ParameterizedTest
    @MethodSource("bursts")
    void each_proposal_that_is_repeated_is_decided_at_all_members(Numbering numbering, Way way, int most) {
        group.blueprint = new GroupDefinition<>("test", 3, 1, Protocol.of(ToyOneThirdRule::new), Integer.class, false);
        group.mostInstances = most;

        burst(numbering, way, 30 * most, 400);
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "THROUGH_ONE_MEMBER"})
    void no_client_runs_so_far_ahead_that_the_numbers_of_the_others_are_skipped(Way way) {
        group.mostInstances = 256;

        burst(Numbering.INTERLEAVED, way, 6000, 30);
    }

    /** p1 hears nobody for two seconds, so the client that goes through it stalls, and the others could go on. */
    @Tag("medium")
    @Test
    void nor_while_one_of_them_stalls() {
        group.mostInstances = 256;
        group.lost = mail ->
                mail.to() == 1 && group.now > 100 * ScriptedGroup.MILLI && group.now < 2100 * ScriptedGroup.MILLI;

        burst(Numbering.INTERLEAVED, Way.THROUGH_ONE_MEMBER, 6000, 60);
    }

    @Tag("medium")
    @Test
    void a_client_that_stays_idle_holds_up_no_other_for_good() {
        group.mostInstances = 4096;
        group.results = 1 << 16;
        group.start(0, 1, 2);
        new Proposer(0, Way.CLIENT, List.of(1L)).step(1);
        Proposer sparse = new Proposer(
                0,
                Way.CLIENT,
                LongStream.rangeClosed(1, 5000).map(i -> 3 * i).boxed().toList());

        for (int millis = 1; millis < 13_000; millis += 100) {
            sparse.step(millis);
            group.run(100);
        }

        assertThat(group.get(2).results()).hasSize(5001);
    }

    private List<Reply> fillAllWithOtherInstances() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        group.propose(1, 0, 1, 7);
        group.propose(2, 0, 2, 7);
        return group.propose(0, 0, 3, 7);
    }

    @Test
    void a_refusal_keeps_the_instance_open_at_the_others() {
        List<Reply> accepted = fillAllWithOtherInstances();
        assertThat(group.propose(1, 0, 3, 7)).extracting(Reply::kind).containsExactly(BUSY);
        assertThat(group.propose(2, 0, 3, 7)).extracting(Reply::kind).containsExactly(BUSY);
        group.run(29_000);

        assertThat(group.decide(3, 7)).containsExactly(7, 7, 7);
        assertThat(accepted).extracting(Reply::value).containsExactly(7);
    }

    @Tag("medium")
    @Test
    void a_refused_proposal_that_never_returns_does_not_keep_them_full() {
        List<Reply> accepted = fillAllWithOtherInstances();
        group.propose(1, 0, 3, 7);
        group.propose(2, 0, 3, 7);

        group.run(75_000);

        assertThat(accepted).extracting(Reply::kind).containsExactly(ABSENT);
        assertThat(group.decide(4, 8)).containsExactly(8, 8, 8);
    }

    @Test
    void a_member_that_is_cut_off_adds_no_places() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        group.crash(1, 2);
        for (int instance = 10; instance > 0; instance--) {
            group.propose(0, 0, instance, 7);
            group.run(2500);
        }

        assertThat(group.get(0).status().undecided()).isEqualTo(2);
    }
}
