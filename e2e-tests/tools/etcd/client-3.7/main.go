// The Go application of testing/bench/sick-member: application PREFIX ENDPOINT...
//
// It uses etcd's client with its default settings until its standard input ends, and prints the records that
// testing/bench/client_log.py describes. The families client-3.5 and client-3.6 link to this file.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
)

const (
	interval     = 200 * time.Millisecond
	deadline     = 3 * time.Second
	patience     = 2 * time.Minute
	leaseSeconds = 10
	valueBytes   = 2048 // more than one packet
	keys         = 32
	lastKey      = "last"
)

var (
	prefix    = os.Args[1]
	endpoints = os.Args[2:]
	record    = log.New(os.Stdout, "", 0).Println
)

// now reads the clock that all processes of the benchmark share.
func now() int64 {
	var at unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &at); err != nil {
		log.Fatal(err)
	}
	return at.Nano()
}

func state(key string, kv *mvccpb.KeyValue) string {
	if kv == nil {
		return key + ",,0,0,0"
	}
	return fmt.Sprintf("%s,%s,%d,%d,%d", key, strings.TrimSpace(string(kv.Value)), kv.CreateRevision, kv.ModRevision, kv.Version)
}

func retry(what string, succeeds func() bool) {
	for end := time.Now().Add(patience); !succeeds(); time.Sleep(interval / 10) {
		if time.Now().After(end) {
			log.Fatalf("waited %s for %s", patience, what)
		}
	}
}

// connect returns once the client uses every member, so that its next streams are spread over all of them.
func connect() *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	if err != nil {
		log.Fatal(err)
	}
	members := map[uint64]bool{}
	retry("a response from every member", func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), deadline)
		defer cancel()
		if response, err := client.Get(ctx, prefix); err == nil {
			members[response.Header.MemberId] = true
		}
		return len(members) == len(endpoints)
	})
	return client
}

func put(client *clientv3.Client, key string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), deadline)
	defer cancel()
	start := now()
	response, err := client.Put(ctx, key, fmt.Sprintf("%-*d", valueBytes, start), clientv3.WithPrevKV())
	if err != nil {
		record("put", start, now(), key, "failed", err)
		return false
	}
	record("put", start, now(), key, response.Header.Revision, state(key, response.PrevKv))
	return true
}

func get(client *clientv3.Client, key string) {
	ctx, cancel := context.WithTimeout(context.Background(), deadline)
	defer cancel()
	start := now()
	response, err := client.Get(ctx, key)
	if err != nil {
		record("get", start, now(), key, "failed", err)
		return
	}
	var found *mvccpb.KeyValue
	if len(response.Kvs) > 0 {
		found = response.Kvs[0]
	}
	record("get", start, now(), key, response.Header.Revision, state(key, found))
}

// watch opens a stream for each member. Each runs until it delivers the last key.
func watch(ctx context.Context, client *clientv3.Client, kind, watched string, running *sync.WaitGroup) {
	for number := range endpoints {
		name := fmt.Sprint(prefix, kind, number)
		responses := clientv3.NewWatcher(client).Watch(ctx, watched, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
		last := <-responses
		if !last.Created {
			record("ended", name, last.Err())
			continue
		}
		record("watch", name, watched, last.Header.Revision)
		running.Go(func() {
			for last = range responses {
				for _, event := range last.Events {
					record("event", name, now(), state(string(event.Kv.Key), event.Kv))
					if string(event.Kv.Key) == prefix+lastKey {
						return
					}
				}
			}
			record("ended", name, last.Err())
		})
	}
}

// holdLeases opens a keep-alive stream for each member.
func holdLeases(client *clientv3.Client) {
	var leases []clientv3.LeaseID
	retry("the leases", func() bool {
		if granted, err := client.Grant(context.Background(), leaseSeconds); err == nil {
			leases = append(leases, granted.ID)
		}
		return len(leases) == len(endpoints)
	})
	for _, lease := range leases {
		renewals, err := clientv3.NewLease(client).KeepAlive(context.Background(), lease)
		if err != nil {
			log.Fatal(err)
		}
		go func() {
			for range renewals {
			}
			record("lost", lease)
		}()
	}
}

func main() {
	writer, reader, streams := connect(), connect(), connect()
	var requests, watches sync.WaitGroup
	watching, stopWatching := context.WithCancel(context.Background())
	defer stopWatching()
	watch(watching, streams, "plain", prefix, &watches)
	watch(clientv3.WithRequireLeader(watching), streams, "with-leader", prefix, &watches)
	watch(watching, streams, "quiet", prefix+lastKey, &watches)
	holdLeases(streams)

	input, endInput := context.WithCancel(context.Background())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		endInput()
	}()
	ticks := time.NewTicker(interval)
	for round := 0; input.Err() == nil; round++ {
		requests.Go(func() { put(writer, fmt.Sprint(prefix, (round+1)%keys)) })
		requests.Go(func() { get(reader, fmt.Sprint(prefix, round%keys)) })
		<-ticks.C
	}
	requests.Wait()
	retry("the last put", func() bool { return put(writer, prefix+lastKey) })
	time.AfterFunc(patience, stopWatching)
	watches.Wait()
}
