/** Empty. Only the POM of this artifact matters, but the module path of Maven's plugins accepts nothing but jars. */
package io.annulus.slf4j;
