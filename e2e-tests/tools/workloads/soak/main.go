// The Go application of the soak test: soak DNS_SERVER SECRET_DIRECTORY PREFIX ENDPOINT...
//
// It writes, reads, watches, and holds leases and a lock with etcd's client, and prints the records that SoakHistory checks.
// Each line of input requests an audit. It exits when the input ends.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"log"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

const (
	interval = 200 * time.Millisecond
	deadline = 5 * time.Second
)

var (
	record  = log.New(os.Stdout, "", 0).Println
	started = time.Now()
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func now() int64 {
	return int64(time.Since(started))
}

func withDeadline() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), deadline)
}

// await prints what it waits for, so that a timeout of the test can name it.
func await(what string, done func() bool) {
	record("awaiting", what)
	for !done() {
		time.Sleep(interval)
	}
}

// A loop repeats a step forever, and counts its successes.
type loop struct {
	name      string
	successes atomic.Int64
}

func repeat(name string, pause time.Duration, step func() error) *loop {
	running := &loop{name: name}
	go func() {
		for ; ; time.Sleep(pause) {
			if err := step(); err != nil {
				record("failed", name, err)
			} else {
				running.successes.Add(1)
			}
		}
	}()
	return running
}

func (running *loop) awaitSuccess() {
	before := running.successes.Load()
	await("a successful "+running.name, func() bool { return running.successes.Load() > before })
}

// dialer resolves names as a pod does.
func dialer(dnsServer string) grpc.DialOption {
	resolver := &net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, net.JoinHostPort(dnsServer, "53"))
	}}
	return grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
		host, port, err := net.SplitHostPort(address)
		if err != nil {
			return nil, err
		}
		return (&net.Dialer{Resolver: resolver}).DialContext(ctx, "tcp", net.JoinHostPort(host+".cluster.local.", port))
	})
}

// connect uses the keepalive settings of kube-apiserver.
func connect(dnsServer, secret string, endpoints []string) *clientv3.Client {
	file := func(name string) string { return filepath.Join(secret, name) }
	config := clientv3.Config{
		Endpoints:            endpoints,
		DialKeepAliveTime:    30 * time.Second,
		DialKeepAliveTimeout: 10 * time.Second,
		DialOptions:          []grpc.DialOption{dialer(dnsServer)},
		Logger:               zap.NewNop(),
		TLS: &tls.Config{
			RootCAs:      x509.NewCertPool(),
			Certificates: []tls.Certificate{must(tls.LoadX509KeyPair(file("tls.crt"), file("tls.key")))},
		},
	}
	config.TLS.RootCAs.AppendCertsFromPEM(must(os.ReadFile(file("ca.crt"))))
	if user, err := os.ReadFile(file("username")); err == nil {
		config.Username, config.Password = string(user), string(must(os.ReadFile(file("password"))))
	}
	return must(clientv3.New(config))
}

func main() {
	if len(os.Args) < 5 {
		log.Fatal("usage: soak DNS_SERVER SECRET_DIRECTORY PREFIX ENDPOINT...")
	}
	client, prefix := connect(os.Args[1], os.Args[2], os.Args[4:]), os.Args[3]
	counters := prefix + "counters/"
	watchers := []*watcher{
		watch(context.Background(), client, "plain", counters),
		watch(clientv3.WithRequireLeader(context.Background()), client, "with-leader", counters),
	}
	registers := &registers{client: client, prefix: counters + "register-"}
	leases := &leaseHolder{client: client, prefix: prefix + "leased/"}
	first := locker{client: client, lock: prefix + "lock", counter: counters + "locked"}
	second := first
	loops := []*loop{
		repeat("write", interval, registers.write),
		repeat("read", interval, registers.read),
		repeat("renewal", leaseSeconds*time.Second/5, leases.renew),
		repeat("lock", time.Second, first.increment),
		repeat("lock", time.Second, second.increment),
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var newest int64
		await("a read of all registers", func() (done bool) {
			newest, done = registers.readAll()
			return done
		})
		for _, running := range loops {
			running.awaitSuccess()
		}
		for _, watcher := range watchers {
			watcher.awaitRevision(newest)
		}
		leases.awaitExpiry()
		record("audited")
	}
}
