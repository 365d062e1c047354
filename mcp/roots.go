package mcp

//lint:file-ignore SA1019 Roots are deprecated since protocol version 2026-07-28, but clients still declare them.

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/base/fileuri"
)

const (
	// rootsKey names the request for roots, and its response, in a tool call.
	rootsKey = "roots"
	// roundTripVersion is the first protocol version in which a server sends no requests. It returns
	// them as a result, and the client repeats the call with the responses.
	roundTripVersion = "2026-07-28"
	// rootsTimeout ends the wait for a client that does not answer, or has closed its stream.
	rootsTimeout = 10 * time.Second
)

func declaresRoots(call *sdk.CallToolRequest) bool {
	client := call.ClientCapabilities()
	return client != nil && client.RootsV2 != nil
}

// requestRoots returns the result that makes the client repeat a call with its roots, or nil if the
// call can proceed.
func requestRoots(call *sdk.CallToolRequest) *sdk.CallToolResult {
	handshake := call.Session.InitializeParams()
	acceptsRequests := handshake != nil && handshake.ProtocolVersion < roundTripVersion
	if !declaresRoots(call) || acceptsRequests || call.Params.InputResponses[rootsKey] != nil {
		return nil
	}
	return &sdk.CallToolResult{InputRequests: sdk.InputRequestMap{rootsKey: &sdk.ListRootsParams{}}}
}

// listRoots returns the client's roots. Each call asks again, so a removed root is never used.
func listRoots(ctx context.Context, call *sdk.CallToolRequest) ([]*sdk.Root, error) {
	if given, ok := call.Params.InputResponses[rootsKey].(*sdk.ListRootsResult); ok {
		return given.Roots, nil
	}
	if !declaresRoots(call) {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, rootsTimeout)
	defer cancel()
	listed, err := call.Session.ListRoots(ctx, nil)
	if refusal, ok := errors.AsType[*jsonrpc.Error](err); ok && refusal.Code == jsonrpc.CodeMethodNotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return listed.Roots, nil
}

// boundaryOf returns the client's roots or, if it has none, the working directory. Roots replace
// that directory, because some clients start their servers in the user's home.
func boundaryOf(ctx context.Context, call *sdk.CallToolRequest) boundary {
	roots, err := listRoots(ctx, call)
	if err != nil {
		return boundary{refusal: fmt.Sprintf("the client did not list its roots (%v); "+passText, err)}
	}
	if len(roots) == 0 {
		return workingBoundary()
	}
	var paths []string
	for _, root := range roots {
		if root == nil {
			continue
		}
		if path, ok := fileuri.Path(root.URI); ok && path != "" {
			paths = append(paths, path)
		}
	}
	return newBoundary("the client's roots", paths...)
}
