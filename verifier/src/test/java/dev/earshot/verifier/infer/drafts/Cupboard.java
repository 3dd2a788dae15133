package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Has the kinds of collection that the other drafts lack, and changes each of them. It solves no problem. */
public final class Cupboard extends DecidingProcess<Integer, Integer> {
    enum Step {
        FIRST,
        SECOND
    }

    record Note(Pid author, long stamp, Step step) {}

    int input;
    Long clock = 1000L;
    Map<Step, Integer> byStep = new EnumMap<>(Step.class);
    Map<Long, Set<Pid>> acknowledged = new HashMap<>();
    Map<Pid, Boolean> isLate = new HashMap<>();
    Set<Note> notes = new HashSet<>();
    Optional<List<Boolean>> history = Optional.empty();
    final int[] wide = new int[5];

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Fill());
    }

    final class Fill extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(input);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Step step = in.isMajority() ? Step.FIRST : Step.SECOND;
            Set<Pid> senders = new HashSet<>();
            for (Pid sender : in.senders()) {
                senders.add(sender);
                isLate.put(sender, phase() > 0);
            }
            if (!in.isEmpty()) {
                byStep.put(step, in.min());
                acknowledged.put(clock, Set.copyOf(senders));
                notes.add(new Note(id(), clock, step));
                history = Optional.of(List.of(in.isMajority(), in.isComplete()));
                wide[phase() % 5] = in.size();
                clock++;
            }
        }
    }

    static final class Claims implements Specification<Cupboard> {
        @Override
        public void specify(Spec<Cupboard> spec) {
            spec.property("the clock runs forward", g -> g.forAll(p -> p.clock >= 1000));
        }
    }
}
