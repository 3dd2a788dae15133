package stale;

import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/** Has a method whose name is final in later releases. */
public final class Left extends RoundProcess<Integer, Integer> {
    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of();
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    public Pid left() {
        return id();
    }
}
