package dev.earshot.log.shell;

import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.lockstep.PrintedLines;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a builder has collected for its hosts.
 *
 * @param notices takes lines for the operator; without it they go to SLF4J
 * @param observers gives the observer of each member by its name
 * @param failure makes the API's exception for a stop, from its reason and its cause
 */
public record HostSetup(
        HostSettings settings,
        SlotProtocol protocol,
        long pendingBytes,
        @Nullable Consumer<String> notices,
        @Nullable Function<String, SlotObserver> observers,
        BiFunction<String, @Nullable Throwable, RuntimeException> failure) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.earshot.log");

    /** What a store is stamped with. The arguments are stored, and must never change. */
    public Identity identity() {
        return Identity.of("log", 3, 1, protocol.protocol(), String.class);
    }

    @Nullable
    SlotObserver observer(String member) {
        return observers == null ? null : observers.apply(member);
    }

    /** Tells the operator what happened at a member. */
    public void notice(String member, String line) {
        String named = line.startsWith(member + " ") ? line : member + ": " + line;
        if (!isTaken(named)) {
            LOG.info(named);
        }
    }

    /** Warns if the runs for the identity may reach the algorithm's log. */
    public void warnOfUnmutedLog() {
        PrintedLines.warningOfUnmutedLog(protocol.protocol().type()).ifPresent(warning -> {
            String line = "a member " + warning;
            if (!isTaken(line)) {
                LOG.warn(line);
            }
        });
    }

    /** Tells of a failure. An unexpected throwable is logged with its stack in any case. */
    void report(String line, @Nullable Throwable unexpected) {
        if (!isTaken(line) || unexpected != null) {
            LOG.error(line, unexpected);
        }
    }

    private boolean isTaken(String line) {
        try {
            if (notices != null) {
                notices.accept(line);
            }
            return notices != null;
        } catch (RuntimeException e) {
            LOG.warn("the consumer of notices has thrown", e);
            return false;
        }
    }
}
