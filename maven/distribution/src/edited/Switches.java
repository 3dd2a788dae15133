package votes;

/** No class file shows that Vote depends on this class. */
public final class Switches {
    public static final boolean EAGER = false;
}
