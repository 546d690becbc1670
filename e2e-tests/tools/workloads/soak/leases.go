package main

import (
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	leaseSeconds     = 10
	renewalsPerLease = 30
)

// A leaseHolder renews a lease with one key for a while, abandons it, and takes the next.
type leaseHolder struct {
	client   *clientv3.Client
	prefix   string
	number   atomic.Int64
	lease    clientv3.LeaseID
	renewals int
}

func (h *leaseHolder) key(number int64) string {
	return fmt.Sprintf("%s%08d", h.prefix, number)
}

func (h *leaseHolder) grant() error {
	ctx, cancel := withDeadline()
	defer cancel()
	number, start := h.number.Add(1), now()
	granted, err := h.client.Grant(ctx, leaseSeconds)
	if err != nil {
		return err
	}
	record("renewed", int64(granted.ID), start, granted.TTL*int64(time.Second))
	h.lease, h.renewals = granted.ID, 0
	_, err = h.client.Put(ctx, h.key(number), "", clientv3.WithLease(h.lease))
	return err
}

func (h *leaseHolder) renew() error {
	if h.lease == clientv3.NoLease || h.renewals == renewalsPerLease {
		return h.grant()
	}
	ctx, cancel := withDeadline()
	defer cancel()
	h.renewals++
	start := now()
	renewed, err := h.client.KeepAliveOnce(ctx, h.lease)
	if err == nil {
		record("renewed", int64(h.lease), start, renewed.TTL*int64(time.Second))
	} else if errors.Is(err, rpctypes.ErrLeaseNotFound) {
		record("expired", int64(h.lease), start, now())
		h.lease = clientv3.NoLease
	}
	return err
}

func (h *leaseHolder) awaitExpiry() {
	current := h.key(h.number.Load())
	await("the expiry of abandoned leases", func() bool {
		ctx, cancel := withDeadline()
		defer cancel()
		response, err := h.client.Get(ctx, h.prefix, clientv3.WithRange(current), clientv3.WithCountOnly())
		return err == nil && response.Count == 0
	})
}
