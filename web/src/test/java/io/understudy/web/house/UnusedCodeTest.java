package io.understudy.web.house;

import static com.tngtech.archunit.core.domain.JavaModifier.PRIVATE;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Main code that no main code reaches, from what the JVM, a container or a library calls. Tests do
 * not count: what only they use belongs to them, or they can ask what main code asks.
 */
class UnusedCodeTest {

    private static final String OURS = "io.understudy.";

    /** Tables that pages under docs/ are compared with. */
    private static final Set<String> DOCUMENTED =
            Set.of(
                    "Headlines.rows",
                    "Metric.unit",
                    "MovePhase.meaning",
                    "Outage$Fault.words",
                    "Outage.settlesWithin",
                    "Outage.settling",
                    "PairTable.rows",
                    "TransitionTable.rows");

    /** Events inside that show nowhere else; only tests have to know them. */
    private static final Set<String> OBSERVED =
            Set.of(
                    "Snapshots.has",
                    "EventWaiters.readers",
                    "Gravity.weighed",
                    "Heartbeat.refusedBeats",
                    "PeerServer.counters",
                    "Peering.suffrage",
                    "SharedValue.known",
                    "Situation.followed",
                    "Situation.onHold",
                    "Situation.replication",
                    "Situation.stopping",
                    "Suffrage.barred",
                    "TransferServer.port");

    /** Classes that a file under META-INF names. */
    private static final Set<String> CONFIGURED =
            Set.of("io.understudy.ejb.management.ServiceDataSource");

    /** Methods that the JVM calls by name. */
    private static final Set<String> ENTRANCES = Set.of("main", "premain");

    private final Set<JavaCodeUnit> used = new HashSet<>();
    private final Deque<JavaCodeUnit> left = new ArrayDeque<>();

    @Test
    void mainCodeUsesEachClassMethodAndConstructorOfMainCode() {
        Collection<JavaClass> classes =
                new ClassFileImporter()
                        .withImportOption(new MainCode()).importPackages("io.understudy").stream()
                                .filter(UnusedCodeTest::isOurs)
                                .toList();
        classes.forEach(this::useWhatOthersCall);
        while (!left.isEmpty()) {
            follow(left.poll());
        }
        Set<String> unused = new TreeSet<>();
        classes.forEach(c -> addUnused(c, unused));
        assertEquals(
                "",
                String.join("\n", unused),
                "Remove what no main code uses; move what only tests use into the tests");
    }

    private static boolean isOurs(JavaClass one) {
        return one.getName().startsWith(OURS);
    }

    private static boolean isPassedOver(JavaCodeUnit unit) {
        String owner = unit.getOwner().getName();
        String name = owner.substring(owner.lastIndexOf('.') + 1) + "." + unit.getName();
        return ENTRANCES.contains(unit.getName())
                || DOCUMENTED.contains(name)
                || OBSERVED.contains(name)
                || owner.endsWith(".PeerCounters");
    }

    private void use(JavaCodeUnit unit) {
        if (isOurs(unit.getOwner()) && used.add(unit)) {
            left.add(unit);
        }
    }

    private void useWhatOthersCall(JavaClass one) {
        boolean made =
                one.isRecord()
                        || CONFIGURED.contains(one.getName())
                        || isAnnotated(one)
                        || one.getMembers().stream().anyMatch(m -> isAnnotated(m));
        for (JavaCodeUnit unit : one.getCodeUnits()) {
            if (isPassedOver(unit)
                    || isAnnotated(unit)
                    || unit.getParameters().stream().anyMatch(p -> isAnnotated(p))
                    || made && unit.isConstructor()) {
                use(unit);
            }
        }
        one.getAnnotations().stream()
                .flatMap(annotation -> annotation.getProperties().values().stream())
                .filter(JavaClass.class::isInstance)
                .flatMap(named -> ((JavaClass) named).getConstructors().stream())
                .forEach(this::use);
    }

