package dev.earshot.verifier.bytecode.classes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.signature.SignatureReader;
import org.objectweb.asm.signature.SignatureVisitor;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.RecordComponentNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A class file in a form that has everything that execution and reflection see, but no lines and no names of local
 * variables. The body of a lambda stands where the lambda is made, so the compiler's numbering of lambdas does not show.
 */
@NullMarked
final class ClassDigest {
    private static final ClassValue<Optional<ClassDigest>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<ClassDigest> computeValue(Class<?> type) {
            try {
                return ClassFiles.parse(type, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG)
                        .map(ClassDigest::new);
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                return Optional.empty();
            }
        }
    };

    private final String name;
    private final Map<String, MethodNode> nodes = new HashMap<>();
    private final Map<String, Piece> methods = new TreeMap<>();
    private final Piece header = new Piece(0);

    /** Empty if the class has no file that can be read. */
    static Optional<ClassDigest> of(Class<?> type) {
        return KNOWN.get(type);
    }

    private ClassDigest(ClassNode file) {
        name = file.name;
        file.methods.forEach(method -> nodes.put(method.name + method.desc, method));
        header.add(file.access, file.name).type(file.superName).signature(file.signature);
        header.annotations(file.visibleAnnotations);
        file.interfaces.forEach(header::type);
        header.add("permits");
        orNone(file.permittedSubclasses).forEach(header::type);
        for (RecordComponentNode component : orNone(file.recordComponents)) {
            header.add("component", component.name).signature(component.descriptor);
            header.signature(component.signature);
        }
        for (FieldNode field : file.fields) {
            header.add("field", field.access, field.name).signature(field.desc).signature(field.signature);
            header.constant(field.value);
            header.annotations(field.visibleAnnotations);
        }
        nodes.forEach((id, method) -> {
            Piece piece = new Piece(method.access);
            piece.body(method);
            methods.put(id, piece);
        });
        nodes.clear();
    }

    private static <T> List<T> orNone(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    /** All but the methods. */
    Piece header() {
        return header;
    }

    /** By name and descriptor, in their order. */
    Map<String, Piece> methods() {
        return Collections.unmodifiableMap(methods);
    }

    /** The header or a method, with what it refers to. */
    final class Piece {
        final int access;
        /** Internal names of the classes of which it may meet objects. */
        final Set<String> types = new HashSet<>();
        /** Internal names of the classes whose members it names. */
        final Set<String> owners = new HashSet<>();
        /** Names with descriptors. */
        final Set<String> calls = new HashSet<>();
        /** The static fields, named likewise, whose objects it may change or pass on. */
        final Set<String> taken = new HashSet<>();
        /** Integers as {@code Long}, and strings. */
        final Set<Object> constants = new HashSet<>();

        private final StringBuilder text = new StringBuilder();
        private final List<MethodNode> open = new ArrayList<>();

        private Piece(int access) {
            this.access = access;
        }

        /** Equal only for pieces that do the same. */
        CharSequence text() {
            return text;
        }

        /** Whether it is the body of a lambda, or other code that only the compiler knows by name. */
        boolean isAnonymous() {
            return isAnonymous(access);
        }

        private static boolean isAnonymous(int access) {
            int both = Opcodes.ACC_SYNTHETIC | Opcodes.ACC_PRIVATE;
            return (access & both) == both;
        }

        private Piece add(@Nullable Object... parts) {
            for (Object part : parts) {
                String word = String.valueOf(part);
                text.append(word.length()).append(':').append(word);
            }
            return this;
        }

        private Piece type(@Nullable String internal) {
            if (internal != null && internal.startsWith("[")) {
                return signature(internal);
            }
            if (internal != null) {
                types.add(internal);
            }
            return add(internal);
        }

        private Piece signature(@Nullable String signature) {
            if (signature != null) {
                new SignatureReader(signature).accept(new SignatureVisitor(Opcodes.ASM9) {
                    private final List<String> outer = new ArrayList<>();

                    @Override
                    public void visitClassType(String internal) {
                        outer.add(internal);
                        types.add(internal);
                    }

                    @Override
                    public void visitInnerClassType(String simple) {
                        visitClassType(outer.remove(outer.size() - 1) + "$" + simple);
                    }

                    @Override
                    public void visitEnd() {
                        outer.remove(outer.size() - 1);
                    }
                });
            }
            return add(signature);
        }

        private void annotations(@Nullable List<AnnotationNode> annotations) {
            orNone(annotations).forEach(this::annotated);
        }

        private void annotated(Object value) {
            if (value instanceof AnnotationNode annotation) {
                add("@", annotation.desc).annotated(orNone(annotation.values));
            } else if (value instanceof List<?> list) {
                add(list.size());
                list.forEach(this::annotated);
            } else if (value instanceof String[] constant) {
                add((Object[]) constant);
            } else {
                add(value);
            }
        }

        private void body(MethodNode method) {
            open.add(method);
            add("method", method.access).signature(method.desc).signature(method.signature);
            IdentityHashMap<LabelNode, Integer> places = new IdentityHashMap<>();
            int count = 0;
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof LabelNode label) {
                    places.put(label, count);
                }
                count += each.getOpcode() < 0 ? 0 : 1;
            }
            add(count, method.tryCatchBlocks.size());
            for (AbstractInsnNode each : method.instructions) {
                if (each.getOpcode() >= 0) {
                    add(each.getOpcode()).operands(each, places);
                }
            }
            for (TryCatchBlockNode block : method.tryCatchBlocks) {
                add(places.get(block.start), places.get(block.end), places.get(block.handler))
                        .type(block.type);
            }
            open.remove(method);
        }

        private void operands(AbstractInsnNode instruction, IdentityHashMap<LabelNode, Integer> places) {
            int opcode = instruction.getOpcode();
            if (instruction instanceof VarInsnNode local) {
                add(local.var);
            } else if (instruction instanceof FieldInsnNode field) {
                member(field.owner, field.name, field.desc);
                if (opcode == Opcodes.GETSTATIC && !FieldLineLocator.onlyLooks(field)) {
                    taken.add(field.name + field.desc);
                }
            } else if (instruction instanceof MethodInsnNode call) {
                member(call.owner, call.name, call.desc);
            } else if (instruction instanceof JumpInsnNode jump) {
                add(places.get(jump.label));
            } else if (instruction instanceof TypeInsnNode typed) {
                type(typed.desc);
            } else if (instruction instanceof LdcInsnNode load) {
                constant(load.cst);
            } else if (instruction instanceof IntInsnNode push) {
                constant(push.operand);
            } else if (instruction instanceof IincInsnNode increment) {
                add(increment.var).constant(increment.incr);
            } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
                add(dynamic.name, dynamic.bsmArgs.length)
                        .signature(dynamic.desc)
                        .constant(dynamic.bsm);
                List.of(dynamic.bsmArgs).forEach(this::argument);
            } else if (instruction instanceof TableSwitchInsnNode table) {
                constant(table.min);
                constant(table.max);
                add(
                        places.get(table.dflt),
                        table.labels.stream().map(places::get).toList());
            } else if (instruction instanceof LookupSwitchInsnNode lookup) {
                add(
                        places.get(lookup.dflt),
                        lookup.labels.stream().map(places::get).toList());
                lookup.keys.forEach(this::constant);
            } else if (instruction instanceof MultiANewArrayInsnNode array) {
                add(array.dims).signature(array.desc);
            } else if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
                constants.add((long) opcode - Opcodes.ICONST_0);
            } else if (opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1) {
                constants.add((long) opcode - Opcodes.LCONST_0);
            }
        }

        private void member(String owner, String member, String descriptor) {
            if (owner.startsWith("[")) {
                signature(owner);
            } else {
                owners.add(owner);
            }
            calls.add(member + descriptor);
            add(owner, member).signature(descriptor);
        }

        /** Flags and recipes of bootstrap methods are no constants of the author's. */
        private void argument(Object value) {
            if (value instanceof Integer || value instanceof String) {
                add(value.getClass().getName(), value);
            } else {
                constant(value);
            }
        }

        private void constant(@Nullable Object value) {
            if (value instanceof Handle handle) {
                MethodNode target =
                        handle.getOwner().equals(name) ? nodes.get(handle.getName() + handle.getDesc()) : null;
                add("handle", handle.getTag());
                if (target != null && isAnonymous(target.access) && !open.contains(target)) {
                    body(target);
                } else {
                    type(handle.getTag() == Opcodes.H_NEWINVOKESPECIAL ? handle.getOwner() : null);
                    member(handle.getOwner(), handle.getName(), handle.getDesc());
                }
            } else if (value instanceof Type type) {
                add("type").signature(type.getDescriptor());
            } else if (value instanceof ConstantDynamic dynamic) {
                add("dynamic", dynamic.getName(), dynamic.getBootstrapMethodArgumentCount());
                signature(dynamic.getDescriptor()).constant(dynamic.getBootstrapMethod());
                for (int i = 0; i < dynamic.getBootstrapMethodArgumentCount(); i++) {
                    argument(dynamic.getBootstrapMethodArgument(i));
                }
            } else {
                add(value == null ? "" : value.getClass().getName(), value);
                if (value instanceof Integer || value instanceof Long) {
                    constants.add(((Number) value).longValue());
                } else if (value instanceof String) {
                    constants.add(value);
                }
            }
        }
    }
}
