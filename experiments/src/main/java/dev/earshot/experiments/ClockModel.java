package dev.earshot.experiments;

import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.text.UnknownFormException;
import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How fast processes are, drawn anew for each run. */
@FunctionalInterface
interface ClockModel {
    /** The rest of a part such as {@code p0 1ms}. */
    Pattern ONE = Pattern.compile("p([0-9]{1,6})\\s+(\\S+)");

    /** The same clocks, different in one thing. */
    Clocks drawn(Clocks clocks, RandomGenerator random);

    /** Both. */
    default ClockModel and(ClockModel other) {
        return (clocks, random) -> other.drawn(drawn(clocks, random), random);
    }

    /** How long processes take for each message and timer: {@code none}, {@code 10us}, {@code 10us + p0 1ms}. */
    static ClockModel computing(String text, int n) {
        ClockModel all = (clocks, random) -> clocks;
        if (text.equals("none")) {
            return all;
        }
        for (String part : text.split("\\+", -1)) {
            Matcher one = ONE.matcher(part.strip());
            if (one.matches()) {
                int process = FaultNotation.process(one.group(1), n);
                Duration each = NamedValues.span(one.group(2));
                all = all.and((clocks, random) -> clocks.withComputing(process, each));
            } else {
                Duration each = NamedValues.plain(part.strip());
                all = all.and((clocks, random) -> {
                    Clocks slower = clocks;
                    for (int p = 0; p < n; p++) {
                        slower = slower.withComputing(p, each);
                    }
                    return slower;
                });
            }
        }
        return all;
    }

    /** How fast clocks are: {@code exact}, {@code drift(0.01)}, {@code p0 1.1 + p1 0.9}. */
    static ClockModel clocks(String text, int n) {
        ClockModel all = (clocks, random) -> clocks;
        if (text.equals("exact")) {
            return all;
        }
        for (String part : text.split("\\+", -1)) {
            Matcher one = ONE.matcher(part.strip());
            NamedValues call = NamedValues.of(part);
            if (one.matches()) {
                int process = FaultNotation.process(one.group(1), n);
                double rate = NamedValues.number(one.group(2));
                Clocks.exact(n).withRate(process, rate);
                all = all.and((clocks, random) -> clocks.withRate(process, rate));
            } else if (call.is("drift", 1)) {
                double drift = call.number(0, "most");
                Clocks.exact(n).withDrift(drift, () -> 0);
                all = all.and((clocks, random) -> clocks.withDrift(drift, random));
            } else {
                throw new UnknownFormException(part);
            }
        }
        return all;
    }

    /** When processes start: {@code together} or {@code spread(10ms)}. */
    static ClockModel start(String text) {
        NamedValues call = NamedValues.of(text);
        if (text.equals("together")) {
            return (clocks, random) -> clocks;
        } else if (call.is("spread", 1)) {
            Duration most = call.span(0, "most");
            return (clocks, random) -> clocks.withSkew(most, random);
        }
        throw new UnknownFormException(text);
    }
}
