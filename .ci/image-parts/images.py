"""Builds the images with buildah. No registry is used: the base images consist of this machine's programs."""

import dataclasses
import json
import os
import pathlib
import re
import shutil

from commands import ROOT, Failed, Json, attempt, run

# What the Dockerfile, the launcher and the manifests' commands use.
TOOLS = ('sh', 'dirname', 'grep', 'head', 'mkfifo', 'mktemp', 'readlink', 'rm', 'sed', 'sleep', 'useradd')
JAVA_HOME = 'opt/java/openjdk'


@dataclasses.dataclass(frozen=True)
class Image:
    files: pathlib.Path
    config: Json


def build(work: pathlib.Path) -> dict[str, Image]:
    """Returns the images by the names that the manifests use."""
    buildah = ('buildah', '--root', work / 'images', '--runroot', work / 'buildah', '--storage-driver', 'vfs')

    def base(name: str, files: pathlib.Path, *settings: str) -> None:
        container = run(*buildah, 'from', 'scratch').strip()
        run(*buildah, 'copy', container, files, '/')
        run(*buildah, 'config', '--env', f'PATH=/{JAVA_HOME}/bin:/bin', *settings, container)
        run(*buildah, 'commit', '--rm', container, name)

    def unpack(name: str) -> Image:
        container = run(*buildah, 'from', '--pull-never', name).strip()
        config = json.loads(run(*buildah, 'inspect', '--type', 'image', name))['OCIv1']['config']
        return Image(pathlib.Path(run(*buildah, 'mount', container).strip()), config)

    base('java', with_java(system(work / 'java', TOOLS)), '--env', f'JAVA_HOME=/{JAVA_HOME}')
    base('haproxy', system(work / 'haproxy', ('haproxy',)))
    options = ('--pull-never', '--from', 'localhost/java', '--network', 'host', '--runtime', 'runc')
    dockerfile = ROOT / 'cluster-config/kubernetes/Dockerfile'
    run(*buildah, 'build', *options, '--file', dockerfile, '--tag', 'tallystick', ROOT)
    return {name: unpack(name) for name in ('tallystick', 'haproxy')}


def system(root: pathlib.Path, tools: tuple[str, ...]) -> pathlib.Path:
    for folder in ('bin', 'etc', 'tmp'):
        (root / folder).mkdir(parents=True)
    (root / 'etc/passwd').write_text('root:x:0:0::/root:/bin/sh\n')
    (root / 'etc/group').write_text('root:x:0:\n')
    (root / 'etc/nsswitch.conf').write_text('passwd: files\ngroup: files\nhosts: files dns\n')
    for tool in tools:
        shutil.copy(find(tool), root / 'bin' / tool)
        add_libraries(root, find(tool))
    return root


def with_java(root: pathlib.Path) -> pathlib.Path:
    home = pathlib.Path(os.environ.get('JAVA_HOME') or find('java').parents[1])
    # Debian's Java has links into /etc, and to files of packages that need not be installed.
    for file in home.rglob('*'):
        name = file.relative_to(home)
        if file.is_file() and name.parts[0] in ('bin', 'conf', 'lib', 'release'):
            (root / JAVA_HOME / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, root / JAVA_HOME / name)
            if file.suffix == '.so':
                add_libraries(root, file, home)
    # Native code in the jars is linked against these parts of an older C library.
    for folder in [libc.parent for libc in root.rglob('libc.so.6')]:
        for part in ('libdl.so.2', 'libpthread.so.0', 'librt.so.1'):
            shutil.copy(pathlib.Path('/') / folder.relative_to(root) / part, folder)
    return root


def add_libraries(root: pathlib.Path, program: pathlib.Path, but: pathlib.Path | None = None) -> None:
    for library in map(pathlib.Path, re.findall(r'(/\S+) \(0x', attempt('ldd', program).stdout)):
        copy = root / library.relative_to('/')
        if but not in library.parents and not copy.exists():
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(library, copy)


def find(tool: str) -> pathlib.Path:
    found = shutil.which(tool)
    if not found:
        raise Failed(f'{tool} is not on the PATH')
    return pathlib.Path(found).resolve()
