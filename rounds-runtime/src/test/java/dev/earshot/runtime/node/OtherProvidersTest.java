package dev.earshot.runtime.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.engine.output.ProtocolOutput;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Each way to set up logging gets a JVM of its own, with the jars that Maven has copied for it. */
@Tag("medium")
class OtherProvidersTest {
    private static final String CONFIGURATION = """
            <Configuration>
              %s
              <Appenders>
                <File name="file" fileName="%s"><PatternLayout pattern="%%m%%n"/></File>
                <Async name="queue"><AppenderRef ref="file"/></Async>
              </Appenders>
              <Loggers>
                <Logger name="talker" level="info"><AppenderRef ref="queue"/></Logger>
                <Root level="off"/>
              </Loggers>
            </Configuration>
            """;

    /** They accept lines before any filter that comes after them. */
    private static final String FILTERS = """
            <Filters>
              <RegexFilter regex="^secret.*" onMatch="DENY" onMismatch="NEUTRAL"/>
              <ThresholdFilter level="debug" onMatch="ACCEPT" onMismatch="NEUTRAL"/>
            </Filters>
            """;

    @TempDir
    Path folder;

    /** Logs its input in every way, and keeps what it has seen of its logger. */
    static final class Talker extends DecidingProcess<Integer, Integer> {
        static final Logger LOG = LoggerFactory.getLogger("talker");
        int x;
        int formatted;
        boolean sawLevels;

        @Override
        protected void init(Integer input) {
            x = input;
            sawLevels = LOG.isInfoEnabled() && !LOG.isTraceEnabled();
            LOG.info("plain " + x);
            LOG.info("secret " + x);
            LOG.warn("one {}", this);
            LOG.error("three {} {} {}", x, x, this);
            LOG.atInfo().log("fluent {}", x);
            LOG.debug("debug {}", x);
            LOG.trace("trace {}", this);
        }

        @Override
        public String toString() {
            formatted++;
            return "talker";
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new DecideInput());
        }

