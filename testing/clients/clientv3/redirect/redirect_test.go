package redirect_test

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/types/known/emptypb"
)

// watch opens a stream of its own. Consecutive streams go to different members.
func watch(ctx context.Context, client *clientv3.Client, key string, options ...clientv3.OpOption) clientv3.WatchChan {
	events := clientv3.NewWatcher(client).Watch(ctx, key, append(options, clientv3.WithCreatedNotify())...)
	<-events
	return events
}

// expectVersions checks that the watch delivers the versions from 1 to last, each once.
func expectVersions(t *testing.T, events clientv3.WatchChan, last int64) {
	t.Helper()
	for next := int64(1); next <= last; {
		response, open := <-events
		if !open || response.Err() != nil {
			t.Fatalf("the watch ended before version %d: %v", next, response.Err())
		}
		for _, event := range response.Events {
			if event.Kv.Version != next {
				t.Fatalf("got version %d, wanted %d", event.Kv.Version, next)
			}
			next++
		}
	}
}

func TestRequestsAndQuietWatchesLeaveAnIsolatedLeader(t *testing.T) {
	ctx, key := t.Context(), t.Name()
	leader, follower, _ := roles(t)
	client, local := connect(t, members...), connect(t, leader)
	var watches []clientv3.WatchChan
	for range members {
		progress := clientv3.WithProgressNotify()
		watches = append(watches, watch(ctx, client, key, progress), watch(clientv3.WithRequireLeader(ctx), client, key, progress))
	}
	must(local.Put(ctx, "other", ""))
	must(local.Compact(ctx, must(local.Put(ctx, "other", "")).Header.Revision))

	isolate(t, leader)
	await(follower.ready)
	for version := int64(1); version <= 30; version++ {
		must(client.Put(ctx, key, ""))
		if stored := must(client.Get(ctx, key)).Kvs[0].Version; stored != version {
			t.Fatalf("%d puts made %d versions", version, stored)
		}
	}
	// Each read is different, so that the sick member takes none for the retry of another.
	for limit := int64(1); limit <= 30; limit++ {
		must(clientv3.GetStreamToGetResponse(must(client.GetStream(ctx, key, clientv3.WithLimit(limit)))))
	}

	for _, events := range watches {
		expectVersions(t, events, 30)
	}
	must(local.Get(ctx, "other", clientv3.WithSerializable()))
}

func TestWatchersThatDidNotAskForProgressGetOnlyTheirEvents(t *testing.T) {
	ctx, quiet, written := t.Context(), t.Name()+"/quiet", t.Name()+"/written"
	leader, follower, _ := roles(t)
	client, writer := connect(t, members...), connect(t, leader)
	var watches []clientv3.WatchChan
	watchEverywhere := func(key string) {
		// A linearizable read makes each member apply the last write.
		for range members {
			must(client.Get(ctx, key))
		}
		for range members {
			watches = append(watches, watch(ctx, client, key))
		}
	}
	must(writer.Put(ctx, "other", ""))
	watchEverywhere(quiet) // These would resume below the compaction.
	must(writer.Put(ctx, "other", ""))
	must(writer.Compact(ctx, must(writer.Put(ctx, "other", "")).Header.Revision))
	watchEverywhere(quiet) // These can move.
	must(writer.Put(ctx, written, "before"))
	watchEverywhere(written) // These would resume at an event from before their creation.

	isolate(t, follower)
	for range 30 {
		must(client.Get(ctx, quiet))
	}
	must(writer.Put(ctx, quiet, "after"))
	must(writer.Put(ctx, written, "after"))
	heal()

	for _, events := range watches {
		if response := <-events; len(response.Events) != 1 || string(response.Events[0].Kv.Value) != "after" {
			t.Errorf("the next response has the events %v and the error %v", response.Events, response.Err())
		}
	}
}

func TestLoginsDoNotPinTheStreamsOfAClientWithTwoEndpoints(t *testing.T) {
	ctx, key := t.Context(), t.Name()
	leader, follower, _ := roles(t)
	client := connect(t, leader, follower)
	isolate(t, follower)

	// After a request, the next turn is the sick member's. A local read passes it on to the healthy one.
	lease := must(client.Grant(ctx, 600)).ID
	must(client.Get(ctx, key, clientv3.WithSerializable()))
	events := watch(ctx, client, key)
	must(connect(t, leader).Put(ctx, key, ""))

	expectVersions(t, events, 1)
	must(client.KeepAliveOnce(ctx, lease))
}

func TestALostQuorumEndsOnlyTheWatchesThatRequireALeader(t *testing.T) {
	ctx, key := t.Context(), t.Name()
	var patient []clientv3.WatchChan
	ends := make(chan error)
	for _, endpoints := range [][]*member{members, members[:1]} {
		client := connect(t, endpoints...)
		patient = append(patient, watch(ctx, client, key))
		demanding := watch(clientv3.WithRequireLeader(ctx), client, key)
		go func() { // The client drops the last response unless it is read at once.
			var last error
			for response := range demanding {
				last = response.Err()
			}
			ends <- last
		}()
	}
	writer := connect(t, members...)

	isolate(t, members...)
	for range patient {
		if last := <-ends; !errors.Is(last, rpctypes.ErrNoLeader) {
			t.Errorf("a watch that requires a leader ended with %v", last)
		}
	}
	// This uses up the attempts of one request, and so do the logins of the watches meanwhile.
	if _, err := writer.Put(ctx, key, ""); err == nil {
		t.Error("a put succeeded without a quorum")
	}
	heal()

	must(writer.Put(ctx, key, ""))
	for _, events := range patient {
		expectVersions(t, events, 1)
	}
}

func TestAClientBehindAServiceReconnectsWhenTheOperatorConfirmsALeader(t *testing.T) {
	ctx, key := t.Context(), t.Name()
	leader, follower, _ := roles(t)
	service := must(net.Listen("tcp", "127.0.0.1:0"))
	defer service.Close()
	go proxy(service, func(net.Conn) (string, func() bool) {
		endpoint := leader
		if follower.ready() {
			endpoint = follower
		}
		return endpoint.client, func() bool { return true }
	})
	client, operator := connect(t, &member{client: service.Addr().String()}), connect(t, follower)
	events := watch(ctx, client, key)

	began := time.Now()
	isolate(t, follower)
	must(0, operator.ActiveConnection().Invoke(ctx, "/coxswain.admin.v1.Redirect/DrainClients", &emptypb.Empty{}, &emptypb.Empty{}))
	must(client.Get(ctx, key))
	must(client.Put(ctx, key, ""))

	expectVersions(t, events, 1)
	t.Log("the client worked again after", time.Since(began))
}
