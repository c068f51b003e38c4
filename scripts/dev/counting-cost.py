#!/usr/bin/env python3
"""Compares the CPU time per HTTP request of two running clusters of examples/plain-akka. It needs Linux.

    counting-cost.py STOCK_HOME COUNTING_HOME METHOD PATH [ROUNDS]

Start the first cluster with --stock-akka. {id} in the path is unique per request. Each client alternates between the
clusters, so that other load on the machine affects both alike.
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
WARM_UP_ROUNDS = 12


class Cluster:
    def __init__(self, home):
        folder = pathlib.Path(home)
        nodes = json.loads((folder / "cluster.json").read_text())["nodes"]
        self.pids = [re.search(r"\d+", (folder / node["name"] / "pid").read_text())[0] for node in nodes]
        self.clients = [http.client.HTTPConnection("127.0.0.1", nodes[i % len(nodes)]["appPort"], timeout=30) for i in range(CLIENTS)]

    def cpu_ticks(self):
        stats = [pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split() for pid in self.pids]
        return sum(int(fields[11]) + int(fields[12]) for fields in stats)

    def send(self, client, method, path):
        connection = self.clients[client]
        connection.request(method, path.format(id=uuid.uuid4().hex))
        reply = connection.getresponse()
        body = reply.read()
        if reply.status != 200:
            sys.exit(f"{method} {path} answered {reply.status}: {body}")


def ms_per_request(clusters, method, path):
    def alternate(client):
        for _ in range(REQUESTS_PER_CLIENT):
            for cluster in clusters if client % 2 else reversed(clusters):
                cluster.send(client, method, path)

    before = [cluster.cpu_ticks() for cluster in clusters]
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(alternate, range(CLIENTS)))
    return [(cluster.cpu_ticks() - ticks) * 10 / (CLIENTS * REQUESTS_PER_CLIENT) for cluster, ticks in zip(clusters, before)]


def main(stock_home, counting_home, method, path, rounds="20"):
    clusters = [Cluster(stock_home), Cluster(counting_home)]
    for _ in range(WARM_UP_ROUNDS):
        ms_per_request(clusters, method, path)
    pairs = []
    for _ in range(int(rounds)):
        pairs.append(ms_per_request(clusters, method, path))
        print("{:.3f} ms stock, {:.3f} ms counting".format(*pairs[-1]), flush=True)
    mean = statistics.mean(stock for stock, _ in pairs)
    changes = [100 * (counting - stock) / mean for stock, counting in pairs]
    error = 2 * statistics.stdev(changes) / len(changes) ** 0.5
    print(f"Counting changes {mean:.3f} ms per request by {statistics.mean(changes):+.1f}%. Two standard errors are {error:.1f}%.")


if __name__ == "__main__":
    if len(sys.argv) not in (5, 6):
        sys.exit(__doc__)
    main(*sys.argv[1:])
