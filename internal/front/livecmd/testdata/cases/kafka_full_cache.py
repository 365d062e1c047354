"""A Kafka-style log on lin-kv, whose race first shows after thousands of operations.

Once a node has seen more keys than its cache holds, a send omits the compare-and-set.
"""

import json
import sys
from collections.abc import Generator
from typing import Any

Body = dict[str, Any]
Handler = Generator[Body, Body, Body]  # yields requests to lin-kv, and returns its reply

CACHE_SIZE = 170
cached: set[str] = set()


def send(key: str, message: int) -> Handler:
    cached.add(key)
    while True:
        log = (yield {"type": "read", "key": key}).get("value", [])
        update = {"type": "cas", "from": log, "to": [*log, message], "create_if_not_exists": True}
        if len(cached) > CACHE_SIZE:
            update = {"type": "write", "value": [*log, message]}
        if (yield {**update, "key": key})["type"] != "error":
            return {"offset": len(log)}


def handle(request: Body) -> Handler:
    if request["type"] == "send":
        return (yield from send(request["key"], request["msg"]))
    if request["type"] == "poll":
        messages = {}
        for key, offset in request["offsets"].items():
            log = (yield {"type": "read", "key": key}).get("value", [])
            messages[key] = list(enumerate(log))[offset:]
        return {"msgs": messages}
    if request["type"] == "commit_offsets":
        for key, offset in request["offsets"].items():
            yield {"type": "write", "key": "commit " + key, "value": offset}
    if request["type"] == "list_committed_offsets":
        offsets = {}
        for key in request["keys"]:
            offsets[key] = (yield {"type": "read", "key": "commit " + key}).get("value", 0)
        return {"offsets": offsets}
    return {}


def main() -> None:
    waiting: dict[int, tuple[Body, Handler]] = {}
    for number, line in enumerate(sys.stdin, 1):
        message = json.loads(line)
        try:
            if message["src"] == "lin-kv":
                request, handler = waiting.pop(message["body"]["in_reply_to"])
                body = handler.send(message["body"])
            else:
                request, handler = message, handle(message["body"])
                body = next(handler)
            waiting[number] = request, handler
            dest, body["msg_id"] = "lin-kv", number
        except StopIteration as done:
            asked = request["body"]
            dest = request["src"]
            body = {**done.value, "type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
        print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)


main()
