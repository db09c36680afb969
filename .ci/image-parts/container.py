"""Translates a pod's specification into a bundle for runc, as a kubelet and its runtime would."""

import base64
import dataclasses
import os
import pathlib
import re

from commands import Failed, Json, attempt, require
from images import Image

# Fields that are translated, or that change nothing here. Any other fails the run, so that none is silently ignored.
KNOWN = {
    *('name', 'image', 'imagePullPolicy', 'command', 'args', 'env', 'envFrom', 'ports', 'resources', 'lifecycle'),
    *('securityContext', 'volumeMounts', 'startupProbe', 'livenessProbe', 'readinessProbe'),
    *('terminationMessagePath', 'terminationMessagePolicy'),
}
SYSTEM_MOUNTS = (
    {'destination': '/proc', 'type': 'proc', 'source': 'proc'},
    {'destination': '/dev', 'type': 'tmpfs', 'source': 'tmpfs', 'options': ['nosuid', 'mode=755']},
    {'destination': '/dev/shm', 'type': 'tmpfs', 'source': 'shm', 'options': ['nosuid', 'mode=1777', 'size=64m']},
    {'destination': '/sys', 'type': 'sysfs', 'source': 'sysfs', 'options': ['ro']},
    {'destination': '/sys/fs/cgroup', 'type': 'cgroup', 'source': 'cgroup', 'options': ['ro']},
)


