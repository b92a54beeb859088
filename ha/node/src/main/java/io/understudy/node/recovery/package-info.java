/**
 * The loops around the recovery core, one per instance: facts in, decide, effects out. One thread
 * decides for all instances; nothing that it does blocks.
 */
package io.understudy.node.recovery;
