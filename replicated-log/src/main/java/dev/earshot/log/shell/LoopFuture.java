package dev.earshot.log.shell;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A future that a {@link HostEventLoop} completes. To wait for it on a loop, or for a stage of it, throws instead of hanging. */
public class LoopFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    @Override
    public T join() {
        refuseToHang();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuseToHang();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        refuseToHang();
        return super.get(timeout, unit);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new LoopFuture<>();
    }

    private void refuseToHang() {
        if (!isDone()) {
            HostEventLoop.refuseToWait();
        }
    }
}
