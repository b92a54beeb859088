package io.understudy.text;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link Phrase} of a record that JSON has always held as an English sentence. The field
 * {@code problem} keeps that text, and {@code problemMessage} beside it has the code and arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.METHOD, ElementType.FIELD})
public @interface EnglishInJson {
    /** Appended to the field's name. */
    String SUFFIX = "Message";
}
