/** Makes running sessions follow the current rules, by Disconnect and CoA requests. */
package io.understudy.aaa.enforcement;
