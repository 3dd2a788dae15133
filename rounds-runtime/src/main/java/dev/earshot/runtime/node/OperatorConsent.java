package dev.earshot.runtime.node;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.storage.OperatorAnswer;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.runtime.wire.JournalStanding.Doubt;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks the operator about a journal that is in doubt, and looks for the {@link OperatorAnswer}. */
@NullMarked
final class OperatorConsent {
    private static final String ABOUT_EMPTY_FOLDER =
            "has no journal, and waits for a member that knows its group; if the group has run, bring its journals back;"
                    + " if it is new, start each member once with --first-start, or firstStart(true) in Java";

    private final PeerAdmission links;
    private final Protocol<?> protocol;
    private final boolean reliesOnMajority;
    private final boolean learnsResults;
    private final int n;
    private final @Nullable Disk disk;
    private final Optional<StorageVolume> folder;
    private final Notices notices;
    private String said = "";
    private boolean isAnswered;

    /** @param disk null if the user has chosen to have no journal, and so accepts its loss at each start */
    OperatorConsent(
            PeerAdmission links,
            Protocol<?> protocol,
            boolean reliesOnMajority,
            boolean learnsResults,
            int n,
            @Nullable Disk disk,
            Notices notices) {
        this.links = links;
        this.protocol = protocol;
        this.reliesOnMajority = reliesOnMajority;
        this.learnsResults = learnsResults;
        this.n = n;
        this.disk = disk;
        this.folder = disk == null ? Optional.empty() : disk.folder();
        this.notices = notices;
        Stream.of(OperatorAnswer.values()).forEach(this::take);
    }

    /**
     * Looks for the answer, and says what the member waits for if that has changed.
     *
     * @param hasHeardEnough whether the peers that are up have had the time to answer
     */
    void ask(boolean hasHeardEnough) {
        Doubt doubt = links.doubt();
        if (doubt == Doubt.NONE && !said.isEmpty()) {
            notices.say("no longer waits: its journal is accepted");
            said = "";
        }
        if (doubt == Doubt.NONE || doubt == Doubt.NEW || isAnswered) {
            return;
        }
        if (isAnswerGiven(doubt)) {
            isAnswered = true;
            links.vouch();
            return;
        }
        String question = switch (doubt) {
            case EMPTY -> hasHeardEnough ? ABOUT_EMPTY_FOLDER : "";
            case LOST -> aboutLoss();
            default -> aboutCopy();
        };
        if (!question.equals(said) && !question.isEmpty()) {
            notices.warn(question);
        }
        said = question;
    }

    /** What the member waits for; empty if it does not wait for its operator. It continues "p0 ". */
    String question() {
        return links.doubt() == Doubt.NONE || isAnswered ? "" : said;
    }

    private boolean isAnswerGiven(Doubt doubt) {
        if (doubt == Doubt.LOST) {
            return disk == null || disk.acceptsLoss() || take(OperatorAnswer.LOSS);
        }
        return doubt == Doubt.COPIED && take(OperatorAnswer.MOVE);
    }

    private boolean take(OperatorAnswer answer) {
        try {
            return folder.isPresent() && answer.takeFrom(folder.get());
        } catch (IOException e) {
            throw new RefusedException("the folder of the journal " + disk + " cannot be used: " + e.getMessage());
        }
    }

    private String aboutLoss() {
        return obstacle()
                .map(why -> why + ", so a result that was reported may be unknown to the others, and could be decided"
                        + " differently")
                .or(() -> learnsResults
                        ? Optional.empty()
                        : Optional.of(protocol.name() + " does not accept a result from a single peer, so this member"
                                + " gets none of its results back"))
                .map(why -> "has lost its journal, and waits for its operator: " + why + "; "
                        + folder.map(OperatorAnswer.LOSS::request)
                                .orElse("accept the loss by acceptsLoss() of its Disk"))
                .orElse("");
    }

    private String aboutCopy() {
        String waits = obstacle()
                .map(why -> "its operator: " + why + ", so the others cannot tell whether the copy is the latest")
                .orElse("all others to check that the copy is the latest");
        return "runs on a copy of its folder, and waits for " + waits
                + folder.map(it -> "; " + OperatorAnswer.MOVE.request(it)).orElse("");
    }

    /** Why the peers cannot resolve the doubt; empty as long as they may. */
    private Optional<String> obstacle() {
        PidSet others = links.peersInDoubt();
        if (n == 1) {
            return Optional.of("it is the only member");
        } else if (!reliesOnMajority) {
            return Optional.of(
                    protocol.spec().claimsMajority()
                            ? "it does not rely on decidesByMajority() of " + protocol.name()
                            : protocol.name() + " does not claim decidesByMajority()");
        }
        return others.stream().findFirst().map(peer -> "the journal of " + peer + " is lost or copied too");
    }
}
