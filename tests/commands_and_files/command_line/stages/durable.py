"""A cluster of one that uses all of the harness. It saves each request, and applies it later."""

import random

import harness
from replica import Replica


class Durable(Replica):
    def on_init(self, me, ids, log_max):
        super().on_init(me, ids, log_max)
        saved = harness.load() or {"term": 0, "log": [], "snapshot": {"index": 0, "store": {}}}
        self.term, self.log, self.snapshot = saved["term"] + 1, saved["log"], saved["snapshot"]
        self.store, self.commit = dict(self.snapshot["store"]), self.snapshot["index"]
        self.append({})
        harness.clear_timer(harness.set_timer(1, lambda: 1 / 0))

    def on_message(self, sender, body):
        print("a print must not reach the standard output")
        self.append({"client": sender, "command": body})

    def append(self, entry):
        self.log.append({"term": self.term, **entry})
        self.save()
        harness.set_timer(random.uniform(1, 5), self.apply_all)

    def apply_all(self):
        for entry in self.log[self.commit - self.snapshot["index"] :]:
            self.commit += 1
            answer = "command" in entry and self.apply(entry["command"])
            if answer and entry["term"] == self.term:
                harness.reply(entry["client"], entry["command"], answer)
        if len(self.log) > 100:
            self.log, self.snapshot = [], {"index": self.commit, "store": dict(self.store)}
            self.save()

    def save(self):
        harness.save({"term": self.term, "log": self.log, "snapshot": self.snapshot})

    def on_show(self):
        return {
            "term": self.term,
            "role": "leader",
            "vote": self.me,
            "commit": self.commit,
            "log": self.log,
            "snapshot": self.snapshot["index"],
        }


harness.run(Durable)
