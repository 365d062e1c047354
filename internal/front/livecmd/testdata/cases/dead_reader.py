"""A broadcast node that retransmits each value until its peer acknowledges it.

A second acknowledgement of a value raises KeyError in the reader thread, while the main thread keeps
the process alive. With --correct, the node ignores it.
"""
import json, sys, threading, time

me, peers, seen, unacknowledged = None, [], set(), set()
lock = threading.Lock()


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def handle(sender, body):
    global me, peers
    kind, reply = body["type"], {}
    if kind == "init":
        me = body["node_id"]
        peers = [node for node in body["node_ids"] if node != me]
    elif kind == "broadcast":
        seen.add(body["message"])
        for peer in peers:
            unacknowledged.add((peer, body["message"]))
            send(peer, {"type": "gossip", "message": body["message"]})
    elif kind == "gossip":
        seen.add(body["message"])
        return send(sender, {"type": "ack", "message": body["message"]})
    elif kind == "ack":
        forget = unacknowledged.discard if "--correct" in sys.argv else unacknowledged.remove
        return forget((sender, body["message"]))
    elif kind == "read":
        reply = {"messages": sorted(seen)}
    send(sender, dict(reply, type=kind + "_ok", in_reply_to=body["msg_id"]))


def read():
    for line in sys.stdin:
        message = json.loads(line)
        with lock:
            handle(message["src"], message["body"])


threading.Thread(target=read, daemon=True).start()
while True:
    time.sleep(0.3)
    with lock:
        for peer, value in unacknowledged:
            send(peer, {"type": "gossip", "message": value})
