/**
 * Work on many devices: checks, pushes, and what undoes them. The jobs are rows in the database, so
 * that another node goes on with them when this one dies.
 */
package io.understudy.devices.job;
