package dev.earshot.verifier.report;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.engine.plumbing.Sha256;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.RoundReport;
import dev.earshot.verifier.report.JsonTrees.JsonNode;
import dev.earshot.verifier.report.JsonTrees.ObjectNode;
import dev.earshot.verifier.report.RootCauses.Consequence;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * SARIF 2.1.0: one result for each refusal and each cause of a failure, then one for each group of consequences and each
 * warning. Claims that hold are not results, since viewers show every result as a problem. They are notifications, with
 * the conditions under which they hold, and so is each consequence.
 *
 * <p>Source: OASIS, "Static Analysis Results Interchange Format (SARIF) Version 2.1.0", 2020.
 */
final class SarifReport {
    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private final Sources sources;
    private final Replays replays;
    private final Map<String, ObjectNode> rules = new LinkedHashMap<>();
    private final List<ObjectNode> results = new ArrayList<>();
    private final List<ObjectNode> notifications = new ArrayList<>();

    private SarifReport(Reports reports) {
        this.sources = reports.sources();
        this.replays = reports.replays();
    }

    static String render(Reports reports) {
        SarifReport sarif = new SarifReport(reports);
        for (Report report : reports.worstFirst()) {
            sarif.add(report);
            report.details().liveness().forEach(liveness -> sarif.add(report, liveness));
        }
        ObjectNode root = JsonTrees.object().put("$schema", SCHEMA).put("version", "2.1.0");
        ObjectNode run = root.putArray("runs").addObject();
        ObjectNode driver = run.putObject("tool").putObject("driver").put("name", "Earshot");
        String version = Reports.class.getPackage().getImplementationVersion();
        if (version != null) {
            driver.put("version", version);
        }
        driver.set("rules", JsonTrees.array(sarif.rules.values(), rule -> rule));
        ObjectNode invocation = run.putArray("invocations").addObject();
        invocation.put("executionSuccessful", true).put("exitCode", reports.exitCode());
        invocation.set("toolExecutionNotifications", JsonTrees.array(sarif.notifications, note -> note));
        run.put("columnKind", "utf16CodeUnits");
        run.set("results", JsonTrees.array(sarif.results, result -> result));
        return JsonTrees.text(root);
    }

    private void add(Report report) {
        if (!TextReport.origin(report).isEmpty()) {
            note(report, report.className() + TextReport.origin(report));
        }
        report.refusals().forEach(refusal -> {
            String text = TextReport.refused(refusal);
            ObjectNode result = result(
                    rule(
                            "refused",
                            "code",
                            "error",
                            "Code that cannot be read",
                            "nothing was verified",
                            "Rewrite the code as the message says; docs/reference/language.md lists what can be read."),
                    report.protocol() + " cannot be read: " + text,
                    "error",
                    location(report, refusal.where(), null));
            fingerprint(result, report.className(), text);
        });
        if (ClaimAccounting.claimsNothing(report)) {
            ObjectNode result = result(
                    rule(
                            "refused",
                            "claims",
                            "error",
                            "An algorithm that claims nothing",
                            "nothing was verified",
                            "Nest a Specification in the class, and state its claims there."),
                    report.details().nothingClaimed(),
                    "error",
                    location(report, new Place(report.className(), "", 0), null));
            fingerprint(result, report.className(), "");
        }
        RootCauses causes = RootCauses.of(report);
        causes.causes().forEach(claim -> add(report, claim));
        causes.groups().forEach(group -> add(report, group));
        report.claims().stream()
                .filter(claim ->
                        claim.verdict().isGood() || causes.consequence(claim).isPresent())
                .map(claim -> claim.name() + ": " + TextReport.verdict(report, claim))
                .forEach(line -> note(report, line));
        report.inferred().forEach(statement -> note(report, "inferred: " + statement));
        report.notes().forEach(line -> note(report, line));
    }

