package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.SimulatedDisk.Image;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.core.RefusedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts members, mishandles their journals, and answers a refusal as the manual says. It knows which journals are
 * sound, and so which members may stop.
 */
final class Operator {
    private enum Condition {
        SOUND,
        DAMAGED,
        RESTORED,
        RETIRED
    }

    private record Backup(int version, Image image) {}

    /** The journal of one member. */
    private static final class Journal {
        final List<Backup> backups = new ArrayList<>();
        Condition condition = Condition.SOUND;
        /** Whether its incarnation was seen to be admitted. */
        boolean admitted;

        /** Whether it replaces a lost one while all others are sound. */
        boolean replacesAlone;
        /** The sound journal, while a stale one is in its place. */
        Image setAside;
        /** A lost journal that all peers will have retired. */
        Image lost;
    }

    private final World world;
    private final List<Journal> journals = new ArrayList<>();
    private boolean calm;
    private boolean finished;
    private boolean isAway;
    private long lastStart;
    private long lastNewIncarnation = -1;

    Operator(World world) {
        this.world = world;
        for (int p = 0; p < world.n; p++) {
            journals.add(new Journal());
        }
    }

    /** Whether the member has a retired or restored journal. */
    boolean isStale(int member) {
        Condition condition = journals.get(member).condition;
        return condition == Condition.RESTORED || condition == Condition.RETIRED;
    }

    /** Whether the run has nothing more to show: a stale journal was refused after safety was suspended. */
    boolean isFinished() {
        return finished;
    }

    long lastStart() {
        return lastStart;
    }

    /** When a member was last admitted that may be barred from instances; negative if never. */
    long lastNewIncarnation() {
        return lastNewIncarnation;
    }

    /** From now on members are started at once, and each mistake is mended. */
    void calm() {
        calm = true;
        lastStart = world.agenda.now();
        world.hosts.forEach(this::start);
    }

    void start(Host host) {
        if (!host.isUp()) {
            boolean isEmpty = world.scenario.journals() && !host.disk.hasFile();
            lastStart = world.agenda.now();
            host.start(isEmpty && (host.version() == 0 || world.scenario.firstStart()));
        }
    }

    void restart(Host host) {
        crash(host);
        start(host);
    }

    private void startLater(Host host) {
        int starts = host.starts();
        world.agenda.after(calm ? MILLISECOND : world.dice.spread(MILLISECOND / 4, SECOND), () -> {
            if (host.starts() == starts) {
                start(host);
            }
        });
    }

    /** A group tolerates one lost journal at a time, and a lone member none. */
    private boolean mayLoseJournal(Host host) {
        for (int q = 0; q < world.n; q++) {
            Journal journal = journals.get(q);
            if (journal.condition != Condition.SOUND || (q != host.index && !journal.admitted)) {
                return false;
            }
        }
        return world.n > 1;
    }

    private boolean mayTamper(Host host) {
        return world.scenario.journals() && journals.get(host.index).admitted && mayLoseJournal(host);
    }

    /** Kills the member, unless that would lose a second journal. The following methods also say if they acted. */
    boolean crash(Host host) {
        if (!host.isUp()
                || (!world.scenario.journals() && journals.get(host.index).admitted && !mayLoseJournal(host))) {
            return false;
        }
        host.say("crashes");
        host.kill();
        crashed(host);
        return true;
    }

    void crashed(Host host) {
        if (!world.scenario.journals()) {
            world.count(Path.RESTART_WITHOUT_JOURNAL);
            discardJournal(host);
        } else if (world.dice.oneIn(2)) {
            host.disk.dropCache();
        }
        startLater(host);
    }

    boolean loseJournal(Host host) {
        if (!mayTamper(host)) {
            return false;
        }
        host.kill();
        host.say("loses its journal");
        discardJournal(host);
        startLater(host);
        return true;
    }

    private void discardJournal(Host host) {
        Journal old = journals.get(host.index);
        Journal fresh = new Journal();
        fresh.replacesAlone = journals.stream().allMatch(it -> it.admitted && it.condition == Condition.SOUND);
        fresh.lost =
                old.backups.isEmpty() ? null : world.dice.among(old.backups).image();
        // the new incarnation does not know whom the old one had retired
        journals.forEach(journal -> journal.lost = null);
        journals.set(host.index, fresh);
        host.disk.load(null);
        world.safety.lostJournal(host.index);
        world.witnesses.lostJournal(host.index);
    }

    boolean damageJournal(Host host) {
        if (!mayTamper(host)) {
            return false;
        }
        host.kill();
        host.say("is stopped, and its journal is damaged: " + host.disk.damage());
        journals.get(host.index).condition = Condition.DAMAGED;
        startLater(host);
        return true;
    }

