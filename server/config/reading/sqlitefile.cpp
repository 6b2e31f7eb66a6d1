// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/sqlitefile.h"

#include "server/config/settings.h"

#include <QUrl>

namespace baton {

using namespace Qt::StringLiterals;

Result<SqliteFile> sqliteFile(const QString &name)
{
    if (!name.startsWith(u"file:"))
        return SqliteFile{name, {}};
    const QString uri = name.mid(5).section(u'#', 0, 0);
    SqliteFile file{uri.section(u'?', 0, 0), uri.section(u'?', 1).split(u'&', Qt::SkipEmptyParts)};
    if (file.path.startsWith(u"//")) {
        const QString machine = file.path.section(u'/', 2, 2);
        if (!machine.isEmpty() && machine != u"localhost")
            return Error{ErrorCode::InvalidArgument,
                         u"\"%1\" names the machine \"%2\"; write the file's path alone"_s.arg(name, machine)};
        file.path.remove(0, 2 + machine.size());
    }
    file.path = QUrl::fromPercentEncoding(file.path.toUtf8());
    if (file.parameters.removeAll(u"mode=memory"_s) > 0)
        file.path = kInMemory.toString();
    return file;
}

} // namespace baton