@dataclasses.dataclass(frozen=True)
class Container:
    """A pod's only container. `objects` are those of its namespace, by kind and name."""

    pod: Json
    objects: dict[tuple[str, str], Json]
    folder: pathlib.Path
    claims: pathlib.Path

    @property
    def spec(self) -> Json:
        (only,) = self.pod['spec']['containers']
        return dict(only)

    def config(self, image: Image, network: pathlib.Path, address: str, resolver: pathlib.Path) -> Json:
        """Creates the volumes, and returns the content of config.json."""
        require(self.spec.keys() <= KNOWN, f'not translated for runc: {self.spec.keys() - KNOWN}')
        security = self.pod['spec']['securityContext'] | self.spec['securityContext']
        require(security['capabilities'] == {'drop': ['ALL']}, 'capabilities are not translated for runc')
        host = self.pod['metadata']['name']
        hosts = self.folder / 'hosts'
        hosts.write_text(f'127.0.0.1 localhost\n{address} {host}\n')
        variables = self.variables()
        words = self.spec.get('command', image.config.get('Entrypoint')) + self.spec.get('args', [])
        groups = [security['fsGroup']] if 'fsGroup' in security else []
        inherited = {
            name: os.environ[name] for name in ('TALLYSTICK_WARM_UP', 'JAVA_TOOL_OPTIONS') if name in os.environ
        }
        limit = bytes_of(self.spec['resources']['limits']['memory'])
        return {
            'ociVersion': '1.0.2',
            'hostname': host,
            'root': {'path': str(image.files), 'readonly': security['readOnlyRootFilesystem']},
            'process': {
                'args': [expand(word, variables) for word in words],
                'env': image.config['Env'] + [f'{name}={value}' for name, value in (inherited | variables).items()],
                'cwd': image.config.get('WorkingDir', '/'),
                'user': {'uid': security['runAsUser'], 'gid': security['runAsGroup'], 'additionalGids': groups},
                'noNewPrivileges': not security['allowPrivilegeEscalation'],
                'capabilities': {},
            },
            'mounts': [
                *SYSTEM_MOUNTS,
                bind(hosts, '/etc/hosts', True),
                bind(resolver, '/etc/resolv.conf', True),
                *[self.mount(mount, security.get('fsGroup')) for mount in self.spec['volumeMounts']],
            ],
            'linux': {
                'resources': {'memory': {'limit': limit}},
                'namespaces': [
                    *[{'type': kind} for kind in ('pid', 'ipc', 'uts', 'mount')],
                    {'type': 'network', 'path': str(network)},
                ],
            },
        }

    def check_sizes(self) -> None:
        """A kubelet evicts a pod whose temporary files exceed their limit."""
        for volume in self.pod['spec']['volumes']:
            if 'emptyDir' in volume:
                used = attempt('du', '--summarize', '--block-size=1', self.folder / volume['name']).stdout.split()[0]
                require(int(used) <= bytes_of(volume['emptyDir']['sizeLimit']), f'{used} bytes exceed {volume}')

    def variables(self) -> dict[str, str]:
        found: dict[str, str] = {}
        for source in self.spec.get('envFrom', []):
            kind, reference = ('Secret', 'secretRef') if 'secretRef' in source else ('ConfigMap', 'configMapRef')
            found |= {key: value.decode() for key, value in self.data(kind, source[reference]).items()}
        for variable in self.spec.get('env', []):
            match variable:
                case {'value': value}:
                    found[variable['name']] = expand(value, found)
                case {'valueFrom': {'secretKeyRef': secret}}:
                    found[variable['name']] = self.data('Secret', secret)[secret['key']].decode()
                case {'valueFrom': {'fieldRef': {'fieldPath': path}}}:
                    found[variable['name']] = self.pod['metadata'][path.removeprefix('metadata.')]
                case _:
                    raise Failed(f'not translated for runc: {variable}')
        return found

    def data(self, kind: str, reference: Json) -> dict[str, bytes]:
        name = reference.get('secretName') or reference['name']
        require((kind, name) in self.objects or reference.get('optional'), f'the {kind} {name} is missing')
        data = self.objects.get((kind, name), {}).get('data', {})
        return {key: base64.b64decode(value) if kind == 'Secret' else value.encode() for key, value in data.items()}

    def mount(self, mount: Json, group: int | None) -> Json:
        (volume,) = [volume for volume in self.pod['spec']['volumes'] if volume['name'] == mount['name']]
        source = self.folder / volume['name']
        is_read_only = mount.get('readOnly', False)
        match volume:
            case {'emptyDir': _}:
                source.mkdir()
                source.chmod(0o777)
            case {'persistentVolumeClaim': {'claimName': name}}:
                require(('PersistentVolumeClaim', name) in self.objects, f'the claim {name} is missing')
                source = self.claims / name
                source.mkdir(parents=True, exist_ok=True)
                # A new disk belongs to root, and has this folder if it is formatted as ext4.
                (source / 'lost+found').mkdir(exist_ok=True)
                if group:
                    for folder in (source, source / 'lost+found'):
                        os.chown(folder, 0, group)
                        folder.chmod(0o2775)
            case {'secret': secret}:
                project(source, self.data('Secret', secret), secret['defaultMode'], group)
            case {'configMap': config}:
                project(source, self.data('ConfigMap', config), config['defaultMode'], group)
            case _:
                raise Failed(f'not translated for runc: {volume}')
        return bind((source / mount.get('subPath', '')).resolve(), mount['mountPath'], is_read_only)


def project(folder: pathlib.Path, files: dict[str, bytes], mode: int, group: int | None) -> None:
    """Like a kubelet's: the files belong to root, and are reached through links."""
    (folder / '..data').mkdir(parents=True)
    for name, content in files.items():
        file = folder / '..data' / name
        file.write_bytes(content)
        os.chown(file, 0, group or 0)
        file.chmod(mode)
        (folder / name).symlink_to(f'..data/{name}')


def bind(source: pathlib.Path, destination: str, is_read_only: bool) -> Json:
    options = ['bind', 'ro' if is_read_only else 'rw']
    return {'destination': destination, 'type': 'bind', 'source': str(source), 'options': options}


def expand(text: str, variables: dict[str, str]) -> str:
    """Kubernetes replaces $(NAME) if the variable exists, and $$ by $."""
    return re.sub(
        r'\$\$|\$\(([^)]*)\)', lambda found: '$' if found[0] == '$$' else variables.get(found[1], found[0]), text
    )


def bytes_of(quantity: str) -> int:
    return int(quantity[:-2]) << {'Mi': 20, 'Gi': 30}[quantity[-2:]]
