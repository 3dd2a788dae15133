package dev.earshot.runtime.experiment;

import dev.earshot.runtime.faults.LinkLoss;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.faults.Loss;
import dev.earshot.runtime.faults.Network;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses single links, {@code p0 -> p1 p2} or {@code p0 <-> all}, and their losses. */
@NullMarked
final class LinkNotation {
    private static final Pattern LINKS = Pattern.compile("([^<>]+?)\\s*(->|<->)\\s*([^<>]+)");
    private static final Pattern LOSS =
            Pattern.compile("([^>]*>\\s*(?:p[0-9]+|all)(?:\\s+(?:p[0-9]+|all))*+)[\\s:]+(.+)");

    private LinkNotation() {}

    /** The links of one direction, or of both. */
    static List<LinkSet> links(String text, int n) {
        Matcher arrow = LINKS.matcher(text.strip());
        if (!arrow.matches()) {
            throw new IllegalArgumentException("'" + text.strip() + "' names no links, as p0 -> p1 or p0 <-> all do");
        }
        LinkSet links = new LinkSet(processes(arrow.group(1), n), processes(arrow.group(3), n));
        if (n > 1 && links.senders().size() == 1 && links.senders().equals(links.receivers())) {
            throw new IllegalArgumentException("'" + text.strip() + "' is no link: a process always hears itself");
        }
        return arrow.group(2).equals("->") ? List.of(links) : List.of(links, links.reversed());
    }

    private static PidSet processes(String text, int n) {
        PidSet set = PidSet.empty();
        for (String name : text.strip().split("\\s+", -1)) {
            set = name.equals("all") ? PidSet.all(n) : set.with(Pid.of(FaultNotation.process(name, n, "process")));
        }
        return set;
    }

    /** A network that only loses messages, as {@code 0.01 + p0 -> p1 0.3} says. */
    static Network losses(String text, int n) {
        if (!text.contains("->")) {
            return Network.FAULTLESS.withLoss(FaultNotation.loss(text));
        }
        List<Loss> general = new ArrayList<>();
        List<LinkLoss> single = new ArrayList<>();
        for (String part : text.split("\\+", -1)) {
            Matcher onLinks = LOSS.matcher(part.strip());
            if (onLinks.matches()) {
                Loss loss = FaultNotation.loss(onLinks.group(2));
                links(onLinks.group(1), n).forEach(links -> single.add(new LinkLoss(links, loss)));
            } else if (part.contains("->")) {
                throw new IllegalArgumentException(
                        "'" + part.strip() + "' is not links and their loss, as p0 -> p1 0.3 is");
            } else {
                general.add(FaultNotation.loss(part.strip()));
            }
        }
        if (general.size() > 1) {
            throw new IllegalArgumentException("it has more than one loss for all links");
        }
        return Network.FAULTLESS
                .withLoss(general.isEmpty() ? Loss.NONE : general.get(0))
                .withLinkLosses(single);
    }
}
