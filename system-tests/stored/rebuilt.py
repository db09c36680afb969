#!/usr/bin/env python3
"""Runs 0.8 with two issuers of rebuilt messages, and writes other/rebuilt-38b5c624.zip and .json.

    rebuilt.py LAUNCHER

README.md describes the result.
"""

import contextlib
import datetime
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

TARGET = Path(__file__).resolve().parent / "other/rebuilt-38b5c624"
BINS = {"A": "541333", "B": "411111", "C": "422222"}
FIXED = {3: 6, 4: 12, 7: 10, 11: 6, 12: 6, 13: 4, 14: 4, 18: 4, 22: 3, 37: 12, 38: 6, 39: 2, 41: 8, 42: 15, 43: 40}
FIXED |= {49: 3, 70: 3, 90: 42, 95: 42}
LENGTH_DIGITS = {2: 2, 32: 2, 63: 3}


def now():
    return datetime.datetime.now(datetime.timezone.utc)


class Link:
    """A member's connection. A message is a dict of texts by element, with its type as element 0."""

    def __init__(self, port, member):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.stream = self.socket.makefile("rb")
        self.frames = []
        self.write({0: "0800", 7: f"{now():%m%d%H%M%S}", 11: "000001", 32: BINS[member], 70: "001"})
        self.read()
        self.frames.clear()

    def write(self, message):
        numbers = sorted(message.keys() - {0})
        bits = sum(1 << (128 - number) for number in numbers)
        text = message[0] + (f"{bits | 1 << 127:032X}" if numbers[-1] > 64 else f"{bits >> 64:016X}")
        for number in numbers:
            value = message[number]
            text += value.ljust(FIXED[number]) if number in FIXED else f"{len(value):0{LENGTH_DIGITS[number]}}{value}"
        self.socket.sendall(len(text).to_bytes(2, "big") + text.encode())

    def read(self):
        text = self.stream.read(int.from_bytes(self.stream.read(2), "big")).decode()
        self.frames.append(text)
        at = 36 if int(text[4], 16) & 8 else 20
        bits, message = int(text[4:at].ljust(32, "0"), 16), {0: text[:4]}
        for number in (number for number in range(2, 129) if bits >> (128 - number) & 1):
            size = FIXED.get(number)
            if size is None:
                size, at = int(text[at : at + LENGTH_DIGITS[number]]), at + LENGTH_DIGITS[number]
            message[number], at = text[at : at + size], at + size
        return message

    def read_about(self, card, kind):
        """Skips echoes, and the repeats of what the host has left unacknowledged."""
        while (message := self.read()).get(2) != card or message[0][:3] != kind:
            pass
        return message

    def expect(self, code):
        response = self.read()
        assert response[39] == code, response
        return response


def purchase(issuer, stan):
    digits = f"{BINS[issuer]}{stan:09}"
    check = -sum(sum(divmod(int(digit) * (2 - at % 2), 10)) for at, digit in enumerate(reversed(digits))) % 10
    sent = f"{now():%m%d%H%M%S}"
    sale = {0: "0100", 2: f"{digits}{check}", 3: "000000", 4: f"{50_000:012}", 7: sent, 11: f"{stan:06}"}
    shop = {18: "5411", 22: "051", 32: BINS["A"], 41: "T-1", 42: "M-1", 43: "Corner shop", 49: "978"}
    return {**sale, 12: sent[4:], 13: sent[:4], 14: "3912", 37: f"{stan:012}", **shop}


def trade(acquirer, host, issuer, first_stan):
    """Leaves six sales of 500.00, each with a card of its own. Returns the acquirer's messages by their names."""
    names = ["raised", "completed", "presented", "lowered", "timed_out", "advised"]
    sales = {name: purchase(issuer, first_stan + at) for at, name in enumerate(names)}
    for sale in list(sales.values())[:4]:
        acquirer.write(sale)
        request = host.read_about(sale[2], "010")
        host.write({0: "0110", **{at: request[at] for at in (4, 11, 32, 37, 49, 63)}, 38: request[63][-6:], 39: "00"})
        sale[63] = acquirer.expect("00")[63]
    sale = sales["lowered"]
    original = f"0100{sale[11]}{sale[7]}".ljust(42, "0")
    acquirer.write({**sale, 0: "0420", 11: f"{first_stan + 50:06}", 90: original, 95: f"{30_000:012}".ljust(42, "0")})
    acquirer.expect("00")
    host.read_about(sale[2], "042")
    acquirer.write({**sales["advised"], 0: "0120", 38: "STANDI"})
    sales["advised"][63] = acquirer.expect("00")[63]
    host.read_about(sales["advised"][2], "012")
    acquirer.write(sales["timed_out"])
    acquirer.expect("91")
    sales["timed_out"][63] = host.read_about(sales["timed_out"][2], "042")[63]
    return sales


@contextlib.contextmanager
def serving(launcher, line, ready):
    """Runs a server, and yields the port that it logs after a text."""
    log = Path(f"../{line.split()[0]}.log")
    with log.open("w") as out, subprocess.Popen([launcher, *line.split()], stdout=out, stderr=out) as server:
        try:
            while not (found := re.search(ready + r".*127\.0\.0\.1:(\d+)", log.read_text())):
                assert server.poll() is None, log.read_text()
                time.sleep(0.5)
            yield int(found[1])
        finally:
            server.terminate()


def load(launcher, **tables):
    for name, text in tables.items():
        Path(f"tables/{name}.csv").write_text(text.replace(" ", "\n") + "\n")
    subprocess.run([launcher, "cards", "table", "import", "tables"], check=True)


def run(launcher):
    load(
        launcher,
        members="member,currencies,messages A,EUR, B,EUR,rebuilt C,EUR,",
        bins="from,to,member,country,routed 541333,541333,A,AT, 411111,411111,B,DE,yes 422222,422222,C,DE,yes",
        links="member,certificate,role A,,acquirer B,,issuer C,,issuer",
        interchange="kind,currency,ppm sale,EUR,0",
        caps="member,currency,cap,stop_at " + " ".join(f"{member},EUR,10000000,10000000" for member in BINS),
    )
    report = {}
    with serving(launcher, "cards acceptor serve --port 0 --card-numbers card-numbers", "listening on") as port:
        for issuer, first_stan in ("B", 100), ("C", 200):
            host = Link(port, issuer)
            sales = trade(Link(port, "A"), host, issuer, first_stan)
            report[issuer] = {"sales": sales, "received": [text for text in host.frames if text[:2] != "08"]}
        load(launcher, members="member,currencies,messages A,EUR,forwarded B,EUR,forwarded C,EUR,rebuilt")
    return {**report, "time": f"{now() + datetime.timedelta(seconds=30):%FT%TZ}"}


def main(launcher):
    assert not TARGET.with_suffix(".zip").exists(), "the data of a release is never replaced"
    os.environ.update(USER="anna", TALLYSTICK_CARDS_PASSWORD="stored")
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "all/tables").mkdir(parents=True)
        os.chdir(Path(scratch, "all"))
        with serving(launcher, "start --without-cassandra --data node --port 0", "Listening on") as port:
            os.environ["TALLYSTICK_URL"] = f"http://127.0.0.1:{port}"
            report = run(launcher)
        for unwanted in [*Path("node/public-log").glob("*.key"), Path("node/log/prepared.tmp")]:
            unwanted.unlink(missing_ok=True)
        shutil.make_archive(str(TARGET), "zip")
    TARGET.with_suffix(".json").write_text(json.dumps(report, separators=(",", ":")) + "\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
