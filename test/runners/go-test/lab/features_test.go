package lab

import (
	"crypto/sha256"
	"fmt"
	"log"
	"math/rand"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

var garbage []byte

// TestMain prints what looks like the name of a test, and does not end its last line.
func TestMain(m *testing.M) {
	if os.Getenv("BANNER") != "" {
		fmt.Print("Testing\nstarting... ")
	}
	os.Exit(m.Run())
}

// TestSchedule prints a hash of all that depends on the schedule. With NOISY=1 it also logs, and causes garbage collections.
// With NOISY=clock it logs time.Now as well, which delays the next reading by a nanosecond, and must keep the order.
func TestSchedule(t *testing.T) {
	file, _ := os.Create(filepath.Join(t.TempDir(), "log"))
	var mu sync.Mutex
	start := time.Now()
	order := sha256.New()
	hash, turns := sha256.New(), map[int]int{0: 0, 1: 0, 2: 0}
	work := func(id int) func() {
		return func() {
			for i := 0; i < 50; i++ {
				mu.Lock()
				if os.Getenv("NOISY") != "" {
					garbage = make([]byte, 1<<18)
					log.Printf("%v at %v", turns, time.Since(start))
					if os.Getenv("NOISY") == "clock" {
						log.Print(time.Now())
					}
					t.Log(map[string]int{"id": id})
					fmt.Println(id)
					fmt.Fprintln(file, id)
				}
				turns[i%5]++
				for first := range turns {
					fmt.Fprint(hash, id, first, time.Now().UnixNano())
					fmt.Fprint(order, id, first)
					compute(300 * i)
					break
				}
				mu.Unlock()
				select {
				case <-time.After(time.Duration(rand.Intn(3)) * time.Millisecond):
				case <-time.After(time.Millisecond):
				}
			}
		}
	}
	together(work(1), work(2), work(3), work(4))
	fmt.Printf("schedule %x order %x\n", hash.Sum(nil), order.Sum(nil))
}

func TestDraws(t *testing.T) { fmt.Println("drawn", rand.Int63()) }

func TestAcceptsForever(t *testing.T) {
	listener, _ := net.Listen("tcp", "127.0.0.1:0")
	listener.Accept()
}

func TestSpins(t *testing.T) {
	for n := 0; n >= 0; n = n % 7 {
	}
}

func TestSubprocess(t *testing.T) { exec.Command("true").Run() }

func TestUnixSocket(t *testing.T) { net.Listen("unix", "/tmp/socket") }

func TestLong(t *testing.T) {
	if testing.Short() {
		t.Skip()
	}
	time.Sleep(5 * time.Minute)
}

func TestCases(t *testing.T) {
	t.Run("good", func(t *testing.T) { t.Parallel() })
	t.Run("bad", func(t *testing.T) { t.Error("wrong") })
}

func TestQuotesFailure(t *testing.T) { fmt.Println("--- FAIL: TestQuotesFailure (0.00s)") }

// Checks for leaked goroutines compare their number or their stacks. The third one is the worker of leaks_test.go.
func TestCountsGoroutines(t *testing.T) {
	count := func() [2]int {
		stacks := make([]byte, 1<<16)
		return [2]int{runtime.NumGoroutine(), strings.Count(string(stacks[:runtime.Stack(stacks, true)]), "]:\n")}
	}
	first := count()
	go time.Sleep(time.Second)
	second := count()
	time.Sleep(2 * time.Second)
	fmt.Println("goroutines", first, second, count())
}
