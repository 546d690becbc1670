// These tests isolate members and check what etcd's Go client sees, with TLS and a password.
// The members reach each other only through the relays of this process.
package redirect_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

type member struct {
	pid, client, peer, relay string
	isolated                 atomic.Bool
}

var (
	members []*member
	trust   = &tls.Config{RootCAs: x509.NewCertPool()}
	web     = &http.Client{Transport: &http.Transport{TLSClientConfig: trust, DisableKeepAlives: true}}
)

func must[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}

// MEMBERS holds "PID,CLIENT,PEER,RELAY" for each member, and CA_FILE their certificate.
func TestMain(tests *testing.M) {
	trust.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("CA_FILE"))))
	for entry := range strings.FieldsSeq(os.Getenv("MEMBERS")) {
		fields := strings.Split(entry, ",")
		members = append(members, &member{pid: fields[0], client: fields[1], peer: fields[2], relay: fields[3]})
	}
	for _, target := range members {
		go proxy(must(net.Listen("tcp", target.relay)), func(from net.Conn) (string, func() bool) {
			source := dialer(from)
			return target.peer, func() bool { return !source.isolated.Load() && !target.isolated.Load() }
		})
	}
	heal()
	admin, ctx := must(clientv3.New(clientv3.Config{Endpoints: []string{members[0].client}, TLS: trust})), context.Background()
	must(admin.UserAdd(ctx, "root", "secret"))
	must(admin.UserGrantRole(ctx, "root", "root"))
	must(admin.AuthEnable(ctx))
	tests.Run()
}

// dialer returns the member that opened the connection, or a placeholder if it has closed it again.
func dialer(from net.Conn) *member {
	socket := must(exec.Command("ss", "-Htnp", "src", from.RemoteAddr().String(), "dst", from.LocalAddr().String()).Output())
	for _, m := range members {
		if strings.Contains(string(socket), "pid="+m.pid+",") {
			return m
		}
	}
	return &member{}
}

// proxy forwards each connection to the address that route returns. Bytes wait while its link is down.
func proxy(listener net.Listener, route func(net.Conn) (address string, up func() bool)) {
	for from, err := listener.Accept(); err == nil; from, err = listener.Accept() {
		go func() {
			defer from.Close()
			address, up := route(from)
			if to, err := net.Dial("tcp", address); err == nil {
				go forward(from, to, up)
				forward(to, from, up)
			}
		}()
	}
}

func forward(from, to net.Conn, up func() bool) {
	defer to.Close()
	buffer := make([]byte, 32<<10)
	for {
		size, readErr := from.Read(buffer)
		await(up)
		if _, err := to.Write(buffer[:size]); err != nil || readErr != nil {
			return
		}
	}
}

// await relies on the timeout of the test binary.
func await(condition func() bool) {
	for !condition() {
		time.Sleep(100 * time.Millisecond)
	}
}

func (m *member) ready() bool {
	response, err := web.Get(fmt.Sprintf("https://%s/readyz", m.client))
	return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
}

func isolate(t *testing.T, sick ...*member) {
	t.Cleanup(heal)
	for _, m := range sick {
		m.isolated.Store(true)
	}
	for _, m := range sick {
		await(func() bool { return !m.ready() })
	}
}

func heal() {
	for _, m := range members {
		m.isolated.Store(false)
	}
	for _, m := range members {
		await(m.ready)
	}
}

func connect(t *testing.T, to ...*member) *clientv3.Client {
	config := clientv3.Config{TLS: trust, Username: "root", Password: "secret", DialTimeout: time.Minute, Logger: zap.NewNop()}
	for _, m := range to {
		config.Endpoints = append(config.Endpoints, m.client)
	}
	client := must(clientv3.New(config))
	t.Cleanup(func() { client.Close() })
	reached := map[uint64]bool{}
	await(func() bool {
		reached[must(client.Get(t.Context(), "any")).Header.MemberId] = true
		return len(reached) == len(to)
	})
	return client
}

// roles returns the leader and the two followers.
func roles(t *testing.T) (*member, *member, *member) {
	client := connect(t, members...)
	for i := 0; ; i++ {
		if status := must(client.Status(t.Context(), members[i%3].client)); status.Leader == status.Header.MemberId {
			return members[i%3], members[(i+1)%3], members[(i+2)%3]
		}
	}
}
