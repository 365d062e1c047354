"""A store whose primary, n0, orders the updates. Every node answers reads from its own copy.

A backup acknowledges a write as soon as it has forwarded it, so a lost message loses the write.
With --wait it relays the primary's answer, and stale reads are its only anomaly.
With --lazy the primary also shows an update only after the next one.
"""
import json, os, select, sys, time

me, nodes, version, data, visible = None, [], 0, {}, {}


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def update(request):
    global version, visible
    key, before = str(request["key"]), dict(data)
    if request["type"] == "cas" and data.get(key) != request["from"]:
        return {"type": "error", "code": 22}
    data[key] = request.get("to", request.get("value"))
    version, visible = version + 1, before if "--lazy" in sys.argv else data
    return {"type": request["type"] + "_ok"}


def handle(src, body):
    global me, nodes, version, visible
    kind, reply = body["type"], {"in_reply_to": body.get("msg_id")}
    if kind == "init":
        me, nodes = body["node_id"], body["node_ids"]
        send(src, type="init_ok", **reply)
    elif kind == "read":
        send(src, type="read_ok", value=visible.get(str(body["key"])), **reply)
    elif kind == "copy":
        if body["version"] > version:
            version, visible = body["version"], body["data"]
    elif kind == "forward":
        send(src, type="answer", client=body["client"], body=dict(update(body["request"]), **body["reply"]))
    elif kind == "answer":
        if body["client"]:
            send(body["client"], **body["body"])
    elif me == nodes[0]:
        send(src, **update(body), **reply)
    else:
        early = kind == "write" and "--wait" not in sys.argv
        send(nodes[0], type="forward", client=None if early else src, request=body, reply=reply)
        if early:
            send(src, type="write_ok", **reply)


unread, due = b"", 0
while True:
    if select.select([0], [], [], 0.05)[0]:
        *lines, unread = (unread + (os.read(0, 65536) or sys.exit())).split(b"\n")
        for message in map(json.loads, lines):
            handle(message["src"], message["body"])
    if nodes and me == nodes[0] and time.monotonic() > due:
        due = time.monotonic() + 0.1
        for backup in nodes[1:]:
            send(backup, type="copy", version=version, data=visible)
