"""Runs the API server's pods with runc, probes them, and reports their readiness to the controllers."""

import http.client
import json
import pathlib
import re
import subprocess
import time
from collections.abc import Callable

from commands import LOGS, Failed, Json, attempt, require, run, start, wait_until
from container import Container
from control import ControlPlane
from images import Image
from network import Network

# Java puts a heap of these sizes below this address, and its other memory above.
HEAP_END = 32 << 30


class Pod:
    def __init__(self, container: Container, image: Image, network: Network) -> None:
        self.container = container
        self.name: str = container.pod['metadata']['name']
        self.app: str = container.pod['metadata']['labels']['app']
        self.is_job: bool = container.pod['spec']['restartPolicy'] == 'Never'
        self.is_ready = False
        self.runc = ('runc', '--root', container.folder / 'runc')
        # The id names the container's cgroup, so it must be unique on this machine.
        self.id = f'tallystick-{container.pod["metadata"]["uid"]}'
        namespace, self.address = network.connect()
        container.folder.mkdir(parents=True)
        config = container.config(image, namespace, self.address, network.resolver)
        (container.folder / 'config.json').write_text(json.dumps(config))
        self.process = start(self.name, *self.runc, 'run', '--bundle', container.folder, self.id)

    def log(self) -> str:
        return (LOGS / f'{self.name}.txt').read_text()

    def get(self, path: str, port: str = 'health', timeout_s: float = 10) -> str | None:
        """The body of a response with the status 200."""
        (number,) = [one['containerPort'] for one in self.container.spec['ports'] if one['name'] == port]
        connection = http.client.HTTPConnection(self.address, number, timeout=timeout_s)
        try:
            connection.request('GET', path)
            response = connection.getresponse()
            return response.read().decode() if response.status == 200 else None
        except (OSError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def passes_probes(self) -> bool:
        probes = [probe for field, probe in self.container.spec.items() if field.endswith('Probe')]
        return all(self.get(one['httpGet']['path'], one['httpGet']['port'], one['timeoutSeconds']) for one in probes)

    def memory_beside_heap_mib(self) -> int:
        """Resident memory that the kernel cannot reclaim, including direct buffers."""
        pid = json.loads(run(*self.runc, 'state', self.id))['pid']
        mappings = re.findall(
            r'(?ms)^([0-9a-f]+)-.*?^Anonymous: +(\d+)', pathlib.Path(f'/proc/{pid}/smaps').read_text()
        )
        return sum(int(kib) for begin, kib in mappings if int(begin, 16) >= HEAP_END) >> 10

    def signal(self, name: str) -> None:
        run(*self.runc, 'kill', self.id, name)

    def stop(self) -> None:
        """Requires an orderly exit within the grace period."""
        hook = self.container.spec.get('lifecycle', {}).get('preStop')
        if hook:
            run(*self.runc, 'exec', self.id, *hook['exec']['command'])
        self.signal('TERM')
        try:
            code = self.process.wait(self.container.pod['spec']['terminationGracePeriodSeconds'])
        except subprocess.TimeoutExpired as problem:
            raise Failed(f'{self.name} outlasted its grace period') from problem
        require(code in (0, 143), f'{self.name} stopped with {code}:\n{self.log()[-2000:]}')

    def remove(self) -> None:
        attempt(*self.runc, 'delete', '--force', self.id)
        self.process.wait()


class Pods:
    """Never restarts a container: one that exits by itself fails the run, unless it is a job that has succeeded."""

    def __init__(self, work: pathlib.Path, control: ControlPlane, network: Network, images: dict[str, Image]) -> None:
        self.work = work
        self.control = control
        self.network = network
        self.images = images
        self.by_uid: dict[str, Pod] = {}

    def of(self, app: str) -> list[Pod]:
        return [pod for pod in self.by_uid.values() if pod.app == app]

    def run_until(self, what: str, condition: Callable[[], object]) -> None:
        def step() -> object:
            self.synchronise()
            return condition()

        wait_until(what, step)

    def run_until_ready(self, app: str, count: int) -> None:
        self.run_until(f'{count} pods of {app} are ready', lambda: sum(pod.is_ready for pod in self.of(app)) == count)

    def synchronise(self) -> None:
        listed = self.control.list('Pod', 'Service', 'Secret', 'ConfigMap', 'PersistentVolumeClaim')
        objects = {(one['kind'], one['metadata']['name']): one for one in listed}
        wanted = {one['metadata']['uid']: one for one in listed if one['kind'] == 'Pod'}
        for uid in self.by_uid.keys() - wanted.keys():
            self.by_uid[uid].stop()
            del self.by_uid[uid]
        for uid in wanted.keys() - self.by_uid.keys():
            container = Container(wanted[uid], objects, self.work / 'pods' / uid, self.work / 'claims')
            self.by_uid[uid] = Pod(container, self.images[container.spec['image'].split(':')[0]], self.network)
        for pod in self.by_uid.values():
            self.probe(pod)
        services: list[Json] = [one for one in listed if one['kind'] == 'Service']
        self.network.publish(services, [(pod.container.pod, pod.address, pod.is_ready) for pod in self.by_uid.values()])

    def probe(self, pod: Pod) -> None:
        code = pod.process.poll()
        require(code is None or (pod.is_job and code == 0), f'{pod.name} exited with {code}:\n{pod.log()[-3000:]}')
        pod.container.check_sizes()
        if not pod.is_job and pod.passes_probes() != pod.is_ready:
            pod.is_ready = not pod.is_ready
            self.control.report(pod.name, pod.is_ready, time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime()))

    def remove_all(self) -> None:
        for pod in self.by_uid.values():
            pod.remove()
