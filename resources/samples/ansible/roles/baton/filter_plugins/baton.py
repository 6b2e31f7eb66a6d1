# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Computes the role's files from the inventory and from what the nodes have."""

import difflib
import hashlib
import json
import re
from collections.abc import Callable
from typing import Any

Keys = dict[str, Any]

PORT_KEYS = ("HAProxyWriterPorts", "HAProxyReaderPorts")
# The role has its own variables or files for these.
REPLACED_KEYS = {"listenaddress", "httpauthuser", "httpauthpassword", "sslcafile", "sslcertfile", "sslprivatekeyfile", "raftbind",
                 "mysqltopologyuser", "mysqltopologypassword", "mysqltopologycredentialsconfigfile", "replicationcredentialsconfigfile"}
LONGEST_REPLICATION_PASSWORD = 32
BEGIN, END = "# BEGIN of the Ansible role baton\n", "# END of the Ansible role baton\n"


def baton_read(text: str) -> Keys:
    """Reads a configuration, which may have comments and trailing commas."""
    string = r'("(?:\\.|[^"\\])*")'
    for extra in (r"(?://|#)[^\n]*|/\*.*?\*/", r",(?=\s*[]}])"):
        text = re.sub(f"{string}|{extra}", r"\1", text, flags=re.DOTALL)
    return json.loads(text.lstrip("\ufeff") or "{}")


def baton_cluster_keys(clusters: list[Keys]) -> Keys:
    by_name = {str(one["name"]): one for one in clusters}
    filters = [f"alias={name}" for name in sorted(by_name)]
    return {"Durability": {f"alias={name}": one.get("durability", "lossless") for name, one in by_name.items()},
            "DurabilityFailureDomain": {f"alias={name}": one.get("failure_domain", "host") for name, one in by_name.items()},
            "RecoverMasterClusterFilters": filters,
            "RecoverIntermediateMasterClusterFilters": filters,
            "HAProxyWriterServers": {name: f"{name}/master" for name in by_name},
            "HAProxyReaderBackends": {name: f"{name}_readers" for name in by_name},
            "HAProxyWriterPorts": {name: str(one["writer_port"]) for name, one in by_name.items()},
            "HAProxyReaderPorts": {name: str(one["reader_port"]) for name, one in by_name.items()}}


def baton_connection_keys(settings: Keys) -> Keys:
    """The keys that decide how servers are found, named and connected to."""
    return {key: value for key, value in settings.items() if re.match(r"(?i)MySQL(?!Orch)|Hostname|Discover|Detect|Default|Replic", key)}


def baton_known_servers(configs: list[Keys], removed: list[str], removed_servers: list[str]) -> Keys:
    """What `baton init` has found, in any of these configurations."""
    aliases = {pattern: name for config in configs for pattern, name in config.get("ClusterNameToAlias", {}).items()}
    dropped = [pattern for pattern, name in aliases.items() if name in removed or any(re.search(pattern, one) for one in removed_servers)]
    seeds = {seed for config in configs for seed in config.get("DiscoverySeeds", [])}
    return {"ClusterNameToAlias": {pattern: name for pattern, name in aliases.items() if pattern not in dropped},
            "DiscoverySeeds": sorted(seed for seed in seeds if not any(re.search(pattern, seed) for pattern in dropped))}


