// How long hashicorp/memberlist takes for each datagram that has waited while it was blocked: see ../README.md.
//
// 128 members on the loopback interface, of which some are blocked as in Lifeguard's experiments. They are released one after
// the other, so that each has a core to itself.
package main

import (
	"fmt"
	"io"
	"log"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	members = 128
	blocked = 16
	// Of an agent of Consul.
	tagBytes = 115
	// After a longer gap nothing was waiting any more.
	longestGap = 4 * time.Millisecond
)

var anomalies = []time.Duration{2048, 2048, 2048, 2048, 8192, 8192, 8192, 16384, 16384}

// A member's transport, which waits at the gate before it sends a datagram and after it has received one.
type member struct {
	*memberlist.NetTransport
	gate    sync.RWMutex
	packets chan *memberlist.Packet
	// When it took them up.
	taken chan time.Time
}

func (m *member) pass() {
	m.gate.RLock()
	m.gate.RUnlock()
}

func (m *member) WriteToAddress(packet []byte, to memberlist.Address) (time.Time, error) {
	m.pass()
	return m.NetTransport.WriteToAddress(packet, to)
}

func (m *member) PacketCh() <-chan *memberlist.Packet { return m.packets }

func (m *member) forward() {
	for packet := range m.NetTransport.PacketCh() {
		m.pass()
		m.packets <- packet
		select {
		case m.taken <- time.Now():
		default:
		}
	}
}

// How many datagrams had waited, and how long they took.
func (m *member) release() (count int, took time.Duration) {
	for len(m.taken) > 0 {
		<-m.taken
	}
	released := time.Now()
	m.gate.Unlock()
	time.Sleep(100 * time.Millisecond)
	for ; len(m.taken) > 0; count++ {
		since := (<-m.taken).Sub(released)
		if since-took > longestGap {
			break
		}
		took = since
	}
	return count, took
}

type tags struct{}

func (tags) NodeMeta(int) []byte             { return make([]byte, tagBytes) }
func (tags) NotifyMsg([]byte)                {}
func (tags) GetBroadcasts(int, int) [][]byte { return nil }
func (tags) LocalState(bool) []byte          { return nil }
func (tags) MergeRemoteState([]byte, bool)   {}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Without LHA-Probe and LHA-Suspicion.
func start(name string) (*member, *memberlist.Memberlist) {
	quiet := log.New(io.Discard, "", 0)
	transport := must(memberlist.NewNetTransport(&memberlist.NetTransportConfig{BindAddrs: []string{"127.0.0.1"}, Logger: quiet}))
	m := &member{NetTransport: transport, packets: make(chan *memberlist.Packet), taken: make(chan time.Time, 4096)}
	go m.forward()
	config := memberlist.DefaultLANConfig()
	config.Name, config.Transport, config.Logger, config.Delegate = name, m, quiet, tags{}
	config.BindAddr, config.BindPort = "127.0.0.1", transport.GetAutoBindPort()
	config.SuspicionMult, config.SuspicionMaxTimeoutMult, config.AwarenessMaxMultiplier = 5, 1, 1
	// They would pass the gate by.
	config.DisableTcpPings = true
	return m, must(memberlist.Create(config))
}

func main() {
	group, lists := make([]*member, members), make([]*memberlist.Memberlist, members)
	for i := range group {
		group[i], lists[i] = start(fmt.Sprint("node-", i))
	}
	// The second time, each hears of everybody.
	for range 2 {
		for _, list := range lists[1:] {
			must(list.Join([]string{lists[0].LocalNode().Address()}))
		}
	}
	time.Sleep(15 * time.Second)

	count, took := 0, time.Duration(0)
	for _, anomaly := range anomalies {
		for _, m := range group[:blocked] {
			m.gate.Lock()
		}
		time.Sleep(anomaly * time.Millisecond)
		for _, m := range group[:blocked] {
			waited, within := m.release()
			count, took = count+waited, took+within
		}
	}
	fmt.Printf("%d datagrams, %d µs each\n", count, took.Microseconds()/int64(count))
}
