"""A node whose timer greets its peer. Tests edit VERSION and the handler."""

import json
import sys

VERSION = 1


def greeting() -> str:
    return {"hello": "<b>Привет"}["helo"]


for line in sys.stdin:
    event = json.loads(line)
    response: dict[str, object] = {"msgtype": "response"}
    if event["msgtype"] == "start":
        peer = next(name for name in event["nodes"] if name != event["name"])
        print(event["name"], "runs version", VERSION, file=sys.stderr)
        response["timeouts"] = [{"type": "greet"}]
    elif event["msgtype"] == "timeout":
        response["state"] = {"greeted": True}
        response["messages"] = [{"to": peer, "type": "hello", "body": greeting()}]
    else:
        response["state"] = {"version": VERSION}
    print(json.dumps(response), flush=True)
