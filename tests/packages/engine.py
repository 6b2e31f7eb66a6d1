# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Docker engine and the images that the Compose file names: the host's engine, or else Debian's on a node of its own."""

import atexit
import contextlib
import functools
import os
import pathlib
import shlex
import shutil
import subprocess
import unittest
from collections.abc import Callable, Iterator

from sandbox import CannotBeHad, SandboxError, fetch_conda, process
from sandbox.flavours import flavour
from sandbox.paths import cache_root, locked

from .platforms import REPOSITORY, Platform
from .root import Root, run

LIMIT = 300  # seconds, against hangs
_HERE = pathlib.Path(__file__).parent
_CCACHE = "/root/.cache/ccache"


class Host:
    """Runs commands on this machine."""

    prefix: tuple[str, ...] = ()

    def attempt(self, script: str, given: str = "", folder: pathlib.Path = REPOSITORY) -> subprocess.CompletedProcess:
        return subprocess.run([*self.prefix, "bash", "-eo", "pipefail", "-c", script], input=given, cwd=folder, capture_output=True,
                              text=True, check=False)

    def output(self, script: str, given: str = "", folder: pathlib.Path = REPOSITORY) -> str:
        """The output of a command that must succeed."""
        done = self.attempt(script, given, folder)
        if done.returncode:
            raise SandboxError(f"{script}: exit code {done.returncode}\n" + "\n".join((done.stdout + done.stderr).splitlines()[-40:]))
        return done.stdout


class Node(Host):
    """Runs commands on the node of node.sh, which ends with this process. Its images are kept in the cache."""

    def __init__(self) -> None:
        if os.getuid() != 0 or not pathlib.Path("/sys/fs/cgroup/cpuset/cpuset.cpus").exists():
            raise CannotBeHad("a node for containers needs root and cgroup v1")
        self.folder = cache_root().parent / "platforms/node"
        self.prefix = ("env", f"NODE={self.folder}", str(_HERE / "node.sh"))
        ending = contextlib.ExitStack()
        atexit.register(ending.close)
        ending.enter_context(locked(self.folder / "lock"))
        (self.folder / "ready").unlink(missing_ok=True)
        self._parent = subprocess.Popen([*self.prefix, "up"], stdin=subprocess.DEVNULL)
        ending.callback(self._end)
        process.wait_until(lambda: (self.folder / "ready").exists() or self._parent.poll() is not None, LIMIT, "the node starts")
        if self._parent.poll() is not None:
            ending.close()  # the next test tries again, and needs the lock
            raise CannotBeHad("the namespaces for a node cannot be made here")
        children = pathlib.Path(f"/proc/{self._parent.pid}/task/{self._parent.pid}/children")
        (self.folder / "pid").write_text(children.read_text(encoding="ascii").strip(), encoding="ascii")

    def _end(self) -> None:
        self._parent.kill()
        self._parent.wait()
        with contextlib.suppress(SandboxError):
            process.wait_until(lambda: not subprocess.run([*self.prefix, "down"], capture_output=True, check=False).returncode, 30, "", 0.5)

    def install(self, name: str, package: str, folder: str = "bin") -> None:
        """Links the programs of a package of conda-forge into a folder of the node."""
        fetch_conda.fetch(cache_root() / name, package, print)
        (self.folder / folder).mkdir(parents=True, exist_ok=True)
        for program in (cache_root() / name / "root/bin").iterdir():
            (self.folder / folder / program.name).unlink(missing_ok=True)
            (self.folder / folder / program.name).symlink_to(program)


@contextlib.contextmanager
def skipped_if_missing(test: unittest.TestCase) -> Iterator[None]:
    try:
        yield
    except CannotBeHad as error:
        print(f"\nskipped {test.id()}: {error}", end="\n... ")  # a line for the summary of ./dev test
        raise unittest.SkipTest(str(error)) from error


@functools.cache
def node() -> Node:
    return Node()


