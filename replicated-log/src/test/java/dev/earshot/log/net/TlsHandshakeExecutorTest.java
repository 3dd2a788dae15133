package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TlsHandshakeExecutorTest {
    @Test
    void one_that_has_begun_goes_first_then_the_newest_and_a_closed_one_never() throws InterruptedException {
        ThreadPoolExecutor pool = TlsHandshakeExecutor.threads(1);
        List<String> ran = new CopyOnWriteArrayList<>();
        Semaphore gate = new Semaphore(0);
        TlsHandshakeExecutor begun = new TlsHandshakeExecutor(pool);
        TlsHandshakeExecutor closed = new TlsHandshakeExecutor(pool);
        begun.execute(gate::acquireUninterruptibly);

        closed.execute(() -> ran.add("closed"));
        new TlsHandshakeExecutor(pool).execute(() -> ran.add("old"));
        begun.execute(() -> ran.add("begun"));
        new TlsHandshakeExecutor(pool).execute(() -> ran.add("new"));
        closed.cancel();
        gate.release();
        pool.shutdown();

        assertThat(pool.awaitTermination(5, TimeUnit.MINUTES)).isTrue();
        assertThat(ran).containsExactly("begun", "new", "old");
    }
}
