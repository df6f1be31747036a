package io.annulus.isolation;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites one method of a library to call {@link LibraryHost} instead of the JDK. No rewrite changes the depth of the operand
 * stack or adds a branch, so the stack map frames stay valid. Not thread-safe.
 */
final class Redirects extends MethodVisitor {

    private static final String FOR_NAME = "(Ljava/lang/String;)Ljava/lang/Class;";

    /** JDK methods of which every overload is redirected. */
    private static final Set<String> REDIRECTED = Set.of(
            "java/lang/System.getProperty",
            "java/lang/System.getProperties",
            "java/lang/System.setProperty",
            "java/lang/System.setProperties",
            "java/lang/System.clearProperty",
            "java/lang/Boolean.getBoolean",
            "java/lang/Integer.getInteger",
            "java/lang/Long.getLong",
            "java/lang/ClassLoader.loadClass",
            "java/lang/Runtime.addShutdownHook",
            "java/util/ServiceLoader.load");

    private static final Set<String> REPLACEMENTS = Arrays.stream(LibraryHost.class.getMethods())
            .map(method -> method.getName() + Type.getMethodDescriptor(method))
            .collect(Collectors.toUnmodifiableSet());

    /** No OSGi framework exports this package, so a bundle cannot link to its classes. */
    private static final String UNEXPORTED = "sun/nio/ch/";

    private static final String CHANNEL_CLASS = UNEXPORTED + "FileChannelImpl";
    private static final String CHANNEL = "java/nio/channels/FileChannel";

    private final String className;
    private final String host;

    /** Both names are internal names; {@code host} is that of the module's copy of {@link LibraryHost}. */
    Redirects(MethodVisitor next, String className, String host) {
        super(Opcodes.ASM9, next);
        this.className = className;
        this.host = host;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        String method = owner + "." + name;
        if (REDIRECTED.contains(method) || (method + descriptor).equals("java/lang/Class.forName" + FOR_NAME)) {
            // The receiver of an instance method becomes the first argument.
            callHost(name, opcode == Opcodes.INVOKESTATIC ? descriptor : "(L" + owner + ";" + descriptor.substring(1));
        } else if (method.equals("java/lang/invoke/MethodHandle.invokeExact") && descriptor.contains(CHANNEL_CLASS)) {
            // Unlike invokeExact, invoke casts the argument itself.
            super.visitMethodInsn(opcode, owner, "invoke", descriptor.replace(CHANNEL_CLASS, CHANNEL), isInterface);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        super.visitTypeInsn(opcode, opcode == Opcodes.CHECKCAST && type.equals(CHANNEL_CLASS) ? CHANNEL : type);
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof Type type && type.getInternalName().startsWith(UNEXPORTED)) {
            super.visitLdcInsn(type.getClassName());
            callHost("forName", FOR_NAME);
        } else {
            super.visitLdcInsn(value);
        }
    }

    private void callHost(String name, String descriptor) {
        if (!REPLACEMENTS.contains(name + descriptor)) {
            throw new IllegalStateException(
                    className + " calls " + name + descriptor + ". Add this method to LibraryHost.");
        }
        super.visitMethodInsn(Opcodes.INVOKESTATIC, host, name, descriptor, false);
    }
}
