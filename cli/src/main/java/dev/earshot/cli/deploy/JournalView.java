package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Words;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.Persisted;
import dev.earshot.runtime.journal.JournalReport;
import dev.earshot.runtime.journal.JournalReport.Contents;
import dev.earshot.runtime.journal.JournalReport.Verdict;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.wire.AdmissionState;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.specs.lockstep.StateFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One journal, as text and as data. */
@NullMarked
final class JournalView {
    private static final int LISTED = 10;
    private static final int LISTED_IN_DATA = 1 << 15;
    private static final int LONGEST_VALUE = 60;

    private final Path shown;
    private final JournalClassFinder classes;
    private final boolean all;
    private final JournalReport report;
    private final Optional<AdmissionState> admission;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, @Nullable Object> data = new LinkedHashMap<>();

    /** @param all whether the text has all instances and whole values, and the data all results */
    JournalView(Path shown, Path file, JournalClassFinder classes, boolean all) {
        this.shown = shown;
        this.classes = classes;
        this.all = all;
        this.report = JournalReport.of(file, classes::codecs, all ? Integer.MAX_VALUE : LISTED_IN_DATA);
        this.admission = admission(report.note());
        String verdict = verdict().name().toLowerCase(Locale.ROOT);
        text.append(printable(shown + ": " + verdict)).append('\n');
        data.put("file", shown.toString());
        data.put("verdict", verdict);
        data.put("problem", verdict() == Verdict.SOUND ? null : problem());
        data.put("damage", report.damage().isPresent() ? report.damage().getAsInt() : null);
        if (verdict() != Verdict.SOUND) {
            line("problem", problem());
        }
        report.contents().ifPresent(this::contents);
    }

