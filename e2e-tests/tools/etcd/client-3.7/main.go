// The Go application of testing/bench/sick-member: application PREFIX ENDPOINT...
//
// It uses etcd's client with its default settings, as testing/bench/applications.py describes, and prints the records of
// testing/bench/client_log.py. The families of the older clients link to this file.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
)

const (
	retryPause   = 20 * time.Millisecond
	patience     = 2 * time.Minute
	leaseSeconds = 10
	valueBytes   = 2048 // more than one packet
	keys         = 32
	rareKey      = "rare"
	lastKey      = rareKey + "-last"
)

var (
	prefix    = os.Args[1]
	endpoints = os.Args[2:]
	record    = log.New(os.Stdout, "", 0).Println
	interval  = duration("INTERVAL_MILLIS", "ms")
	deadline  = duration("DEADLINE_SECONDS", "s")
	catchUp   = duration("CATCH_UP_SECONDS", "s")

	// streamRead is nil in the versions without RangeStream.
	streamRead func(context.Context, *clientv3.Client, string) (*clientv3.GetResponse, error)
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func duration(variable, unit string) time.Duration {
	return must(time.ParseDuration(os.Getenv(variable) + unit))
}

func withDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	if deadline == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, deadline)
}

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
	for end := time.Now().Add(patience); !succeeds(); time.Sleep(retryPause) {
		if time.Now().After(end) {
			log.Fatalf("waited %s for %s", patience, what)
		}
	}
}

// A connection knows the members that its round robin visits.
type connection struct {
	*clientv3.Client
	members []uint64
}

// connect returns once the client uses every endpoint.
func connect() *connection {
	config := clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()}
	if file := os.Getenv("CA_FILE"); file != "" {
		config.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		config.TLS.RootCAs.AppendCertsFromPEM(must(os.ReadFile(file)))
	}
	if password := os.Getenv("PASSWORD"); password != "" {
		config.Username, config.Password = "root", password
	}
	client := &connection{Client: must(clientv3.New(config))}
	retry("a response from every member", func() bool {
		if member := client.nextMember(); member != 0 && !slices.Contains(client.members, member) {
			client.members = append(client.members, member)
		}
		return len(client.members) == len(endpoints)
	})
	return client
}

func (client *connection) nextMember() uint64 {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	response, err := client.Get(ctx, prefix, clientv3.WithSerializable())
	if err != nil {
		return 0
	}
	return response.Header.MemberId
}

// turnTo advances the round robin, so that the streams that follow different members end up on different members. Opening
// them in a row is not enough, because a client with a password logs in before each.
func (client *connection) turnTo(member uint64) {
	retry("a member's turn", func() bool { return len(client.members) == 1 || client.nextMember() == member })
}

