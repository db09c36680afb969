"""One version's node and programs in a folder of their own."""

import contextlib
import dataclasses
import json
import os
import pathlib
import shlex
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

START_SECONDS = 300
STOP_SECONDS = 60
NO_RESPONSE = 3
BEGAN = time.monotonic()


class Failed(Exception):
    """A command failed, or its result is wrong."""


def say(text: str) -> None:
    print(f'jobs: {time.monotonic() - BEGAN:4.0f} s  {text}', file=sys.stderr, flush=True)


def expect(what: str, expected: object, found: object) -> None:
    if expected != found:
        raise Failed(f'{what}: expected {expected}, found {found}')


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1] for _ in range(count)]


def decimal(amount: int) -> str:
    return f'{amount // 100}.{amount % 100:02}'


def cpu_seconds(process: subprocess.Popen[bytes]) -> float:
    fields = pathlib.Path(f'/proc/{process.pid}/stat').read_text().rpartition(')')[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def peak_mib(process: subprocess.Popen[bytes]) -> float:
    return int(pathlib.Path(f'/proc/{process.pid}/status').read_text().partition('VmHWM:')[2].split()[0]) / 1024


@dataclasses.dataclass(frozen=True)
class Version:
    """A package or a checkout. The options apply to its measured programs, and to its node."""

    name: str
    launcher: pathlib.Path
    program_options: str = ''
    node_options: str = ''


@dataclasses.dataclass(frozen=True)
class Timed:
    """The JSON that a command printed, and its cost in seconds."""

    result: Any
    seconds: float
    cpu: float
    node_cpu: float


class Bench:
    """Runs a version's launcher in a folder. `recordings` is the start of the names of flight recordings."""

    def __init__(self, version: Version, folder: pathlib.Path, signed: bool, recordings: str = '') -> None:
        self.version, self.folder, self.signed, self.recordings = version, folder, signed, recordings
        self.port, self.peer_port = free_ports(2)
        self.node: subprocess.Popen[bytes]
        (folder / 'logs').mkdir(parents=True, exist_ok=True)
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith('TALLYSTICK_')}
        self.environment |= {
            'TALLYSTICK_URL': f'http://127.0.0.1:{self.port}',
            'TALLYSTICK_CARDS_PASSWORD': 'test',
            'TALLYSTICK_CONFIG': str(self.write('client.properties', '')),
        }

    def write(self, name: str, text: str) -> pathlib.Path:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    @contextlib.contextmanager
    def running(self, options: str = '') -> Iterator[None]:
        """Runs the node, on a new ledger unless the folder has one."""
        is_new = not (self.folder / 'ledger').exists()
        if self.signed and is_new:
            self.run('key create operator.pem')
            self.run('key create programs.pem')
        line = f'start --without-cassandra --data ledger --port {self.port} --peers 1=127.0.0.1:{self.peer_port}'
        line += ' --security signed --operator-key operator.pem' if self.signed else ''
        with self.serving('node', line + options, 'Ctrl-C stops it') as self.node:
            if self.signed and is_new:
                self.admit_programs()
            if self.signed:
                self.environment |= {'TALLYSTICK_KEY': 'programs.pem', 'TALLYSTICK_PARTICIPANT': 'programs'}
            yield

    def admit_programs(self) -> None:
        roles = '--roles submit,read,admin,approve'
        for line in [
            f'participant create programs --name Programs {roles}',
            f'participant key add programs --public-key programs.pem {roles}',
            *(f'ledger create {ledger}' for ledger in ['EUR', 'SGD', 'HKD', 'OPS --id 20001 --scale 0']),
        ]:
            self.run(line + ' --key operator.pem')

    @contextlib.contextmanager
    def serving(self, name: str, line: str, ready: str, warms_up: bool = False) -> Iterator[subprocess.Popen[bytes]]:
        """Runs a measured server, from the moment when its output contains `ready`."""
        with self.process(name, line, is_measured=True, warms_up=warms_up) as process:
            deadline = time.monotonic() + START_SECONDS
            while ready not in self.output(name, 'out') + self.output(name, 'err'):
                if process.poll() is not None or time.monotonic() > deadline:
                    raise Failed(f'{line} did not start: {self.last_words(name)}')
                time.sleep(0.1)
            yield process
            if process.poll() is not None:
                raise Failed(f'{line} exited with {process.returncode}: {self.last_words(name)}')

    def run(self, line: str, exit_codes: tuple[int, ...] = (0,)) -> None:
        """Runs a command that is not measured. A cold node on a busy machine may miss its deadline once."""
        for _ in range(2):
            with self.process('command', line, is_measured=False) as process:
                if process.wait() != NO_RESPONSE:
                    break
        self.check(line, 'command', process.returncode, exit_codes)

    def ask(self, line: str, exit_codes: tuple[int, ...] = (0,)) -> Any:
        self.run(line + ' --json', exit_codes)
        return json.loads(self.output('command', 'out') or 'null')

    def timed(self, name: str, line: str) -> Timed:
        node_cpu, began = cpu_seconds(self.node), time.monotonic()
        with self.process(name, line + ' --json', is_measured=True) as process:
            _, status, usage = os.wait4(process.pid, 0)
            seconds, node_cpu = time.monotonic() - began, cpu_seconds(self.node) - node_cpu
            process.returncode = os.waitstatus_to_exitcode(status)
        self.check(line, name, process.returncode, (0,))
        return Timed(json.loads(self.output(name, 'out')), seconds, usage.ru_utime + usage.ru_stime, node_cpu)

    @contextlib.contextmanager
    def process(self, name: str, line: str, is_measured: bool,
                warms_up: bool = False) -> Iterator[subprocess.Popen[bytes]]:
        # Each job has a node of its own, and those that measure latency warm it up themselves.
        environment = self.environment | ({} if warms_up else {'TALLYSTICK_WARM_UP': 'off'})
        options = ''
        if is_measured:
            options = self.version.node_options if name == 'node' else self.version.program_options
            if self.recordings:
                options += f' -XX:StartFlightRecording=settings=profile,filename={self.recordings}-{name}.jfr'
                options += ' -Xlog:jfr+startup=off'
        logs = self.folder / 'logs'
        with open(logs / f'{name}.out', 'wb') as out, open(logs / f'{name}.err', 'wb') as err:
            process = subprocess.Popen(
                [self.version.launcher, *shlex.split(line)], cwd=self.folder, stdin=subprocess.DEVNULL, stdout=out,
                stderr=err, env=environment | {'TALLYSTICK_JAVA_OPTS': options})
        try:
            yield process
        finally:
            stop(process)

    def output(self, name: str, stream: str) -> str:
        return (self.folder / 'logs' / f'{name}.{stream}').read_text(errors='replace')

    def last_words(self, name: str) -> str:
        return self.output(name, 'out')[-600:] + self.output(name, 'err')[-600:]

    def check(self, line: str, name: str, exit_code: int, allowed: tuple[int, ...]) -> None:
        if exit_code not in allowed:
            raise Failed(f'{line} exited with {exit_code}: {self.last_words(name)}')


def stop(process: subprocess.Popen[Any]) -> None:
    """Ends a process in order, so that a node closes its files and a flight recording is written."""
    process.terminate()
    try:
        process.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()
