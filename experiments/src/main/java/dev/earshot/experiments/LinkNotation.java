package dev.earshot.experiments;

import dev.earshot.runtime.faults.LinkLoss;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.faults.Loss;
import dev.earshot.runtime.faults.LossyLinks;
import dev.earshot.runtime.faults.MessageLoss;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Parses single links, {@code p0 -> p1 p2} or {@code p0 <-> all}, and their losses and delays. */
@NullMarked
final class LinkNotation {
    private static final Pattern LINKS = Pattern.compile("([^<>]+?)\\s*(->|<->)\\s*([^<>]+)");
    private static final Pattern PLUS = Pattern.compile("\\+(?![^(]*\\))");
    private static final Pattern ON_LINKS =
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
            set = name.equals("all") ? PidSet.all(n) : set.with(Pid.of(FaultNotation.processNamed(name, n)));
        }
        return set;
    }

    /** A model with the text of its links, which is empty for all links that no other part names. */
    private record Part(String links, String model) {
        List<LinkSet> sets(int n) {
            return LinkNotation.links(links.isEmpty() ? "all -> all" : links, n);
        }
    }

    private static boolean hasArrow(String text) {
        return text.replaceAll("\\([^)]*\\)", "").contains("->");
    }

    private static List<Part> parts(String text) {
        if (!hasArrow(text)) {
            return List.of(new Part("", text));
        }
        return Stream.of(PLUS.split(text, -1))
                .map(String::strip)
                .map(part -> {
                    Matcher onLinks = ON_LINKS.matcher(part);
                    return hasArrow(part) && onLinks.matches()
                            ? new Part(onLinks.group(1), onLinks.group(2))
                            : new Part("", part);
                })
                .toList();
    }

    /** The models in a text, without their links. */
    static Stream<String> models(String text) {
        return parts(text).stream().map(Part::model);
    }

    /** The part for all links, and then the others in their order. */
    private static List<Part> checked(String text, String noun, String example, String byDefault) {
        List<Part> parts = parts(text);
        List<Part> general = parts.stream().filter(part -> part.links.isEmpty()).toList();
        for (Part part : general) {
            if (hasArrow(part.model)) {
                throw new IllegalArgumentException(
                        "'" + part.model + "' is not links and their " + noun + ", as p0 -> p1 " + example + " is");
            }
        }
        if (general.size() > 1) {
            throw new IllegalArgumentException("it has more than one " + noun + " for all links");
        }
        return Stream.concat(
                        Stream.of(general.isEmpty() ? new Part("", byDefault) : general.get(0)),
                        parts.stream().filter(part -> !part.links.isEmpty()))
                .toList();
    }

    /** The delays that {@code 5ms + p0 -> p1 50ms} stands for. */
    static Links delays(String text, int n, Function<String, Links> model) {
        List<Part> parts = checked(text, "delay", "50ms", "");
        if (parts.size() > 1 && parts.get(0).model.isEmpty()) {
            throw new IllegalArgumentException("the other links need a delay too, as in 5ms + " + text);
        }
        Links all = model.apply(parts.get(0).model);
        for (Part part : parts.subList(1, parts.size())) {
            Links own = model.apply(part.model);
            for (LinkSet links : part.sets(n)) {
                Links others = all;
                all = (from, to) -> (links.contains(from, to) ? own : others).between(from, to);
            }
        }
        return all;
    }

    /** A network with these delays that loses messages as {@code 0.01 + p0 -> p1 0.3} says. */
    static Network losses(String text, int n, Links delays, Models models) {
        List<Part> parts = checked(text, "loss", "0.3", "0");
        List<LinkLoss> single = new ArrayList<>();
        for (Part part : parts.subList(1, parts.size())) {
            part.sets(n).forEach(links -> single.add(new LinkLoss(links, builtIn(part))));
        }
        List<LossyLinks.Entry> own = new ArrayList<>();
        for (Part part : parts) {
            if (UserClass.isNamedBy(part.model)) {
                Function<Context, MessageLoss> loss = models.loss(part.model);
                part.sets(n).forEach(links -> own.add(new LossyLinks.Entry(links, loss)));
            } else if (!own.isEmpty()) {
                part.sets(n).forEach(links -> own.add(new LossyLinks.Entry(links, link -> random -> false)));
            }
        }
        return Network.FAULTLESS
                .withLinks(own.isEmpty() ? delays : new LossyLinks(delays, own))
                .withLoss(builtIn(parts.get(0)))
                .withLinkLosses(single);
    }

    private static Loss builtIn(Part part) {
        return UserClass.isNamedBy(part.model) ? Loss.NONE : FaultNotation.loss(part.model);
    }
}
