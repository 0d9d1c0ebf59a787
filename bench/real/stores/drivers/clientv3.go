// etcd's Go client with its defaults. The arguments are its endpoints.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"go.etcd.io/etcd/clientv3"
)

func main() {
	client, err := clientv3.New(clientv3.Config{Endpoints: os.Args[1:]})
	if err != nil {
		log.Fatal(err)
	}
	serve(func(ctx context.Context, id int) error {
		_, err := client.Put(ctx, fmt.Sprint("w", id), "")
		return err
	})
}
