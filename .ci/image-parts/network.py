"""A bridge with a network namespace for each pod, and the DNS names of Services."""

import pathlib
import signal
from contextlib import ExitStack

from commands import Json, require, run, server

# This script's address, with the API server, DNS, Cassandra and S3.
HOST = '10.0.0.254'
NAMESPACE = 'ledger'
DOMAIN = f'{NAMESPACE}.svc.cluster.local'

# Cassandra and SeaweedFS listen only on loopback.
TO_LOOPBACK = f"""table ip loopback {{
  chain arriving {{
    type nat hook prerouting priority -100; ip daddr {HOST} tcp dport {{ 8333, 9042 }} dnat to 127.0.0.1;
  }}
}}"""


class Network:
    def __init__(self, work: pathlib.Path, stack: ExitStack) -> None:
        require(not run('ip', '-oneline', 'address'), 'this is not a new network namespace')
        self.work = work
        self.stack = stack
        self.pods = 0
        self.resolver = work / 'resolv.conf'
        self.names = work / 'names'
        ip('link set lo up', 'link add pods type bridge', f'address add {HOST}/24 dev pods', 'link set pods up')
        # A bridge otherwise takes the lowest address of its ports, which changes as pods come and go.
        ip('link set pods address 02:00:00:00:00:fe')
        pathlib.Path('/proc/sys/net/ipv4/conf/pods/route_localnet').write_text('1')
        run('nft', '--file', '-', stdin=TO_LOOPBACK)
        self.resolver.write_text(f'nameserver {HOST}\nsearch {DOMAIN}\noptions ndots:5\n')
        run('mount', '--bind', self.resolver, '/etc/resolv.conf')
        self.names.write_text('')
        options = ('--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--local=/#/')
        self.dns = stack.enter_context(server('dns', 'dnsmasq', *options, f'--addn-hosts={self.names}'))

    def connect(self) -> tuple[pathlib.Path, str]:
        """Returns a new network namespace and its address."""
        self.pods += 1
        namespace, address, port = self.work / f'net-{self.pods}', f'10.0.0.{self.pods}', f'pod{self.pods}'
        namespace.touch()
        run('unshare', f'--net={namespace}', 'true')
        self.stack.callback(run, 'umount', namespace)
        ip(f'link add {port} type veth peer name eth0 netns {namespace}', f'link set {port} master pods up')
        inside = f'link set lo up\naddress add {address}/24 dev eth0\nlink set eth0 up\n'
        run('nsenter', f'--net={namespace}', 'ip', '-batch', '-', stdin=inside)
        return namespace, address

    def publish(self, services: list[Json], pods: list[tuple[Json, str, bool]]) -> None:
        """Takes each pod with its address and readiness. Without kube-proxy, every Service is as if headless."""
        lines = []
        for service in services:
            name, spec = service['metadata']['name'], service['spec']
            for pod, address, is_ready in pods:
                is_selected = spec['selector'].items() <= pod['metadata']['labels'].items()
                if is_selected and (is_ready or spec.get('publishNotReadyAddresses')):
                    lines.append(f'{address} {name}.{DOMAIN}\n')
                    if pod['spec'].get('subdomain') == name:
                        lines.append(f'{address} {pod["spec"]["hostname"]}.{name}.{DOMAIN}\n')
        if ''.join(lines) != self.names.read_text():
            self.names.write_text(''.join(lines))
            self.dns.send_signal(signal.SIGHUP)


def ip(*commands: str) -> None:
    run('ip', '-batch', '-', stdin='\n'.join(commands) + '\n')
