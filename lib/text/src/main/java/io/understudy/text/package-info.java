/** Messages as codes with arguments, their texts in five languages, and safe quoting of text. */
package io.understudy.text;
