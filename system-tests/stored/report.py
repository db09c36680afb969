"""Prints what the node at TALLYSTICK_URL and its programs report, as JSON. Run by `write`, in its scratch folder."""

import json
import os
import subprocess
import sys
import time
import urllib.parse
import urllib.request
from pathlib import Path

PAGE_ROWS = 1000
LISTS = ["/v1/ledgers", "/v1/participants", f"/v1/accounts?limit={PAGE_ROWS}", f"/v1/transfers?limit={PAGE_ROWS}"]
SEAL_TIMEOUT_S = 30


def get(path):
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with without_proxy.open(os.environ["TALLYSTICK_URL"] + path) as response:
        return json.load(response)


def lines(file):
    return list(dict.fromkeys(Path(file).read_text(encoding="utf-8").splitlines()))


def by_name(kind):
    return {name: get(f"/v1/{kind}/{urllib.parse.quote(name, safe='')}") for name in lines(f"{kind}.txt")}


def answer(launcher, query):
    return json.loads(subprocess.check_output([launcher, *query.split(" "), "--json"], cwd="work"))


def sealed_head():
    deadline = time.monotonic() + SEAL_TIMEOUT_S
    while (status := get("/v1/status"))["sealed_height"] < status["settled_height"]:
        if time.monotonic() > deadline:
            sys.exit(f"The newest batch was not sealed: {status}")
        time.sleep(0.1)
    return {field: status[field] for field in ("sealed_height", "sealed_hash")}


def render(value):
    """Puts each innermost record on one line."""
    members = value.values() if isinstance(value, dict) else value if isinstance(value, list) else []
    if not any(isinstance(one, dict) or (isinstance(one, list) and len(json.dumps(one)) > 120) for one in members):
        return json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    if isinstance(value, list):
        return "[\n" + ",\n".join(map(render, value)) + "\n]"
    return "{\n" + ",\n".join(f"{json.dumps(key)}:{render(one)}" for key, one in value.items()) + "\n}"


def main(launcher):
    # The queries come first, since a program may record a snapshot's digest in the ledger.
    report = {"queries": {query: answer(launcher, query) for query in lines("queries.txt")}}
    while get("/v1/transfers/expired")["pending_state"] == "open":
        time.sleep(0.1)
    report |= {
        "repeats": lines("repeats.txt"),
        "accounts": by_name("accounts"),
        "transfers": by_name("transfers"),
        "lists": {path: get(path) for path in LISTS},
        "status": sealed_head(),
        "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 1)),
    }
    sys.stdout.buffer.write(f"{render(report)}\n".encode())


if __name__ == "__main__":
    main(sys.argv[1])
