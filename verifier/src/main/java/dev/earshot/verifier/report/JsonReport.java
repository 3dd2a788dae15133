package dev.earshot.verifier.report;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.report.JsonTrees.JsonNode;
import dev.earshot.verifier.report.JsonTrees.ObjectNode;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that is known, as {@code report.schema.json} describes it. */
final class JsonReport {

    private JsonReport() {}

    static String render(Reports reports) {
        ObjectNode root = JsonTrees.object();
        root.put("format", Reports.JSON_FORMAT);
        root.put("exit", reports.exitCode());
        ObjectNode result = root.putObject("result");
        reports.figures().forEach(result::put);
        root.set("reports", JsonTrees.array(reports.all(), report -> report(report, reports)));
        return JsonTrees.text(root);
    }

    private static ObjectNode report(Report report, Reports reports) {
        ObjectNode node = JsonTrees.object();
        node.put("protocol", report.protocol());
        node.put("class", report.className());
        node.put("exit", report.exitCode());
        node.put("milliseconds", report.time().toMillis());
        node.put("validationCases", report.validation().random());
        node.set("validation", validation(report.validation()));
        node.set("explored", JsonTrees.array(report.explored(), JsonReport::explored));
        node.put("stoppedByClock", report.stoppedByClock());
        ObjectNode environment = node.putObject("environment");
        report.environment().forEach(environment::put);
        node.set("rounds", JsonTrees.array(report.rounds(), round -> {
            ObjectNode named = JsonTrees.object().put("name", round.name());
            named.set("where", place(round.where(), reports.sources()));
            return named;
        }));
        node.put("relations", report.relations());
        node.set("refusals", JsonTrees.array(report.refusals(), refusal -> {
            ObjectNode refused = JsonTrees.object();
            refused.set("where", place(refusal.where(), reports.sources()));
            return refused.put("text", refusal.text());
        }));
        node.set("claims", JsonTrees.array(report.claims(), claim -> claim(report, claim, reports)));
        node.set("account", JsonTrees.array(ClaimAccounting.of(report).entries(), entry -> {
            ObjectNode fields = JsonTrees.object();
            entry.data().forEach(fields::put);
            return fields;
        }));
        if (ClaimAccounting.claimsNothing(report)) {
            node.put("nothingClaimed", report.details().nothingClaimed());
        }
        if (!report.details().leftOut().isEmpty()) {
            node.set("leftOut", JsonTrees.array(report.details().leftOut(), JsonTrees::string));
        }
        if (!report.inferred().isEmpty()) {
            node.set("inferred", JsonTrees.array(report.inferred(), JsonTrees::string));
        }
        addTermination(node, report, TerminationDiagnosis.UNCLAIMED, reports);
        node.set("notes", JsonTrees.array(report.notes(), JsonTrees::string));
        List<LivenessRequirements> liveness = report.details().liveness();
        if (!liveness.isEmpty()) {
            node.set("progress", JsonTrees.array(liveness, JsonReport::progress));
            node.set(
                    "warnings",
                    JsonTrees.array(LivenessRequirements.warningsOf(report), it -> warning(it, reports.sources())));
        }
        report.secondOpinion().ifPresent(opinion -> node.set("secondOpinion", secondOpinion(opinion)));
        return node;
    }

    private static ObjectNode progress(LivenessRequirements liveness) {
        ObjectNode node = JsonTrees.object().put("claim", liveness.claim());
        liveness.crashes().ifPresent(crashes -> node.put("crashes", crashes));
        node.set("conditions", JsonTrees.array(liveness.conditions(), JsonTrees::string));
        liveness.from().ifPresent(from -> node.put("from", from));
        node.put("text", liveness.text());
        return node.set("unchecked", JsonTrees.array(liveness.unchecked(), JsonTrees::string));
    }

    private static ObjectNode warning(LivenessRequirements.Warning warning, Sources sources) {
        ObjectNode node = JsonTrees.object().put("claim", warning.claim()).put("round", warning.round());
        node.set("where", place(warning.where(), sources));
        return node.put("n", warning.n()).put("text", warning.text());
    }

