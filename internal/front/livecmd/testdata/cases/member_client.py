"""An echo client that succeeds if the member on a port answers."""

import json
import socket
import sys

for line in sys.stdin:
    m = json.loads(line)
    body = m["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    try:
        if body["type"] == "echo":
            with socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as connection:
                connection.send(b"?")
                if not connection.recv(1):
                    raise OSError
    except OSError:
        reply.update(type="error", code=11)
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
