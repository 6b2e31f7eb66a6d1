<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_TW" sourcelanguage="en">
    <context>
        <name>AbortDialog</name>
        <message>
            <source>Abort: %1</source>
            <translation>中止：%1</translation>
        </message>
        <message>
            <source>An aborted job cannot be resumed. A task that is running is finished first, and nothing is rolled back.</source>
            <translation>中止的工作無法繼續。正在執行的步驟會先完成，不會回復任何操作。</translation>
        </message>
        <message>
            <source>Abort the job</source>
            <translation>中止工作</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeDialog</name>
        <message>
            <source>Mark the recovery of %1 as handled</source>
            <translation>將 %1 的切換標記為已處理</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>標記為已處理</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>叢集現況</translation>
        </message>
        <message>
            <source>Mark the recoveries of %1 as handled</source>
            <translation>將 %1 的所有切換標記為已處理</translation>
        </message>
        <message>
            <source>An unhandled recovery can block the next failover for RecoveryPeriodBlockSeconds. If no other blocker is left, a master that is down now is replaced as soon as you do this.</source>
            <translation>未處理的切換可能在 RecoveryPeriodBlockSeconds 內阻止下一次容錯移轉。如果沒有其他阻礙，標記後會立即替換目前已停機的主節點。</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeLink</name>
        <message>
            <source>Mark as handled…</source>
            <translation>標記為已處理…</translation>
        </message>
    </context>
    <context>
        <name>Acts</name>
        <message>
            <source>The server is unreachable.</source>
            <translation>伺服器無法連線。</translation>
        </message>
        <message>
            <source>This server is not a replica.</source>
            <translation>此伺服器不是副本。</translation>
        </message>
        <message>
            <source>Replication is already running.</source>
            <translation>複寫已在執行。</translation>
        </message>
        <message>
            <source>Replication is already stopped.</source>
            <translation>複寫已經停止。</translation>
        </message>
        <message>
            <source>No transaction has failed.</source>
            <translation>沒有失敗的交易。</translation>
        </message>
        <message>
            <source>GTID is already in use.</source>
            <translation>已在使用 GTID。</translation>
        </message>
        <message>
            <source>Binlog positions are already in use.</source>
            <translation>已在使用 binlog 位置複寫。</translation>
        </message>
        <message>
            <source>Already set.</source>
            <translation>已經是這個狀態。</translation>
        </message>
        <message>
            <source>Binary logging is off.</source>
            <translation>未開啟 binlog。</translation>
        </message>
        <message>
            <source>No errant transactions.</source>
            <translation>沒有異常交易。</translation>
        </message>
    </context>
    <context>
        <name>AdviceButton</name>
        <message>
            <source>Abort the job</source>
            <translation>中止工作</translation>
        </message>
        <message>
            <source>Reattach</source>
            <translation>重新連接複寫來源</translation>
        </message>
        <message>
            <source>Start replication</source>
            <translation>啟動複寫</translation>
        </message>
        <message>
            <source>Resume the job</source>
            <translation>繼續工作</translation>
        </message>
        <message>
            <source>Resume failover</source>
            <translation>恢復容錯移轉</translation>
        </message>
        <message>
            <source>Release the brake</source>
            <translation>解除熔斷</translation>
        </message>
        <message>
            <source>Fail over and accept the loss</source>
            <translation>容錯移轉並接受資料遺失</translation>
        </message>
        <message>
            <source>Fail over</source>
            <translation>容錯移轉</translation>
        </message>
        <message>
            <source>End maintenance</source>
            <translation>結束維護鎖定</translation>
        </message>
        <message>
            <source>End downtime</source>
            <translation>結束維護時段</translation>
        </message>
        <message>
            <source>Enable failover</source>
            <translation>啟用容錯移轉</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>標記為已處理</translation>
        </message>
        <message>
            <source>Unblock the failover</source>
            <translation>解除對容錯移轉的阻止</translation>
        </message>
    </context>
    <context>
        <name>AliasField</name>
        <message>
            <source>Change the alias</source>
            <translation>變更別名</translation>
        </message>
        <message>
            <source>Failover filters and applications may depend on the alias. Press Enter to save.</source>
            <translation>容錯移轉的篩選規則和應用程式可能依賴此別名。按 Enter 儲存。</translation>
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
            <translation>伺服器、使用者或命令</translation>
        </message>
        <message>
            <source>Export the list as CSV</source>
            <translation>將清單匯出為 CSV</translation>
        </message>
        <message>
            <source>No audit entries yet.</source>
            <translation>尚無稽核紀錄。</translation>
        </message>
        <message>
            <source>No matches.</source>
            <translation>沒有符合的結果。</translation>
        </message>
        <message>
            <source>Older entries are not shown.</source>
            <translation>更早的項目未列出。</translation>
        </message>
        <message>
            <source>Downtimes, tags and promotion rules are listed only if AuditToBackendDB is set.</source>
            <translation>啟用 AuditToBackendDB 後，才會列出維護時段、標籤和提升規則。</translation>
        </message>
        <message>
            <source>running</source>
            <translation>執行中</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失敗</translation>
        </message>
        <message>
            <source>rolled back</source>
            <translation>已回復</translation>
        </message>
        <message>
            <source>dry run</source>
            <translation>試執行</translation>
        </message>
        <message>
            <source>Time</source>
            <translation>時間</translation>
        </message>
        <message>
            <source>User</source>
            <translation>使用者</translation>
        </message>
        <message>
            <source>From</source>
            <translation>來源</translation>
        </message>
        <message>
            <source>Command</source>
            <translation>命令</translation>
        </message>
        <message>
            <source>Server</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>叢集</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>結果</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>詳細資料</translation>
        </message>
    </context>
    <context>
        <name>BandLabel</name>
        <message>
            <source>no data centre</source>
            <translation>無資料中心</translation>
        </message>
        <message>
            <source>Data centre %1</source>
            <translation>資料中心 %1</translation>
        </message>
        <message>
            <source>Drain this data centre…</source>
            <translation>排空此資料中心…</translation>
        </message>
        <message>
            <source>Undrain this data centre…</source>
            <translation>取消排空此資料中心…</translation>
        </message>
    </context>
    <context>
        <name>BannerRow</name>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>還有 %n 則</numerusform>
            </translation>
        </message>
        <message>
            <source>Show all notices in full</source>
            <translation>展開全部通知</translation>
        </message>
    </context>
    <context>
        <name>Banners</name>
        <message>
            <source>Showing the state as of %1.</source>
            <translation>目前顯示的是 %1 時的狀態。</translation>
        </message>
        <message>
            <source>Retrying in %1.</source>
            <translation>%1後重試。</translation>
        </message>
        <message>
            <source>Sign in…</source>
            <translation>登入…</translation>
        </message>
        <message>
            <source>Retry now</source>
            <translation>立即重試</translation>
        </message>
        <message>
            <source>This Baton node is unhealthy.</source>
            <translation>此服務節點狀態異常。</translation>
        </message>
        <message>
            <source>This Baton node is unhealthy: %1</source>
            <translation>此服務節點狀態異常：%1</translation>
        </message>
        <message>
            <source>The failover brake is engaged: a cluster does not fail over until you release it.</source>
            <translation>容錯移轉已熔斷：叢集在解除之前不會移轉。</translation>
        </message>
        <message>
            <source>Release…</source>
            <translation>解除…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>Automatic failover is disabled for all clusters.</source>
            <translation>所有叢集的自動容錯移轉均已關閉。</translation>
        </message>
        <message>
            <source>Enable…</source>
            <translation>開啟…</translation>
        </message>
        <message>
            <source>Paused jobs: %1</source>
            <translation>已暫停的工作：%1</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>檢視</translation>
        </message>
        <message>
            <source>Raft nodes that are down or unhealthy: %1</source>
            <translation>已停止或狀態異常的 raft 節點：%1</translation>
        </message>
        <message numerus="yes">
            <source>%n cluster(s)</source>
            <translation>
                <numerusform>%n 個叢集</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器</numerusform>
            </translation>
        </message>
        <message>
            <source>This service is too old to assess its clusters, so the console shows only facts and analysis results. Upgrade the service.</source>
            <translation>此服務版本過舊，不會評估叢集，因此主控台只顯示事實和診斷結果。請升級服務。</translation>
        </message>
    </context>
    <context>
        <name>BrakeDialog</name>
        <message>
            <source>Release the failover brake</source>
            <translation>解除容錯移轉熔斷</translation>
        </message>
        <message>
            <source>Many masters failed within a short time, so the network may be the cause. Check it first.</source>
            <translation>短時間內有多個主節點故障，原因可能在網路。請先檢查網路。</translation>
        </message>
        <message>
            <source>Release %1</source>
            <translation>為 %1 解除</translation>
        </message>
        <message>
            <source>Release all clusters</source>
            <translation>為所有叢集解除</translation>
        </message>
        <message>
            <source>These clusters have a failed master. A released cluster fails over only if it has no other blocker.</source>
            <translation>以下叢集的主節點已故障。解除熔斷後，叢集只有在沒有其他阻止原因時才會容錯移轉。</translation>
        </message>
        <message>
            <source>The brake holds no cluster with a failed master now.</source>
            <translation>目前被熔斷的叢集中沒有主節點故障。</translation>
        </message>
    </context>
    <context>
        <name>CandidatesPart</name>
        <message>
            <source>Candidates</source>
            <translation>候選主節點</translation>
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
            <translation>所有伺服器：%1</translation>
        </message>
        <message>
            <source>Most servers: %1</source>
            <translation>多數伺服器：%1</translation>
        </message>
        <message>
            <source>becomes the master</source>
            <translation>將成為主節點</translation>
        </message>
        <message>
            <source>gets a new source</source>
            <translation>將更換複寫來源</translation>
        </message>
        <message>
            <source>leaves the cluster</source>
            <translation>將脫離叢集</translation>
        </message>
        <message>
            <source>last seen %1</source>
            <translation>最近回應：%1</translation>
        </message>
        <message>
            <source>drained</source>
            <translation>已排空</translation>
        </message>
        <message>
            <source>safe to switch off</source>
            <translation>可以安全關閉</translation>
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
            <translation>可寫</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>commits alone</source>
            <translation>單獨提交</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>異常交易</translation>
        </message>
        <message>
            <source>needs a rebuild</source>
            <translation>需要重建</translation>
        </message>
        <message>
            <source>takes over next</source>
            <translation>下一個主節點</translation>
        </message>
        <message>
            <source>acknowledges</source>
            <translation>傳送確認</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>downtime, %1 left</source>
            <translation>維護時段，剩餘 %1</translation>
        </message>
        <message>
            <source>has not rejoined</source>
            <translation>尚未重新加入</translation>
        </message>
        <message>
            <source>maintenance</source>
            <translation>維護鎖定</translation>
        </message>
        <message>
            <source>delayed by %1</source>
            <translation>延後複寫 %1</translation>
        </message>
        <message>
            <source>reader</source>
            <translation>讀取節點</translation>
        </message>
        <message>
            <source>no binlog</source>
            <translation>無 binlog</translation>
        </message>
        <message>
            <source>no GTID</source>
            <translation>無 GTID</translation>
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
            <translation>拓撲已變更，此預覽已撤回。未執行任何操作。</translation>
        </message>
        <message>
            <source>Afterwards: %1</source>
            <translation>變更之後：%1</translation>
        </message>
        <message>
            <source>Blocked: %1</source>
            <translation>已阻止：%1</translation>
        </message>
        <message>
            <source>host %1</source>
            <translation>主機 %1</translation>
        </message>
        <message>
            <source>data centre %1</source>
            <translation>資料中心 %1</translation>
        </message>
        <message>
            <source>Safe to switch off</source>
            <translation>可以安全關閉</translation>
        </message>
        <message>
            <source>Draining: not safe to switch off yet</source>
            <translation>正在排空：尚不能安全關閉</translation>
        </message>
        <message>
            <source>Blocked: not safe to switch off</source>
            <translation>已阻止：不能安全關閉</translation>
        </message>
        <message>
            <source>Blocked: not back in service</source>
            <translation>已阻止：尚未恢復服務</translation>
        </message>
        <message>
            <source>Returning to service</source>
            <translation>正在恢復服務</translation>
        </message>
        <message>
            <source>Undrained, but not back in service</source>
            <translation>已取消排空，但尚未恢復服務</translation>
        </message>
        <message>
            <source>Back in service</source>
            <translation>已恢復服務</translation>
        </message>
    </context>
    <context>
        <name>CheckupPart</name>
        <message>
            <source>Critical</source>
            <translation>嚴重</translation>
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
                <numerusform>%1 和另外 %n 部</numerusform>
            </translation>
        </message>
        <message>
            <source>Check-up</source>
            <translation>設定檢查</translation>
        </message>
        <message>
            <source>Copy the remedy</source>
            <translation>複製修正方法</translation>
        </message>
    </context>
    <context>
        <name>ClusterCard</name>
        <message>
            <source>Master</source>
            <translation>主節點</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延遲</translation>
        </message>
        <message>
            <source>recovering</source>
            <translation>正在切換</translation>
        </message>
        <message numerus="yes">
            <source>%n unreachable</source>
            <translation>
                <numerusform>%n 部無法連線</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n not replicating</source>
            <translation>
                <numerusform>%n 部複寫中斷</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n lagging</source>
            <translation>
                <numerusform>%n 部延遲</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n in downtime</source>
            <translation>
                <numerusform>%n 部在維護時段中</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterFigures</name>
        <message>
            <source>Writes</source>
            <translation>寫入</translation>
        </message>
        <message>
            <source>Protection</source>
            <translation>保護</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延遲</translation>
        </message>
        <message>
            <source>Next master</source>
            <translation>下一個主節點</translation>
        </message>
    </context>
    <context>
        <name>ClusterHeadline</name>
        <message>
            <source>The present state is unknown.</source>
            <translation>目前狀態未知。</translation>
        </message>
        <message>
            <source>The cluster is healthy.</source>
            <translation>叢集狀態正常。</translation>
        </message>
        <message>
            <source>A switchover is running. Writes pause until the new master is ready; do not make a server writable.</source>
            <translation>正在進行計畫性切換。新主節點就緒前寫入會暫停；請勿將任何伺服器設為可寫。</translation>
        </message>
        <message>
            <source>The service has not assessed this cluster.</source>
            <translation>服務尚未評估此叢集。</translation>
        </message>
        <message>
            <source>Show %1</source>
            <translation>檢視 %1</translation>
        </message>
    </context>
    <context>
        <name>ClusterInspector</name>
        <message>
            <source>Switchover…</source>
            <translation>計畫性切換…</translation>
        </message>
        <message>
            <source>%1, at worst %2</source>
            <translation>%1，最長 %2</translation>
        </message>
        <message>
            <source>Show topology</source>
            <translation>檢視拓撲</translation>
        </message>
        <message>
            <source>Status</source>
            <translation>狀態</translation>
        </message>
        <message>
            <source>Domain</source>
            <translation>網域</translation>
        </message>
        <message>
            <source>Master</source>
            <translation>主節點</translation>
        </message>
        <message>
            <source>Max lag</source>
            <translation>最大延遲</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>問題</translation>
        </message>
        <message>
            <source>Rolling restart…</source>
            <translation>滾動重新啟動…</translation>
        </message>
        <message>
            <source>Schedule switchover…</source>
            <translation>排程計畫性切換…</translation>
        </message>
        <message>
            <source>Pause failover…</source>
            <translation>暫停容錯移轉…</translation>
        </message>
        <message>
            <source>Resume failover…</source>
            <translation>恢復容錯移轉…</translation>
        </message>
        <message>
            <source>Failover time</source>
            <translation>容錯移轉耗時</translation>
        </message>
        <message>
            <source>Lag over time</source>
            <translation>延遲趨勢</translation>
        </message>
        <message>
            <source>Response time</source>
            <translation>回應時間</translation>
        </message>
        <message>
            <source>What to do</source>
            <translation>如何處理</translation>
        </message>
        <message>
            <source>Other problems</source>
            <translation>其他問題</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>詳細資訊</translation>
        </message>
    </context>
    <context>
        <name>ClusterSwitch</name>
        <message>
            <source>Open another cluster</source>
            <translation>開啟其他叢集</translation>
        </message>
    </context>
    <context>
        <name>ClusterTile</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClustersPage</name>
        <message>
            <source>Clusters</source>
            <translation>叢集</translation>
        </message>
        <message numerus="yes">
            <source>%n total</source>
            <translation>
                <numerusform>共 %n 個</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 of %2</source>
            <translation>%1 / %2</translation>
        </message>
        <message>
            <source>Add cluster</source>
            <translation>新增叢集</translation>
        </message>
        <message>
            <source>Discover a cluster from one of its servers</source>
            <translation>透過其中一部伺服器探索叢集</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>篩選</translation>
        </message>
        <message>
            <source>No cluster matches the filter</source>
            <translation>沒有符合條件的叢集</translation>
        </message>
        <message>
            <source>The filter searches names, aliases, domains and hosts.</source>
            <translation>篩選範圍包含名稱、別名、網域與主機。</translation>
        </message>
        <message>
            <source>Add your first cluster</source>
            <translation>新增第一個叢集</translation>
        </message>
        <message>
            <source>Enter one server. Baton discovers its master and replicas.</source>
            <translation>輸入一部伺服器，Baton 會自動探索其主節點和副本。</translation>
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
            <translation>維護時段…</translation>
        </message>
        <message>
            <source>Promotion rule…</source>
            <translation>提升規則…</translation>
        </message>
        <message>
            <source>Tags…</source>
            <translation>標籤…</translation>
        </message>
        <message>
            <source>Maintenance…</source>
            <translation>維護鎖定…</translation>
        </message>
        <message>
            <source>Move…</source>
            <translation>移動…</translation>
        </message>
        <message>
            <source>Move its replicas…</source>
            <translation>移動其副本…</translation>
        </message>
        <message>
            <source>Promote (switchover)…</source>
            <translation>提升為主節點（計畫性切換）…</translation>
        </message>
        <message>
            <source>Replication commands…</source>
            <translation>複寫操作…</translation>
        </message>
        <message>
            <source>Sessions…</source>
            <translation>工作階段…</translation>
        </message>
        <message>
            <source>Audit log</source>
            <translation>稽核紀錄</translation>
        </message>
        <message>
            <source>Undo last change…</source>
            <translation>撤銷上一次變更…</translation>
        </message>
        <message>
            <source>Forget…</source>
            <translation>移除…</translation>
        </message>
        <message>
            <source>Copy name</source>
            <translation>複製名稱</translation>
        </message>
        <message>
            <source>Topology history</source>
            <translation>拓撲歷史</translation>
        </message>
        <message>
            <source>Enable or disable automatic failover…</source>
            <translation>開啟或關閉自動容錯移轉…</translation>
        </message>
        <message>
            <source>Dark or light theme</source>
            <translation>深色或淺色主題</translation>
        </message>
        <message>
            <source>New window</source>
            <translation>新視窗</translation>
        </message>
        <message>
            <source>Go to the replica with the highest lag</source>
            <translation>前往延遲最大的副本</translation>
        </message>
        <message>
            <source>%1: %2…</source>
            <translation>%1：%2…</translation>
        </message>
        <message>
            <source>Open a cluster first.</source>
            <translation>請先開啟一個叢集。</translation>
        </message>
        <message>
            <source>No replica reports its lag.</source>
            <translation>沒有副本回報延遲。</translation>
        </message>
        <message>
            <source>Select a server in the topology first.</source>
            <translation>請先在拓撲中選取一部伺服器。</translation>
        </message>
        <message>
            <source>Select only one server.</source>
            <translation>請只選取一部伺服器。</translation>
        </message>
        <message>
            <source>Does not apply to the selected server.</source>
            <translation>不適用於所選的伺服器。</translation>
        </message>
        <message>
            <source>Select a replica.</source>
            <translation>請選取一個副本。</translation>
        </message>
        <message>
            <source>Rolling restart…</source>
            <translation>滾動重新啟動…</translation>
        </message>
        <message>
            <source>Schedule switchover…</source>
            <translation>排程計畫性切換…</translation>
        </message>
        <message>
            <source>Pause failover…</source>
            <translation>暫停容錯移轉…</translation>
        </message>
        <message>
            <source>Resume failover…</source>
            <translation>恢復容錯移轉…</translation>
        </message>
        <message>
            <source>Release the failover brake…</source>
            <translation>解除容錯移轉熔斷…</translation>
        </message>
        <message>
            <source>The failover brake is not engaged.</source>
            <translation>容錯移轉未熔斷。</translation>
        </message>
        <message>
            <source>Undrain…</source>
            <translation>取消排空…</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>示範環境不支援此操作。</translation>
        </message>
        <message>
            <source>The server is not drained.</source>
            <translation>此伺服器未被排空。</translation>
        </message>
    </context>
    <context>
        <name>ConnectPage</name>
        <message>
            <source>Address, e.g. baton.example.com:3000</source>
            <translation>位址，例如 baton.example.com:3000</translation>
        </message>
        <message>
            <source>User (optional)</source>
            <translation>使用者（選填）</translation>
        </message>
        <message>
            <source>Password</source>
            <translation>密碼</translation>
        </message>
        <message>
            <source>Connecting to %1…</source>
            <translation>正在連線到 %1…</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>連線</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Try the demo</source>
            <translation>試用示範環境</translation>
        </message>
        <message>
            <source>The demo is simulated and connects to no server.</source>
            <translation>示範環境使用模擬資料，不連線任何伺服器。</translation>
        </message>
        <message>
            <source>Connect to a Baton service. If it has several nodes, list them all, separated by commas.</source>
            <translation>連線到 Baton 服務。如有多個節點，請全部填寫，以半形逗號分隔。</translation>
        </message>
        <message>
            <source>Remove from the list</source>
            <translation>從清單中移除</translation>
        </message>
        <message>
            <source>Sign in</source>
            <translation>登入</translation>
        </message>
        <message>
            <source>In the keyring</source>
            <translation>已存入鑰匙圈</translation>
        </message>
        <message>
            <source>Save the password in the keyring</source>
            <translation>將密碼儲存在桌面鑰匙圈中</translation>
        </message>
    </context>
    <context>
        <name>CurvesPart</name>
        <message>
            <source>The %1 of %2 servers with the highest lag.</source>
            <translation>%2 部伺服器中延遲最高的 %1 部。</translation>
        </message>
    </context>
    <context>
        <name>DemoGuide</name>
        <message>
            <source>The failure is confirmed. The most up-to-date replica applies its relay log and is promoted. The others then replicate from it.</source>
            <translation>故障已確認。資料最新的副本套用完 relay log 後提升為主節點，其他副本改為從它複寫。</translation>
        </message>
        <message>
            <source>The master is unreachable. Before a failover, Baton checks whether the replicas can still reach it.</source>
            <translation>主節點無法連線。容錯移轉之前，Baton 會先檢查各副本是否還能連上主節點。</translation>
        </message>
        <message>
            <source>%1 is the new master. If the old master returns, Baton makes it read-only. The Recoveries page lists each step.</source>
            <translation>%1 是新主節點。舊主節點重新上線後，Baton 會將其設為唯讀。各步驟見「切換紀錄」頁。</translation>
        </message>
        <message>
            <source>These servers are simulated. Drag a replica onto another server, or kill a master and watch the failover.</source>
            <translation>這些伺服器是模擬的。把副本拖到另一部伺服器上，或讓主節點當機，觀察容錯移轉。</translation>
        </message>
        <message>
            <source>Kill the master of shop-main</source>
            <translation>讓 shop-main 的主節點當機</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>檢視</translation>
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
            <translation>精簡</translation>
        </message>
        <message>
            <source>Dots</source>
            <translation>圓點</translation>
        </message>
        <message>
            <source>Zoom out (−)</source>
            <translation>縮小 (−)</translation>
        </message>
        <message>
            <source>Zoom in (+)</source>
            <translation>放大 (+)</translation>
        </message>
        <message>
            <source>Fit to the window (F)</source>
            <translation>符合視窗大小 (F)</translation>
        </message>
    </context>
    <context>
        <name>DiscoverForm</name>
        <message>
            <source>Server, e.g. db1.example.com:3306</source>
            <translation>伺服器，例如 db1.example.com:3306</translation>
        </message>
        <message>
            <source>Discovering…</source>
            <translation>正在探索…</translation>
        </message>
        <message>
            <source>Discover</source>
            <translation>探索</translation>
        </message>
    </context>
    <context>
        <name>DowntimeDialog</name>
        <message>
            <source>Downtime for %1</source>
            <translation>%1 的維護時段</translation>
        </message>
        <message numerus="yes">
            <source>Downtime for %n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器的維護時段</numerusform>
            </translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>負責人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>kernel upgrade</source>
            <translation>核心升級</translation>
        </message>
        <message>
            <source>backup</source>
            <translation>備份</translation>
        </message>
        <message>
            <source>disk replacement</source>
            <translation>更換磁碟</translation>
        </message>
        <message>
            <source>End downtime</source>
            <translation>結束維護時段</translation>
        </message>
        <message>
            <source>Begin downtime</source>
            <translation>開始維護時段</translation>
        </message>
        <message>
            <source>planned work</source>
            <translation>計畫性作業</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>叢集現況</translation>
        </message>
        <message>
            <source>End the downtime of %1?</source>
            <translation>結束 %1 的維護時段？</translation>
        </message>
        <message>
            <source>Baton reports its problems again. If no other blocker is left, a master that is down now is replaced at once.</source>
            <translation>Baton 會重新回報它的問題。如果沒有其他阻止原因，目前已停機的主節點會立即被取代。</translation>
        </message>
    </context>
    <context>
        <name>DrainDetails</name>
        <message>
            <source>Servers: %1</source>
            <translation>伺服器：%1</translation>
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
            <translation>無需移動。</translation>
        </message>
        <message>
            <source>Planning…</source>
            <translation>服務正在擬定計畫…</translation>
        </message>
        <message>
            <source>Running</source>
            <translation>正在執行</translation>
        </message>
        <message>
            <source>Refused. Nothing was changed.</source>
            <translation>已拒絕，未做任何變更。</translation>
        </message>
        <message>
            <source>The service does not report this drain now. Do not switch anything off.</source>
            <translation>服務目前未回報此次排空。請勿關閉任何伺服器。</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重試</translation>
        </message>
        <message>
            <source>Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.</source>
            <translation>Baton 會移走它的用戶端和副本，然後說明能否安全關閉。它會繼續複寫。</translation>
        </message>
        <message>
            <source>Baton puts it back into service once it has caught up. Masters and replicas that were moved stay where they are.</source>
            <translation>追平後，Baton 會讓它恢復服務。已移動的主節點和副本維持原位。</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Cluster %1</source>
            <translation>叢集 %1</translation>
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
            <translation>錯誤</translation>
        </message>
        <message>
            <source>Copy the error</source>
            <translation>複製錯誤碼與內容</translation>
        </message>
    </context>
    <context>
        <name>FactsPart</name>
        <message>
            <source>Status</source>
            <translation>狀態</translation>
        </message>
        <message>
            <source>Replicates from</source>
            <translation>複寫來源</translation>
        </message>
        <message>
            <source>Replicas</source>
            <translation>副本</translation>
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
            <translation>未啟用</translation>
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
            <translation>半同步（作為主節點）</translation>
        </message>
        <message>
            <source>Semi-sync, as replica</source>
            <translation>半同步（作為副本）</translation>
        </message>
        <message>
            <source>SQL delay</source>
            <translation>延後複寫</translation>
        </message>
        <message>
            <source>Executed position</source>
            <translation>已執行位置</translation>
        </message>
        <message>
            <source>Binlog position</source>
            <translation>binlog 位置</translation>
        </message>
        <message>
            <source>GTID executed</source>
            <translation>已執行 GTID</translation>
        </message>
        <message>
            <source>Promotion rule</source>
            <translation>提升規則</translation>
        </message>
        <message>
            <source>Replication filters</source>
            <translation>複寫篩選規則</translation>
        </message>
        <message>
            <source>configured</source>
            <translation>已設定</translation>
        </message>
        <message>
            <source>Data centre</source>
            <translation>資料中心</translation>
        </message>
        <message>
            <source>Uptime</source>
            <translation>運作時間</translation>
        </message>
        <message>
            <source>Last seen</source>
            <translation>最近回應</translation>
        </message>
        <message>
            <source>Probe time</source>
            <translation>探測耗時</translation>
        </message>
        <message>
            <source>Server ID</source>
            <translation>伺服器 ID</translation>
        </message>
        <message>
            <source>Writes</source>
            <translation>寫入</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>allowed</source>
            <translation>允許</translation>
        </message>
        <message>
            <source>Group</source>
            <translation>複寫群組</translation>
        </message>
        <message>
            <source>IO thread</source>
            <translation>IO 執行緒</translation>
        </message>
        <message>
            <source>SQL thread</source>
            <translation>SQL 執行緒</translation>
        </message>
        <message>
            <source>Read position</source>
            <translation>已接收位置</translation>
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
            <translation>為何未切換？</translation>
        </message>
        <message>
            <source>Analysis</source>
            <translation>診斷</translation>
        </message>
        <message>
            <source>Contact lost</source>
            <translation>失聯時間</translation>
        </message>
        <message>
            <source>Failure confirmed</source>
            <translation>故障確認時間</translation>
        </message>
        <message>
            <source>Evidence</source>
            <translation>證據</translation>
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
            <translation>延遲 %1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>lost in a failover: rejoin, rebuild or forget it</source>
            <translation>容錯移轉後脫離叢集：請重新加入、重建或移除</translation>
        </message>
    </context>
    <context>
        <name>Findings</name>
        <message>
            <source>No server in the cluster is writable.</source>
            <translation>叢集中沒有可寫入的伺服器。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: STATEMENT and MIXED.</source>
            <translation>各副本的 binlog_format 不一致：STATEMENT 和 MIXED。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: STATEMENT and ROW.</source>
            <translation>各副本的 binlog_format 不一致：STATEMENT 和 ROW。</translation>
        </message>
        <message>
            <source>The replicas differ in binlog_format: MIXED and ROW.</source>
            <translation>各副本的 binlog_format 不一致：MIXED 和 ROW。</translation>
        </message>
        <message>
            <source>The replicas with binary logs have different major versions.</source>
            <translation>寫入 binlog 的副本主要版本不一致。</translation>
        </message>
        <message>
            <source>No replica has binary logging on.</source>
            <translation>沒有副本開啟 binlog。</translation>
        </message>
        <message>
            <source>The replicas have different GTID modes.</source>
            <translation>各副本的 GTID 模式不一致。</translation>
        </message>
        <message>
            <source>A replica has errant transactions.</source>
            <translation>有副本存在異常交易。</translation>
        </message>
        <message>
            <source>Failover is not possible: neither GTID nor binlogs are available.</source>
            <translation>無法容錯移轉：既無 GTID，也無 binlog。</translation>
        </message>
        <message>
            <source>The master has fewer semi-sync replicas than it waits for.</source>
            <translation>主節點的半同步副本數量少於所需確認數。</translation>
        </message>
        <message>
            <source>A replica is missing transactions and will not receive them.</source>
            <translation>有副本缺少交易，且無法透過複寫補齊。</translation>
        </message>
        <message>
            <source>This master's cluster alias is already used by another cluster.</source>
            <translation>此主節點的叢集別名已被另一個叢集使用。</translation>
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
            <translation>總覽</translation>
        </message>
        <message>
            <source>Status</source>
            <translation>狀態</translation>
        </message>
        <message>
            <source>Clusters</source>
            <translation>叢集</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Service</source>
            <translation>服務</translation>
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
            <translation>問題</translation>
        </message>
        <message>
            <source>No problems.</source>
            <translation>沒有問題。</translation>
        </message>
        <message>
            <source>Select a cluster or a server to see its details.</source>
            <translation>選擇一個叢集或一部伺服器，即可在此檢視詳細資料。</translation>
        </message>
    </context>
    <context>
        <name>ForeignBanner</name>
        <message>
            <source>Show</source>
            <translation>檢視</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>一位操作員</translation>
        </message>
        <message>
            <source>Being changed by %1: %2</source>
            <translation>%1 正在變更：%2</translation>
        </message>
        <message>
            <source>Changed %1 by %2: %3</source>
            <translation>%2 於 %1變更：%3</translation>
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
                <numerusform>移除 %n 部伺服器？</numerusform>
            </translation>
        </message>
        <message>
            <source>Baton stops monitoring the server and does not change it. It is discovered again if it is still the master or a replica of a monitored server.</source>
            <translation>Baton 停止監控，不會更動伺服器本身。如果其他伺服器仍將它列為主節點或副本，Baton 會再次發現它。</translation>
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
            <translation>%1 小時</translation>
        </message>
        <message>
            <source>%1 h %2 min</source>
            <translation>%1 小時 %2 分</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)</source>
            <translation>
                <numerusform>%n 天</numerusform>
            </translation>
        </message>
        <message>
            <source>just now</source>
            <translation>剛剛</translation>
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
            <translation>離開示範環境</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>中斷連線</translation>
        </message>
        <message>
            <source>Read only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>Enable failovers…</source>
            <translation>啟用容錯移轉…</translation>
        </message>
        <message>
            <source>Disable failovers…</source>
            <translation>停用容錯移轉…</translation>
        </message>
        <message>
            <source>Applies to all clusters</source>
            <translation>套用於所有叢集</translation>
        </message>
    </context>
    <context>
        <name>HiddenChange</name>
        <message>
            <source>Running: %1</source>
            <translation>執行中：%1</translation>
        </message>
        <message>
            <source>Ended: %1</source>
            <translation>已結束：%1</translation>
        </message>
        <message>
            <source>Failed: %1</source>
            <translation>失敗：%1</translation>
        </message>
        <message>
            <source>Needs your attention: %1</source>
            <translation>需要處理：%1</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>顯示</translation>
        </message>
    </context>
    <context>
        <name>Inspector</name>
        <message>
            <source>Inspector</source>
            <translation>詳細資料</translation>
        </message>
    </context>
    <context>
        <name>JobButtons</name>
        <message>
            <source>Resume</source>
            <translation>繼續</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暫停</translation>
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
            <translation>滾動重新啟動 %1</translation>
        </message>
        <message>
            <source>Schedule a switchover of %1</source>
            <translation>排程 %1 的計畫性切換</translation>
        </message>
        <message>
            <source>Start time</source>
            <translation>開始時間</translation>
        </message>
        <message>
            <source>Enter +2h, or a local time such as 2027-01-31 02:00. To choose the new master, select a replica before you open this dialog.</source>
            <translation>輸入 +2h，或本地時間，如 2027-01-31 02:00。如需指定新主節點，請先選取一個副本再開啟此對話方塊。</translation>
        </message>
        <message>
            <source>Switch back to the present master at the end</source>
            <translation>結束時切回目前的主節點</translation>
        </message>
        <message>
            <source>Plan</source>
            <translation>計畫</translation>
        </message>
        <message>
            <source>Starts at %1, and is planned again then.</source>
            <translation>將於 %1 開始，屆時重新產生計畫。</translation>
        </message>
        <message>
            <source>Starts now.</source>
            <translation>立即開始。</translation>
        </message>
        <message>
            <source>While a server restarts, no replica could take over from the master.</source>
            <translation>伺服器重新啟動期間，沒有副本能接替主節點。</translation>
        </message>
        <message>
            <source>Schedule</source>
            <translation>排程</translation>
        </message>
        <message>
            <source>Start now</source>
            <translation>立即開始</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>叢集現況</translation>
        </message>
    </context>
    <context>
        <name>Jobs</name>
        <message>
            <source>Switchover %1</source>
            <translation>計畫性切換 %1</translation>
        </message>
        <message>
            <source>Rolling restart %1</source>
            <translation>滾動重新啟動 %1</translation>
        </message>
        <message>
            <source>scheduled</source>
            <translation>已排程</translation>
        </message>
        <message>
            <source>running</source>
            <translation>進行中</translation>
        </message>
        <message>
            <source>paused</source>
            <translation>已暫停</translation>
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
            <translation>已放棄</translation>
        </message>
        <message>
            <source>Aborts after this task.</source>
            <translation>完成目前步驟後中止。</translation>
        </message>
        <message>
            <source>Pauses after this task.</source>
            <translation>完成目前步驟後暫停。</translation>
        </message>
        <message>
            <source>draining</source>
            <translation>正在排空</translation>
        </message>
        <message>
            <source>restarting</source>
            <translation>正在重新啟動</translation>
        </message>
        <message>
            <source>catching up</source>
            <translation>正在追趕</translation>
        </message>
        <message>
            <source>checking</source>
            <translation>正在檢查</translation>
        </message>
        <message>
            <source>Restart %1</source>
            <translation>重新啟動 %1</translation>
        </message>
        <message>
            <source>Switchover to %1</source>
            <translation>計畫性切換至 %1</translation>
        </message>
    </context>
    <context>
        <name>JobsPage</name>
        <message>
            <source>There are no jobs. Open a cluster to start a rolling restart or to schedule a switchover.</source>
            <translation>沒有工作。開啟一個叢集即可開始滾動重新啟動或排程計畫性切換。</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>叢集</translation>
        </message>
        <message>
            <source>Job</source>
            <translation>工作</translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>負責人</translation>
        </message>
        <message>
            <source>Start time</source>
            <translation>開始時間</translation>
        </message>
        <message>
            <source>End time</source>
            <translation>結束時間</translation>
        </message>
        <message>
            <source>State</source>
            <translation>狀態</translation>
        </message>
        <message>
            <source>Progress</source>
            <translation>進度</translation>
        </message>
    </context>
    <context>
        <name>JobsPart</name>
        <message>
            <source>Maintenance jobs</source>
            <translation>維護工作</translation>
        </message>
    </context>
    <context>
        <name>LagPart</name>
        <message>
            <source>Lag</source>
            <translation>延遲</translation>
        </message>
        <message>
            <source>unknown: replication is not running</source>
            <translation>未在複寫，延遲不明</translation>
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
            <translation>語言</translation>
        </message>
    </context>
    <context>
        <name>Legend</name>
        <message>
            <source>master</source>
            <translation>主節點</translation>
        </message>
        <message>
            <source>lagging</source>
            <translation>延遲</translation>
        </message>
        <message>
            <source>connecting to its master</source>
            <translation>正在連線到主節點</translation>
        </message>
        <message>
            <source>replication stopped, with the error number</source>
            <translation>複寫已停止，附錯誤代碼</translation>
        </message>
        <message>
            <source>unreachable (hatched)</source>
            <translation>無法連線，底紋為斜線</translation>
        </message>
        <message>
            <source>unresponsive: connects, but queries hang</source>
            <translation>無回應：可以連線，但查詢逾時</translation>
        </message>
        <message>
            <source>up, but refuses Baton's login</source>
            <translation>存活，但拒絕 Baton 存取</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>從未回應</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>in maintenance</source>
            <translation>處於維護鎖定</translation>
        </message>
        <message>
            <source>lost in a failover</source>
            <translation>容錯移轉後脫離叢集</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>異常交易</translation>
        </message>
        <message>
            <source>read-only master</source>
            <translation>唯讀的主節點</translation>
        </message>
        <message>
            <source>replicating</source>
            <translation>正在複寫</translation>
        </message>
        <message>
            <source>replicating, semi-sync</source>
            <translation>正在半同步複寫</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>connecting, or the master is unreachable</source>
            <translation>正在連線，或主節點無法連線</translation>
        </message>
        <message>
            <source>Legend</source>
            <translation>圖例</translation>
        </message>
        <message>
            <source>acknowledges commits</source>
            <translation>為提交傳送確認</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可寫</translation>
        </message>
        <message>
            <source>takes over next</source>
            <translation>下一個主節點</translation>
        </message>
        <message>
            <source>draining or drained</source>
            <translation>正在排空或已排空</translation>
        </message>
        <message>
            <source>moved by the plan</source>
            <translation>由計畫移動</translation>
        </message>
    </context>
    <context>
        <name>LossRow</name>
        <message>
            <source>Transactions lost: %1</source>
            <translation>遺失的交易：%1</translation>
        </message>
        <message>
            <source>Transactions lost: at least %1</source>
            <translation>遺失的交易：至少 %1</translation>
        </message>
        <message>
            <source>No acknowledged transaction is lost</source>
            <translation>已確認的交易均不遺失</translation>
        </message>
        <message>
            <source>Transactions lost: unknown</source>
            <translation>遺失的交易：未知</translation>
        </message>
    </context>
    <context>
        <name>MaintenanceDialog</name>
        <message>
            <source>Maintenance of %1</source>
            <translation>%1 的維護鎖定</translation>
        </message>
        <message numerus="yes">
            <source>Maintenance of %n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器的維護鎖定</numerusform>
            </translation>
        </message>
        <message>
            <source>Locks the server for ten minutes: nobody else can begin maintenance, and Baton does not fail it over. Baton also locks servers while it runs a plan.</source>
            <translation>鎖定伺服器十分鐘：其他人不能再鎖定，Baton 也不對其執行容錯移轉。Baton 執行計畫期間也會鎖定伺服器。</translation>
        </message>
        <message numerus="yes">
            <source>%n of them in maintenance now</source>
            <translation>
                <numerusform>其中 %n 部正在維護鎖定中</numerusform>
            </translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>負責人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>End maintenance</source>
            <translation>結束維護鎖定</translation>
        </message>
        <message>
            <source>Begin maintenance</source>
            <translation>開始維護鎖定</translation>
        </message>
        <message>
            <source>End the maintenance of %1?</source>
            <translation>結束 %1 的維護鎖定？</translation>
        </message>
        <message>
            <source>Others can change the server again. If no other blocker is left, a master that is down now is replaced at once.</source>
            <translation>其他人可以再次變更此伺服器。如果沒有其他阻止原因，目前已停機的主節點會立即被取代。</translation>
        </message>
    </context>
    <context>
        <name>MoveLayer</name>
        <message>
            <source>Finding possible masters…</source>
            <translation>正在尋找可用的主節點…</translation>
        </message>
        <message>
            <source>Drop it on its new master</source>
            <translation>放到新的主節點上</translation>
        </message>
        <message>
            <source>No server can be its new master</source>
            <translation>沒有伺服器可以當它的新主節點</translation>
        </message>
        <message>
            <source>Replicas of %1</source>
            <translation>%1 的副本</translation>
        </message>
        <message>
            <source>cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>choose</source>
            <translation>選擇</translation>
        </message>
        <message>
            <source>drop</source>
            <translation>放下</translation>
        </message>
        <message>
            <source>its replicas instead</source>
            <translation>改為移動其副本</translation>
        </message>
        <message>
            <source>only the server</source>
            <translation>僅移動該伺服器</translation>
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
            <translation>啟動於</translation>
        </message>
        <message>
            <source>Backend</source>
            <translation>後端</translation>
        </message>
        <message>
            <source>Clock</source>
            <translation>時鐘</translation>
        </message>
        <message>
            <source>Configured settings</source>
            <translation>目前設定</translation>
        </message>
        <message>
            <source>Settings</source>
            <translation>設定</translation>
        </message>
        <message>
            <source>Search all settings</source>
            <translation>搜尋所有設定</translation>
        </message>
        <message>
            <source>No matches.</source>
            <translation>沒有符合的結果。</translation>
        </message>
        <message>
            <source>default</source>
            <translation>預設值</translation>
        </message>
        <message>
            <source>a change needs a restart</source>
            <translation>變更後需重新啟動</translation>
        </message>
        <message>
            <source>No effect: %1</source>
            <translation>此設定不生效：%1</translation>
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
            <translation>自 %1 起為 Leader</translation>
        </message>
        <message>
            <source>in sync with this machine</source>
            <translation>與本機一致</translation>
        </message>
        <message>
            <source>%1 ahead of this machine</source>
            <translation>比本機快 %1</translation>
        </message>
        <message>
            <source>%1 behind this machine</source>
            <translation>比本機慢 %1</translation>
        </message>
        <message>
            <source>unknown: add its address when you connect</source>
            <translation>未知：連線時請一併填寫它的位址</translation>
        </message>
        <message>
            <source>Unreachable. Start it, or remove it with raft-remove-peer.</source>
            <translation>無法連線。請啟動它，或用 raft-remove-peer 移除。</translation>
        </message>
        <message>
            <source>unhealthy</source>
            <translation>狀態異常</translation>
        </message>
    </context>
    <context>
        <name>Notices</name>
        <message>
            <source>Connection to Baton lost</source>
            <translation>與 Baton 的連線已中斷</translation>
        </message>
        <message numerus="yes">
            <source>%n new failure(s)</source>
            <translation>
                <numerusform>%n 個新故障</numerusform>
            </translation>
        </message>
        <message>
            <source>The recovery of %1 has failed.</source>
            <translation>%1 的容錯移轉失敗。</translation>
        </message>
        <message>
            <source>The recovery of %1 has finished.</source>
            <translation>%1 的容錯移轉已結束。</translation>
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
            <translation>恢復 %1 的容錯移轉？</translation>
        </message>
        <message>
            <source>Pause the failover of %1</source>
            <translation>暫停 %1 的容錯移轉</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, but does not replace a dead master of this cluster until the pause ends.</source>
            <translation>Baton 仍會偵測並回報故障，但在暫停結束前不會替換此叢集故障的主節點。</translation>
        </message>
        <message>
            <source>Owner</source>
            <translation>負責人</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>繼續</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暫停</translation>
        </message>
        <message>
            <source>The cluster now</source>
            <translation>叢集現況</translation>
        </message>
        <message>
            <source>If no other blocker is left, a master that is down now is replaced at once. A drain that waits for this pause goes on, which can start a switchover.</source>
            <translation>如果沒有其他阻止原因，目前已停機的主節點會立即被取代。等待此暫停的排空會繼續，這可能開始一次計畫性切換。</translation>
        </message>
        <message>
            <source>A drain is waiting. These changes begin when you resume:</source>
            <translation>有排空正在等待。恢復後將開始以下變更：</translation>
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
            <translation>檢查</translation>
        </message>
        <message>
            <source>No write outage</source>
            <translation>寫入不中斷</translation>
        </message>
        <message>
            <source>Write outage: about %1</source>
            <translation>寫入中斷：約 %1</translation>
        </message>
        <message>
            <source>Method: %1</source>
            <translation>方式：%1</translation>
        </message>
        <message>
            <source>Not by %1: %2</source>
            <translation>未採用：%1（%2）</translation>
        </message>
        <message>
            <source>Writes stop until you enable them again</source>
            <translation>寫入將中斷，直到重新設為可寫</translation>
        </message>
        <message>
            <source>Writes stop until the new master is ready</source>
            <translation>寫入將中斷，直到新主節點就緒</translation>
        </message>
    </context>
    <context>
        <name>PlanDetails</name>
        <message>
            <source>This undoes: %1</source>
            <translation>將撤銷：%1</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Command line</source>
            <translation>對應的命令</translation>
        </message>
        <message>
            <source>Copy the command</source>
            <translation>複製命令</translation>
        </message>
    </context>
    <context>
        <name>PlanFooter</name>
        <message>
            <source>Hide</source>
            <translation>隱藏</translation>
        </message>
        <message>
            <source>Writes will be interrupted. Type the cluster's name to continue: %1</source>
            <translation>寫入將中斷。若要繼續，請輸入叢集名稱：%1</translation>
        </message>
        <message>
            <source>Cannot be undone: %1</source>
            <translation>無法撤銷：%1</translation>
        </message>
        <message>
            <source>Confirm the new plan</source>
            <translation>確認新計畫</translation>
        </message>
        <message>
            <source>Confirm</source>
            <translation>確認</translation>
        </message>
        <message>
            <source>Undo…</source>
            <translation>撤銷…</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>This deletes data permanently. Type the server's name to continue: %1</source>
            <translation>這會永久刪除資料。輸入伺服器名稱以繼續：%1</translation>
        </message>
        <message>
            <source>Allow the loss of protection, or of the last candidate, in: %1</source>
            <translation>允許以下叢集失去保護或最後一個候選主節點：%1</translation>
        </message>
        <message>
            <source>Type %1 to confirm.</source>
            <translation>輸入 %1 以確認。</translation>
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
            <translation>核心升級</translation>
        </message>
    </context>
    <context>
        <name>PlanNews</name>
        <message>
            <source>The plan has changed. Nothing was done.</source>
            <translation>計畫已改變。尚未執行任何動作。</translation>
        </message>
        <message>
            <source>Before: %1</source>
            <translation>原計畫：%1</translation>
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
            <translation>服務正在擬定計畫…</translation>
        </message>
        <message>
            <source>Running</source>
            <translation>正在執行</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Refused. Nothing was changed.</source>
            <translation>已拒絕，未做任何變更。</translation>
        </message>
        <message>
            <source>Failed. All steps were rolled back.</source>
            <translation>失敗，所有步驟均已回復。</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失敗</translation>
        </message>
        <message>
            <source>Done. Write outage: %1</source>
            <translation>已完成。寫入中斷：%1</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重試</translation>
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
            <translation>失敗。是否已有變更請檢視稽核。</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Waiting for the leader's record…</source>
            <translation>結果未知：連線已斷開。正在等待 Leader 的記錄…</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Check the audit before you try again.</source>
            <translation>結果未知：連線已斷開。重試前請檢視稽核。</translation>
        </message>
        <message>
            <source>Done, but transactions were lost</source>
            <translation>已完成，但遺失了交易</translation>
        </message>
    </context>
    <context>
        <name>PlanPreview</name>
        <message>
            <source>Now</source>
            <translation>目前</translation>
        </message>
        <message>
            <source>Afterwards</source>
            <translation>變更之後</translation>
        </message>
        <message>
            <source>Preview: nothing has changed yet</source>
            <translation>預覽：尚未做任何變更</translation>
        </message>
    </context>
    <context>
        <name>PlanSheet</name>
        <message>
            <source>Plan</source>
            <translation>計畫</translation>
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
            <translation>此後無法回復</translation>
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
            <translation>輸入 %1 以確認。</translation>
        </message>
        <message>
            <source>Fence the cluster</source>
            <translation>隔離叢集</translation>
        </message>
        <message>
            <source>Unfence the cluster</source>
            <translation>解除隔離</translation>
        </message>
        <message>
            <source>Release the waiting commits on %1</source>
            <translation>放行 %1 上等待的提交</translation>
        </message>
        <message>
            <source>Tag %1</source>
            <translation>為 %1 新增標籤</translation>
        </message>
        <message>
            <source>Untag %1</source>
            <translation>移除 %1 的標籤</translation>
        </message>
        <message>
            <source>%1 becomes a replica of %2</source>
            <translation>%1 成為 %2 的副本</translation>
        </message>
        <message>
            <source>The replicas of %1 become replicas of %2</source>
            <translation>%1 的副本改為 %2 的副本</translation>
        </message>
        <message>
            <source>%1 and its master replicate from each other</source>
            <translation>%1 與其主節點互為主節點</translation>
        </message>
        <message>
            <source>Undo the last change of %1</source>
            <translation>撤銷 %1 的上一次變更</translation>
        </message>
        <message>
            <source>co-master of %1</source>
            <translation>與 %1 互為主節點</translation>
        </message>
        <message>
            <source>all replicate from %1</source>
            <translation>全部改為從 %1 複寫</translation>
        </message>
        <message>
            <source>replica of %1</source>
            <translation>%1 的副本</translation>
        </message>
        <message>
            <source>binlog position</source>
            <translation>記錄檔位置</translation>
        </message>
        <message>
            <source>co-masters</source>
            <translation>互為主節點</translation>
        </message>
        <message>
            <source>same binlog</source>
            <translation>相同的 binlog</translation>
        </message>
        <message>
            <source>Run hooks</source>
            <translation>執行掛勾</translation>
        </message>
        <message>
            <source>Stop the IO thread of %1</source>
            <translation>停止 %1 的 IO 執行緒</translation>
        </message>
        <message>
            <source>Apply the relay log on %1</source>
            <translation>在 %1 上套用 relay log</translation>
        </message>
        <message>
            <source>Fetch missing transactions from %2 to %1</source>
            <translation>從 %2 補齊 %1 缺少的交易</translation>
        </message>
        <message>
            <source>Apply the binlogs of %2 on %1</source>
            <translation>在 %1 上套用 %2 的 binlog</translation>
        </message>
        <message>
            <source>Make %1 read-only</source>
            <translation>將 %1 設為唯讀</translation>
        </message>
        <message>
            <source>Stop replication on %1</source>
            <translation>停止 %1 的複寫</translation>
        </message>
        <message>
            <source>RESET REPLICA ALL on %1</source>
            <translation>在 %1 上執行 RESET REPLICA ALL</translation>
        </message>
        <message>
            <source>Enable semi-sync on %1</source>
            <translation>在 %1 上開啟半同步</translation>
        </message>
        <message>
            <source>Make %1 writable</source>
            <translation>將 %1 設為可寫</translation>
        </message>
        <message>
            <source>Point %1 to %2</source>
            <translation>將 %1 指向 %2</translation>
        </message>
        <message>
            <source>Start replication on %1</source>
            <translation>啟動 %1 的複寫</translation>
        </message>
        <message>
            <source>Wait until %1 has all transactions that %2 received</source>
            <translation>等待 %1 補齊 %2 已接收的交易</translation>
        </message>
        <message>
            <source>Wait for %1 to catch up</source>
            <translation>等待 %1 追上</translation>
        </message>
        <message>
            <source>Wait for %1 to catch up with %2</source>
            <translation>等待 %1 追平 %2</translation>
        </message>
        <message>
            <source>Reattach %1 to its master</source>
            <translation>將 %1 重新接回其主節點</translation>
        </message>
        <message>
            <source>Detach %1 from its master</source>
            <translation>將 %1 與其主節點分離</translation>
        </message>
        <message>
            <source>Begin downtime for %1</source>
            <translation>開始 %1 的維護時段</translation>
        </message>
        <message>
            <source>End downtime for %1</source>
            <translation>結束 %1 的維護時段</translation>
        </message>
        <message>
            <source>Move the cluster alias to the new master</source>
            <translation>將叢集別名指向新主節點</translation>
        </message>
        <message>
            <source>Record which replicas acknowledge for %1</source>
            <translation>記錄哪些副本為 %1 傳送確認</translation>
        </message>
        <message>
            <source>Probe all servers and update the plan</source>
            <translation>重新探測所有伺服器並更新計畫</translation>
        </message>
        <message>
            <source>running</source>
            <translation>正在執行</translation>
        </message>
        <message>
            <source>done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失敗</translation>
        </message>
        <message>
            <source>rolled back</source>
            <translation>已回復</translation>
        </message>
        <message>
            <source>skipped</source>
            <translation>已略過</translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.</source>
            <translation>權限不足：目前使用者或服務為唯讀。請檢查 HTTPAuthUser、PowerAuthUsers、PowerAuthGroups 和 ReadOnly。</translation>
        </message>
        <message>
            <source>This node is not the leader. Connect to %1.</source>
            <translation>此節點不是 Leader。請連線到 %1。</translation>
        </message>
        <message>
            <source>The service is unreachable: %1</source>
            <translation>無法連線服務：%1</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>無法連線服務。</translation>
        </message>
        <message>
            <source>Switchover from %2 to %1</source>
            <translation>計畫性切換：從 %2 切換到 %1</translation>
        </message>
        <message>
            <source>switchover: replaces %1</source>
            <translation>計畫性切換：取代 %1</translation>
        </message>
        <message>
            <source>Wait for open transactions on %1</source>
            <translation>等待 %1 上未提交的交易</translation>
        </message>
        <message>
            <source>Hold the traffic for %1 at the proxies</source>
            <translation>在代理處暫停送往 %1 的流量</translation>
        </message>
        <message>
            <source>Release the traffic to %1</source>
            <translation>將流量放行到 %1</translation>
        </message>
        <message>
            <source>Flush binlogs on %1</source>
            <translation>在 %1 上輪替 binlog</translation>
        </message>
        <message>
            <source>%1 · %2: %3</source>
            <translation>%1 · %2：%3</translation>
        </message>
        <message>
            <source>Replication</source>
            <translation>複寫</translation>
        </message>
        <message>
            <source>Session</source>
            <translation>工作階段</translation>
        </message>
        <message>
            <source>Writes</source>
            <translation>寫入</translation>
        </message>
        <message>
            <source>Binary logs</source>
            <translation>binlog</translation>
        </message>
        <message>
            <source>Errant transactions</source>
            <translation>異常交易</translation>
        </message>
        <message>
            <source>Semi-sync</source>
            <translation>半同步</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>啟動</translation>
        </message>
        <message>
            <source>Stop</source>
            <translation>停止</translation>
        </message>
        <message>
            <source>Apply relay log, then stop</source>
            <translation>套用完 relay log 後停止</translation>
        </message>
        <message>
            <source>Restart</source>
            <translation>重新啟動</translation>
        </message>
        <message>
            <source>Skip the failed transaction</source>
            <translation>略過出錯的交易</translation>
        </message>
        <message>
            <source>Use GTID</source>
            <translation>使用 GTID</translation>
        </message>
        <message>
            <source>Use binlog positions</source>
            <translation>使用記錄檔位置</translation>
        </message>
        <message>
            <source>RESET REPLICA ALL</source>
            <translation>RESET REPLICA ALL</translation>
        </message>
        <message>
            <source>Set delay</source>
            <translation>設定延遲</translation>
        </message>
        <message>
            <source>Make read-only</source>
            <translation>設為唯讀</translation>
        </message>
        <message>
            <source>Make writable</source>
            <translation>設為可寫</translation>
        </message>
        <message>
            <source>Flush binlogs</source>
            <translation>輪替 binlog</translation>
        </message>
        <message>
            <source>Inject empty transactions</source>
            <translation>注入空交易</translation>
        </message>
        <message>
            <source>RESET MASTER (deletes all binlogs)</source>
            <translation>RESET MASTER（刪除全部 binlog）</translation>
        </message>
        <message>
            <source>Enable as master</source>
            <translation>開啟主節點端</translation>
        </message>
        <message>
            <source>Disable as master</source>
            <translation>關閉主節點端</translation>
        </message>
        <message>
            <source>Enable as replica</source>
            <translation>開啟副本端</translation>
        </message>
        <message>
            <source>Disable as replica</source>
            <translation>關閉副本端</translation>
        </message>
        <message>
            <source>KILL QUERY</source>
            <translation>KILL QUERY</translation>
        </message>
        <message>
            <source>Make %1 read-only and KILL blocking sessions</source>
            <translation>將 %1 設為唯讀，並 KILL 造成阻塞的工作階段</translation>
        </message>
        <message>
            <source>Skip the failed transaction on %1</source>
            <translation>在 %1 上略過出錯的交易</translation>
        </message>
        <message>
            <source>Switch %1 between GTID and binlog positions</source>
            <translation>切換 %1 的複寫方式（GTID 或 binlog 位置）</translation>
        </message>
        <message>
            <source>RESET MASTER on %1 (deletes all binlogs)</source>
            <translation>在 %1 上執行 RESET MASTER（刪除全部 binlog）</translation>
        </message>
        <message>
            <source>Inject empty transactions on %1</source>
            <translation>在 %1 上注入空交易</translation>
        </message>
        <message>
            <source>PURGE BINARY LOGS on %1</source>
            <translation>在 %1 上執行 PURGE BINARY LOGS</translation>
        </message>
        <message>
            <source>Set the SQL delay of %1</source>
            <translation>設定 %1 的延後複寫</translation>
        </message>
        <message>
            <source>Change semi-sync on %1</source>
            <translation>變更 %1 的半同步</translation>
        </message>
        <message>
            <source>KILL QUERY on %1</source>
            <translation>在 %1 上執行 KILL QUERY</translation>
        </message>
        <message>
            <source>Force failover from %2 to %1</source>
            <translation>強制容錯移轉：從 %2 切換到 %1</translation>
        </message>
        <message>
            <source>Force failover of %1</source>
            <translation>對 %1 強制容錯移轉</translation>
        </message>
        <message>
            <source>Failover</source>
            <translation>容錯移轉</translation>
        </message>
        <message>
            <source>Force failover</source>
            <translation>強制容錯移轉</translation>
        </message>
        <message>
            <source>Force failover to this replica</source>
            <translation>強制容錯移轉到此副本</translation>
        </message>
        <message>
            <source>Clone %2 to %1 (replaces all its data)</source>
            <translation>用 %2 重建 %1（覆蓋其全部資料）</translation>
        </message>
        <message>
            <source>Check %1 for errant transactions</source>
            <translation>檢查 %1 是否有異常交易</translation>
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
            <translation>在 %1 上 KILL 工作階段</translation>
        </message>
        <message>
            <source>Rejoin as replica</source>
            <translation>作為副本重新加入</translation>
        </message>
        <message>
            <source>Rebuild</source>
            <translation>重建</translation>
        </message>
        <message>
            <source>result unknown</source>
            <translation>結果未知</translation>
        </message>
        <message>
            <source>Skip transaction</source>
            <translation>略過交易</translation>
        </message>
        <message>
            <source>Rebuild (deletes data)</source>
            <translation>重建（刪除資料）</translation>
        </message>
        <message>
            <source>not possible on the failed master</source>
            <translation>無法在故障的主節點上執行</translation>
        </message>
        <message>
            <source>%1 rejoins as a replica</source>
            <translation>%1 作為副本重新加入</translation>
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
            <translation>伺服器集區</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PresentDowntimes</name>
        <message>
            <source>In downtime now</source>
            <translation>目前在維護時段中</translation>
        </message>
        <message>
            <source>%1, no end time</source>
            <translation>%1，無結束時間</translation>
        </message>
        <message>
            <source>%1, until %2</source>
            <translation>%1，到 %2</translation>
        </message>
        <message>
            <source>This server was replaced in a failover. If you end or change its downtime, Baton no longer makes it read-only when it returns, which risks split brain.</source>
            <translation>此伺服器已在容錯移轉中被取代。如果結束或變更其維護時段，它重新上線時 Baton 不再將其設為唯讀，可能導致腦裂。</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>還有 %n 部</numerusform>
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
            <translation>輸入 %1 以確認。</translation>
        </message>
        <message>
            <source>Type the name of one of these clusters to confirm.</source>
            <translation>輸入其中一個叢集的名稱以確認。</translation>
        </message>
    </context>
    <context>
        <name>ProblemsButton</name>
        <message numerus="yes">
            <source>%n problem(s)</source>
            <translation>
                <numerusform>%n 個問題</numerusform>
            </translation>
        </message>
        <message>
            <source>All healthy</source>
            <translation>一切正常</translation>
        </message>
        <message>
            <source>No problems.</source>
            <translation>沒有問題。</translation>
        </message>
    </context>
    <context>
        <name>ProblemsPage</name>
        <message>
            <source>All clusters</source>
            <translation>所有叢集</translation>
        </message>
        <message>
            <source>All data centres</source>
            <translation>所有資料中心</translation>
        </message>
        <message>
            <source>Any downtime owner</source>
            <translation>任何維護時段負責人</translation>
        </message>
        <message>
            <source>No problem matches the filters.</source>
            <translation>沒有符合篩選條件的問題。</translation>
        </message>
        <message>
            <source>No server has a problem.</source>
            <translation>所有伺服器均無問題。</translation>
        </message>
        <message>
            <source>Urgent</source>
            <translation>緊急</translation>
        </message>
        <message>
            <source>Not urgent</source>
            <translation>非緊急</translation>
        </message>
        <message>
            <source>Silenced by a downtime</source>
            <translation>因維護時段而不警示</translation>
        </message>
        <message>
            <source>%1 left</source>
            <translation>剩餘 %1</translation>
        </message>
    </context>
    <context>
        <name>PromotionDialog</name>
        <message>
            <source>Promotion rule of %1</source>
            <translation>%1 的提升規則</translation>
        </message>
        <message numerus="yes">
            <source>Promotion rule of %n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器的提升規則</numerusform>
            </translation>
        </message>
        <message>
            <source>The rule ranks the candidates in a failover. It causes no data loss: a preferred replica first fetches its missing transactions.</source>
            <translation>提升規則決定候選主節點的順序，不會導致資料遺失：優先的副本會先補齊缺少的交易。</translation>
        </message>
        <message>
            <source>Prefer</source>
            <translation>優先</translation>
        </message>
        <message>
            <source>ranks above equal candidates</source>
            <translation>在條件相同的副本中優先</translation>
        </message>
        <message>
            <source>Neutral</source>
            <translation>中立</translation>
        </message>
        <message>
            <source>the default</source>
            <translation>預設</translation>
        </message>
        <message>
            <source>Prefer not</source>
            <translation>盡量避免</translation>
        </message>
        <message>
            <source>ranks below equal candidates</source>
            <translation>排在條件相同的副本之後</translation>
        </message>
        <message>
            <source>Must not</source>
            <translation>禁止提升</translation>
        </message>
        <message>
            <source>is never promoted</source>
            <translation>不列為候選</translation>
        </message>
        <message>
            <source>A rule expires after CandidateInstanceExpireMinutes (default 60). To keep it, run register-candidate from cron.</source>
            <translation>規則在 CandidateInstanceExpireMinutes（預設 60 分鐘）後過期。如需保留，請用 cron 定期執行 register-candidate。</translation>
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
            <translation>這是最早的一個。</translation>
        </message>
        <message>
            <source>Purge binlogs older than</source>
            <translation>清理超過此時間的 binlog</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)…</source>
            <translation>
                <numerusform>%n 天…</numerusform>
            </translation>
        </message>
        <message>
            <source>No older binlogs</source>
            <translation>沒有更早的 binlog</translation>
        </message>
    </context>
    <context>
        <name>ReadingNote</name>
        <message>
            <source>Loading…</source>
            <translation>正在載入…</translation>
        </message>
        <message>
            <source>You need write permission to see this.</source>
            <translation>只有具備寫入權限的使用者才能檢視。</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPage</name>
        <message>
            <source>Recoveries</source>
            <translation>切換紀錄</translation>
        </message>
        <message>
            <source>Export the full record</source>
            <translation>匯出完整記錄</translation>
        </message>
        <message>
            <source>Export the steps as CSV</source>
            <translation>將步驟匯出為 CSV</translation>
        </message>
        <message>
            <source>Report</source>
            <translation>報告</translation>
        </message>
        <message>
            <source>Export a printable report</source>
            <translation>匯出可列印的報告</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在載入…</translation>
        </message>
        <message>
            <source>No steps are recorded.</source>
            <translation>沒有記錄步驟。</translation>
        </message>
        <message>
            <source>after %1</source>
            <translation>%1 後</translation>
        </message>
        <message>
            <source>Log</source>
            <translation>日誌</translation>
        </message>
        <message>
            <source>No recoveries yet</source>
            <translation>尚無切換紀錄</translation>
        </message>
        <message>
            <source>Failovers and switchovers are listed here with their steps.</source>
            <translation>容錯移轉和計畫性切換及其步驟會顯示在這裡。</translation>
        </message>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 已接替 %2</translation>
        </message>
        <message>
            <source>Started at %1</source>
            <translation>開始於 %1</translation>
        </message>
        <message>
            <source>Duration: %1</source>
            <translation>耗時 %1</translation>
        </message>
        <message>
            <source>Lost replicas: %1</source>
            <translation>脫離叢集的副本：%1</translation>
        </message>
        <message>
            <source>Handled by %1</source>
            <translation>由 %1 處理</translation>
        </message>
        <message>
            <source>Elapsed</source>
            <translation>時間</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>結果</translation>
        </message>
        <message>
            <source>Duration</source>
            <translation>時長</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPart</name>
        <message>
            <source>Recoveries</source>
            <translation>切換紀錄</translation>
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
            <translation>開啟自動容錯移轉？</translation>
        </message>
        <message>
            <source>Disable automatic failover?</source>
            <translation>關閉自動容錯移轉？</translation>
        </message>
        <message>
            <source>This applies to all clusters that match the recovery filters. A master that is down now may be failed over immediately.</source>
            <translation>對符合篩選規則的所有叢集生效。目前已當機的主節點可能會立即被切換。</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, but recovers no cluster until you enable it again.</source>
            <translation>Baton 仍會偵測並回報故障，但在重新開啟之前不會自動切換任何叢集。</translation>
        </message>
        <message>
            <source>Enable</source>
            <translation>啟用</translation>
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
            <translation>重試</translation>
        </message>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 和另外 %n 部</numerusform>
            </translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.</source>
            <translation>權限不足：目前使用者或服務為唯讀。請檢查 HTTPAuthUser、PowerAuthUsers、PowerAuthGroups 和 ReadOnly。</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>無法連線服務。</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>示範環境不支援此操作。</translation>
        </message>
        <message>
            <source>The service refused the request.</source>
            <translation>服務拒絕了請求。</translation>
        </message>
    </context>
    <context>
        <name>SavedNote</name>
        <message>
            <source>Saved as %1</source>
            <translation>已儲存為 %1</translation>
        </message>
        <message>
            <source>Not saved. %1</source>
            <translation>未儲存。%1</translation>
        </message>
    </context>
    <context>
        <name>SearchBox</name>
        <message>
            <source>No matches.</source>
            <translation>沒有符合的結果。</translation>
        </message>
        <message>
            <source>Search servers and commands</source>
            <translation>搜尋伺服器和命令</translation>
        </message>
    </context>
    <context>
        <name>SearchHit</name>
        <message>
            <source>cluster</source>
            <translation>叢集</translation>
        </message>
    </context>
    <context>
        <name>ServerActions</name>
        <message>
            <source>Downtime until tomorrow…</source>
            <translation>維護時段至明天…</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s) selected</source>
            <translation>
                <numerusform>已選取 %n 部伺服器</numerusform>
            </translation>
        </message>
        <message>
            <source>Downtime…</source>
            <translation>維護時段…</translation>
        </message>
        <message>
            <source>Shortcut: %1</source>
            <translation>快速鍵：%1</translation>
        </message>
        <message>
            <source>More</source>
            <translation>更多</translation>
        </message>
        <message>
            <source>Or right-click a server</source>
            <translation>也可以在伺服器上按滑鼠右鍵</translation>
        </message>
        <message>
            <source>Downtime until 9:00 tomorrow, with your last reason</source>
            <translation>維護時段持續到明天 9:00，沿用上次填寫的原因</translation>
        </message>
    </context>
    <context>
        <name>ServerDialog</name>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>%1 of %2 processed</source>
            <translation>已處理 %1 / %2</translation>
        </message>
    </context>
    <context>
        <name>ServerInspector</name>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>Error %1</source>
            <translation>錯誤 %1</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可寫</translation>
        </message>
        <message>
            <source>Response time</source>
            <translation>回應時間</translation>
        </message>
    </context>
    <context>
        <name>ServerMarksList</name>
        <message>
            <source>Notices</source>
            <translation>注意事項</translation>
        </message>
        <message>
            <source>In downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>In downtime, %1 left</source>
            <translation>處於維護時段，剩餘 %1</translation>
        </message>
        <message>
            <source>In maintenance</source>
            <translation>處於維護鎖定</translation>
        </message>
        <message>
            <source>Lost in a failover</source>
            <translation>容錯移轉後脫離叢集</translation>
        </message>
        <message>
            <source>A failover left it out of the cluster. Check its data before you rejoin it.</source>
            <translation>此伺服器在容錯移轉後脫離了叢集。重新加入前請先檢查其資料。</translation>
        </message>
        <message numerus="yes">
            <source>%n errant transaction(s)</source>
            <translation>
                <numerusform>%n 筆異常交易</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ServerMenu</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器</numerusform>
            </translation>
        </message>
        <message>
            <source>Drain its host…</source>
            <translation>排空其主機…</translation>
        </message>
        <message>
            <source>Drain its data centre…</source>
            <translation>排空其資料中心…</translation>
        </message>
        <message>
            <source>Undrain its host…</source>
            <translation>取消排空其主機…</translation>
        </message>
        <message>
            <source>Undrain its data centre…</source>
            <translation>取消排空其資料中心…</translation>
        </message>
    </context>
    <context>
        <name>SessionsDialog</name>
        <message>
            <source>Sessions of %1</source>
            <translation>%1 的工作階段</translation>
        </message>
        <message>
            <source>No sessions.</source>
            <translation>沒有工作階段。</translation>
        </message>
    </context>
    <context>
        <name>SilencedPart</name>
        <message>
            <source>No current problem is silenced.</source>
            <translation>目前沒有會被忽略的警示。</translation>
        </message>
        <message>
            <source>If %1 fails, Baton does not move its replicas.</source>
            <translation>如果 %1 發生故障，Baton 不會移動它的副本。</translation>
        </message>
        <message>
            <source>All replicas of %1 will be in downtime. If it fails, no replica can confirm that, so there is no failover.</source>
            <translation>%1 的所有副本都將處於維護時段。如果它當機，沒有副本能確認故障，因此不會容錯移轉。</translation>
        </message>
        <message>
            <source>Baton does not fail over %1 during a downtime. If it fails, the cluster has no master until you intervene.</source>
            <translation>維護時段期間，Baton 不對 %1 做容錯移轉：如果它當機，在你處理之前叢集沒有主節點。</translation>
        </message>
        <message>
            <source>Suppressed during the downtime</source>
            <translation>維護時段期間抑制的警示和切換</translation>
        </message>
        <message>
            <source>These published readers get no more reads: %1</source>
            <translation>以下已發布的讀取節點將不再接收讀取請求：%1</translation>
        </message>
    </context>
    <context>
        <name>SpanChoice</name>
        <message>
            <source>Duration</source>
            <translation>持續時間</translation>
        </message>
        <message>
            <source>30 min</source>
            <translation>30 分鐘</translation>
        </message>
        <message>
            <source>2 h</source>
            <translation>2 小時</translation>
        </message>
        <message>
            <source>tomorrow 9:00</source>
            <translation>明天 9:00</translation>
        </message>
        <message>
            <source>until I end it</source>
            <translation>直到手動結束</translation>
        </message>
        <message>
            <source>or 90m, 2h, 3d</source>
            <translation>或 90m、2h、3d</translation>
        </message>
        <message>
            <source>Enter a number and a unit: 90m, 2h, 3d, 1w.</source>
            <translation>請輸入數字和單位：90m、2h、3d、1w。</translation>
        </message>
        <message>
            <source>No end time.</source>
            <translation>無結束時間。</translation>
        </message>
        <message>
            <source>Ends %1.</source>
            <translation>%1 結束。</translation>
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
            <translation>未就緒</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失敗</translation>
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
            <translation>示範環境</translation>
        </message>
        <message>
            <source>%1 (leader %2)</source>
            <translation>%1（Leader %2）</translation>
        </message>
        <message>
            <source>updated %1</source>
            <translation>即時，%1更新</translation>
        </message>
        <message>
            <source>no update since %1</source>
            <translation>自 %1 起沒有更新</translation>
        </message>
    </context>
    <context>
        <name>TagsDialog</name>
        <message>
            <source>Tags of %1</source>
            <translation>%1 的標籤</translation>
        </message>
        <message numerus="yes">
            <source>Tags of %n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器的標籤</numerusform>
            </translation>
        </message>
        <message>
            <source>Tag, e.g. backup or role=etl</source>
            <translation>標籤，例如 backup 或 role=etl</translation>
        </message>
        <message>
            <source>Add</source>
            <translation>新增</translation>
        </message>
        <message>
            <source>Remove this tag</source>
            <translation>移除此標籤</translation>
        </message>
        <message>
            <source>No tags yet. Tags are for your scripts and searches.</source>
            <translation>尚無標籤。標籤可供指令碼和搜尋使用。</translation>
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
            <translation>關閉</translation>
        </message>
        <message>
            <source>Switchover: %1 took over from %2 %3.</source>
            <translation>計畫性切換：%1 於 %3接替了 %2。</translation>
        </message>
        <message>
            <source>Mark as handled</source>
            <translation>標記為已處理</translation>
        </message>
        <message>
            <source>Allows the next failover of this cluster</source>
            <translation>允許此叢集的下一次容錯移轉</translation>
        </message>
        <message>
            <source>Other recoveries: %1</source>
            <translation>其他切換：%1</translation>
        </message>
    </context>
    <context>
        <name>TendingDialog</name>
        <message>
            <source>Replication commands for %1</source>
            <translation>%1 的複寫操作</translation>
        </message>
        <message>
            <source>SQL delay (s)</source>
            <translation>延後複寫（秒）</translation>
        </message>
        <message>
            <source>Search binlogs</source>
            <translation>搜尋 binlog</translation>
        </message>
        <message>
            <source>Last Pseudo-GTID entry</source>
            <translation>最新的 Pseudo-GTID 項目</translation>
        </message>
        <message>
            <source>Locate errant transactions</source>
            <translation>定位異常交易</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在載入…</translation>
        </message>
    </context>
    <context>
        <name>ThemeButton</name>
        <message>
            <source>Light theme</source>
            <translation>淺色主題</translation>
        </message>
        <message>
            <source>Dark theme</source>
            <translation>深色主題</translation>
        </message>
    </context>
    <context>
        <name>TimeTravelView</name>
        <message>
            <source>As of %1</source>
            <translation>%1 時的狀態</translation>
        </message>
        <message>
            <source>Stop comparing</source>
            <translation>停止比較</translation>
        </message>
        <message>
            <source>Compare with this time</source>
            <translation>與此時刻比較</translation>
        </message>
        <message>
            <source>Then choose another time</source>
            <translation>接著選擇另一個時刻</translation>
        </message>
        <message>
            <source>Changed since %1:</source>
            <translation>自 %1 以來的變化：</translation>
        </message>
        <message>
            <source>Changed until %1:</source>
            <translation>到 %1 為止的變化：</translation>
        </message>
        <message>
            <source>No changes.</source>
            <translation>沒有變化。</translation>
        </message>
        <message>
            <source>No history yet.</source>
            <translation>還沒有記錄。</translation>
        </message>
        <message>
            <source>Previous change</source>
            <translation>上一次變化</translation>
        </message>
        <message>
            <source>Next change</source>
            <translation>下一次變化</translation>
        </message>
        <message>
            <source>Go to a time</source>
            <translation>前往某個時間</translation>
        </message>
        <message>
            <source>Back to live view</source>
            <translation>返回即時狀態</translation>
        </message>
        <message>
            <source>not monitored</source>
            <translation>未監控</translation>
        </message>
        <message>
            <source>no master</source>
            <translation>沒有主節點</translation>
        </message>
        <message>
            <source>replica of %1</source>
            <translation>%1 的副本</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>writable</source>
            <translation>可寫</translation>
        </message>
    </context>
    <context>
        <name>TopologyCanvas</name>
        <message>
            <source>Topology of %1</source>
            <translation>%1 的拓撲</translation>
        </message>
        <message>
            <source>server %1</source>
            <translation>伺服器 %1</translation>
        </message>
        <message>
            <source>Read only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>As of %1</source>
            <translation>%1 時的狀態</translation>
        </message>
    </context>
    <context>
        <name>TopologyPage</name>
        <message>
            <source>Topology</source>
            <translation>拓撲</translation>
        </message>
        <message>
            <source>No cluster is open</source>
            <translation>尚未開啟叢集</translation>
        </message>
        <message>
            <source>Choose one on the clusters page, or press Ctrl+K and type its name.</source>
            <translation>請在叢集頁選擇一個，或按 Ctrl+K 並輸入名稱。</translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器</numerusform>
            </translation>
        </message>
        <message>
            <source>master %1</source>
            <translation>主節點 %1</translation>
        </message>
        <message>
            <source>max lag %1</source>
            <translation>最大延遲 %1</translation>
        </message>
        <message>
            <source>Topology history</source>
            <translation>拓撲歷史</translation>
        </message>
        <message>
            <source>the group elects its own primaries</source>
            <translation>複寫群組自行選舉主節點</translation>
        </message>
    </context>
    <context>
        <name>Unrecovered</name>
        <message>
            <source>Not recovered</source>
            <translation>未復原</translation>
        </message>
        <message>
            <source>Why no failover?</source>
            <translation>為何未切換？</translation>
        </message>
    </context>
    <context>
        <name>VerdictBanner</name>
        <message>
            <source>Show</source>
            <translation>檢視</translation>
        </message>
    </context>
    <context>
        <name>ViewButton</name>
        <message>
            <source>View</source>
            <translation>檢視方式</translation>
        </message>
        <message>
            <source>Hide server names</source>
            <translation>隱藏伺服器名稱</translation>
        </message>
        <message>
            <source>Export the view as PNG</source>
            <translation>將目前畫面匯出為 PNG</translation>
        </message>
        <message>
            <source>Export the cluster as SVG</source>
            <translation>將叢集匯出為 SVG</translation>
        </message>
        <message>
            <source>Export the cluster as PDF</source>
            <translation>將叢集匯出為 PDF</translation>
        </message>
        <message>
            <source>Group by data centre</source>
            <translation>依資料中心分組</translation>
        </message>
    </context>
    <context>
        <name>WindowButton</name>
        <message>
            <source>Window</source>
            <translation>視窗</translation>
        </message>
        <message>
            <source>New window</source>
            <translation>新視窗</translation>
        </message>
        <message>
            <source>Desktop notifications</source>
            <translation>顯示桌面通知</translation>
        </message>
    </context>
    <context>
        <name>WitnessPart</name>
        <message>
            <source>Confirming replicas</source>
            <translation>副本探測結果</translation>
        </message>
    </context>
    <context>
        <name>Words</name>
        <message>
            <source>master</source>
            <translation>主節點</translation>
        </message>
        <message>
            <source>co-master</source>
            <translation>互為主節點</translation>
        </message>
        <message>
            <source>intermediate master</source>
            <translation>中繼主節點</translation>
        </message>
        <message>
            <source>orphan</source>
            <translation>孤立節點</translation>
        </message>
        <message>
            <source>replica</source>
            <translation>副本</translation>
        </message>
        <message>
            <source>OK</source>
            <translation>正常</translation>
        </message>
        <message>
            <source>lagging</source>
            <translation>延遲</translation>
        </message>
        <message>
            <source>connecting</source>
            <translation>正在連線</translation>
        </message>
        <message>
            <source>replication stopped</source>
            <translation>複寫已停止</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>無法連線</translation>
        </message>
        <message>
            <source>unresponsive</source>
            <translation>無回應</translation>
        </message>
        <message>
            <source>login refused</source>
            <translation>登入被拒</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>從未回應</translation>
        </message>
        <message>
            <source>last probe failed</source>
            <translation>最近一次探測失敗</translation>
        </message>
        <message>
            <source>not probed recently</source>
            <translation>近期未探測</translation>
        </message>
        <message>
            <source>replication lag</source>
            <translation>複寫延遲</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>異常交易</translation>
        </message>
        <message>
            <source>group member is not online</source>
            <translation>群組成員不在線上</translation>
        </message>
        <message>
            <source>Recovery can start</source>
            <translation>可以開始切換</translation>
        </message>
        <message>
            <source>Blocked: in downtime</source>
            <translation>已阻止：處於維護時段</translation>
        </message>
        <message>
            <source>Blocked: in maintenance</source>
            <translation>已阻止：處於維護鎖定</translation>
        </message>
        <message>
            <source>Blocked: this node is not the leader</source>
            <translation>已阻止：本節點不是 Leader</translation>
        </message>
        <message>
            <source>Blocked: backend unavailable</source>
            <translation>已阻止：後端儲存無法使用</translation>
        </message>
        <message>
            <source>Automatic failover is paused</source>
            <translation>自動容錯移轉已暫停</translation>
        </message>
        <message>
            <source>The failover brake is engaged</source>
            <translation>容錯移轉已熔斷</translation>
        </message>
        <message>
            <source>Failover is disabled globally</source>
            <translation>容錯移轉已全域關閉</translation>
        </message>
        <message>
            <source>Automatic failover is off</source>
            <translation>自動容錯移轉已關閉</translation>
        </message>
        <message>
            <source>Blocked: failure not confirmed</source>
            <translation>已阻止：故障未確認</translation>
        </message>
        <message>
            <source>Confirming the failure</source>
            <translation>正在確認故障</translation>
        </message>
        <message>
            <source>A recovery is running</source>
            <translation>正在切換</translation>
        </message>
        <message>
            <source>Blocked: recent recovery (anti-flapping)</source>
            <translation>已阻止：近期已切換（防止反覆切換）</translation>
        </message>
        <message>
            <source>Blocked: no candidate</source>
            <translation>已阻止：沒有候選主節點</translation>
        </message>
        <message>
            <source>Shadow mode: the plan is only recorded</source>
            <translation>影子模式：僅記錄計畫</translation>
        </message>
        <message>
            <source>Blocked</source>
            <translation>已阻止</translation>
        </message>
        <message>
            <source>master is down</source>
            <translation>主節點已當機</translation>
        </message>
        <message>
            <source>master is up</source>
            <translation>主節點存活</translation>
        </message>
        <message>
            <source>receives nothing</source>
            <translation>未收到任何資料</translation>
        </message>
        <message>
            <source>inconclusive</source>
            <translation>無法判斷</translation>
        </message>
        <message>
            <source>not probed yet</source>
            <translation>尚未探測</translation>
        </message>
        <message>
            <source>not counted</source>
            <translation>不計入</translation>
        </message>
        <message>
            <source>other</source>
            <translation>其他</translation>
        </message>
        <message>
            <source>running</source>
            <translation>執行中</translation>
        </message>
        <message>
            <source>succeeded</source>
            <translation>成功</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失敗</translation>
        </message>
        <message>
            <source>active</source>
            <translation>作用中</translation>
        </message>
        <message>
            <source>enabled, not active</source>
            <translation>已啟用，未作用</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>must</source>
            <translation>必須提升</translation>
        </message>
        <message>
            <source>prefer</source>
            <translation>優先</translation>
        </message>
        <message>
            <source>prefer not</source>
            <translation>盡量不提升</translation>
        </message>
        <message>
            <source>must not</source>
            <translation>禁止提升</translation>
        </message>
        <message>
            <source>'%1' is not a valid address. Enter host:port or a URL.</source>
            <translation>「%1」不是有效的位址。請輸入 主機:連接埠 或 URL。</translation>
        </message>
        <message>
            <source>Cannot resolve the host of '%1'.</source>
            <translation>無法解析「%1」的主機名稱。</translation>
        </message>
        <message>
            <source>Connection to '%1' refused. Is the service running?</source>
            <translation>連線「%1」被拒絕。服務是否已啟動？</translation>
        </message>
        <message>
            <source>Connection to '%1' timed out.</source>
            <translation>連線「%1」逾時。</translation>
        </message>
        <message>
            <source>The service requires a valid user and password.</source>
            <translation>需要有效的使用者和密碼。</translation>
        </message>
        <message>
            <source>This user has no read permission.</source>
            <translation>此使用者無權讀取此服務。</translation>
        </message>
        <message>
            <source>'%1' is not a Baton service.</source>
            <translation>「%1」有回應，但不是 Baton 服務。</translation>
        </message>
        <message>
            <source>The TLS connection failed. Check the certificate.</source>
            <translation>TLS 連線失敗，請檢查憑證。</translation>
        </message>
        <message>
            <source>The service has too many connections.</source>
            <translation>服務的連線數已滿。</translation>
        </message>
        <message>
            <source>The service was stopped.</source>
            <translation>服務已停止。</translation>
        </message>
        <message>
            <source>The connection was lost.</source>
            <translation>連線已中斷。</translation>
        </message>
        <message>
            <source>This console is not compatible with the service. Use a console of the same version.</source>
            <translation>服務傳送的資料流與此主控台不相容。請使用與服務版本一致的主控台。</translation>
        </message>
        <message>
            <source>Discovering %1…</source>
            <translation>正在探索 %1…</translation>
        </message>
        <message>
            <source>Found %1. Its master and replicas are discovered automatically.</source>
            <translation>已找到 %1，將自動探索其主節點和副本。</translation>
        </message>
        <message>
            <source>'%1' is not a valid server address. Enter host or host:port.</source>
            <translation>「%1」不是有效的伺服器位址。請輸入 host 或 host:port。</translation>
        </message>
        <message>
            <source>Permission denied: your user or the service is read-only.</source>
            <translation>權限不足：目前使用者或服務為唯讀。</translation>
        </message>
        <message>
            <source>The service is unreachable.</source>
            <translation>無法連線服務。</translation>
        </message>
        <message>
            <source>The service could not probe %1.</source>
            <translation>服務無法探測 %1。</translation>
        </message>
        <message>
            <source>Not available in the demo.</source>
            <translation>示範環境不支援此操作。</translation>
        </message>
        <message>
            <source>Connection to Baton lost</source>
            <translation>與 Baton 的連線已中斷</translation>
        </message>
        <message>
            <source>Baton is unhealthy</source>
            <translation>Baton 本身狀態異常</translation>
        </message>
        <message>
            <source>Clusters</source>
            <translation>叢集</translation>
        </message>
        <message>
            <source>Topology</source>
            <translation>拓撲</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>問題</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>切換紀錄</translation>
        </message>
        <message>
            <source>Audit</source>
            <translation>稽核</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>節點</translation>
        </message>
        <message>
            <source>Your user or the service is read-only.</source>
            <translation>目前使用者或服務為唯讀。</translation>
        </message>
        <message>
            <source>Switchover</source>
            <translation>計畫性切換</translation>
        </message>
        <message>
            <source>The keyring is locked or unavailable, so you must enter the password: %1</source>
            <translation>桌面鑰匙圈已鎖定或不存在，需要手動輸入密碼：%1</translation>
        </message>
        <message>
            <source>group primary</source>
            <translation>組主節點</translation>
        </message>
        <message>
            <source>group secondary</source>
            <translation>組從節點</translation>
        </message>
        <message>
            <source>offline</source>
            <translation>離線</translation>
        </message>
        <message>
            <source>partly done</source>
            <translation>部分完成</translation>
        </message>
        <message>
            <source>SQL thread stopped</source>
            <translation>SQL 執行緒已停止</translation>
        </message>
        <message>
            <source>IO thread stopped</source>
            <translation>IO 執行緒已停止</translation>
        </message>
        <message>
            <source>Jobs</source>
            <translation>工作</translation>
        </message>
        <message>
            <source>A maintenance job is paused</source>
            <translation>有維護工作已暫停</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>一位操作員</translation>
        </message>
        <message>
            <source>Not assessed</source>
            <translation>未評估</translation>
        </message>
        <message>
            <source>Transactions lost: at least %1</source>
            <translation>遺失的交易：至少 %1</translation>
        </message>
    </context>
</TS>
