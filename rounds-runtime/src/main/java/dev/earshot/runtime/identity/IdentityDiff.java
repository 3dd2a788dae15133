package dev.earshot.runtime.identity;

import dev.earshot.specs.RoundOrder;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Puts into words why two identities do not fit. An entry that only one of them has is not compared. */
final class IdentityDiff {
    private static final int LONGEST = 200;
    private static final String SAME_FILE = "; all members and clients need the group file that the group began with";
    private static final String SAME_LAYOUT =
            "; use the same types in the same order, or start the changed algorithm as a new group";
    private static final String PERMITS = "; without a permits clause, the compiler chooses the order of sealed cases";

    private final Identity here;
    private final Identity there;

    private IdentityDiff(Identity here, Identity there) {
        this.here = here;
        this.there = there;
    }

    /** The most basic difference, with what to do about it. */
    static Optional<String> first(Identity here, Identity there) {
        IdentityDiff all = new IdentityDiff(here, there);
        return all.names()
                .or(all::revisions)
                .or(all::shapes)
                .or(all::cases)
                .or(all::instructions)
                .or(all::fields)
                .or(all::behaviour)
                .or(all::constants);
    }

    /** What differs between two identities that fit, as a predicate whose subject is the other one. */
    static Optional<String> note(Identity here, Identity there) {
        if (here.revision() != there.revision()) {
            return Optional.of("has revision " + there.revision() + " of the algorithm, not " + here.revision()
                    + "; they are declared compatible");
        }
        if (haveInstructions(here, there) || here.get(IdentityKeys.CLASSES).equals(there.get(IdentityKeys.CLASSES))) {
            return Optional.empty();
        }
        String compared = "shapes and behaviour are the same";
        if (!here.isComplete() || !there.isComplete()) {
            compared = "only names and parameters could be compared";
        } else if (!here.has(IdentityKeys.BEHAVIOUR) || !there.has(IdentityKeys.BEHAVIOUR)) {
            compared = "behaviour is not compared, since "
                    + shown((here.has(IdentityKeys.BEHAVIOUR) ? there : here).get(IdentityKeys.NO_BEHAVIOUR));
        }
        return Optional.of("has other class files (" + shown(there.get(IdentityKeys.CLASSES)) + ", not "
                + shown(here.get(IdentityKeys.CLASSES)) + "); " + compared);
    }

    /** Earshot 0.9.0 and earlier record none. */
    private static boolean haveInstructions(Identity here, Identity there) {
        return here.has(IdentityKeys.INSTRUCTIONS) && there.has(IdentityKeys.INSTRUCTIONS);
    }

    private Optional<String> names() {
        return name(IdentityKeys.GROUP, "the group's name is")
                .or(() -> name(IdentityKeys.N, "n is"))
                .or(() -> name(IdentityKeys.GROUPS, "the number of groups is"))
                .or(() -> name(IdentityKeys.ALGORITHM, "the algorithm is"))
                .or(() -> name(IdentityKeys.VALUES, "the value type is"))
                .or(() -> name(IdentityKeys.PARAMETERS, "the parameters are"));
    }

    private Optional<String> name(String key, String subject) {
        return differs(key)
                ? Optional.of(contrast(subject, here.get(key), there.get(key)) + SAME_FILE)
                : Optional.empty();
    }

    private Optional<String> revisions() {
        if (here.admits(there)) {
            return Optional.empty();
        }
        int earlier = Math.min(here.revision(), there.revision());
        return Optional.of(contrast(
                        "the algorithm's revision is",
                        here.get(IdentityKeys.REVISION),
                        there.get(IdentityKeys.REVISION))
                + ", and the later one is not declared compatible from " + earlier
                + "; use one revision, or start the later one as a new group");
    }

    private Optional<String> shapes() {
        return shape(IdentityKeys.STATE, place -> "field " + place + " of the state is")
                .or(() -> shape(IdentityKeys.MESSAGES, place -> "the message of round " + place + " is"))
                .or(() -> shape(IdentityKeys.INPUT, place -> "an input is"))
                .or(() -> shape(IdentityKeys.RESULT, place -> "a result is"));
    }

    private Optional<String> shape(String key, IntFunction<String> subject) {
        if (!differs(key) || (isRevised() && TypeLayouts.differOnlyByRenaming(here.get(key), there.get(key)))) {
            return Optional.empty();
        }
        List<String> ours = List.of(here.get(key).split(TypeLayouts.SEPARATOR, -1));
        List<String> theirs = List.of(there.get(key).split(TypeLayouts.SEPARATOR, -1));
        int i = 0;
        while (i < ours.size() && i < theirs.size() && ours.get(i).equals(theirs.get(i))) {
            i++;
        }
        String advice = TypeLayouts.differOnlyByRenaming(here.get(key), there.get(key))
                ? "; if only the name changed, declare " + compatibleRevision()
                : SAME_LAYOUT + (here.get(key).contains("[") ? PERMITS : "");
        return Optional.of(contrast(
                        subject.apply(i + 1),
                        i < ours.size() ? ours.get(i) : "",
                        i < theirs.size() ? theirs.get(i) : "")
                + advice);
    }

