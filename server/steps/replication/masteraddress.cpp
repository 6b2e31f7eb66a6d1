// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/masteraddress.h"

#include "model/topology/identity.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Result<Instance> serverAt(ServerJobs &jobs, const InstanceKey &key, bool isVirtual)
{
    constexpr Duration kLook = 1s;
    return jobs.with<Instance>(key, kLook, [isVirtual](ServerJob &job) -> Result<Instance> {
        if (isVirtual)
            job.link.close(); // the name may have moved since this connection was made
        BATON_CHECK(job.look(Extent::Whole));
        return job.instance;
    });
}

Status findVirtualName(ServerJobs &jobs, const StepOptions &options, MasterAddress &address)
{
    BATON_TRY(name, options.virtualNameOf(address.real.host));
    if (name.isEmpty() || name == address.real.host)
        return Done{};
    address.registered = {name, address.real.port};
    if (options.policy.virtualNames == VirtualNames::Trusted)
        return Done{};
    BATON_TRY(found, serverAt(jobs, address.registered, true));
    BATON_TRY(master, serverAt(jobs, address.real, false));
    return checkVirtualName(master, found, options.policy);
}

} // namespace

InstanceKey MasterAddress::keyFor(const Replication &link) const
{
    if (!registered.isValid())
        return real;
    const bool runs = link.ioThread == ThreadState::Running || link.ioThread == ThreadState::Other;
    if (runs && (link.master == real || link.master == registered))
        return link.master;
    return unusable.isEmpty() ? registered : real;
}

Status checkVirtualName(const Instance &master, const Instance &found, const Policy &policy)
{
    if ((found.isBinlogServer() && policy.trustBinlogServerNames)
        || (found.serverId == master.serverId && !areDifferentServers(master, found)))
        return Done{};
    return Error{ErrorCode::Conflict, u"%1 is another server"_s.arg(found.key.toString())};
}

Result<MasterAddress> addressFor(ServerJobs &jobs, const Step &step, const StepOptions &options)
{
    MasterAddress address{step.other};
    const bool points = step.kind == StepKind::PointTo || step.kind == StepKind::Match || step.kind == StepKind::Attach;
    if (!points || !options.virtualNameOf || options.policy.virtualNames == VirtualNames::Ignored)
        return address;
    const Status found = findVirtualName(jobs, options, address);
    if (found.ok())
        return address;
    const QString master = step.other.toString();
    const QString why = u"cannot use a virtual name for %1: %2"_s.arg(master, found.error().message);
    if (!options.mayUseRealName && address.registered.isValid())
        return Error{ErrorCode::Conflict,
                     u"%1. Fix the name, or remove it: `baton deregister-hostname-unresolve %2`"_s.arg(why, master)};
    address.unusable = u"; "_s + why;
    return address;
}

} // namespace baton
