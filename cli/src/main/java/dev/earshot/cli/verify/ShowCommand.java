package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Table;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.variation.Extract;
import dev.earshot.verifier.variation.Extract.Goal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the relations read from an algorithm's class files, and its obligations. */
@picocli.CommandLine.Command(
        name = "show",
        description = {
            "Print the transition relation and proof obligations of ALGORITHM.",
            "Nothing is proved, and parameters stand for all their values."
        })
public final class ShowCommand extends Question {
    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name;

    @Mixin
    ClassPathOption classPath;

    @Option(
            names = {"-P", "--parameter"},
            paramLabel = "NAME=VALUE",
            description =
                    "A value of a parameter with which the algorithm can be constructed, as in -P f=1. Needed for a"
                            + " class that list does not print.")
    List<String> parameters = List.of();

    @Override
    protected Answer answer(Console console) {
        Class<?> type = Protocols.findProvable(name, classPath.get(console, name));
        Protocol<?> protocol = Protocols.load(type, new ParameterOption(parameters).forSomeGroup(type));
        Extract extract = Extract.of(SourceFolders.reader(console.directory()), protocol);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("protocol", type.getName());
        data.put(AnswerFormat.ORIGIN, protocol.origin());
        data.put("refusals", extract.refusals().stream().map(it -> it.text()).toList());
        data.put("relations", extract.relations().lines().toList());
        return extract.refusals().isEmpty() ? shown(protocol, extract, data) : refused(extract, data);
    }

    private static Answer shown(Protocol<?> protocol, Extract extract, Map<String, Object> data) {
        List<Goal> goals = extract.goals();
        List<List<String>> rows = new ArrayList<>();
        List<Object> obligations = new ArrayList<>();
        for (Goal goal : goals) {
            rows.add(List.of("  " + goal.words(), goal.where().toString()));
            Map<String, Object> obligation = new LinkedHashMap<>();
            obligation.put("name", goal.name());
            obligation.put("claim", goal.claim());
            obligation.put("at", goal.where().toString());
            obligations.add(obligation);
        }
        data.put("obligations", obligations);
        data.put(AnswerFormat.CLASSES, protocol.identity());
        String text = extract.relations() + "\n" + Words.count(goals.size(), "obligation") + "\n" + Table.of(rows);
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("obligations", goals.size());
        summary.put("refused", 0);
        return new Answer(Exit.HOLDS, text, data, summary);
    }

    private static Answer refused(Extract extract, Map<String, Object> data) {
        StringBuilder text = new StringBuilder();
        extract.refusals()
                .forEach(refusal -> text.append(refusal.text().stripTrailing()).append('\n'));
        data.put("obligations", List.of());
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("obligations", 0);
        summary.put("refused", extract.refusals().size());
        return new Answer(Exit.BAD_INPUT, text.toString(), data, summary);
    }
}
