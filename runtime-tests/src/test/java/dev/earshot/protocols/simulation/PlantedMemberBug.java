package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.BytecodeEdit.callGives;
import static dev.earshot.protocols.simulation.BytecodeEdit.fieldGives;
import static dev.earshot.protocols.simulation.BytecodeEdit.returns;
import static dev.earshot.protocols.simulation.BytecodeEdit.skipsCall;
import static dev.earshot.protocols.simulation.BytecodeEdit.skipsStore;

import dev.earshot.protocols.simulation.Violation.Check;
import java.util.List;
import java.util.stream.LongStream;

/** A bug to plant in a member: where, which change, which check must catch it, and the faults that bring it out. */
@SuppressWarnings("ImmutableEnumChecker")
enum PlantedMemberBug {
    // admission
    NEW_INCARNATION_IS_NOT_BARRED("wire/PeerAdmission", "meet", skipsCall("addAll"), Check.FLOOR, Fault.LOST_JOURNAL),
    NEW_INCARNATION_IGNORES_ITS_BAR("node/Groups", "bar", callGives("runs", 0), Check.AGREEMENT, Fault.LOST_JOURNAL),
    ONE_PEER_ADMITS(
            "wire/PeerAdmission",
            "admitIfComplete",
            callGives("allMatch", true),
            Check.SOUND_MEMBER_STOPPED,
            Fault.LOST_JOURNAL,
            Fault.LOSS),
    ANY_TOKEN_PROVES(
            "wire/PeerAdmission",
            "proves",
            returns(true),
            Check.SOUND_MEMBER_STOPPED,
            Fault.LOST_JOURNAL,
            Fault.LONG_DELAY),
    OLD_INCARNATION_IS_NOT_RETIRED(
            "wire/PeerAdmission", "meet", skipsStore("retired"), Check.STALE_JOURNAL, Fault.RETIRED_JOURNAL),
    STRANGER_GETS_NO_ANSWER("wire/PeerAdmission", "hello", skipsStore("answer"), Check.LINKING),
    BAR_COVERS_ALL_LOWER_NUMBERS(
            "node/Groups", "bar", callGives("first", 1L), Check.PROGRESS, Fault.HUGE_NUMBER, Fault.LOST_JOURNAL),

    // the exact bar
    PAGES_ARE_NOT_AWAITED("wire/BarCollector", "isComplete", returns(true), Check.FLOOR, Story.REPLACED_DISKS),
    BAR_IS_NOT_PASSED_ON("instances/InstanceHistory", "bar", skipsCall("heardOf"), Check.FLOOR, Story.REPLACED_DISKS),
    BAR_IS_NOT_STORED("journal/JournalState", "read", skipsStore("bar"), Check.PROGRESS, Story.REPLACED_DISKS),
    STORED_BAR_IS_EMPTY("wire/PeerAdmission", "<init>", skipsCall("addEverywhere"), Check.FLOOR, Story.REPLACED_DISKS),

    // learning and reading
    READY_WHILE_LEARNING("node/NodeMachine", "isLearning", returns(false), Check.RETENTION, Story.REPLACED_DISKS),
    ONE_ANSWER_ENDS_LEARNING(
            "instances/DecisionCatchUp",
            "goesOnLearning",
            callGives("anyMatch", false),
            Check.RETENTION,
            Story.REPLACED_DISKS),
    ONLY_GROUP_0_LEARNS(
            "instances/GroupHistories", "learnBarred", callGives("add", false), Check.RETENTION, Story.REPLACED_DISKS),
    FORBIDDEN_RESULT_IS_LEARNED("node/Groups", "<init>", callGives("tells", true), Check.TELLING, Story.REPLACED_DISKS),
    READ_LEARNS_A_RUNNING_INSTANCE(
            "instances/DecisionReads", "conclude", callGives("wants", true), Check.INVARIANT, Fault.LOSS),

    SILENCE_SETTLES_A_READ("instances/DecisionReads", "suffice", returns(true), Check.READS, Fault.PARTITION),
    SILENCE_LOSES_A_BARRED_RESULT(
            "instances/DecisionReads", "suffice", callGives("isEmpty", true), Check.READS, Story.REPLACED_DISKS),
    FETCHED_RESULTS_ARE_THE_NEWEST(
            "member/ResultStore", "dateOfFetched", returns(Long.MAX_VALUE), Check.EVICTION, Story.EVICTED_RESULTS),