def baton_inventory_problems(clusters: list[Keys], installed: Keys, removed: list[str]) -> list[str]:
    names = [str(one["name"]) for one in clusters]
    ports = [int(one[key]) for one in clusters for key in ("writer_port", "reader_port")]
    problems = [] if clusters else ["baton_clusters is empty."]
    problems += [f"The cluster name {name} may have only letters, digits and ._-" for name in names
                 if not re.fullmatch(r"(?a)[\w.-]+", name)]
    problems += [f"The cluster {name} is listed twice." for name in names if (names + removed).count(name) > 1]
    problems += [f"Port {port} is used twice." for port in ports if [*ports, 3000, 9200, 10008, 10009].count(port) > 1]
    wanted = baton_cluster_keys(clusters)
    for key in PORT_KEYS:
        for name, port in installed.get(key, {}).items():
            if name in removed and int(port) in ports:
                problems.append(f"Port {port} still leads to {name}. Give the other cluster a new port.")
            elif name not in removed and name not in names:
                problems.append(f"baton_clusters lacks {name}. Add it there, or to baton_removed_clusters.")
            elif name in names and wanted[key][name] != str(port):
                problems.append(f"Applications use port {port} for {name}. Keep that port.")
    routed = set(installed.get(PORT_KEYS[0], {}))
    if routed & set(removed) and set(names) - routed:  # no order of restarts would keep all routes working
        problems.append("Add clusters in one run, and remove clusters in another.")
    return sorted(set(problems))


def baton_misspellings(variables: list[str], options: list[str]) -> list[str]:
    """The role would use the default in place of such a variable, and so remove what it had set."""
    return [f"The role has no variable {name}. Did you mean {meant}?" for name in variables if name not in options
            for meant in difflib.get_close_matches(name, options, n=1, cutoff=0.9)]


def baton_password_problems(api: object, mysql: object, replication: object) -> list[str]:
    problems = [] if str(api) else ["baton_api_password is empty."]
    if len(str(replication)) > LONGEST_REPLICATION_PASSWORD:
        problems.append(f"baton_replication_password may have at most {LONGEST_REPLICATION_PASSWORD} characters.")
    return problems + [f"Baton would take a part of baton_{name}_password for a variable. Choose one without a brace after a dollar sign."
                       for name, password in (("mysql", mysql), ("replication", replication)) if "${" in str(password)]


def baton_login_problems(logins: Keys, api_user: object) -> list[str]:
    problems = [f"The login {name} may have only letters, digits and ._@-" for name in logins if not re.fullmatch(r"[\w.@-]+", str(name))]
    problems += [f"baton_logins must have the hash of {name}'s password. Make it with: openssl passwd -6"
                 for name, hashed in logins.items() if not re.fullmatch(r"\$(2[aby]|[56y])\$[\w./$=]+", str(hashed))]
    return problems + [f"The login {name} is baton_api_user. Choose another name." for name in logins if str(name) == str(api_user)]


def baton_htpasswd(logins: Keys) -> str:
    return "".join(sorted(f"{name}:{hashed}\n" for name, hashed in logins.items()))


def baton_work_files(contents: Keys, configs: Keys, directory: str) -> Keys:
    """Adds each configuration as NAME.json, in which it takes these files from the directory instead of /etc/baton."""
    path = f"/etc/baton(?=/({'|'.join(map(re.escape, contents))})\\b)"
    return contents | {f"{name}.json": re.sub(path, directory, json.dumps(config, default=str)) for name, config in configs.items()}


def baton_digests(config: Keys) -> dict[str, str]:
    return {key: hashlib.sha256(json.dumps(value, sort_keys=True, default=str).encode()).hexdigest() for key, value in config.items()}


def baton_changes_at_start(wanted: dict[str, str], started: dict[str, str], installed: Keys, manual: str) -> list[str]:
    """What a reload would not apply. Baton may have been restarted since the role's last restart, with a file that was edited by hand."""
    if not started:
        return ["the first run of this role"]
    reloaded = {key.lower() for key in re.findall(r"(?m)^- `(\w+)` .*[^†\n]$", manual)}
    edited = baton_digests(installed)
    changed = {key for key in wanted | started if wanted.get(key) != started.get(key)}
    changed |= {key for key in edited if wanted.get(key) != edited[key]}
    return sorted(key for key in changed if key.lower() not in reloaded)


def baton_has_other_routes(installed: Keys, config: Keys) -> bool:
    """Whether a leader with the installed configuration needs routes that nodes with the new one do not serve."""
    old, new = (set(one.get("HAProxyWriterServers", {})) for one in (installed, config))
    return bool(old - new) or (installed.get("RaftNodes") != config["RaftNodes"] and old == new)