    private static ObjectNode secondOpinion(SecondOpinion opinion) {
        ObjectNode node = JsonTrees.object();
        node.put("solver", opinion.solver());
        node.put("confirmed", opinion.count(SecondOpinion.Outcome.CONFIRMED));
        node.put("notConfirmed", opinion.count(SecondOpinion.Outcome.NOT_CONFIRMED));
        node.put("contradicted", opinion.count(SecondOpinion.Outcome.CONTRADICTED));
        node.put("trivial", opinion.count(SecondOpinion.Outcome.TRIVIAL));
        node.put("scripts", opinion.scripts());
        node.put("quantified", opinion.quantified());
        node.put("derived", opinion.derived());
        node.put("notDerived", opinion.notDerived());
        List<SecondOpinion.Opinion> others = opinion.opinions().stream()
                .filter(SecondOpinion.Opinion::isDoubted)
                .toList();
        node.set("others", JsonTrees.array(others, it -> {
            ObjectNode other = JsonTrees.object().put("obligation", it.obligation());
            other.put("contradicted", it.outcome() == SecondOpinion.Outcome.CONTRADICTED);
            return other.put("why", it.why());
        }));
        return node;
    }

    /** The largest n such that the claim holds for all n from 2 up to it; 1 if none is known. */
    private static int heldUpTo(Verdict.Unknown unknown) {
        return unknown.held().filter(it -> it.from() <= 2).map(Verdict.Held::to).orElse(1);
    }

    private static ObjectNode validation(Report.Validation validation) {
        ObjectNode node = JsonTrees.object();
        node.put("random", validation.random());
        node.put("aimed", validation.aimed());
        node.put("ways", validation.ways());
        node.put("taken", validation.taken());
        node.put("nowhere", validation.nowhere());
        node.set("missed", JsonTrees.array(validation.missed(), JsonTrees::string));
        node.put("outOfRange", validation.outOfRange());
        return node;
    }

    private static ObjectNode explored(Report.Explored explored) {
        ObjectNode node = JsonTrees.object();
        node.put("n", explored.n());
        ObjectNode parameters = node.putObject("parameters");
        explored.parameters().forEach(parameters::put);
        node.put("values", explored.values());
        node.put("states", explored.states());
        node.put("whole", explored.whole());
        node.put("rounds", explored.rounds());
        return node.put("text", explored.text());
    }

    private static ObjectNode claim(Report report, ClaimReport claim, Reports reports) {
        ObjectNode node = JsonTrees.object();
        node.put("name", claim.name());
        node.put("kind", claim.kind());
        node.set("where", place(claim.where(), reports.sources()));
        node.put("holdsIf", claim.holdsIf());
        node.put("limitedTo", ClaimAccounting.rounds(report, claim));
        node.set("scope", JsonTrees.array(claim.scope().premises(), JsonReport::premise));
        ObjectNode verdict = verdict(claim.verdict(), reports.sources());
        claim.diagnosis().ifPresent(diagnosis -> verdict.set("diagnosis", diagnosis(diagnosis)));
        node.set("verdict", verdict);
        reports.replays().command(claim.verdict()).ifPresent(command -> node.put("replay", command));
        addTermination(node, report, claim.name(), reports);
        node.set("obligations", JsonTrees.array(claim.obligations(), it -> obligation(it, reports.sources())));
        return node;
    }

    private static void addTermination(ObjectNode node, Report report, String claim, Reports reports) {
        TerminationAnswers answers = report.details().terminations();
        answers.diagnosisOf(claim).ifPresent(it -> node.set("termination", termination(it, reports)));
        answers.derivedFor(claim).ifPresent(it -> node.set("derived", derived(it)));
    }

    private static ObjectNode derived(DerivedRounds derived) {
        ObjectNode node = JsonTrees.object().put("text", derived.headline()).put("proved", derived.isProved());
        node.set(
                "rounds",
                JsonTrees.array(
                        derived.rounds(),
                        round -> JsonTrees.object().put("name", round.name()).put("condition", round.condition())));
        derived.crashes().ifPresent(crashes -> node.put("crashes", crashes));
        node.set("remarks", JsonTrees.array(derived.remarks(), JsonTrees::string));
        node.put("java", derived.java());
        return node.set("weakenings", JsonTrees.array(derived.weakenings(), weaker -> {
            ObjectNode fields = JsonTrees.object().put("change", weaker.change());
            weaker.run()
                    .map(Trace::schedule)
                    .ifPresent(run ->
                            fields.put("n", run.n()).put("rounds", run.rounds().size()));
            return fields;
        }));
    }