    // the archive
    ARCHIVE_IS_NOT_SYNCED(
            "journal/StagedFile", "applyOldest", skipsCall("force"), Check.SOUND_MEMBER_STOPPED, Story.KEPT_RESULTS),
    LOGGED_WRITES_ARE_NOT_TAKEN_UP(
            "journal/StagedFile", "resume", callGives("readLength", 0), Check.SOUND_MEMBER_STOPPED, Story.KEPT_RESULTS),
    OLD_RESULTS_ARE_DROPPED(
            "member/ResultStore", "archiveOlderHalf", skipsCall("add"), Check.DURABILITY, Story.KEPT_RESULTS),
    // a journal in doubt
    TWO_JOURNALS_MAY_BE_IN_DOUBT(
            "wire/JournalStanding", "canPeersResolve", returns(true), Check.AGREEMENT, Story.KEPT_RESULTS),
    LOSS_IS_NOT_NOTICED("wire/JournalStanding", "remembered", returns(null), Check.AGREEMENT, Story.KEPT_RESULTS),
    COPY_IS_NOT_NOTICED("storage/FolderMarks", "isCopy", returns(false), Check.AGREEMENT, Story.KEPT_RESULTS),
    PEERS_RESOLVE_NO_DOUBT(
            "wire/JournalStanding", "canPeersResolve", returns(false), Check.PROGRESS, Story.KEPT_RESULTS),
    // a journal that went back
    ANY_JOURNAL_IS_CONFIRMED(
            "wire/JournalSyncMark", "covers", returns(true), Check.STALE_JOURNAL, Fault.RESTORED_BACKUP),
    POSITIONS_ARE_NOT_REMEMBERED(
            "wire/PeerAdmission", "listensTo", skipsStore("mark"), Check.STALE_JOURNAL, Fault.RESTORED_BACKUP),
    POSITIONS_ARE_NOT_STORED(
            "node/NodeMachine",
            "keep",
            skipsCall("noteLazily"),
            Check.STALE_JOURNAL,
            Fault.RESTORED_BACKUP,
            Fault.BLACKOUT),
    OLD_STARTS_ARE_DENIED(
            "wire/JournalLineage",
            "<init>",
            callGives("contains", false),
            Check.SOUND_MEMBER_STOPPED,
            Fault.CRASH_LOOP),

    // journal
    CHANGES_NEED_NO_SYNC("journal/JournalFile$1", "changed", skipsStore("urgent"), Check.EQUIVOCATION, Fault.BLACKOUT),
    RESULT_IS_NOT_WRITTEN("journal/GroupJournal", "result", returns(null), Check.DURABILITY, Fault.CRASH),
    ROUND_IS_NOT_WRITTEN("journal/GroupJournal", "state", skipsStore("round"), Check.DURABILITY, Fault.POWER_CUT),
    DAMAGED_LAST_RECORD_IS_DROPPED(
            "journal/SectorScan", "finish", returns(null), Check.SOUND_MEMBER_STOPPED, Fault.DAMAGED_JOURNAL),
    TORN_RECORD_IS_READ(
            "journal/SectorScan",
            "finish",
            callGives("dataSectors", 0),
            Check.SOUND_MEMBER_STOPPED,
            Fault.POWER_CUT,
            Fault.FULL_DISK),

    // back-pressure
    THERE_IS_ALWAYS_ROOM("instances/OpenInstances", "hasRoom", returns(true), Check.MEMORY, Fault.OVERLOAD),
    FULL_AT_ONE_INSTANCE("instances/OpenInstances", "hasRoom", fieldGives("most", 1), Check.REPLIES, Fault.OVERLOAD),
    DESERTED_INSTANCE_STAYS(
            "instances/OpenInstances",
            "hasRoom",
            callGives("isDeserted", false),
            Check.PROGRESS,
            Fault.OVERLOAD,
            Fault.LOST_JOURNAL),

    LONE_INSTANCE_STAYS(
            "instances/UnjoinedInstances", "isUnjoined", returns(false), Check.PROGRESS, Story.LONE_PROPOSALS),
    JOINED_INSTANCE_GIVES_WAY(
            "instances/UnjoinedInstances", "isUnjoined", returns(true), Check.PROGRESS, Story.LONE_PROPOSALS),

    // the input of an instance
    INPUT_IS_MIXED_UP("node/Groups", "start", fieldGives("input", "another input"), Check.VALIDITY);

    /** A class of the runtime. */
    final String owner;

    final String method;
    final BytecodeEdit edit;
    final Check check;
    final Story story;
    private final List<Fault> faults;

    PlantedMemberBug(String owner, String method, BytecodeEdit edit, Check check, Fault... faults) {
        this(owner, method, edit, check, Story.MIXED, faults);
    }

    PlantedMemberBug(String owner, String method, BytecodeEdit edit, Check check, Story story, Fault... faults) {
        this.story = story;
        this.owner = owner;
        this.method = method;
        this.edit = edit;
        this.check = check;
        this.faults = List.of(faults);
    }

    LongStream likelySeeds() {
        return story == Story.MIXED ? Scenario.seeds(this::isLikelyIn) : LongStream.iterate(0, seed -> seed + 1);
    }

    /** Whether the scenario has the faults that bring the bug out, and few others. */
    boolean isLikelyIn(Scenario scenario) {
        return scenario.faults().containsAll(faults)
                && scenario.faults().size() <= faults.size() + 3
                && (scenario.n() == 2 || scenario.n() == 3)
                && (scenario.algorithm() == Algorithm.LAST_VOTING || scenario.algorithm() == Algorithm.ONE_THIRD_RULE)
                && !scenario.isLong()
                && !scenario.faults().contains(Fault.LONG_PARTITION)
                && (check != Check.VALIDITY || scenario.values() == String.class);
    }
}
