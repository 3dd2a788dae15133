package dev.earshot.log.simulation;

/** A change of the log's source, and the check that has to catch it. */
enum PlantedBug {
    APPLY_BEFORE_DECIDED(Check.AGREEMENT, "replica/SlotWindow", "propose(value,", "propose(open.learned = value,"),
    LEASE_WITHOUT_BOUND(
            Check.LINEARIZABILITY,
            "replica/LinearizableReads",
            "age * (1 + host.settings.drift()) < reply.promise()",
            "0 < reply.promise()"),
    LEASE_OUTLIVES_SUSPEND(
            Check.LINEARIZABILITY, "replica/LinearizableReads", "Math.max(monotonic, wall)", "monotonic"),
    MEMBERSHIP_CHANGED_AT_ONCE(
            Check.AGREEMENT,
            "replica/Membership",
            "new ConfigPeriod(slot + LogLimits.WINDOW,",
            "new ConfigPeriod(slot + 1,"),
    SESSIONS_MISSING_FROM_SNAPSHOTS(Check.AT_MOST_ONCE, "session/SessionTable", "sessions.put(id, known);", ""),
    STALE_LEADER_READS(
            Check.LINEARIZABILITY,
            "replica/LinearizableReads",
            "return count >= era.majority();",
            "return count >= era.majority() || (!byLease && era.process(host.name, host.disk) == 0);"),
    SEND_BEFORE_SYNC(Check.AGREEMENT, "replica/ReplicaPeers", "if (ticket > host.synced())", "if (ticket < 0)"),
    RESTARTED_LEADER_PROPOSES_AGAIN(Check.AGREEMENT, "replica/SlotWindow", "&& number > forgottenThrough", ""),
    BLANK_DISK_VOTES(Check.AGREEMENT, "replica/Membership", "voters.get(i).disk() == disk &&", ""),
    PROMISE_NOT_KEPT(Check.LINEARIZABILITY, "replica/LeaseGrant", "return !isGiven ||", "return true ||"),
    TIME_MISSING_FROM_SNAPSHOTS(
            Check.EQUAL_STATES, "replica/ReplicatedState", "time = in.readLong();", "time = in.readLong() + 1000;"),
    TIME_OF_ONE_CLOCK(Check.TIME, "clock/DateBounds", "lows[count - majority]", "lows[count - 1]"),
    TIME_WAITS_FOR_THE_CLOCKS(Check.TIME, "clock/LogClock", "anchor + elapsed - elapsed / SLEW", "anchor"),
    LOCK_NOT_PROLONGED(Check.EXPIRY, "clock/LogClock", "return doubt;", "return 0;"),
    SUSPEND_IGNORED(Check.EXPIRY, "clock/OwnClock", "departed += Math.abs(step);", ""),
    READ_CHASES_WRITES(Check.LATENCY, "replica/LinearizableReads", "reply.touched() < old.touched()", "true"),
    PHASE_LEFT_AT_A_FIXED_TIME(Check.LATENCY, "replica/SlotWindow", "&& waited > Math.max(", "|| waited > Math.max("),
    LAG_OF_VOTERS_IGNORED(Check.LATENCY, "replica/ChangeVetter", "peers.get(seat.name()).commit >= goal", "goal >= 0"),
    OLD_SNAPSHOT_AS_BACKUP(Check.DURABILITY, "backup/BackupSender", "least = replica.position().slot();", "least = 0;"),
    RECOVERY_WITHOUT_SLOTS(
            Check.DURABILITY,
            "backup/RestoreBootstrap",
            "next != null; next = values.get(state.slot() + 1)",
            "next != null; next = null"),
    EARLY_CHUNK_APPLIED(
            Check.SESSION_ORDER, "replica/ReplicatedState", "case EARLY -> null;", "case EARLY -> execute(chunk);"),
    ANSWER_BEFORE_DECIDED(
            Check.DURABILITY,
            "replica/RequestRouter",
            "session.repeat(this::route);",
            "session.repeat(it -> answered(it, new ChunkAnswers(it.session(), it.number(), 1, it.commands())));"),
    FOUNDING_ON_OLD_WORD(Check.ONE_FOUNDING, "replica/LogBootstrap", "echo == expected.lineage()", "true"),
    DIGEST_MISSING_FROM_SNAPSHOTS(
            Check.NO_FAILURE, "replica/ReplicatedState", "answersHash = in.readLong();", "in.readLong();"),
    ROLLBACK_UNNOTICED(Check.DURABILITY, "repair/RollbackGuard", "if (!marks.has(mine))", "if (mine.position() < 0)"),
    COPY_VOTES_AT_ONCE(Check.LINEARIZABILITY, "repair/RollbackGuard", "upkeep.isCopy()", "false"),
    DAMAGED_SEGMENT_KEPT(Check.DURABILITY, "store/WriteAheadLog", "|| finished.get(i).isDamaged", ""),
    PARTS_OF_FRAMES_IGNORED(
            Check.BANDWIDTH, "replica/ReplicaHost", "PeerLink contact = byName.get(from);", "PeerLink contact = null;"),
    SENT_AGAIN_UNDER_WAY(Check.BANDWIDTH, "transit/InFlightMessages", "return isNew;", "return true;"),
    ALL_ANSWERS_KEPT(Check.MEMORY, "session/SessionTable", "this.memory = memory;", "this.memory = Long.MAX_VALUE;"),
    WHOLE_TAIL_KEPT(Check.MEMORY, "replica/LogTail", "this.memory = memory;", "this.memory = Long.MAX_VALUE;"),
    LONG_REPLAY(Check.MEMORY, "replica/Snapshotter", "|| isCrowded", ""),
    LEADER_NEVER_RESTS(Check.SILENCE, "replica/ProgressTracker", "peer.commit != state.slot;", "true;"),
    NO_CANVASS(
            Check.STABLE_LEADER,
            "replica/LeaderElection",
            "supporters.size() >= state.membership.head().majority()",
            "true"),
    SLOW_SUSPICION(
            Check.FAILOVER,
            "replica/ReplicaHost",
            "now - contact.heardAt <= settings.timeout();",
            "now - contact.heardAt <= 2 * settings.timeout();"),
    PROMISE_TO_UNABLE_LEADER(
            Check.PROGRESS,
            "replica/Replica",
            "&& election.isAble(driver) && !election.drives()",
            "&& !election.drives()");

    final Check check;

    /** The class, relative to the log's root package. */
    final String file;

    /** What is replaced. It occurs once, but for white space. */
    final String text;

    final String replacement;

    PlantedBug(Check check, String file, String text, String replacement) {
        this.check = check;
        this.file = file;
        this.text = text;
        this.replacement = replacement;
    }
}