    private void add(Report report, LivenessRequirements liveness) {
        liveness.remarks().forEach(line -> note(report, line));
        for (LivenessRequirements.Warning warning : liveness.warnings()) {
            ObjectNode result = result(
                    rule(
                            "early",
                            "enough",
                            "warning",
                            "A round can close too early",
                            "its progress condition, enough(), does not allow the good round of a termination claim",
                            "Let enough() wait for what the good round needs."),
                    report.protocol() + ": " + warning.text(),
                    "warning",
                    location(report, warning.where(), null));
            fingerprint(result, report.className(), warning.claim() + "\n" + warning.round());
        }
    }

    /** Something that is to be known, and not to be mended. */
    private void note(Report report, String line) {
        ObjectNode notification = JsonTrees.object().put("level", "note");
        text(notification, "message", report.protocol() + ": " + line);
        notifications.add(notification);
    }

    private void add(Report report, ClaimReport claim) {
        VerdictKind outcome = VerdictKind.of(claim.verdict());
        String level = Annotations.level(outcome);
        ObjectNode result = result(
                rule(
                        outcome.id(),
                        claim.kind(),
                        level,
                        outcome.title() + ": " + claim.kind(),
                        outcome.meaning(),
                        help(outcome)),
                (Explanation.of(report, claim, replays).stripTrailing() + "\n  " + TextReport.constants(claim))
                        .stripTrailing(),
                level,
                location(report, RootCauses.where(claim), null));
        fingerprint(result, report.className(), claim.name());
        if (!report.rounds().isEmpty()) {
            result.set(
                    "relatedLocations",
                    JsonTrees.array(
                            IntStream.range(0, report.rounds().size()).boxed().toList(), i -> {
                                RoundReport round = report.rounds().get(i);
                                return location(report, round.where(), "round " + round.name())
                                        .put("id", i);
                            }));
        }
        VerdictKind.trace(claim.verdict()).ifPresent(trace -> codeFlow(result, report, claim, trace));
    }

    /** At the line of their cause, since there is nothing to mend at their own. */
    private void add(Report report, List<Consequence> group) {
        ClaimReport cause = group.get(0).cause();
        ObjectNode result = result(
                rule(
                        "consequence",
                        "claims",
                        "note",
                        "Not proved because of another claim",
                        "they rest on a claim that does not hold, or fail for the same reason",
                        "Fix the claim at this line first."),
                report.protocol() + ": " + Explanation.line(group),
                "note",
                location(report, RootCauses.where(cause), null));
        fingerprint(
                result,
                report.className(),
                cause.name() + "\n" + group.get(0).claim().name());
        result.set(
                "relatedLocations",
                JsonTrees.array(IntStream.range(0, group.size()).boxed().toList(), i -> {
                    ClaimReport claim = group.get(i).claim();
                    return location(report, claim.where(), claim.name()).put("id", i);
                }));
    }

    private ObjectNode result(int rule, String message, String level, ObjectNode location) {
        ObjectNode result = JsonTrees.object();
        result.put("ruleId", new ArrayList<>(rules.keySet()).get(rule)).put("ruleIndex", rule);
        result.put("level", level);
        text(result, "message", message);
        result.putArray("locations").add(location);
        results.add(result);
        return result;
    }

    /** The index of the rule for an outcome of a kind of claim, which is made where it is new. */
    private int rule(String outcome, String kind, String level, String title, String meaning, String help) {
        String id = outcome + "/" + kind;
        rules.computeIfAbsent(id, missing -> {
            ObjectNode rule = JsonTrees.object().put("id", id);
            text(rule, "shortDescription", title);
            text(rule, "fullDescription", title + ": " + meaning + ".");
            text(rule, "help", help);
            rule.putObject("defaultConfiguration").put("level", level);
            return rule;
        });
        return new ArrayList<>(rules.keySet()).indexOf(id);
    }

