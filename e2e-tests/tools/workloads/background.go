package main

import (
	"log"
	"math/rand/v2"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// putsDuring times a lone writer's puts, up to 500 a second, while `work` runs.
func putsDuring(client *clientv3.Client, work func()) figures {
	var took latencies
	began := time.Now()
	stop := every(2*time.Millisecond, func() { took.time(func() { must(client.Put(ctx, "/writer", value)) }) })
	work()
	stop()
	return figures{"p99": took.quantile(0.99), "worst": took.quantile(1), "took": time.Since(began).Seconds() * 1000}
}

// expiry lets leases, each with a key, expire within the same second, and writes until they are all gone.
func expiry(client *clientv3.Client, leases int) figures {
	end := time.Now().Add(5*time.Second + time.Duration(leases)*400*time.Microsecond)
	parallel(256, leases, func(n int) {
		lease := must(client.Grant(ctx, int64(time.Until(end).Seconds())+1))
		must(client.Put(ctx, key("/leased/", n), value, clientv3.WithLease(lease.ID)))
	})
	if time.Until(end) < 2*time.Second {
		log.Fatal("granting the leases took so long that they don't expire together")
	}
	time.Sleep(time.Until(end))
	return putsDuring(client, func() {
		for must(client.Get(ctx, "/leased/", clientv3.WithPrefix(), clientv3.WithCountOnly())).Count > 0 {
			time.Sleep(500 * time.Millisecond)
		}
	})
}

// compaction drops nine of ten revisions under a writer, until five seconds after the member has deleted them.
// Only a metric tells when that is, because Coxswain responds before it deletes.
func compaction(client *clientv3.Client, revisions int) figures {
	const finished = "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count"
	fill(client, "/history/", revisions/10, revisions, value)
	before := metric(finished)
	time.Sleep(5 * time.Second) // what filling has left to do is not compaction
	return putsDuring(client, func() {
		must(client.Compact(ctx, must(client.Get(ctx, "/writer")).Header.Revision, clientv3.WithCompactPhysical()))
		for deadline := time.Now().Add(10 * time.Minute); metric(finished) == before; time.Sleep(5 * time.Second) {
			if time.Now().After(deadline) {
				log.Fatal("the compaction has not finished after ten minutes")
			}
		}
		time.Sleep(5 * time.Second)
	})
}

// kubernetes asks what an API server with 5000 objects of 2 KiB asks, and times the writes. A second has 200 guarded updates, 50 events under a lease,
// 100 reads and two pages of 500 objects; 20 watches see it all, and each minute what is older than a minute is compacted.
func kubernetes(client *clientv3.Client, seconds int) figures {
	const objects, pods = 5000, "/registry/pods/"
	object := strings.Repeat(value, 8)
	fill(client, pods, objects, objects, object)
	for range 20 {
		go func() {
			for answer := range client.Watch(ctx, "/registry/", clientv3.WithPrefix(), clientv3.WithPrevKV()) {
				must(0, answer.Err())
			}
		}()
	}
	var took latencies
	write := func(name string, seen int64, options ...clientv3.OpOption) {
		unchanged := clientv3.Compare(clientv3.ModRevision(name), "=", seen)
		took.time(func() {
			must(client.Txn(ctx).If(unchanged).Then(clientv3.OpPut(name, object, options...)).Else(clientv3.OpGet(name)).Commit())
		})
	}
	anyPod := func() string { return key(pods, rand.N(objects)) }
	lease, events, mark := must(client.Grant(ctx, 120)).ID, 0, int64(1)
	stops := []func(){
		every(10*time.Millisecond, func() { must(client.Get(ctx, anyPod())) }),
		every(500*time.Millisecond, func() {
			must(client.Get(ctx, anyPod(), clientv3.WithRange("/registry/pods0"), clientv3.WithLimit(500)))
		}),
		every(20*time.Millisecond, func() {
			if events++; events%1000 == 0 {
				lease = must(client.Grant(ctx, 120)).ID
			}
			write(key("/registry/events/", events), 0, clientv3.WithLease(lease))
		}),
		every(time.Minute, func() { mark = must(client.Compact(ctx, mark)).Header.Revision }),
	}
	for range 10 {
		stops = append(stops, every(50*time.Millisecond, func() {
			pod := must(client.Get(ctx, anyPod(), clientv3.WithKeysOnly())).Kvs[0]
			write(string(pod.Key), pod.ModRevision)
		}))
	}
	time.Sleep(time.Duration(seconds) * time.Second)
	for _, stop := range stops {
		stop()
	}
	return figures{"p99": took.quantile(0.99), "p99.9": took.quantile(0.999)}
}
