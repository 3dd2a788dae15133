package dev.earshot.runtime.journal;

import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** A folder or a disk whose calls, and those of its files, first go to an observer that may let them fail. */
final class ObservedFolder {
    interface Observer {
        void before(String method) throws IOException;
    }

    private ObservedFolder() {}

    static StorageVolume of(StorageVolume folder, Observer observer) {
        return observed(StorageVolume.class, folder, observer);
    }

    static Disk of(Disk disk, Observer observer) {
        return observed(Disk.class, disk, observer);
    }

    private static <T> T observed(Class<T> type, T target, Observer observer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, values) -> {
                    if (method.getExceptionTypes().length > 0) {
                        observer.before(method.getName());
                    }
                    try {
                        Object answer = method.invoke(target, values);
                        if (answer instanceof Optional<?> some && some.orElse(null) instanceof StorageVolume folder) {
                            return Optional.of(of(folder, observer));
                        }
                        return answer instanceof StorageVolume.File file
                                ? observed(StorageVolume.File.class, file, observer)
                                : answer;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
