package main

import (
	"io"
	"log"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

// keepAlive renews one lease again and again over a stream to each member in turn; the first half is not counted.
func keepAlive(client *clientv3.Client, count int) figures {
	request := &pb.LeaseKeepAliveRequest{ID: int64(must(client.Grant(ctx, 60)).ID)}
	var streams []pb.Lease_LeaseKeepAliveClient
	for _, endpoint := range endpoints {
		streams = append(streams, must(pb.NewLeaseClient(must(client.Dial(endpoint))).LeaseKeepAlive(ctx)))
	}
	var took latencies
	for n := range 2 * count {
		if n == count {
			took.millis = nil
		}
		took.time(func() {
			stream := streams[n%len(streams)]
			must(0, stream.Send(request))
			if must(stream.Recv()).TTL == 0 {
				log.Fatal("the lease has expired")
			}
		})
	}
	return figures{"p50": took.quantile(0.5), "p99": took.quantile(0.99)}
}

// ranges reads all keys, by four clients, as one answer and as a stream; each once before it counts.
func ranges(client *clientv3.Client, keys int) figures {
	fill(client, "/range/", keys, keys, value)
	kv := pb.NewKVClient(client.ActiveConnection())
	request := &pb.RangeRequest{Key: []byte("/range/"), RangeEnd: []byte("/range0")}
	anySize := grpc.MaxCallRecvMsgSize(1 << 30)
	reads := map[string]func() int{
		"whole": func() int { return len(must(kv.Range(ctx, request, anySize)).Kvs) },
		"stream": func() (found int) {
			stream := must(kv.RangeStream(ctx, request, anySize))
			for chunk, err := stream.Recv(); err != io.EOF; chunk, err = stream.Recv() {
				found += len(must(chunk, err).RangeResponse.Kvs)
			}
			return found
		},
	}
	rates := figures{}
	for name, read := range reads {
		for range 2 {
			rates[name] = parallel(4, 100, func(int) {
				if found := read(); found != keys {
					log.Fatalf("%d keys of %d were read", found, keys)
				}
			})
		}
	}
	return rates
}

// txnMixed has 128 clients send transactions that either read a page of 100 keys or write one, in the ratios reads:writes.
func txnMixed(client *clientv3.Client, total int) figures {
	const keys = 10_000
	fill(client, "/txn/", keys, keys, value)
	mix := func(readsOfNine int) float64 {
		return parallel(128, total, func(n int) {
			operation := clientv3.OpPut(key("/txn/", n*7919%keys), value)
			if n%9 < readsOfNine {
				operation = clientv3.OpGet(key("/txn/", n*7919%keys), clientv3.WithRange("/txn0"), clientv3.WithLimit(100))
			}
			must(client.Txn(ctx).Then(operation).Commit())
		})
	}
	mix(4) // not counted
	return figures{"1:8": mix(1), "8:1": mix(8)}
}
