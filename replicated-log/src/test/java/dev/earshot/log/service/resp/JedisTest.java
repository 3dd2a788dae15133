package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.SetParams;

@Tag("slow")
class JedisTest {
    @Test
    void jedis_connects_with_its_defaults_and_pipelines() throws IOException {
        try (RespTestCluster served = new RespTestCluster()) {
            RespServer server = served.own(
                    new RespServer(served.service(1), new RespAccessPolicy(RespTestCluster.FREE, null, "secret")));
            var config = DefaultJedisClientConfig.builder()
                    .password("secret")
                    .clientName("test")
                    .timeoutMillis(120_000)
                    .build();
            try (RedisClient jedis = RedisClient.builder()
                    .hostAndPort("127.0.0.1", server.port())
                    .clientConfig(config)
                    .build()) {
                assertThat(jedis.set("lock", "me", SetParams.setParams().nx().px(1_000_000)))
                        .isEqualTo("OK");
                assertThat(jedis.setGet("lock", "you", SetParams.setParams().nx()))
                        .isEqualTo("me");
                Response<List<String>> last;
                try (Pipeline pipeline = jedis.pipelined()) {
                    for (int i = 0; i < 20_000; i++) {
                        pipeline.incr("n");
                    }
                    last = pipeline.mget("n", "none");
                }
                assertThat(last.get()).containsExactly("20000", null);
            }
        }
    }
}
