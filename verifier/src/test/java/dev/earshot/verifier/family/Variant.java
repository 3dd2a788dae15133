package dev.earshot.verifier.family;

import java.util.Arrays;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One algorithm of the family. It claims consensus, and states no invariant of its own.
 *
 * @param name that of its class, in the unnamed package
 */
public record Variant(String name, VariantShape shape, Quorums quorums) {
    /** The largest group in which a generated variant fails first. */
    public static final int LATEST_FAILURE = 30;

    private static final Pattern TEST = Pattern.compile("(PICKS|DECIDES)\\((in\\.\\w+\\(\\w*\\)|\\w+)\\)");

    private static final String PARAMETERS = """
            @Parameter("the quorum to pick") final int q1;
            @Parameter("the quorum to decide") final int q2;
            public %s(int q1, int q2) { this.q1 = q1; this.q2 = q2; }
            """;

    private static final String CONSTRAINTS = """
            spec.constrain("1 <= q1 <= n", p -> 1 <= p.q1 && p.q1 <= p.n());
            spec.constrain("1 <= q2 <= n", p -> 1 <= p.q2 && p.q2 <= p.n());
            spec.constrain("the quorums are large enough", p -> %s);
            """;

    /** The smallest n in which it is unsafe, by the rule of its shape; empty if there is none up to {@link #LATEST_FAILURE}. */
    public OptionalInt firstFailure() {
        return IntStream.rangeClosed(1, LATEST_FAILURE)
                .filter(n -> quorums.isUnsafe(shape, n))
                .findFirst();
    }

    /** Its Java file. */
    public String source() {
        String rounds = TEST.matcher(shape.rounds)
                .replaceAll(test ->
                        test.group(1).equals("PICKS") ? quorums.picks(test.group(2)) : quorums.decides(test.group(2)));
        return """
                import dev.earshot.specs.*;
                import java.util.*;

                public final class %1$s extends %2$s<Integer, Integer> {
                Integer x;
                %3$s
                %4$s
                @Override protected void init(Integer input) { x = input; }
                @Override protected List<Round<?>> rounds() { return List.of(%5$s); }
                %6$s
                static final class Claims implements Specification<%1$s> {
                @Override public void specify(Spec<%1$s> spec) {
                %7$s
                Consensus.claim(spec, p -> p.x);
                } } }
                """.formatted(
                        name,
                        shape.isCoordinated ? "CoordinatedProcess" : "DecidingProcess",
                        shape.fields,
                        quorums instanceof Quorums.Parameters ? PARAMETERS.formatted(name) : "",
                        Arrays.stream(shape.phase.split(" "))
                                .map(round -> "new " + round + "()")
                                .collect(Collectors.joining(", ")),
                        rounds,
                        quorums instanceof Quorums.Parameters it ? CONSTRAINTS.formatted(it.constraint(shape)) : "");
    }
}
