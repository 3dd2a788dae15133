package dev.earshot.runtime.akka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class IgnoredSettingsTest {
    private static final Config FORCED = ConfigFactory.parseResources("earshot-cluster.conf");

    @Test
    void defaults_equal_values_and_lists_that_grow_are_not_reported() {
        Config given = ConfigFactory.parseString("""
                akka.cluster { jmx.enabled = false, seed-node-timeout = 2 s, gossip-interval = 3s }
                akka.remote.artery { trusted-selection-paths = ["/user/a"], advanced.inbound-lanes = ${NOT_DEFINED} }
                """).withFallback(ConfigFactory.defaultReference());

        assertThat(IgnoredSettings.of(given, FORCED.withFallback(given).resolve()))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void a_system_warns_of_a_given_setting_even_if_that_equals_the_default(@TempDir Path folder) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger("dev.earshot.runtime.node");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        Config given = ConfigFactory.load(ConfigFactory.parseString(
                "akka.remote.artery.advanced.inbound-lanes = 4, akka.logger-startup-timeout = 2m"));

        try (ClusterCarrier carrier =
                new ClusterCarrier(GroupConfig.read(Loopback.write(folder, 1, "")), "p0", Optional.empty())) {
            ActorSystem<Void> system = carrier.system(Behaviors.empty(), given);
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        } finally {
            logger.detachAppender(logged);
        }

        assertThat(logged.list)
                .map(Object::toString)
                .filteredOn(line -> line.contains(" overrides "))
                .containsExactly(
                        "[WARN] ClusterCarrier.system overrides akka.remote.artery.advanced.inbound-lanes: '4' becomes '1'; a MemberBehavior keeps all settings");
    }

    @Test
    void the_javadoc_has_every_setting_with_its_value() throws IOException {
        String source = Files.readString(Path.of("src/main/java/dev/earshot/runtime/akka/cluster/ClusterCarrier.java"));

        assertThat(FORCED.resolve()
                        .withoutPath("akka.remote.artery.trusted-selection-paths")
                        .entrySet())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(source)
                        .contains(it.getKey().replaceAll(".*\\.", "") + " = "
                                + it.getValue().unwrapped()));
    }
}
