package dev.earshot.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.read.ListAppender;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** No appender and no handler gets a line of a run that Earshot makes for itself, and each gets those of real runs. */
class MutedLoggersTest {
    private static final String PARENT = "muted";

    /** What a process with the input 7 logs in its {@code init}. */
    private static final List<String> LINES_OF_SEVEN =
            List.of("static 7", "instance 7", "fluent 7", "guarded 7", "jul 7", "nested 7", "inline 7", "system 7");

    /** Decides its input, which it logs in every way. */
    static final class Talker extends DecidingProcess<Integer, Integer> {
        static final org.slf4j.Logger LOG = LoggerFactory.getLogger(PARENT + ".static");
        static final Logger JUL = Logger.getLogger(PARENT + ".jul");
        static final System.Logger SYSTEM = System.getLogger(PARENT + ".system");
        final org.slf4j.Logger log = LoggerFactory.getLogger(PARENT + ".instance");
        int x;

        static final class Nested {
            static final Logger JUL = Logger.getLogger(PARENT + ".nested");
        }

        @Override
        protected void init(Integer input) {
            x = input;
            LOG.info("static {}", x);
            log.error("instance {}", x);
            LOG.atInfo().log("fluent {}", x);
            if (LOG.isInfoEnabled()) {
                LOG.info("guarded " + x);
            }
            JUL.info("jul " + x);
            Nested.JUL.info(() -> "nested " + x);
            Logger.getLogger(PARENT + ".inline").warning("inline " + x);
            SYSTEM.log(System.Logger.Level.INFO, "system " + x);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new DecideInput());
        }

