"""A register at the node s, which all other nodes write and read in turn."""

import json
import sys

name, value, last = "", None, 0
for line in sys.stdin:
    event = json.loads(line)
    messages, ops = [], []
    if event["msgtype"] == "start":
        name, value, last = event["name"], None, 0
    if name != "s":
        if last:
            ops.append({"type": "ok", "id": last, "value": None if last % 2 else event["body"]})
        last += 1
        written = last if last % 2 else None
        ops.append({"type": "invoke", "id": last, "f": "write" if written else "read", "key": "x", "value": written})
        messages.append({"to": "s", "type": "request", "body": written})
    elif event["msgtype"] == "message":
        value = event.get("body") or value
        messages.append({"to": event["from"], "type": "reply", "body": value})
    state = {"value": value, "last": last}
    print(json.dumps({"msgtype": "response", "state": state, "messages": messages, "ops": ops}), flush=True)
