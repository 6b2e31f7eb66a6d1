// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/loginfile.h"

#include "server/config/reading/textfile.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <crypt.h>
#include <memory>

namespace baton {

using namespace Qt::StringLiterals;

/// libcrypt would also take DES, of which a password of 13 characters in clear text looks like a hash.
static bool isCheckableHash(const QString &hash)
{
    static const QRegularExpression whole(uR"(^\$(2[aby]\$(0[4-9]|[12]\d|3[01])\$[\w./]{53})"
                                          uR"(|y\$[\w./]+\$[\w./]*\$[\w./]{43})"
                                          uR"(|5\$(rounds=\d+\$)?[\w./]*\$[\w./]{43})"
                                          uR"(|6\$(rounds=\d+\$)?[\w./]*\$[\w./]{86})$)"_s);
    const int verdict = ::crypt_checksalt(hash.toLatin1().constData());
    return whole.match(hash).hasMatch() && verdict != CRYPT_SALT_INVALID && verdict != CRYPT_SALT_METHOD_DISABLED;
}

LoginFile LoginFile::parse(const QByteArray &bytes, const QString &path)
{
    LoginFile file;
    QSet<QString> names;
    int number = 0;
    for (const QString &written : TextFile::decode(bytes, u'a').text.split(u'\n')) {
        ++number;
        const QString line = written.trimmed();
        if (line.isEmpty() || line.startsWith(u'#'))
            continue;
        const QString name = line.section(u':', 0, 0).trimmed();
        const QString hash = line.section(u':', 1, 1).trimmed(); // a third field is a comment
        QString problem;
        if (name.isEmpty() || !line.contains(u':')) {
            problem = u"this line is not NAME:HASH, and is ignored. Write it with htpasswd -B"_s;
        } else if (names.contains(name)) { // either line may have the password that was to be replaced
            file.hashes.remove(name);
            problem = u"%1 has more than one line, and cannot log in. Keep one of them"_s.arg(name);
        } else if (!isCheckableHash(hash)) {
            problem =
                u"%1 cannot log in, because the hash is not a complete one of bcrypt, yescrypt or SHA-crypt. Set the "
                "password again with: htpasswd -B %2 %1"_s.arg(name, path);
        } else {
            file.hashes.insert(name, hash.toLatin1());
        }
        names << name;
        if (!problem.isEmpty())
            file.problems << u"%1:%2: %3"_s.arg(path, QString::number(number), problem);
    }
    return file;
}

LoginFile LoginFile::read(const QString &path)
{
    const QFileInfo info(path);
    // Opening a pipe would wait for its writer.
    const Result<QByteArray> bytes = info.exists() && !info.isFile()
        ? Result<QByteArray>(Error{ErrorCode::InvalidArgument, u"is not a file"_s})
        : readSmallFile(path);
    if (!bytes.ok())
        return {{}, {u"%1 %2. None of its logins works"_s.arg(path, bytes.error().message)}};
    return parse(*bytes, path);
}

bool matchesHash(const QByteArray &password, const QByteArray &hash)
{
    if (password.contains('\0')) // libcrypt would ignore the rest
        return false;
    const auto memory = std::make_unique<crypt_data>();
    const char *result = ::crypt_rn(password.constData(), hash.constData(), memory.get(), sizeof(crypt_data));
    if (result == nullptr || qsizetype(qstrlen(result)) != hash.size())
        return false;
    unsigned difference = 0; // the time does not tell where they differ
    for (qsizetype at = 0; at < hash.size(); ++at)
        difference |= unsigned(QByteArrayView(result, hash.size()).at(at) ^ hash.at(at));
    return difference == 0;
}

} // namespace baton
