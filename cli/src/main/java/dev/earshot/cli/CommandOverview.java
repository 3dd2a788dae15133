package dev.earshot.cli;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;

/** The list of commands in {@code earshot --help}, grouped by task. It reads annotations, and builds no command. */
@NullMarked
final class CommandOverview implements IHelpSectionRenderer {
    /** A heading, and the names of the commands under it. */
    record Task(String heading, List<String> commands) {}

    static final List<Task> TASKS = List.of(
            new Task("Start", List.of("new", "list", "completion")),
            new Task("Prove", List.of("verify", "watch", "infer", "thresholds", "sweep", "explain", "show")),
            new Task("Find and debug runs", List.of("explore", "sample", "replay", "ui")),
            new Task("Run and measure", List.of("run", "simulate", "experiment", "merge", "worker")),
            new Task("Deploy", List.of("node", "propose", "status", "journal", "certificates", "log")));

    private static final int NAME_WIDTH = 16;

    private final List<Class<?>> commands;

    CommandOverview(List<Class<?>> commands) {
        this.commands = commands;
    }

    @Override
    public String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, 2, Overflow.SPAN),
                    new Column(help.commandSpec().usageMessage().width() - NAME_WIDTH, 0, Overflow.WRAP));
            for (String name : task.commands()) {
                table.addRowValues("@|bold " + name + "|@", summary(name));
            }
            text.append(help.createHeading("%n" + task.heading() + ":%n")).append(table);
        }
        return text.toString();
    }

    private String summary(String name) {
        return commands.stream()
                .map(type -> type.getAnnotation(CommandLine.Command.class))
                .filter(command -> command.name().equals(name))
                .findFirst()
                .orElseThrow()
                .description()[0];
    }
}
