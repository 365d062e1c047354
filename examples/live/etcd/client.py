"""Translates the lin-kv workload to the HTTP API of one etcd member."""

import base64
import http.client
import json
import os
import sys
import threading
from contextlib import closing
from typing import Any

Body = dict[str, Any]
output = threading.Lock()


def encode(value: Any) -> str:
    return base64.b64encode(json.dumps(value).encode()).decode()


def call(method: str, **request: Any) -> Any:
    with closing(http.client.HTTPConnection("127.0.0.1", int(sys.argv[1]), timeout=10)) as etcd:
        etcd.request("POST", "/v3/kv/" + method, json.dumps(request))
        response = etcd.getresponse()
        if response.status != 200:
            raise OSError(response.read().decode())
        return json.load(response)


def execute(request: Body) -> Body:
    kind, key = request["type"], encode(request.get("key"))
    if kind == "read":
        found = call("range", key=key, serializable=os.getenv("READS") != "linearizable")
        if "kvs" not in found:
            return {"type": "error", "code": 20}
        return {"value": json.loads(base64.b64decode(found["kvs"][0]["value"]))}
    if kind == "write":
        call("put", key=key, value=encode(request["value"]))
    elif kind == "cas":
        equal = {"key": key, "target": "VALUE", "value": encode(request["from"])}
        put = {"requestPut": {"key": key, "value": encode(request["to"])}}
        if not call("txn", compare=[equal], success=[put]).get("succeeded"):
            return {"type": "error", "code": 22}
    return {}


def answer(message: Body) -> None:
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    try:
        body.update(execute(request))
    except (OSError, http.client.HTTPException) as error:
        body.update(type="error", code=13, text=str(error))  # the outcome is unknown
    with output:
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


for line in sys.stdin:
    threading.Thread(target=answer, args=[json.loads(line)], daemon=True).start()
