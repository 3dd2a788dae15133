package dev.earshot.cli.sources;

import com.sun.source.tree.AnnotatedTypeTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeParameterTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** The classes that a source declares, extends and specifies, by their simple names in its syntax tree. */
final class SourceOutline {
    private final Set<String> topLevel = new HashSet<>();
    private final Set<String> declared = new HashSet<>();
    private final Set<String> concrete = new HashSet<>();
    private final Set<String> extended = new HashSet<>();
    private final Set<String> packages = new TreeSet<>();
    private final List<Tree> specified = new ArrayList<>();
    private final List<ClassHeader> headers = new ArrayList<>();
    private final List<TypeParameterTree> variables = new ArrayList<>();
    private final boolean hasErrors;

    /** @param trees what the parser has made of the file, which is nothing if it gave up */
    SourceOutline(Iterable<? extends CompilationUnitTree> trees, boolean hasErrors) {
        this.hasErrors = hasErrors;
        for (CompilationUnitTree tree : trees) {
            tree.getImports().forEach(each -> addQualifiers(each.getQualifiedIdentifier()));
            for (Tree declaration : tree.getTypeDecls()) {
                if (declaration instanceof ClassTree type) {
                    topLevel.add(type.getSimpleName().toString());
                }
            }
        }
        new Collector().scan(trees, null);
    }

    private void addQualifiers(Tree name) {
        if (erased(name) instanceof MemberSelectTree qualified) {
            packages.add(qualified.getExpression().toString());
            addQualifiers(qualified.getExpression());
        }
    }

    /** The qualifiers of its imports and supertypes. The syntax does not tell which of them are packages. */
    Set<String> packages() {
        return packages;
    }

    /** Whether the outline may be incomplete. */
    boolean hasErrors() {
        return hasErrors;
    }

    boolean declares(String name) {
        return declared.contains(name);
    }

    /** The classes that could be protocols: they extend a class, and are not abstract. */
    Set<String> concreteSubclasses() {
        return concrete;
    }

    Set<String> superclasses() {
        return extended;
    }

    /**
     * Whether it has {@code Specification<T>} or {@code specify(Spec<T>)} for a class of another file. {@code T} is that
     * class, or a type variable that it bounds.
     */
    boolean specifies(String name) {
        return !topLevel.contains(name)
                && specified.stream()
                        .flatMap(this::withBounds)
                        .map(SourceOutline::erased)
                        .anyMatch(type ->
                                simpleName(type).equals(name) && (type instanceof MemberSelectTree || !declares(name)));
    }

    /** Its classes that have a name, nested ones included. */
    List<ClassHeader> headers() {
        return headers;
    }

    private static ClassHeader header(ClassTree type, String outermost) {
        return new ClassHeader(
                type.getSimpleName().toString(),
                outermost,
                type.getKind() != Tree.Kind.INTERFACE
                        && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT),
                type.getTypeParameters().stream()
                        .map(it -> new ClassHeader.Variable(it.getName().toString(), typeNames(it.getBounds())))
                        .toList(),
                typeNames(Stream.<Tree>concat(
                                Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                        .toList()));
    }

    private static List<ClassHeader.TypeName> typeNames(List<? extends Tree> types) {
        return types.stream().map(SourceOutline::typeName).toList();
    }

    private static ClassHeader.TypeName typeName(Tree type) {
        if (type instanceof AnnotatedTypeTree annotated) {
            return typeName(annotated.getUnderlyingType());
        }
        return new ClassHeader.TypeName(
                erased(type) instanceof MemberSelectTree qualified ? simpleName(qualified.getExpression()) : "",
                simpleName(type),
                type instanceof ParameterizedTypeTree generic ? typeNames(generic.getTypeArguments()) : List.of());
    }

    private Stream<Tree> withBounds(Tree type) {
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
        private String outermost = "";
        private int depth;

        @Override
        public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
            String name = type.getSimpleName().toString();
            declared.add(name);
            if (depth == 0) {
                outermost = name;
            }
            if (!name.isEmpty()) {
                headers.add(header(type, outermost));
            }
            type.getImplementsClause().forEach(SourceOutline.this::addQualifiers);
            if (type.getExtendsClause() != null) {
                addQualifiers(type.getExtendsClause());
                extended.add(simpleName(type.getExtendsClause()));
                if (!type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
                    concrete.add(name);
                }
            }
            depth++;
            super.visitClass(type, null);
            depth--;
            return null;
        }

        @Override
        public @Nullable Void visitTypeParameter(TypeParameterTree variable, @Nullable Void unused) {
            variables.add(variable);
            return super.visitTypeParameter(variable, null);
        }

        @Override
        public @Nullable Void visitParameterizedType(ParameterizedTypeTree type, @Nullable Void unused) {
            addArguments(type, "Specification");
            return super.visitParameterizedType(type, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
            if (method.getName().contentEquals("specify")) {
                method.getParameters().forEach(parameter -> addArguments(parameter.getType(), "Spec"));
            }
            return super.visitMethod(method, null);
        }

        private void addArguments(Tree type, String generic) {
            if (type instanceof AnnotatedTypeTree annotated) {
                addArguments(annotated.getUnderlyingType(), generic);
            } else if (type instanceof ParameterizedTypeTree applied
                    && simpleName(applied).equals(generic)) {
                specified.addAll(applied.getTypeArguments());
            }
        }
    }
}