    /** What to do about an outcome. */
    private static String help(VerdictKind outcome) {
        return switch (outcome) {
            case REFUTED ->
                "An executed run breaks the claim. Replay it with the command in the message, then correct the algorithm or the claim.";
            case NOT_INDUCTIVE ->
                "One step breaks the claim, from a state that the invariants allow. If no run reaches that state, add an invariant that excludes it; earshot infer may find one.";
            case GIVEN -> "The proof rests on claims that are not proved. Fix those first.";
            case VACUOUS ->
                "The premises contradict each other, so a proof says nothing. Weaken the assumptions or constraints.";
            default ->
                "The claim is neither proved nor refuted. Look for a counterexample with earshot explore and earshot sample, or add an invariant that helps the goal in the message.";
        };
    }

    /** Sets a message string, in which single braces would be placeholders (3.11.5). */
    private static void text(ObjectNode owner, String property, String text) {
        owner.putObject(property).put("text", text.replace("{", "{{").replace("}", "}}"));
    }

    private ObjectNode location(Report report, Place place, String message) {
        Place shown = sources.shown(place, report);
        ObjectNode location = JsonTrees.object();
        ObjectNode physical = location.putObject("physicalLocation");
        physical.putObject("artifactLocation").put("uri", sources.uri(shown));
        if (shown.line() > 0) {
            physical.putObject("region").put("startLine", shown.line());
        }
        location.putArray("logicalLocations")
                .addObject()
                .put("fullyQualifiedName", place.className())
                .put("kind", "type");
        if (!shown.equals(place) && place.line() > 0) {
            text(location, "message", message == null ? "at " + place : message + " (at " + place + ")");
        } else if (message != null) {
            text(location, "message", message);
        }
        return location;
    }

    /** The execution as a path through the code: a step for each round, then the claim that is false. */
    private void codeFlow(ObjectNode result, Report report, ClaimReport claim, Trace trace) {
        List<JsonNode> steps = new ArrayList<>();
        int first = trace.schedule().start().map(Moment::round).orElse(0);
        for (int r = 0; r < trace.schedule().rounds().size(); r++) {
            Place where = claim.where();
            String name = "";
            if (!report.rounds().isEmpty()) {
                RoundReport round = report.rounds()
                        .get(trace.protocol()
                                .map(it -> it.roundOrder())
                                .orElse(new RoundOrder(0, report.rounds().size()))
                                .place(first + r));
                where = round.where();
                name = " (" + round.name() + ")";
            }
            HeardOfSets heard = trace.schedule().rounds().get(r);
            String sets = IntStream.range(0, heard.n())
                    .mapToObj(p -> "p" + p + " hears " + heard.sets().get(p))
                    .collect(Collectors.joining(", "));
            steps.add(step(report, where, "round " + (first + r + 1) + name + ": " + sets));
        }
        String falsePart = trace.violation()
                .map(violation -> ": " + Explanation.falsePart(claim.name(), violation))
                .orElse("");
        steps.add(step(report, RootCauses.where(claim), claim.name() + " is false" + falsePart));
        VerdictKind.parts(claim.verdict())
                .forEach(part -> steps.add(step(report, part.where(), Explanation.part(part))));
        ObjectNode threadFlow =
                result.putArray("codeFlows").addObject().putArray("threadFlows").addObject();
        threadFlow.set("locations", JsonTrees.array(steps, step -> step));
    }

    private ObjectNode step(Report report, Place where, String message) {
        ObjectNode step = JsonTrees.object();
        step.set("location", location(report, where, message));
        return step;
    }

    /** The same for the same claim wherever its lines move. */
    private static void fingerprint(ObjectNode result, String className, String name) {
        String rule = result.getText("ruleId");
        byte[] digest = Sha256.of(rule + "\n" + className + "\n" + name);
        result.putObject("partialFingerprints")
                .put("earshotClaim/v1", HexFormat.of().formatHex(digest, 0, 16));
    }
}
