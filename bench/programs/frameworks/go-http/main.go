// Go's HTTP server and client in one process. It prints every answer, and must print the same on a real machine.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"syscall"
	"time"
)

func listen(handler http.Handler) (*http.Server, string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	server := &http.Server{Handler: handler}
	go server.Serve(listener)
	return server, "http://" + listener.Addr().String()
}

func show(response *http.Response, err error) {
	if err != nil {
		fmt.Println("timeout", os.IsTimeout(err), "refused", errors.Is(err, syscall.ECONNREFUSED), "EOF", errors.Is(err, io.EOF))
		return
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	response.Header.Del("Date")
	fmt.Printf("%s %v %v %d %.40q %v\n", response.Status, response.Header, response.TransferEncoding, len(body), body, err)
}

func main() {
	connections, cancelled := map[string]bool{}, make(chan bool, 1)
	server, address := listen(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		switch request.URL.Path {
		case "/connections":
			connections[request.RemoteAddr] = true
			fmt.Fprint(response, len(connections))
		case "/echo":
			body, _ := io.ReadAll(request.Body)
			response.Write(body)
		case "/old":
			http.Redirect(response, request, "/echo", http.StatusTemporaryRedirect)
		case "/slow":
			<-request.Context().Done()
			cancelled <- true
		case "/torn":
			fmt.Fprint(response, "half")
			response.(http.Flusher).Flush()
			panic(http.ErrAbortHandler)
		case "/dropped":
			panic(http.ErrAbortHandler)
		default:
			http.NotFound(response, request)
		}
	}))
	for _, path := range []string{"/connections", "/connections", "/absent", "/torn", "/dropped"} {
		show(http.Get(address + path))
	}
	show(http.Head(address + "/absent"))
	show(http.Post(address+"/old", "text/plain", strings.NewReader("größe")))
	show(http.Post(address+"/echo", "text/plain", io.MultiReader(strings.NewReader(strings.Repeat("0123456789", 100_000)))))
	show((&http.Client{Timeout: 200 * time.Millisecond}).Get(address + "/slow"))
	fmt.Println(<-cancelled)
	target, _ := url.Parse(address)
	_, proxy := listen(httputil.NewSingleHostReverseProxy(target))
	show(http.Post(proxy+"/echo", "text/plain", strings.NewReader("through a proxy")))
	fmt.Println(server.Shutdown(context.Background()))
	http.DefaultClient.CloseIdleConnections()
	show(http.Get(address))
}
