/** Imported tables, and the faults of tables and forms, as REST and pages show them. */
package io.understudy.part.view;