        final class DecideInput extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }
    }

    /** An application with Log4j. Its argument is a second configuration, which it loads after a while. */
    static final class Log4jApplication {
        private Log4jApplication() {}

        public static void main(String[] args) throws ReflectiveOperationException {
            Protocol<Talker> protocol = Protocol.of(
                    Talker::new,
                    spec -> spec.invariant("as in a real run", g -> g.forAll(p -> p.sawLevels && p.formatted == 2)));
            printWarningsOfMember(protocol);
            sampleAndRun(protocol, 7);

            Class<?> manager = Class.forName("org.apache.logging.log4j.LogManager");
            Object context = manager.getMethod("getContext", boolean.class).invoke(null, false);
            context.getClass().getMethod("setConfigLocation", URI.class).invoke(context, URI.create(args[0]));
            sampleAndRun(protocol, 8);
            manager.getMethod("shutdown").invoke(null);
        }

        private static void sampleAndRun(Protocol<Talker> protocol, int input) {
            Sampler.of(protocol, 3).runs(1).sample().failure().ifPresent(System.out::println);
            Lockstep.start(protocol, List.of(input));
        }
    }

    /** Logs its input through the JDK's interface. */
    static final class SystemTalker extends DecidingProcess<Integer, Integer> {
        static final System.Logger LOG = System.getLogger("talker");
        boolean sawLevel;

        @Override
        protected void init(Integer input) {
            sawLevel = LOG.isLoggable(System.Logger.Level.INFO);
            LOG.log(System.Logger.Level.INFO, "plain " + input);
            LOG.log(System.Logger.Level.INFO, "formatted {0}", input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Idle());
        }

        final class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** An application whose {@code System.Logger} writes to Log4j. */
    static final class SystemLoggerApplication {
        private SystemLoggerApplication() {}

        public static void main(String[] args) throws ReflectiveOperationException {
            Protocol<SystemTalker> protocol = Protocol.of(
                    SystemTalker::new, spec -> spec.invariant("as in a real run", g -> g.forAll(p -> p.sawLevel)));
            Sampler.of(protocol, 3).runs(1).sample().failure().ifPresent(System.out::println);
            Lockstep.start(protocol, List.of(7));
            Class.forName("org.apache.logging.log4j.LogManager")
                    .getMethod("shutdown")
                    .invoke(null);
        }
    }

    /** An application that configures Logback as Spring Boot does, after it has loaded its algorithm. */
    static final class RestartingApplication {
        private RestartingApplication() {}

        public static void main(String[] args) {
            Protocol<Talker> protocol = Protocol.of(Talker::new, spec -> spec.invariant("any", g -> true));
            LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
            logback.stop();
            logback.reset();
            ListAppender<ILoggingEvent> lines = new ListAppender<>();
            lines.start();
            logback.getLogger("talker").addAppender(lines);
            logback.start();

            ProtocolOutput.muted(() -> Lockstep.start(protocol, List.of(6)));
            Sampler.of(protocol, 3).runs(1).sample();
            Lockstep.start(protocol, List.of(7));
            lines.list.forEach(line -> System.out.println(line.getFormattedMessage()));
        }
    }

    /** An application that only starts a member. */
    static final class MemberApplication {
        private MemberApplication() {}

        public static void main(String[] args) {
            printWarningsOfMember(Protocol.of(Talker::new));
        }
    }

    private static void printWarningsOfMember(Protocol<?> protocol) {
        warningsOfMember(protocol).forEach(System.out::println);
    }

    private static List<String> warningsOfMember(Protocol<?> protocol) {
        ScriptedGroup group = new ScriptedGroup();
        group.blueprint = new GroupDefinition<>("test", 3, 1, protocol, Integer.class, false);
        group.start(0);
        return group.notices.stream().filter(line -> line.contains("mute")).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"selector.ClassLoaderContextSelector", "async.AsyncLoggerContextSelector"})
    void the_file_of_log4j_gets_only_real_runs_also_after_a_new_configuration(String selector) throws Exception {
        Path log = folder.resolve("application.log");
        Path first = Files.writeString(folder.resolve("first.xml"), CONFIGURATION.formatted("", log));
        Path second = Files.writeString(folder.resolve("second.xml"), CONFIGURATION.formatted(FILTERS, log));

        String printed = run(
                "log4j",
                "-Dlog4j2.contextSelector=org.apache.logging.log4j.core." + selector,
                "-Dlog4j2.configurationFile=" + first.toUri(),
                Log4jApplication.class.getName(),
                second.toUri().toString());

        assertThat(Files.readAllLines(log))
                .containsExactlyInAnyOrder(
                        "plain 7",
                        "secret 7",
                        "one talker",
                        "three 7 7 talker",
                        "fluent 7",
                        "plain 8",
                        "one talker",
                        "three 8 8 talker",
                        "fluent 8",
                        "debug 8");
        assertThat(printed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log4j-slf4j", "slf4j"})
    void log4j_is_muted_behind_the_logger_of_the_jdk_without_these_jars(String absent) throws Exception {
        Path log = folder.resolve("application.log");
        Path configuration = Files.writeString(folder.resolve("log4j.xml"), CONFIGURATION.formatted("", log));

        String printed = run(
                "log4j",
                jar -> jar.startsWith("logback-") || jar.contains(absent),
                "-Dlog4j2.configurationFile=" + configuration.toUri(),
                SystemLoggerApplication.class.getName());

        assertThat(Files.readAllLines(log)).containsExactly("plain 7", "formatted 7");
        assertThat(printed).isEmpty();
    }

    @Test
    void logback_stays_muted_after_it_was_stopped_and_reset() throws Exception {
        String printed = run("simple", jar -> jar.startsWith("slf4j-simple"), RestartingApplication.class.getName());

        assertThat(printed.lines().filter(line -> line.startsWith("plain"))).containsExactly("plain 7");
    }

    @Test
    void a_member_warns_once_of_a_provider_without_a_gate() throws Exception {
        String printed = run(
                "simple",
                "-Dorg.slf4j.simpleLogger.logFile=" + folder.resolve("application.log"),
                MemberApplication.class.getName());

        assertThat(printed.lines())
                .containsExactly("p0 cannot mute the SLF4J provider org.slf4j.simple.SimpleLoggerFactory, so the log of"
                        + " Talker may have lines of Earshot's test runs, with invented inputs and decisions; use"
                        + " Logback, Log4j 2 or java.util.logging, or turn the algorithm's logger off");
    }

    @Test
    void a_member_does_not_warn_of_logback() {
        assertThat(warningsOfMember(Protocol.of(Talker::new))).isEmpty();
    }

    /** Runs a JVM that has this provider in place of Logback, and returns what it has printed. */
    private String run(String provider, String... arguments) throws IOException, InterruptedException {
        return run(provider, jar -> jar.startsWith("logback-"), arguments);
    }

    private String run(String provider, Predicate<String> isAbsent, String... arguments)
            throws IOException, InterruptedException {
        Path jars = Path.of("target", "slf4j-providers", provider);
        assertThat(jars).as("Maven's phase process-test-resources fills it").isDirectory();
        String classPath = Stream.concat(
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(File::new),
                        Stream.of(Objects.requireNonNull(jars.toFile().listFiles())))
                .filter(entry -> !isAbsent.test(entry.getName()))
                .map(File::getPath)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath));
        command.addAll(List.of(arguments));
        Path errors = folder.resolve("stderr.txt");
        Process jvm = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try {
            String printed = new String(jvm.getInputStream().readAllBytes(), UTF_8);
            int exitCode = jvm.waitFor();
            assertThat(exitCode).as(Files.readString(errors)).isZero();
            return printed;
        } finally {
            jvm.destroyForcibly();
        }
    }
}
