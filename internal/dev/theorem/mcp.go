package theorem

import (
	"encoding/json"
	"strconv"
	"strings"
)

// An object is a part of a JSON-RPC message.
type object = map[string]any

// encode returns a JSON-RPC message.
func encode(message object) string {
	message["jsonrpc"] = "2.0"
	text, _ := json.Marshal(message) // it has only strings, numbers and lists
	return string(text)
}

// toolArguments translates the command line of verify or prove.
func toolArguments(args []string) (arguments object, selected []string) {
	arguments = object{"files": args[1:2]}
	var caps []string
	for i, arg := range args {
		switch flag, value, _ := strings.Cut(arg, "="); flag {
		case "--settle":
			arguments["settle"] = true
		case "--effort":
			arguments["effort"], _ = strconv.Atoi(value)
		case "--cap":
			caps = append(caps, args[i+1])
			arguments["caps"] = caps
		case "--invariant":
			selected = append(selected, args[i+1])
			arguments["invariants"] = selected
		}
	}
	return arguments, selected
}

// readMCP repeats a command as a tool call, whose result has both a text and the JSON.
func (t *trial) readMCP(a answer) {
	tool := a.args[0]
	arguments, selected := toolArguments(a.args)
	roots := object{"roots": []object{{"uri": "file:///"}}} // the spec is not in the working directory
	call := object{"name": tool, "arguments": arguments, "inputResponses": object{"roots": roots}}
	requests := []string{
		encode(object{"id": 1, "method": "initialize", "params": object{"protocolVersion": "2025-06-18"}}),
		encode(object{"method": "notifications/initialized"}),
		encode(object{"id": 2, "method": "tools/call", "params": call}),
	}
	r := t.invoke(strings.Join(requests, "\n")+"\n", repeatFactor*a.units, "mcp")
	if r.timedOut {
		return
	}
	r.command += " with " + t.relative(requests[2])
	var response struct {
		Result struct {
			Content           []struct{ Text string }
			StructuredContent json.RawMessage
		}
	}
	lines := strings.Split(strings.TrimSpace(r.stdout), "\n")
	err := json.Unmarshal([]byte(lines[len(lines)-1]), &response)
	var document report
	if err == nil {
		document, err = t.decodeReport(tool, response.Result.StructuredContent, selected)
	}
	if err != nil || len(response.Result.Content) == 0 {
		t.fail("%s has no result (%v): %s", r.command, err, r.stdout)
		return
	}
	t.addClaims(r, document.claims)
	t.readReport("MCP", r.command, readText(response.Result.Content[0].Text), document)
}

// decodeReport decodes the JSON of verify or prove.
func (t *trial) decodeReport(command string, document []byte, selected []string) (report, error) {
	if command == "prove" {
		var d proveDocument
		err := json.Unmarshal(document, &d)
		return d.report(selected), err
	}
	d := verifyDocument{lastCrash: t.lastCrash()}
	err := json.Unmarshal(document, &d)
	return d.report(), err
}
