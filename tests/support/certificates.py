# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`certificates.py FOLDER`: certificates and keys for tests of TLS, all in PEM, made anew each time.

ca.pem                      the authority; ca2.pem, ca2.key are another one
server.pem, server.key      of localhost and 127.0.0.1, valid for a month; renewed.pem is its next one
expired.pem, future.pem     of the same key, at other times; soon.pem expires in a day; elsewhere.pem is of another host
names.pem                   of db1.example, *.pool.example, 10.1.2.3 and fd00::7, with another common name
common.pem                  of common.example, by its common name alone
address.pem                 of 127.0.0.1 alone
old.pem, old.key            without a host name, self-signed; RSA, as MySQL 5.6 takes them
chain.pem                   server.pem with its authority behind it
server-locked.key           the same key, encrypted with the passphrase `open sesame`
other.key, ed.key           keys without a certificate; the second of a kind that Baton does not take
dba.pem, web.pem, none.pem  clients of the units (dba, ops), (web) and of none, each with NAME.key
nameless.pem, nameless.key  a client without a common name
forged.pem                  a client of the unit dba, signed by ca2; late.pem is of dba and expired
"""

import datetime
import ipaddress
import pathlib
import sys

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

NOW = datetime.datetime.now(datetime.UTC).replace(microsecond=0, tzinfo=None)
DAY = datetime.timedelta(days=1)
PASSPHRASE = "open sesame"


def name(common: str, units: tuple[str, ...] = ()) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, unit) for unit in units]
                     + [x509.NameAttribute(NameOID.COMMON_NAME, common)])


class Maker:
    """Signs certificates and writes them down."""

    def __init__(self, folder: pathlib.Path, file: str) -> None:
        self.folder, self.name = folder, name(f"test authority {file}")
        self.key = self.new_key(file)
        # Python 3.13 refuses an authority without key usage, and certificates without key identifiers.
        usage = x509.KeyUsage(digital_signature=True, content_commitment=False, key_encipherment=False, data_encipherment=False,
                              key_agreement=False, key_cert_sign=True, crl_sign=True, encipher_only=False, decipher_only=False)
        self.write(file, self.signed(self.builder(self.name, self.key).add_extension(usage, critical=True).add_extension(
            x509.BasicConstraints(ca=True, path_length=None), critical=True)))

    def write(self, file: str, certificate: x509.Certificate) -> None:
        (self.folder / f"{file}.pem").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))

    def write_key(self, file: str, key, passphrase: str = "") -> None:
        way = serialization.BestAvailableEncryption(passphrase.encode()) if passphrase else serialization.NoEncryption()
        path = self.folder / f"{file}.key"
        path.write_bytes(key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, way))
        path.chmod(0o600)

    def new_key(self, file: str) -> ec.EllipticCurvePrivateKey:
        key = ec.generate_private_key(ec.SECP256R1())
        self.write_key(file, key)
        return key

    def builder(self, subject: x509.Name, key, begins=NOW - DAY, ends=NOW + 2 * DAY) -> x509.CertificateBuilder:
        return (x509.CertificateBuilder().subject_name(subject).issuer_name(self.name).public_key(key.public_key())
                .serial_number(x509.random_serial_number()).not_valid_before(begins).not_valid_after(ends)
                .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
                .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(self.key.public_key()), critical=False))

    def signed(self, builder: x509.CertificateBuilder) -> x509.Certificate:
        return builder.sign(self.key, hashes.SHA256())

    def server(self, file: str, key, host: str = "localhost", **times) -> None:
        names = [x509.DNSName(host)] + ([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))] if host == "localhost" else [])
        self.write(file, self.signed(self.builder(name(host), key, **times).add_extension(
            x509.SubjectAlternativeName(names), critical=False)))

    def names(self, file: str, key, *names: x509.GeneralName) -> None:
        builder = self.builder(name(f"{file}.example"), key)
        self.write(file, self.signed(builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
                                     if names else builder))

    def client(self, file: str, units: tuple[str, ...], **times) -> None:
        self.write(file, self.signed(self.builder(name(f"client {file}", units), self.new_key(file), **times).add_extension(
            x509.ExtendedKeyUsage([ExtendedKeyUsageOID.CLIENT_AUTH]), critical=False)))


def old(folder: pathlib.Path) -> None:
    key = rsa.generate_private_key(65537, 2048)
    subject = name("old")
    certificate = (x509.CertificateBuilder().subject_name(subject).issuer_name(subject).public_key(key.public_key())
                   .serial_number(x509.random_serial_number()).not_valid_before(NOW - DAY).not_valid_after(NOW + DAY)
                   .sign(key, hashes.SHA256()))
    (folder / "old.pem").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))
    (folder / "old.key").write_bytes(key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.TraditionalOpenSSL, serialization.NoEncryption()))


def make(folder: pathlib.Path) -> None:
    authority, other = Maker(folder, "ca"), Maker(folder, "ca2")
    key = authority.new_key("server")
    authority.server("server", key, ends=NOW + 30 * DAY)
    authority.server("renewed", key, ends=NOW + 40 * DAY)
    authority.server("soon", key, ends=NOW + DAY)
    authority.server("expired", key, begins=NOW - 3 * DAY, ends=NOW - DAY)
    authority.server("future", key, begins=NOW + DAY)
    authority.server("elsewhere", key, host="elsewhere.example", ends=NOW + 30 * DAY)
    authority.names("names", key, x509.DNSName("db1.example"), x509.DNSName("*.pool.example"),
                    x509.IPAddress(ipaddress.ip_address("10.1.2.3")), x509.IPAddress(ipaddress.ip_address("fd00::7")))
    authority.names("common", key)
    authority.names("address", key, x509.IPAddress(ipaddress.ip_address("127.0.0.1")))
    old(folder)
    (folder / "chain.pem").write_bytes((folder / "server.pem").read_bytes() + (folder / "ca.pem").read_bytes())
    authority.write_key("server-locked", key, PASSPHRASE)
    authority.new_key("other")
    authority.write_key("ed", ed25519.Ed25519PrivateKey.generate())
    authority.client("dba", ("dba", "ops"))
    authority.client("web", ("web",))
    authority.client("none", ())
    authority.write("nameless", authority.signed(authority.builder(
        x509.Name([x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, "dba")]), authority.new_key("nameless"))))
    authority.client("late", ("dba",), begins=NOW - 3 * DAY, ends=NOW - DAY)
    other.client("forged", ("dba",))


if __name__ == "__main__":
    make(pathlib.Path(sys.argv[1]))
