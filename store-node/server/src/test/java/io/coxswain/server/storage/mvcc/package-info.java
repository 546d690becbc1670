/// Tests of the MVCC store. Start reading at `MvccStoreLifeTest`, then `MvccHistoryTest`.
@NullMarked
package io.coxswain.server.storage.mvcc;

import org.jspecify.annotations.NullMarked;
