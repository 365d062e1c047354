"""Crashes at the final echo: with bug A after two or more operations, and with bug B after fewer."""

import json
import sys

count = 0
for line in sys.stdin:
    m = json.loads(line)
    body = m["body"]
    if body.get("echo") == "final":
        raise RuntimeError("bug A" if count > 1 else "bug B")
    count += body["type"] == "echo"
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