    private static ObjectNode termination(TerminationDiagnosis diagnosis, Reports reports) {
        ObjectNode node = JsonTrees.object().put("answer", diagnosis.answer().id());
        node.put("text", diagnosis.headline());
        node.set("evidence", JsonTrees.array(diagnosis.evidence(), JsonTrees::string));
        diagnosis.next().ifPresent(next -> node.put("next", next));
        diagnosis.times().ifPresent(times -> node.put("times", times).put("proved", diagnosis.isProved()));
        diagnosis.lasso().ifPresent(lasso -> {
            List<String> crashed = new ArrayList<>();
            diagnosis.crashed().forEach(p -> crashed.add(p.toString()));
            node.put("n", lasso.schedule().n());
            node.put("rounds", lasso.schedule().rounds().size());
            node.put("loop", lasso.loop().orElseThrow());
            node.set("crashed", JsonTrees.array(crashed, JsonTrees::string));
            reports.replays().command(lasso).ifPresent(command -> node.put("replay", command));
        });
        return node;
    }

    private static ObjectNode obligation(ObligationReport obligation, Sources sources) {
        ObjectNode node = JsonTrees.object();
        node.put("name", obligation.name());
        node.set("where", place(obligation.where(), sources));
        node.set("verdict", verdict(obligation.verdict(), sources));
        node.put("effort", obligation.effort());
        node.put("milliseconds", obligation.time().toMillis());
        node.put("cached", obligation.cached());
        return node;
    }

    private static ObjectNode place(Place place, Sources sources) {
        ObjectNode node = JsonTrees.object();
        node.put("class", place.className());
        node.put("file", sources.path(place));
        if (place.line() > 0) {
            node.put("line", place.line());
        }
        return node;
    }

    private static ObjectNode verdict(Verdict verdict, Sources sources) {
        ObjectNode node = JsonTrees.object();
        node.put("outcome", VerdictKind.of(verdict).id());
        node.put("strength", verdict.strength());
        node.put("good", verdict.isGood());
        if (verdict instanceof Verdict.Unknown unknown) {
            node.put("why", unknown.why());
            unknown.held().ifPresent(held -> node.set("held", held(held)));
            node.put("heldUpTo", heldUpTo(unknown));
            node.put("leaf", unknown.leaf());
        } else if (verdict instanceof Verdict.Given given) {
            node.put("why", Explanation.resting(given));
            node.set("given", JsonTrees.array(given.claims(), JsonTrees::string));
        } else if (verdict instanceof Verdict.Vacuous vacuous) {
            node.put("why", vacuous.why());
        }
        if (verdict instanceof Verdict.Proved proved) {
            node.set("constraints", JsonTrees.array(proved.constraints(), JsonTrees::string));
        }
        VerdictKind.trace(verdict).ifPresent(trace -> node.set("trace", trace(trace)));
        Explanation.hint(verdict).ifPresent(hint -> node.put("hint", hint));

        if (verdict instanceof Verdict.Refuted || verdict instanceof Verdict.NotInductive) {
            node.set("falseParts", JsonTrees.array(VerdictKind.parts(verdict), part -> falsePart(part, sources)));
        }
        return node;
    }

    /** A reader of this version knows all its kinds, so changing outputs are a constraint with a further field. */
    private static ObjectNode premise(Premise premise) {
        boolean isOfOutputs = premise.kind() == Premise.Kind.CHANGING_OUTPUTS;
        ObjectNode node = JsonTrees.object()
                .put("kind", (isOfOutputs ? Premise.Kind.CONSTRAINT : premise.kind()).id())
                .put("text", premise.text());
        return isOfOutputs ? node.put("changingOutputs", true) : node;
    }

