"""Translates the g-set workload to commands for one Valkey or Redis server."""

import json
import socket
import sys
from typing import Any, TextIO


class Refused(Exception):
    """The server did not execute the command, for example because it is a replica."""


def parse(stream: TextIO) -> Any:
    header = stream.readline().strip()
    if header.startswith("-"):
        raise Refused(header)
    if header.startswith("*"):
        return [parse(stream) for _ in range(int(header[1:]))]
    return int(stream.readline() if header.startswith("$") else header[1:])


def call(command: str) -> Any:
    with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=2) as server:
        server.sendall(command.encode() + b"\r\n")
        return parse(server.makefile())


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    try:
        if request["type"] == "add":
            call(f"SADD set {request['element']}")
        elif request["type"] == "read":
            body["value"] = call("SMEMBERS set")
    except Refused as error:
        body.update(type="error", code=11, text=str(error))
    except (OSError, ValueError) as error:
        body.update(type="error", code=13, text=str(error))  # the outcome is unknown
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
