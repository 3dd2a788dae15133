package dev.earshot.protocols.transcripts;

import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The processes of one instance, driven by commands. Nothing happens unasked: a message is in flight until it is delivered or
 * dropped. {@code P} stands for processes, as in {@code p0 p2} or {@code all}.
 *
 * <table>
 *   <caption>The commands</caption>
 *   <tr><td>{@code group NAME of N, rules R, timeout T}<td>an algorithm of the catalogue
 *   <tr><td>{@code start P with V}, {@code start P dormant with V}<td>the input is an integer
 *   <tr><td>{@code deliver P to P}, {@code drop P to P}<td>the messages that are in flight at that moment, in their order
 *   <tr><td>{@code wait 30ms}<td>time passes, and no timer runs out
 *   <tr><td>{@code timer of P}<td>time passes until the timer runs out
 *   <tr><td>{@code suspect P at P}<td>the member's failure detector
 *   <tr><td>{@code hold P}, {@code release P}, {@code floor 400ms at P}<td>the member's flow control
 *   <tr><td>{@code tell P to P}<td>the member tells its result
 * </table>
 */
final class ScriptedGroup {
    private static final long MILLISECOND = 1_000_000;

    private final List<ScriptedProcess> processes = new ArrayList<>();
    private final List<ScriptedProcess.Message> inFlight = new ArrayList<>();
    private final List<String> effects = new ArrayList<>();
    private long now;

    private final Map<String, Consumer<Matcher>> commands = Map.of(
            "group (\\w+) of (\\d+), rules (.+), timeout (.+)", this::group,
            "start (.+?)( dormant)? with (\\d+)", this::start,
            "(deliver|drop) (.+) to (.+)", this::transmit,
            "wait (\\d+)ms", it -> now += Long.parseLong(it.group(1)) * MILLISECOND,
            "timer of (.+)", it -> named(it.group(1)).forEach(this::runOutTimer),
            "suspect (.+) at (.+)", it -> named(it.group(2)).forEach(p -> p.suspect(set(it.group(1)), now)),
            "hold (.+)", it -> named(it.group(1)).forEach(p -> p.machine.holdTimeouts(now)),
            "release (.+)", it -> named(it.group(1)).forEach(p -> p.machine.releaseTimeouts(now)),
            "floor (\\d+)ms at (.+)",
                    it -> named(it.group(2)).forEach(p -> p.setFloor(Long.parseLong(it.group(1)) * MILLISECOND, now)),
            "tell (.+) to (.+)", this::tell);

    /** Runs a command, and returns its effects. */
    List<String> run(String command) {
        effects.clear();
        for (Map.Entry<String, Consumer<Matcher>> form : commands.entrySet()) {
            Matcher words = Pattern.compile(form.getKey()).matcher(command);
            if (words.matches()) {
                form.getValue().accept(words);
                return List.copyOf(effects);
            }
        }
        throw new IllegalArgumentException("no such command: " + command);
    }

    private void group(Matcher words) {
        int n = Integer.parseInt(words.group(2));
        Protocol<?> protocol = Catalog.find(words.group(1)).orElseThrow().load(n, Map.of());
        RoundPolicy policy = RuleSet.parse(words.group(3))
                .over(RoundPolicy.of(Policies.timeout(words.group(4))).acknowledgingSynchrony());
        for (int p = 0; p < n; p++) {
            ProcessContext<?> context = ProcessContext.of(protocol, n, Pid.of(p), policy);
            processes.add(new ScriptedProcess(context, () -> now, inFlight::add, effects::add));
        }
    }

    private void start(Matcher words) {
        for (ScriptedProcess process : named(words.group(1))) {
            if (words.group(2) != null) {
                process.machine.startDormant();
            }
            process.machine.start(Integer.valueOf(words.group(3)), 0, now);
        }
    }

    private void transmit(Matcher words) {
        PidSet senders = set(words.group(2));
        PidSet receivers = set(words.group(3));
        List<ScriptedProcess.Message> chosen = inFlight.stream()
                .filter(it -> senders.contains(it.from()) && receivers.contains(it.to()))
                .toList();
        inFlight.removeAll(chosen);
        if (words.group(1).equals("deliver")) {
            chosen.forEach(message -> processes.get(message.to()).receive(message, now));
        }
    }

    private void runOutTimer(ScriptedProcess process) {
        now = Math.max(now, process.deadline());
        process.runOutTimer(now);
    }

    private void tell(Matcher words) {
        for (ScriptedProcess teller : named(words.group(1))) {
            named(words.group(2)).forEach(it -> it.machine.told(teller.index(), teller.result(), now));
        }
    }

    private PidSet set(String names) {
        PidSet set = PidSet.empty();
        for (ScriptedProcess process : named(names)) {
            set = set.with(Pid.of(process.index()));
        }
        return set;
    }

    private List<ScriptedProcess> named(String names) {
        return names.equals("all")
                ? processes
                : Pattern.compile(" ")
                        .splitAsStream(names)
                        .map(name -> processes.get(Integer.parseInt(name.substring(1))))
                        .toList();
    }
}
