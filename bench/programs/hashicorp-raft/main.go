// A key-value store with an HTTP interface, around hashicorp/raft with its own TCP transport and file snapshots.
package main

import (
	"encoding/json"
	"flag"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

var (
	peers = flag.String("peers", "", "the host names of all nodes, separated by commas")
	bug   = flag.String("bug", "none", "stale-read, long-lease or missing-sync; see adapter.mjs")
)

// command writes the value, or reads if that is empty.
type command struct{ Key, Value string }

type store struct {
	lock   sync.Mutex
	values map[string]string
}

func (s *store) perform(c command) string {
	s.lock.Lock()
	defer s.lock.Unlock()
	if c.Value != "" {
		s.values[c.Key] = c.Value
	}
	return s.values[c.Key]
}

func (s *store) Apply(entry *raft.Log) any {
	var c command
	check(json.Unmarshal(entry.Data, &c))
	return s.perform(c)
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	data, err := json.Marshal(s.values)
	return snapshot(data), err
}

func (s *store) Restore(from io.ReadCloser) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.values = map[string]string{}
	return json.NewDecoder(from).Decode(&s.values)
}

type snapshot []byte

func (snapshot) Release() {}

func (data snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(data); err != nil {
		return err
	}
	return sink.Close()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func startRaft(state *store) *raft.Raft {
	name, err := os.Hostname()
	check(err)
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(name), "INFO"
	config.HeartbeatTimeout, config.ElectionTimeout = 500*time.Millisecond, 500*time.Millisecond
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 2*time.Second, 8, 4
	address, err := net.ResolveTCPAddr("tcp", name+":7000")
	check(err)
	transport, err := raft.NewTCPTransport(":7000", address, 3, 2*time.Second, os.Stderr)
	check(err)
	snapshots, err := raft.NewFileSnapshotStore("/data", 2, os.Stderr)
	check(err)
	// The library does not sync the directory above its own.
	folder, err := os.Open("/data")
	check(err)
	check(folder.Sync())
	logs, err := openJournal("/data/journal")
	check(err)
	hasState, err := raft.HasExistingState(logs, logs, snapshots)
	check(err)
	if !hasState {
		var members raft.Configuration
		for _, peer := range strings.Split(*peers, ",") {
			members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(peer), Address: raft.ServerAddress(peer + ":7000")})
		}
		check(logs.atomically(func() error { return raft.BootstrapCluster(config, logs, logs, snapshots, transport, members) }))
	}
	node, err := raft.NewRaft(config, state, logs, logs, snapshots, transport)
	check(err)
	return node
}

func main() {
	flag.Parse()
	state := &store{values: map[string]string{}}
	node := startRaft(state)
	var lastCommit atomic.Int64
	check(http.ListenAndServe(":8080", http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		value, err := io.ReadAll(request.Body)
		c := command{request.URL.Path, string(value)}
		hasLease := time.Since(time.UnixMilli(lastCommit.Load())) < 3*time.Second
		if request.Method == "GET" && (*bug == "stale-read" && node.State() == raft.Leader || *bug == "long-lease" && hasLease) {
			io.WriteString(response, state.perform(c))
			return
		}
		if err != nil || node.State() != raft.Leader {
			response.WriteHeader(http.StatusMisdirectedRequest)
			return
		}
		data, _ := json.Marshal(c)
		applied := node.Apply(data, time.Second)
		if err := applied.Error(); err != nil {
			http.Error(response, err.Error(), http.StatusServiceUnavailable)
			return
		}
		lastCommit.Store(time.Now().UnixMilli())
		io.WriteString(response, applied.Response().(string))
	})))
}
