// The connection pool of pgx with its defaults. The argument is its connection string.
package main

import (
	"context"
	"log"
	"os"

	"github.com/jackc/pgx/v4/pgxpool"
)

func main() {
	pool, err := pgxpool.Connect(context.Background(), os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	serve(func(ctx context.Context, id int) error {
		_, err := pool.Exec(ctx, "INSERT INTO writes VALUES ($1)", id)
		return err
	})
}
