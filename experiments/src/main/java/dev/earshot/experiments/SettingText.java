package dev.earshot.experiments;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting in the form that is sent to another JVM.
 *
 * @param type the class of the algorithm
 * @param texts the value of every key, in their order
 * @param origin hashes of the code and the files that it uses
 */
public record SettingText(String type, List<Argument> arguments, List<String> texts, String origin) {
    /** The value of a parameter of the algorithm. */
    public record Argument(String name, int value) {}

    /** The text of a setting. */
    public static SettingText of(Setting setting) {
        List<Argument> arguments = new ArrayList<>();
        setting.protocol().parameters().forEach((name, value) -> arguments.add(new Argument(name, value)));
        StringJoiner origin = new StringJoiner(" ").add(setting.protocol().identity());
        Key.WITH_CONTENT.forEach(key -> setting.hashes(key).ifPresent(origin::add));
        return new SettingText(
                setting.protocol().type().getName(),
                arguments,
                List.copyOf(setting.texts().values()),
                origin.toString());
    }

    /**
     * The setting, with the classes and files of this JVM.
     *
     * @throws BadExperimentException if they are missing, or differ
     */
    public Setting read(Models models) {
        List<SettingLine> entries = Stream.of(Key.values())
                .map(key ->
                        new SettingLine("", key.word(), List.of(new SettingLine.Value("", texts.get(key.ordinal())))))
                .toList();
        Setting setting = Experiment.of(entries, (text, n) -> protocol(models), models)
                .settings()
                .get(0);
        String own = of(setting).origin;
        if (!own.equals(origin)) {
            throw new BadExperimentException(
                    List.of("its classes and files have the hashes " + own + ", and those of the study " + origin));
        }
        return setting;
    }

    private Protocol<?> protocol(Models models) {
        try {
            return Protocol.of(
                    Class.forName(type, false, models.classes()).asSubclass(RoundProcess.class),
                    arguments.stream().collect(Collectors.toMap(Argument::name, Argument::value)));
        } catch (ClassNotFoundException | ClassCastException e) {
            throw new BadExperimentException(List.of("it has no algorithm " + type + " on its class path"));
        }
    }
}
