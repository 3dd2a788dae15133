package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints and loggers do not stand in the way of a proof, and hide nothing from it. */
@Tag("medium")
class PrintProofsTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            import java.util.logging.Level;
            import static java.lang.System.Logger.Level.*;

            public final class NAME extends RoundProcess<Integer, Integer> {
                static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(NAME.class);
                static final System.Logger SYS = System.getLogger("NAME");
                static final java.util.logging.Logger JUL = java.util.logging.Logger.getLogger(NAME.class.getName());
                final org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger(getClass());
                static final java.util.logging.Logger OTHER = java.util.logging.Logger.getLogger("other");
                enum Mood { CALM, CROSS }
                record Vote(int value) {}
                record Touchy(int value) {
                    public String toString() {
                        if (value == 1) throw new IllegalStateException();
                        return "touchy " + value;
                    }
                }
                record Box(Touchy content) {}
                int x;
                boolean bad;
                Integer none;
                Mood mood = Mood.CALM;

                protected void init(Integer input) { x = input; }
                protected List<Round<?>> rounds() { return List.of(new Only()); }
                protected Optional<Integer> output() { return Optional.empty(); }
                public String toString() { bad = true; return "spoilt"; }
                void trace(String format, Object... arguments) { LOG.trace(format, arguments); }
                void say(String text) { System.out.println(id() + ": " + text); }

                final class Only extends Round<Vote> {
                    public void send(Outbox<Vote> out) { out.broadcast(new Vote(x)); }
                    public void update(Mailbox<Vote> in) {
                        BODY
                    }
                }

                static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) { spec.invariant("good", g -> g.forAll(p -> !p.bad)); }
                }
            }
            """;

    private static final int LINE_OF_BODY =
            SOURCE.lines().map(String::strip).toList().indexOf("BODY") + 1;

    private static final String HARMLESS = """
            System.out.println("seen " + round() + " " + id() + " " + in + none + mood);
            System.err.printf("%s holds %d%n", id(), x);
            System.out.println(String.format("%s %b", in, bad) + in.senders() + mood.name());
            System.out.print(x > 0 ? "positive" : "other " + x);
            in.forEach(System.out::println);
            for (Pid q : in.senders()) LOG.debug("{} says {}", q, in.from(q));
            StringBuilder all = new StringBuilder("votes:");
            for (Vote vote : in) all.append(' ').append(vote.value());
            LOG.info(all.toString());
            log.warn("{} {} {} {}", id(), x, in, List.of(x));
            if (LOG.isDebugEnabled() && !in.isEmpty()) LOG.debug("most: {}", in.maxBy(Vote::value));
            LOG.atInfo().log("x = {}", x);
            SYS.log(System.Logger.Level.INFO, "x = {0}", x);
            SYS.log(System.Logger.Level.DEBUG, () -> "x = " + x);
            if (JUL.isLoggable(Level.FINE)) JUL.log(Level.FINE, "{0} {1}", new Object[] {id(), x});
            JUL.info(() -> Arrays.toString(new int[] {x, 1}));
            trace("{} and {}", x, in);
            say("x is " + x);
            LOG.info("{} in {}", none == null ? "none" : none, getClass().getSimpleName());
            for (Vote vote : in) if (log.isDebugEnabled() && SYS.isLoggable(System.Logger.Level.INFO)) say("" + vote);
            if (x != 1) System.out.println(new Box(new Touchy(x)));
            """;

    @TempDir
    static Path folder;

    private static int classes;

    private static Ran verified(String body, String... options) throws IOException {
        return Ran.onToy(folder, command(body, options));
    }

    private static String[] command(String body, String... options) throws IOException {
        String name = "Case" + classes++;
        Path compiled = Javac.compiled(
                folder.resolve(name), name, SOURCE.replace("BODY", body).replace("NAME", name));
        return Stream.concat(Stream.of("verify", name, "--classpath", compiled.toString()), Stream.of(options))
                .toArray(String[]::new);
    }

    @Tag("slow")
    @Test
    void the_usual_ways_to_print_and_log_are_proved() throws IOException {
        Ran ran = Ran.in(folder, command(HARMLESS));

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(ran.out()).contains("the proof trusts streams and loggers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOG.trace("{}", bad = true);                             | good
            System.out.println("first " + in.from(id()));            | every operation is defined
            System.out.println(none.toString());                     | every operation is defined
            System.out.println(List.of(new Box(new Touchy(x))));     | every operation is defined
            """)
    void an_argument_that_changes_the_state_or_throws_is_refuted(String body, String claim) throws IOException {
        Ran ran = verified(body);

        assertThat(ran.exit()).as(ran.both()).isEqualTo(1);
        assertThat(ran.out()).containsPattern("REFUTED +Case\\d+\\." + claim);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (LOG.isTraceEnabled()) LOG.trace(\"{}\", in.from(id()));",
                "JUL.finest(() -> \"\" + in.from(id()));",
                "LOG.trace(\"{}\", new Touchy(x));"
            })
    void what_throws_only_at_another_level_is_not_proved(String body) throws IOException {
        Ran ran = verified(body, "--quick");

        assertThat(ran.out()).as(ran.both()).containsPattern("UNKNOWN +Case\\d+\\.every operation is defined");
        String name = "Case" + (classes - 1);
        assertThat(Ran.in(folder, "explore", name, "--n", "2", "--classpath", name + "/classes")
                        .exit())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            if (LOG.isTraceEnabled()) bad = true;                    | depends on whether a log level is enabled
            bad = JUL.isLoggable(Level.FINE) != LOG.isDebugEnabled(); | depends on whether a log level is enabled
            LOG.trace("{}", NAME.this);                              | toString() has a side effect
            JUL.finest(() -> "" + (bad = true));                     | lambda has a side effect
            bad = ("" + x).length() > 9;                             | a computed string can only be printed
            in.count(v -> (v.value() > 0 ? JUL : OTHER).isLoggable(Level.FINE)); | different loggers or levels
            in.count(v -> SYS.isLoggable(v.value() > 0 ? TRACE : ERROR));        | different loggers or levels
            say((x == 987654 ? none : "some").toString());           | can only be printed
            bad = System.out.checkError();                           | this use of a logger or stream
            if (x == 987654) System.out.printf("%d", id());          | the format may throw
            """)
    void a_print_that_could_change_a_run_is_refused(String body, String reason) throws IOException {
        Ran ran = verified(body, "--quick");

        assertThat(ran.both()).contains(reason).doesNotContain("PROVED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.slf4j.MDC.put(\"process\", \"p\");",
                "x = com.typesafe.config.ConfigFactory.empty().root().size();"
            })
    void a_refused_library_call_is_one_error_at_the_author_s_line(String body) throws IOException {
        Ran ran = verified(body, "--quick");

        assertThat(ran.both())
                .contains(".java:" + LINE_OF_BODY + ": error: the library class", "refused=1 ")
                .hasSizeLessThan(2000);
    }

    @Test
    void a_constant_cannot_hold_a_level() throws IOException {
        Ran ran = verified("""
                bad = ON; }
                static final boolean ON;
                static { boolean c = true; org.slf4j.Logger o; (o = c ? LOG : null).info("a"); ON = o.isTraceEnabled();
                """, "--quick");

        assertThat(ran.out()).contains("a constructor or initialiser may only");
    }
}
