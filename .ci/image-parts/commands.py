"""Runs other programs, and waits for conditions."""

import pathlib
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACKAGE = ROOT / 'dist/target/package'
LOGS = ROOT / 'target/ci/image'
PATIENCE_S = 300

Json = dict[str, Any]


class Failed(Exception):
    """A command or a check failed."""


def say(text: str) -> None:
    print(f'{time.strftime("%H:%M:%S")} {text}', flush=True)


def require(condition: object, failure: str) -> None:
    if not condition:
        raise Failed(failure)


def attempt(*command: object, stdin: str = '', env: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    words = [str(word) for word in command]
    try:
        return subprocess.run(
            words, input=stdin, env=env, capture_output=True, text=True, timeout=PATIENCE_S, check=False
        )
    except (FileNotFoundError, subprocess.TimeoutExpired) as problem:
        raise Failed(str(problem)) from problem


def run(*command: object, stdin: str = '', env: dict[str, str] | None = None) -> str:
    """Returns the output of a command that must succeed."""
    ran = attempt(*command, stdin=stdin, env=env)
    require(ran.returncode == 0, f'{" ".join(ran.args)} exited with {ran.returncode}:\n{ran.stdout}{ran.stderr}')
    return ran.stdout


def start(name: str, *command: object) -> subprocess.Popen[bytes]:
    """Starts a program whose output goes to NAME.txt among the logs."""
    with (LOGS / f'{name}.txt').open('ab') as log:
        return subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=log, stderr=log)


@contextmanager
def server(name: str, *command: object) -> Iterator[subprocess.Popen[bytes]]:
    process = start(name, *command)
    try:
        yield process
    finally:
        process.kill()
        process.wait()


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        require(time.monotonic() < deadline, f'waited {PATIENCE_S} s until {what}')
        time.sleep(1)
