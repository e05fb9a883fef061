"""A key-value store that passes the stage "store". README.md has the next stages."""

from __future__ import annotations

import random
from typing import Any

import harness
from harness import Body


class Replica:
    def on_init(self, me: str, ids: list[str], log_max: float) -> None:
        """Called at the start, and again after each kill."""
        self.me = me
        self.others = [name for name in ids if name != me]
        self.log_max = log_max
        self.store: dict[str, Any] = {}
        self.term = 0
        self.role = "follower"
        self.vote: str | None = None
        self.timer: int | None = None
        # From the stage "elections" on: self.restart_election_timer()

    def on_message(self, sender: str, body: Body) -> None:
        """Called for each message from a client ("c1") or a replica ("n2")."""
        if sender.startswith("c"):
            harness.reply(sender, body, self.apply(body))

    def restart_election_timer(self) -> None:
        """Cancels the election timeout, and starts a new one."""
        harness.clear_timer(self.timer)
        self.timer = harness.set_timer(random.uniform(300, 600), self.on_election_timeout)

    def on_election_timeout(self) -> None:
        """Called when the election timeout expires."""
        # Start an election here. Each of self.others gets your message in on_message,
        # if you call harness.send(other, {"type": "vote", "term": self.term}).

    def on_show(self) -> Body:
        """Returns the state report, which the judge reads after each message and timer."""
        # From "elections" on: return {"term": self.term, "role": self.role, "vote": self.vote}
        return {}

    def apply(self, request: Body) -> Body:
        """Applies a request to the store, and returns the answer."""
        # JSON has only strings as keys, and the store will travel as JSON in a snapshot.
        kind, key = request["type"], str(request["key"])
        if kind != "write" and key not in self.store:
            return {"type": "error", "code": 20}
        if kind == "read":
            return {"type": "read_ok", "value": self.store[key]}
        if kind == "cas" and self.store[key] != request["from"]:
            return {"type": "error", "code": 22}
        self.store[key] = request["to"] if kind == "cas" else request["value"]
        return {"type": f"{kind}_ok"}


if __name__ == "__main__":
    harness.run(Replica)
