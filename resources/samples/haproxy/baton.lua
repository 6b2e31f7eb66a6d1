-- SPDX-FileCopyrightText: 2026 The Baton authors
-- SPDX-License-Identifier: GPL-3.0-or-later
--
-- Lets HAProxy keep what Baton has set through a reload, a restart or a crash: the master's address, and the servers that get
-- no traffic. Each server has a small file. With a backend `baton_nodes`, it also follows the masters while the raft node on this
-- host is down. `baton proxy haproxy` prints the configuration that loads this script.
--
-- All of HAProxy waits while the script waits for a file. So after its start, it touches files only for a change.

if package.loaded.baton then return end -- the section of each cluster may load it
package.loaded.baton = true

local DIRECTORY = os.getenv("BATON_STATE_DIRECTORY") or "/var/lib/haproxy/baton"
local AGENT_BACKENDS = os.getenv("BATON_AGENT_BACKENDS") or ""
local IS_RELOAD = os.getenv("HAPROXY_MWORKER_REEXEC") ~= nil
-- A proxy that was down may have missed a failover. A running Baton reaches it within this time.
local SECONDS_FOR_BATON = 4
local HOLDING_PORT = "1"
-- A running Baton calls baton-save every second. This is less than SECONDS_FOR_BATON, so that the nodes count before a saved address.
local SECONDS_OF_SILENCE = 2.5
local silence = 0 -- seconds since that call

-- After `chroot /var/lib/haproxy`, the directory is /baton.
local function path_of(name)
  local directory = io.open(DIRECTORY)
  if directory then directory:close() end
  return (directory and DIRECTORY or DIRECTORY:match("/[^/]+/?$")) .. "/" .. name:gsub("/", ",")
end

local function read(name)
  local file = io.open(path_of(name))
  if not file then return "" end
  local state = file:read("l")
  file:close()
  return state or ""
end

-- Returns an error text, or nil. No file is better than one that names a replaced master.
local function replace_file(name, state)
  local path = path_of(name)
  local done, problem = io.open(path .. "~", "w")
  if done then
    done:write(state, "\n")
    done, problem = done:close()
  end
  if done then done, problem = os.rename(path .. "~", path) end
  if done then return nil end
  os.remove(path)
  return DIRECTORY .. ": " .. problem:match("[^:]*$"):gsub("^ ", "")
end

local saved = {} -- by name: what this process knows to be in each file
local is_writable = false -- as the last attempt has shown

-- Returns an error text, or nil. An empty state removes the file.
local function write(name, state)
  local problem
  if (saved[name] or read(name)) ~= state then
    if state == "" then
      os.remove(path_of(name))
    else
      problem = replace_file(name, state)
      is_writable = not problem
    end
  end
  saved[name] = not problem and state or nil
  return problem
end

-- Returns an error text, or nil.
local function check_directory()
  if is_writable then return nil end
  local problem = replace_file("check", "writable")
  os.remove(path_of("check"))
  is_writable = not problem
  return problem
end

-- By `backend/server`: those of one backend, or else all.
local function servers_of(wanted)
  local found = {}
  for backend_name, backend in pairs(wanted and { [wanted] = core.backends[wanted] } or core.backends) do
    for name, server in pairs(backend.servers) do found[backend_name .. "/" .. name] = server end
  end
  return found
end

-- Returns the host and the port, or nil if the server is held or has no address.
local function address_of(server)
  local host, port = (server and server:get_addr() or ""):match("^%[?(.-)%]?:(%d+)$")
  if port ~= HOLDING_PORT then return host, port end
end

local masters = {} -- by name: the host and port of each writer's master, which a hold does not change

-- Returns nothing if the writer has had no master yet.
local function master_of(name)
  local host, port = address_of(servers_of(name:match("^[^/]*"))[name])
  if host then masters[name] = { host, port } end
  return table.unpack(masters[name] or {})
end

local function save_address(name)
  local host, port = master_of(name)
  return host and write(name, "address " .. host .. " " .. port)
end

local function save_drained(backend)
  local problem
  for name, server in pairs(servers_of(backend)) do
    local drains = server:is_draining() -- a number in some versions
    problem = write(name, (drains and drains ~= 0) and "drain" or "ready") or problem
  end
  return problem
end

-- It takes no value to save, so that a socket without `level admin` cannot redirect traffic.
core.register_cli({ "baton-save" }, "baton-save [<backend>[/<server>]] : keep Baton's changes", function(applet, _, name)
  local save = (not name or name == "") and check_directory or name:find("/") and save_address or save_drained
  local problem = save(name)
  if save == save_address then
    silence = 0
    write("starting", "")
  end
  applet:send(problem and "not saved in " .. problem .. "\n" or "saved\n")
end)

local placeholders = {} -- by name: the configured address of each server that has a saved one