func put(ctx context.Context, client *connection, key string) bool {
	ctx, cancel := withDeadline(ctx)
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

func unaryRead(ctx context.Context, client *clientv3.Client, key string) (*clientv3.GetResponse, error) {
	return client.Get(ctx, key)
}

func get(ctx context.Context, client *connection, kind, key string) {
	ctx, cancel := withDeadline(ctx)
	defer cancel()
	read := unaryRead
	if kind == "stream" {
		read = streamRead
	}
	start := now()
	response, err := read(ctx, client.Client, key)
	if err != nil {
		record(kind, start, now(), key, "failed", err)
		return
	}
	var found *mvccpb.KeyValue
	if len(response.Kvs) > 0 {
		found = response.Kvs[0]
	}
	record(kind, start, now(), key, response.Header.Revision, state(key, found))
}

// A watcher is one way to watch. A quiet one sees only the rare keys.
type watcher struct {
	name                                  string
	quiet, withLeader, prevKV, progresses bool
}

var watchers = []watcher{
	{name: "plain"},
	{name: "with-leader", withLeader: true},
	{name: "prev-kv", prevKV: true},
	{name: "progress", quiet: true, progresses: true},
	{name: "quiet", quiet: true},
}

// open opens a stream for each member. Each runs until it delivers the last key.
func (kind watcher) open(client *connection, running *sync.WaitGroup) {
	ctx, watched := context.Background(), prefix
	options := []clientv3.OpOption{clientv3.WithPrefix(), clientv3.WithCreatedNotify()}
	if kind.quiet {
		watched += rareKey
	}
	if kind.withLeader {
		ctx = clientv3.WithRequireLeader(ctx)
	}
	if kind.prevKV {
		options = append(options, clientv3.WithPrevKV())
	}
	if kind.progresses {
		options = append(options, clientv3.WithProgressNotify())
	}
	for number, member := range client.members {
		name := fmt.Sprint(prefix, kind.name, number)
		var responses clientv3.WatchChan
		var created clientv3.WatchResponse
		retry("the watch "+name, func() bool { // A member of etcd can reject a token that it has not applied yet.
			client.turnTo(member)
			responses = clientv3.NewWatcher(client.Client).Watch(ctx, watched, options...)
			created = <-responses
			return created.Created && created.Err() == nil
		})
		record("watch", name, watched, created.Header.Revision)
		running.Go(func() { kind.follow(name, responses) })
	}
}

func (kind watcher) follow(name string, responses clientv3.WatchChan) {
	var failure error
	for response := range responses {
		if failure = response.Err(); failure == nil && len(response.Events) == 0 && !kind.progresses {
			record("flaw", name, "empty-response")
		}
		for _, event := range response.Events {
			record("event", name, now(), state(string(event.Kv.Key), event.Kv))
			if kind.prevKV && event.Kv.Version > 1 && event.PrevKv == nil {
				record("flaw", name, "no-prev-kv")
			}
			if string(event.Kv.Key) == prefix+lastKey {
				return
			}
		}
	}
	record("ended", name, failure)
}

// holdLeases opens a keep-alive stream for each member.
func holdLeases(client *connection) {
	for _, member := range client.members {
		var lease clientv3.LeaseID
		retry("a lease", func() bool {
			granted, err := client.Grant(context.Background(), leaseSeconds)
			if err == nil {
				lease = granted.ID
			}
			return err == nil
		})
		client.turnTo(member)
		renewals := must(clientv3.NewLease(client.Client).KeepAlive(context.Background(), lease))
		<-renewals
		go func() {
			for range renewals {
			}
			record("lost", lease)
		}()
	}
}

func main() {
	streams, writer, reader := connect(), connect(), connect()
	var streamReader *connection
	if streamRead != nil {
		streamReader = connect()
	}
	var requests, watches sync.WaitGroup
	for _, kind := range watchers {
		kind.open(streams, &watches)
	}
	holdLeases(streams)

	waiting, giveUp := context.WithCancel(context.Background())
	defer giveUp()
	input, endInput := context.WithCancel(context.Background())
	go func() {
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			requests.Go(func() {
				for input.Err() == nil && !put(waiting, writer, prefix+rareKey) {
					time.Sleep(interval)
				}
			})
		}
		endInput()
	}()
	ticks := time.NewTicker(interval)
	for round := 0; input.Err() == nil; round++ {
		requests.Go(func() { put(waiting, writer, fmt.Sprint(prefix, (round+1)%keys)) })
		requests.Go(func() { get(waiting, reader, "get", fmt.Sprint(prefix, round%keys)) })
		if streamReader != nil {
			requests.Go(func() { get(waiting, streamReader, "stream", fmt.Sprint(prefix, round%keys)) })
		}
		<-ticks.C
	}
	time.AfterFunc(catchUp, giveUp)
	requests.Wait()
	retry("the last put", func() bool {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		time.AfterFunc(catchUp, cancel)
		return put(ctx, writer, prefix+lastKey)
	})
	time.AfterFunc(catchUp, func() { os.Exit(0) }) // A watch that is still behind has a gap.
	watches.Wait()
}
