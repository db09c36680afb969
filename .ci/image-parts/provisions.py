"""What docs/operate/kubernetes.md has the operator provide: Cassandra, S3, certificates and Secrets."""

import json
import os
import pathlib
import shutil
import socket
from contextlib import ExitStack

from commands import PACKAGE, ROOT, attempt, run, server, wait_until
from control import ControlPlane
from network import HOST

PASSWORD = 'only-for-this-test'


class Operator:
    def __init__(self, folder: pathlib.Path, control: ControlPlane) -> None:
        self.folder = folder
        self.control = control
        self.manifests = folder / 'manifests'
        for kustomization in (ROOT / 'cluster-config').glob('kubernetes*'):
            shutil.copytree(kustomization, self.manifests / kustomization.name)
        self.new_key = ('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-noenc', '-days', '2')
        run(*self.new_key, '-subj', '/CN=CA', '-keyout', folder / 'ca.key', '-out', folder / 'ca.crt')

    def tallystick(self, line: str, *more: object, signer: str = 'operator') -> str:
        """Runs a command through the gateways. The words of `line` are separated by spaces."""
        variables = {name: value for name, value in os.environ.items() if not name.startswith('TALLYSTICK_')} | {
            'TALLYSTICK_URL': 'https://tallystick-gateway:8443',
            'TALLYSTICK_TLS': str(self.folder / signer),
            'TALLYSTICK_KEY': str(self.folder / signer / 'key.pem'),
            'TALLYSTICK_SNAPSHOTS': str(self.folder / 'snapshots'),
            'TALLYSTICK_CARDS_PASSWORD': PASSWORD,
        }
        return run(PACKAGE / 'bin/tallystick', *line.split(), *more, env=variables)

    def certificate(self, owner: str, *names: str) -> pathlib.Path:
        """Returns a new folder with tls.crt, tls.key and ca.crt."""
        folder = self.folder / owner
        folder.mkdir()
        shutil.copy(self.folder / 'ca.crt', folder)
        extensions = (
            'subjectAltName=' + ','.join(f'DNS:{name}' for name in names or [owner]),
            'extendedKeyUsage=serverAuth,clientAuth',
            'basicConstraints=critical,CA:FALSE',
        )
        signed = ('-CA', self.folder / 'ca.crt', '-CAkey', self.folder / 'ca.key', '-subj', f'/CN={owner}')
        files = ('-keyout', folder / 'tls.key', '-out', folder / 'tls.crt')
        run(*self.new_key, *signed, *files, *[word for one in extensions for word in ('-addext', one)])
        return folder

    def client(self, owner: str) -> pathlib.Path:
        """Returns a new folder with a certificate and key.pem."""
        folder = self.certificate(owner)
        self.tallystick('key create', folder / 'key.pem')
        return folder

    def prepare_ledger(self, stack: ExitStack) -> None:
        self.start_cassandra(stack)
        self.start_s3(stack)
        secret = self.control.create_secret
        secret('tallystick-tls', self.certificate('nodes', 'tallystick', '*.tallystick', 'tallystick-api'))
        secret('tallystick-gateway-tls', self.certificate('tallystick-gateway'))
        shown = self.tallystick('key show --json', self.client('operator') / 'key.pem')
        secret('tallystick-operator', **{'public-key': json.loads(shown)['public_key']})
        self.tallystick('log key create --origin ledger.example.com/main', self.folder / 'log')
        secret('tallystick-log', self.folder / 'log')
        wait_until('Cassandra listens', lambda: listens(9042))

    def start_cassandra(self, stack: ExitStack) -> None:
        main = pathlib.Path(__file__).with_name('Cassandra.java')
        java = ('java', '-XX:TieredStopAtLevel=1', '-cp', f'{PACKAGE}/lib/*')
        stack.enter_context(server('cassandra', *java, main, self.folder / 'cassandra'))
        self.control.create_secret('tallystick-cassandra', username='tallystick', password=PASSWORD)
        settings = self.manifests / 'kubernetes/node.conf'
        text = settings.read_text().replace('cassandra.cassandra.svc.cluster.local', HOST)
        settings.write_text(text.replace('dc1 = 3', 'dc1 = 1').replace('dc1', 'datacenter1'))

    def start_s3(self, stack: ExitStack) -> None:
        folder = self.folder / 's3'
        folder.mkdir()
        credentials = [{'accessKey': 'ledger', 'secretKey': PASSWORD}]
        identity = {'name': 'ledger', 'actions': ['Admin', 'Read', 'Write', 'List'], 'credentials': credentials}
        (folder / 'identities.json').write_text(json.dumps({'identities': [identity]}))
        options = '-ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=32'
        s3 = ('-volume.minFreeSpace=0', '-s3', f'-s3.config={folder / "identities.json"}')
        stack.enter_context(server('s3', 'weed', 'server', f'-dir={folder}', *options.split(), *s3))
        create = (
            'curl',
            '-fs',
            '--noproxy',
            '*',
            '--aws-sigv4',
            'aws:amz:us-east-1:s3',
            '--user',
            f'ledger:{PASSWORD}',
        )
        bucket = ('-X', 'PUT', 'http://127.0.0.1:8333/backup')
        wait_until('the bucket exists', lambda: attempt(*create, *bucket).returncode == 0)
        self.control.create_secret(
            'tallystick-s3',
            TALLYSTICK_ARCHIVE_COPY='s3://backup/ledger',
            AWS_ENDPOINT_URL=f'http://{HOST}:8333',
            AWS_REGION='us-east-1',
            AWS_ACCESS_KEY_ID='ledger',
            AWS_SECRET_ACCESS_KEY=PASSWORD,
        )

    def prepare_programs(self) -> None:
        secret = self.control.create_secret
        self.tallystick('ledger create OPS --id 20001 --scale 0')
        for currency in ('SGD', 'HKD'):
            self.tallystick(f'ledger create {currency}')
        for program in ('cards', 'fx'):
            roles = '--roles submit,read,admin'
            self.tallystick(f'participant create {program} --name {program} {roles},approve')
            self.tallystick(f'participant key add {program} {roles} --public-key', self.client(program) / 'key.pem')
            secret(f'tallystick-{program}', self.folder / program)
            self.tallystick(f'{program} table import', ROOT / 'examples' / program / 'tables', signer=program)
        self.admit_bank()
        keys = self.folder / 'keys.p12'
        self.tallystick('policy set control --no-approvals', signer='cards')
        self.tallystick('cards card import', ROOT / 'examples/cards/cards.csv', '--card-keys', keys, signer='cards')
        self.tallystick('cards acceptor key add', self.client('acceptor') / 'key.pem', signer='cards')
        secret('tallystick-card-keys', keys, password=PASSWORD)
        secret('tallystick-acceptor', self.folder / 'acceptor')
        secret('tallystick-acceptor-links', self.certificate('acceptor-links', 'tallystick-acceptor-1'))
        secret('tallystick-fx-fix', self.certificate('tallystick-fix'))

    def admit_bank(self) -> None:
        """The certificate in the folder bank is that of the acquirer A, and of B's FIX engine."""
        printed = run(
            'openssl', 'x509', '-noout', '-fingerprint', '-sha256', '-in', self.certificate('bank') / 'tls.crt'
        )
        fingerprint = printed.strip().split('=')[1].replace(':', '').lower()
        for program, table, text in (
            ('cards', 'links', f'member,certificate,verified\nA,{fingerprint},no\n'),
            ('fx', 'fix-sessions', 'member,comp_id,port,certificate,side_of,venue,multiplier\n'
             + f'B,BANKB,8101,{fingerprint},base,BANKB,1\n'),
        ):
            (self.folder / table).mkdir()
            (self.folder / table / f'{table}.csv').write_text(text)
            self.tallystick(f'{program} table import', self.folder / table, signer=program)


def listens(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(('127.0.0.1', port)) == 0
