// Command client makes one request about the spec s.ded, and prints the answer.
//
//	client go|lsp|mcp|playground REQUEST [TUPLE]
//	client watch comment N
//	client debug back N
//
// It waits for a server to exit, so that the server's CPU time counts as its own.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/front/playground/engine"
)

const file = "s.ded"

type request struct{ name, argument, source string }

var interfaces = map[string]func(context.Context, request) (string, error){
	"go": viaLibrary, "lsp": viaLSP, "mcp": viaMCP, "playground": viaPlayground,
	"watch": viaWatch, "debug": viaDebugger,
}

func main() {
	if len(os.Args) < 3 || interfaces[os.Args[1]] == nil {
		log.Fatal("usage: client go|lsp|mcp|playground|watch|debug REQUEST [ARGUMENT]")
	}
	source, err := os.ReadFile(file)
	if err != nil {
		log.Fatal(err)
	}
	answer, err := interfaces[os.Args[1]](context.Background(), request{os.Args[2], strings.Join(os.Args[3:], " "), string(source)})
	if err != nil {
		log.Print(err)
		os.Exit(2) // the benchmark takes 1 for a violation
	}
	fmt.Println(answer)
}

func viaMCP(ctx context.Context, r request) (string, error) {
	client := mcp.NewClient(&mcp.Implementation{Name: "growth", Version: "1"}, nil)
	session, err := client.Connect(ctx, &mcp.CommandTransport{Command: exec.Command("molly", "mcp")}, nil)
	if err != nil {
		return "", err
	}
	defer session.Close()
	result, err := session.CallTool(ctx, &mcp.CallToolParams{Name: r.name, Arguments: map[string]any{"program": r.source}})
	if err != nil {
		return "", err
	}
	answer, err := json.Marshal(result)
	if result.IsError {
		err = fmt.Errorf("the tool failed: %s", answer)
	}
	return string(answer), err
}

// viaPlayground runs the page's engine natively. Its time excludes the browser.
func viaPlayground(ctx context.Context, r request) (string, error) {
	params, err := json.Marshal(engine.Project{Main: file, Files: map[string]string{file: r.source}})
	if err != nil {
		return "", err
	}
	return string(new(engine.Engine).Call(ctx, r.name, params, func(engine.Progress) {})), nil
}
