package dev.earshot.cli.project;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The quorum of a copy of LastVoting. The catalogue's text says "majority" wherever it needs one. A copy says it in one
 * method, which its guards, its {@code enough} and its {@link StarterClaims} call, so that another quorum is one edit.
 */
@NullMarked
final class StarterQuorum {
    private static final String FIRST_METHOD = "    @Override\n    protected void init(";

    private static final String METHOD = """
                /** Whether these processes are a quorum. Any two quorums must have a process in common. */
                boolean isQuorum(PidSet voters) {
                    return 2 * voters.size() > n();
                }

            """;

    /** The start of an update that needs a majority, with the type of its mailbox (group 1). */
    private static final Pattern GUARDED = Pattern.compile(
            " +@Override\n +public void update\\((Mailbox<.+>) in\\) \\{\n.*in\\.isMajority\\(\\)\\) \\{\n");

    private static final String BY_QUORUM = """
                    @Override
                    public boolean enough($1 in) {
                        return id() != coord() || isQuorum(in.senders());
                    }

                    @Override
                    public void update($1 in) {
                        if (id() == coord() && isQuorum(in.senders())) {
            """;

    /** The claims that hold only of majorities, with their indentation (group 1). */
    private static final Pattern OF_MAJORITIES =
            Pattern.compile("\\n +\\.tolerates\\(.*\\n( +)spec\\.decidesByMajority\\(\\);");

    private static final String HINT = """
            ;
            $1// While the quorums are the majorities, you can claim more: .tolerates("fewer than n/2") after the line
            $1// above, and spec.decidesByMajority(), which lets a deployed group answer while a minority is down.\
            """;

    private StarterQuorum() {}

    /**
     * The source of LastVoting with the method; that of another algorithm unchanged.
     *
     * @param isDeployed whether an application relies on the claims that hold only of majorities
     */
    static String in(String algorithm, String source, boolean isDeployed) {
        if (!algorithm.equals("LastVoting")) {
            return source;
        }
        return GUARDED.matcher(
                        isDeployed ? source : OF_MAJORITIES.matcher(source).replaceFirst(HINT))
                .replaceAll(BY_QUORUM)
                .replace(FIRST_METHOD, METHOD + FIRST_METHOD)
                .replace("specs.Outbox;\n", "specs.Outbox;\nimport dev.earshot.specs.PidSet;\n")
                .replace(": it tolerates f &lt; n/2 crashes", "")
                .replace("a majority", "a quorum");
    }
}
