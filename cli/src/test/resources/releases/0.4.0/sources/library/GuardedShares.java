package library;

/** A protocol that inherits its claims, and does not throw. */
public final class GuardedShares extends Shares {
    @Override
    boolean takes(int heard) {
        return heard > 0;
    }
}
