package io.annulus.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Selects the keyspace and the node for a parameter of type {@link io.annulus.api.Keyspace}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface InKeyspace {

    /** The keyspace's name; may be empty if there is only one. */
    String value() default "";

    /** The number of the node that coordinates the operations, from 1. */
    int node() default 1;
}
