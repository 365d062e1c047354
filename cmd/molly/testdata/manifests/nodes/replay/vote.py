"""One term of an election: a and b stand, v votes. The bug: v's vote is not on disk.
With the argument "fixed" it is, in a file named after the node, as docs/processes.md describes."""
import json, os, sys
fixed = "fixed" in sys.argv
for line in sys.stdin:
    e = json.loads(line); out, timers = [], []
    if e["msgtype"] == "start":
        me = e["name"]; s = {"leader": False, "voted": ""}; disk = me + ".disk"
        if me != "v": timers = ["stand"]
        elif fixed and e.get("restart") and not e.get("lost"): s["voted"] = open(disk).read()
        elif fixed: open(disk, "w").close()
    elif e["msgtype"] == "timeout": out, timers = [("v", "Ask")], ["stand"]
    elif e["type"] == "Ask":
        if not s["voted"]:
            s["voted"] = e["from"]
            if fixed:
                with open(disk, "w") as f: f.write(s["voted"])
        if s["voted"] == e["from"]: out = [(e["from"], "Vote")]
    else: s["leader"] = Tru  # noqa: F821 (the mistake under test)
    print(json.dumps({"msgtype": "response", "state": s, "messages": [{"to": n, "type": t} for n, t in out],
                      "timeouts": [{"type": t} for t in timers]}), flush=True)
