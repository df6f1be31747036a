package io.annulus.support.loop;

/** An enum of states that knows its legal transitions. Its owner changes state only with {@code state = state.to(next)}. */
public interface MachineState<S extends Enum<S>> {

    boolean mayBecome(S next);

    /** Returns the next state, or throws {@link IllegalStateException} if it cannot follow this one. */
    default S to(S next) {
        if (!mayBecome(next)) {
            throw new IllegalStateException(
                    next.getDeclaringClass().getName() + " cannot change from " + this + " to " + next + ".");
        }
        return next;
    }
}
