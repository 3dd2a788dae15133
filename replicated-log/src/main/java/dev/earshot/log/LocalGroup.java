package dev.earshot.log;

import java.util.List;
import java.util.function.Supplier;

/** Hosts p0, p1, … in one JVM. */
public final class LocalGroup implements AutoCloseable {
    public static LocalGroup of(int n) {
        throw new UnsupportedOperationException();
    }

    public <S extends StateMachine> List<ReplicatedLog<S>> open(String log, Supplier<S> machines) {
        throw new UnsupportedOperationException();
    }

    public int size() {
        throw new UnsupportedOperationException();
    }

    public LogHost host(int i) {
        throw new UnsupportedOperationException();
    }

    public void stop(int i) {
        throw new UnsupportedOperationException();
    }

    public LogHost restart(int i) {
        throw new UnsupportedOperationException();
    }

    public LogHost add() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }
}
