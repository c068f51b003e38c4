#!/usr/bin/env python3
"""Compares the CPU time per HTTP request of two running clusters of examples/plain-akka. It needs Linux.

    counting-cost.py STOCK_HOME COUNTING_HOME [ROUNDS]

Start the first cluster with --stock-akka. The clusters take turns, so that other load on the machine affects both alike.
"""
import http.client
import json
import pathlib
import re
import statistics
import sys
import uuid
from concurrent.futures import ThreadPoolExecutor

CLIENTS = 18
REQUESTS_PER_CLIENT = 40
WARM_UP_ROUNDS = 14
ROUTES = [("PUT", "/requests/{id}?servers=1"), ("GET", "/values/{id}")]


class Cluster:
    def __init__(self, home):
        folder = pathlib.Path(home)
        nodes = json.loads((folder / "cluster.json").read_text())["nodes"]
        self.pids = [re.search(r"\d+", (folder / node["name"] / "pid").read_text())[0] for node in nodes]
        self.clients = [http.client.HTTPConnection("127.0.0.1", nodes[i % len(nodes)]["appPort"], timeout=30) for i in range(CLIENTS)]

    def cpu_ticks(self):
        stats = [pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split() for pid in self.pids]
        return sum(int(fields[11]) + int(fields[12]) for fields in stats)

    def ms_per_request(self, method, path):
        def send(client):
            for _ in range(REQUESTS_PER_CLIENT):
                client.request(method, path.format(id=uuid.uuid4().hex))
                reply = client.getresponse()
                body = reply.read()
                if reply.status != 200:
                    sys.exit(f"{method} {path} answered {reply.status}: {body}")

        before = self.cpu_ticks()
        with ThreadPoolExecutor(CLIENTS) as pool:
            list(pool.map(send, self.clients))
        return (self.cpu_ticks() - before) * 10 / (CLIENTS * REQUESTS_PER_CLIENT)


def main(stock_home, counting_home, rounds="20"):
    stock = Cluster(stock_home)
    counting = Cluster(counting_home)
    for method, path in ROUTES:
        costs = {stock: [], counting: []}
        for number in range(WARM_UP_ROUNDS + int(rounds)):
            for cluster in (stock, counting) if number % 2 else (counting, stock):
                costs[cluster].append(cluster.ms_per_request(method, path))
        before = costs[stock][WARM_UP_ROUNDS:]
        after = costs[counting][WARM_UP_ROUNDS:]
        mean = statistics.mean(before)
        changes = [100 * (new - old) / mean for old, new in zip(before, after)]
        error = 2 * statistics.stdev(changes) / len(changes) ** 0.5
        print(f"{method} {path}: {mean:.3f} ms stock, {statistics.mean(after):.3f} ms counting, "
              f"{statistics.mean(changes):+.1f}% (two standard errors: {error:.1f}%)", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    main(*sys.argv[1:])
