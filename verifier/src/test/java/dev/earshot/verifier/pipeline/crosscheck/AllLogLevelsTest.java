package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.PlantedMisreading;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Validation runs the code that only a disabled log level would run. In each fault, a planted misreading hides an effect
 * or an exception from the reader, as a broken check of prints would.
 */
class AllLogLevelsTest {
    abstract static class Logging extends RoundProcess<Integer, Integer> {
        static final org.slf4j.Logger LOG = LoggerFactory.getLogger("levels");
        static final Logger JUL = Logger.getLogger("levels");
        static final System.Logger SYSTEM = System.getLogger("levels");

        int x;
        boolean bad;

        /** True, and false as it is misread. */
        static boolean isHidden() {
            return Math.max(0, 1) == 1;
        }

        String spoil() {
            if (isHidden()) {
                bad = true;
            }
            return "spoilt";
        }

        static String fail() {
            if (isHidden()) {
                throw new IllegalStateException();
            }
            return "failed";
        }

        abstract void log(Mailbox<Vote> in);

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(new Vote(x));
            }

            @Override
            public void update(Mailbox<Vote> in) {
                log(in);
            }
        }
    }

    record Vote(int value) {}

    record Touchy(int value) {
        @Override
        public String toString() {
            return Logging.fail();
        }
    }

    static final class EffectBehindTest extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            if (LOG.isTraceEnabled()) {
                spoil();
            }
        }
    }

    static final class ExceptionBehindTest extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            if (JUL.isLoggable(Level.FINEST) && x == 987_654) {
                fail();
            }
        }
    }

    static final class EffectInSupplier extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            JUL.finest(this::spoil);
        }
    }

    static final class ExceptionInSupplier extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            SYSTEM.log(System.Logger.Level.TRACE, Logging::fail);
        }
    }

    static final class EffectInToString extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            LOG.atTrace().log("{}", this);
        }

        @Override
        public String toString() {
            return spoil();
        }
    }

    static final class ExceptionInToString extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            LOG.trace("{} {} {}", x, in, List.of(new Touchy(x)));
        }
    }

    static final class Harmless extends Logging {
        @Override
        void log(Mailbox<Vote> in) {
            if (LOG.isTraceEnabled() && !in.isEmpty()) {
                LOG.trace("{}", in.maxBy(Vote::value));
            }
            JUL.log(Level.FINEST, "{0} {1}", new Object[] {in, x});
            SYSTEM.log(System.Logger.Level.TRACE, () -> "x = " + x);
        }
    }

    /** Reads the code, validates it at the configured levels, and returns the survey that is still to run. */
    private static BranchSurvey survey(Class<?> type, VerificationScheduler scheduler) {
        Protocol<?> protocol = Protocol.of(type, Map.of());
        VerificationSetup setup = new VerificationSetup(
                ToyBudget.options().validating(200),
                Progress.none(),
                Reader.create(),
                ProofStore.none(),
                Optional.empty(),
                InferenceMode.OFF,
                Optional.empty());
        ReadProtocol<?> read =
                new ReadProtocol<>(protocol, setup.reader().read(protocol), new VerificationServices(setup, scheduler));
        assertThat(read.reading().refusals()).isEmpty();
        new TranslationCrossCheck<>(read).compared();
        return new BranchSurvey(read);
    }

    private static VerificationScheduler scheduler() {
        return new VerificationScheduler(1, (done, total, task) -> {});
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            classes = {
                EffectBehindTest.class,
                ExceptionBehindTest.class,
                EffectInSupplier.class,
                ExceptionInSupplier.class,
                EffectInToString.class,
                ExceptionInToString.class
            })
    void a_fault_that_the_configured_levels_hide_is_caught(Class<?> type) {
        try (VerificationScheduler scheduler = scheduler()) {
            BranchSurvey survey = PlantedMisreading.maxAsMin(() -> survey(type, scheduler));

            assertThatThrownBy(() -> PlantedMisreading.maxAsMin(survey::run))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("(all log levels on)", "differs from what the code does");
        }
    }

    @Test
    void harmless_log_calls_are_validated_without_a_gap() {
        try (VerificationScheduler scheduler = scheduler()) {
            assertThat(survey(Harmless.class, scheduler).run())
                    .isEqualTo(new BranchSurvey.Findings(List.of(), List.of(), false));
        }
    }
}
