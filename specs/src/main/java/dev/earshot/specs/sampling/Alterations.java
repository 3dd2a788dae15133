package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Randomly replaces some messages of a round with other values of the message type. */
final class Alterations<P extends RoundProcess<?, ?>> {
    private final int n;
    /** By the place of the round in the phase. */
    private final List<Domains.OfMessages> messages;
    /** The keys of their values, which may be many. */
    private final List<Set<Object>> keys;

    /** @throws ProtocolException if messages of the algorithm cannot be generated */
    Alterations(Protocol<P> protocol, int n, List<Object> inputs) {
        this.n = n;
        try {
            this.messages = IntStream.range(0, protocol.rounds().size())
                    .mapToObj(kind -> Domains.ofMessages(protocol, kind, n, inputs))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw CannotSample.since(e.getMessage());
        }
        this.keys = messages.stream()
                .<Set<Object>>map(
                        each -> new HashSet<>(Content.keys(each.values().toArray())))
                .toList();
    }

    /**
     * The same heard-of sets with some messages altered: of each receiver any up to a number drawn for the round, and
     * in half of the rounds all into the same, as nobody by chance and an adversary would. Maps and trees are altered
     * each by itself.
     *
     * @param run in which all have sent
     */
    HeardOfSets alter(Lockstep<P> run, HeardOfSets heard, RandomGenerator random) {
        Domains.OfMessages domain = possible(run);
        boolean isListed = domain.leaves().isEmpty();
        Object common = isListed && random.nextBoolean() ? domain.drawn(null, random) : null;
        int most = random.nextInt(n + 1);
        PidSet liars = liars(run, heard, random);
        List<HeardOfSets.Altered> altered = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            Pid receiver = Pid.of(p);
            PidSet left = heard.of(receiver).and(liars);
            for (int count = random.nextInt(Math.min(most, left.size()) + 1); count > 0; count--) {
                Pid sender = drawn(left, random);
                left = left.without(sender);
                Object sent = run.sent(sender, receiver).orElse(null);
                Object message = common == null && (isListed || sent != null) ? domain.drawn(sent, random) : common;
                if (sent != null && !Content.same(sent, message)) {
                    altered.add(new HeardOfSets.Altered(receiver, sender, message));
                }
            }
        }
        return altered.isEmpty() ? heard : heard.altering(altered);
    }

    /** How many messages were made up. */
    long listed() {
        return keys.stream().mapToLong(Set::size).sum();
    }

    /** Whose messages are altered: anybody's, those of the processes that are faulty anyway, or those of a few. */
    private PidSet liars(Lockstep<P> run, HeardOfSets heard, RandomGenerator random) {
        PidSet all = PidSet.all(n);
        int manner = random.nextInt(3);
        if (manner < 2) {
            return manner == 0 ? all : all.minus(run.now().alive().and(heard.kernel()));
        }
        PidSet few = PidSet.empty();
        do {
            few = few.with(drawn(all, random));
        } while (random.nextBoolean());
        return few;
    }

    /** The candidates for altered messages: generated values, and the messages actually sent. */
    Domains.OfMessages possible(Lockstep<P> run) {
        Domains.OfMessages madeUp = messages.get(run.protocol().roundOrder().place(run.round()));
        if (madeUp.leaves().isPresent()) {
            return madeUp;
        }
        Map<Object, Object> different = new LinkedHashMap<>();
        for (int p = 0; p < n; p++) {
            for (int q = 0; q < n; q++) {
                run.sent(Pid.of(q), Pid.of(p)).ifPresent(sent -> different.putIfAbsent(Content.key(sent), sent));
            }
        }
        different.keySet().removeIf(keys.get(run.protocol().roundOrder().place(run.round()))::contains);
        List<Object> others = List.copyOf(different.values());
        int listed = madeUp.values().size();
        List<Object> both = new AbstractList<>() {
            @Override
            public Object get(int index) {
                return index < listed ? madeUp.values().get(index) : others.get(index - listed);
            }

            @Override
            public int size() {
                return listed + others.size();
            }
        };
        return new Domains.OfMessages(both, madeUp.complete(), Optional.empty());
    }

    private static Pid drawn(PidSet from, RandomGenerator random) {
        int skipped = random.nextInt(from.size());
        for (Pid p : from) {
            if (skipped-- == 0) {
                return p;
            }
        }
        throw new AssertionError("no process number " + skipped + " in " + from);
    }
}
