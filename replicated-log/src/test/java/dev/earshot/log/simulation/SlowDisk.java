package dev.earshot.log.simulation;

import dev.earshot.log.store.LogStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Delays a store's syncs. Each covers only what was appended before it began, so an entry may wait for two. */
final class SlowDisk implements InvocationHandler {
    private final LogStore store;
    private final World world;
    private final Member member;
    private long appended;
    private long wanted;
    private long syncing;
    private long synced;

    private SlowDisk(LogStore store, World world, Member member) {
        this.store = store;
        this.world = world;
        this.member = member;
    }

    static LogStore around(LogStore store, World world, Member member) {
        return (LogStore) Proxy.newProxyInstance(
                LogStore.class.getClassLoader(), new Class<?>[] {LogStore.class}, new SlowDisk(store, world, member));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
        Object result = method.invoke(store, arguments);
        if (method.getName().equals("append")) {
            appended = (Long) result;
        } else if (method.getName().equals("sync")) {
            wanted = appended;
            begin();
        }
        return method.getName().equals("synced") ? (Object) Math.min(synced, (Long) result) : result;
    }

    private void begin() {
        if (syncing == synced && wanted > synced) {
            syncing = appended;
            world.time.after(
                    world.about(member.machine.syncTime),
                    () -> member.run(() -> {
                        synced = syncing;
                        begin();
                    }));
        }
    }
}
