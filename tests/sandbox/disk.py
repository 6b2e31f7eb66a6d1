# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A disk whose power can be cut: an ext4 image in a file, which then loses what was not synced. Needs root.

    with Disk(directory) as disk:   # the directory keeps its files, and is now on that disk
        ...
        disk.cut_power()            # suspend the processes that use it before, and kill them afterwards
        disk.restore_power()
"""

import fcntl
import os
import pathlib
import shutil
import struct
import subprocess

from .errors import SandboxError

_EXT4_IOC_SHUTDOWN = 0x8004587D
_WITHOUT_FLUSHING_THE_JOURNAL = 2


class CannotMount(SandboxError):
    """A privilege, a loop device or mkfs.ext4 is missing."""


class Disk:
    """The image lies beside the directory, and takes only the space that is used."""

    def __init__(self, directory: pathlib.Path, megabytes: int = 2048) -> None:
        self.directory, self._megabytes = directory, megabytes
        self._image = directory.with_name(f"{directory.name}.ext4")

    def __enter__(self) -> "Disk":
        """No process may use the directory. The files that it has already are synced."""
        self.directory.mkdir(parents=True, exist_ok=True)
        try:
            _run("mkfs.ext4", "-q", "-F", "-b", "4096", "-m", "0", "-N", "8192", "-J", "size=16", "-d", str(self.directory),
                 str(self._image), f"{self._megabytes}M")
            self._mount()
        except (SandboxError, FileNotFoundError) as error:
            self._image.unlink(missing_ok=True)
            raise CannotMount(f"no disk can be mounted here: {error}") from error
        (self.directory / "lost+found").rmdir()  # a server would take it for a schema
        self.sync()
        return self

    def __exit__(self, *_: object) -> None:
        self._unmount()
        self._image.unlink(missing_ok=True)

    def sync(self) -> None:
        """What has been written so far survives a power failure."""
        _run("sync", "--file-system", str(self.directory))

    def cut_power(self) -> None:
        """Nothing more reaches the image, and a process that still runs gets I/O errors."""
        handle = os.open(self.directory, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.ioctl(handle, _EXT4_IOC_SHUTDOWN, struct.pack("I", _WITHOUT_FLUSHING_THE_JOURNAL))
        finally:
            os.close(handle)

    def restore_power(self) -> None:
        """Mounts a copy, because an open file or another mount namespace may keep the stopped file system on its image."""
        self._unmount()
        copy = self._image.with_suffix(".copy")
        _run("cp", "--sparse=always", str(self._image), str(copy))
        copy.replace(self._image)
        self.directory.mkdir()
        self._mount()

    def _mount(self) -> None:
        _run("mount", "-t", "ext4", "-o", "loop,noinit_itable", str(self._image), str(self.directory))

    def _unmount(self) -> None:
        """Each `ip netns exec` has copied the mount. Removing the directory ends those copies, and so frees the loop device."""
        subprocess.run(["umount", "--lazy", str(self.directory)], capture_output=True, check=False)
        shutil.rmtree(self.directory, ignore_errors=True)


def _run(*argv: str) -> None:
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SandboxError(f"{' '.join(argv)}: {' '.join(done.stderr.split()) or 'failed'}")
