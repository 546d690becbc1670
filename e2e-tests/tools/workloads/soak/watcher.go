package main

import (
	"context"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// A watcher follows a prefix as an informer does. It resumes a watch that ends, and lists again after a compaction.
type watcher struct {
	client       *clientv3.Client
	name, prefix string
	revision     atomic.Int64
}

func watch(ctx context.Context, client *clientv3.Client, name, prefix string) *watcher {
	w := &watcher{client: client, name: name, prefix: prefix}
	w.list()
	go func() {
		for ; ; time.Sleep(interval) {
			w.follow(ctx)
		}
	}()
	return w
}

func (w *watcher) list() {
	for ; ; time.Sleep(interval) {
		ctx, cancel := withDeadline()
		response, err := w.client.Get(ctx, w.prefix, clientv3.WithPrefix())
		cancel()
		if err == nil {
			for _, kv := range response.Kvs {
				record("listed", w.name, string(kv.Key), kv.Version)
			}
			w.revision.Store(response.Header.Revision)
			return
		}
		record("failed", "list", err)
	}
}

func (w *watcher) follow(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for response := range w.client.Watch(ctx, w.prefix, clientv3.WithPrefix(), clientv3.WithRev(w.revision.Load()+1)) {
		for _, event := range response.Events {
			record("event", w.name, string(event.Kv.Key), decode(event.Kv), event.Kv.Version, event.Kv.ModRevision)
			w.revision.Store(event.Kv.ModRevision)
		}
		if err := response.Err(); err != nil {
			record("failed", "watch", err)
		}
		if response.CompactRevision != 0 {
			w.list()
			return
		}
	}
}

func (w *watcher) awaitRevision(revision int64) {
	await("the events of the watch "+w.name, func() bool { return w.revision.Load() >= revision })
}
