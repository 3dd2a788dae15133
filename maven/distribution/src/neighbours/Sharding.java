package org.example;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Starts a remembered entity, which Akka stores in LMDB. */
public class Sharding {
    public static void use(ActorSystem<?> system) throws Exception {
        var key = EntityTypeKey.create(String.class, "cart");
        var started = new CompletableFuture<String>();
        ClusterSharding.get(system).init(Entity.of(key, it -> {
            started.complete(it.getEntityId());
            return Behaviors.ignore();
        }));
        ClusterSharding.get(system).entityRefFor(key, "1").tell("hello");
        started.get(2, TimeUnit.MINUTES);
    }
}
