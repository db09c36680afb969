"""What a running JVM and a folder take."""

import os
import pathlib
import re
import subprocess

from bench import Failed

MIB = 1 << 20


def ask(pid: int, command: str, pattern: str) -> int:
    jcmd = pathlib.Path(os.environ['JAVA_HOME'], 'bin/jcmd') if 'JAVA_HOME' in os.environ else 'jcmd'
    answer = subprocess.run([jcmd, str(pid), *command.split()], capture_output=True, text=True, check=False)
    found = re.search(pattern, answer.stdout)
    if not found:
        raise Failed(f'jcmd {command} failed: {answer.stdout[-300:]}{answer.stderr[-300:]}')
    return int(found[1])


def of_process(name: str, pid: int) -> dict[str, float]:
    """Requires -XX:NativeMemoryTracking, which counts direct buffers as "Other". The histogram collects first."""
    return {
        f'{name}: live heap, MiB': ask(pid, 'GC.class_histogram', r'\nTotal +\d+ +(\d+)') / MIB,
        f'{name}: direct memory, MiB': ask(pid, 'VM.native_memory scale=B', r'Other \(reserved=(\d+)') / MIB,
        f'{name}: threads': len(os.listdir(f'/proc/{pid}/task')),
        f'{name}: open files': len(os.listdir(f'/proc/{pid}/fd')),
    }


def of_folder(name: str, folder: pathlib.Path) -> dict[str, float]:
    sizes = []
    for path in folder.rglob('*'):
        try:
            sizes.append(path.stat().st_blocks * 512)
        except FileNotFoundError:
            pass  # Its program has just replaced it.
    return {f'{name}: files and folders': len(sizes), f'{name}: MiB on disk': sum(sizes) / MIB}