    private static boolean isAnnotated(CanBeAnnotated one) {
        return one.isAnnotatedWith(
                DescribedPredicate.describe(
                        "for a library",
                        (JavaAnnotation<?> a) ->
                                !a.getRawType().getPackageName().startsWith("java.lang")));
    }

    private void follow(JavaCodeUnit unit) {
        unit.getOwner().getStaticInitializer().ifPresent(this::use);
        unit.getAccessesFromSelf().forEach(access -> use(access.getTarget()));
        if (unit instanceof JavaConstructor) {
            JavaClass made = unit.getOwner();
            made.getAllMethods().stream()
                    .filter(method -> isCalledByLibraries(made, method))
                    .forEach(this::use);
        }
        if (unit instanceof JavaMethod) {
            unit.getOwner().getAllSubclasses().stream()
                    .flatMap(below -> below.getAllMethods().stream())
                    .filter(method -> isSame(method, unit))
                    .forEach(this::use);
        }
    }

    private void use(AccessTarget target) {
        target.getOwner().getStaticInitializer().ifPresent(this::use);
        if (target instanceof AccessTarget.CodeUnitAccessTarget called) {
            called.resolveMember().ifPresent(this::use);
        }
    }

    private static boolean isSame(JavaCodeUnit one, JavaCodeUnit other) {
        return one.getName().equals(other.getName())
                && one.getRawParameterTypes().size() == other.getRawParameterTypes().size();
    }

    private static boolean isCalledByLibraries(JavaClass made, JavaMethod method) {
        return Stream.concat(
                        made.getAllRawSuperclasses().stream(), made.getAllRawInterfaces().stream())
                .filter(above -> !isOurs(above))
                .anyMatch(above -> declares(above.getName(), method));
    }

    private static boolean declares(String library, JavaMethod method) {
        try {
            int parameters = method.getRawParameterTypes().size();
            Class<?> above = Class.forName(library);
            return Stream.of(above.getMethods(), above.getDeclaredMethods())
                    .flatMap(Stream::of)
                    .filter(one -> one.getParameterCount() == parameters)
                    .anyMatch(one -> one.getName().equals(method.getName()));
        } catch (ClassNotFoundException | NoClassDefFoundError notOnTheClassPath) {
            return true;
        }
    }

    private void addUnused(JavaClass one, Set<String> unused) {
        List<JavaCodeUnit> judged =
                one.getCodeUnits().stream().filter(UnusedCodeTest::isJudged).toList();
        boolean known =
                one.getDirectDependenciesToSelf().stream()
                        .anyMatch(d -> !d.getOriginClass().getName().startsWith(one.getName()));
        boolean idle = !judged.isEmpty() && judged.stream().noneMatch(used::contains);
        if (!known && (idle || one.isRecord())) {
            unused.add(one.getName());
        } else {
            judged.stream()
                    .filter(unit -> !used.contains(unit))
                    .map(UnusedCodeTest::name)
                    .forEach(unused::add);
        }
    }

    /** Accessors of records and what the compiler writes are not anybody's to remove. */
    private static boolean isJudged(JavaCodeUnit unit) {
        JavaClass owner = unit.getOwner();
        boolean generated =
                unit.getModifiers().contains(SYNTHETIC)
                        || unit.getName().equals("<clinit>")
                        || owner.isEnum() && Set.of("values", "valueOf").contains(unit.getName());
        boolean forbidden =
                unit.isConstructor()
                        && unit.getModifiers().contains(PRIVATE)
                        && unit.getRawParameterTypes().isEmpty();
        boolean accessor = owner.isRecord() && owner.tryGetField(unit.getName()).isPresent();
        return !generated && !forbidden && !accessor;
    }

    private static String name(JavaMember member) {
        JavaCodeUnit unit = (JavaCodeUnit) member;
        String parameters =
                unit.getRawParameterTypes().stream()
                        .map(JavaClass::getSimpleName)
                        .collect(Collectors.joining(", "));
        String method = unit.isConstructor() ? "constructor" : unit.getName();
        return unit.getOwner().getName() + ": " + method + "(" + parameters + ")";
    }
}
