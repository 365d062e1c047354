// Command client translates the lin-kv workload to the HTTP API of one server.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"syscall"

	"molly/sim/client"
)

func main() {
	client.Serve(func(r client.Request) (client.Reply, error) {
		value := r.Value
		if r.Type == "cas" {
			value = r.To
		}
		url := fmt.Sprintf("http://%s/%s?key=%s&value=%s&from=%s",
			os.Args[1], r.Type, string(r.Key), string(value), string(r.From))
		response, err := http.Post(url, "", nil)
		if errors.Is(err, syscall.ECONNREFUSED) {
			return nil, client.ErrFailed
		} else if err != nil {
			return nil, err
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		switch response.StatusCode {
		case http.StatusOK:
			return client.Reply{"value": json.RawMessage(body)}, err
		case http.StatusNotFound:
			return nil, client.ErrNotFound
		case http.StatusConflict, http.StatusServiceUnavailable:
			return nil, client.ErrFailed
		}
		return nil, errors.New(string(body))
	})
}
