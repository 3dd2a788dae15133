package dev.earshot.log.simulation;

/** A change of the log's source, and the check that has to catch it. */
enum PlantedBug {
    APPLY_BEFORE_DECIDED(Check.AGREEMENT, "replica/Window", "propose(value,", "propose(open.learned = value,"),
    LEASE_WITHOUT_BOUND(
            Check.LINEARIZABILITY,
            "replica/Reads",
            "age * (1 + host.settings.drift()) < reply.promise()",
            "0 < reply.promise()"),
    LEASE_OUTLIVES_SUSPEND(Check.LINEARIZABILITY, "replica/Reads", "Math.max(monotonic, wall)", "monotonic"),
    MEMBERSHIP_CHANGED_AT_ONCE(
            Check.AGREEMENT, "replica/Membership", "new Era(slot + Limits.WINDOW,", "new Era(slot + 1,"),
    SESSIONS_MISSING_FROM_SNAPSHOTS(Check.AT_MOST_ONCE, "session/SessionTable", "sessions.put(id, known);", ""),
    STALE_LEADER_READS(
            Check.LINEARIZABILITY,
            "replica/Reads",
            "return count >= era.majority();",
            "return count >= era.majority() || (!byLease && era.process(host.name, host.disk) == 0);"),
    SEND_BEFORE_SYNC(Check.AGREEMENT, "replica/Peers", "if (ticket > host.synced())", "if (ticket < 0)"),
    RESTARTED_LEADER_PROPOSES_AGAIN(Check.AGREEMENT, "replica/Window", "&& number > forgottenThrough", ""),
    BLANK_DISK_VOTES(Check.AGREEMENT, "replica/Membership", "voters.get(i).disk() == disk &&", ""),
    PROMISE_NOT_KEPT(Check.LINEARIZABILITY, "replica/Promise", "return !isGiven ||", "return true ||"),
    TIME_MISSING_FROM_SNAPSHOTS(
            Check.EQUAL_STATES, "replica/State", "time = in.readLong();", "time = in.readLong() + 1000;"),
    TIME_OF_ONE_CLOCK(Check.TIME, "clock/LogClock", "readings[count - majority]", "readings[count - 1]"),
    TIME_WAITS_FOR_THE_CLOCKS(Check.TIME, "clock/LogClock", "anchor + elapsed - elapsed / SLEW", "anchor"),
    LOCK_NOT_PROLONGED(Check.EXPIRY, "clock/LogClock", "return doubt;", "return 0;"),
    SUSPEND_IGNORED(Check.EXPIRY, "clock/Clocks", "getAsLong(), now))", "getAsLong(), now) && now < 0)"),
    READ_CHASES_WRITES(Check.LATENCY, "replica/Reads", "reply.touched() < old.touched()", "true"),
    PHASE_LEFT_AT_A_FIXED_TIME(Check.LATENCY, "replica/Window", "&& waited > Math.max(", "|| waited > Math.max("),
    EARLY_CHUNK_APPLIED(Check.SESSION_ORDER, "replica/State", "case EARLY -> null;", "case EARLY -> execute(chunk);"),
    ANSWER_BEFORE_DECIDED(
            Check.DURABILITY,
            "replica/Requests",
            "session.repeat(this::route);",
            "session.repeat(it -> answered(it, new Answers(it.session(), it.number(), 1, it.commands())));"),
    FOUNDING_ON_OLD_WORD(Check.ONE_FOUNDING, "replica/Founding", "echo == expected.lineage()", "true"),
    DIGEST_MISSING_FROM_SNAPSHOTS(Check.NO_FAILURE, "replica/State", "answersHash = in.readLong();", "in.readLong();"),
    ROLLBACK_UNNOTICED(Check.DURABILITY, "repair/RollbackGuard", "if (!marks.has(mine))", "if (mine.position() < 0)"),
    COPY_VOTES_AT_ONCE(Check.LINEARIZABILITY, "repair/RollbackGuard", "upkeep.marks().isCopy()", "false"),
    DAMAGED_SEGMENT_KEPT(Check.DURABILITY, "store/Segments", "|| finished.get(i).isDamaged", ""),
    PARTS_OF_FRAMES_IGNORED(
            Check.BANDWIDTH, "replica/Host", "Contact contact = byName.get(from);", "Contact contact = null;"),
    SENT_AGAIN_UNDER_WAY(Check.BANDWIDTH, "transit/Transit", "return isNew;", "return true;"),
    ALL_ANSWERS_KEPT(Check.MEMORY, "session/SessionTable", "this.memory = memory;", "this.memory = Long.MAX_VALUE;"),
    WHOLE_TAIL_KEPT(Check.MEMORY, "replica/Tail", "this.memory = memory;", "this.memory = Long.MAX_VALUE;"),
    LONG_REPLAY(Check.MEMORY, "replica/Snapshots", "|| isCrowded", ""),
    LEADER_NEVER_RESTS(Check.SILENCE, "replica/Progress", "peer.commit != state.slot;", "true;"),
    NO_CANVASS(
            Check.STABLE_LEADER, "replica/Election", "supporters.size() >= state.membership.head().majority()", "true"),
    SLOW_SUSPICION(
            Check.FAILOVER,
            "replica/Host",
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