    /** Mostly restores the latest backup that all peers know to be stale, and otherwise one that some do. */
    boolean restoreBackup(Host host) {
        if (!mayTamper(host)) {
            return false;
        }
        List<Backup> backups = journals.get(host.index).backups;
        int wanted = world.dice.oneIn(8) ? 1 : world.n - 1;
        int stale = 0;
        while (stale < backups.size()
                && world.witnesses.ofLaterThan(host.index, backups.get(stale).version()) >= wanted) {
            stale++;
        }
        if (stale == 0) {
            return false;
        }
        Backup backup = backups.get(world.dice.oneIn(3) ? world.dice.below(stale) : stale - 1);
        boolean knownToAll = world.witnesses.ofLaterThan(host.index, backup.version()) == world.n - 1;
        world.count(knownToAll ? Path.BACKUP_KNOWN_TO_ALL : Path.BACKUP_KNOWN_TO_SOME);
        if (!knownToAll) {
            world.safety.suspend();
        }
        host.say("is stopped, and gets the backup of write " + backup.version()
                + (knownToAll
                        ? ""
                        : "; some peers may not know that it is stale, so safety is not checked from here on"));
        swap(host, backup.image(), Condition.RESTORED);
        return true;
    }

    boolean bringBackLostJournal(Host host) {
        Image lost = journals.get(host.index).lost;
        if (lost == null || !mayTamper(host)) {
            return false;
        }
        host.say("is stopped, and gets the journal that it had lost");
        swap(host, lost, Condition.RETIRED);
        return true;
    }

    private void swap(Host host, Image stale, Condition condition) {
        Journal journal = journals.get(host.index);
        host.kill();
        journal.setAside = host.disk.image();
        journal.condition = condition;
        host.disk.load(stale);
        startLater(host);
    }

    /** From now on no member gets an answer. */
    void leave() {
        isAway = true;
    }

    /**
     * A member waits for the operator. The answer is harmless, since all simulated algorithms decide by majority, and no
     * second journal is lost before the operator leaves.
     */
    void asked(Host host, String question) {
        Journal journal = journals.get(host.index);
        if (isAway) {
            return;
        }
        if ((journal.replacesAlone || journal.admitted) && world.deployment.claimsMajority(world.scenario)) {
            world.safety.fail(Check.LINKING, "without need, " + question);
        }
        world.count(Path.LOSS_ACCEPTED);
        host.disk.acceptLoss();
    }

    void written(Host host) {
        Journal journal = journals.get(host.index);
        if (journal.condition == Condition.DAMAGED) {
            world.count(Path.DAMAGE_HARMLESS);
            journal.condition = Condition.SOUND;
        }
        if (journal.condition == Condition.SOUND) {
            journal.backups.add(new Backup(host.version(), host.disk.image()));
            world.witnesses.synced(host.index);
        }
    }

    void turned(Host host) {
        Journal journal = journals.get(host.index);
        if (!journal.admitted && host.status().admitted()) {
            journal.admitted = true;
            lastNewIncarnation = host.starts() > 1 ? world.agenda.now() : lastNewIncarnation;
            if (host.status().floor() > 0) {
                world.count(Path.ADMITTED_ABOVE_FLOOR);
            }
        }
    }

    /** @param opened whether the member could read its journal */
    void refused(Host host, RefusedException refusal, boolean opened) {
        Journal journal = journals.get(host.index);
        if (isAway) {
            return;
        }
        if (host.disk.takeFailure()) {
            world.count(Path.STOPPED_BY_DISK);
            crashed(host);
        } else if (journal.condition == Condition.DAMAGED && !opened) {
            world.count(Path.DAMAGE_REFUSED);
            moveAway(host);
        } else if (isStale(host.index)) {
            world.count(journal.condition == Condition.RESTORED ? Path.BACKUP_REFUSED : Path.RETIRED_REFUSED);
            answerStaleJournal(host, journal);
        } else {
            world.safety.fail(Check.SOUND_MEMBER_STOPPED, "p" + host.index + ": " + refusal.getMessage());
            finished = true;
        }
    }

    private void answerStaleJournal(Host host, Journal journal) {
        if (world.safety.isSuspended()) {
            finished = true;
        } else if (!calm && world.dice.oneIn(3)) {
            host.say("is restarted as it is, as by a supervisor");
            startLater(host);
        } else if (world.dice.oneIn(2)) {
            host.say("gets its latest journal back");
            world.count(Path.LATEST_JOURNAL_PUT_BACK);
            host.disk.load(journal.setAside);
            journal.condition = Condition.SOUND;
            startLater(host);
        } else {
            moveAway(host);
        }
    }

    private void moveAway(Host host) {
        host.say("has its journal moved away");
        discardJournal(host);
        startLater(host);
    }
}
