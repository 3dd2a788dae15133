package dev.earshot.specs.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package of the API. A release that breaks it gives the upgrade step in the changelog.
 *
 * <p>The mark covers the package's public types, except those marked {@link Internal}, with their public and protected
 * members. It does not cover subpackages.
 */
@Documented
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.PACKAGE)
public @interface Api {}
