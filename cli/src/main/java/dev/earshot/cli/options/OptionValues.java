package dev.earshot.cli.options;

import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The values of options, read from text. */
public final class OptionValues {
    static final int MAX_THREADS = 4_096;
    static final int MAX_VALUES = 1_000_000;
    static final int MAX_LENGTH = 1_000_000;
    static final int MAX_IN_FLIGHT = 1 << 20;

    private OptionValues() {}

    /** A number of processes, n >= 1, for which there is room. */
    public static final class ProcessCount implements ITypeConverter<Integer> {
        /** What a reference takes at least. */
        private static final int REFERENCE = 4;

        @Override
        public Integer convert(String text) {
            long n = number(text, 1, Integer.MAX_VALUE, "number of processes, n >= 1");
            double needed = (double) REFERENCE * n * n;
            long heap = Runtime.getRuntime().maxMemory();
            if (n > Limits.PROCESSES || needed > heap) {
                throw new TypeConversionException(String.format(
                        Locale.ROOT,
                        "%d processes are too many: the messages of one round need at least %.1f GB, and the"
                                + " heap has %.1f GB; use fewer, or raise the heap with EARSHOT_JAVA_OPTS=-Xmx… (up to %d"
                                + " processes)",
                        n,
                        needed / (1 << 30),
                        (double) heap / (1 << 30),
                        Limits.PROCESSES));
            }
            return (int) n;
        }
    }

    /** A count from 1 on. */
    public static final class Positive implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return (int) number(text, 1, Integer.MAX_VALUE, "whole number from 1 on");
        }
    }

    /** A count from 1 on of things that take memory, and so have a limit. */
    private abstract static class Limited implements ITypeConverter<Integer> {
        private final int limit;

        Limited(int limit) {
            this.limit = limit;
        }

        @Override
        public Integer convert(String text) {
            long count = number(text, 1, Long.MAX_VALUE, "whole number from 1 on");
            if (count > limit) {
                throw new TypeConversionException(count + " is above the limit of " + limit);
            }
            return (int) count;
        }
    }

    /** A number of threads. */
    public static final class Threads extends Limited {
        /** For picocli. */
        public Threads() {
            super(MAX_THREADS);
        }
    }

    /** A number of different inputs. */
    public static final class Values extends Limited {
        /** For picocli. */
        public Values() {
            super(MAX_VALUES);
        }
    }

    /** The rounds of one run. */
    public static final class Length extends Limited {
        /** For picocli. */
        public Length() {
            super(MAX_LENGTH);
        }
    }

    /** A number of instances that run at the same time. */
    public static final class InFlight extends Limited {
        /** For picocli. */
        public InFlight() {
            super(MAX_IN_FLIGHT);
        }
    }

    /** A seed. */
    public static final class Seed implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return number(text, Long.MIN_VALUE, Long.MAX_VALUE, "seed, a whole number of 64 bits");
        }
    }

    /** A time span such as 20ms. */
    public static final class Span implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                Duration span = NamedValues.span(text);
                if (span.getSeconds() < 1_000_000_000) {
                    return span;
                }
            } catch (IllegalArgumentException e) {
                // said below, with what would be right
            }
            throw new TypeConversionException(
                    "'" + text + "' is not a time span: a number and us, ms, s or m, as in 20ms");
        }
    }

    /** When to give up exploring, as in {@code states=1000000,memory=2g,time=30s}. */
    public static final class SearchBudget implements ITypeConverter<ExplorationOptions.Budget> {
        private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([mg])");

        @Override
        public ExplorationOptions.Budget convert(String text) {
            ExplorationOptions.Budget budget = ExplorationOptions.of(1).budget();
            for (String part : text.split(",", -1)) {
                int equals = part.indexOf('=');
                String value = part.substring(equals + 1);
                budget = switch (equals < 0 ? "" : part.substring(0, equals)) {
                    case "states" ->
                        new ExplorationOptions.Budget(
                                number(value, 1, Long.MAX_VALUE, "number of states, 1 or more"),
                                budget.bytes(),
                                budget.time());
                    case "memory" -> new ExplorationOptions.Budget(budget.states(), bytes(value), budget.time());
                    case "time" ->
                        new ExplorationOptions.Budget(
                                budget.states(), budget.bytes(), Optional.of(new Span().convert(value)));
                    default ->
                        throw new TypeConversionException(
                                "'" + part
                                        + "' is not part of a budget; expected states, memory or time, as in states=1000000,memory=2g,time=30s");
                };
            }
            return budget;
        }

        private static long bytes(String text) {
            Matcher parts = SIZE.matcher(text);
            if (!parts.matches()) {
                throw new TypeConversionException(
                        "'" + text + "' is not a size of memory: a whole number and m or g, as in 512m");
            }
            return Long.parseLong(parts.group(1)) << (parts.group(2).equals("m") ? 20 : 30);
        }
    }

    /** A seed of the solver. */
    public static final class SolverSeed implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return (int) number(text, 0, Integer.MAX_VALUE - 1, "seed of the solver, a whole number from 0 on");
        }
    }

    /** The format of a report on a verification. */
    public static final class ReportFormat implements ITypeConverter<dev.earshot.verifier.report.Format> {
        @Override
        public dev.earshot.verifier.report.Format convert(String text) {
            for (dev.earshot.verifier.report.Format format : dev.earshot.verifier.report.Format.values()) {
                if (format.name().toLowerCase(Locale.ROOT).equals(text)) {
                    return format;
                }
            }
            throw new TypeConversionException(
                    "'" + text + "' is not a format; expected text, json, junit, sarif or html");
        }
    }

    /** The format of the answer. */
    public static final class OutputFormat implements ITypeConverter<AnswerFormat> {
        @Override
        public AnswerFormat convert(String text) {
            for (AnswerFormat format : AnswerFormat.values()) {
                if (format.name().toLowerCase(Locale.ROOT).equals(text)) {
                    return format;
                }
            }
            throw new TypeConversionException("'" + text + "' is not a format; expected text or json");
        }
    }

    private static long number(String text, long least, long most, String what) {
        try {
            long value = Long.parseLong(text);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (NumberFormatException e) {
            // said below, with what would be right
        }
        throw new TypeConversionException("'" + text + "' is not a " + what);
    }
}
