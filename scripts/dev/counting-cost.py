#!/usr/bin/env python3
"""Compares the HTTP throughput of two running clusters of examples/plain-akka.

    counting-cost.py STOCK_HOME COUNTING_HOME METHOD PATH [ROUNDS]

Start the first cluster with --stock-akka. {id} in the path is unique per request. The clusters take turns in short rounds,
so that other load on the machine affects both alike.
"""
import http.client
import json
import pathlib
import statistics
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

CLIENTS = 18
REQUESTS_PER_CLIENT = 40
WARM_UP_ROUNDS = 20


class Cluster:
    def __init__(self, home):
        nodes = json.loads(pathlib.Path(home, "cluster.json").read_text())["nodes"]
        self.clients = [http.client.HTTPConnection("127.0.0.1", nodes[i % len(nodes)]["appPort"], timeout=30) for i in range(CLIENTS)]

    def requests_per_second(self, method, path):
        def run(client):
            for _ in range(REQUESTS_PER_CLIENT):
                self.send(client, method, path)

        began = time.perf_counter()
        with ThreadPoolExecutor(CLIENTS) as pool:
            list(pool.map(run, range(CLIENTS)))
        return CLIENTS * REQUESTS_PER_CLIENT / (time.perf_counter() - began)

    def send(self, client, method, path):
        connection = self.clients[client]
        connection.request(method, path.format(id=uuid.uuid4().hex))
        reply = connection.getresponse()
        body = reply.read()
        if reply.status != 200:
            sys.exit(f"{method} {path} answered {reply.status}: {body}")


def main(stock_home, counting_home, method, path, rounds="60"):
    stock, counting = Cluster(stock_home), Cluster(counting_home)
    pairs = []
    for number in range(-WARM_UP_ROUNDS, int(rounds)):
        order = (stock, counting) if number % 2 else (counting, stock)
        rates = {cluster: cluster.requests_per_second(method, path) for cluster in order}
        if number >= 0:
            pairs.append((rates[stock], rates[counting]))
            print("{:.0f} per second stock, {:.0f} counting".format(*pairs[-1]), flush=True)
    mean = statistics.mean(without for without, _ in pairs)
    changes = [100 * (with_counting - without) / mean for without, with_counting in pairs]
    error = 2 * statistics.stdev(changes) / len(changes) ** 0.5
    print(f"Counting changes {mean:.0f} requests per second by {statistics.mean(changes):+.1f}%. Two standard errors are {error:.1f}%.")


if __name__ == "__main__":
    if len(sys.argv) not in (5, 6):
        sys.exit(__doc__)
    main(*sys.argv[1:])
