@NullMarked
package io.coxswain.server.frontend.admin;

import org.jspecify.annotations.NullMarked;
