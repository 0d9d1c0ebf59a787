//go:build http

// The tag keeps the large net/http out of the tests of the command line, which load the package for every call.

package lab

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

func TestLoopbackAndFiles(t *testing.T) {
	greeting, _ := os.ReadFile("testdata/greeting.txt")
	folder := t.TempDir()
	os.WriteFile(filepath.Join(folder, "copy"), greeting, 0o644)
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	defer server.Close()
	response, err := http.Get(server.URL + "/copy")
	if err != nil {
		t.Fatal(err)
	}
	if body, _ := io.ReadAll(response.Body); string(body) != "hello\n" {
		t.Fatalf("got %q", body)
	}
}
