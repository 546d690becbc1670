package main

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func init() {
	streamRead = func(ctx context.Context, client *clientv3.Client, key string) (*clientv3.GetResponse, error) {
		chunks, err := client.GetStream(ctx, key)
		if err != nil {
			return nil, err
		}
		return clientv3.GetStreamToGetResponse(chunks)
	}
}
