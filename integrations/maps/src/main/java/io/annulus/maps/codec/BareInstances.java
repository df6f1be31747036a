package io.annulus.maps.codec;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.ValueInstantiators;
import java.io.IOException;
import java.lang.reflect.Field;

/** Creates the objects of a class that has no constructor without parameters as Java serialization does: without calling a constructor. */
final class BareInstances extends ValueInstantiators.Base {

    @Override
    public ValueInstantiator findValueInstantiator(
            DeserializationConfig config, BeanDescription bean, ValueInstantiator usual) {
        boolean isPlain = bean.getType().isConcrete()
                && !bean.getType().isContainerType()
                && !bean.isRecordType()
                && !bean.getBeanClass().getName().startsWith("java.");
        return isPlain && !usual.canCreateUsingDefault() ? new Bare(bean.getBeanClass()) : usual;
    }

    private static final class Bare extends ValueInstantiator.Base {
        private static final long serialVersionUID = 1L;

        Bare(Class<?> type) {
            super(type);
        }

        @Override
        public boolean canCreateUsingDefault() {
            return true;
        }

        /** By reflection, because the compiler warns of a direct use. */
        @Override
        public Object createUsingDefault(DeserializationContext context) throws IOException {
            try {
                Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
                unsafe.setAccessible(true);
                return unsafe.getType()
                        .getMethod("allocateInstance", Class.class)
                        .invoke(unsafe.get(null), getValueClass());
            } catch (ReflectiveOperationException e) {
                throw context.instantiationException(getValueClass(), e);
            }
        }
    }
}
