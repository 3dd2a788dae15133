package org.example;

import akka.actor.typed.ActorSystem;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Starts a Spring context. */
@SpringBootApplication
public class Boot {
    public static void use(ActorSystem<?> system) {
        SpringApplication.run(Boot.class).getBean(Boot.class);
    }
}