@functools.cache
def docker() -> Host:
    """Where `docker` works, with the images baton, mysql:8.4 and haproxy:2.6. Raises CannotBeHad."""
    host = Host()
    if host.attempt("docker info").returncode == 0:
        if host.attempt("docker pull mysql:8.4 && docker pull haproxy:2.6").returncode:
            raise CannotBeHad("the host's Docker cannot pull images")
        host.output("docker build -f resources/container/Dockerfile -t baton .")
        return host
    if not shutil.which("dockerd") or not shutil.which("mmdebstrap"):
        raise CannotBeHad("no Docker engine runs, and dockerd or mmdebstrap is missing")
    own = node()
    own.install("docker-compose", "docker-compose", "home/.docker/cli-plugins")
    own.output('setsid dockerd >"$NODE/logs/dockerd.log" 2>&1 </dev/null &')
    process.wait_until(lambda: own.attempt("docker info").returncode == 0, LIMIT, "Docker starts", 0.5)
    _make_base_images(own)
    _build_baton(own)
    return own


def _make_base_images(own: Node) -> None:
    """The node cannot pull or install, so these stand for the official images, and have all packages that the Dockerfile installs."""
    def make(name: str, fill: Callable[[pathlib.Path], object], *changes: str) -> None:
        if own.attempt(f"docker image inspect {name}").returncode == 0:
            return
        folder = own.folder / "image"
        shutil.rmtree(folder, ignore_errors=True)
        fill(folder)
        options = shlex.join(f"--change={one}" for one in changes)
        own.output(f"tar -C {shlex.quote(str(folder))} -c . | docker import {options} - {name}")
        shutil.rmtree(folder)

    def builder(folder: pathlib.Path) -> None:
        platform = Platform("builder", "bookworm")
        platform.run('say() { echo "$*"; }; die() { say "$*"; exit 1; }; . resources/dev/toolchain.sh; . resources/dev/packages.sh; '
                     "need build; apt-get clean")
        platform.folder.rename(folder)
        shutil.rmtree(folder / "src")

    def mysql(folder: pathlib.Path) -> None:
        Root(folder, [], "bookworm").run("sh", "-ec", "useradd --uid 999 --user-group mysql; install -d -o mysql -g mysql /var/lib/mysql")
        flavour("mysql84").fetch(print)
        fetch_conda.fetch(cache_root() / "mysql84-client", "mysql-client=8.4.2", print)
        for name in ("mysql84", "mysql84-client"):
            run(["cp", "-a", str(cache_root() / name / "root"), str(folder / "opt" / name)])

    path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
    make("debian:12-slim", lambda folder: Root(folder, [], "bookworm", ["ca-certificates", "curl", "jq", "tini"]), f"ENV PATH={path}")
    make("localhost/packages", builder, f"ENV PATH={path}")
    make("mysql:8.4", mysql, f"ENV PATH=/opt/mysql84/bin:/opt/mysql84-client/bin:{path}", "VOLUME /var/lib/mysql")
    make("haproxy:2.6", lambda folder: Root(folder, [], "bookworm", ["haproxy"]), f"ENV PATH={path}", "USER 99",
         'CMD ["haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]')


def _build_baton(own: Node) -> None:
    """The build stage begins with the compiler cache of the last run, or else with the host's, which the suite `image` fills."""
    if own.attempt("docker image inspect localhost/builder").returncode:
        cache = Host().attempt("ccache --get-config cache_dir").stdout.strip()
        if os.path.isdir(cache):
            own.output(f"docker build -t localhost/builder -f - {shlex.quote(cache)}", f"FROM localhost/packages\nCOPY . {_CCACHE}\n")
        else:
            own.output("docker tag localhost/packages localhost/builder")
    sources = shlex.quote(str(own.folder / "sources.tar"))  # the same for both builds, even if somebody edits meanwhile
    build = f"docker build - <{sources} -f resources/container/Dockerfile --build-arg BUILD_BASE=localhost/builder " \
            "--build-arg MICROMAMBA=localhost/packages"
    own.output(f"tar --exclude=./build -cf {sources} . && {build} --target build -t localhost/built && {build} -t baton")
    own.output(f"rm {sources} && docker tag baton container-baton")  # the name that Compose gives it
    own.output("docker build -t localhost/builder - && docker rmi localhost/built && docker image prune --force",
               f"FROM localhost/packages\nCOPY --from=localhost/built {_CCACHE} {_CCACHE}\n")
