/** What products and the licence server say to one another; openapi.yaml describes the same. */
package io.understudy.licences.wire;
