package dev.earshot.protocols.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Loads the member and the simulation a second time, with all bugs planted. Each has a switch, so that one copy serves
 * all and is compiled once. Another switch turns off the member's own assertions.
 */
final class PlantedBugLoader extends ClassLoader {
    private static final String RUNTIME = "dev/earshot/runtime/";
    private static final String SIMULATION = "dev/earshot/protocols/simulation/";
    private static final List<String> RELOADED = Stream.concat(
                    Stream.of("instances/", "node/", "wire/", "journal/", "member/", "storage/")
                            .map(RUNTIME::concat),
                    Stream.of(SIMULATION))
            .toList();

    private record Site(String owner, String method, BytecodeEdit edit, int number) {}

    private final List<Site> sites;

    /** @throws IllegalStateException if a plant does not fit the code */
    PlantedBugLoader() {
        this(Stream.concat(
                        Stream.of(PlantedMemberBug.values())
                                .map(it -> new Site(RUNTIME + it.owner, it.method, it.edit, it.ordinal())),
                        Stream.of(new Site(
                                RUNTIME + "node/NodeAssertions",
                                "require",
                                BytecodeEdit.returns(null),
                                PlantedBugSearch.NO_ASSERTIONS)))
                .toList());
    }

    /** With only this edit. */
    PlantedBugLoader(String owner, String method, BytecodeEdit edit) {
        this(List.of(new Site(RUNTIME + owner, method, edit, 0)));
    }

    private PlantedBugLoader(List<Site> sites) {
        super(PlantedBugLoader.class.getClassLoader());
        this.sites = sites;
        try {
            for (Site site : sites) {
                loadClass(site.owner().replace('/', '.'));
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a plant names the missing class " + e.getMessage(), e);
        }
    }

    /** Calls a static method of the reloaded {@link PlantedBugSearch}. */
    Object hunt(String method, Object... arguments) throws ReflectiveOperationException {
        return Stream.of(loadClass(PlantedBugSearch.class.getName()).getMethods())
                .filter(it -> it.getName().equals(method))
                .findFirst()
                .orElseThrow()
                .invoke(null, arguments);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String path = name.replace('.', '/');
        if (RELOADED.stream().noneMatch(path::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream in = getParent().getResourceAsStream(path + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = planted(path, in.readAllBytes());
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private byte[] planted(String path, byte[] original) {
        List<Site> here =
                sites.stream().filter(site -> site.owner().equals(path)).toList();
        if (here.isEmpty()) {
            return original;
        }
        ClassNode type = new ClassNode();
        new ClassReader(original).accept(type, ClassReader.SKIP_FRAMES);
        for (Site site : here) {
            int places = 0;
            for (MethodNode method : type.methods) {
                if (method.name.equals(site.method()) || method.name.startsWith("lambda$" + site.method() + "$")) {
                    places += site.edit().apply(method, () -> isOn(site.number()));
                }
            }
            if (places == 0) {
                throw new IllegalStateException(
                        "a plant does not apply to " + path + "." + site.method() + "; adapt it to the code");
            }
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static InsnList isOn(int number) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(number));
        code.add(
                new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(PlantedBugSearch.class), "isOn", "(I)Z"));
        return code;
    }
}
