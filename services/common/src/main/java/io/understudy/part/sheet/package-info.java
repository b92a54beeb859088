/** Spreadsheets as people save them: workbooks, and text in the encodings of East Asia. */
package io.understudy.part.sheet;
