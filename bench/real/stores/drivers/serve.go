// The loop of a Go driver. ../driver.ts describes the lines that it reads and prints.
package main

import (
	"context"
	"fmt"
	"time"
)

// serve makes one concurrent call for each line of standard input, until the input ends.
func serve(write func(ctx context.Context, id int) error) {
	for {
		var id, timeoutMs int
		if _, err := fmt.Scanln(&id, &timeoutMs); err != nil {
			return
		}
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Duration(timeoutMs)*time.Millisecond)
			defer cancel()
			fmt.Println(id, write(ctx, id) == nil)
		}()
	}
}
