// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/tlsprobe.h"

#include <QFile>
#include <QHostAddress>
#include <fcntl.h>
#include <memory>
#include <netdb.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace baton {

namespace {

template<auto free>
struct Freeing {
    template<typename T>
    void operator()(T *it) const
    {
        free(it);
    }
};
using AddressList = std::unique_ptr<addrinfo, Freeing<freeaddrinfo>>;
using Context = std::unique_ptr<SSL_CTX, Freeing<SSL_CTX_free>>;
using Conversation = std::unique_ptr<SSL, Freeing<SSL_free>>;
using Names = std::unique_ptr<GENERAL_NAMES, Freeing<GENERAL_NAMES_free>>;

/// A socket that is closed when it goes out of scope.
class Socket
{
public:
    explicit Socket(int number = -1) : m_number(number) {}
    ~Socket()
    {
        if (m_number >= 0)
            ::close(m_number);
    }
    Socket(const Socket &) = delete;
    Socket &operator=(const Socket &) = delete;
    int number() const { return m_number; }
    void take(int number) { m_number = number; }

private:
    int m_number;
};

bool hasConnected(int socket, const addrinfo &to, int milliseconds)
{
    if (::connect(socket, to.ai_addr, to.ai_addrlen) == 0)
        return true;
    pollfd waiting{socket, POLLOUT, 0};
    int failure = 0;
    socklen_t size = sizeof(failure);
    return errno == EINPROGRESS && ::poll(&waiting, 1, milliseconds) == 1
        && ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &failure, &size) == 0 && failure == 0;
}

/// Connects `socket`, and limits each read and each write.
void connectTo(Socket &socket, const QString &host, int port, int milliseconds)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    if (::getaddrinfo(host.toUtf8().constData(), QByteArray::number(port).constData(), &hints, &found) != 0)
        return;
    const AddressList all(found);
    for (const addrinfo *each = all.get(); each; each = each->ai_next) {
        const int made = ::socket(each->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        Socket trial(made);
        if (made < 0 || !hasConnected(made, *each, milliseconds))
            continue;
        // A copy of the descriptor outlives the trial; blocking from here on.
        socket.take(::fcntl(made, F_DUPFD_CLOEXEC, 0));
        const timeval limit{milliseconds / 1000, (milliseconds % 1000) * 1000};
        ::fcntl(socket.number(), F_SETFL, 0);
        ::setsockopt(socket.number(), SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit));
        ::setsockopt(socket.number(), SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit));
        return;
    }
}

QByteArray readExactly(int socket, qsizetype size)
{
    QByteArray got(size, Qt::Uninitialized);
    return ::recv(socket, got.data(), size_t(size), MSG_WAITALL) == size ? got : QByteArray();
}

constexpr quint32 kTls = 0x0800;

/// The lower half of the capability flags in a database server's greeting; nothing if it sends no such greeting.
std::optional<quint32> greeting(int socket)
{
    const QByteArray head = readExactly(socket, 4);
    if (head.isEmpty())
        return std::nullopt;
    const int size = quint8(head[0]) | quint8(head[1]) << 8 | quint8(head[2]) << 16;
    const QByteArray body = size > 0 && size < 4096 ? readExactly(socket, size) : QByteArray();
    constexpr char kProtocol = 10;
    const qsizetype version = body.indexOf('\0', 1);
    constexpr int kBehindVersion = 1 + 4 + 8 + 1; // thread, salt, filler
    if (body.isEmpty() || body[0] != kProtocol || version < 0 || version + kBehindVersion + 1 >= body.size())
        return std::nullopt;
    return quint8(body[version + kBehindVersion]) | quint8(body[version + kBehindVersion + 1]) << 8;
}

/// Sends the request for encryption with which every client begins.
bool asksForTls(int socket)
{
    constexpr quint32 kAsks = 0x0200 | kTls | 0x8000; // protocol 4.1, authentication of 4.1
    QByteArray packet(36, '\0');
    packet[0] = 32;
    packet[3] = 1;
    packet[4] = char(kAsks & 0xff);
    packet[5] = char(kAsks >> 8);
    packet[10] = 1;  // packets of at most 64 KiB
    packet[12] = 45; // utf8mb4
    return ::send(socket, packet.constData(), size_t(packet.size()), MSG_NOSIGNAL) == packet.size();
}

/// A context that accepts any certificate, so that its faults can be reported: it keeps the result of the verification and refuses nothing.
Context context(const ServerTls &tls)
{
    Context made(SSL_CTX_new(TLS_client_method()));
    SSL_CTX_set_min_proto_version(made.get(), TLS1_VERSION);
    // MySQL 5.6 knows no safe renegotiation, and its Diffie-Hellman is too short at any level of security.
    SSL_CTX_set_options(made.get(), SSL_OP_LEGACY_SERVER_CONNECT);
    SSL_CTX_set_cipher_list(made.get(), "DEFAULT:!kDHE:@SECLEVEL=0");
    SSL_CTX_set_verify(made.get(), SSL_VERIFY_NONE, nullptr);
    const QString authorities = authoritiesFile(tls);
    if (authorities.isEmpty())
        SSL_CTX_set_default_verify_paths(made.get());
    else
        SSL_CTX_load_verify_locations(made.get(), QFile::encodeName(authorities).constData(), nullptr);
    return made;
}

