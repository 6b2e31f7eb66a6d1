-- SPDX-FileCopyrightText: 2026 The Baton authors
-- SPDX-License-Identifier: GPL-3.0-or-later
--
-- Lets HAProxy keep what Baton has set through a reload, a restart or a crash: the master's address, and the servers that get
-- no traffic. Each server has a small file. `baton proxy haproxy CLUSTER` prints the configuration that loads this script.

if package.loaded.baton then return end -- the section of each cluster may load it
package.loaded.baton = true

local DIRECTORY = os.getenv("BATON_STATE_DIRECTORY") or "/var/lib/haproxy/baton"
local AGENT_BACKENDS = os.getenv("BATON_AGENT_BACKENDS") or ""
local IS_RELOAD = os.getenv("HAPROXY_MWORKER_REEXEC") ~= nil
-- A proxy that was down may have missed a failover. A running Baton reaches it within this time.
local SECONDS_FOR_BATON = 4
local HOLDING_PORT = "1"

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
local function write(name, state)
  if read(name) == state then return nil end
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

-- Returns an error text, or nil.
local function check_directory()
  local problem = write("check", "writable")
  os.remove(path_of("check"))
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

local function save_address(name)
  local server = servers_of(name:match("^[^/]*"))[name]
  local host, port = (server and server:get_addr() or ""):match("^%[?(.-)%]?:(%d+)$")
  if not host or port == HOLDING_PORT then return nil end
  return write(name, "address " .. host .. " " .. port)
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
  if save == save_address then os.remove(path_of("starting")) end
  applet:send(problem and "not saved in " .. problem .. "\n" or "saved\n")
end)

local placeholders = {} -- by name: the configured address of each server that has a saved one

local function restore_addresses()
  for name, server in pairs(servers_of()) do
    local host, port = read(name):match("^address (%S+) (%d+)$")
    if host and server:get_addr() == placeholders[name] then server:set_addr(host, port) end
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
    os.remove(path_of("starting"))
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