local function restore_addresses()
  for name, server in pairs(servers_of()) do
    local host, port = read(name):match("^address (%S+) (%d+)$")
    if host and server:get_addr() == placeholders[name] then
      server:set_addr(host, port)
      masters[name] = { host, port }
    end
  end
end

core.register_init(function()
  for name, server in pairs(servers_of()) do
    local state = read(name)
    if state == "drain" then server:set_drain() end
    if state == "down" then server:agent_force_down() end
    if state:find("^address ") then placeholders[name] = server:get_addr() end
  end
end)

core.register_task(function()
  if not IS_RELOAD or read("starting") ~= "" then -- a reload does not shorten the wait
    write("starting", "waits for Baton")
    core.sleep(SECONDS_FOR_BATON)
    write("starting", "")
  end
  -- In a directory that cannot be written, an address may be out of date.
  if not check_directory() then restore_addresses() end
end)

-- With agent checks, Baton sends no commands. A process from before a reload no longer checks, and must not save.
core.register_task(function()
  while AGENT_BACKENDS ~= "" and core.get_info().Stopping == 0 do
    for backend in AGENT_BACKENDS:gmatch("%S+") do
      for name, server in pairs(servers_of(backend)) do
        write(name, server:get_stats().status:find("^DOWN.*agent") and "down" or "ready")
      end
    end
    core.msleep(100)
  end
end)

-- What a node says of the server at that address: "up" for the cluster's master, else "down". False if the node knows no master, as
-- without a quorum; nil if it is down.
local function role_at(node, cluster, host, port)
  local node_host, node_port = address_of(node)
  if not node_host then return nil end
  local question = ("%s %s:%s\n"):format(cluster, host:find(":") and "[" .. host .. "]" or host, port)
  local socket = core.tcp()
  socket:settimeout(1)
  local line = socket:connect(node_host, tonumber(node_port)) and socket:send(question) and socket:receive("*l")
  socket:close()
  if not line then return nil end
  return line:match("^up") or line:match("^down") or false
end

-- The first of `servers` that a node calls the master. False if it names none; nil if it is down.
local function master_at(node, cluster, servers)
  for _, server in ipairs(servers) do
    local host, port = address_of(server)
    local role = host ~= nil and role_at(node, cluster, host, port)
    if role == "up" then return server end
    if role == nil then return nil end
  end
  return false
end

-- The first result of ask(node) from another host. Nil if the node on this host has one: the leader then reaches this proxy through
-- it, and may be holding the traffic. Nodes that are down are removed from `nodes`.
local function ask_other_nodes(nodes, ask)
  local result = ask(nodes.this_host)
  if result then return nil end
  if result == nil then nodes.this_host = nil end
  for name, node in pairs(nodes) do
    result = name ~= "this_host" and ask(node)
    if result == nil then nodes[name] = nil end
    if result then return silence >= SECONDS_OF_SILENCE and result or nil end
  end
end

local function follow_master(cluster, writer, nodes)
  local name, servers = cluster .. "/master", { writer }
  for _, server in pairs(core.backends[cluster .. "_readers"].servers) do table.insert(servers, server) end
  local master = ask_other_nodes(nodes, function(node) return master_at(node, cluster, servers) end)
  if not master or master:get_addr() == writer:get_addr() then return end
  local host, port = address_of(master)
  local old_host, old_port = master_of(name)
  writer:set_addr(host, port)
  core.msleep(10) -- HAProxy 3 applies the address later
  if old_host and (old_host ~= host or old_port ~= port) then writer:shut_sess() end -- the end of a hold alone keeps the sessions
  save_address(name)
  core.Warning(("baton.lua: %s now leads to %s, as another Baton node says"):format(cluster, master:get_addr()))
end

-- For a process from before a reload, which gets no new clients. Its configuration may lack the new master.
local function leave_replaced_master(cluster, writer, nodes)
  local name = cluster .. "/master"
  local host, port = master_of(name)
  if not host or ask_other_nodes(nodes, function(node) return role_at(node, cluster, host, port) end) ~= "down" then return end
  writer:set_addr(host, HOLDING_PORT) -- for clients that are still connecting
  core.msleep(10)
  writer:shut_sess()
  masters[name] = nil
  core.Warning(("baton.lua: an old process has ended the sessions of %s with %s:%s, as another Baton node says"):format(cluster, host, port))
end

local function follow_masters()
  local nodes = {}
  for name, node in pairs(core.backends.baton_nodes.servers) do nodes[name] = node end
  for cluster, backend in pairs(core.backends) do
    local writer = core.backends[cluster .. "_readers"] and backend.servers.master
    local follow = core.get_info().Stopping == 0 and follow_master or leave_replaced_master
    if writer and silence >= SECONDS_OF_SILENCE then follow(cluster, writer, nodes) end
  end
end

core.register_task(function()
  while core.backends.baton_nodes do
    core.msleep(500)
    silence = silence + 0.5
    if silence >= SECONDS_OF_SILENCE then follow_masters() end
  end
end)
