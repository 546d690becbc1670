// Counters are keys whose value is the number of their writes. A lost or repeated write makes value and version differ.

package main

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	valueBytes        = 2048 // more than one packet
	writesPerRegister = 200
)

func encode(value int64) string {
	return fmt.Sprintf("%-*d", valueBytes, value)
}

// decode returns 0 for a missing key.
func decode(found ...*mvccpb.KeyValue) int64 {
	if len(found) == 0 {
		return 0
	}
	return must(strconv.ParseInt(strings.TrimSpace(string(found[0].Value)), 10, 64))
}

// registers have one writer, which moves on to the next register after a write with an unknown outcome.
type registers struct {
	client  *clientv3.Client
	prefix  string
	current atomic.Int64
	written int64
}

func (r *registers) key(number int64) string {
	return fmt.Sprint(r.prefix, number)
}

func (r *registers) write() error {
	ctx, cancel := withDeadline()
	defer cancel()
	r.written++
	key, start := r.key(r.current.Load()), now()
	_, err := r.client.Put(ctx, key, encode(r.written))
	record("write", key, r.written, start, now(), err == nil)
	if err != nil || r.written == writesPerRegister {
		r.current.Add(1)
		r.written = 0
	}
	return err
}

func (r *registers) read() error {
	ctx, cancel := withDeadline()
	defer cancel()
	key, start := r.key(r.current.Load()), now()
	response, err := r.client.Get(ctx, key)
	if err == nil {
		record("read", key, decode(response.Kvs...), start, now())
	}
	return err
}

// readAll reads every register that was ever used, and returns the revision of the newest write.
func (r *registers) readAll() (newest int64, succeeded bool) {
	ctx, cancel := withDeadline()
	defer cancel()
	last, start := r.current.Load(), now()
	response, err := r.client.Get(ctx, r.prefix, clientv3.WithPrefix())
	if err != nil {
		return 0, false
	}
	end, values := now(), map[string]int64{}
	for _, kv := range response.Kvs {
		values[string(kv.Key)] = decode(kv)
		newest = max(newest, kv.ModRevision)
	}
	for number := range last + 1 {
		record("read", r.key(number), values[r.key(number)], start, end)
		record("stored", r.key(number), values[r.key(number)])
	}
	return newest, true
}

// A locker increments a counter under a lock. Two holders at once would write the same value.
type locker struct {
	client        *clientv3.Client
	lock, counter string
	session       *concurrency.Session
}

func (l *locker) increment() (err error) {
	if l.session == nil {
		if l.session, err = concurrency.NewSession(l.client, concurrency.WithTTL(leaseSeconds)); err != nil {
			return err
		}
	}
	if err = l.incrementInSession(); err != nil {
		_ = l.session.Close() // If the revocation fails, the lease expires.
		l.session = nil
	}
	return err
}

func (l *locker) incrementInSession() error {
	ctx, cancel := withDeadline()
	defer cancel()
	mutex := concurrency.NewMutex(l.session, l.lock)
	if err := mutex.Lock(ctx); err != nil {
		return err
	}
	before, err := l.client.Get(ctx, l.counter)
	if err != nil {
		return err
	}
	written, err := l.client.Txn(ctx).If(mutex.IsOwner()).Then(clientv3.OpPut(l.counter, encode(decode(before.Kvs...)+1))).Commit()
	if err != nil {
		return err
	}
	if !written.Succeeded {
		return errors.New("the lock was lost")
	}
	return mutex.Unlock(ctx)
}
