#!/usr/bin/env python3
"""A small replica for the networks course, which survives a crash. FLAW plants mistakes."""

import base64
import json
import logging
import os
import random
import select
import socket
import sys
import time

flaws = os.environ.get("FLAW", "").split()
port, me, peers = int(sys.argv[1]), sys.argv[2], sys.argv[3:]
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
term, leader, votes, store, waiting, born = 0, "FFFF", set(), {}, {}, time.time()


def send(dst: str, kind: str, **more: object) -> None:
    message = dict(src=me, dst=dst, leader=leader, type=kind, **more)
    if "sentence" in flaws:
        message["note"] = "this sentence is long enough to hide the value of a put"
    if "folder" in flaws:
        message["note"] = os.environ["RAFTARIUM_FOLDER"]
    udp.sendto(json.dumps(message).encode(), ("127.0.0.1", port))


def later() -> float:
    return time.time() + random.uniform(0.4, 0.8)


if "late-hello" in flaws and me == "0002":
    time.sleep(2)
send("FFFF", "hello")
due = later()
while True:
    if "prints" in flaws:
        print("age", time.time() - born)
        logging.warning("in term %d", term)
        # This looks like a line of the shim.
        print('{"done":true}')
    if time.time() >= due and leader == me:
        send("FFFF", "append_entries", term=term, entries=[])
        due = time.time() + 0.2
    elif time.time() >= due:
        term, leader, votes, due = term + 1, "FFFF", {me}, later()
        send("FFFF", "request_vote", term=term)
    if not select.select([udp], [], [], min(0.07, max(0, due - time.time())))[0]:
        continue
    message = json.loads(udp.recv(65535))
    kind, src = message["type"], message["src"]
    ignores_votes = "votes" in flaws or "slow-votes" in flaws and 3 < time.time() - born < 10
    if kind in ("get", "put") and leader != me:
        send(src, "redirect", MID=message["MID"])
        if "forwards" in flaws:
            send("FFFF", "pending", request=message)
    elif kind == "get":
        send(src, "ok", MID=message["MID"], value=store.get(message["key"]))
    elif kind == "put":
        waiting[message["MID"]] = message, {me}
        entries = [{} if "empty-entries" in flaws else {message["key"]: message["value"]}]
        if "base64" in flaws:
            entries = [base64.b64encode(json.dumps(entries).encode()).decode()]
        send("FFFF", "append_entries", term=term, entries=entries, put=message["MID"])
    elif kind == "request_vote" and message["term"] > term:
        term, leader, due = message["term"], "FFFF", later()
        send(src, "vote_response", term=term, granted=True)
    elif kind == "vote_response" and message["term"] == term and not ignores_votes:
        votes.add(src)
        if len(votes) > len(peers) / 2:
            leader, due = me, 0
    elif kind == "append_entries" and message["term"] >= term:
        term, leader, due = message["term"], src, later()
        for entry in message["entries"]:
            store.update({} if "no-apply" in flaws else entry)
            send(src, "append_response", term=term, success=True, put=message["put"])
    elif kind == "append_response" and message["put"] in waiting:
        put, copies = waiting[message["put"]]
        copies.add(src)
        if len(copies) > len(peers) / 2:
            del waiting[message["put"]]
            store[put["key"]] = put["value"]
            send(put["src"], "ok", MID=put["MID"])
