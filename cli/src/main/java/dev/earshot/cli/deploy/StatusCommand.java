package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Table;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.InsecureOption;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.MemberCondition;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Wire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Asks the members of a group for their status. */
@picocli.CommandLine.Command(
        name = "status",
        description = {
            "Show the status of each member of a group.",
            "The exit code is 2 unless all are up, hear each other, and have learned the results from before a lost journal."
        })
public final class StatusCommand extends Question {
    /** A member sends each peer a frame at least once a second. */
    private static final long SILENT_MILLIS = 3000;

    @Parameters(paramLabel = "GROUP", description = "The file of the group, in HOCON.")
    Path file;

    @Mixin
    InsecureOption insecure;

    @Override
    protected Answer answer(Console console) {
        GroupConfig group = GroupFileOptions.read(console, file);
        var answers = dev.earshot.runtime.client.MemberStatusReply.ofAll(group, insecure.allowed);
        List<Contact> contacts = answers.stream().map(it -> it.contact()).toList();
        Contact.refuseMisfit(contacts);
        return answer(contacts, answers.stream().map(it -> it.greeting()).toList());
    }

    static Answer answer(List<Contact> contacts, List<Optional<Greeting>> greetings) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "process",
                "state",
                "instance",
                "undecided",
                "round",
                "live",
                "journal",
                "refused",
                "dropped",
                "last heard (cluster)"));
        List<Object> members = new ArrayList<>();
        StringBuilder remarks = new StringBuilder();
        int up = 0;
        int unheard = 0;
        boolean barred = false;
        boolean learning = false;
        for (int p = 0; p < contacts.size(); p++) {
            Contact contact = contacts.get(p);
            String state = contact.status()
                    .map(it -> it.isDiskHung() ? "hung" : it.admitted() ? "up" : "waiting")
                    .orElse(contact.misfit() ? "refused" : "down");
            up += state.equals("up") ? 1 : 0;
            List<String> row = new ArrayList<>(List.of("p" + p, state));
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("process", "p" + p);
            data.put("state", state);
            if (contact.status().isPresent()) {
                row.addAll(cells(p, contact.status().get()));
                put(contact.status().get(), data);
                List<String> silent = unheard(p, contact.status().get());
                data.put("unheard", silent);
                greetings.get(p).ifPresent(greeting -> {
                    data.put("release", greeting.release().orElse(null));
                    data.put("wire", greeting.wire());
                });
                unheard += silent.size();
                if (!silent.isEmpty()) {
                    remarks.append("p" + p + " does not hear " + String.join(", ", silent) + "\n");
                }
                String[] hint = contact.status().get().peers().get(p).hint().split(MemberCondition.QUESTION, 2);
                if (hint.length > 1) {
                    remarks.append("p" + p + " " + hint[1] + "\n");
                }
                if (contact.status().get().isDiskHung()) {
                    remarks.append("p" + p + " waits for its disk, and sends nothing until that answers\n");
                }
                if (contact.status().get().isLearning()) {
                    learning = true;
                    remarks.append("p" + p + " is learning the results that it has missed or lost;"
                            + " do not replace another disk yet\n");
                }
                if (contact.status().get().cannotLearn()) {
                    remarks.append("p" + p + " cannot learn the results from before it lost its journal, since the"
                            + " algorithm forwards no decisions; save them before you replace another disk\n");
                }
                long floor = contact.status().get().floor();
                if (floor > Wire.LAST_INSTANCE - InstanceSet.ROOM) {
                    barred = true;
                    remarks.append("p" + p + " takes no part in instances up to " + floor + ", so it cannot vote;"
                            + " upgrade all members, then stop it, move its journal away, and start it again\n");
                }
            } else {
                row.addAll(Collections.nCopies(rows.get(0).size() - 3, "-"));
                row.add(contact.trouble());
                data.put("trouble", contact.trouble());
            }
            rows.add(row);
            members.add(data);
        }
        contacts.stream()
                .flatMap(it -> it.status().stream())
                .flatMap(it -> sidelined(it).stream())
                .distinct()
                .forEach(late -> remarks.append(late + " is excluded as a straggler: it answered late when instances"
                        + " last ran; if that lasts, check its network, processor and disk\n"));
        List<String> notes = VersionSkewNotes.of(greetings);
        notes.forEach(note -> remarks.append("note: " + note + "\n"));
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("members", members);
        all.put("notes", notes);
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("members", contacts.size());
        summary.put("up", up);
        summary.put("unheard", unheard);
        return new Answer(
                up == contacts.size() && unheard == 0 && !barred && !learning ? Exit.HOLDS : Exit.UNDECIDED,
                Table.of(rows) + remarks,
                all,
                summary);
    }

    private static List<String> unheard(int self, MemberStatus it) {
        List<String> silent = new ArrayList<>();
        for (int q = 0; q < it.peers().size(); q++) {
            long millis = it.peers().get(q).silentMillis();
            if (q != self && (millis < 0 || millis > SILENT_MILLIS)) {
                silent.add("p" + q);
            }
        }
        return silent;
    }

    /** The members that this one does without; it may be among them. */
    private static List<String> sidelined(MemberStatus it) {
        return IntStream.range(0, it.peers().size())
                .filter(q -> it.peers().get(q).hint().contains(MemberCondition.SIDELINED))
                .mapToObj(q -> "p" + q)
                .toList();
    }

    private static List<String> cells(int self, MemberStatus it) {
        StringJoiner heard = new StringJoiner(", ");
        for (int q = 0; q < it.peers().size(); q++) {
            MemberStatus.Peer peer = it.peers().get(q);
            if (q != self) {
                heard.add("p" + q + " "
                        + (peer.silentMillis() < 0
                                ? "never"
                                : String.format(Locale.ROOT, "%.1f s", peer.silentMillis() / 1e3))
                        + " (" + peer.hint() + ")");
            }
        }
        return List.of(
                "" + it.highest(),
                "" + it.undecided(),
                it.round() < 0 ? "-" : "" + (it.round() + 1),
                "" + it.live(),
                it.journalBytes() < 0 ? "none" : (it.journalBytes() + 1023) / 1024 + " KiB",
                "" + it.refused(),
                "" + it.dropped(),
                heard.toString());
    }

    private static void put(MemberStatus it, Map<String, Object> data) {
        data.put("instance", it.highest());
        data.put("floor", it.floor());
        data.put("learning", it.isLearning());
        data.put("cannotLearn", it.cannotLearn());
        data.put("undecided", it.undecided());
        data.put("round", it.round() < 0 ? null : it.round() + 1);
        data.put("live", it.live());
        data.put("journalBytes", it.journalBytes() < 0 ? null : it.journalBytes());
        data.put("refused", it.refused());
        data.put("dropped", it.dropped());
        data.put(
                "silentMillis",
                it.peers().stream()
                        .map(peer -> peer.silentMillis() < 0 ? null : peer.silentMillis())
                        .toList());
        data.put(
                "cluster",
                it.peers().stream()
                        .map(peer -> peer.hint()
                                .split(MemberCondition.QUESTION, 2)[0]
                                .replace(MemberCondition.CANNOT_LEARN, "")
                                .replace(MemberCondition.SIDELINED, ""))
                        .toList());
        data.put("sidelined", sidelined(it));
    }
}
