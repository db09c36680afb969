"""Kubernetes' control plane: etcd, the API server and the controller manager."""

import http.client
import json
import pathlib
import secrets
import ssl
import subprocess
from contextlib import ExitStack, closing

from commands import PATIENCE_S, Json, attempt, require, run, server, wait_until
from network import HOST, NAMESPACE


class ControlPlane:
    """Has one namespace, which enforces the restricted pod security profile."""

    def __init__(self, folder: pathlib.Path, stack: ExitStack) -> None:
        folder.mkdir()
        config, key, token = folder / 'kubeconfig', folder / 'accounts.key', secrets.token_hex()
        self.folder = folder
        self.token = token
        self.kubectl = ('kubectl', '--kubeconfig', config, '--cache-dir', folder / 'cache', '--namespace', NAMESPACE)
        (folder / 'tokens').write_text(f'{token},admin,admin,system:masters\n')
        run('openssl', 'genrsa', '-out', key, '2048')
        cluster = {'server': f'https://{HOST}:6443', 'certificate-authority': str(folder / 'apiserver.crt')}
        settings = {
            'clusters': [{'name': 'test', 'cluster': cluster}],
            'users': [{'name': 'admin', 'user': {'token': token}}],
            'contexts': [{'name': 'test', 'context': {'cluster': 'test', 'user': 'admin'}}],
            'current-context': 'test',
        }
        config.write_text(json.dumps({'apiVersion': 'v1', 'kind': 'Config', **settings}))
        options = (
            '--etcd-servers=http://127.0.0.1:2379',
            f'--advertise-address={HOST}',
            f'--cert-dir={folder}',
            f'--token-auth-file={folder / "tokens"}',
            '--authorization-mode=RBAC',
            '--service-cluster-ip-range=10.1.0.0/24',
            '--service-account-issuer=https://kubernetes.default.svc',
            f'--service-account-key-file={key}',
            f'--service-account-signing-key-file={key}',
            # As in most clusters, so that only the namespace's profile refuses a privileged pod.
            '--allow-privileged',
        )
        stack.enter_context(server('etcd', 'etcd', '--data-dir', folder / 'etcd'))
        stack.enter_context(server('kube-apiserver', 'kube-apiserver', *options))
        wait_until('the API server is ready', lambda: self.attempt('get', '--raw', '/readyz').returncode == 0)
        controllers = '--controllers=serviceaccount,deployment,replicaset,statefulset,job,horizontalpodautoscaling'
        manager = ('kube-controller-manager', f'--kubeconfig={config}', '--leader-elect=false', '--secure-port=0')
        stack.enter_context(server('kube-controller-manager', *manager, controllers))
        self.run('create', 'namespace', NAMESPACE)
        labels = [f'pod-security.kubernetes.io/{mode}=restricted' for mode in ('enforce', 'warn')]
        self.run('label', 'namespace', NAMESPACE, *labels)
        wait_until('the controllers run', lambda: self.list('ServiceAccount'))

    def run(self, *arguments: object) -> str:
        return run(*self.kubectl, *arguments)

    def attempt(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        return attempt(*self.kubectl, *arguments)

    def request(self, method: str, path: str, body: Json | None = None) -> Json:
        """For the requests of every second, because kubectl takes much CPU time to start."""
        trust = ssl.create_default_context(cafile=self.folder / 'apiserver.crt')
        headers = {'Authorization': f'Bearer {self.token}', 'Content-Type': 'application/merge-patch+json'}
        with closing(http.client.HTTPSConnection(HOST, 6443, timeout=PATIENCE_S, context=trust)) as connection:
            connection.request(
                method, f'/api/v1/namespaces/{NAMESPACE}/{path}', json.dumps(body) if body else None, headers
            )
            response = connection.getresponse()
            text = response.read()
        # A controller may have deleted the object meanwhile.
        require(response.status in (200, 404), f'{method} {path} returned {text.decode()}')
        return dict(json.loads(text))

    def list(self, *kinds: str) -> list[Json]:
        return [one | {'kind': kind} for kind in kinds for one in self.request('GET', f'{kind.lower()}s')['items']]

    def apply(self, folder: pathlib.Path) -> None:
        """The profile is enforced only on pods; for their templates, it causes a warning."""
        self.run('apply', '--warnings-as-errors', '--validate=strict', '--kustomize', folder)

    def create_secret(self, name: str, *files: pathlib.Path, **values: str) -> None:
        literals = [f'--from-literal={key}={value}' for key, value in values.items()]
        self.run('create', 'secret', 'generic', name, *[f'--from-file={file}' for file in files], *literals)

    def report(self, pod: str, is_ready: bool, since: str) -> None:
        ready = {'type': 'Ready', 'status': str(is_ready), 'lastTransitionTime': since}
        self.request('PATCH', f'pods/{pod}/status', {'status': {'phase': 'Running', 'conditions': [ready]}})
