package dev.earshot.cli.sources;

import com.sun.source.tree.AnnotatedTypeTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeParameterTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WildcardTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The classes that a source declares, and the types that it writes, by their simple names in its syntax tree. */
final class SourceOutline {
    /** A class and one of its direct supertypes. An anonymous class has an empty name. */
    record Extension(String subtype, Tree supertype) {
        String supertypeName() {
            return simpleName(supertype);
        }

        List<String> arguments() {
            return argumentsOf(supertype).map(SourceOutline::simpleName).toList();
        }
    }

    private final Set<String> topLevel = new HashSet<>();
    private final Set<String> declared = new HashSet<>();
    private final Set<String> memberTypes = new HashSet<>();
    private final List<Extension> extensions = new ArrayList<>();
    private final List<ParameterizedTypeTree> applications = new ArrayList<>();
    private final List<TypeParameterTree> variables = new ArrayList<>();
    private final boolean hasErrors;

    /** @param trees what the parser has made of the file, which is nothing if it gave up */
    SourceOutline(Iterable<? extends CompilationUnitTree> trees, boolean hasErrors) {
        this.hasErrors = hasErrors;
        for (CompilationUnitTree tree : trees) {
            for (Tree declaration : tree.getTypeDecls()) {
                if (declaration instanceof ClassTree type) {
                    topLevel.add(type.getSimpleName().toString());
                }
            }
        }
        new Collector().scan(trees, null);
    }

    /** Whether the outline may be incomplete. */
    boolean hasErrors() {
        return hasErrors;
    }

    boolean declares(String name) {
        return declared.contains(name);
    }

    Set<String> topLevel() {
        return topLevel;
    }

    List<Extension> extensions() {
        return extensions;
    }

    /** Whether a variable or the result of a method has this type. */
    boolean hasMemberOf(String type) {
        return memberTypes.contains(type);
    }

    /** The names of the generic types to which it gives this class as an argument. */
    Stream<String> genericsOf(String name) {
        return applications.stream().filter(type -> hasArgument(type, name)).map(SourceOutline::simpleName);
    }

    /**
     * Whether an argument of the type is the class, or is bounded by it. A simple name that this file declares means that
     * declaration, unless the class is its own.
     */
    boolean hasArgument(Tree type, String name, boolean isOwn) {
        return argumentsOf(type)
                .flatMap(this::withBounds)
                .map(SourceOutline::erased)
                .anyMatch(it ->
                        simpleName(it).equals(name) && (isOwn || it instanceof MemberSelectTree || !declares(name)));
    }

    private boolean hasArgument(Tree type, String name) {
        return hasArgument(type, name, false);
    }

    private static Stream<? extends Tree> argumentsOf(Tree type) {
        if (type instanceof AnnotatedTypeTree annotated) {
            return argumentsOf(annotated.getUnderlyingType());
        }
        return type instanceof ParameterizedTypeTree generic ? generic.getTypeArguments().stream() : Stream.empty();
    }

    private Stream<Tree> withBounds(Tree type) {
        if (type instanceof WildcardTree wildcard) {
            return Stream.ofNullable(wildcard.getBound()).flatMap(this::withBounds);
        }
        return Stream.concat(
                Stream.of(type),
                variables.stream()
                        .filter(variable -> variable.getName().contentEquals(simpleName(type)))
                        .flatMap(variable -> variable.getBounds().stream()));
    }

    /** The type without its annotations and arguments. */
    private static Tree erased(Tree type) {
        if (type instanceof AnnotatedTypeTree annotated) {
            return erased(annotated.getUnderlyingType());
        }
        return type instanceof ParameterizedTypeTree generic ? erased(generic.getType()) : type;
    }

    /** Empty if the type is no class or variable. */
    private static String simpleName(Tree type) {
        Tree name = erased(type);
        if (name instanceof MemberSelectTree qualified) {
            return qualified.getIdentifier().toString();
        }
        return name instanceof IdentifierTree simple ? simple.getName().toString() : "";
    }

    private final class Collector extends TreeScanner<@Nullable Void, @Nullable Void> {
        @Override
        public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
            String name = type.getSimpleName().toString();
            declared.add(name);
            Stream.<Tree>concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                    .forEach(supertype -> extensions.add(new Extension(name, supertype)));
            return super.visitClass(type, null);
        }

        @Override
        public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
            if (creation.getClassBody() != null) {
                extensions.add(new Extension("", creation.getIdentifier()));
            }
            return super.visitNewClass(creation, null);
        }

        @Override
        public @Nullable Void visitTypeParameter(TypeParameterTree variable, @Nullable Void unused) {
            variables.add(variable);
            return super.visitTypeParameter(variable, null);
        }

        @Override
        public @Nullable Void visitParameterizedType(ParameterizedTypeTree type, @Nullable Void unused) {
            applications.add(type);
            return super.visitParameterizedType(type, null);
        }

        @Override
        public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
            Stream.ofNullable(variable.getType()).forEach(type -> memberTypes.add(simpleName(type)));
            return super.visitVariable(variable, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
            Stream.ofNullable(method.getReturnType()).forEach(type -> memberTypes.add(simpleName(type)));
            return super.visitMethod(method, null);
        }
    }
}
