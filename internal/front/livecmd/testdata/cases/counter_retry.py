"""A counter in lin-kv that repeats a request after 100 ms without an answer.

After a cas without an answer, it reads and adds again, although the cas may have taken effect.
With --once the value also lists the additions that it includes, which is correct.
"""
import json, os, select, sys, time

me, serial, waiting = None, 0, {}


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def handle(client, body):
    name = f"{client}/{body['msg_id']}"
    while True:
        answer = yield {"type": "read", "key": "sum"}
        if answer is None:
            continue
        old = answer.get("value", [0])
        if body["type"] == "read":
            return {"type": "read_ok", "value": old[0]}
        if name in old:
            return {"type": "add_ok"}
        new = [old[0] + body["delta"]] + old[1:] + [name] * ("--once" in sys.argv)
        answer = yield {"type": "cas", "key": "sum", "from": old, "to": new, "create_if_not_exists": True}
        if answer and answer["type"] == "cas_ok":
            return {"type": "add_ok"}


def resume(task, request, answer):
    global serial
    try:
        call = task.send(answer)
        serial += 1
        waiting[serial] = task, request, time.monotonic() + 0.1
        send("lin-kv", dict(call, msg_id=serial))
    except StopIteration as end:
        send(request["src"], dict(end.value, in_reply_to=request["body"]["msg_id"]))


unread = b""
while True:
    if not select.select([0], [], [], 0.02)[0]:
        for late in [i for i in waiting if waiting[i][2] < time.monotonic()]:
            resume(*waiting.pop(late)[:2], None)
        continue
    *lines, unread = (unread + (os.read(0, 65536) or sys.exit())).split(b"\n")
    for m in map(json.loads, lines):
        body = m["body"]
        if body["type"] == "init":
            me = body["node_id"]
            send(m["src"], {"type": "init_ok", "in_reply_to": body["msg_id"]})
        elif "in_reply_to" not in body:
            resume(handle(m["src"], body), m, None)
        elif body["in_reply_to"] in waiting:
            resume(*waiting.pop(body["in_reply_to"])[:2], body)