        final class DecideInput extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }

        static final class Claims implements Specification<Talker> {
            @Override
            public void specify(Spec<Talker> spec) {
                spec.given("small inputs", g -> g.forAll(p -> p.x < 1000));
                spec.invariant("own value", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
            }
        }
    }

    /** Does one of several things as its {@code init}. */
    static final class Caller extends DecidingProcess<Integer, Integer> {
        static final org.slf4j.Logger LOG = LoggerFactory.getLogger(PARENT + ".caller");
        final Step step;
        int x;

        enum Step {
            NOTHING,
            ONE,
            ASKS_FOR_LEVELS,
            COUNTS_IN_TO_STRING,
            COMPUTES_A_NAME,
            WAITS_FOR_A_REAL_RUN
        }

        Caller(Step step) {
            this.step = step;
        }

        @Override
        protected void init(Integer input) {
            switch (step) {
                case NOTHING -> {}
                case ONE -> x = 1;
                case ASKS_FOR_LEVELS -> x = LOG.isInfoEnabled() && !LOG.isDebugEnabled() ? 1 : 0;
                case COUNTS_IN_TO_STRING -> {
                    LOG.info("{}", this);
                    LOG.debug("{}", this);
                }
                case COMPUTES_A_NAME ->
                    Logger.getLogger(PARENT + ".computed" + n()).info("computed");
                case WAITS_FOR_A_REAL_RUN -> {
                    CompletableFuture.runAsync(Caller::runForReal, work -> new Thread(work).start())
                            .join();
                    LOG.info("invented");
                }
            }
        }

        private static void runForReal() {
            Lockstep.start(Protocol.of(Talker::new), List.of(7));
        }

        @Override
        public String toString() {
            return "call " + ++x;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Decide());
        }

        final class Decide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(x);
            }
        }
    }

    private final LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final ListAppender<ILoggingEvent> appended = new ListAppender<>();
    private final AsyncAppender queue = new AsyncAppender();
    private final Logger parent = Logger.getLogger(PARENT);
    private final List<String> handled = new CopyOnWriteArrayList<>();

    /** Like many that applications write, it does not ask its filter. */
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            handled.add(record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        appended.start();
        queue.setContext(logback);
        queue.setDiscardingThreshold(0);
        queue.setMaxFlushTime(0);
        queue.addAppender(appended);
        queue.start();
        logback.getLogger(PARENT).setLevel(Level.INFO);
        logback.getLogger(PARENT).setAdditive(false);
        logback.getLogger(PARENT).addAppender(queue);
        parent.setUseParentHandlers(false);
        parent.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logback.getLogger(PARENT).detachAndStopAllAppenders();
        parent.removeHandler(handler);
    }

    /** All that was logged. It drains the queue, so it is the last thing that a test does. */
    private List<String> lines() {
        queue.stop();
        List<String> lines = new ArrayList<>();
        appended.list.forEach(event -> lines.add(event.getFormattedMessage()));
        lines.addAll(handled);
        return lines;
    }

    private static Protocol<Caller> calling(Caller.Step step) {
        return Protocol.of(() -> new Caller(step), spec -> spec.invariant("counts up", g -> g.forAll(p -> p.x >= 0)));
    }

    private static String behaviour(Protocol<?> protocol) {
        String hashes =
                Identity.of("g", 3, 1, protocol, Integer.class).entries().get("behaviour-1");
        assertThat(hashes).isNotNull();
        return hashes;
    }

    private static void sampleOnce(Protocol<?> protocol, int n) {
        assertThat(Sampler.of(protocol, n).runs(1).sample().failure()).isEmpty();
    }

    @Test
    void the_runs_of_an_identity_log_nothing() {
        behaviour(Protocol.of(Talker::new));

        assertThat(lines()).isEmpty();
    }

    @Test
    void samples_and_checks_of_inputs_log_nothing() {
        Protocol<Talker> protocol = Protocol.of(Talker::new);

        sampleOnce(protocol, 3);
        protocol.requireGiven(List.of(1, 2, 3));

        assertThat(lines()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_watched_group_logs_each_line_of_its_run_once() {
        try (Group<Integer, Integer> group = Group.of(1, Talker::new)
                .timeout(Duration.ofMinutes(5))
                .recorded()
                .watched()
                .start()) {
            group.propose(List.of(7)).toCompletableFuture().join();
        }

        assertThat(lines()).containsExactlyElementsOf(LINES_OF_SEVEN);
    }

    @Test
    void a_real_run_logs_while_another_thread_is_muted() {
        sampleOnce(calling(Caller.Step.WAITS_FOR_A_REAL_RUN), 1);

        assertThat(lines()).containsAll(LINES_OF_SEVEN).doesNotContain("invented");
    }

    @Test
    void a_muted_run_computes_what_a_real_one_does() {
        String ofOne = behaviour(calling(Caller.Step.ONE));

        assertThat(behaviour(calling(Caller.Step.NOTHING))).isNotEqualTo(ofOne);
        assertThat(behaviour(calling(Caller.Step.ASKS_FOR_LEVELS))).isEqualTo(ofOne);
        assertThat(behaviour(calling(Caller.Step.COUNTS_IN_TO_STRING))).isEqualTo(ofOne);
        assertThat(lines()).isEmpty();
    }

    @Test
    void a_logger_with_a_computed_name_is_muted_by_the_filters_of_its_handlers() {
        Handler filtering = new Handler() {
            @Override
            public void publish(LogRecord record) {
                if (isLoggable(record)) {
                    handler.publish(record);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        parent.removeHandler(handler);
        parent.addHandler(filtering);
        try {
            sampleOnce(calling(Caller.Step.COMPUTES_A_NAME), 2);
        } finally {
            parent.removeHandler(filtering);
        }

        assertThat(lines()).isEmpty();
    }

    @Test
    void the_gate_outlasts_a_new_configuration_of_logback() {
        Protocol.of(Talker::new);
        LoggerContext other = new LoggerContext();
        List<LoggerContextListener> listeners = logback.getCopyOfListenerList();
        listeners.forEach(other::addListener);

        other.reset();
        other.reset();

        assertThat(other.getTurboFilterList())
                .singleElement()
                .isIn(logback.getTurboFilterList())
                .matches(TurboFilter::isStarted);
    }
}
