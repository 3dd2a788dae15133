package dev.earshot.log.clock;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The clocks of one member, called as the host of its release calls them. */
interface TimeRule {
    long TIMEOUT_NANOS = 1_000_000_000;

    /** What the rule sees of its member. */
    interface Host {
        String name();

        long nanos();

        long millis();

        List<ConfiguredMember> voters();

        boolean reaches(String member);
    }

    /** The code that ships, and that of two releases with known faults. */
    enum Release {
        PRESENT,
        V0_5_0,
        V0_6_0;

        TimeRule start(Host host, long boot) {
            return switch (this) {
                case PRESENT -> new Present(host, boot);
                case V0_5_0 -> new Release050(host);
                case V0_6_0 -> new Release060(host, boot);
            };
        }
    }

    void tick();

    /** Ends a step of the host. Each member is asked once for each tick and each number that this returns. */
    default long step() {
        return 0;
    }

    default @Nullable String echoFor(String member) {
        return null;
    }

    void received(String from, long wall, @Nullable String echo);

    boolean isKnown();

    long propose();

    default long doubt() {
        return 0;
    }

    void applied(LogBatch batch, long time);

    void restored(long time);

    final class Present implements TimeRule {
        private final MemberClocks clocks;
        private final LogClock clock;

        Present(Host host, long boot) {
            clocks = new MemberClocks(host.name(), boot, host::nanos, host::millis, line -> {}, TIMEOUT_NANOS);
            clock = new LogClock(clocks, host::voters);
        }

        @Override
        public void tick() {
            clocks.readOwn();
        }

        @Override
        public long step() {
            if (clocks.isRoundOver()) {
                clock.update();
                clocks.nextRound();
            }
            return clocks.round();
        }

        @Override
        public @Nullable String echoFor(String member) {
            return clocks.wantsEcho(member) ? clocks.echo() : null;
        }

        @Override
        public void received(String from, long wall, @Nullable String echo) {
            if (echo != null) {
                clocks.answered(from, echo, wall);
            }
        }

        @Override
        public boolean isKnown() {
            return clock.isKnown();
        }

        @Override
        public long propose() {
            return clock.propose();
        }

        @Override
        public void applied(LogBatch batch, long time) {
            clock.applied(batch, time);
        }

        @Override
        public void restored(long time) {
            clock.restored(time);
        }

        @Override
        public long doubt() {
            return clock.doubt();
        }
    }

    final class Release050 implements TimeRule {
        private final dev.earshot.log.clock.release050.Clocks clocks;
        private final dev.earshot.log.clock.release050.LogClock clock;

        Release050(Host host) {
            clocks = new dev.earshot.log.clock.release050.Clocks(
                    host.name(), host::nanos, host::millis, line -> {}, TIMEOUT_NANOS);
            clock = new dev.earshot.log.clock.release050.LogClock(clocks, host::voters, host::reaches);
        }

        @Override
        public void tick() {
            clocks.readOwn();
        }

        @Override
        public void received(String from, long wall, @Nullable String echo) {
            clocks.heard(from, wall);
        }

        @Override
        public boolean isKnown() {
            return clock.isKnown();
        }

        @Override
        public long propose() {
            return clock.propose();
        }

        @Override
        public void applied(LogBatch batch, long time) {
            clock.applied(batch, time);
        }

        @Override
        public void restored(long time) {
            clock.restored(time);
        }
    }

    final class Release060 implements TimeRule {
        private final dev.earshot.log.clock.release060.Clocks clocks;
        private final dev.earshot.log.clock.release060.LogClock clock;

        Release060(Host host, long boot) {
            clocks = new dev.earshot.log.clock.release060.Clocks(
                    host.name(), boot, host::nanos, host::millis, line -> {}, TIMEOUT_NANOS);
            clock = new dev.earshot.log.clock.release060.LogClock(clocks, host::voters, host::reaches);
        }

        @Override
        public void tick() {
            clocks.readOwn();
        }

        @Override
        public @Nullable String echoFor(String member) {
            return clocks.wantsEcho(member) ? clocks.echo() : null;
        }

        @Override
        public void received(String from, long wall, @Nullable String echo) {
            clocks.heard(from, wall);
            if (echo != null) {
                clocks.answered(from, echo, wall);
            }
        }

        @Override
        public boolean isKnown() {
            return clock.isKnown();
        }

        @Override
        public long propose() {
            return clock.propose();
        }

        @Override
        public void applied(LogBatch batch, long time) {
            clock.applied(batch, time);
        }

        @Override
        public void restored(long time) {
            clock.restored(time);
        }

        @Override
        public long doubt() {
            return clock.doubt();
        }
    }
}
