"""The steps of the run, and what each must show."""

import functools
import json
import os
import pathlib
import re
import socket
import ssl
from contextlib import ExitStack

import images
from commands import require, say
from control import ControlPlane
from network import Network
from pods import Pod, Pods
from provisions import Operator

PROGRAMS = ('tallystick-acceptor', 'tallystick-cards', 'tallystick-fx')


def play(work: pathlib.Path) -> None:
    os.umask(0o022)
    os.chdir(work)
    with ExitStack() as stack:
        network = Network(work, stack)
        built = images.build(work)
        say('buildah built the Dockerfile')
        control = ControlPlane(work / 'control', stack)
        refuses_a_privileged_pod(control)
        operator = Operator(work / 'operator', control)
        operator.prepare_ledger(stack)
        pods = Pods(work, control, network, built)
        stack.callback(pods.remove_all)
        settles(operator, pods)
        replaces_a_node(operator, pods)
        verifies(control, pods)
        runs_the_programs(operator, pods)
        fix_follows_the_active_server(operator, pods)
        for app in ('tallystick', 'tallystick-gateway', *PROGRAMS):
            say(f'{app}: {max(pod.memory_beside_heap_mib() for pod in pods.of(app))} MiB resident beside the heap')


def refuses_a_privileged_pod(control: ControlPlane) -> None:
    ran = control.attempt('run', 'privileged', '--image=tallystick', '--privileged')
    is_refused = ran.returncode != 0 and 'violates PodSecurity "restricted' in ran.stderr
    require(is_refused, f'the profile did not refuse a privileged pod: {ran.stdout}{ran.stderr}')
    say(f'{json.loads(control.run("get", "--raw", "/version"))["gitVersion"]} refused a privileged pod')


def settles(operator: Operator, pods: Pods) -> None:
    base = operator.manifests / 'kubernetes'
    operator.control.run('apply', '--dry-run=server', '--warnings-as-errors', '--kustomize', base)
    operator.control.apply(operator.manifests / 'kubernetes-production')
    pods.run_until_ready('tallystick', 3)
    pods.run_until_ready('tallystick-gateway', 2)
    operator.tallystick('ledger create EUR')
    for account in ('payer', 'payee'):
        operator.tallystick(f'account create {account} --ledger EUR --code 1')
    pay(operator, 'first', '25.00')
    say('three nodes and two gateways passed their probes, and settled a transfer')


def pay(operator: Operator, transfer: str, amount: str) -> None:
    operator.tallystick(
        f'transfer submit --id {transfer} --debit payer --credit payee --amount {amount} --ledger EUR --code 1'
    )


def replaces_a_node(operator: Operator, pods: Pods) -> None:
    operator.control.run('delete', 'pod', 'tallystick-0')
    pods.synchronise()
    pay(operator, 'second', '17.50')
    pods.run_until_ready('tallystick', 3)
    for node in range(3):
        shown = operator.tallystick(f'account show payee --url https://tallystick-{node}.tallystick:8443')
        require('42.50' in shown, f'tallystick-{node} has another balance:\n{shown}')
    say('a deleted pod stopped in time, and its successor rejoined with another address')


def verifies(control: ControlPlane, pods: Pods) -> None:
    (first,) = [pod for pod in pods.of('tallystick') if pod.name == 'tallystick-0']
    is_current = re.compile(r'^tallystick_archive(?:_copy)?_age_seconds\S* 0(?:\.0*)?$', re.MULTILINE)
    pods.run_until('the copy has all batches', lambda: len(is_current.findall(first.get('/metrics') or '')) == 2)
    for job in ('tallystick-verify', 'tallystick-verify-copy'):
        control.run('create', 'job', job, f'--from=cronjob/{job}')
    jobs = functools.partial(pods.of, 'tallystick-verify')
    pods.run_until('both jobs have succeeded', lambda: [pod.process.poll() for pod in jobs()] == [0, 0])
    for pod in jobs():
        require(
            'Intact' in pod.log() and '42.50' in pod.log(), f'{pod.name} did not verify both transfers:\n{pod.log()}'
        )
    say('the jobs verified node 1, Cassandra and the copy in S3')


def runs_the_programs(operator: Operator, pods: Pods) -> None:
    operator.prepare_programs()
    operator.control.apply(operator.manifests / 'kubernetes-programs')
    for app in (*PROGRAMS, 'tallystick-fix'):
        pods.run_until_ready(app, 2)
    for app in ('tallystick-cards', 'tallystick-fx'):
        await_active(pods, app)
    sample = 'cards authorisation sample 80.00 --host tallystick-acceptor-1 --link-tls'
    response = operator.tallystick(sample, operator.folder / 'bank')
    require('00 approved' in response, f'the acceptor responded: {response}')
    say('two pods of each program passed their probes, and an acceptor approved a sale')


def await_active(pods: Pods, app: str) -> Pod:
    active: list[Pod] = []

    def has_one() -> bool:
        active[:] = [pod for pod in pods.of(app) if pod.is_ready and pod.get('/health/active')]
        return len(active) == 1

    pods.run_until(f'one pod of {app} is active', has_one)
    return active[0]


def fix_follows_the_active_server(operator: Operator, pods: Pods) -> None:
    def reaches_fix() -> bool:
        # Several in a row, because a proxy that also chose the standby would fail every other one.
        proxies = pods.of('tallystick-fix')
        return all(shakes_hands(proxy, operator.folder / 'bank') for proxy in proxies for _ in range(4))

    pods.run_until('FIX connections reach the active server', reaches_fix)
    hanging = await_active(pods, 'tallystick-fx')
    hanging.signal('STOP')
    pods.run_until('FIX connections reach the former standby', reaches_fix)
    hanging.signal('CONT')
    pods.run_until_ready('tallystick-fx', 2)
    say('FIX connections reached only the active server, and the standby after that one hung')

    former = pods.of('tallystick-fx')
    operator.control.run('rollout', 'restart', 'deployment/tallystick-fx')
    status = ('rollout', 'status', '--watch=false', 'deployment/tallystick-fx')
    pods.run_until('the former servers have stopped', lambda: not set(former) & set(pods.of('tallystick-fx')))
    pods.run_until('the update is complete', lambda: 'successfully rolled out' in operator.control.run(*status))
    pods.run_until('FIX connections reach the updated server', reaches_fix)
    say('a rolling update of fx serve completed')


def shakes_hands(proxy: Pod, bank: pathlib.Path) -> bool:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(bank / 'ca.crt')
    context.load_cert_chain(bank / 'tls.crt', bank / 'tls.key')
    try:
        with socket.create_connection((proxy.address, 8101), timeout=5) as plain:
            context.wrap_socket(plain, server_hostname='tallystick-fix').close()
    except OSError:
        return False
    return True
