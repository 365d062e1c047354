"""A log on one node that keeps only the first commit of each key."""
import json
import sys

logs, commits = {}, {}
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    kind = request["type"]
    body = {"type": kind + "_ok", "in_reply_to": request["msg_id"]}
    if kind == "send":
        log = logs.setdefault(request["key"], [])
        body["offset"] = len(log)
        log.append([len(log), request["msg"]])
    elif kind == "poll":
        body["msgs"] = {key: logs.get(key, [])[at:] for key, at in request["offsets"].items()}
    elif kind == "commit_offsets":
        commits = {**request["offsets"], **commits}
    elif kind == "list_committed_offsets":
        body["offsets"] = {key: commits[key] for key in request["keys"] if key in commits}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
