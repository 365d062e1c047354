"""A member of a cluster: member.py PORT DIR [PORT_OF_FIRST]. The environment selects its faults."""

import os
import socket
import sys
import time

port, directory = int(sys.argv[1]), sys.argv[2]
if os.environ.get("JOIN") and int(sys.argv[3]) != port:
    socket.create_connection(("127.0.0.1", int(sys.argv[3]))).close()
with open(directory + "/starts", "a+") as starts:
    starts.write("x")
    count = starts.tell()
if count <= int(os.environ.get("EARLY", 0)):
    sys.exit("early failure " + os.environ["NAME"])
time.sleep(float(os.environ.get("DELAY", 0)))
listener = socket.create_server(("127.0.0.1", port))
while count <= int(os.environ.get("LATE", 0)):
    if listener.accept()[0].recv(1):
        sys.exit("late failure")
while True:
    connection = listener.accept()[0]
    if connection.recv(1):
        connection.send(b"k")
