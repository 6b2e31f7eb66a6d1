<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
    <context>
        <name>AcknowledgeDialog</name>
        <message>
            <source>Acknowledge the recovery of %1</source>
            <translation>确认 %1 的恢复</translation>
        </message>
        <message>
            <source>Until somebody acknowledges it, or RecoveryPeriodBlockSeconds are over, it holds up the next recovery of its cluster.</source>
            <translation>在有人确认之前，或在 RecoveryPeriodBlockSeconds 过去之前，它会暂缓所在集群的下一次恢复。</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>确认</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeLink</name>
        <message>
            <source>Acknowledge…</source>
            <translation>确认…</translation>
        </message>
    </context>
    <context>
        <name>Acts</name>
        <message>
            <source>The server does not answer.</source>
            <translation>服务器没有响应。</translation>
        </message>
        <message>
            <source>It has no master.</source>
            <translation>它没有主库。</translation>
        </message>
        <message>
            <source>It replicates already.</source>
            <translation>它已经在复制。</translation>
        </message>
        <message>
            <source>It is stopped already.</source>
            <translation>复制已经停止。</translation>
        </message>
        <message>
            <source>No transaction has failed.</source>
            <translation>没有失败的事务。</translation>
        </message>
        <message>
            <source>It uses GTID already.</source>
            <translation>它已经使用 GTID。</translation>
        </message>
        <message>
            <source>It uses coordinates already.</source>
            <translation>它已经使用位点。</translation>
        </message>
        <message>
            <source>It is so already.</source>
            <translation>已经是这个状态。</translation>
        </message>
        <message>
            <source>It writes no binary log.</source>
            <translation>它不写二进制日志。</translation>
        </message>
        <message>
            <source>It has no errant transactions.</source>
            <translation>它没有异常事务。</translation>
        </message>
    </context>
    <context>
        <name>AliasField</name>
        <message>
            <source>Change the alias</source>
            <translation>更改别名</translation>
        </message>
        <message>
            <source>Filters for recoveries and applications may know the cluster by its alias. Enter changes it.</source>
            <translation>恢复的过滤规则和应用可能靠别名识别此集群。按 Enter 更改。</translation>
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
            <source>Save what is listed as a table</source>
            <translation>将列出的内容保存为表格</translation>
        </message>
        <message>
            <source>Nothing was done yet.</source>
            <translation>还没有任何操作。</translation>
        </message>
        <message>
            <source>Nothing has these words.</source>
            <translation>没有包含这些词的条目。</translation>
        </message>
        <message>
            <source>Older entries are left out.</source>
            <translation>更早的条目未列出。</translation>
        </message>
        <message>
            <source>Downtimes and other marks are listed only if the service has AuditToBackendDB set.</source>
            <translation>只有服务设置了 AuditToBackendDB，才会列出维护窗口和其他标记。</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>某位运维人员</translation>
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
            <source>taken back</source>
            <translation>已撤销</translation>
        </message>
        <message>
            <source>only recorded</source>
            <translation>仅记录</translation>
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
            <source>Outcome</source>
            <translation>结果</translation>
        </message>
        <message>
            <source>Text</source>
            <translation>内容</translation>
        </message>
    </context>
    <context>
        <name>CandidatesPart</name>
        <message>
            <source>Possible successors</source>
            <translation>谁可以接替</translation>
        </message>
        <message>
            <source>%1. %2</source>
            <translation>%1. %2</translation>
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
            <source>Worst lag</source>
            <translation>最大延迟</translation>
        </message>
        <message>
            <source>Automatic recovery</source>
            <translation>自动恢复</translation>
        </message>
        <message>
            <source>on</source>
            <translation>开启</translation>
        </message>
        <message>
            <source>masters only</source>
            <translation>仅主库</translation>
        </message>
        <message>
            <source>intermediate only</source>
            <translation>仅中间主库</translation>
        </message>
        <message>
            <source>off</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>recovering</source>
            <translation>正在恢复</translation>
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
                <numerusform>%n 台复制已停止</numerusform>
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
        <name>ClusterInspector</name>
        <message>
            <source>If the master dies now</source>
            <translation>如果主库现在失效</translation>
        </message>
        <message>
            <source>Takes over</source>
            <translation>接替者</translation>
        </message>
        <message>
            <source>no replica</source>
            <translation>无</translation>
        </message>
        <message>
            <source>Without writes</source>
            <translation>无法写入的时间</translation>
        </message>
        <message>
            <source>%1, at worst %2</source>
            <translation>%1，最长 %2</translation>
        </message>
        <message>
            <source>The last writes</source>
            <translation>最后的写入</translation>
        </message>
        <message>
            <source>may be lost</source>
            <translation>可能丢失</translation>
        </message>
        <message>
            <source>are on a replica</source>
            <translation>已在从库上</translation>
        </message>
        <message>
            <source>Draw it</source>
            <translation>绘制拓扑</translation>
        </message>
        <message>
            <source>Facts</source>
            <translation>基本信息</translation>
        </message>
        <message>
            <source>Domain</source>
            <translation>域名</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>Master</source>
            <translation>主库</translation>
        </message>
        <message>
            <source>Worst lag</source>
            <translation>最大延迟</translation>
        </message>
        <message>
            <source>A dead master</source>
            <translation>主库故障时</translation>
        </message>
        <message>
            <source>is replaced automatically</source>
            <translation>自动切换</translation>
        </message>
        <message>
            <source>is replaced by hand</source>
            <translation>手动切换</translation>
        </message>
        <message>
            <source>A dead intermediate master</source>
            <translation>中间主库故障时</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>问题</translation>
        </message>
        <message>
            <source>Nothing is wrong.</source>
            <translation>一切正常。</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>恢复记录</translation>
        </message>
    </context>
    <context>
        <name>ClusterSwitch</name>
        <message>
            <source>Draw another cluster</source>
            <translation>绘制其他集群</translation>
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
        <message>
            <source>by hand</source>
            <translation>手动恢复</translation>
        </message>
    </context>
    <context>
        <name>ClustersPage</name>
        <message>
            <source>Clusters</source>
            <translation>集群</translation>
        </message>
        <message numerus="yes">
            <source>%n in all</source>
            <translation>
                <numerusform>共 %n 个</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 of %2</source>
            <translation>%1 / %2</translation>
        </message>
        <message>
            <source>Server</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>Tell Baton one server of another cluster</source>
            <translation>告诉 Baton 另一个集群中的一台服务器</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>筛选</translation>
        </message>
        <message>
            <source>No cluster fits the filter</source>
            <translation>没有符合条件的集群</translation>
        </message>
        <message>
            <source>The filter looks at names, aliases, domains and hosts.</source>
            <translation>筛选范围包括名称、别名、域名和主机。</translation>
        </message>
        <message>
            <source>Tell Baton one server</source>
            <translation>告诉 Baton 一台服务器</translation>
        </message>
        <message>
            <source>It finds the others by asking that one for its master and its replicas.</source>
            <translation>它会向这台服务器询问主库和从库，从而找到其余的服务器。</translation>
        </message>
    </context>
    <context>
        <name>Commands</name>
        <message>
            <source>Downtime…</source>
            <translation>维护窗口…</translation>
        </message>
        <message>
            <source>Promotion…</source>
            <translation>提升…</translation>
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
            <source>Make it the master…</source>
            <translation>设为主库…</translation>
        </message>
        <message>
            <source>Replication and logs…</source>
            <translation>复制与日志…</translation>
        </message>
        <message>
            <source>Sessions…</source>
            <translation>会话…</translation>
        </message>
        <message>
            <source>Who changed it</source>
            <translation>谁更改过它</translation>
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
            <source>Time travel</source>
            <translation>历史回看</translation>
        </message>
        <message>
            <source>Switch automatic recoveries on or off…</source>
            <translation>开启或关闭自动恢复…</translation>
        </message>
        <message>
            <source>Dark or light</source>
            <translation>深色或浅色</translation>
        </message>
        <message>
            <source>Another service in a new window</source>
            <translation>在新窗口中连接另一个服务</translation>
        </message>
    </context>
    <context>
        <name>ConnectPage</name>
        <message>
            <source>Address, as in baton.example.com:3000</source>
            <translation>地址，例如 baton.example.com:3000</translation>
        </message>
        <message>
            <source>User, if there is one</source>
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
            <source>Try the demo fleet</source>
            <translation>试用演示环境</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: nothing is connected, and nothing can break.</source>
            <translation>演示环境是录制的数据：不连接任何服务器，也不会造成任何影响。</translation>
        </message>
        <message>
            <source>Connect to a Baton service. If it has several nodes, name them all, with commas.</source>
            <translation>连接到 Baton 服务。如有多个节点，请全部填写，用半角逗号分隔。</translation>
        </message>
        <message>
            <source>Take it off this list</source>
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
            <source>Keep the password in the desktop's keyring</source>
            <translation>将密码保存在桌面密钥环中</translation>
        </message>
    </context>
    <context>
        <name>CurvesPart</name>
        <message>
            <source>Lag over time</source>
            <translation>延迟走势</translation>
        </message>
        <message>
            <source>Time of answer</source>
            <translation>响应时间</translation>
        </message>
        <message>
            <source>The %1 of %2 servers with the highest lag.</source>
            <translation>%2 台服务器中延迟最高的 %1 台。</translation>
        </message>
    </context>
    <context>
        <name>DemoGuide</name>
        <message>
            <source>The death is proven. The replica with the newest data applies what it has received, takes writes, and the others follow it.</source>
            <translation>故障已证实。数据最新的从库先应用已收到的内容，再接受写入，其他从库跟随它。</translation>
        </message>
        <message>
            <source>The master does not answer. Baton does not trust its own view alone: it asks the replicas whether they still reach it.</source>
            <translation>主库没有响应。Baton 不只凭自己的判断：它会询问各从库是否还能连上主库。</translation>
        </message>
        <message>
            <source>%1 is the master now. The dead one is marked as lost, so that it takes no writes when it returns. Recoveries has each step.</source>
            <translation>%1 现在是主库。故障的旧主库已标记为丢失，回来后不会接受写入。每一步都在“恢复”页中。</translation>
        </message>
        <message>
            <source>This fleet is made up, and nothing can break. Drag a replica onto another server, or kill a master and watch.</source>
            <translation>这些服务器是虚构的，不会弄坏任何东西。把从库拖到另一台服务器上，或让一个主库宕机，看看会发生什么。</translation>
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
            <source>Chips</source>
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
            <source>Server, as in db1.example.com:3306</source>
            <translation>服务器，例如 db1.example.com:3306</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在询问…</translation>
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
    </context>
    <context>
        <name>ErrorNote</name>
        <message>
            <source>Error</source>
            <translation>错误</translation>
        </message>
        <message>
            <source>Copy code and text</source>
            <translation>复制错误码和内容</translation>
        </message>
    </context>
    <context>
        <name>FactsPart</name>
        <message>
            <source>Facts</source>
            <translation>基本信息</translation>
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
            <translation>二进制日志</translation>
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
            <source>Delay</source>
            <translation>延迟复制</translation>
        </message>
        <message>
            <source>Executed</source>
            <translation>已执行位置</translation>
        </message>
        <message>
            <source>Own log</source>
            <translation>自身日志位置</translation>
        </message>
        <message>
            <source>GTID executed</source>
            <translation>已执行 GTID</translation>
        </message>
        <message>
            <source>Promotion</source>
            <translation>提升规则</translation>
        </message>
        <message>
            <source>Filters</source>
            <translation>过滤规则</translation>
        </message>
        <message>
            <source>replicates only a part</source>
            <translation>仅复制部分数据</translation>
        </message>
        <message>
            <source>Data centre</source>
            <translation>数据中心</translation>
        </message>
        <message>
            <source>Up for</source>
            <translation>已运行</translation>
        </message>
        <message>
            <source>Last answer</source>
            <translation>最近响应</translation>
        </message>
        <message>
            <source>Took</source>
            <translation>响应耗时</translation>
        </message>
        <message>
            <source>Server id</source>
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
            <source>Received</source>
            <translation>已接收</translation>
        </message>
        <message>
            <source>GTID received</source>
            <translation>已接收 GTID</translation>
        </message>
    </context>
    <context>
        <name>FindingPart</name>
        <message>
            <source>Why not?</source>
            <translation>为什么没有执行？</translation>
        </message>
        <message>
            <source>Finding</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>Lost</source>
            <translation>失联时间</translation>
        </message>
        <message>
            <source>Proven</source>
            <translation>证实时间</translation>
        </message>
    </context>
    <context>
        <name>FindingRow</name>
        <message>
            <source>%1 (%2)</source>
            <translation>%1 (%2)</translation>
        </message>
        <message>
            <source>%1 behind</source>
            <translation>落后 %1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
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
            <source>lost in a failover: rejoin, rebuild or forget it</source>
            <translation>在故障切换中丢失：请重新加入、重建或移除</translation>
        </message>
    </context>
    <context>
        <name>Findings</name>
        <message>
            <source>No server in the cluster takes writes.</source>
            <translation>集群中没有可写入的服务器。</translation>
        </message>
        <message>
            <source>Some replicas log statements, others mixed.</source>
            <translation>部分从库以语句格式记录日志，部分为混合格式。</translation>
        </message>
        <message>
            <source>Some replicas log statements, others rows.</source>
            <translation>部分从库以语句格式记录日志，部分为行格式。</translation>
        </message>
        <message>
            <source>Some replicas log mixed, others rows.</source>
            <translation>部分从库以混合格式记录日志，部分为行格式。</translation>
        </message>
        <message>
            <source>The replicas with binary logs have different major versions.</source>
            <translation>写入二进制日志的从库主版本不一致。</translation>
        </message>
        <message>
            <source>No replica writes a binary log.</source>
            <translation>没有从库写入二进制日志。</translation>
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
            <source>No replica could take over: neither GTID nor binary logs.</source>
            <translation>没有可接替的从库：既无 GTID，也无二进制日志。</translation>
        </message>
        <message>
            <source>The master has fewer semi-sync replicas than it waits for.</source>
            <translation>主库的半同步从库数量少于所需确认数。</translation>
        </message>
        <message>
            <source>A replica lacks transactions, and will not get them.</source>
            <translation>有从库缺少事务，并且不会再获得它们。</translation>
        </message>
        <message>
            <source>Another cluster has the alias that this master suggests.</source>
            <translation>另一个集群占用了此主库建议的别名。</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
    </context>
    <context>
        <name>FleetInspector</name>
        <message>
            <source>The fleet</source>
            <translation>全部服务器</translation>
        </message>
        <message>
            <source>Facts</source>
            <translation>基本信息</translation>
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
            <translation>领导节点</translation>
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
            <source>Nothing is wrong.</source>
            <translation>一切正常。</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>恢复记录</translation>
        </message>
        <message>
            <source>Choose a cluster or a server to read about it here.</source>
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
            <source>another operator</source>
            <translation>另一位运维人员</translation>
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
            <source>Baton stops watching, and the server is not touched. If another server still names it as its master or replica, Baton finds it again.</source>
            <translation>Baton 停止监视，不会改动服务器本身。如果其他服务器仍将它列为主库或从库，Baton 会再次发现它。</translation>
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
            <source>Leave the demo fleet</source>
            <translation>离开演示环境</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>断开连接</translation>
        </message>
        <message>
            <source>Automatic recoveries are off</source>
            <translation>自动恢复已关闭</translation>
        </message>
        <message>
            <source>Automatic recoveries are on</source>
            <translation>自动恢复已开启</translation>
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
    </context>
    <context>
        <name>Inspector</name>
        <message>
            <source>Inspector</source>
            <translation>详情</translation>
        </message>
    </context>
    <context>
        <name>LagPart</name>
        <message>
            <source>Lag</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>unknown while it does not replicate</source>
            <translation>未在复制，延迟未知</translation>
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
            <source>not replicating, with the error's number</source>
            <translation>复制已停止，附错误号</translation>
        </message>
        <message>
            <source>unreachable, on hatched ground</source>
            <translation>不可达，底纹为斜线</translation>
        </message>
        <message>
            <source>hanging: accepts, but does not answer</source>
            <translation>挂起：接受连接但不响应</translation>
        </message>
        <message>
            <source>alive, but refuses Baton</source>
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
            <source>lost in a recovery</source>
            <translation>在恢复中被淘汰</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>异常事务</translation>
        </message>
        <message>
            <source>a master that is read-only</source>
            <translation>只读的主库</translation>
        </message>
        <message>
            <source>replicates</source>
            <translation>正在复制</translation>
        </message>
        <message>
            <source>replicates, semi-synchronous</source>
            <translation>正在半同步复制</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>connecting, or the master is not reachable</source>
            <translation>正在连接，或主库不可达</translation>
        </message>
        <message>
            <source>Legend</source>
            <translation>图例</translation>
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
            <source>For ten minutes nobody else can begin a maintenance, and Baton does not recover the server. Baton's own plans lock servers too; those locks end with the plan.</source>
            <translation>十分钟内其他人不能开始维护锁定，Baton 也不恢复该服务器。Baton 自己的计划也会锁定服务器；这些锁定随计划结束。</translation>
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
    </context>
    <context>
        <name>MoveLayer</name>
        <message>
            <source>Another change is running. It has to end first.</source>
            <translation>另一项更改正在执行，须等它结束。</translation>
        </message>
        <message>
            <source>Asking where it can go…</source>
            <translation>正在询问可以移到哪里…</translation>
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
            <source>What is configured</source>
            <translation>已配置的设置</translation>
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
            <source>Nothing has these words.</source>
            <translation>没有包含这些词的条目。</translation>
        </message>
        <message>
            <source>the default</source>
            <translation>默认值</translation>
        </message>
        <message>
            <source>read at the start only</source>
            <translation>仅在启动时读取</translation>
        </message>
        <message>
            <source>It does not count: %1</source>
            <translation>此设置不生效：%1</translation>
        </message>
        <message>
            <source>follows</source>
            <translation>跟随节点</translation>
        </message>
        <message>
            <source>leads</source>
            <translation>领导节点</translation>
        </message>
        <message>
            <source>leads since %1</source>
            <translation>自 %1 起为领导节点</translation>
        </message>
        <message>
            <source>as this machine's</source>
            <translation>与本机一致</translation>
        </message>
        <message>
            <source>%1 ahead of this machine's</source>
            <translation>比本机快 %1</translation>
        </message>
        <message>
            <source>%1 behind this machine's</source>
            <translation>比本机慢 %1</translation>
        </message>
        <message>
            <source>not known: connect with its address, too</source>
            <translation>未知：连接时请同时填写它的地址</translation>
        </message>
        <message>
            <source>Unreachable. Start it, or remove it with raft-remove-peer.</source>
            <translation>不可达。请启动它，或用 raft-remove-peer 移除。</translation>
        </message>
        <message>
            <source>not healthy</source>
            <translation>状态异常</translation>
        </message>
    </context>
    <context>
        <name>Notices</name>
        <message>
            <source>No news from Baton</source>
            <translation>没有 Baton 的消息</translation>
        </message>
        <message numerus="yes">
            <source>%n new failure(s)</source>
            <translation>
                <numerusform>%n 个新故障</numerusform>
            </translation>
        </message>
        <message>
            <source>The recovery of %1 has failed.</source>
            <translation>%1 的恢复失败了。</translation>
        </message>
        <message>
            <source>The recovery of %1 has ended.</source>
            <translation>%1 的恢复已结束。</translation>
        </message>
        <message>
            <source>%1 took over from %2.</source>
            <translation>%1 已接替 %2。</translation>
        </message>
    </context>
    <context>
        <name>Phrases</name>
        <message>
            <source>%1 was replaced, and somebody made it writable again: Baton leaves it so.</source>
            <translation>%1 已被替换，但有人重新允许它写入：Baton 不作更改。</translation>
        </message>
        <message>
            <source>No replica could tell whether %1 is down: they are in downtime, stopped or away.</source>
            <translation>没有从库能判断 %1 是否已失效：它们处于维护窗口、已停止或没有响应。</translation>
        </message>
        <message>
            <source>There is no recovery for %1 on %2.</source>
            <translation>%2 上的 %1 没有对应的恢复方式。</translation>
        </message>
        <message>
            <source>%1 was replaced: Baton makes it read-only, and tries until it holds.</source>
            <translation>%1 已被替换：Baton 正将其设为只读，并会一直尝试到生效为止。</translation>
        </message>
        <message>
            <source>%1 may take writes on purpose, so Baton leaves it so.</source>
            <translation>%1 可能是有意可写入的，因此 Baton 不作更改。</translation>
        </message>
        <message>
            <source>Baton does not know whether %1 is to take writes.</source>
            <translation>Baton 不知道 %1 是否应当可写入。</translation>
        </message>
        <message>
            <source>%1 is in downtime until %2.</source>
            <translation>%1 处于维护窗口，直到 %2。</translation>
        </message>
        <message>
            <source>All %1 replicas of %2 are in downtime.</source>
            <translation>%2 的全部 %1 个从库都处于维护窗口。</translation>
        </message>
        <message>
            <source>%1 is in maintenance.</source>
            <translation>%1 已被维护锁定。</translation>
        </message>
        <message>
            <source>This node does not lead; the leader recovers.</source>
            <translation>本节点不是领导节点；恢复由领导节点执行。</translation>
        </message>
        <message>
            <source>The raft nodes have no quorum: %1.</source>
            <translation>raft 节点未达到法定人数：%1。</translation>
        </message>
        <message>
            <source>The backend does not answer, so the recovery could not be recorded.</source>
            <translation>后端数据库没有应答，恢复将无法记录。</translation>
        </message>
        <message>
            <source>Recoveries are switched off for all clusters (disable-global-recoveries).</source>
            <translation>所有集群的恢复均已关闭 (disable-global-recoveries)。</translation>
        </message>
        <message>
            <source>%1 does not name the cluster %2 (alias %3).</source>
            <translation>%1 未包含集群 %2（别名 %3）。</translation>
        </message>
        <message>
            <source>No replica has been asked yet whether %1 is down.</source>
            <translation>尚未向任何见证者询问 %1 是否已失效。</translation>
        </message>
        <message>
            <source>The master has been found dead for %1; FailureConfirmationMilliseconds asks for %2.</source>
            <translation>证据已成立 %1，FailureConfirmationMilliseconds 要求 %2。</translation>
        </message>
        <message>
            <source>A raft node does not answer, and may be cut off together with %1; FenceMasterOnIsolation gives it %2 to make that read-only.</source>
            <translation>有 raft 节点没有应答，可能与 %1 一同被隔离；FenceMasterOnIsolation 给该节点 %2 将其设为只读。</translation>
        </message>
        <message>
            <source>This has been so for %1; Baton acts when it stays so for %2.</source>
            <translation>该状态已持续 %1；持续满 %2 后 Baton 才会处理。</translation>
        </message>
        <message>
            <source>%1 is not set.</source>
            <translation>%1 未启用。</translation>
        </message>
        <message>
            <source>A session has locked the tables of %1, and no other master would change that.</source>
            <translation>%1 的表已被某个会话锁定，更换主库也无济于事。</translation>
        </message>
        <message>
            <source>No replica acknowledges what %1 commits, so none is known to have it.</source>
            <translation>没有从库确认 %1 提交的内容，因此不知道哪个从库拥有它。</translation>
        </message>
        <message>
            <source>A recovery of %1 is running.</source>
            <translation>%1 的恢复正在进行。</translation>
        </message>
        <message>
            <source>Recovery %1 blocks another one of the cluster %2 for %3 (RecoveryPeriodBlockSeconds).</source>
            <translation>恢复 %1 在 %3 内阻止集群 %2 再次恢复 (RecoveryPeriodBlockSeconds)。</translation>
        </message>
        <message>
            <source>Baton runs with --noop: the plan is recorded and nothing is changed.</source>
            <translation>Baton 以 --noop 运行：只记录计划，不做任何更改。</translation>
        </message>
        <message>
            <source>Baton runs with --noop: it would restart the receiver of %1 to learn whether the master is dead; the plan is recorded and nothing is changed.</source>
            <translation>Baton 以 --noop 运行：本应重启 %1 的接收线程以判断主库是否已失效；只记录计划，不做任何更改。</translation>
        </message>
        <message>
            <source>Set %1 to true.</source>
            <translation>将 %1 设为 true。</translation>
        </message>
        <message>
            <source>Set %1 to how long that may last, or replace the master yourself: recover -i %2</source>
            <translation>将 %1 设为允许持续的时长，或自行更换主库：recover -i %2</translation>
        </message>
        <message>
            <source>Start replicas that acknowledge, or switch semi-sync off on the master.</source>
            <translation>启动会确认的从库，或在主库上关闭半同步。</translation>
        </message>
        <message>
            <source>Set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to 0 there; a master needs it, a replica does not.</source>
            <translation>请在该服务器上将 rpl_semi_sync_master_enabled（rpl_semi_sync_source_enabled）设为 0；主库需要它，从库不需要。</translation>
        </message>
        <message>
            <source>If it is to be the master again, make its successor read-only and end its downtime.</source>
            <translation>如果要让它重新成为主库，请先将其继任者设为只读，再结束它的维护窗口。</translation>
        </message>
        <message>
            <source>If it is to be the master again, switch to it: graceful-master-takeover-auto -i %1 -d %1</source>
            <translation>如果要让它重新成为主库，请切换到它：graceful-master-takeover-auto -i %1 -d %1</translation>
        </message>
        <message>
            <source>set-read-only -i %1 ends that; if it is on purpose, a downtime silences this.</source>
            <translation>set-read-only -i %1 可结束此状态；如果是有意的，维护窗口会使此提示静默。</translation>
        </message>
        <message>
            <source>set-read-only -i %1 ends that; a downtime silences this, but then Baton does not recover when %1 dies.</source>
            <translation>set-read-only -i %1 可结束此状态；维护窗口会使此提示静默，但 %1 故障时 Baton 将不会恢复。</translation>
        </message>
        <message>
            <source>rejoin -i %1 lets it follow its successor; if it is to stay alone, forget it (forget -i %1), or a downtime silences this.</source>
            <translation>rejoin -i %1 可使其跟随继任的主库；如果要让它保持独立，请将其移除（forget -i %1），或用维护窗口使此提示静默。</translation>
        </message>
        <message>
            <source>%1 may only be stalled; Baton waits %2 more (%3).</source>
            <translation>%1 可能只是暂时卡顿；Baton 再等待 %2（%3）。</translation>
        </message>
        <message>
            <source>%1 belongs to a group, which chooses its writable servers itself.</source>
            <translation>%1 属于一个组，可写服务器由该组自行决定。</translation>
        </message>
        <message>
            <source>Make one of them read-only (set-read-only); if they are separate on purpose, give each cluster its own alias.</source>
            <translation>请将其中一台设为只读（set-read-only）；如果是有意拆分，请为每个集群设置各自的别名。</translation>
        </message>
        <message>
            <source>rejoin -i %1 moves it to the new master.</source>
            <translation>rejoin -i %1 可将其移到新主库之下。</translation>
        </message>
        <message>
            <source>set-writeable -i %1 lets it take writes.</source>
            <translation>set-writeable -i %1 可使其接受写入。</translation>
        </message>
        <message>
            <source>End what is in the way, or stop the server.</source>
            <translation>结束造成阻碍的会话，或停止该服务器。</translation>
        </message>
        <message>
            <source>End the downtime, or force the recovery.</source>
            <translation>结束维护窗口，或强制恢复。</translation>
        </message>
        <message>
            <source>End the maintenance, or force the recovery.</source>
            <translation>解除维护锁定，或强制恢复。</translation>
        </message>
        <message>
            <source>Start the other raft nodes, or mend the network to them.</source>
            <translation>请启动其他 raft 节点，或修复通往它们的网络。</translation>
        </message>
        <message>
            <source>Restore the backend database.</source>
            <translation>请恢复后端数据库。</translation>
        </message>
        <message>
            <source>Run enable-global-recoveries, or force the recovery.</source>
            <translation>执行 enable-global-recoveries，或强制恢复。</translation>
        </message>
        <message>
            <source>Add the cluster or "*" to %1, or force the recovery.</source>
            <translation>将该集群或 "*" 加入 %1，或强制恢复。</translation>
        </message>
        <message>
            <source>Acknowledge that recovery, or force this one.</source>
            <translation>确认那次恢复，或强制执行这一次。</translation>
        </message>
        <message>
            <source>Let Baton in again.</source>
            <translation>请重新允许 Baton 登录。</translation>
        </message>
        <message>
            <source>Restore the connection between Baton and %1.</source>
            <translation>请恢复 Baton 与 %1 之间的连接。</translation>
        </message>
        <message>
            <source>Check Baton's own network first.</source>
            <translation>请先检查 Baton 自身的网络。</translation>
        </message>
        <message>
            <source>End the downtime of a replica, or force the failover.</source>
            <translation>结束某个从库的维护窗口，或强制故障切换。</translation>
        </message>
        <message>
            <source>Check the name and the grants under which Baton knows it.</source>
            <translation>请检查 Baton 所用的名称和权限。</translation>
        </message>
        <message>
            <source>Start its replication (or let Baton in), or put it into downtime.</source>
            <translation>启动其复制（或允许 Baton 登录），或将其设为维护窗口。</translation>
        </message>
        <message>
            <source>Make sure that the master is dead, then force the failover.</source>
            <translation>确认主库已失效后，强制故障切换。</translation>
        </message>
        <message>
            <source>%1 answers.</source>
            <translation>%1 有应答。</translation>
        </message>
        <message>
            <source>%1 is up, but refuses Baton: %2</source>
            <translation>%1 仍在运行，但拒绝 Baton：%2。</translation>
        </message>
        <message>
            <source>%1 has not been asked yet.</source>
            <translation>尚未询问 %1。</translation>
        </message>
        <message>
            <source>%1 has to be asked again.</source>
            <translation>需要再次询问 %1。</translation>
        </message>
        <message>
            <source>What is known of %1 is older than Baton's start, suspension or clock jump %2 ago.</source>
            <translation>关于 %1 的已知信息早于 %2 前 Baton 的启动、挂起或时钟跳变。</translation>
        </message>
        <message>
            <source>%1 is not known in the cluster %2.</source>
            <translation>集群 %2 中没有 %1。</translation>
        </message>
        <message>
            <source>%1 does not answer Baton, but is up: %2</source>
            <translation>%1 不应答 Baton，但仍在运行：%2。</translation>
        </message>
        <message>
            <source>%1 has no replicas that could tell whether it is down.</source>
            <translation>%1 没有可以作证的从库。</translation>
        </message>
        <message>
            <source>None of the %1 replicas of %2 answers Baton.</source>
            <translation>%2 的 %1 个从库均不应答 Baton。</translation>
        </message>
        <message>
            <source>All %1 replicas of %2 that answer are in downtime.</source>
            <translation>%2 的 %1 个有应答的从库都处于维护窗口。</translation>
        </message>
        <message>
            <source>%1 has never answered Baton, so its silence proves nothing.</source>
            <translation>%1 从未应答过 Baton，因此其沉默不说明任何问题。</translation>
        </message>
        <message>
            <source>%1 of %2 replicas of %3 have not answered yet: %4</source>
            <translation>%3 的 %2 个从库中还有 %1 个未作证：%4。</translation>
        </message>
        <message>
            <source>All %1 replicas asked cannot reach %2: %3</source>
            <translation>被询问的 %1 个从库都无法连接 %2：%3。</translation>
        </message>
        <message>
            <source>%1 cannot tell whether %2 is down.</source>
            <translation>%1 无法为 %2 作证。</translation>
        </message>
        <message>
            <source>%1 is up: it answers over a new connection, but keeps a question waiting: %2</source>
            <translation>%1 存活：它应答新连接，但让一个查询一直等待：%2</translation>
        </message>
        <message>
            <source>A new connection to %1 is being tried.</source>
            <translation>正在尝试与 %1 建立新连接。</translation>
        </message>
        <message>
            <source>SHOW PROCESSLIST on %1 tells which session holds the lock, such as a backup, FLUSH TABLES WITH READ LOCK or an old dump thread: end it, or wait.</source>
            <translation>在 %1 上执行 SHOW PROCESSLIST 可看到哪个会话持有锁，例如备份、FLUSH TABLES WITH READ LOCK 或旧的 dump 线程：请结束它，或等待。</translation>
        </message>
        <message>
            <source>Not counted, because they cannot tell: %1</source>
            <translation>未计入（无从得知）：%1</translation>
        </message>
        <message>
            <source>A receiver was restarted and did not connect; %1 must be asked again.</source>
            <translation>已重启一个接收线程，但未能连接；需要再次询问 %1。</translation>
        </message>
        <message>
            <source>%1; none of the other %2 replicas asked receives anything from the master.</source>
            <translation>%1；其余 %2 个被询问的从库都收不到主库的消息。</translation>
        </message>
        <message>
            <source>%1 of %2 replicas asked report that %3 is down; the others: %4</source>
            <translation>被询问的 %2 个从库中有 %1 个说 %3 已失效；其余则不然：%4。</translation>
        </message>
        <message>
            <source>The next receiver may be restarted as a test in %1.</source>
            <translation>%1 后才可再重启一个接收线程进行测试。</translation>
        </message>
        <message>
            <source>No receiver may be restarted as a test.</source>
            <translation>没有可以为测试而重启的接收线程。</translation>
        </message>
        <message>
            <source>%1 is not read-only yet; in the way: %2</source>
            <translation>%1 尚未变为只读；造成阻碍的是：%2</translation>
        </message>
    </context>
    <context>
        <name>PlanChecks</name>
        <message>
            <source>Checks</source>
            <translation>检查</translation>
        </message>
        <message>
            <source>Writes go on</source>
            <translation>写入不中断</translation>
        </message>
        <message>
            <source>Nobody can write for about %1</source>
            <translation>无法写入的时间：约 %1</translation>
        </message>
        <message>
            <source>Method: %1</source>
            <translation>方式：%1</translation>
        </message>
        <message>
            <source>Not %1: %2</source>
            <translation>未采用：%1（%2）</translation>
        </message>
        <message>
            <source>Nobody can write until it is allowed again</source>
            <translation>直到重新允许写入之前，谁都不能写入</translation>
        </message>
        <message>
            <source>Nobody can write until the new master is there</source>
            <translation>新主库就绪之前谁都不能写入</translation>
        </message>
    </context>
    <context>
        <name>PlanFooter</name>
        <message>
            <source>Writes stop. Type the cluster's name to go on: %1</source>
            <translation>写入将中断。要继续，请输入集群名称：%1</translation>
        </message>
        <message>
            <source>Cannot be taken back: %1</source>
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
            <source>Running…</source>
            <translation>正在执行…</translation>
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
            <source>This deletes data for good. Type the server's name to go on: %1</source>
            <translation>这会永久删除数据。输入服务器名称以继续：%1</translation>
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
            <source>No longer: %1</source>
            <translation>不再需要：%1</translation>
        </message>
    </context>
    <context>
        <name>PlanOutcome</name>
        <message>
            <source>The service is working out what it takes…</source>
            <translation>服务正在制定方案…</translation>
        </message>
        <message>
            <source>It is being carried out</source>
            <translation>正在执行</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Refused. Everything is as it was.</source>
            <translation>已拒绝。一切保持原样。</translation>
        </message>
        <message>
            <source>Failed. Everything was taken back.</source>
            <translation>失败。所有更改均已撤销。</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>Done. Nobody could write for %1</source>
            <translation>已完成。停写时间为 %1</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>End session %1…</source>
            <translation>结束会话 %1…</translation>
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
            <translation>结果未知：连接已断开。正在等待领导节点的记录…</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Check the audit before you try again.</source>
            <translation>结果未知：连接已断开。重试前请查看审计。</translation>
        </message>
    </context>
    <context>
        <name>PlanSheet</name>
        <message>
            <source>Plan</source>
            <translation>方案</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>As a command</source>
            <translation>对应的命令</translation>
        </message>
        <message>
            <source>Copy the command</source>
            <translation>复制命令</translation>
        </message>
        <message>
            <source>This takes back: %1</source>
            <translation>将撤销：%1</translation>
        </message>
    </context>
    <context>
        <name>PlanStep</name>
        <message>
            <source>From here on nothing is taken back</source>
            <translation>从这里起不再撤销</translation>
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
            <source>Fence the cluster</source>
            <translation>隔离集群</translation>
        </message>
        <message>
            <source>End the fence</source>
            <translation>解除隔离</translation>
        </message>
        <message>
            <source>Release the commits that wait on %1</source>
            <translation>放行 %1 上等待的提交</translation>
        </message>
        <message>
            <source>Mark %1</source>
            <translation>标记 %1</translation>
        </message>
        <message>
            <source>Remove the mark of %1</source>
            <translation>移除 %1 的标记</translation>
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
            <source>The last change of %1 is taken back</source>
            <translation>撤销 %1 的上一次更改</translation>
        </message>
        <message>
            <source>co-master of %1</source>
            <translation>与 %1 互为主库</translation>
        </message>
        <message>
            <source>below %1, all together</source>
            <translation>一起移到 %1 之下</translation>
        </message>
        <message>
            <source>below %1</source>
            <translation>移到 %1 之下</translation>
        </message>
        <message>
            <source>coordinates</source>
            <translation>位点</translation>
        </message>
        <message>
            <source>co-masters</source>
            <translation>互为主库</translation>
        </message>
        <message>
            <source>the same binary log</source>
            <translation>相同的二进制日志</translation>
        </message>
        <message>
            <source>Run hooks</source>
            <translation>运行钩子</translation>
        </message>
        <message>
            <source>Stop the receiver of %1</source>
            <translation>停止 %1 的接收线程</translation>
        </message>
        <message>
            <source>Let %1 apply what it has received</source>
            <translation>让 %1 应用已接收的内容</translation>
        </message>
        <message>
            <source>Let %1 fetch from %2 what it lacks</source>
            <translation>让 %1 从 %2 获取缺少的内容</translation>
        </message>
        <message>
            <source>Give %1 what the logs of %2 hold</source>
            <translation>把 %2 日志中的内容交给 %1</translation>
        </message>
        <message>
            <source>Make %1 read-only</source>
            <translation>将 %1 设为只读</translation>
        </message>
        <message>
            <source>Stop the replication of %1</source>
            <translation>停止 %1 的复制</translation>
        </message>
        <message>
            <source>Let %1 forget its master</source>
            <translation>清除 %1 的主库设置</translation>
        </message>
        <message>
            <source>Let %1 wait for acknowledgements</source>
            <translation>让 %1 等待半同步确认</translation>
        </message>
        <message>
            <source>Let %1 take writes</source>
            <translation>让 %1 接受写入</translation>
        </message>
        <message>
            <source>Let %1 replicate from %2</source>
            <translation>让 %1 从 %2 复制</translation>
        </message>
        <message>
            <source>Start the replication of %1</source>
            <translation>启动 %1 的复制</translation>
        </message>
        <message>
            <source>Wait until %1 has what %2 has received</source>
            <translation>等待 %1 拥有 %2 已接收的内容</translation>
        </message>
        <message>
            <source>Bring %1 to the place of its new master</source>
            <translation>让 %1 到达其新主库的位点</translation>
        </message>
        <message>
            <source>Bring %1 to the place of %2</source>
            <translation>让 %1 到达 %2 的位点</translation>
        </message>
        <message>
            <source>Attach %1 to its master again</source>
            <translation>将 %1 重新接回其主库</translation>
        </message>
        <message>
            <source>Detach %1 from its master</source>
            <translation>将 %1 与其主库分离</translation>
        </message>
        <message>
            <source>Begin a downtime of %1</source>
            <translation>开始 %1 的维护窗口</translation>
        </message>
        <message>
            <source>End the downtime of %1</source>
            <translation>结束 %1 的维护窗口</translation>
        </message>
        <message>
            <source>Let the cluster's name follow its master</source>
            <translation>让集群名称跟随其主库</translation>
        </message>
        <message>
            <source>Ask all servers again, and plan the rest anew</source>
            <translation>重新询问所有服务器，并重新制定其余方案</translation>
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
            <source>taken back</source>
            <translation>已撤销</translation>
        </message>
        <message>
            <source>skipped</source>
            <translation>已跳过</translation>
        </message>
        <message>
            <source>The service takes no changes here: your user may only read, or the service is read-only. Who may write is set there: HTTPAuthUser, PowerAuthUsers, PowerAuthGroups, ReadOnly.</source>
            <translation>服务在这里不接受更改：你的用户只能读取，或者服务是只读的。谁可以写入由服务的设置决定：HTTPAuthUser、PowerAuthUsers、PowerAuthGroups、ReadOnly。</translation>
        </message>
        <message>
            <source>This node does not lead. Connect to %1.</source>
            <translation>此节点不是领导节点。请连接到 %1。</translation>
        </message>
        <message>
            <source>The service could not be asked: %1</source>
            <translation>无法询问服务：%1</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>无法询问服务。</translation>
        </message>
        <message>
            <source>%1 becomes the master in place of %2</source>
            <translation>%1 取代 %2 成为主库</translation>
        </message>
        <message>
            <source>master in place of %1</source>
            <translation>取代 %1 成为主库</translation>
        </message>
        <message>
            <source>Wait for open work on %1</source>
            <translation>等待 %1 上未完成的工作</translation>
        </message>
        <message>
            <source>Begin a new binary log on %1</source>
            <translation>在 %1 上开始新的二进制日志</translation>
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
            <translation>二进制日志</translation>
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
            <source>Apply all, then stop</source>
            <translation>全部应用后停止</translation>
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
            <source>Use coordinates</source>
            <translation>使用位点</translation>
        </message>
        <message>
            <source>Forget the master</source>
            <translation>清除主库设置</translation>
        </message>
        <message>
            <source>Delay</source>
            <translation>延迟复制</translation>
        </message>
        <message>
            <source>Read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>Allow writes</source>
            <translation>允许写入</translation>
        </message>
        <message>
            <source>Begin a new one</source>
            <translation>开始新的日志</translation>
        </message>
        <message>
            <source>Write them empty on the master</source>
            <translation>在主库上写为空事务</translation>
        </message>
        <message>
            <source>Erase them from its logs</source>
            <translation>从它的日志中清除</translation>
        </message>
        <message>
            <source>Wait for replicas</source>
            <translation>等待从库确认</translation>
        </message>
        <message>
            <source>Do not wait</source>
            <translation>不等待</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>发送确认</translation>
        </message>
        <message>
            <source>Do not acknowledge</source>
            <translation>不发送确认</translation>
        </message>
        <message>
            <source>End its statement</source>
            <translation>结束其语句</translation>
        </message>
        <message>
            <source>Make %1 read-only, and end the sessions that are in the way</source>
            <translation>将 %1 设为只读，并断开妨碍的会话</translation>
        </message>
        <message>
            <source>Let %1 leave out what it stopped at</source>
            <translation>让 %1 跳过使其停止的事务</translation>
        </message>
        <message>
            <source>Change how %1 finds its place</source>
            <translation>更改 %1 的定位方式</translation>
        </message>
        <message>
            <source>Begin the binary logs of %1 anew</source>
            <translation>让 %1 的二进制日志重新开始</translation>
        </message>
        <message>
            <source>Write empty transactions on %1</source>
            <translation>在 %1 上写入空事务</translation>
        </message>
        <message>
            <source>Delete binary logs of %1</source>
            <translation>删除 %1 的二进制日志</translation>
        </message>
        <message>
            <source>Set the delay of %1</source>
            <translation>设置 %1 的延迟复制</translation>
        </message>
        <message>
            <source>Change semi-sync on %1</source>
            <translation>更改 %1 的半同步</translation>
        </message>
        <message>
            <source>End a statement on %1</source>
            <translation>结束 %1 上的一条语句</translation>
        </message>
        <message>
            <source>%1 becomes the master in place of %2, whatever state that one is in</source>
            <translation>%1 取代 %2 成为主库，无论后者处于何种状态</translation>
        </message>
        <message>
            <source>%1 is replaced, whatever state it is in</source>
            <translation>替换 %1，无论它处于何种状态</translation>
        </message>
        <message>
            <source>Replace the master by force</source>
            <translation>强制替换主库</translation>
        </message>
        <message>
            <source>By the best replica</source>
            <translation>由最好的从库接替</translation>
        </message>
        <message>
            <source>By this replica</source>
            <translation>由此从库接替</translation>
        </message>
        <message>
            <source>Replace all data of %1 by those of %2</source>
            <translation>用 %2 的数据替换 %1 的所有数据</translation>
        </message>
        <message>
            <source>See that %1 has nothing of its own</source>
            <translation>确认 %1 没有自己独有的内容</translation>
        </message>
        <message>
            <source>Delete old ones</source>
            <translation>删除旧日志</translation>
        </message>
        <message>
            <source>End it</source>
            <translation>结束会话</translation>
        </message>
        <message>
            <source>End a session on %1</source>
            <translation>结束 %1 上的一个会话</translation>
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
    </context>
    <context>
        <name>Plot</name>
        <message>
            <source>At most %1</source>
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
            <source>%1, until somebody ends it</source>
            <translation>%1，直到有人结束</translation>
        </message>
        <message>
            <source>%1, until %2</source>
            <translation>%1，到 %2</translation>
        </message>
        <message>
            <source>A recovery replaced it. If you end or change this downtime, Baton no longer makes it read-only when it comes back as a master.</source>
            <translation>它已在一次恢复中被替换。如果结束或更改这个维护窗口，它以主库身份回来时，Baton 不再把它设为只读。</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>还有 %n 台</numerusform>
            </translation>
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
            <source>All is well</source>
            <translation>一切正常</translation>
        </message>
        <message>
            <source>Nothing is wrong.</source>
            <translation>一切正常。</translation>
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
            <source>Any owner of a downtime</source>
            <translation>任意维护窗口负责人</translation>
        </message>
        <message>
            <source>No problem fits the filters.</source>
            <translation>没有符合筛选条件的问题。</translation>
        </message>
        <message>
            <source>No server has a problem.</source>
            <translation>没有服务器有问题。</translation>
        </message>
        <message>
            <source>Cannot wait</source>
            <translation>需要立即处理</translation>
        </message>
        <message>
            <source>Can wait</source>
            <translation>可以稍后处理</translation>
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
            <source>Promotion of %1</source>
            <translation>%1 的提升规则</translation>
        </message>
        <message numerus="yes">
            <source>Promotion of %n server(s)</source>
            <translation>
                <numerusform>%n 台服务器的提升规则</numerusform>
            </translation>
        </message>
        <message>
            <source>When a master dies, which of its replicas takes over? A rule costs no transaction: a preferred replica first fetches what it lacks.</source>
            <translation>主库宕机时，由哪个从库接替？规则不会丢失事务：首选的从库会先补齐缺少的事务。</translation>
        </message>
        <message>
            <source>Prefer</source>
            <translation>首选</translation>
        </message>
        <message>
            <source>before others that are as good</source>
            <translation>在条件相同的从库中优先</translation>
        </message>
        <message>
            <source>No rule</source>
            <translation>无规则</translation>
        </message>
        <message>
            <source>as good as any</source>
            <translation>与其他从库相同</translation>
        </message>
        <message>
            <source>Rather not</source>
            <translation>尽量避免</translation>
        </message>
        <message>
            <source>after others that are as good</source>
            <translation>排在条件相同的从库之后</translation>
        </message>
        <message>
            <source>Never</source>
            <translation>从不</translation>
        </message>
        <message>
            <source>it is no candidate</source>
            <translation>不作为候选</translation>
        </message>
        <message>
            <source>The service forgets a rule after a while (CandidateInstanceExpireMinutes, 60 as shipped). Whoever needs it for longer registers it again by a job.</source>
            <translation>服务会在一段时间后删除规则（CandidateInstanceExpireMinutes，默认 60 分钟）。如需更久，请用定时任务重新登记。</translation>
        </message>
    </context>
    <context>
        <name>PurgeDialog</name>
        <message>
            <source>Binary logs of %1</source>
            <translation>%1 的二进制日志</translation>
        </message>
        <message>
            <source>Delete the older %1…</source>
            <translation>删除更早的 %1…</translation>
        </message>
        <message>
            <source>This is the oldest one.</source>
            <translation>这是最早的一个。</translation>
        </message>
        <message>
            <source>Delete those older than</source>
            <translation>删除超过此时长的日志</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)…</source>
            <translation>
                <numerusform>%n 天…</numerusform>
            </translation>
        </message>
        <message>
            <source>Nothing is older</source>
            <translation>没有更早的日志</translation>
        </message>
    </context>
    <context>
        <name>ReadingNote</name>
        <message>
            <source>Asking…</source>
            <translation>正在查询…</translation>
        </message>
        <message>
            <source>Only users who may write can see this.</source>
            <translation>只有具有写权限的用户才能查看。</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPage</name>
        <message>
            <source>Recoveries</source>
            <translation>恢复</translation>
        </message>
        <message>
            <source>Save everything that is recorded</source>
            <translation>保存所有记录</translation>
        </message>
        <message>
            <source>Save the steps as a table</source>
            <translation>将步骤保存为表格</translation>
        </message>
        <message>
            <source>Report</source>
            <translation>报告</translation>
        </message>
        <message>
            <source>Save a page to be printed</source>
            <translation>保存可打印的页面</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在询问…</translation>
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
            <source>Noted meanwhile</source>
            <translation>期间的记录</translation>
        </message>
        <message>
            <source>Nothing was recovered yet</source>
            <translation>尚无恢复</translation>
        </message>
        <message>
            <source>Whatever Baton recovers from is told here, with each of its steps.</source>
            <translation>Baton 进行的每次恢复及其各个步骤都会显示在这里。</translation>
        </message>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 已接替 %2</translation>
        </message>
        <message>
            <source>Began at %1</source>
            <translation>开始于 %1</translation>
        </message>
        <message>
            <source>Took %1</source>
            <translation>耗时 %1</translation>
        </message>
        <message>
            <source>Left behind: %1</source>
            <translation>未能跟随：%1</translation>
        </message>
        <message>
            <source>Acknowledged by %1</source>
            <translation>由 %1 确认</translation>
        </message>
        <message>
            <source>After</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>步骤</translation>
        </message>
        <message>
            <source>Outcome</source>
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
            <translation>恢复记录</translation>
        </message>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 接替了 %2</translation>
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
            <source>Switch automatic recoveries on?</source>
            <translation>开启自动恢复？</translation>
        </message>
        <message>
            <source>Switch automatic recoveries off?</source>
            <translation>关闭自动恢复？</translation>
        </message>
        <message>
            <source>Baton recovers failed masters again, of all clusters that its filters name. A master that is down now may be replaced at once.</source>
            <translation>Baton 会再次恢复发生故障的主库，范围是过滤器指定的所有集群。当前宕机的主库可能会立即被替换。</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, and recovers no cluster until somebody switches it on again.</source>
            <translation>Baton 仍会检测并报告故障，但在有人重新开启之前不恢复任何集群。</translation>
        </message>
        <message>
            <source>Switch on</source>
            <translation>开启自动恢复</translation>
        </message>
        <message>
            <source>Switch off</source>
            <translation>停用自动恢复</translation>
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
            <source>The service takes no changes here: your user may only read, or the service is read-only. Who may write is set there: HTTPAuthUser, PowerAuthUsers, PowerAuthGroups, ReadOnly.</source>
            <translation>服务在这里不接受更改：你的用户只能读取，或者服务是只读的。谁可以写入由服务的设置决定：HTTPAuthUser、PowerAuthUsers、PowerAuthGroups、ReadOnly。</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>无法询问服务。</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: there is no service to ask.</source>
            <translation>演示环境使用录制的数据：没有服务可以询问。</translation>
        </message>
        <message>
            <source>The service refused.</source>
            <translation>服务拒绝了。</translation>
        </message>
    </context>
    <context>
        <name>ReturnedBanner</name>
        <message>
            <source>The old master %1 is back. It has nothing that %2 has not.</source>
            <translation>旧主库 %1 回来了。它的数据 %2 都有。</translation>
        </message>
        <message>
            <source>The old master %1 is back.</source>
            <translation>旧主库 %1 回来了。</translation>
        </message>
        <message>
            <source>Let it follow %1…</source>
            <translation>让它跟随 %1…</translation>
        </message>
        <message>
            <source>Rebuild…</source>
            <translation>重建…</translation>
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
            <source>Nothing has this name.</source>
            <translation>没有符合的名称。</translation>
        </message>
        <message>
            <source>Find or do something</source>
            <translation>查找或执行操作</translation>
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
            <source>Key %1</source>
            <translation>按键 %1</translation>
        </message>
        <message>
            <source>More</source>
            <translation>更多</translation>
        </message>
        <message>
            <source>Also the right mouse button on a server</source>
            <translation>也可以在服务器上点击鼠标右键</translation>
        </message>
        <message>
            <source>Until tomorrow…</source>
            <translation>到明天…</translation>
        </message>
        <message>
            <source>A downtime until 9:00 tomorrow, with the reason that you gave last</source>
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
            <source>%1 of %2 answered</source>
            <translation>%2 台中已有 %1 台答复</translation>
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
            <source>takes writes</source>
            <translation>接受写入</translation>
        </message>
        <message>
            <source>Fix the cause, then start replication. Skipping leaves this replica with other data than its master.</source>
            <translation>请先排除原因，再启动复制。跳过事务会使此从库与主库数据不一致。</translation>
        </message>
    </context>
    <context>
        <name>ServerMarksList</name>
        <message>
            <source>Marks</source>
            <translation>标记</translation>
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
            <source>Lost in a recovery</source>
            <translation>在恢复中被淘汰</translation>
        </message>
        <message>
            <source>A recovery replaced it. Look at its data before you let it replicate again.</source>
            <translation>它已在一次恢复中被替换。重新加入复制前，请先检查其数据。</translation>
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
    </context>
    <context>
        <name>SessionsDialog</name>
        <message>
            <source>Sessions of %1</source>
            <translation>%1 的会话</translation>
        </message>
        <message>
            <source>It has no sessions.</source>
            <translation>它没有会话。</translation>
        </message>
    </context>
    <context>
        <name>SilencedPart</name>
        <message>
            <source>What it silences</source>
            <translation>将不再告警和处理的事项</translation>
        </message>
        <message>
            <source>No problem is open there now.</source>
            <translation>那里目前没有问题。</translation>
        </message>
        <message>
            <source>No problem is open there now, and no automatic recovery depends on it.</source>
            <translation>那里目前没有问题，也没有自动恢复受它影响。</translation>
        </message>
        <message>
            <source>If %1 fails, Baton does not move its replicas.</source>
            <translation>如果 %1 发生故障，Baton 不会移动它的从库。</translation>
        </message>
        <message>
            <source>Then all replicas of %1 are in downtime. If it fails, no replica can confirm that, and Baton promotes none of them.</source>
            <translation>这样 %1 的所有从库都在维护窗口中。如果它发生故障，没有谁能确认，Baton 也不会提升其中任何一台。</translation>
        </message>
        <message>
            <source>Baton does not fail over %1 during a downtime: if it dies, its cluster has no master until you act.</source>
            <translation>维护窗口期间，Baton 不对 %1 做故障切换：如果它宕机，在你处理之前集群没有主库。</translation>
        </message>
    </context>
    <context>
        <name>SpanChoice</name>
        <message>
            <source>Lasts</source>
            <translation>持续</translation>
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
            <translation>直到我结束</translation>
        </message>
        <message>
            <source>or 90m, 2h, 3d</source>
            <translation>或 90m、2h、3d</translation>
        </message>
        <message>
            <source>Write a number and a unit: 90m, 2h, 3d, 1w.</source>
            <translation>请输入数字和单位：90m、2h、3d、1w。</translation>
        </message>
        <message>
            <source>Ends when somebody ends it.</source>
            <translation>直到有人结束。</translation>
        </message>
        <message>
            <source>Ends %1.</source>
            <translation>%1 结束。</translation>
        </message>
    </context>
    <context>
        <name>StateSentence</name>
        <message>
            <source>Baton knows its name, but it has never answered.</source>
            <translation>Baton 知道它的名称，但它从未响应。</translation>
        </message>
        <message>
            <source>It does not answer.</source>
            <translation>它没有响应。</translation>
        </message>
        <message>
            <source>It does not answer; it last did %1.</source>
            <translation>它没有响应，最近一次响应在%1。</translation>
        </message>
        <message>
            <source>It accepts connections and does not answer.</source>
            <translation>它接受连接，但没有响应。</translation>
        </message>
        <message>
            <source>It accepts connections and does not answer; it last did %1.</source>
            <translation>它接受连接，但没有响应，最近一次响应在%1。</translation>
        </message>
        <message>
            <source>It is alive, but does not let Baton in.</source>
            <translation>它仍存活，但不允许 Baton 登录。</translation>
        </message>
        <message>
            <source>It cannot reach its master %1 and goes on trying.</source>
            <translation>它无法连接主库 %1，正在重试。</translation>
        </message>
        <message>
            <source>Replication stopped with an error.</source>
            <translation>复制因错误而停止。</translation>
        </message>
        <message>
            <source>Replication is stopped.</source>
            <translation>复制已停止。</translation>
        </message>
        <message>
            <source>It is %1 behind its master.</source>
            <translation>它落后主库 %1。</translation>
        </message>
        <message>
            <source>It answers, but takes no writes.</source>
            <translation>它正常响应，但不接受写入。</translation>
        </message>
        <message>
            <source>It answers and takes writes.</source>
            <translation>它正常响应并接受写入。</translation>
        </message>
        <message>
            <source>It replicates, on purpose %1 late.</source>
            <translation>它正在复制，按设定延迟 %1。</translation>
        </message>
        <message>
            <source>It answers.</source>
            <translation>它正常响应。</translation>
        </message>
        <message>
            <source>It replicates.</source>
            <translation>它正在复制。</translation>
        </message>
        <message>
            <source>It replicates, and takes writes too.</source>
            <translation>它在复制，同时也接受写入。</translation>
        </message>
        <message>
            <source>offline_mode is ON: applications cannot connect.</source>
            <translation>offline_mode 为 ON：应用程序无法连接。</translation>
        </message>
    </context>
    <context>
        <name>StatusBlock</name>
        <message>
            <source>Demo fleet</source>
            <translation>演示环境</translation>
        </message>
        <message>
            <source>%1 (leader %2)</source>
            <translation>%1（领导节点 %2）</translation>
        </message>
        <message>
            <source>live, heard %1</source>
            <translation>实时，%1更新</translation>
        </message>
        <message>
            <source>no news since %1</source>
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
            <source>Tag, as in backup or role=etl</source>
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
            <source>No tags yet. Baton decides nothing by tags: they are for you, your scripts and searches.</source>
            <translation>还没有标签。Baton 不根据标签做任何决定：标签供你、你的脚本和搜索使用。</translation>
        </message>
    </context>
    <context>
        <name>TakeoverBanner</name>
        <message>
            <source>%1 took over from %2 %3.</source>
            <translation>%3，%1 接替了 %2。</translation>
        </message>
        <message>
            <source>%1 is dead too. Its failover waits until this one is acknowledged.</source>
            <translation>%1 也宕机了。在确认本次切换之前，它的故障切换被暂缓。</translation>
        </message>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>另有 %n 次</numerusform>
            </translation>
        </message>
        <message>
            <source>Fail over now…</source>
            <translation>立即切换…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Planned switch: %1 took over from %2 %3.</source>
            <translation>计划内切换：%1 在 %3接替了 %2。</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>确认</translation>
        </message>
        <message>
            <source>Allows the next failover of this cluster</source>
            <translation>允许此集群的下一次故障切换</translation>
        </message>
    </context>
    <context>
        <name>TendingDialog</name>
        <message>
            <source>Replication and logs of %1</source>
            <translation>%1 的复制与日志</translation>
        </message>
        <message>
            <source>Delay (s)</source>
            <translation>延迟复制（秒）</translation>
        </message>
        <message>
            <source>Look it up</source>
            <translation>查询</translation>
        </message>
        <message>
            <source>Newest Pseudo-GTID entry</source>
            <translation>最新的 Pseudo-GTID 条目</translation>
        </message>
        <message>
            <source>Logs with errant transactions</source>
            <translation>含有异常事务的日志</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在查询…</translation>
        </message>
    </context>
    <context>
        <name>ThemeButton</name>
        <message>
            <source>Light colours</source>
            <translation>浅色主题</translation>
        </message>
        <message>
            <source>Dark colours</source>
            <translation>深色主题</translation>
        </message>
    </context>
    <context>
        <name>TimeTravelView</name>
        <message>
            <source>As it was at %1</source>
            <translation>%1 时的状态</translation>
        </message>
        <message>
            <source>Stop comparing</source>
            <translation>停止比较</translation>
        </message>
        <message>
            <source>Compare with this moment</source>
            <translation>与此时刻比较</translation>
        </message>
        <message>
            <source>Then choose another moment</source>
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
            <source>Nothing.</source>
            <translation>无。</translation>
        </message>
        <message>
            <source>Nothing is recorded yet.</source>
            <translation>还没有记录。</translation>
        </message>
        <message>
            <source>The change before</source>
            <translation>上一次变化</translation>
        </message>
        <message>
            <source>The next change</source>
            <translation>下一次变化</translation>
        </message>
        <message>
            <source>Go to a time</source>
            <translation>转到某个时间</translation>
        </message>
        <message>
            <source>Back to now</source>
            <translation>回到现在</translation>
        </message>
        <message>
            <source>not watched</source>
            <translation>未监控</translation>
        </message>
        <message>
            <source>without a master</source>
            <translation>没有主库</translation>
        </message>
        <message>
            <source>below %1</source>
            <translation>位于 %1 之下</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>takes writes</source>
            <translation>接受写入</translation>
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
            <source>As it was at %1</source>
            <translation>%1 时的状态</translation>
        </message>
    </context>
    <context>
        <name>TopologyPage</name>
        <message>
            <source>%1 would take over</source>
            <translation>%1 将接替</translation>
        </message>
        <message>
            <source>no replica would take over</source>
            <translation>没有服务器可以接替</translation>
        </message>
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
            <source>worst lag %1</source>
            <translation>最大延迟 %1</translation>
        </message>
        <message>
            <source>recovers by itself</source>
            <translation>自动恢复</translation>
        </message>
        <message>
            <source>recovery by hand</source>
            <translation>手动恢复</translation>
        </message>
        <message>
            <source>Time travel</source>
            <translation>历史回看</translation>
        </message>
        <message>
            <source>Fail over now…</source>
            <translation>立即切换…</translation>
        </message>
        <message>
            <source>Fail over to %1 now…</source>
            <translation>立即切换到 %1…</translation>
        </message>
        <message>
            <source>A switchover is running. Writes pause until the new master is ready; do not make a server writable.</source>
            <translation>正在进行计划内切换。新主库就绪前写入会暂停；请勿将任何服务器设为可写。</translation>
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
            <source>Why not?</source>
            <translation>为什么没有执行？</translation>
        </message>
    </context>
    <context>
        <name>ViewButton</name>
        <message>
            <source>View</source>
            <translation>视图</translation>
        </message>
        <message>
            <source>Colours by data centre</source>
            <translation>按数据中心着色</translation>
        </message>
        <message>
            <source>Hide the names in the drawing</source>
            <translation>隐藏图中的名称</translation>
        </message>
        <message>
            <source>Save the drawing as PNG</source>
            <translation>将图保存为 PNG</translation>
        </message>
        <message>
            <source>Save the whole cluster as SVG</source>
            <translation>将整个集群保存为 SVG</translation>
        </message>
        <message>
            <source>Save it as PDF, to print</source>
            <translation>保存为 PDF 以便打印</translation>
        </message>
    </context>
    <context>
        <name>WindowButton</name>
        <message>
            <source>Window</source>
            <translation>窗口</translation>
        </message>
        <message>
            <source>Another service in a new window</source>
            <translation>在新窗口中连接另一个服务</translation>
        </message>
        <message>
            <source>Notify on the desktop</source>
            <translation>显示桌面通知</translation>
        </message>
    </context>
    <context>
        <name>WitnessPart</name>
        <message>
            <source>Witnesses</source>
            <translation>见证者</translation>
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
            <source>not replicating</source>
            <translation>复制已停止</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>不可达</translation>
        </message>
        <message>
            <source>hanging</source>
            <translation>挂起</translation>
        </message>
        <message>
            <source>refuses Baton</source>
            <translation>拒绝 Baton 访问</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>从未响应</translation>
        </message>
        <message>
            <source>the last check failed</source>
            <translation>最近一次检查失败</translation>
        </message>
        <message>
            <source>not checked recently</source>
            <translation>近期未检查</translation>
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
            <source>A recovery may begin</source>
            <translation>可以开始恢复</translation>
        </message>
        <message>
            <source>No recovery exists for this</source>
            <translation>此情况没有对应的恢复</translation>
        </message>
        <message>
            <source>Held: in downtime</source>
            <translation>暂缓：处于维护窗口</translation>
        </message>
        <message>
            <source>Held: in maintenance</source>
            <translation>暂缓：处于维护锁定</translation>
        </message>
        <message>
            <source>Held: this node does not lead</source>
            <translation>暂缓：本节点不是领导节点</translation>
        </message>
        <message>
            <source>Held: the backend is away</source>
            <translation>暂缓：后端存储不可用</translation>
        </message>
        <message>
            <source>Held: recoveries are switched off</source>
            <translation>暂缓：恢复已全局关闭</translation>
        </message>
        <message>
            <source>Held: no filter names this cluster</source>
            <translation>暂缓：过滤规则未包含此集群</translation>
        </message>
        <message>
            <source>Held: the evidence is lacking</source>
            <translation>暂缓：证据不足</translation>
        </message>
        <message>
            <source>Waiting for confirmation</source>
            <translation>等待确认</translation>
        </message>
        <message>
            <source>A recovery is running</source>
            <translation>正在恢复</translation>
        </message>
        <message>
            <source>Held: recovered a short while ago</source>
            <translation>暂缓：不久前刚恢复过</translation>
        </message>
        <message>
            <source>Held: no replica can take over</source>
            <translation>暂缓：没有可接替的服务器</translation>
        </message>
        <message>
            <source>Shadow mode: the plan is only recorded</source>
            <translation>影子模式：仅记录计划</translation>
        </message>
        <message>
            <source>Held</source>
            <translation>暂缓</translation>
        </message>
        <message>
            <source>reports it down</source>
            <translation>证实已失效</translation>
        </message>
        <message>
            <source>reports it up</source>
            <translation>证实仍存活</translation>
        </message>
        <message>
            <source>receives nothing</source>
            <translation>未收到任何数据</translation>
        </message>
        <message>
            <source>cannot tell</source>
            <translation>无法作证</translation>
        </message>
        <message>
            <source>not asked yet</source>
            <translation>尚未询问</translation>
        </message>
        <message>
            <source>does not answer</source>
            <translation>没有响应</translation>
        </message>
        <message>
            <source>excused</source>
            <translation>免于询问</translation>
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
            <source>must be promoted</source>
            <translation>必须提升</translation>
        </message>
        <message>
            <source>preferred</source>
            <translation>优先</translation>
        </message>
        <message>
            <source>rather not</source>
            <translation>尽量不提升</translation>
        </message>
        <message>
            <source>never</source>
            <translation>不提升</translation>
        </message>
        <message>
            <source>'%1' is no address. Write host:port, or a URL.</source>
            <translation>“%1”不是有效地址。请输入 主机:端口 或 URL。</translation>
        </message>
        <message>
            <source>The host of '%1' is unknown.</source>
            <translation>找不到“%1”的主机。</translation>
        </message>
        <message>
            <source>Nothing listens at '%1'. Is the service running?</source>
            <translation>“%1”没有服务在监听。服务是否已启动？</translation>
        </message>
        <message>
            <source>'%1' did not answer in time.</source>
            <translation>“%1”未在限定时间内响应。</translation>
        </message>
        <message>
            <source>The service wants a user and a password.</source>
            <translation>服务需要用户名和密码。</translation>
        </message>
        <message>
            <source>This user may not read from the service.</source>
            <translation>该用户无权读取此服务。</translation>
        </message>
        <message>
            <source>Something answers at '%1', but it is no Baton.</source>
            <translation>“%1”有响应，但不是 Baton 服务。</translation>
        </message>
        <message>
            <source>The encrypted connection failed: the certificate does not hold.</source>
            <translation>加密连接失败：证书无效。</translation>
        </message>
        <message>
            <source>The service has no place for another reader.</source>
            <translation>服务的连接数已满。</translation>
        </message>
        <message>
            <source>The service was stopped.</source>
            <translation>服务已停止。</translation>
        </message>
        <message>
            <source>The connection broke.</source>
            <translation>连接已断开。</translation>
        </message>
        <message>
            <source>The service sends a feed that this console does not know. Use a console of the service's version.</source>
            <translation>服务发送的数据流与此控制台不兼容。请使用与服务版本一致的控制台。</translation>
        </message>
        <message>
            <source>The service asks %1 for its master and its replicas.</source>
            <translation>服务正在向 %1 询问其主库和从库。</translation>
        </message>
        <message>
            <source>%1 answered. What it replicates with follows by itself.</source>
            <translation>%1 已应答。与之复制的服务器会自动找到。</translation>
        </message>
        <message>
            <source>'%1' is no server. Write host or host:port.</source>
            <translation>“%1”不是服务器。请写 主机 或 主机:端口。</translation>
        </message>
        <message>
            <source>The service takes no changes here: it is read-only, or this user may only read.</source>
            <translation>服务不接受更改：它是只读的，或此用户只能读取。</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>无法向服务发出请求。</translation>
        </message>
        <message>
            <source>The service could not read %1.</source>
            <translation>服务无法读取 %1。</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: there is no service that could ask a server.</source>
            <translation>演示环境使用录制的数据：没有可以询问服务器的服务。</translation>
        </message>
        <message>
            <source>Successor not known</source>
            <translation>尚不清楚谁会接替</translation>
        </message>
        <message>
            <source>No replica would take over</source>
            <translation>没有服务器可以接替</translation>
        </message>
        <message>
            <source>The next failover is held up</source>
            <translation>下一次故障切换被暂缓</translation>
        </message>
        <message>
            <source>Recoveries are switched off</source>
            <translation>自动恢复已关闭</translation>
        </message>
        <message>
            <source>No master takes writes</source>
            <translation>没有可写入的主库</translation>
        </message>
        <message>
            <source>No news from Baton</source>
            <translation>没有 Baton 的消息</translation>
        </message>
        <message>
            <source>Baton itself is not well</source>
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
            <translation>恢复记录</translation>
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
            <source>Your user may only read, or the service is read-only.</source>
            <translation>你的用户只能读取，或者服务是只读的。</translation>
        </message>
        <message>
            <source>Planned switch</source>
            <translation>计划内切换</translation>
        </message>
        <message>
            <source>last seen %1</source>
            <translation>最近响应：%1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>处于维护窗口</translation>
        </message>
        <message>
            <source>maintenance</source>
            <translation>维护锁定</translation>
        </message>
        <message>
            <source>takes writes</source>
            <translation>接受写入</translation>
        </message>
        <message>
            <source>delayed by %1</source>
            <translation>延迟复制 %1</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>The desktop's keyring is locked or missing, so the password has to be typed: %1</source>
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
            <source>Not all servers are healthy</source>
            <translation>部分服务器状态异常</translation>
        </message>
        <message>
            <source>Switchover in progress</source>
            <translation>正在切换主库</translation>
        </message>
        <message>
            <source>partly done</source>
            <translation>部分完成</translation>
        </message>
    </context>
    <context>
        <name>Workbench</name>
        <message>
            <source>What you see is as it was at %1.</source>
            <translation>当前显示的是 %1 时的状态。</translation>
        </message>
        <message>
            <source>Next attempt in %1.</source>
            <translation>%1后重试。</translation>
        </message>
        <message>
            <source>Try now</source>
            <translation>立即重试</translation>
        </message>
        <message>
            <source>Automatic recoveries are switched off for all clusters.</source>
            <translation>所有集群的自动恢复均已关闭。</translation>
        </message>
        <message>
            <source>This node of the service is not healthy.</source>
            <translation>此服务节点状态异常。</translation>
        </message>
        <message>
            <source>This node of the service is not healthy: %1</source>
            <translation>此服务节点状态异常：%1</translation>
        </message>
        <message>
            <source>Switch on…</source>
            <translation>开启…</translation>
        </message>
        <message>
            <source>Sign in…</source>
            <translation>登录…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Raft nodes that are down or not healthy: %1</source>
            <translation>已停止或状态异常的 raft 节点：%1</translation>
        </message>
    </context>
</TS>
