package dev.earshot.verifier.report;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** Not nested in its test: a kept report would then depend on every class that the test uses, and hash them all. */
final class Counting extends RoundProcess<Integer, Boolean> {
    @Parameter("how many are enough")
    final int enough;

    boolean heard;

    Counting(int enough) {
        this.enough = enough;
    }

    @Override
    protected void init(Integer input) {
        heard = false;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Count());
    }

    @Override
    protected Optional<Boolean> output() {
        return Optional.empty();
    }

    final class Count extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(heard);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            heard = heard || in.size() >= enough;
        }
    }

    static final class Claims implements Specification<Counting> {
        @Override
        public void specify(Spec<Counting> spec) {
            spec.step("who was heard stays so", (before, after) -> before.forAll(p -> !p.heard || after.at(p).heard));
            spec.reachable("some are heard, others are not", g -> g.exists(p -> p.heard) && g.exists(p -> !p.heard));
        }
    }
}
