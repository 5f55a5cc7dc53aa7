/** A faulty plug-in for the kit's own tests. It stands outside the packages of the SPI, so that it is loaded anew as a stranger's is. */
@NullMarked
package dev.agora.seeded;

import org.jspecify.annotations.NullMarked;