    /** A journal that was read only in part, or that another program wrote, may have none. */
    private static Optional<AdmissionState> admission(byte[] note) {
        try {
            return Optional.of(AdmissionState.read(note));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private String wentBack() {
        return admission.map(AdmissionState::wentBack).orElse("");
    }

    Verdict verdict() {
        if (report.verdict() != Verdict.SOUND) {
            return report.verdict();
        }
        if (!wentBack().isEmpty()) {
            return Verdict.STALE;
        }
        return classes.difference().isPresent() ? Verdict.MISFIT : Verdict.SOUND;
    }

    String problem() {
        String problem = report.problem();
        if (verdict() == Verdict.STALE) {
            problem = "went back: " + wentBack() + "; start the process with its latest journal, or else move this"
                    + " one away, and the process joins as a new one";
        } else if (problem.isEmpty()) {
            problem = "has the right checksums, but does not fit the classes here (keep the journal): "
                    + classes.difference().orElse("");
        }
        return printable("the journal " + shown + " " + problem);
    }

    boolean isTorn() {
        return report.tail().isPresent();
    }

    String text() {
        return text.toString();
    }

    Map<String, @Nullable Object> data() {
        return data;
    }

    private void contents(Contents it) {
        boolean isFirstFormat = it.format() == 1;
        line("format", it.format() + (isFirstFormat ? "" : ", written by Earshot " + it.release()));
        line("owner", "p" + it.process() + " of " + it.identity());
        classes.note().ifPresent(note -> line("note", "the journal " + note));
        line("position", isFirstFormat ? "none in format 1" : Words.count(it.position(), "sync"));
        line("bytes", report.usedBytes() + " of " + report.fileBytes() + " in use");
        data.put("format", it.format());
        data.put("release", isFirstFormat ? null : it.release());
        data.put("process", "p" + it.process());
        data.put("identity", it.identity().entries());
        data.put("note", classes.note().orElse(null));
        data.put("position", isFirstFormat ? null : it.position());
        data.put("usedBytes", report.usedBytes());
        data.put("fileBytes", report.fileBytes());
        data.put("torn", report.tail().map(this::torn).orElse(null));
        admission.ifPresent(state -> incarnations(it.process(), state));
        List<Object> groups = new ArrayList<>();
        it.groups().ifPresent(found -> found.forEach((group, held) -> groups.add(group(group, held, it.isDecoded()))));
        data.put("groups", it.groups().isPresent() ? groups : null);
    }

    private Object torn(JournalReport.TornTail tail) {
        line(
                "torn tail",
                "at offset " + tail.offset() + "; a start "
                        + (tail.isRebuilt() ? "rebuilds the record" : "drops the incomplete write"));
        return new TreeMap<>(Map.of("offset", tail.offset(), "rebuilt", tail.isRebuilt()));
    }

    private void incarnations(int self, AdmissionState state) {
        long floor = state.barred().frontier();
        line("incarnation", hex(state.incarnation()) + ", floor " + floor);
        if (report.bar().length > 0) {
            barred(report.bar());
        } else if (!state.barred().equals(InstanceSet.upTo(floor))) {
            line("barred", "instances " + state.barred());
        }
        data.put("incarnation", hex(state.incarnation()));
        data.put("floor", floor);
        List<Object> peers = new ArrayList<>();
        for (int q = 0; q < state.peers().size(); q++) {
            if (q != self) {
                peers.add(peer("p" + q, state.peers().get(q)));
            }
        }
        data.put("peers", peers);
    }

    private void barred(byte[] stored) {
        InstanceBar bar;
        try {
            bar = InstanceBar.read(new ByteReader(stored), Integer.MAX_VALUE);
        } catch (MalformedException e) {
            line("barred", "cannot be read: " + e.getMessage());
            return;
        }
        if (bar.everywhere().runs() > 0) {
            line("barred", "instances " + bar.everywhere());
        }
        bar.groups().forEach(group -> line("barred", "instances " + bar.of(group) + " of group " + group));
    }

    private Object peer(String name, AdmissionState.Peer peer) {
        long position = peer.mark().position();
        line(
                "peer " + name,
                peer.incarnation() == 0
                        ? "never met"
                        : hex(peer.incarnation())
                                + (position == 0 ? "" : ", last seen at " + peer.mark())
                                + (peer.retired().isEmpty()
                                        ? ""
                                        : ", after "
                                                + Words.count(peer.retired().size(), "retired incarnation")));
        Map<String, @Nullable Object> each = new LinkedHashMap<>();
        each.put("process", name);
        each.put("incarnation", peer.incarnation() == 0 ? null : hex(peer.incarnation()));
        each.put("position", position == 0 ? null : position);
        each.put("retired", peer.retired().stream().map(JournalView::hex).toList());
        return each;
    }

    private Object group(int group, Recovered held, boolean isDecoded) {
        JournalReport.Results ended = report.results(group);
        long highest = Math.max(0, held.used().highest());
        line(
                "group " + group,
                "instances up to " + highest + ", " + held.live().size() + " live, "
                        + Words.count(ended.count(), "result") + " of ended ones");
        List<Object> results = new ArrayList<>();
        int hidden = all ? 0 : Math.max(0, ended.highest().size() - LISTED);
        if (isDecoded && hidden > 0) {
            line("", "… " + Words.count(ended.count() - LISTED, "earlier result") + " (--all lists them)");
        }
        ended.highest().forEach((instance, result) -> {
            if (isDecoded && results.size() >= hidden) {
                line("  " + instance, "result " + cut(StateFields.show(result)));
            }
            Map<String, @Nullable Object> each = new LinkedHashMap<>();
            each.put("instance", instance);
            each.put("result", isDecoded ? StateFields.show(result) : null);
            results.add(each);
        });
        List<Object> live = new ArrayList<>();
        new TreeMap<>(held.live())
                .forEach((instance, it) -> live.add(live(instance, it, isDecoded, all || live.size() < LISTED)));
        if (!all && live.size() > LISTED) {
            line("", "… " + Words.count(live.size() - LISTED, "later live instance") + " (--all lists them)");
        }
        Map<String, Object> each = new LinkedHashMap<>();
        each.put("group", group);
        each.put("highest", highest);
        each.put("retained", ended.count());
        each.put("results", results);
        each.put("live", live);
        return each;
    }

    private Object live(long instance, Persisted it, boolean isDecoded, boolean isListed) {
        Map<String, String> state = new LinkedHashMap<>();
        if (isDecoded && !it.states().isEmpty()) {
            Object[] values = it.states().get(it.states().size() - 1);
            for (int i = 0; i < values.length; i++) {
                state.put(classes.fields().get(i), StateFields.show(values[i]));
            }
        }
        String result = isDecoded && it.result() != null ? StateFields.show(it.result()) : null;
        if (isListed) {
            line(
                    "  " + instance,
                    "in round " + (it.round() + 1L)
                            + (it.result() == null
                                    ? ""
                                    : result == null ? ", with a result" : ", result " + cut(result))
                            + state.entrySet().stream()
                                    .map(field -> field.getKey() + "=" + cut(field.getValue()))
                                    .collect(Collectors.joining(" ", state.isEmpty() ? "" : ": ", "")));
        }
        Map<String, @Nullable Object> each = new LinkedHashMap<>();
        each.put("instance", instance);
        each.put("round", it.round() + 1L);
        each.put("decided", it.result() != null);
        each.put("result", result);
        each.put("state", isDecoded ? state : null);
        return each;
    }

    private String cut(String value) {
        return all || value.codePointCount(0, value.length()) <= LONGEST_VALUE
                ? value
                : value.substring(0, value.offsetByCodePoints(0, LONGEST_VALUE)) + "…";
    }

    private void line(String label, String content) {
        text.append(String.format(Locale.ROOT, "  %-11s  %s\n", label, printable(content)));
    }

    /** Values come from users, and must not forge a line or drive the terminal. */
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]", "?");
    }

    private static String hex(long incarnation) {
        return HexFormat.of().toHexDigits(incarnation);
    }

    /** Whether not even its first sector is that of a journal. */
    boolean lacksBeginning() {
        return Integer.valueOf(0).equals(data.get("damage"));
    }
}