    private static ObjectNode diagnosis(Diagnosis diagnosis) {
        ObjectNode node =
                JsonTrees.object().put("cause", diagnosis.cause().id()).put("evidence", diagnosis.evidence());
        diagnosis
                .example()
                .ifPresent(example -> node.putObject("example")
                        .put("source", example.source().name().toLowerCase(Locale.ROOT))
                        .put("caption", example.caption())
                        .set("processes", JsonTrees.array(example.processes(), fields -> {
                            ObjectNode process = JsonTrees.object();
                            fields.forEach(process::put);
                            return process;
                        })));
        node.set("details", JsonTrees.array(diagnosis.details(), JsonTrees::string));
        node.set("paste", JsonTrees.array(diagnosis.paste(), JsonTrees::string));
        return node;
    }

    private static ObjectNode falsePart(Verdict.FalsePart part, Sources sources) {
        ObjectNode node = JsonTrees.object().put("text", part.text());
        node.set("where", place(part.where(), sources));
        ObjectNode bindings = node.putObject("bindings");
        part.bindings().forEach(bindings::put);
        return node;
    }

    private static ObjectNode held(Verdict.Held held) {
        ObjectNode node = JsonTrees.object();
        node.put("from", held.from()).put("to", held.to());
        node.put("smallest", held.smallest()).put("largest", held.largest());
        node.set("near", JsonTrees.array(held.further(), JsonTrees::number));
        return node.put("values", held.values());
    }

    private static ObjectNode trace(Trace trace) {
        ObjectNode node = JsonTrees.object();
        Schedule schedule = trace.schedule();
        ObjectNode parameters = node.putObject("parameters");
        schedule.parameters().forEach(parameters::put);
        node.set("inputs", values(schedule.inputs()));
        schedule.start().ifPresent(moment -> node.set("start", moment(moment)));
        node.set("coordinators", JsonTrees.array(schedule.coordinators(), JsonReport::pid));
        node.set("coins", JsonTrees.array(schedule.coins(), JsonReport::toss));
        node.set("heardOf", JsonTrees.array(schedule.rounds(), JsonReport::heardOf));
        node.set("fields", JsonTrees.array(trace.fields(), JsonTrees::string));
        node.set("states", JsonTrees.array(trace.states(), JsonReport::state));
        trace.violation().ifPresent(violation -> node.set("violation", violation(violation)));
        node.put("table", trace.table());
        return node;
    }

    private static ObjectNode moment(Moment moment) {
        ObjectNode node = JsonTrees.object();
        node.put("round", moment.round());
        node.set("alive", pids(moment.alive()));
        node.set("initial", state(moment.initial()));
        node.set("now", state(moment.now()));
        return node;
    }

    private static JsonNode state(List<List<Object>> processes) {
        return JsonTrees.array(processes, JsonReport::values);
    }

    private static JsonNode pid(Pid pid) {
        return JsonTrees.number(pid.index());
    }

    private static JsonNode toss(RecordedCoins.Toss toss) {
        return JsonTrees.object()
                .put("round", toss.round())
                .put("process", toss.process().index())
                .put("outcome", toss.outcome());
    }

    private static JsonNode heardOf(HeardOfSets sets) {
        return JsonTrees.array(sets.sets(), JsonReport::pids);
    }

    private static JsonNode pids(PidSet set) {
        List<Pid> members = new ArrayList<>();
        set.forEach(members::add);
        return JsonTrees.array(members, JsonReport::pid);
    }

    private static ObjectNode violation(Violation violation) {
        ObjectNode node = JsonTrees.object();
        node.put("claim", violation.claim());
        node.put("round", violation.round());
        node.set("witnesses", JsonTrees.array(violation.witnesses(), JsonReport::pid));
        node.put("falsePart", violation.falsePart());
        node.put("place", violation.place());
        return node;
    }

    private static JsonNode values(List<Object> values) {
        return JsonTrees.array(values, JsonReport::value);
    }

    /** Booleans and integers as such, nothing as null, any other value as text. */
    private static JsonNode value(Object value) {
        if (value == null) {
            return JsonTrees.NULL;
        }
        if (value instanceof Optional<?> || ValueKind.of(value.getClass()) == ValueKind.OPTIONAL_NUMBER) {
            return value(Stream.of(CompositeValues.of(value)).findAny().orElse(null));
        }
        if (value instanceof Boolean bool) {
            return JsonTrees.bool(bool);
        }
        if (value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte) {
            return JsonTrees.number(((Number) value).longValue());
        }
        return JsonTrees.string(StateFields.show(value));
    }
}