QString commonName(const X509_NAME *name)
{
    const int at = X509_NAME_get_index_by_NID(const_cast<X509_NAME *>(name), NID_commonName, -1);
    if (at < 0)
        return {};
    const ASN1_STRING *text = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at));
    return QString::fromUtf8(reinterpret_cast<const char *>(ASN1_STRING_get0_data(text)), ASN1_STRING_length(text));
}

QDateTime moment(const ASN1_TIME *time)
{
    tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1)
        return {};
    return QDateTime(QDate(parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday),
                     QTime(parts.tm_hour, parts.tm_min, parts.tm_sec), Qt::UTC);
}

QString addressOf(const ASN1_OCTET_STRING *octets)
{
    const unsigned char *bytes = ASN1_STRING_get0_data(octets);
    if (ASN1_STRING_length(octets) == 4)
        return QHostAddress(quint32(bytes[0]) << 24 | quint32(bytes[1]) << 16 | quint32(bytes[2]) << 8 | bytes[3])
            .toString();
    return ASN1_STRING_length(octets) == 16 ? QHostAddress(bytes).toString() : QString();
}

void describe(SSL *ssl, const QString &host, TlsProbe &look)
{
    X509 *certificate = SSL_get0_peer_certificate(ssl);
    if (!certificate)
        return;
    look.end = TlsProbe::End::Shown;
    look.subject = commonName(X509_get_subject_name(certificate));
    look.issuer = commonName(X509_get_issuer_name(certificate));
    look.names = namesIn(certificate);
    look.from = moment(X509_get0_notBefore(certificate));
    look.until = moment(X509_get0_notAfter(certificate));
    look.isForHost = isCertificateFor(certificate, host);
    look.chainFaultCode = int(SSL_get_verify_result(ssl));
    if (look.chainFaultCode != X509_V_OK)
        look.chainFault = QString::fromLatin1(X509_verify_cert_error_string(look.chainFaultCode));
}

} // namespace

bool isCertificateFor(X509 *certificate, const QString &host)
{
    const QByteArray name = host.toUtf8();
    return X509_check_host(certificate, name.constData(), size_t(name.size()), 0, nullptr) == 1
        || X509_check_ip_asc(certificate, name.constData(), 0) == 1;
}

QStringList namesIn(X509 *certificate)
{
    QStringList names;
    bool hasHosts = false;
    const Names all(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
    for (int i = 0; all && i < sk_GENERAL_NAME_num(all.get()); ++i) {
        const GENERAL_NAME *each = sk_GENERAL_NAME_value(all.get(), i);
        if (each->type == GEN_IPADD)
            names.append(addressOf(each->d.iPAddress));
        if (each->type != GEN_DNS)
            continue;
        hasHosts = true;
        names.append(QString::fromUtf8(reinterpret_cast<const char *>(ASN1_STRING_get0_data(each->d.dNSName)),
                                       ASN1_STRING_length(each->d.dNSName)));
    }
    if (const QString common = commonName(X509_get_subject_name(certificate)); !hasHosts && !common.isEmpty())
        names.append(common);
    return names;
}

TlsProbe probeTls(const QString &host, int port, const ServerTls &tls, Duration limit)
{
    TlsProbe look;
    Socket socket;
    connectTo(socket, host, port, int(std::chrono::ceil<std::chrono::milliseconds>(limit).count()));
    const auto capabilities = socket.number() >= 0 ? greeting(socket.number()) : std::nullopt;
    if (!capabilities)
        return look;
    look.end = *capabilities & kTls ? TlsProbe::End::Broken : TlsProbe::End::NoTls;
    if (look.end == TlsProbe::End::NoTls || !asksForTls(socket.number()))
        return look;
    const Context made = context(tls);
    const Conversation ssl(SSL_new(made.get()));
    SSL_set_fd(ssl.get(), socket.number());
    if (SSL_connect(ssl.get()) == 1) {
        look.isOld = SSL_version(ssl.get()) < TLS1_2_VERSION;
        look.protocol = QString::fromLatin1(SSL_get_version(ssl.get()));
        describe(ssl.get(), host, look);
    }
    ERR_clear_error(); // the queue belongs to the thread: later calls must not find our errors in it
    return look;
}

QString utcText(const QDateTime &time)
{
    return time.toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss 'UTC'"));
}

} // namespace baton
