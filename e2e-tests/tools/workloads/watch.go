package main

import (
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// watch spreads watchers over keys and ten connections, and times each event from before its put. Whatever the number of watchers on a key,
// 10 000 events a second are due, from at most 200 puts. The first third is not counted.
func watch(client *clientv3.Client, watchers, keys int) figures {
	const connections, seconds = 10, 15
	var delivered sync.WaitGroup
	var took latencies
	var clients []*clientv3.Client
	for range connections {
		clients = append(clients, connect())
	}
	began := time.Now()
	parallel(connections, watchers, func(n int) {
		answers := clients[n%connections].Watch(ctx, key("/watch/", n%keys), clientv3.WithCreatedNotify())
		created := <-answers
		must(0, created.Err())
		go func() {
			for answer := range answers {
				must(0, answer.Err())
				for _, event := range answer.Events {
					if sent := must(strconv.Atoi(string(event.Kv.Value))); sent > 0 {
						took.add(time.Since(began) - time.Duration(sent))
					}
					delivered.Done()
				}
			}
		}()
	})
	perSecond := min(200, 10_000*keys/watchers)
	ticks := time.Tick(time.Second / time.Duration(perSecond))
	for n := range seconds * perSecond {
		<-ticks
		sent := 0
		if n >= seconds*perSecond/3 {
			sent = int(time.Since(began))
		}
		delivered.Add(watchers / keys)
		must(client.Put(ctx, key("/watch/", n%keys), strconv.Itoa(sent)))
	}
	delivered.Wait()
	return figures{"p99": took.quantile(0.99)}
}
