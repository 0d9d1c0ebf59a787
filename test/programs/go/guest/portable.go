package main

// These functions must print the same on a real machine.

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"time"
)

// kindOf leaves out the addresses.
func kindOf(err error) string {
	if err == nil {
		return "ok"
	}
	text := err.Error()
	return fmt.Sprint(text[strings.LastIndex(text, ":")+1:], " ", os.IsTimeout(err))
}

func report(_ any, err error) { fmt.Println(kindOf(err)) }

func useFiles() {
	fmt.Println(os.MkdirAll("a/b", 0o755), os.Mkdir("a", 0o755), os.Chdir("a"), os.Chdir("nowhere"))
	fmt.Println(os.WriteFile("b/x", []byte("héllo world"), 0o644), os.Rename("b/x", "b/y"), os.Remove("b"))
	file := must(os.OpenFile("b/y", os.O_RDWR|os.O_SYNC, 0))
	fmt.Println(syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
	file.WriteAt([]byte("W"), 7)
	file.Seek(0, io.SeekEnd)
	file.WriteString("!?")
	fmt.Println(file.Sync(), file.Close(), file.Close(), os.Truncate("b/y", 13), string(must(os.ReadFile("b/y"))))
	for _, entry := range must(os.ReadDir("b")) {
		fmt.Println(entry.Name(), entry.IsDir(), must(entry.Info()).Size())
	}
	report(os.OpenFile("b/y", os.O_CREATE|os.O_EXCL, 0o644))
	report(os.ReadFile("b"))
	report(must(os.Open("b/y")).WriteString("x"))
	report(must(os.Create("/dev/null")).WriteString("x"))
	fmt.Println(os.RemoveAll("b"))
	_, err := os.Stat("b")
	fmt.Println(err, errors.Is(err, os.ErrNotExist))
}

func useStreams() {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	address := listener.Addr().String()
	report(net.Listen("tcp", address))
	pair := func() (*net.TCPConn, *net.TCPConn) {
		return must(net.Dial("tcp", address)).(*net.TCPConn), must(listener.Accept()).(*net.TCPConn)
	}
	client, server := pair()
	fmt.Println(client.LocalAddr().String() == server.RemoteAddr().String(), client.SetNoDelay(true), client.SetKeepAlive(true))
	buffer := make([]byte, 4)
	server.SetReadDeadline(time.Now().Add(10 * time.Millisecond))
	report(server.Read(buffer))
	server.SetReadDeadline(time.Time{})
	time.AfterFunc(10*time.Millisecond, func() { client.SetDeadline(time.Unix(1, 0)) })
	report(client.Read(buffer))
	report(client.Write(buffer))
	client.SetDeadline(time.Time{})
	sent := bytes.Repeat([]byte("0123456789"), 20_000)
	go func() { io.Copy(server, server); server.CloseWrite() }()
	go func() { client.Write(sent); client.CloseWrite() }()
	fmt.Println(bytes.Equal(must(io.ReadAll(client)), sent))
	report(client.Write(buffer))

	client, server = pair()
	client.SetLinger(0)
	client.Close()
	report(server.Read(buffer))
	report(client.Read(buffer))
	time.AfterFunc(10*time.Millisecond, func() { listener.Close() })
	report(listener.Accept())
	_, err := net.Dial("tcp", address)
	fmt.Println(kindOf(err), errors.Is(err, syscall.ECONNREFUSED))
}

func useDatagrams() {
	server := must(net.ListenPacket("udp", "127.0.0.1:0"))
	client := must(net.Dial("udp", server.LocalAddr().String()))
	report(client.Write(make([]byte, 65508)))
	client.Write([]byte("too long"))
	buffer := make([]byte, 3)
	count, from, err := server.ReadFrom(buffer)
	fmt.Println(string(buffer[:count]), from.String() == client.LocalAddr().String(), err)
	server.WriteTo([]byte("ok"), from)
	fmt.Println(string(buffer[:must(client.Read(buffer))]))
	server.SetDeadline(time.Now().Add(10 * time.Millisecond))
	_, _, err = server.ReadFrom(buffer)
	fmt.Println(kindOf(err))
}
