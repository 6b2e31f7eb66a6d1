<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
    <context>
        <name>AbortDialog</name>
        <message>
            <source>Abort: %1</source>
            <translation>中止：%1</translation>
        </message>
        <message>
            <source>An aborted job cannot be resumed. A task that is running is finished first, and nothing is rolled back.</source>
            <translation>中止的任务无法继续。正在执行的步骤会先完成，不会回滚任何操作。</translation>
        </message>
        <message>
            <source>Abort the job</source>
            <translation>中止任务</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeDialog</name>
        <message>
            <source>Mark the recovery of %1 as handled</source>
            <translation>将 %1 的切换标记为已处理</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>标记为已处理</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>集群现状</translation>
        </message>
        <message>
            <source>Mark the recoveries of %1 as handled</source>
            <translation>将 %1 的所有切换标记为已处理</translation>
        </message>
        <message>
            <source>An unhandled recovery can block the next failover for RecoveryPeriodBlockSeconds. If no other blocker is left, a master that is down now is replaced as soon as you do this.</source>
            <translation>未处理的切换可能在 RecoveryPeriodBlockSeconds 内阻止下一次故障切换。如果没有其他阻碍，标记后会立即替换当前已宕机的主库。</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeLink</name>
        <message>
            <source>Mark as handled…</source>
            <translation>标记为已处理…</translation>
        </message>
    </context>
    <context>
        <name>Acts</name>
        <message>
            <source>The server is unreachable.</source>
            <translation>服务器不可达。</translation>
        </message>
        <message>
            <source>This server is not a replica.</source>
            <translation>此服务器不是从库。</translation>
        </message>
        <message>
            <source>Replication is already running.</source>
            <translation>复制已在运行。</translation>
        </message>
        <message>
            <source>Replication is already stopped.</source>
            <translation>复制已经停止。</translation>
        </message>
        <message>
            <source>No transaction has failed.</source>
            <translation>没有失败的事务。</translation>
        </message>
        <message>
            <source>GTID is already in use.</source>
            <translation>已在使用 GTID。</translation>
        </message>
        <message>
            <source>Binlog positions are already in use.</source>
            <translation>已在使用位点复制。</translation>
        </message>
        <message>
            <source>Already set.</source>
            <translation>已经是这个状态。</translation>
        </message>
        <message>
            <source>Binary logging is off.</source>
            <translation>未开启 binlog。</translation>
        </message>
        <message>
            <source>No errant transactions.</source>
            <translation>没有异常事务。</translation>
        </message>
    </context>
    <context>
        <name>AdviceButton</name>
        <message>
            <source>Abort the job</source>
            <translation>中止任务</translation>
        </message>
        <message>
            <source>Reattach</source>
            <translation>重新连接复制源</translation>
        </message>
        <message>
            <source>Start replication</source>
            <translation>启动复制</translation>
        </message>
        <message>
            <source>Resume the job</source>
            <translation>继续任务</translation>
        </message>
        <message>
            <source>Resume failover</source>
            <translation>恢复故障切换</translation>
        </message>
        <message>
            <source>Release the brake</source>
            <translation>解除熔断</translation>
        </message>
        <message>
            <source>Fail over and accept the loss</source>
            <translation>故障切换并接受数据丢失</translation>
        </message>
        <message>
            <source>Fail over</source>
            <translation>故障切换</translation>
        </message>
        <message>
            <source>End maintenance</source>
            <translation>结束维护锁定</translation>
        </message>
        <message>
            <source>End downtime</source>
            <translation>结束维护窗口</translation>
        </message>
        <message>
            <source>Enable failover</source>
            <translation>启用故障切换</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>标记为已处理</translation>
        </message>
        <message>
            <source>Unblock the failover</source>
            <translation>解除对故障切换的阻止</translation>
        </message>
    </context>
    <context>
        <name>AliasField</name>
        <message>
            <source>Change the alias</source>
            <translation>更改别名</translation>
        </message>
        <message>
            <source>Failover filters and applications may depend on the alias. Press Enter to save.</source>
            <translation>故障切换的过滤规则和应用可能依赖此别名。按 Enter 保存。</translation>
        </message>
    </context>
    <context>
        <name>AuditPage</name>
        <message>
            <source>partly done</source>
            <translation>部分完成</translation>
        </message>
        <message>
            <source>Server, user or command</source>
            <translation>服务器、用户或命令</translation>
        </message>
        <message>
            <source>Export the list as CSV</source>
            <translation>将列表导出为 CSV</translation>
        </message>
        <message>
            <source>No audit entries yet.</source>
            <translation>暂无审计记录。</translation>
        </message>
        <message>
            <source>No matches.</source>
            <translation>没有符合的结果。</translation>
        </message>
        <message>
            <source>Older entries are not shown.</source>
            <translation>更早的条目未列出。</translation>
        </message>
        <message>
            <source>Downtimes, tags and promotion rules are listed only if AuditToBackendDB is set.</source>
            <translation>启用 AuditToBackendDB 后，才会列出维护窗口、标签和提升规则。</translation>
        </message>
        <message>
            <source>running</source>
            <translation>运行中</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>rolled back</source>
            <translation>已回滚</translation>
        </message>
        <message>
            <source>dry run</source>
            <translation>试运行</translation>
        </message>
        <message>
            <source>Time</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>User</source>
            <translation>用户</translation>
        </message>
        <message>
            <source>From</source>
            <translation>来源</translation>
        </message>
        <message>
            <source>Command</source>
            <translation>命令</translation>
        </message>
        <message>
            <source>Server</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>结果</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
    </context>
    <context>
        <name>BandLabel</name>
        <message>
            <source>no data centre</source>
            <translation>无数据中心</translation>
        </message>
        <message>
            <source>Data centre %1</source>
            <translation>数据中心 %1</translation>
        </message>
        <message>
            <source>Drain this data centre…</source>
            <translation>排空此数据中心…</translation>
        </message>
        <message>
            <source>Undrain this data centre…</source>
            <translation>取消排空此数据中心…</translation>
        </message>
    </context>
    <context>
        <name>BannerRow</name>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>还有 %n 条</numerusform>
            </translation>
        </message>
        <message>
            <source>Show all notices in full</source>
            <translation>展开全部通知</translation>
        </message>
    </context>
    <context>
        <name>Banners</name>
        <message>
            <source>Showing the state as of %1.</source>
            <translation>当前显示的是 %1 时的状态。</translation>
        </message>
        <message>
            <source>Retrying in %1.</source>
            <translation>%1后重试。</translation>
        </message>
        <message>
            <source>Sign in…</source>
            <translation>登录…</translation>
        </message>
        <message>
            <source>Retry now</source>
            <translation>立即重试</translation>
        </message>
        <message>
            <source>This Baton node is unhealthy.</source>
            <translation>此服务节点状态异常。</translation>
        </message>
        <message>
            <source>This Baton node is unhealthy: %1</source>
            <translation>此服务节点状态异常：%1</translation>
        </message>
        <message>
            <source>The failover brake is engaged: a cluster does not fail over until you release it.</source>
            <translation>故障切换已熔断：集群在解除之前不会切换。</translation>
        </message>
        <message>
            <source>Release…</source>
            <translation>解除…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Automatic failover is disabled for all clusters.</source>
            <translation>所有集群的自动故障切换均已关闭。</translation>
        </message>
        <message>
            <source>Enable…</source>
            <translation>开启…</translation>
        </message>
        <message>
            <source>Paused jobs: %1</source>
            <translation>已暂停的任务：%1</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>查看</translation>
        </message>
        <message>
            <source>Raft nodes that are down or unhealthy: %1</source>
            <translation>已停止或状态异常的 raft 节点：%1</translation>
        </message>
        <message numerus="yes">
            <source>%n cluster(s)</source>
            <translation>
                <numerusform>%n 个集群</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 台服务器</numerusform>
            </translation>
        </message>
        <message>
            <source>This service is too old to assess its clusters, so the console shows only facts and analysis results. Upgrade the service.</source>
            <translation>此服务版本过旧，不会评估集群，因此控制台只显示事实和诊断结果。请升级服务。</translation>
        </message>
    </context>
    <context>
        <name>BrakeDialog</name>
        <message>
            <source>Release the failover brake</source>
            <translation>解除故障切换熔断</translation>
        </message>
        <message>
            <source>Many masters failed within a short time, so the network may be the cause. Check it first.</source>
            <translation>短时间内有多个主库故障，原因可能在网络。请先检查网络。</translation>
        </message>
        <message>
            <source>Release %1</source>
            <translation>为 %1 解除</translation>
        </message>
        <message>
            <source>Release all clusters</source>
            <translation>为所有集群解除</translation>
        </message>
        <message>
            <source>These clusters have a failed master. A released cluster fails over only if it has no other blocker.</source>
            <translation>以下集群的主库已故障。解除熔断后，集群只有在没有其他阻止原因时才会故障切换。</translation>
        </message>
        <message>
            <source>The brake holds no cluster with a failed master now.</source>
            <translation>当前被熔断的集群中没有主库故障。</translation>
        </message>
    </context>
    <context>
        <name>CandidatesPart</name>
        <message>
            <source>Candidates</source>
            <translation>候选主库</translation>
        </message>
        <message>
            <source>%1. %2</source>
            <translation>%1. %2</translation>
        </message>
    </context>
    <context>
        <name>CardTexts</name>
        <message>
            <source>All servers: %1</source>
            <translation>所有服务器：%1</translation>
        </message>
        <message>
            <source>Most servers: %1</source>
            <translation>多数服务器：%1</translation>
        </message>
        <message>
            <source>becomes the master</source>
            <translation>将成为主库</translation>
        </message>
        <message>
            <source>gets a new source</source>
            <translation>将更换复制源</translation>
        </message>
        <message>
            <source>leaves the cluster</source>
            <translation>将脱离集群</translation>
        </message>
        <message>
            <source>last seen %1</source>
            <translation>最近响应：%1</translation>
        </message>
        <message>
            <source>drained</source>
            <translation>已排空</translation>
        </message>
        <message>
            <source>safe to switch off</source>
            <translation>可以安全关闭</translation>
        </message>
        <message>
            <source>draining</source>
            <translation>正在排空</translation>
        </message>
        <message>
            <source>undraining</source>
            <translation>正在取消排空</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可写</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>commits alone</source>
            <translation>单独提交</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>异常事务</translation>
        </message>
        <message>
            <source>needs a rebuild</source>
            <translation>需要重建</translation>
        </message>
        <message>
            <source>takes over next</source>
            <translation>下一个主库</translation>
        </message>
        <message>
            <source>acknowledges</source>
            <translation>发送确认</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>downtime, %1 left</source>
            <translation>维护窗口，剩余 %1</translation>
        </message>
        <message>
            <source>has not rejoined</source>
            <translation>尚未重新加入</translation>
        </message>
        <message>
            <source>maintenance</source>
            <translation>维护锁定</translation>
        </message>
        <message>
            <source>delayed by %1</source>
            <translation>延迟复制 %1</translation>
        </message>
        <message>
            <source>reader</source>
            <translation>读库</translation>
        </message>
        <message>
            <source>no binlog</source>
            <translation>无 binlog</translation>
        </message>
        <message>
            <source>no GTID</source>
            <translation>无 GTID</translation>
        </message>
    </context>
    <context>
        <name>Changes</name>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>The topology has changed, so this preview is withdrawn. Nothing was done.</source>
            <translation>拓扑已变化，此预览已撤回。未执行任何操作。</translation>
        </message>
        <message>
            <source>Afterwards: %1</source>
            <translation>变更之后：%1</translation>
        </message>
        <message>
            <source>Blocked: %1</source>
            <translation>已阻止：%1</translation>
        </message>
        <message>
            <source>host %1</source>
            <translation>主机 %1</translation>
        </message>
        <message>
            <source>data centre %1</source>
            <translation>数据中心 %1</translation>
        </message>
        <message>
            <source>Safe to switch off</source>
            <translation>可以安全关闭</translation>
        </message>
        <message>
            <source>Draining: not safe to switch off yet</source>
            <translation>正在排空：尚不能安全关闭</translation>
        </message>
        <message>
            <source>Blocked: not safe to switch off</source>
            <translation>已阻止：不能安全关闭</translation>
        </message>
        <message>
            <source>Blocked: not back in service</source>
            <translation>已阻止：尚未恢复服务</translation>
        </message>
        <message>
            <source>Returning to service</source>
            <translation>正在恢复服务</translation>
        </message>
        <message>
            <source>Undrained, but not back in service</source>
            <translation>已取消排空，但尚未恢复服务</translation>
        </message>
        <message>
            <source>Back in service</source>
            <translation>已恢复服务</translation>
        </message>
    </context>
    <context>
        <name>CheckupPart</name>
        <message>
            <source>Critical</source>
            <translation>严重</translation>
        </message>
        <message>
            <source>Warning</source>
            <translation>警告</translation>
        </message>
        <message>
            <source>Info</source>
            <translation>提示</translation>
        </message>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 和另外 %n 台</numerusform>
            </translation>
        </message>
        <message>
            <source>Check-up</source>
            <translation>配置检查</translation>
        </message>
        <message>
            <source>Copy the remedy</source>
            <translation>复制修复方法</translation>
        </message>
    </context>
    <context>
        <name>ClusterCard</name>
        <message>
            <source>Master</source>
            <translation>主库</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延迟</translation>
        </message>
        <message>
            <source>recovering</source>
            <translation>正在切换</translation>
        </message>
        <message numerus="yes">
            <source>%n unreachable</source>
            <translation>
                <numerusform>%n 台不可达</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n not replicating</source>
            <translation>
                <numerusform>%n 台复制中断</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n lagging</source>
            <translation>
                <numerusform>%n 台延迟</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n in downtime</source>
            <translation>
                <numerusform>%n 台在维护窗口中</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterFigures</name>
        <message>
            <source>Writes</source>
            <translation>写入</translation>
        </message>
        <message>
            <source>Protection</source>
            <translation>保护</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延迟</translation>
        </message>
        <message>
            <source>Next master</source>
            <translation>下一个主库</translation>
        </message>
    </context>
    <context>
        <name>ClusterHeadline</name>
        <message>
            <source>The present state is unknown.</source>
            <translation>当前状态未知。</translation>
        </message>
        <message>
            <source>The cluster is healthy.</source>
            <translation>集群状态正常。</translation>
        </message>
        <message>
            <source>A switchover is running. Writes pause until the new master is ready; do not make a server writable.</source>
            <translation>正在进行计划内切换。新主库就绪前写入会暂停；请勿将任何服务器设为可写。</translation>
        </message>
        <message>
            <source>The service has not assessed this cluster.</source>
            <translation>服务尚未评估此集群。</translation>
        </message>
        <message>
            <source>Show %1</source>
            <translation>查看 %1</translation>
        </message>
    </context>
    <context>
        <name>ClusterInspector</name>
        <message>
            <source>Switchover…</source>
            <translation>计划内切换…</translation>
        </message>
        <message>
            <source>%1, at worst %2</source>
            <translation>%1，最长 %2</translation>
        </message>
        <message>
            <source>Show topology</source>
            <translation>查看拓扑</translation>
        </message>
        <message>
            <source>Status</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Domain</source>
            <translation>域名</translation>
        </message>
        <message>
            <source>Master</source>
            <translation>主库</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延迟</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>问题</translation>
        </message>
        <message>
            <source>Rolling restart…</source>
            <translation>滚动重启…</translation>
        </message>
        <message>
            <source>Schedule switchover…</source>
            <translation>预约计划内切换…</translation>
        </message>
        <message>
            <source>Pause failover…</source>
            <translation>暂停故障切换…</translation>
        </message>
        <message>
            <source>Resume failover…</source>
            <translation>恢复故障切换…</translation>
        </message>
        <message>
            <source>Failover time</source>
            <translation>故障切换耗时</translation>
        </message>
        <message>
            <source>Lag over time</source>
            <translation>延迟走势</translation>
        </message>
        <message>
            <source>Response time</source>
            <translation>响应时间</translation>
        </message>
        <message>
            <source>What to do</source>
            <translation>如何处理</translation>
        </message>
        <message>
            <source>Other problems</source>
            <translation>其他问题</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
    </context>
    <context>
        <name>ClusterSwitch</name>
        <message>
            <source>Open another cluster</source>
            <translation>打开其他集群</translation>
        </message>
    </context>
    <context>
        <name>ClusterTile</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 台服务器</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClustersPage</name>
        <message>
            <source>Clusters</source>
            <translation>集群</translation>
        </message>
        <message numerus="yes">
            <source>%n total</source>
            <translation>
                <numerusform>共 %n 个</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 of %2</source>
            <translation>%1 / %2</translation>
        </message>
        <message>
            <source>Add cluster</source>
            <translation>添加集群</translation>
        </message>
        <message>
            <source>Discover a cluster from one of its servers</source>
            <translation>通过其中一台服务器发现集群</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>筛选</translation>
        </message>
        <message>
            <source>No cluster matches the filter</source>
            <translation>没有符合条件的集群</translation>
        </message>
        <message>
            <source>The filter searches names, aliases, domains and hosts.</source>
            <translation>筛选范围包括名称、别名、域名和主机。</translation>
        </message>
        <message>
            <source>Add your first cluster</source>
            <translation>添加第一个集群</translation>
        </message>
        <message>
            <source>Enter one server. Baton discovers its master and replicas.</source>
            <translation>输入一台服务器，Baton 会自动发现其主库和从库。</translation>
        </message>
    </context>
    <context>
        <name>Commands</name>
        <message>
            <source>Drain…</source>
            <translation>排空…</translation>
        </message>
        <message>
            <source>Downtime…</source>
            <translation>维护窗口…</translation>
        </message>
        <message>
            <source>Promotion rule…</source>
            <translation>提升规则…</translation>
        </message>
        <message>
            <source>Tags…</source>
            <translation>标签…</translation>
        </message>
        <message>
            <source>Maintenance…</source>
            <translation>维护锁定…</translation>
        </message>
        <message>
            <source>Move…</source>
            <translation>移动…</translation>
        </message>
        <message>
            <source>Move its replicas…</source>
            <translation>移动其从库…</translation>
        </message>
        <message>
            <source>Promote (switchover)…</source>
            <translation>提升为主库（计划内切换）…</translation>
        </message>
        <message>
            <source>Replication commands…</source>
            <translation>复制操作…</translation>
        </message>
        <message>
            <source>Sessions…</source>
            <translation>会话…</translation>
        </message>
        <message>
            <source>Audit log</source>
            <translation>审计记录</translation>
        </message>
        <message>
            <source>Undo last change…</source>
            <translation>撤销上一次更改…</translation>
        </message>
        <message>
            <source>Forget…</source>
            <translation>移除…</translation>
        </message>
        <message>
            <source>Copy name</source>
            <translation>复制名称</translation>
        </message>
        <message>
            <source>Topology history</source>
            <translation>拓扑历史</translation>
        </message>
        <message>
            <source>Enable or disable automatic failover…</source>
            <translation>开启或关闭自动故障切换…</translation>
        </message>
        <message>
            <source>Dark or light theme</source>
            <translation>深色或浅色主题</translation>
        </message>
        <message>
            <source>New window</source>
            <translation>新窗口</translation>
        </message>
        <message>
            <source>Go to the replica with the highest lag</source>
            <translation>转到延迟最大的从库</translation>
        </message>
        <message>
            <source>%1: %2…</source>
            <translation>%1：%2…</translation>
        </message>
        <message>
            <source>Open a cluster first.</source>
            <translation>请先打开一个集群。</translation>
        </message>
        <message>
            <source>No replica reports its lag.</source>
            <translation>没有从库报告延迟。</translation>
        </message>
        <message>
            <source>Select a server in the topology first.</source>
            <translation>请先在拓扑中选择一台服务器。</translation>
        </message>
        <message>
            <source>Select only one server.</source>
            <translation>请只选择一台服务器。</translation>
        </message>
        <message>
            <source>Does not apply to the selected server.</source>
            <translation>不适用于所选服务器。</translation>
        </message>
        <message>
            <source>Select a replica.</source>
            <translation>请选择一个从库。</translation>
        </message>
        <message>
            <source>Rolling restart…</source>
            <translation>滚动重启…</translation>
        </message>
        <message>
            <source>Schedule switchover…</source>
            <translation>预约计划内切换…</translation>
        </message>
        <message>
            <source>Pause failover…</source>
            <translation>暂停故障切换…</translation>
        </message>
        <message>
            <source>Resume failover…</source>
            <translation>恢复故障切换…</translation>
        </message>
        <message>
            <source>Release the failover brake…</source>
            <translation>解除故障切换熔断…</translation>
        </message>
        <message>
            <source>The failover brake is not engaged.</source>
            <translation>故障切换未熔断。</translation>
        </message>
        <message>
            <source>Undrain…</source>
            <translation>取消排空…</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>演示环境不支持此操作。</translation>
        </message>
        <message>
            <source>The server is not drained.</source>
            <translation>此服务器未被排空。</translation>
        </message>
    </context>
    <context>
        <name>ConnectPage</name>
        <message>
            <source>Address, e.g. baton.example.com:3000</source>
            <translation>地址，例如 baton.example.com:3000</translation>
        </message>
        <message>
            <source>User (optional)</source>
            <translation>用户（可选）</translation>
        </message>
        <message>
            <source>Password</source>
            <translation>密码</translation>
        </message>
        <message>
            <source>Connecting to %1…</source>
            <translation>正在连接 %1…</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Try the demo</source>
            <translation>试用演示环境</translation>
        </message>
        <message>
            <source>The demo is simulated and connects to no server.</source>
            <translation>演示环境使用模拟数据，不连接任何服务器。</translation>
        </message>
        <message>
            <source>Connect to a Baton service. If it has several nodes, list them all, separated by commas.</source>
            <translation>连接到 Baton 服务。如有多个节点，请全部填写，用半角逗号分隔。</translation>
        </message>
        <message>
            <source>Remove from the list</source>
            <translation>从列表中移除</translation>
        </message>
        <message>
            <source>Sign in</source>
            <translation>登录</translation>
        </message>
        <message>
            <source>In the keyring</source>
            <translation>已存入密钥环</translation>
        </message>
        <message>
            <source>Save the password in the keyring</source>
            <translation>将密码保存在桌面密钥环中</translation>
        </message>
    </context>
    <context>
        <name>CurvesPart</name>
        <message>
            <source>The %1 of %2 servers with the highest lag.</source>
            <translation>%2 台服务器中延迟最高的 %1 台。</translation>
        </message>
    </context>
    <context>
        <name>DemoGuide</name>
        <message>
            <source>The failure is confirmed. The most up-to-date replica applies its relay log and is promoted. The others then replicate from it.</source>
            <translation>故障已确认。数据最新的从库回放完 relay log 后提升为主库，其他从库改为从它复制。</translation>
        </message>
        <message>
            <source>The master is unreachable. Before a failover, Baton checks whether the replicas can still reach it.</source>
            <translation>主库不可达。故障切换之前，Baton 会先检查各从库是否还能连上主库。</translation>
        </message>
        <message>
            <source>%1 is the new master. If the old master returns, Baton makes it read-only. The Recoveries page lists each step.</source>
            <translation>%1 是新主库。旧主库重新上线后，Baton 会将其设为只读。各步骤见“切换记录”页。</translation>
        </message>
        <message>
            <source>These servers are simulated. Drag a replica onto another server, or kill a master and watch the failover.</source>
            <translation>这些服务器是模拟的。把从库拖到另一台服务器上，或让主库宕机，观察故障切换。</translation>
        </message>
        <message>
            <source>Kill the master of shop-main</source>
            <translation>让 shop-main 的主库宕机</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>查看</translation>
        </message>
    </context>
    <context>
        <name>DensitySwitch</name>
        <message>
            <source>Cards</source>
            <translation>卡片</translation>
        </message>
        <message>
            <source>Compact</source>
            <translation>紧凑</translation>
        </message>
        <message>
            <source>Dots</source>
            <translation>圆点</translation>
        </message>
        <message>
            <source>Zoom out (−)</source>
            <translation>缩小 (−)</translation>
        </message>
        <message>
            <source>Zoom in (+)</source>
            <translation>放大 (+)</translation>
        </message>
        <message>
            <source>Fit to the window (F)</source>
            <translation>适合窗口 (F)</translation>
        </message>
    </context>
    <context>
        <name>DiscoverForm</name>
        <message>
            <source>Server, e.g. db1.example.com:3306</source>
            <translation>服务器，例如 db1.example.com:3306</translation>
        </message>
        <message>
            <source>Discovering…</source>
            <translation>正在发现…</translation>
        </message>
        <message>
            <source>Discover</source>
            <translation>发现</translation>
        </message>
    </context>
    <context>
        <name>DowntimeDialog</name>
        <message>
            <source>Downtime for %1</source>
            <translation>%1 的维护窗口</translation>
        </message>
        <message numerus="yes">
            <source>Downtime for %n server(s)</source>
            <translation>
                <numerusform>%n 台服务器的维护窗口</numerusform>
            </translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>负责人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>kernel upgrade</source>
            <translation>内核升级</translation>
        </message>
        <message>
            <source>backup</source>
            <translation>备份</translation>
        </message>
        <message>
            <source>disk replacement</source>
            <translation>更换磁盘</translation>
        </message>
        <message>
            <source>End downtime</source>
            <translation>结束维护窗口</translation>
        </message>
        <message>
            <source>Begin downtime</source>
            <translation>开始维护窗口</translation>
        </message>
        <message>
            <source>planned work</source>
            <translation>计划内作业</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>集群现状</translation>
        </message>
        <message>
            <source>End the downtime of %1?</source>
            <translation>结束 %1 的维护窗口？</translation>
        </message>
        <message>
            <source>Baton reports its problems again. If no other blocker is left, a master that is down now is replaced at once.</source>
            <translation>Baton 会重新报告它的问题。如果没有其他阻止原因，当前已宕机的主库会立即被替换。</translation>
        </message>
    </context>
    <context>
        <name>DrainDetails</name>
        <message>
            <source>Servers: %1</source>
            <translation>服务器：%1</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Blocked</source>
            <translation>已阻止</translation>
        </message>
        <message>
            <source>Nothing moves.</source>
            <translation>无需移动。</translation>
        </message>
        <message>
            <source>Planning…</source>
            <translation>服务正在制定方案…</translation>
        </message>
        <message>
            <source>Running</source>
            <translation>正在执行</translation>
        </message>
        <message>
            <source>Refused. Nothing was changed.</source>
            <translation>已拒绝，未做任何更改。</translation>
        </message>
        <message>
            <source>The service does not report this drain now. Do not switch anything off.</source>
            <translation>服务目前未报告此次排空。请勿关闭任何服务器。</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.</source>
            <translation>Baton 会移走它的客户端和从库，然后说明能否安全关闭。它会继续复制。</translation>
        </message>
        <message>
            <source>Baton puts it back into service once it has caught up. Masters and replicas that were moved stay where they are.</source>
            <translation>追平后，Baton 会让它恢复服务。已移动的主库和从库保持原位。</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Cluster %1</source>
            <translation>集群 %1</translation>
        </message>
    </context>
    <context>
        <name>DrainRow</name>
        <message>
            <source>Drain again…</source>
            <translation>重新排空…</translation>
        </message>
        <message>
            <source>Undrain…</source>
            <translation>取消排空…</translation>
        </message>
    </context>
    <context>
        <name>DrainsPart</name>
        <message>
            <source>Drains</source>
            <translation>排空</translation>
        </message>
    </context>
    <context>
        <name>ErrorNote</name>
        <message>
            <source>Error</source>
            <translation>错误</translation>
        </message>
        <message>
            <source>Copy the error</source>
            <translation>复制错误码和内容</translation>
        </message>
    </context>
    <context>
        <name>FactsPart</name>
        <message>
            <source>Status</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Replicates from</source>
            <translation>复制来源</translation>
        </message>
        <message>
            <source>Replicas</source>
            <translation>从库</translation>
        </message>
        <message>
            <source>Version</source>
            <translation>版本</translation>
        </message>
        <message>
            <source>Binary log</source>
            <translation>binlog</translation>
        </message>
        <message>
            <source>off</source>
            <translation>未开启</translation>
        </message>
        <message>
            <source>in use</source>
            <translation>使用中</translation>
        </message>
        <message>
            <source>not in use</source>
            <translation>未使用</translation>
        </message>
        <message>
            <source>Semi-sync, as master</source>
            <translation>半同步（作为主库）</translation>
        </message>
        <message>
            <source>Semi-sync, as replica</source>
            <translation>半同步（作为从库）</translation>
        </message>
        <message>
            <source>SQL delay</source>
            <translation>延迟复制</translation>
        </message>
        <message>
            <source>Executed position</source>
            <translation>已执行位点</translation>
        </message>
        <message>
            <source>Binlog position</source>
            <translation>binlog 位点</translation>
        </message>
        <message>
            <source>GTID executed</source>
            <translation>已执行 GTID</translation>
        </message>
        <message>
            <source>Promotion rule</source>
            <translation>提升规则</translation>
        </message>
        <message>
            <source>Replication filters</source>
            <translation>复制过滤规则</translation>
        </message>
        <message>
            <source>configured</source>
            <translation>已设置</translation>
        </message>
        <message>
            <source>Data centre</source>
            <translation>数据中心</translation>
        </message>
        <message>
            <source>Uptime</source>
            <translation>运行时间</translation>
        </message>
        <message>
            <source>Last seen</source>
            <translation>最近响应</translation>
        </message>
        <message>
            <source>Probe time</source>
            <translation>探测耗时</translation>
        </message>
        <message>
            <source>Server ID</source>
            <translation>服务器 ID</translation>
        </message>
        <message>
            <source>Writes</source>
            <translation>写入</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>allowed</source>
            <translation>允许</translation>
        </message>
        <message>
            <source>Group</source>
            <translation>复制组</translation>
        </message>
        <message>
            <source>IO thread</source>
            <translation>IO 线程</translation>
        </message>
        <message>
            <source>SQL thread</source>
            <translation>SQL 线程</translation>
        </message>
        <message>
            <source>Read position</source>
            <translation>已接收位点</translation>
        </message>
        <message>
            <source>GTID retrieved</source>
            <translation>已接收 GTID</translation>
        </message>
    </context>
    <context>
        <name>FindingPart</name>
        <message>
            <source>Why no failover?</source>
            <translation>为何未切换？</translation>
        </message>
        <message>
            <source>Analysis</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>Contact lost</source>
            <translation>失联时间</translation>
        </message>
        <message>
            <source>Failure confirmed</source>
            <translation>故障确认时间</translation>
        </message>
        <message>
            <source>Evidence</source>
            <translation>证据</translation>
        </message>
    </context>
    <context>
        <name>FindingRow</name>
        <message>
            <source>%1 (%2)</source>
            <translation>%1 (%2)</translation>
        </message>
        <message>
            <source>lag %1</source>
            <translation>延迟 %1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>lost in a failover: rejoin, rebuild or forget it</source>
            <translation>故障切换后脱离集群：请重新加入、重建或移除</translation>
        </message>
    </context>
    <context>
        <name>Findings</name>
        <message>
            <source>No server in the cluster is writable.</source>
            <translation>集群中没有可写入的服务器。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: STATEMENT and MIXED.</source>
            <translation>各从库的 binlog_format 不一致：STATEMENT 和 MIXED。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: STATEMENT and ROW.</source>
            <translation>各从库的 binlog_format 不一致：STATEMENT 和 ROW。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: MIXED and ROW.</source>
            <translation>各从库的 binlog_format 不一致：MIXED 和 ROW。</translation>
        </message>
        <message>
            <source>The replicas with binary logs have different major versions.</source>
            <translation>写入 binlog 的从库主版本不一致。</translation>
        </message>
        <message>
            <source>No replica has binary logging on.</source>
            <translation>没有从库开启 binlog。</translation>
        </message>
        <message>
            <source>The replicas have different GTID modes.</source>
            <translation>各从库的 GTID 模式不一致。</translation>
        </message>
        <message>
            <source>A replica has errant transactions.</source>
            <translation>有从库存在异常事务。</translation>
        </message>
        <message>
            <source>Failover is not possible: neither GTID nor binlogs are available.</source>
            <translation>无法故障切换：既无 GTID，也无 binlog。</translation>
        </message>
        <message>
            <source>The master has fewer semi-sync replicas than it waits for.</source>
            <translation>主库的半同步从库数量少于所需确认数。</translation>
        </message>
        <message>
            <source>A replica is missing transactions and will not receive them.</source>
            <translation>有从库缺少事务，且无法通过复制补齐。</translation>
        </message>
        <message>
            <source>This master's cluster alias is already used by another cluster.</source>
            <translation>此主库的集群别名已被另一个集群使用。</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
    </context>
    <context>
        <name>FleetInspector</name>
        <message>
            <source>Overview</source>
            <translation>总览</translation>
        </message>
        <message>
            <source>Status</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Clusters</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>Service</source>
            <translation>服务</translation>
        </message>
        <message>
            <source>Leader</source>
            <translation>Leader</translation>
        </message>
        <message>
            <source>Version</source>
            <translation>版本</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>问题</translation>
        </message>
        <message>
            <source>No problems.</source>
            <translation>没有问题。</translation>
        </message>
        <message>
            <source>Select a cluster or a server to see its details.</source>
            <translation>选择一个集群或一台服务器，在此查看详情。</translation>
        </message>
    </context>
    <context>
        <name>ForeignBanner</name>
        <message>
            <source>Show</source>
            <translation>查看</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>一位操作员</translation>
        </message>
        <message>
            <source>Being changed by %1: %2</source>
            <translation>%1 正在更改：%2</translation>
        </message>
        <message>
            <source>Changed %1 by %2: %3</source>
            <translation>%2 在 %1更改：%3</translation>
        </message>
    </context>
    <context>
        <name>ForgetDialog</name>
        <message>
            <source>Forget %1?</source>
            <translation>移除 %1？</translation>
        </message>
        <message numerus="yes">
            <source>Forget %n server(s)?</source>
            <translation>
                <numerusform>移除 %n 台服务器？</numerusform>
            </translation>
        </message>
        <message>
            <source>Baton stops monitoring the server and does not change it. It is discovered again if it is still the master or a replica of a monitored server.</source>
            <translation>Baton 停止监控，不会改动服务器本身。如果其他服务器仍将它列为主库或从库，Baton 会再次发现它。</translation>
        </message>
        <message>
            <source>Forget</source>
            <translation>移除</translation>
        </message>
    </context>
    <context>
        <name>Format</name>
        <message>
            <source>%1 s</source>
            <translation>%1 秒</translation>
        </message>
        <message>
            <source>%1 min</source>
            <translation>%1 分</translation>
        </message>
        <message>
            <source>%1 min %2 s</source>
            <translation>%1 分 %2 秒</translation>
        </message>
        <message>
            <source>%1 h</source>
            <translation>%1 小时</translation>
        </message>
        <message>
            <source>%1 h %2 min</source>
            <translation>%1 小时 %2 分</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)</source>
            <translation>
                <numerusform>%n 天</numerusform>
            </translation>
        </message>
        <message>
            <source>just now</source>
            <translation>刚刚</translation>
        </message>
        <message>
            <source>%1 ago</source>
            <translation>%1前</translation>
        </message>
        <message>
            <source>%1 ms</source>
            <translation>%1 毫秒</translation>
        </message>
        <message>
            <source>ddd d MMM</source>
            <translation>M月d日 ddd</translation>
        </message>
    </context>
    <context>
        <name>HeaderStrip</name>
        <message>
            <source>Leave the demo</source>
            <translation>离开演示环境</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>断开连接</translation>
        </message>
        <message>
            <source>Read only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>Enable failovers…</source>
            <translation>启用故障切换…</translation>
        </message>
        <message>
            <source>Disable failovers…</source>
            <translation>停用故障切换…</translation>
        </message>
        <message>
            <source>Applies to all clusters</source>
            <translation>对所有集群生效</translation>
        </message>
    </context>
    <context>
        <name>HiddenChange</name>
        <message>
            <source>Running: %1</source>
            <translation>运行中：%1</translation>
        </message>
        <message>
            <source>Ended: %1</source>
            <translation>已结束：%1</translation>
        </message>
        <message>
            <source>Failed: %1</source>
            <translation>失败：%1</translation>
        </message>
        <message>
            <source>Needs your attention: %1</source>
            <translation>需要处理：%1</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>显示</translation>
        </message>
    </context>
    <context>
        <name>Inspector</name>
        <message>
            <source>Inspector</source>
            <translation>详情</translation>
        </message>
    </context>
    <context>
        <name>JobButtons</name>
        <message>
            <source>Resume</source>
            <translation>继续</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暂停</translation>
        </message>
        <message>
            <source>Abort…</source>
            <translation>中止…</translation>
        </message>
    </context>
    <context>
        <name>JobDialog</name>
        <message>
            <source>Rolling restart of %1</source>
            <translation>滚动重启 %1</translation>
        </message>
        <message>
            <source>Schedule a switchover of %1</source>
            <translation>预约 %1 的计划内切换</translation>
        </message>
        <message>
            <source>Start time</source>
            <translation>开始时间</translation>
        </message>
        <message>
            <source>Enter +2h, or a local time such as 2027-01-31 02:00. To choose the new master, select a replica before you open this dialog.</source>
            <translation>输入 +2h，或本地时间，如 2027-01-31 02:00。如需指定新主库，请先选中一个从库再打开此对话框。</translation>
        </message>
        <message>
            <source>Switch back to the present master at the end</source>
            <translation>结束时切回当前主库</translation>
        </message>
        <message>
            <source>Plan</source>
            <translation>方案</translation>
        </message>
        <message>
            <source>Starts at %1, and is planned again then.</source>
            <translation>将于 %1 开始，届时重新生成方案。</translation>
        </message>
        <message>
            <source>Starts now.</source>
            <translation>立即开始。</translation>
        </message>
        <message>
            <source>While a server restarts, no replica could take over from the master.</source>
            <translation>服务器重启期间，没有从库能接替主库。</translation>
        </message>
        <message>
            <source>Schedule</source>
            <translation>预约</translation>
        </message>
        <message>
            <source>Start now</source>
            <translation>立即开始</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>集群现状</translation>
        </message>
    </context>
    <context>
        <name>Jobs</name>
        <message>
            <source>Switchover %1</source>
            <translation>计划内切换 %1</translation>
        </message>
        <message>
            <source>Rolling restart %1</source>
            <translation>滚动重启 %1</translation>
        </message>
        <message>
            <source>scheduled</source>
            <translation>已计划</translation>
        </message>
        <message>
            <source>running</source>
            <translation>进行中</translation>
        </message>
        <message>
            <source>paused</source>
            <translation>已暂停</translation>
        </message>
        <message>
            <source>partly done</source>
            <translation>部分完成</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>aborted</source>
            <translation>已中止</translation>
        </message>
        <message>
            <source>dropped</source>
            <translation>已放弃</translation>
        </message>
        <message>
            <source>Aborts after this task.</source>
            <translation>完成当前步骤后中止。</translation>
        </message>
        <message>
            <source>Pauses after this task.</source>
            <translation>完成当前步骤后暂停。</translation>
        </message>
        <message>
            <source>draining</source>
            <translation>正在排空</translation>
        </message>
        <message>
            <source>restarting</source>
            <translation>正在重启</translation>
        </message>
        <message>
            <source>catching up</source>
            <translation>正在追赶</translation>
        </message>
        <message>
            <source>checking</source>
            <translation>正在检查</translation>
        </message>
        <message>
            <source>Restart %1</source>
            <translation>重启 %1</translation>
        </message>
        <message>
            <source>Switchover to %1</source>
            <translation>计划内切换到 %1</translation>
        </message>
    </context>
    <context>
        <name>JobsPage</name>
        <message>
            <source>There are no jobs. Open a cluster to start a rolling restart or to schedule a switchover.</source>
            <translation>没有任务。打开一个集群即可发起滚动重启或预约计划内切换。</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Job</source>
            <translation>任务</translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>负责人</translation>
        </message>
        <message>
            <source>Start time</source>
            <translation>开始时间</translation>
        </message>
        <message>
            <source>End time</source>
            <translation>结束时间</translation>
        </message>
        <message>
            <source>State</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Progress</source>
            <translation>进度</translation>
        </message>
    </context>
    <context>
        <name>JobsPart</name>
        <message>
            <source>Maintenance jobs</source>
            <translation>维护任务</translation>
        </message>
    </context>
    <context>
        <name>LagPart</name>
        <message>
            <source>Lag</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>unknown: replication is not running</source>
            <translation>未在复制，延迟未知</translation>
        </message>
        <message>
            <source>unknown</source>
            <translation>未知</translation>
        </message>
    </context>
    <context>
        <name>LanguageButton</name>
        <message>
            <source>Language</source>
            <translation>语言</translation>
        </message>
    </context>
    <context>
        <name>Legend</name>
        <message>
            <source>master</source>
            <translation>主库</translation>
        </message>
        <message>
            <source>lagging</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>connecting to its master</source>
            <translation>正在连接主库</translation>
        </message>
        <message>
            <source>replication stopped, with the error number</source>
            <translation>复制已停止，附错误号</translation>
        </message>
        <message>
            <source>unreachable (hatched)</source>
            <translation>不可达，底纹为斜线</translation>
        </message>
        <message>
            <source>unresponsive: connects, but queries hang</source>
            <translation>无响应：可以连接，但查询超时</translation>
        </message>
        <message>
            <source>up, but refuses Baton's login</source>
            <translation>存活，但拒绝 Baton 访问</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>从未响应</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>in maintenance</source>
            <translation>处于维护锁定</translation>
        </message>
        <message>
            <source>lost in a failover</source>
            <translation>故障切换后脱离集群</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>异常事务</translation>
        </message>
        <message>
            <source>read-only master</source>
            <translation>只读的主库</translation>
        </message>
        <message>
            <source>replicating</source>
            <translation>正在复制</translation>
        </message>
        <message>
            <source>replicating, semi-sync</source>
            <translation>正在半同步复制</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>connecting, or the master is unreachable</source>
            <translation>正在连接，或主库不可达</translation>
        </message>
        <message>
            <source>Legend</source>
            <translation>图例</translation>
        </message>
        <message>
            <source>acknowledges commits</source>
            <translation>为提交发送确认</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可写</translation>
        </message>
        <message>
            <source>takes over next</source>
            <translation>下一个主库</translation>
        </message>
        <message>
            <source>draining or drained</source>
            <translation>正在排空或已排空</translation>
        </message>
        <message>
            <source>moved by the plan</source>
            <translation>被方案移动</translation>
        </message>
    </context>
    <context>
        <name>LossRow</name>
        <message>
            <source>Transactions lost: %1</source>
            <translation>丢失的事务：%1</translation>
        </message>
        <message>
            <source>Transactions lost: at least %1</source>
            <translation>丢失的事务：至少 %1</translation>
        </message>
        <message>
            <source>No acknowledged transaction is lost</source>
            <translation>已确认的事务均不丢失</translation>
        </message>
        <message>
            <source>Transactions lost: unknown</source>
            <translation>丢失的事务：未知</translation>
        </message>
    </context>
    <context>
        <name>MaintenanceDialog</name>
        <message>
            <source>Maintenance of %1</source>
            <translation>%1 的维护锁定</translation>
        </message>
        <message numerus="yes">
            <source>Maintenance of %n server(s)</source>
            <translation>
                <numerusform>%n 台服务器的维护锁定</numerusform>
            </translation>
        </message>
        <message>
            <source>Locks the server for ten minutes: nobody else can begin maintenance, and Baton does not fail it over. Baton also locks servers while it runs a plan.</source>
            <translation>锁定服务器十分钟：其他人不能再锁定，Baton 也不对其执行故障切换。Baton 执行方案期间也会锁定服务器。</translation>
        </message>
        <message numerus="yes">
            <source>%n of them in maintenance now</source>
            <translation>
                <numerusform>其中 %n 台正在维护锁定中</numerusform>
            </translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>负责人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>End maintenance</source>
            <translation>结束维护锁定</translation>
        </message>
        <message>
            <source>Begin maintenance</source>
            <translation>开始维护锁定</translation>
        </message>
        <message>
            <source>End the maintenance of %1?</source>
            <translation>结束 %1 的维护锁定？</translation>
        </message>
        <message>
            <source>Others can change the server again. If no other blocker is left, a master that is down now is replaced at once.</source>
            <translation>其他人可以再次更改此服务器。如果没有其他阻止原因，当前已宕机的主库会立即被替换。</translation>
        </message>
    </context>
    <context>
        <name>MoveLayer</name>
        <message>
            <source>Finding possible masters…</source>
            <translation>正在查找可用的主库…</translation>
        </message>
        <message>
            <source>Drop it on its new master</source>
            <translation>放到新的主库上</translation>
        </message>
        <message>
            <source>No server can be its new master</source>
            <translation>没有服务器可以作为它的新主库</translation>
        </message>
        <message>
            <source>Replicas of %1</source>
            <translation>%1 的从库</translation>
        </message>
        <message>
            <source>cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>choose</source>
            <translation>选择</translation>
        </message>
        <message>
            <source>drop</source>
            <translation>放下</translation>
        </message>
        <message>
            <source>its replicas instead</source>
            <translation>改为移动其从库</translation>
        </message>
        <message>
            <source>only the server</source>
            <translation>仅移动该服务器</translation>
        </message>
    </context>
    <context>
        <name>NextStep</name>
        <message>
            <source>Next: %1</source>
            <translation>下一步：%1</translation>
        </message>
    </context>
    <context>
        <name>NodesPage</name>
        <message>
            <source>Role</source>
            <translation>角色</translation>
        </message>
        <message>
            <source>Version</source>
            <translation>版本</translation>
        </message>
        <message>
            <source>Started</source>
            <translation>启动于</translation>
        </message>
        <message>
            <source>Backend</source>
            <translation>后端</translation>
        </message>
        <message>
            <source>Clock</source>
            <translation>时钟</translation>
        </message>
        <message>
            <source>Configured settings</source>
            <translation>当前设置</translation>
        </message>
        <message>
            <source>Settings</source>
            <translation>设置</translation>
        </message>
        <message>
            <source>Search all settings</source>
            <translation>搜索所有设置</translation>
        </message>
        <message>
            <source>No matches.</source>
            <translation>没有符合的结果。</translation>
        </message>
        <message>
            <source>default</source>
            <translation>默认值</translation>
        </message>
        <message>
            <source>a change needs a restart</source>
            <translation>更改后需重启</translation>
        </message>
        <message>
            <source>No effect: %1</source>
            <translation>此设置不生效：%1</translation>
        </message>
        <message>
            <source>follower</source>
            <translation>Follower</translation>
        </message>
        <message>
            <source>leader</source>
            <translation>Leader</translation>
        </message>
        <message>
            <source>leader since %1</source>
            <translation>自 %1 起为 Leader</translation>
        </message>
        <message>
            <source>in sync with this machine</source>
            <translation>与本机一致</translation>
        </message>
        <message>
            <source>%1 ahead of this machine</source>
            <translation>比本机快 %1</translation>
        </message>
        <message>
            <source>%1 behind this machine</source>
            <translation>比本机慢 %1</translation>
        </message>
        <message>
            <source>unknown: add its address when you connect</source>
            <translation>未知：连接时请同时填写它的地址</translation>
        </message>
        <message>
            <source>Unreachable. Start it, or remove it with raft-remove-peer.</source>
            <translation>不可达。请启动它，或用 raft-remove-peer 移除。</translation>
        </message>
        <message>
            <source>unhealthy</source>
            <translation>状态异常</translation>
        </message>
    </context>
    <context>
        <name>Notices</name>
        <message>
            <source>Connection to Baton lost</source>
            <translation>与 Baton 的连接已断开</translation>
        </message>
        <message numerus="yes">
            <source>%n new failure(s)</source>
            <translation>
                <numerusform>%n 个新故障</numerusform>
            </translation>
        </message>
        <message>
            <source>The recovery of %1 has failed.</source>
            <translation>%1 的故障切换失败。</translation>
        </message>
        <message>
            <source>The recovery of %1 has finished.</source>
            <translation>%1 的故障切换已结束。</translation>
        </message>
        <message>
            <source>%1 took over from %2.</source>
            <translation>%1 已接替 %2。</translation>
        </message>
    </context>
    <context>
        <name>PauseDialog</name>
        <message>
            <source>Resume the failover of %1?</source>
            <translation>恢复 %1 的故障切换？</translation>
        </message>
        <message>
            <source>Pause the failover of %1</source>
            <translation>暂停 %1 的故障切换</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, but does not replace a dead master of this cluster until the pause ends.</source>
            <translation>Baton 仍会检测并报告故障，但在暂停结束前不会替换此集群宕机的主库。</translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>负责人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>继续</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暂停</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>集群现状</translation>
        </message>
        <message>
            <source>If no other blocker is left, a master that is down now is replaced at once. A drain that waits for this pause goes on, which can start a switchover.</source>
            <translation>如果没有其他阻止原因，当前已宕机的主库会立即被替换。等待此暂停的排空会继续，这可能开始一次计划内切换。</translation>
        </message>
        <message>
            <source>A drain is waiting. These changes begin when you resume:</source>
            <translation>有排空正在等待。恢复后将开始以下变更：</translation>
        </message>
    </context>
    <context>
        <name>PlanChecks</name>
        <message>
            <source>Other methods</source>
            <translation>其他方式</translation>
        </message>
        <message>
            <source>Checks</source>
            <translation>检查</translation>
        </message>
        <message>
            <source>No write outage</source>
            <translation>写入不中断</translation>
        </message>
        <message>
            <source>Write outage: about %1</source>
            <translation>写入中断：约 %1</translation>
        </message>
        <message>
            <source>Method: %1</source>
            <translation>方式：%1</translation>
        </message>
        <message>
            <source>Not by %1: %2</source>
            <translation>未采用：%1（%2）</translation>
        </message>
        <message>
            <source>Writes stop until you enable them again</source>
            <translation>写入将中断，直到重新设为可写</translation>
        </message>
        <message>
            <source>Writes stop until the new master is ready</source>
            <translation>写入将中断，直到新主库就绪</translation>
        </message>
    </context>
    <context>
        <name>PlanDetails</name>
        <message>
            <source>This undoes: %1</source>
            <translation>将撤销：%1</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Command line</source>
            <translation>对应的命令</translation>
        </message>
        <message>
            <source>Copy the command</source>
            <translation>复制命令</translation>
        </message>
    </context>
    <context>
        <name>PlanFooter</name>
        <message>
            <source>Hide</source>
            <translation>隐藏</translation>
        </message>
        <message>
            <source>Writes will be interrupted. Type the cluster's name to continue: %1</source>
            <translation>写入将中断。要继续，请输入集群名称：%1</translation>
        </message>
        <message>
            <source>Cannot be undone: %1</source>
            <translation>无法撤销：%1</translation>
        </message>
        <message>
            <source>Confirm the new plan</source>
            <translation>确认新方案</translation>
        </message>
        <message>
            <source>Confirm</source>
            <translation>确认</translation>
        </message>
        <message>
            <source>Undo…</source>
            <translation>撤销…</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>This deletes data permanently. Type the server's name to continue: %1</source>
            <translation>这会永久删除数据。输入服务器名称以继续：%1</translation>
        </message>
        <message>
            <source>Allow the loss of protection, or of the last candidate, in: %1</source>
            <translation>允许以下集群失去保护或最后一个候选主库：%1</translation>
        </message>
        <message>
            <source>Type %1 to confirm.</source>
            <translation>输入 %1 以确认。</translation>
        </message>
        <message>
            <source>Drain</source>
            <translation>排空</translation>
        </message>
        <message>
            <source>Undrain</source>
            <translation>取消排空</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>kernel upgrade</source>
            <translation>内核升级</translation>
        </message>
    </context>
    <context>
        <name>PlanNews</name>
        <message>
            <source>The plan has changed. Nothing was done.</source>
            <translation>方案已改变。尚未执行任何操作。</translation>
        </message>
        <message>
            <source>Before: %1</source>
            <translation>原方案：%1</translation>
        </message>
        <message>
            <source>Removed: %1</source>
            <translation>不再需要：%1</translation>
        </message>
    </context>
    <context>
        <name>PlanOutcome</name>
        <message>
            <source>Planning…</source>
            <translation>服务正在制定方案…</translation>
        </message>
        <message>
            <source>Running</source>
            <translation>正在执行</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Refused. Nothing was changed.</source>
            <translation>已拒绝，未做任何更改。</translation>
        </message>
        <message>
            <source>Failed. All steps were rolled back.</source>
            <translation>失败，所有步骤均已回滚。</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>Done. Write outage: %1</source>
            <translation>已完成。写入中断：%1</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>KILL %1…</source>
            <translation>KILL %1…</translation>
        </message>
        <message>
            <source>Partly done</source>
            <translation>部分完成</translation>
        </message>
        <message>
            <source>Failed. The audit shows whether anything was changed.</source>
            <translation>失败。是否已有变更请查看审计。</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Waiting for the leader's record…</source>
            <translation>结果未知：连接已断开。正在等待 Leader 的记录…</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Check the audit before you try again.</source>
            <translation>结果未知：连接已断开。重试前请查看审计。</translation>
        </message>
        <message>
            <source>Done, but transactions were lost</source>
            <translation>已完成，但丢失了事务</translation>
        </message>
    </context>
    <context>
        <name>PlanPreview</name>
        <message>
            <source>Now</source>
            <translation>当前</translation>
        </message>
        <message>
            <source>Afterwards</source>
            <translation>变更之后</translation>
        </message>
        <message>
            <source>Preview: nothing has changed yet</source>
            <translation>预览：尚未做任何更改</translation>
        </message>
    </context>
    <context>
        <name>PlanSheet</name>
        <message>
            <source>Plan</source>
            <translation>方案</translation>
        </message>
        <message>
            <source>Drain %1</source>
            <translation>排空 %1</translation>
        </message>
        <message>
            <source>Undrain %1</source>
            <translation>取消排空 %1</translation>
        </message>
    </context>
    <context>
        <name>PlanStep</name>
        <message>
            <source>No rollback after this point</source>
            <translation>此后无法回滚</translation>
        </message>
        <message>
            <source>new</source>
            <translation>新增</translation>
        </message>
        <message>
            <source>%1 at most</source>
            <translation>最多 %1</translation>
        </message>
    </context>
    <context>
        <name>Plans</name>
        <message>
            <source>Type %1 to confirm.</source>
            <translation>输入 %1 以确认。</translation>
        </message>
        <message>
            <source>Fence the cluster</source>
            <translation>隔离集群</translation>
        </message>
        <message>
            <source>Unfence the cluster</source>
            <translation>解除隔离</translation>
        </message>
        <message>
            <source>Release the waiting commits on %1</source>
            <translation>放行 %1 上等待的提交</translation>
        </message>
        <message>
            <source>Tag %1</source>
            <translation>为 %1 添加标签</translation>
        </message>
        <message>
            <source>Untag %1</source>
            <translation>移除 %1 的标签</translation>
        </message>
        <message>
            <source>%1 becomes a replica of %2</source>
            <translation>%1 成为 %2 的从库</translation>
        </message>
        <message>
            <source>The replicas of %1 become replicas of %2</source>
            <translation>%1 的从库改为 %2 的从库</translation>
        </message>
        <message>
            <source>%1 and its master replicate from each other</source>
            <translation>%1 与其主库互为主库</translation>
        </message>
        <message>
            <source>Undo the last change of %1</source>
            <translation>撤销 %1 的上一次更改</translation>
        </message>
        <message>
            <source>co-master of %1</source>
            <translation>与 %1 互为主库</translation>
        </message>
        <message>
            <source>all replicate from %1</source>
            <translation>全部改为从 %1 复制</translation>
        </message>
        <message>
            <source>replica of %1</source>
            <translation>%1 的从库</translation>
        </message>
        <message>
            <source>binlog position</source>
            <translation>位点</translation>
        </message>
        <message>
            <source>co-masters</source>
            <translation>互为主库</translation>
        </message>
        <message>
            <source>same binlog</source>
            <translation>相同的 binlog</translation>
        </message>
        <message>
            <source>Run hooks</source>
            <translation>运行钩子</translation>
        </message>
        <message>
            <source>Stop the IO thread of %1</source>
            <translation>停止 %1 的 IO 线程</translation>
        </message>
        <message>
            <source>Apply the relay log on %1</source>
            <translation>在 %1 上回放 relay log</translation>
        </message>
        <message>
            <source>Fetch missing transactions from %2 to %1</source>
            <translation>从 %2 补齐 %1 缺少的事务</translation>
        </message>
        <message>
            <source>Apply the binlogs of %2 on %1</source>
            <translation>在 %1 上回放 %2 的 binlog</translation>
        </message>
        <message>
            <source>Make %1 read-only</source>
            <translation>将 %1 设为只读</translation>
        </message>
        <message>
            <source>Stop replication on %1</source>
            <translation>停止 %1 的复制</translation>
        </message>
        <message>
            <source>RESET REPLICA ALL on %1</source>
            <translation>在 %1 上执行 RESET REPLICA ALL</translation>
        </message>
        <message>
            <source>Enable semi-sync on %1</source>
            <translation>在 %1 上开启半同步</translation>
        </message>
        <message>
            <source>Make %1 writable</source>
            <translation>将 %1 设为可写</translation>
        </message>
        <message>
            <source>Point %1 to %2</source>
            <translation>将 %1 指向 %2</translation>
        </message>
        <message>
            <source>Start replication on %1</source>
            <translation>启动 %1 的复制</translation>
        </message>
        <message>
            <source>Wait until %1 has all transactions that %2 received</source>
            <translation>等待 %1 补齐 %2 已接收的事务</translation>
        </message>
        <message>
            <source>Wait for %1 to catch up</source>
            <translation>等待 %1 追平</translation>
        </message>
        <message>
            <source>Wait for %1 to catch up with %2</source>
            <translation>等待 %1 追平 %2</translation>
        </message>
        <message>
            <source>Reattach %1 to its master</source>
            <translation>将 %1 重新接回其主库</translation>
        </message>
        <message>
            <source>Detach %1 from its master</source>
            <translation>将 %1 与其主库分离</translation>
        </message>
        <message>
            <source>Begin downtime for %1</source>
            <translation>开始 %1 的维护窗口</translation>
        </message>
        <message>
            <source>End downtime for %1</source>
            <translation>结束 %1 的维护窗口</translation>
        </message>
        <message>
            <source>Move the cluster alias to the new master</source>
            <translation>将集群别名指向新主库</translation>
        </message>
        <message>
            <source>Record which replicas acknowledge for %1</source>
            <translation>记录哪些从库为 %1 发送确认</translation>
        </message>
        <message>
            <source>Probe all servers and update the plan</source>
            <translation>重新探测所有服务器并更新方案</translation>
        </message>
        <message>
            <source>running</source>
            <translation>正在执行</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>rolled back</source>
            <translation>已回滚</translation>
        </message>
        <message>
            <source>skipped</source>
            <translation>已跳过</translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.</source>
            <translation>权限不足：当前用户或服务为只读。请检查 HTTPAuthUser、PowerAuthUsers、PowerAuthGroups 和 ReadOnly。</translation>
        </message>
        <message>
            <source>This node is not the leader. Connect to %1.</source>
            <translation>此节点不是 Leader。请连接到 %1。</translation>
        </message>
        <message>
            <source>The service is unreachable: %1</source>
            <translation>无法连接服务：%1</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>无法连接服务。</translation>
        </message>
        <message>
            <source>Switchover from %2 to %1</source>
            <translation>计划内切换：从 %2 切换到 %1</translation>
        </message>
        <message>
            <source>switchover: replaces %1</source>
            <translation>计划内切换：取代 %1</translation>
        </message>
        <message>
            <source>Wait for open transactions on %1</source>
            <translation>等待 %1 上未提交的事务</translation>
        </message>
        <message>
            <source>Hold the traffic for %1 at the proxies</source>
            <translation>在代理处暂停发往 %1 的流量</translation>
        </message>
        <message>
            <source>Release the traffic to %1</source>
            <translation>将流量放行到 %1</translation>
        </message>
        <message>
            <source>Flush binlogs on %1</source>
            <translation>在 %1 上轮转 binlog</translation>
        </message>
        <message>
            <source>%1 · %2: %3</source>
            <translation>%1 · %2：%3</translation>
        </message>
        <message>
            <source>Replication</source>
            <translation>复制</translation>
        </message>
        <message>
            <source>Session</source>
            <translation>会话</translation>
        </message>
        <message>
            <source>Writes</source>
            <translation>写入</translation>
        </message>
        <message>
            <source>Binary logs</source>
            <translation>binlog</translation>
        </message>
        <message>
            <source>Errant transactions</source>
            <translation>异常事务</translation>
        </message>
        <message>
            <source>Semi-sync</source>
            <translation>半同步</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>启动</translation>
        </message>
        <message>
            <source>Stop</source>
            <translation>停止</translation>
        </message>
        <message>
            <source>Apply relay log, then stop</source>
            <translation>回放完 relay log 后停止</translation>
        </message>
        <message>
            <source>Restart</source>
            <translation>重新启动</translation>
        </message>
        <message>
            <source>Skip the failed transaction</source>
            <translation>跳过出错的事务</translation>
        </message>
        <message>
            <source>Use GTID</source>
            <translation>使用 GTID</translation>
        </message>
        <message>
            <source>Use binlog positions</source>
            <translation>使用位点</translation>
        </message>
        <message>
            <source>RESET REPLICA ALL</source>
            <translation>RESET REPLICA ALL</translation>
        </message>
        <message>
            <source>Set delay</source>
            <translation>设置延迟</translation>
        </message>
        <message>
            <source>Make read-only</source>
            <translation>设为只读</translation>
        </message>
        <message>
            <source>Make writable</source>
            <translation>设为可写</translation>
        </message>
        <message>
            <source>Flush binlogs</source>
            <translation>轮转 binlog</translation>
        </message>
        <message>
            <source>Inject empty transactions</source>
            <translation>注入空事务</translation>
        </message>
        <message>
            <source>RESET MASTER (deletes all binlogs)</source>
            <translation>RESET MASTER（删除全部 binlog）</translation>
        </message>
        <message>
            <source>Enable as master</source>
            <translation>开启主库端</translation>
        </message>
        <message>
            <source>Disable as master</source>
            <translation>关闭主库端</translation>
        </message>
        <message>
            <source>Enable as replica</source>
            <translation>开启从库端</translation>
        </message>
        <message>
            <source>Disable as replica</source>
            <translation>关闭从库端</translation>
        </message>
        <message>
            <source>KILL QUERY</source>
            <translation>KILL QUERY</translation>
        </message>
        <message>
            <source>Make %1 read-only and KILL blocking sessions</source>
            <translation>将 %1 设为只读，并 KILL 造成阻塞的会话</translation>
        </message>
        <message>
            <source>Skip the failed transaction on %1</source>
            <translation>在 %1 上跳过出错的事务</translation>
        </message>
        <message>
            <source>Switch %1 between GTID and binlog positions</source>
            <translation>切换 %1 的复制方式（GTID 或位点）</translation>
        </message>
        <message>
            <source>RESET MASTER on %1 (deletes all binlogs)</source>
            <translation>在 %1 上执行 RESET MASTER（删除全部 binlog）</translation>
        </message>
        <message>
            <source>Inject empty transactions on %1</source>
            <translation>在 %1 上注入空事务</translation>
        </message>
        <message>
            <source>PURGE BINARY LOGS on %1</source>
            <translation>在 %1 上执行 PURGE BINARY LOGS</translation>
        </message>
        <message>
            <source>Set the SQL delay of %1</source>
            <translation>设置 %1 的延迟复制</translation>
        </message>
        <message>
            <source>Change semi-sync on %1</source>
            <translation>更改 %1 的半同步</translation>
        </message>
        <message>
            <source>KILL QUERY on %1</source>
            <translation>在 %1 上执行 KILL QUERY</translation>
        </message>
        <message>
            <source>Force failover from %2 to %1</source>
            <translation>强制故障切换：从 %2 切换到 %1</translation>
        </message>
        <message>
            <source>Force failover of %1</source>
            <translation>对 %1 强制故障切换</translation>
        </message>
        <message>
            <source>Failover</source>
            <translation>故障切换</translation>
        </message>
        <message>
            <source>Force failover</source>
            <translation>强制故障切换</translation>
        </message>
        <message>
            <source>Force failover to this replica</source>
            <translation>强制故障切换到此从库</translation>
        </message>
        <message>
            <source>Clone %2 to %1 (replaces all its data)</source>
            <translation>用 %2 重建 %1（覆盖其全部数据）</translation>
        </message>
        <message>
            <source>Check %1 for errant transactions</source>
            <translation>检查 %1 是否有异常事务</translation>
        </message>
        <message>
            <source>Purge binlogs</source>
            <translation>清理 binlog</translation>
        </message>
        <message>
            <source>KILL</source>
            <translation>KILL</translation>
        </message>
        <message>
            <source>KILL a session on %1</source>
            <translation>在 %1 上 KILL 会话</translation>
        </message>
        <message>
            <source>Rejoin as replica</source>
            <translation>作为从库重新加入</translation>
        </message>
        <message>
            <source>Rebuild</source>
            <translation>重建</translation>
        </message>
        <message>
            <source>result unknown</source>
            <translation>结果未知</translation>
        </message>
        <message>
            <source>Skip transaction</source>
            <translation>跳过事务</translation>
        </message>
        <message>
            <source>Rebuild (deletes data)</source>
            <translation>重建（删除数据）</translation>
        </message>
        <message>
            <source>not possible on the failed master</source>
            <translation>无法在故障主库上执行</translation>
        </message>
        <message>
            <source>%1 rejoins as a replica</source>
            <translation>%1 作为从库重新加入</translation>
        </message>
    </context>
    <context>
        <name>Plot</name>
        <message>
            <source>Max %1</source>
            <translation>最高 %1</translation>
        </message>
        <message>
            <source>%1 s</source>
            <translation>%1 秒</translation>
        </message>
        <message>
            <source>%1 min</source>
            <translation>%1 分</translation>
        </message>
        <message>
            <source>%1 ms</source>
            <translation>%1 毫秒</translation>
        </message>
    </context>
    <context>
        <name>PoolsPart</name>
        <message>
            <source>Pools</source>
            <translation>服务器池</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 台服务器</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PresentDowntimes</name>
        <message>
            <source>In downtime now</source>
            <translation>正在维护窗口中</translation>
        </message>
        <message>
            <source>%1, no end time</source>
            <translation>%1，无结束时间</translation>
        </message>
        <message>
            <source>%1, until %2</source>
            <translation>%1，到 %2</translation>
        </message>
        <message>
            <source>This server was replaced in a failover. If you end or change its downtime, Baton no longer makes it read-only when it returns, which risks split brain.</source>
            <translation>此服务器已在故障切换中被替换。如果结束或更改其维护窗口，它重新上线时 Baton 不再将其设为只读，可能导致脑裂。</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>还有 %n 台</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PriceConsent</name>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Type %1 to confirm.</source>
            <translation>输入 %1 以确认。</translation>
        </message>
        <message>
            <source>Type the name of one of these clusters to confirm.</source>
            <translation>输入其中一个集群的名称以确认。</translation>
        </message>
    </context>
    <context>
        <name>ProblemsButton</name>
        <message numerus="yes">
            <source>%n problem(s)</source>
            <translation>
                <numerusform>%n 个问题</numerusform>
            </translation>
        </message>
        <message>
            <source>All healthy</source>
            <translation>一切正常</translation>
        </message>
        <message>
            <source>No problems.</source>
            <translation>没有问题。</translation>
        </message>
    </context>
    <context>
        <name>ProblemsPage</name>
        <message>
            <source>All clusters</source>
            <translation>所有集群</translation>
        </message>
        <message>
            <source>All data centres</source>
            <translation>所有数据中心</translation>
        </message>
        <message>
            <source>Any downtime owner</source>
            <translation>任意维护窗口负责人</translation>
        </message>
        <message>
            <source>No problem matches the filters.</source>
            <translation>没有符合筛选条件的问题。</translation>
        </message>
        <message>
            <source>No server has a problem.</source>
            <translation>所有服务器均无问题。</translation>
        </message>
        <message>
            <source>Urgent</source>
            <translation>紧急</translation>
        </message>
        <message>
            <source>Not urgent</source>
            <translation>非紧急</translation>
        </message>
        <message>
            <source>Silenced by a downtime</source>
            <translation>因维护窗口而不告警</translation>
        </message>
        <message>
            <source>%1 left</source>
            <translation>剩余 %1</translation>
        </message>
    </context>
    <context>
        <name>PromotionDialog</name>
        <message>
            <source>Promotion rule of %1</source>
            <translation>%1 的提升规则</translation>
        </message>
        <message numerus="yes">
            <source>Promotion rule of %n server(s)</source>
            <translation>
                <numerusform>%n 台服务器的提升规则</numerusform>
            </translation>
        </message>
        <message>
            <source>The rule ranks the candidates in a failover. It causes no data loss: a preferred replica first fetches its missing transactions.</source>
            <translation>提升规则决定候选主库的顺序，不会导致数据丢失：优先的从库会先补齐缺少的事务。</translation>
        </message>
        <message>
            <source>Prefer</source>
            <translation>优先</translation>
        </message>
        <message>
            <source>ranks above equal candidates</source>
            <translation>在条件相同的从库中优先</translation>
        </message>
        <message>
            <source>Neutral</source>
            <translation>中立</translation>
        </message>
        <message>
            <source>the default</source>
            <translation>默认</translation>
        </message>
        <message>
            <source>Prefer not</source>
            <translation>尽量避免</translation>
        </message>
        <message>
            <source>ranks below equal candidates</source>
            <translation>排在条件相同的从库之后</translation>
        </message>
        <message>
            <source>Must not</source>
            <translation>禁止提升</translation>
        </message>
        <message>
            <source>is never promoted</source>
            <translation>不作为候选</translation>
        </message>
        <message>
            <source>A rule expires after CandidateInstanceExpireMinutes (default 60). To keep it, run register-candidate from cron.</source>
            <translation>规则在 CandidateInstanceExpireMinutes（默认 60 分钟）后过期。如需保留，请用 cron 定期执行 register-candidate。</translation>
        </message>
    </context>
    <context>
        <name>PurgeDialog</name>
        <message>
            <source>Binary logs of %1</source>
            <translation>%1 的 binlog</translation>
        </message>
        <message>
            <source>Purge older (%1)…</source>
            <translation>清理更早的（%1）…</translation>
        </message>
        <message>
            <source>This is the oldest binlog.</source>
            <translation>这是最早的一个。</translation>
        </message>
        <message>
            <source>Purge binlogs older than</source>
            <translation>清理超过此时间的 binlog</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)…</source>
            <translation>
                <numerusform>%n 天…</numerusform>
            </translation>
        </message>
        <message>
            <source>No older binlogs</source>
            <translation>没有更早的 binlog</translation>
        </message>
    </context>
    <context>
        <name>ReadingNote</name>
        <message>
            <source>Loading…</source>
            <translation>正在加载…</translation>
        </message>
        <message>
            <source>You need write permission to see this.</source>
            <translation>只有具有写权限的用户才能查看。</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPage</name>
        <message>
            <source>Recoveries</source>
            <translation>切换记录</translation>
        </message>
        <message>
            <source>Export the full record</source>
            <translation>导出完整记录</translation>
        </message>
        <message>
            <source>Export the steps as CSV</source>
            <translation>将步骤导出为 CSV</translation>
        </message>
        <message>
            <source>Report</source>
            <translation>报告</translation>
        </message>
        <message>
            <source>Export a printable report</source>
            <translation>导出可打印的报告</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在加载…</translation>
        </message>
        <message>
            <source>No steps are recorded.</source>
            <translation>没有记录步骤。</translation>
        </message>
        <message>
            <source>after %1</source>
            <translation>%1 后</translation>
        </message>
        <message>
            <source>Log</source>
            <translation>日志</translation>
        </message>
        <message>
            <source>No recoveries yet</source>
            <translation>暂无切换记录</translation>
        </message>
        <message>
            <source>Failovers and switchovers are listed here with their steps.</source>
            <translation>故障切换和计划内切换及其步骤会显示在这里。</translation>
        </message>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 已接替 %2</translation>
        </message>
        <message>
            <source>Started at %1</source>
            <translation>开始于 %1</translation>
        </message>
        <message>
            <source>Duration: %1</source>
            <translation>耗时 %1</translation>
        </message>
        <message>
            <source>Lost replicas: %1</source>
            <translation>脱离集群的从库：%1</translation>
        </message>
        <message>
            <source>Handled by %1</source>
            <translation>由 %1 处理</translation>
        </message>
        <message>
            <source>Elapsed</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>结果</translation>
        </message>
        <message>
            <source>Duration</source>
            <translation>时长</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPart</name>
        <message>
            <source>Recoveries</source>
            <translation>切换记录</translation>
        </message>
    </context>
    <context>
        <name>RecoveryLine</name>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 接替了 %2</translation>
        </message>
    </context>
    <context>
        <name>RecoverySwitchDialog</name>
        <message>
            <source>Enable automatic failover?</source>
            <translation>开启自动故障切换？</translation>
        </message>
        <message>
            <source>Disable automatic failover?</source>
            <translation>关闭自动故障切换？</translation>
        </message>
        <message>
            <source>This applies to all clusters that match the recovery filters. A master that is down now may be failed over immediately.</source>
            <translation>对符合过滤规则的所有集群生效。当前已宕机的主库可能会立即被切换。</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, but recovers no cluster until you enable it again.</source>
            <translation>Baton 仍会检测并报告故障，但在重新开启之前不会自动切换任何集群。</translation>
        </message>
        <message>
            <source>Enable</source>
            <translation>启用</translation>
        </message>
        <message>
            <source>Disable</source>
            <translation>停用</translation>
        </message>
    </context>
    <context>
        <name>RefusalNotes</name>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 和另外 %n 台</numerusform>
            </translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.</source>
            <translation>权限不足：当前用户或服务为只读。请检查 HTTPAuthUser、PowerAuthUsers、PowerAuthGroups 和 ReadOnly。</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>无法连接服务。</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>演示环境不支持此操作。</translation>
        </message>
        <message>
            <source>The service refused the request.</source>
            <translation>服务拒绝了请求。</translation>
        </message>
    </context>
    <context>
        <name>SavedNote</name>
        <message>
            <source>Saved as %1</source>
            <translation>已保存为 %1</translation>
        </message>
        <message>
            <source>Not saved. %1</source>
            <translation>未保存。%1</translation>
        </message>
    </context>
    <context>
        <name>SearchBox</name>
        <message>
            <source>No matches.</source>
            <translation>没有符合的结果。</translation>
        </message>
        <message>
            <source>Search servers and commands</source>
            <translation>搜索服务器和命令</translation>
        </message>
    </context>
    <context>
        <name>SearchHit</name>
        <message>
            <source>cluster</source>
            <translation>集群</translation>
        </message>
    </context>
    <context>
        <name>ServerActions</name>
        <message>
            <source>Downtime until tomorrow…</source>
            <translation>维护窗口至明天…</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s) selected</source>
            <translation>
                <numerusform>已选择 %n 台服务器</numerusform>
            </translation>
        </message>
        <message>
            <source>Downtime…</source>
            <translation>维护窗口…</translation>
        </message>
        <message>
            <source>Shortcut: %1</source>
            <translation>快捷键：%1</translation>
        </message>
        <message>
            <source>More</source>
            <translation>更多</translation>
        </message>
        <message>
            <source>Or right-click a server</source>
            <translation>也可以在服务器上点击鼠标右键</translation>
        </message>
        <message>
            <source>Downtime until 9:00 tomorrow, with your last reason</source>
            <translation>维护窗口持续到明天 9:00，沿用上次填写的原因</translation>
        </message>
    </context>
    <context>
        <name>ServerDialog</name>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>%1 of %2 processed</source>
            <translation>已处理 %1 / %2</translation>
        </message>
    </context>
    <context>
        <name>ServerInspector</name>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>Error %1</source>
            <translation>错误 %1</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可写</translation>
        </message>
        <message>
            <source>Response time</source>
            <translation>响应时间</translation>
        </message>
    </context>
    <context>
        <name>ServerMarksList</name>
        <message>
            <source>Notices</source>
            <translation>注意事项</translation>
        </message>
        <message>
            <source>In downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>In downtime, %1 left</source>
            <translation>处于维护窗口，剩余 %1</translation>
        </message>
        <message>
            <source>In maintenance</source>
            <translation>处于维护锁定</translation>
        </message>
        <message>
            <source>Lost in a failover</source>
            <translation>故障切换后脱离集群</translation>
        </message>
        <message>
            <source>A failover left it out of the cluster. Check its data before you rejoin it.</source>
            <translation>此服务器在故障切换后脱离了集群。重新加入前请先检查其数据。</translation>
        </message>
        <message numerus="yes">
            <source>%n errant transaction(s)</source>
            <translation>
                <numerusform>%n 个异常事务</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ServerMenu</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 台服务器</numerusform>
            </translation>
        </message>
        <message>
            <source>Drain its host…</source>
            <translation>排空其主机…</translation>
        </message>
        <message>
            <source>Drain its data centre…</source>
            <translation>排空其数据中心…</translation>
        </message>
        <message>
            <source>Undrain its host…</source>
            <translation>取消排空其主机…</translation>
        </message>
        <message>
            <source>Undrain its data centre…</source>
            <translation>取消排空其数据中心…</translation>
        </message>
    </context>
    <context>
        <name>SessionsDialog</name>
        <message>
            <source>Sessions of %1</source>
            <translation>%1 的会话</translation>
        </message>
        <message>
            <source>No sessions.</source>
            <translation>没有会话。</translation>
        </message>
    </context>
    <context>
        <name>SilencedPart</name>
        <message>
            <source>No current problem is silenced.</source>
            <translation>当前没有会被忽略的告警。</translation>
        </message>
        <message>
            <source>If %1 fails, Baton does not move its replicas.</source>
            <translation>如果 %1 发生故障，Baton 不会移动它的从库。</translation>
        </message>
        <message>
            <source>All replicas of %1 will be in downtime. If it fails, no replica can confirm that, so there is no failover.</source>
            <translation>%1 的所有从库都将处于维护窗口。如果它宕机，没有从库能确认故障，因此不会故障切换。</translation>
        </message>
        <message>
            <source>Baton does not fail over %1 during a downtime. If it fails, the cluster has no master until you intervene.</source>
            <translation>维护窗口期间，Baton 不对 %1 做故障切换：如果它宕机，在你处理之前集群没有主库。</translation>
        </message>
        <message>
            <source>Suppressed during the downtime</source>
            <translation>维护窗口期间屏蔽的告警和切换</translation>
        </message>
        <message>
            <source>These published readers get no more reads: %1</source>
            <translation>以下已发布的读库将不再接收读请求：%1</translation>
        </message>
    </context>
    <context>
        <name>SpanChoice</name>
        <message>
            <source>Duration</source>
            <translation>持续时间</translation>
        </message>
        <message>
            <source>30 min</source>
            <translation>30 分钟</translation>
        </message>
        <message>
            <source>2 h</source>
            <translation>2 小时</translation>
        </message>
        <message>
            <source>tomorrow 9:00</source>
            <translation>明天 9:00</translation>
        </message>
        <message>
            <source>until I end it</source>
            <translation>直到手动结束</translation>
        </message>
        <message>
            <source>or 90m, 2h, 3d</source>
            <translation>或 90m、2h、3d</translation>
        </message>
        <message>
            <source>Enter a number and a unit: 90m, 2h, 3d, 1w.</source>
            <translation>请输入数字和单位：90m、2h、3d、1w。</translation>
        </message>
        <message>
            <source>No end time.</source>
            <translation>无结束时间。</translation>
        </message>
        <message>
            <source>Ends %1.</source>
            <translation>%1 结束。</translation>
        </message>
    </context>
    <context>
        <name>Statements</name>
        <message>
            <source>Warning</source>
            <translation>警告</translation>
        </message>
        <message>
            <source>Not ready</source>
            <translation>未就绪</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>Blocker: %1.</source>
            <translation>阻止原因：%1。</translation>
        </message>
        <message>
            <source>Warning: %1.</source>
            <translation>警告：%1。</translation>
        </message>
    </context>
    <context>
        <name>StatusBlock</name>
        <message>
            <source>Demo</source>
            <translation>演示环境</translation>
        </message>
        <message>
            <source>%1 (leader %2)</source>
            <translation>%1（Leader %2）</translation>
        </message>
        <message>
            <source>updated %1</source>
            <translation>实时，%1更新</translation>
        </message>
        <message>
            <source>no update since %1</source>
            <translation>自 %1 起没有更新</translation>
        </message>
    </context>
    <context>
        <name>TagsDialog</name>
        <message>
            <source>Tags of %1</source>
            <translation>%1 的标签</translation>
        </message>
        <message numerus="yes">
            <source>Tags of %n server(s)</source>
            <translation>
                <numerusform>%n 台服务器的标签</numerusform>
            </translation>
        </message>
        <message>
            <source>Tag, e.g. backup or role=etl</source>
            <translation>标签，例如 backup 或 role=etl</translation>
        </message>
        <message>
            <source>Add</source>
            <translation>添加</translation>
        </message>
        <message>
            <source>Remove this tag</source>
            <translation>删除此标签</translation>
        </message>
        <message>
            <source>No tags yet. Tags are for your scripts and searches.</source>
            <translation>暂无标签。标签可供脚本和搜索使用。</translation>
        </message>
    </context>
    <context>
        <name>TakeoverBanner</name>
        <message>
            <source>%1 took over from %2 %3.</source>
            <translation>%3，%1 接替了 %2。</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Switchover: %1 took over from %2 %3.</source>
            <translation>计划内切换：%1 在 %3接替了 %2。</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>标记为已处理</translation>
        </message>
        <message>
            <source>Allows the next failover of this cluster</source>
            <translation>允许此集群的下一次故障切换</translation>
        </message>
        <message>
            <source>Other recoveries: %1</source>
            <translation>其他切换：%1</translation>
        </message>
    </context>
    <context>
        <name>TendingDialog</name>
        <message>
            <source>Replication commands for %1</source>
            <translation>%1 的复制操作</translation>
        </message>
        <message>
            <source>SQL delay (s)</source>
            <translation>延迟复制（秒）</translation>
        </message>
        <message>
            <source>Search binlogs</source>
            <translation>搜索 binlog</translation>
        </message>
        <message>
            <source>Last Pseudo-GTID entry</source>
            <translation>最新的 Pseudo-GTID 条目</translation>
        </message>
        <message>
            <source>Locate errant transactions</source>
            <translation>定位异常事务</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在加载…</translation>
        </message>
    </context>
    <context>
        <name>ThemeButton</name>
        <message>
            <source>Light theme</source>
            <translation>浅色主题</translation>
        </message>
        <message>
            <source>Dark theme</source>
            <translation>深色主题</translation>
        </message>
    </context>
    <context>
        <name>TimeTravelView</name>
        <message>
            <source>As of %1</source>
            <translation>%1 时的状态</translation>
        </message>
        <message>
            <source>Stop comparing</source>
            <translation>停止比较</translation>
        </message>
        <message>
            <source>Compare with this time</source>
            <translation>与此时刻比较</translation>
        </message>
        <message>
            <source>Then choose another time</source>
            <translation>然后选择另一个时刻</translation>
        </message>
        <message>
            <source>Changed since %1:</source>
            <translation>自 %1 以来的变化：</translation>
        </message>
        <message>
            <source>Changed until %1:</source>
            <translation>到 %1 为止的变化：</translation>
        </message>
        <message>
            <source>No changes.</source>
            <translation>没有变化。</translation>
        </message>
        <message>
            <source>No history yet.</source>
            <translation>还没有记录。</translation>
        </message>
        <message>
            <source>Previous change</source>
            <translation>上一次变化</translation>
        </message>
        <message>
            <source>Next change</source>
            <translation>下一次变化</translation>
        </message>
        <message>
            <source>Go to a time</source>
            <translation>转到某个时间</translation>
        </message>
        <message>
            <source>Back to live view</source>
            <translation>返回实时状态</translation>
        </message>
        <message>
            <source>not monitored</source>
            <translation>未监控</translation>
        </message>
        <message>
            <source>no master</source>
            <translation>没有主库</translation>
        </message>
        <message>
            <source>replica of %1</source>
            <translation>%1 的从库</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可写</translation>
        </message>
    </context>
    <context>
        <name>TopologyCanvas</name>
        <message>
            <source>Topology of %1</source>
            <translation>%1 的拓扑</translation>
        </message>
        <message>
            <source>server %1</source>
            <translation>服务器 %1</translation>
        </message>
        <message>
            <source>Read only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>As of %1</source>
            <translation>%1 时的状态</translation>
        </message>
    </context>
    <context>
        <name>TopologyPage</name>
        <message>
            <source>Topology</source>
            <translation>拓扑</translation>
        </message>
        <message>
            <source>No cluster is open</source>
            <translation>尚未打开集群</translation>
        </message>
        <message>
            <source>Choose one on the clusters page, or press Ctrl+K and type its name.</source>
            <translation>请在集群页选择一个，或按 Ctrl+K 并输入名称。</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 台服务器</numerusform>
            </translation>
        </message>
        <message>
            <source>master %1</source>
            <translation>主库 %1</translation>
        </message>
        <message>
            <source>max lag %1</source>
            <translation>最大延迟 %1</translation>
        </message>
        <message>
            <source>Topology history</source>
            <translation>拓扑历史</translation>
        </message>
        <message>
            <source>the group elects its own primaries</source>
            <translation>复制组自行选举主节点</translation>
        </message>
    </context>
    <context>
        <name>Unrecovered</name>
        <message>
            <source>Not recovered</source>
            <translation>未恢复</translation>
        </message>
        <message>
            <source>Why no failover?</source>
            <translation>为何未切换？</translation>
        </message>
    </context>
    <context>
        <name>VerdictBanner</name>
        <message>
            <source>Show</source>
            <translation>查看</translation>
        </message>
    </context>
    <context>
        <name>ViewButton</name>
        <message>
            <source>View</source>
            <translation>视图</translation>
        </message>
        <message>
            <source>Hide server names</source>
            <translation>隐藏服务器名称</translation>
        </message>
        <message>
            <source>Export the view as PNG</source>
            <translation>将当前画面导出为 PNG</translation>
        </message>
        <message>
            <source>Export the cluster as SVG</source>
            <translation>将集群导出为 SVG</translation>
        </message>
        <message>
            <source>Export the cluster as PDF</source>
            <translation>将集群导出为 PDF</translation>
        </message>
        <message>
            <source>Group by data centre</source>
            <translation>按数据中心分组</translation>
        </message>
    </context>
    <context>
        <name>WindowButton</name>
        <message>
            <source>Window</source>
            <translation>窗口</translation>
        </message>
        <message>
            <source>New window</source>
            <translation>新窗口</translation>
        </message>
        <message>
            <source>Desktop notifications</source>
            <translation>显示桌面通知</translation>
        </message>
    </context>
    <context>
        <name>WitnessPart</name>
        <message>
            <source>Confirming replicas</source>
            <translation>从库探测结果</translation>
        </message>
    </context>
    <context>
        <name>Words</name>
        <message>
            <source>master</source>
            <translation>主库</translation>
        </message>
        <message>
            <source>co-master</source>
            <translation>互为主库</translation>
        </message>
        <message>
            <source>intermediate master</source>
            <translation>中间主库</translation>
        </message>
        <message>
            <source>orphan</source>
            <translation>孤立节点</translation>
        </message>
        <message>
            <source>replica</source>
            <translation>从库</translation>
        </message>
        <message>
            <source>OK</source>
            <translation>正常</translation>
        </message>
        <message>
            <source>lagging</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>connecting</source>
            <translation>正在连接</translation>
        </message>
        <message>
            <source>replication stopped</source>
            <translation>复制已停止</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>不可达</translation>
        </message>
        <message>
            <source>unresponsive</source>
            <translation>无响应</translation>
        </message>
        <message>
            <source>login refused</source>
            <translation>登录被拒</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>从未响应</translation>
        </message>
        <message>
            <source>last probe failed</source>
            <translation>最近一次探测失败</translation>
        </message>
        <message>
            <source>not probed recently</source>
            <translation>近期未探测</translation>
        </message>
        <message>
            <source>replication lag</source>
            <translation>复制延迟</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>异常事务</translation>
        </message>
        <message>
            <source>group member is not online</source>
            <translation>组成员不在线</translation>
        </message>
        <message>
            <source>Recovery can start</source>
            <translation>可以开始切换</translation>
        </message>
        <message>
            <source>Blocked: in downtime</source>
            <translation>已阻止：处于维护窗口</translation>
        </message>
        <message>
            <source>Blocked: in maintenance</source>
            <translation>已阻止：处于维护锁定</translation>
        </message>
        <message>
            <source>Blocked: this node is not the leader</source>
            <translation>已阻止：本节点不是 Leader</translation>
        </message>
        <message>
            <source>Blocked: backend unavailable</source>
            <translation>已阻止：后端存储不可用</translation>
        </message>
        <message>
            <source>Automatic failover is paused</source>
            <translation>自动故障切换已暂停</translation>
        </message>
        <message>
            <source>The failover brake is engaged</source>
            <translation>故障切换已熔断</translation>
        </message>
        <message>
            <source>Failover is disabled globally</source>
            <translation>故障切换已全局关闭</translation>
        </message>
        <message>
            <source>Automatic failover is off</source>
            <translation>自动故障切换已关闭</translation>
        </message>
        <message>
            <source>Blocked: failure not confirmed</source>
            <translation>已阻止：故障未确认</translation>
        </message>
        <message>
            <source>Confirming the failure</source>
            <translation>正在确认故障</translation>
        </message>
        <message>
            <source>A recovery is running</source>
            <translation>正在切换</translation>
        </message>
        <message>
            <source>Blocked: recent recovery (anti-flapping)</source>
            <translation>已阻止：近期已切换（防止反复切换）</translation>
        </message>
        <message>
            <source>Blocked: no candidate</source>
            <translation>已阻止：没有候选主库</translation>
        </message>
        <message>
            <source>Shadow mode: the plan is only recorded</source>
            <translation>影子模式：仅记录方案</translation>
        </message>
        <message>
            <source>Blocked</source>
            <translation>已阻止</translation>
        </message>
        <message>
            <source>master is down</source>
            <translation>主库已宕机</translation>
        </message>
        <message>
            <source>master is up</source>
            <translation>主库存活</translation>
        </message>
        <message>
            <source>receives nothing</source>
            <translation>未收到任何数据</translation>
        </message>
        <message>
            <source>inconclusive</source>
            <translation>无法判断</translation>
        </message>
        <message>
            <source>not probed yet</source>
            <translation>尚未探测</translation>
        </message>
        <message>
            <source>not counted</source>
            <translation>不计入</translation>
        </message>
        <message>
            <source>other</source>
            <translation>其他</translation>
        </message>
        <message>
            <source>running</source>
            <translation>运行中</translation>
        </message>
        <message>
            <source>succeeded</source>
            <translation>成功</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>active</source>
            <translation>已生效</translation>
        </message>
        <message>
            <source>enabled, not active</source>
            <translation>已启用，未生效</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>must</source>
            <translation>必须提升</translation>
        </message>
        <message>
            <source>prefer</source>
            <translation>优先</translation>
        </message>
        <message>
            <source>prefer not</source>
            <translation>尽量不提升</translation>
        </message>
        <message>
            <source>must not</source>
            <translation>禁止提升</translation>
        </message>
        <message>
            <source>'%1' is not a valid address. Enter host:port or a URL.</source>
            <translation>“%1”不是有效地址。请输入 主机:端口 或 URL。</translation>
        </message>
        <message>
            <source>Cannot resolve the host of '%1'.</source>
            <translation>无法解析“%1”的主机名。</translation>
        </message>
        <message>
            <source>Connection to '%1' refused. Is the service running?</source>
            <translation>连接“%1”被拒绝。服务是否已启动？</translation>
        </message>
        <message>
            <source>Connection to '%1' timed out.</source>
            <translation>连接“%1”超时。</translation>
        </message>
        <message>
            <source>The service requires a valid user and password.</source>
            <translation>需要有效的用户和密码。</translation>
        </message>
        <message>
            <source>This user has no read permission.</source>
            <translation>该用户无权读取此服务。</translation>
        </message>
        <message>
            <source>'%1' is not a Baton service.</source>
            <translation>“%1”有响应，但不是 Baton 服务。</translation>
        </message>
        <message>
            <source>The TLS connection failed. Check the certificate.</source>
            <translation>TLS 连接失败，请检查证书。</translation>
        </message>
        <message>
            <source>The service has too many connections.</source>
            <translation>服务的连接数已满。</translation>
        </message>
        <message>
            <source>The service was stopped.</source>
            <translation>服务已停止。</translation>
        </message>
        <message>
            <source>The connection was lost.</source>
            <translation>连接已断开。</translation>
        </message>
        <message>
            <source>This console is not compatible with the service. Use a console of the same version.</source>
            <translation>服务发送的数据流与此控制台不兼容。请使用与服务版本一致的控制台。</translation>
        </message>
        <message>
            <source>Discovering %1…</source>
            <translation>正在发现 %1…</translation>
        </message>
        <message>
            <source>Found %1. Its master and replicas are discovered automatically.</source>
            <translation>已找到 %1，将自动发现其主库和从库。</translation>
        </message>
        <message>
            <source>'%1' is not a valid server address. Enter host or host:port.</source>
            <translation>“%1”不是有效的服务器地址。请输入 host 或 host:port。</translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only.</source>
            <translation>权限不足：当前用户或服务为只读。</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>无法连接服务。</translation>
        </message>
        <message>
            <source>The service could not probe %1.</source>
            <translation>服务无法探测 %1。</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>演示环境不支持此操作。</translation>
        </message>
        <message>
            <source>Connection to Baton lost</source>
            <translation>与 Baton 的连接已断开</translation>
        </message>
        <message>
            <source>Baton is unhealthy</source>
            <translation>Baton 自身状态异常</translation>
        </message>
        <message>
            <source>Clusters</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Topology</source>
            <translation>拓扑</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>问题</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>切换记录</translation>
        </message>
        <message>
            <source>Audit</source>
            <translation>审计</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Your user or the service is read-only.</source>
            <translation>当前用户或服务为只读。</translation>
        </message>
        <message>
            <source>Switchover</source>
            <translation>计划内切换</translation>
        </message>
        <message>
            <source>The keyring is locked or unavailable, so you must enter the password: %1</source>
            <translation>桌面密钥环已锁定或不存在，需要手动输入密码：%1</translation>
        </message>
        <message>
            <source>group primary</source>
            <translation>组主节点</translation>
        </message>
        <message>
            <source>group secondary</source>
            <translation>组从节点</translation>
        </message>
        <message>
            <source>offline</source>
            <translation>离线</translation>
        </message>
        <message>
            <source>partly done</source>
            <translation>部分完成</translation>
        </message>
        <message>
            <source>SQL thread stopped</source>
            <translation>SQL 线程已停止</translation>
        </message>
        <message>
            <source>IO thread stopped</source>
            <translation>IO 线程已停止</translation>
        </message>
        <message>
            <source>Jobs</source>
            <translation>任务</translation>
        </message>
        <message>
            <source>A maintenance job is paused</source>
            <translation>有维护任务已暂停</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>一位操作员</translation>
        </message>
        <message>
            <source>Not assessed</source>
            <translation>未评估</translation>
        </message>
        <message>
            <source>Transactions lost: at least %1</source>
            <translation>丢失的事务：至少 %1</translation>
        </message>
    </context>
</TS>
