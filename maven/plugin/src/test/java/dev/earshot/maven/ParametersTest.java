package dev.earshot.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.descriptor.PluginDescriptorBuilder;
import org.codehaus.plexus.configuration.PlexusConfigurationException;
import org.junit.jupiter.api.Test;

/** Builds that configure the plugin of a release keep working: docs/reference/api.md. */
class ParametersTest {
    /** The goal with its phase, and each parameter with its type, property and default. Lines are only added. */
    private static final List<String> RELEASED = List.of(
            // 20329b77
            "earshot:verify in verify",
            "format java.lang.String ${earshot.format} html",
            "out java.io.File ${earshot.out} ${project.build.directory}/earshot",
            "protocols java.util.List ${earshot.protocols} null",
            "skip boolean ${earshot.skip} false",
            // 0.2.0
            "failIfNoProtocols boolean ${earshot.failIfNoProtocols} false",
            // 0.5.0
            "noInfer boolean ${earshot.noInfer} false",
            // 0.6.0
            "saveLemmas boolean ${earshot.saveLemmas} false",
            // 0.7.0
            "requireProvedConstructors boolean ${earshot.requireProvedConstructors} true",
            // 0.10.0
            "earshot:class-path in null");

    @Test
    void the_goal_and_its_parameters_are_those_that_were_released() throws IOException, PlexusConfigurationException {
        assertThat(offered(descriptor())).containsExactlyInAnyOrderElementsOf(RELEASED);
    }

    @Test
    void a_planted_change_of_a_property_is_seen() throws IOException, PlexusConfigurationException {
        assertThat(offered(descriptor().replace("${earshot.skip}", "${skip}")))
                .doesNotContain("skip boolean ${earshot.skip} false")
                .contains("skip boolean ${skip} false");
    }

    private static String descriptor() throws IOException {
        return Files.readString(Path.of("target/classes/META-INF/maven/plugin.xml"));
    }

    private static List<String> offered(String descriptor) throws PlexusConfigurationException {
        PluginDescriptor plugin = new PluginDescriptorBuilder().build(new StringReader(descriptor));
        List<String> offered = new ArrayList<>();
        for (MojoDescriptor goal : plugin.getMojos()) {
            offered.add(goal.getFullGoalName() + " in " + goal.getPhase());
            goal.getParameters().stream()
                    .filter(parameter -> parameter.isEditable())
                    .map(parameter -> parameter.getName() + " " + parameter.getType() + " " + parameter.getExpression()
                            + " " + parameter.getDefaultValue() + (parameter.isRequired() ? " required" : ""))
                    .forEach(offered::add);
        }
        return offered;
    }
}