def _is_kept(old: object, new: object) -> bool:
    if isinstance(old, dict) and isinstance(new, dict):
        return all(_is_kept(value, new.get(key)) for key, value in old.items())
    if isinstance(old, list) and isinstance(new, list):
        return all(one in new for one in old)
    return old in ("", [], {}, None) or str(old).lower() == str(new).lower()


def baton_lost_keys(installed: Keys, config: Keys, settings: Keys) -> list[str]:
    """The keys of a configuration made by hand that the role's would drop or change, unless baton_settings says so."""
    if installed.get("#") == config["#"]:
        return []
    new, decided = {key.lower(): value for key, value in config.items()}, REPLACED_KEYS | {key.lower() for key in settings}
    return [key for key, value in installed.items()
            if not key.startswith("#") and key.lower() not in decided and not _is_kept(value, new.get(key.lower()))]


def baton_option_file(user: object, password: object) -> str:
    user, password = (str(text).replace("\\", "\\\\").replace('"', '\\"') for text in (user, password))
    return f'[client]\nuser="{user}"\npassword="{password}"\n'


def _section(name: str) -> str:
    return rf"(?m)^listen {re.escape(name)}[ \t]*\n(?:(?:[ \t].*)?\n)*"


def _with_earlier_servers(section: str, earlier: str) -> str:
    """An old master is not in its cluster until it rejoins, and then needs its line."""
    line = r"(?m)^  server \S+ \S+ init-addr libc,none\n"
    return re.sub(line, "", section).rstrip("\n") + "\n" + "".join(sorted(set(re.findall(line, section + earlier)))) + "\n"


def baton_haproxy_config(installed: str, printed: str, of_all_nodes: list[str]) -> str:
    """Puts the output of `baton proxy haproxy` in place of the earlier one, also if a person has appended that.

    The earlier servers come from the files of all nodes, because a new host has none.
    """
    printed = re.sub(r"(?m)^ *#.*\n", "", printed + "\n")
    rest = re.sub(f"(?s){BEGIN}.*{END}", "", installed)
    for name in re.findall(r"(?m)^listen (\S+)", printed):
        section = re.findall(_section(name), printed)[0]
        earlier = "".join(found for text in of_all_nodes for found in re.findall(_section(name), text))
        printed = printed.replace(section, _with_earlier_servers(section, earlier))
        rest = re.sub(_section(name), "", rest)
    return rest.rstrip("\n") + f"\n\n{BEGIN}{printed}{END}"


def baton_bound_ports(haproxy: str, clusters: list[Keys]) -> Keys:
    """The clusters' ports in a configuration of HAProxy, as Baton's keys."""
    return {key: {str(one["name"]): port for one in clusters for section in re.findall(_section(f"{one['name']}{suffix}"), haproxy)
                  for port in re.findall(r"(?m)^\s+bind \S*:(\d+)", section)}
            for key, suffix in zip(PORT_KEYS, ("", "_readers"), strict=True)}


def baton_shared_ports(haproxy: str, clusters: list[Keys]) -> list[str]:
    """HAProxy accepts two sections on one port, and spreads the connections over both."""
    bound = re.findall(r"(?m)^\s*bind\s+\S*:(\d+)", haproxy)
    return [str(one[key]) for one in clusters for key in ("writer_port", "reader_port") if bound.count(str(one[key])) > 1]


def baton_unrouted(published: Keys, clusters: list[Keys], down: list[str]) -> list[str]:
    """The clusters that a proxy does not lead to, by /api/v2/masters. Proxies on the hosts that are down do not count."""
    routed = [one["name"] for one in published.get("masters", []) if one["master"] and one["routes"]
              and not any(trouble for proxy, trouble in one["routes"].items() if proxy.rpartition(" on ")[2] not in down)]
    return [one["name"] for one in clusters if str(one["name"]) not in routed]


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {name: function for name, function in globals().items() if name.startswith("baton_")}