    private Optional<String> cases() {
        if (isRevised() || here.isComplete() == there.isComplete()) {
            return Optional.empty();
        }
        return (here.isComplete() ? SealedCaseOrder.inDoubt(here, there) : SealedCaseOrder.inDoubt(there, here))
                .map(type -> contrast(
                                "the class files are", here.get(IdentityKeys.CLASSES), there.get(IdentityKeys.CLASSES))
                        + ", so the cases of the sealed type " + shown(type) + " may have another order, which an"
                        + " earlier Earshot does not record; use the class files that the group began with until all"
                        + " members are upgraded");
    }

    private Optional<String> instructions() {
        if (isRevised()
                || !differs(IdentityKeys.INSTRUCTIONS)
                || normalised(here).equals(normalised(there))) {
            return Optional.empty();
        }
        String where = InstructionHash.firstDifference(here.get(IdentityKeys.METHODS), there.get(IdentityKeys.METHODS))
                .map(name -> ", first in " + shown(name))
                .orElse("");
        return Optional.of("the algorithm has other instructions here and there" + where + "; use the same build. If"
                + " the two are safe in one group, as after a refactoring or with another compiler, declare "
                + compatibleRevision() + ". " + newGroup());
    }

    private static String normalised(Identity side) {
        return side.get(
                side.has(IdentityKeys.NORMALISED_INSTRUCTIONS)
                        ? IdentityKeys.NORMALISED_INSTRUCTIONS
                        : IdentityKeys.INSTRUCTIONS);
    }

    private Optional<String> fields() {
        String key = differs(IdentityKeys.FIELDS_WITH_ATOMS) ? IdentityKeys.FIELDS_WITH_ATOMS : IdentityKeys.FIELDS;
        if (isRevised() || !differs(key)) {
            return Optional.empty();
        }
        return Optional.of(contrast("a new process has", here.get(key), there.get(key))
                + "; construct the algorithm with the same arguments. If the two are safe in one group, declare "
                + compatibleRevision() + ". " + newGroup());
    }

    private String newGroup() {
        return "If not, declare @RoundProcess.Revision(" + (here.revision() + 1L) + ") and start a new group";
    }

    private Optional<String> behaviour() {
        if (isRevised() || !differs(IdentityKeys.BEHAVIOUR)) {
            return Optional.empty();
        }
        int place = BehaviourHash.firstDifference(here.get(IdentityKeys.BEHAVIOUR), there.get(IdentityKeys.BEHAVIOUR));
        String advice = differs(IdentityKeys.CLASSES) && !haveInstructions(here, there)
                ? "; use the same algorithm or, if the two are safe in one group, declare " + compatibleRevision()
                : ", although its instructions are the same; give it the same constants and settings or, if it depends"
                        + " on something like hash order, declare @RoundProcess.Revision(value = " + here.revision()
                        + ", compareBehaviour = false)";
        return Optional.of("the algorithm behaves differently here and there, " + where(place) + advice);
    }

    /** For a side without instructions. Other class files may have renamed a constant, or moved it into the code. */
    private Optional<String> constants() {
        if (differs(IdentityKeys.CLASSES) || !differs(IdentityKeys.CONSTANTS)) {
            return Optional.empty();
        }
        return Optional.of(
                contrast("the constants are", here.get(IdentityKeys.CONSTANTS), there.get(IdentityKeys.CONSTANTS))
                        + "; construct the algorithm with the same arguments or, if the two are safe in one group,"
                        + " declare " + compatibleRevision());
    }

    private String where(int place) {
        if (place == 0) {
            return "first in init";
        }
        if (place >= BehaviourHash.HASHES - 1) {
            return "after " + (place - 1) + " rounds or more";
        }
        String[] rounds = here.get(IdentityKeys.ROUNDS).split(TypeLayouts.SEPARATOR, -1);
        int opening = (int) Stream.of(here.get(IdentityKeys.MESSAGES).split(TypeLayouts.SEPARATOR, -1))
                .filter(shape -> shape.startsWith(TypeLayouts.ONCE))
                .count();
        int kind = new RoundOrder(opening, rounds.length - opening).place(place - 1);
        return "first in round " + (rounds[kind].isEmpty() ? kind + 1 : shown(rounds[kind]));
    }

    private static int commonPrefix(String one, String other) {
        int common = 0;
        while (common < one.length() && common < other.length() && one.charAt(common) == other.charAt(common)) {
            common++;
        }
        return common;
    }

    private String compatibleRevision() {
        return "@RoundProcess.Revision(value = " + (here.revision() + 1L) + ", compatibleFrom = " + here.revision()
                + ") on the newer one";
    }

    private boolean isRevised() {
        return here.revision() != there.revision();
    }

    private boolean differs(String key) {
        return here.has(key) && there.has(key) && !here.get(key).equals(there.get(key));
    }

    /** Long texts are shown from shortly before their first difference. */
    private static String contrast(String subject, String ours, String theirs) {
        int common = commonPrefix(ours, theirs);
        int from = common < LONGEST ? 0 : common - LONGEST / 2;
        return subject + " " + quoted(ours, from) + " here and " + quoted(theirs, from) + " there";
    }

    private static String quoted(String text, int from) {
        return text.isEmpty() ? "absent" : "`" + (from == 0 ? "" : "...") + shown(text.substring(from)) + "`";
    }

    /** A text from a peer or a file, on one line of bounded length. */
    static String shown(String text) {
        String line = text.replaceAll("\\p{Cc}", "?");
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    }
}
