<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_TW" sourcelanguage="en">
    <context>
        <name>AcknowledgeDialog</name>
        <message>
            <source>Acknowledge the recovery of %1</source>
            <translation>確認 %1 的復原</translation>
        </message>
        <message>
            <source>Until somebody acknowledges it, or RecoveryPeriodBlockSeconds are over, it holds up the next recovery of its cluster.</source>
            <translation>在有人確認之前，或在 RecoveryPeriodBlockSeconds 過去之前，它會暫緩所在叢集的下一次復原。</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>原因</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>確認</translation>
        </message>
    </context>
    <context>
        <name>AcknowledgeLink</name>
        <message>
            <source>Acknowledge…</source>
            <translation>確認…</translation>
        </message>
    </context>
    <context>
        <name>Acts</name>
        <message>
            <source>The server does not answer.</source>
            <translation>伺服器沒有回應。</translation>
        </message>
        <message>
            <source>It has no master.</source>
            <translation>它沒有主節點。</translation>
        </message>
        <message>
            <source>It replicates already.</source>
            <translation>它已經在複寫。</translation>
        </message>
        <message>
            <source>It is stopped already.</source>
            <translation>複寫已經停止。</translation>
        </message>
        <message>
            <source>No transaction has failed.</source>
            <translation>沒有失敗的交易。</translation>
        </message>
        <message>
            <source>It uses GTID already.</source>
            <translation>它已經使用 GTID。</translation>
        </message>
        <message>
            <source>It uses coordinates already.</source>
            <translation>它已經使用記錄檔位置。</translation>
        </message>
        <message>
            <source>It is so already.</source>
            <translation>已經是這個狀態。</translation>
        </message>
        <message>
            <source>It writes no binary log.</source>
            <translation>它不寫入二進位記錄檔。</translation>
        </message>
        <message>
            <source>It has no errant transactions.</source>
            <translation>它沒有異常交易。</translation>
        </message>
    </context>
    <context>
        <name>AliasField</name>
        <message>
            <source>Change the alias</source>
            <translation>變更別名</translation>
        </message>
        <message>
            <source>Filters for recoveries and applications may know the cluster by its alias. Enter changes it.</source>
            <translation>復原的篩選條件和應用程式可能靠別名識別此叢集。按 Enter 變更。</translation>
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
            <source>Save what is listed as a table</source>
            <translation>將列出的內容儲存為表格</translation>
        </message>
        <message>
            <source>Nothing was done yet.</source>
            <translation>還沒有任何操作。</translation>
        </message>
        <message>
            <source>Nothing has these words.</source>
            <translation>沒有包含這些字詞的項目。</translation>
        </message>
        <message>
            <source>Older entries are left out.</source>
            <translation>更早的項目未列出。</translation>
        </message>
        <message>
            <source>Downtimes and other marks are listed only if the service has AuditToBackendDB set.</source>
            <translation>只有服務設定了 AuditToBackendDB，才會列出維護時段和其他標記。</translation>
        </message>
        <message>
            <source>an operator</source>
            <translation>某位操作人員</translation>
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
            <source>taken back</source>
            <translation>已撤銷</translation>
        </message>
        <message>
            <source>only recorded</source>
            <translation>僅記錄</translation>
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
            <source>Outcome</source>
            <translation>結果</translation>
        </message>
        <message>
            <source>Text</source>
            <translation>內容</translation>
        </message>
    </context>
    <context>
        <name>CandidatesPart</name>
        <message>
            <source>Possible successors</source>
            <translation>誰可以接替</translation>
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
            <translation>主節點</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Worst lag</source>
            <translation>最大延遲</translation>
        </message>
        <message>
            <source>Automatic recovery</source>
            <translation>自動復原</translation>
        </message>
        <message>
            <source>on</source>
            <translation>開啟</translation>
        </message>
        <message>
            <source>masters only</source>
            <translation>僅主節點</translation>
        </message>
        <message>
            <source>intermediate only</source>
            <translation>僅中繼主節點</translation>
        </message>
        <message>
            <source>off</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>recovering</source>
            <translation>復原中</translation>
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
                <numerusform>%n 部複寫已停止</numerusform>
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
        <name>ClusterInspector</name>
        <message>
            <source>If the master dies now</source>
            <translation>如果主節點現在失效</translation>
        </message>
        <message>
            <source>Takes over</source>
            <translation>接替者</translation>
        </message>
        <message>
            <source>no replica</source>
            <translation>無</translation>
        </message>
        <message>
            <source>Without writes</source>
            <translation>無法寫入的時間</translation>
        </message>
        <message>
            <source>%1, at worst %2</source>
            <translation>%1，最長 %2</translation>
        </message>
        <message>
            <source>The last writes</source>
            <translation>最後的寫入</translation>
        </message>
        <message>
            <source>may be lost</source>
            <translation>可能遺失</translation>
        </message>
        <message>
            <source>are on a replica</source>
            <translation>已在副本上</translation>
        </message>
        <message>
            <source>Draw it</source>
            <translation>繪製拓撲</translation>
        </message>
        <message>
            <source>Facts</source>
            <translation>基本資料</translation>
        </message>
        <message>
            <source>Domain</source>
            <translation>網域</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Master</source>
            <translation>主節點</translation>
        </message>
        <message>
            <source>Worst lag</source>
            <translation>最大延遲</translation>
        </message>
        <message>
            <source>A dead master</source>
            <translation>主節點故障時</translation>
        </message>
        <message>
            <source>is replaced automatically</source>
            <translation>自動移轉</translation>
        </message>
        <message>
            <source>is replaced by hand</source>
            <translation>手動移轉</translation>
        </message>
        <message>
            <source>A dead intermediate master</source>
            <translation>中繼主節點故障時</translation>
        </message>
        <message>
            <source>Problems</source>
            <translation>問題</translation>
        </message>
        <message>
            <source>Nothing is wrong.</source>
            <translation>一切正常。</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>復原紀錄</translation>
        </message>
    </context>
    <context>
        <name>ClusterSwitch</name>
        <message>
            <source>Draw another cluster</source>
            <translation>繪製其他叢集</translation>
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
        <message>
            <source>by hand</source>
            <translation>手動復原</translation>
        </message>
    </context>
    <context>
        <name>ClustersPage</name>
        <message>
            <source>Clusters</source>
            <translation>叢集</translation>
        </message>
        <message numerus="yes">
            <source>%n in all</source>
            <translation>
                <numerusform>共 %n 個</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 of %2</source>
            <translation>%1 / %2</translation>
        </message>
        <message>
            <source>Server</source>
            <translation>伺服器</translation>
        </message>
        <message>
            <source>Tell Baton one server of another cluster</source>
            <translation>告訴 Baton 另一個叢集中的一部伺服器</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>篩選</translation>
        </message>
        <message>
            <source>No cluster fits the filter</source>
            <translation>沒有符合條件的叢集</translation>
        </message>
        <message>
            <source>The filter looks at names, aliases, domains and hosts.</source>
            <translation>篩選範圍包含名稱、別名、網域與主機。</translation>
        </message>
        <message>
            <source>Tell Baton one server</source>
            <translation>告訴 Baton 一部伺服器</translation>
        </message>
        <message>
            <source>It finds the others by asking that one for its master and its replicas.</source>
            <translation>它會向這部伺服器詢問主節點與副本，藉此找出其餘的伺服器。</translation>
        </message>
    </context>
    <context>
        <name>Commands</name>
        <message>
            <source>Downtime…</source>
            <translation>維護時段…</translation>
        </message>
        <message>
            <source>Promotion…</source>
            <translation>提升…</translation>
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
            <source>Make it the master…</source>
            <translation>設為主節點…</translation>
        </message>
        <message>
            <source>Replication and logs…</source>
            <translation>複寫與記錄檔…</translation>
        </message>
        <message>
            <source>Sessions…</source>
            <translation>工作階段…</translation>
        </message>
        <message>
            <source>Who changed it</source>
            <translation>誰變更過它</translation>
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
            <source>Time travel</source>
            <translation>歷史回溯</translation>
        </message>
        <message>
            <source>Switch automatic recoveries on or off…</source>
            <translation>開啟或關閉自動復原…</translation>
        </message>
        <message>
            <source>Dark or light</source>
            <translation>深色或淺色</translation>
        </message>
        <message>
            <source>Another service in a new window</source>
            <translation>在新視窗中連線另一個服務</translation>
        </message>
    </context>
    <context>
        <name>ConnectPage</name>
        <message>
            <source>Address, as in baton.example.com:3000</source>
            <translation>位址，例如 baton.example.com:3000</translation>
        </message>
        <message>
            <source>User, if there is one</source>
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
            <source>Try the demo fleet</source>
            <translation>試用示範環境</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: nothing is connected, and nothing can break.</source>
            <translation>示範環境使用錄製的資料：不會連線到任何伺服器，也不會造成任何影響。</translation>
        </message>
        <message>
            <source>Connect to a Baton service. If it has several nodes, name them all, with commas.</source>
            <translation>連線到 Baton 服務。如有多個節點，請全部填寫，以半形逗號分隔。</translation>
        </message>
        <message>
            <source>Take it off this list</source>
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
            <source>Keep the password in the desktop's keyring</source>
            <translation>將密碼儲存在桌面鑰匙圈中</translation>
        </message>
    </context>
    <context>
        <name>CurvesPart</name>
        <message>
            <source>Lag over time</source>
            <translation>延遲趨勢</translation>
        </message>
        <message>
            <source>Time of answer</source>
            <translation>回應時間</translation>
        </message>
        <message>
            <source>The %1 of %2 servers with the highest lag.</source>
            <translation>%2 部伺服器中延遲最高的 %1 部。</translation>
        </message>
    </context>
    <context>
        <name>DemoGuide</name>
        <message>
            <source>The death is proven. The replica with the newest data applies what it has received, takes writes, and the others follow it.</source>
            <translation>故障已證實。資料最新的副本先套用已收到的內容，再接受寫入，其他副本跟隨它。</translation>
        </message>
        <message>
            <source>The master does not answer. Baton does not trust its own view alone: it asks the replicas whether they still reach it.</source>
            <translation>主節點沒有回應。Baton 不只憑自己的判斷：它會詢問各副本是否還能連上主節點。</translation>
        </message>
        <message>
            <source>%1 is the master now. The dead one is marked as lost, so that it takes no writes when it returns. Recoveries has each step.</source>
            <translation>%1 現在是主節點。故障的舊主節點已標記為遺失，回來後不會接受寫入。每個步驟都在「復原」頁中。</translation>
        </message>
        <message>
            <source>This fleet is made up, and nothing can break. Drag a replica onto another server, or kill a master and watch.</source>
            <translation>這些伺服器是虛構的，不會弄壞任何東西。把副本拖曳到另一部伺服器上，或讓一個主節點當機，看看會發生什麼。</translation>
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
            <source>Chips</source>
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
            <source>Server, as in db1.example.com:3306</source>
            <translation>伺服器，例如 db1.example.com:3306</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在詢問…</translation>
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
    </context>
    <context>
        <name>ErrorNote</name>
        <message>
            <source>Error</source>
            <translation>錯誤</translation>
        </message>
        <message>
            <source>Copy code and text</source>
            <translation>複製錯誤碼與內容</translation>
        </message>
    </context>
    <context>
        <name>FactsPart</name>
        <message>
            <source>Facts</source>
            <translation>基本資料</translation>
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
            <translation>二進位記錄檔</translation>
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
            <source>Delay</source>
            <translation>延後複寫</translation>
        </message>
        <message>
            <source>Executed</source>
            <translation>已執行位置</translation>
        </message>
        <message>
            <source>Own log</source>
            <translation>本機記錄檔位置</translation>
        </message>
        <message>
            <source>GTID executed</source>
            <translation>已執行 GTID</translation>
        </message>
        <message>
            <source>Promotion</source>
            <translation>提升規則</translation>
        </message>
        <message>
            <source>Filters</source>
            <translation>篩選規則</translation>
        </message>
        <message>
            <source>replicates only a part</source>
            <translation>僅複寫部分資料</translation>
        </message>
        <message>
            <source>Data centre</source>
            <translation>資料中心</translation>
        </message>
        <message>
            <source>Up for</source>
            <translation>已運作</translation>
        </message>
        <message>
            <source>Last answer</source>
            <translation>最近回應</translation>
        </message>
        <message>
            <source>Took</source>
            <translation>回應時間</translation>
        </message>
        <message>
            <source>Server id</source>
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
            <translation>複寫組</translation>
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
            <translation>為什麼沒有執行？</translation>
        </message>
        <message>
            <source>Finding</source>
            <translation>診斷</translation>
        </message>
        <message>
            <source>Lost</source>
            <translation>失聯時間</translation>
        </message>
        <message>
            <source>Proven</source>
            <translation>證實時間</translation>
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
            <translation>落後 %1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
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
            <source>lost in a failover: rejoin, rebuild or forget it</source>
            <translation>在容錯移轉中遺失：請重新加入、重建或移除</translation>
        </message>
    </context>
    <context>
        <name>Findings</name>
        <message>
            <source>No server in the cluster takes writes.</source>
            <translation>叢集中沒有可寫入的伺服器。</translation>
        </message>
        <message>
            <source>Some replicas log statements, others mixed.</source>
            <translation>部分副本以陳述式格式寫入記錄檔，部分為混合格式。</translation>
        </message>
        <message>
            <source>Some replicas log statements, others rows.</source>
            <translation>部分副本以陳述式格式寫入記錄檔，部分為資料列格式。</translation>
        </message>
        <message>
            <source>Some replicas log mixed, others rows.</source>
            <translation>部分副本以混合格式寫入記錄檔，部分為資料列格式。</translation>
        </message>
        <message>
            <source>The replicas with binary logs have different major versions.</source>
            <translation>寫入二進位記錄檔的副本主要版本不一致。</translation>
        </message>
        <message>
            <source>No replica writes a binary log.</source>
            <translation>沒有副本寫入二進位記錄檔。</translation>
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
            <source>No replica could take over: neither GTID nor binary logs.</source>
            <translation>沒有可接替的副本：既無 GTID，也無二進位記錄檔。</translation>
        </message>
        <message>
            <source>The master has fewer semi-sync replicas than it waits for.</source>
            <translation>主節點的半同步副本數量少於所需確認數。</translation>
        </message>
        <message>
            <source>A replica lacks transactions, and will not get them.</source>
            <translation>有副本缺少交易，而且不會再取得它們。</translation>
        </message>
        <message>
            <source>Another cluster has the alias that this master suggests.</source>
            <translation>另一個叢集佔用了此主節點建議的別名。</translation>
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
            <translation>全部伺服器</translation>
        </message>
        <message>
            <source>Facts</source>
            <translation>基本資料</translation>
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
            <translation>領導節點</translation>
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
            <source>Nothing is wrong.</source>
            <translation>一切正常。</translation>
        </message>
        <message>
            <source>Recoveries</source>
            <translation>復原紀錄</translation>
        </message>
        <message>
            <source>Choose a cluster or a server to read about it here.</source>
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
            <source>another operator</source>
            <translation>另一位操作人員</translation>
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
            <source>Baton stops watching, and the server is not touched. If another server still names it as its master or replica, Baton finds it again.</source>
            <translation>Baton 停止監視，不會更動伺服器本身。如果其他伺服器仍將它列為主節點或副本，Baton 會再次發現它。</translation>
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
            <source>Leave the demo fleet</source>
            <translation>離開示範環境</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>中斷連線</translation>
        </message>
        <message>
            <source>Automatic recoveries are off</source>
            <translation>自動復原已關閉</translation>
        </message>
        <message>
            <source>Automatic recoveries are on</source>
            <translation>自動復原已開啟</translation>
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
    </context>
    <context>
        <name>Inspector</name>
        <message>
            <source>Inspector</source>
            <translation>詳細資料</translation>
        </message>
    </context>
    <context>
        <name>LagPart</name>
        <message>
            <source>Lag</source>
            <translation>延遲</translation>
        </message>
        <message>
            <source>unknown while it does not replicate</source>
            <translation>未在複寫，延遲不明</translation>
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
            <source>not replicating, with the error's number</source>
            <translation>複寫已停止，附錯誤代碼</translation>
        </message>
        <message>
            <source>unreachable, on hatched ground</source>
            <translation>無法連線，底紋為斜線</translation>
        </message>
        <message>
            <source>hanging: accepts, but does not answer</source>
            <translation>停滯：接受連線但不回應</translation>
        </message>
        <message>
            <source>alive, but refuses Baton</source>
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
            <source>lost in a recovery</source>
            <translation>在復原中遭淘汰</translation>
        </message>
        <message>
            <source>errant transactions</source>
            <translation>異常交易</translation>
        </message>
        <message>
            <source>a master that is read-only</source>
            <translation>唯讀的主節點</translation>
        </message>
        <message>
            <source>replicates</source>
            <translation>正在複寫</translation>
        </message>
        <message>
            <source>replicates, semi-synchronous</source>
            <translation>正在半同步複寫</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>connecting, or the master is not reachable</source>
            <translation>正在連線，或主節點無法連線</translation>
        </message>
        <message>
            <source>Legend</source>
            <translation>圖例</translation>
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
            <source>For ten minutes nobody else can begin a maintenance, and Baton does not recover the server. Baton's own plans lock servers too; those locks end with the plan.</source>
            <translation>十分鐘內其他人不能開始維護鎖定，Baton 也不復原該伺服器。Baton 自己的計畫也會鎖定伺服器；這些鎖定隨計畫結束。</translation>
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
    </context>
    <context>
        <name>MoveLayer</name>
        <message>
            <source>Another change is running. It has to end first.</source>
            <translation>另一項變更正在執行，須等它結束。</translation>
        </message>
        <message>
            <source>Asking where it can go…</source>
            <translation>正在詢問可以移到哪裡…</translation>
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
            <source>What is configured</source>
            <translation>已設定的項目</translation>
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
            <source>Nothing has these words.</source>
            <translation>沒有包含這些字詞的項目。</translation>
        </message>
        <message>
            <source>the default</source>
            <translation>預設值</translation>
        </message>
        <message>
            <source>read at the start only</source>
            <translation>僅在啟動時讀取</translation>
        </message>
        <message>
            <source>It does not count: %1</source>
            <translation>此設定不生效：%1</translation>
        </message>
        <message>
            <source>follows</source>
            <translation>跟隨節點</translation>
        </message>
        <message>
            <source>leads</source>
            <translation>領導節點</translation>
        </message>
        <message>
            <source>leads since %1</source>
            <translation>自 %1 起為領導節點</translation>
        </message>
        <message>
            <source>as this machine's</source>
            <translation>與本機一致</translation>
        </message>
        <message>
            <source>%1 ahead of this machine's</source>
            <translation>比本機快 %1</translation>
        </message>
        <message>
            <source>%1 behind this machine's</source>
            <translation>比本機慢 %1</translation>
        </message>
        <message>
            <source>not known: connect with its address, too</source>
            <translation>未知：連線時請一併填寫它的位址</translation>
        </message>
        <message>
            <source>Unreachable. Start it, or remove it with raft-remove-peer.</source>
            <translation>無法連線。請啟動它，或用 raft-remove-peer 移除。</translation>
        </message>
        <message>
            <source>not healthy</source>
            <translation>狀態異常</translation>
        </message>
    </context>
    <context>
        <name>Notices</name>
        <message>
            <source>No news from Baton</source>
            <translation>沒有 Baton 的消息</translation>
        </message>
        <message numerus="yes">
            <source>%n new failure(s)</source>
            <translation>
                <numerusform>%n 個新故障</numerusform>
            </translation>
        </message>
        <message>
            <source>The recovery of %1 has failed.</source>
            <translation>%1 的復原失敗了。</translation>
        </message>
        <message>
            <source>The recovery of %1 has ended.</source>
            <translation>%1 的復原已結束。</translation>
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
            <translation>%1 已被取代，但有人重新允許它寫入：Baton 不作變更。</translation>
        </message>
        <message>
            <source>No replica could tell whether %1 is down: they are in downtime, stopped or away.</source>
            <translation>沒有副本能判斷 %1 是否已失效：它們處於維護時段、已停止或沒有回應。</translation>
        </message>
        <message>
            <source>There is no recovery for %1 on %2.</source>
            <translation>%2 上的 %1 沒有對應的復原方式。</translation>
        </message>
        <message>
            <source>%1 was replaced: Baton makes it read-only, and tries until it holds.</source>
            <translation>%1 已被取代：Baton 正將其設為唯讀，並會持續嘗試到生效為止。</translation>
        </message>
        <message>
            <source>%1 may take writes on purpose, so Baton leaves it so.</source>
            <translation>%1 可能是刻意可寫入的，因此 Baton 不作變更。</translation>
        </message>
        <message>
            <source>Baton does not know whether %1 is to take writes.</source>
            <translation>Baton 不知道 %1 是否應當可寫入。</translation>
        </message>
        <message>
            <source>%1 is in downtime until %2.</source>
            <translation>%1 處於維護時段，直到 %2。</translation>
        </message>
        <message>
            <source>All %1 replicas of %2 are in downtime.</source>
            <translation>%2 的全部 %1 個副本都處於維護時段。</translation>
        </message>
        <message>
            <source>%1 is in maintenance.</source>
            <translation>%1 已被維護鎖定。</translation>
        </message>
        <message>
            <source>This node does not lead; the leader recovers.</source>
            <translation>本節點不是領導節點；復原由領導節點執行。</translation>
        </message>
        <message>
            <source>The raft nodes have no quorum: %1.</source>
            <translation>raft 節點未達法定人數：%1。</translation>
        </message>
        <message>
            <source>The backend does not answer, so the recovery could not be recorded.</source>
            <translation>後端資料庫沒有回應，復原將無法記錄。</translation>
        </message>
        <message>
            <source>Recoveries are switched off for all clusters (disable-global-recoveries).</source>
            <translation>所有叢集的復原均已關閉 (disable-global-recoveries)。</translation>
        </message>
        <message>
            <source>%1 does not name the cluster %2 (alias %3).</source>
            <translation>%1 未包含叢集 %2（別名 %3）。</translation>
        </message>
        <message>
            <source>No replica has been asked yet whether %1 is down.</source>
            <translation>尚未向任何見證者詢問 %1 是否已失效。</translation>
        </message>
        <message>
            <source>The master has been found dead for %1; FailureConfirmationMilliseconds asks for %2.</source>
            <translation>證據已成立 %1，FailureConfirmationMilliseconds 要求 %2。</translation>
        </message>
        <message>
            <source>A raft node does not answer, and may be cut off together with %1; FenceMasterOnIsolation gives it %2 to make that read-only.</source>
            <translation>有 raft 節點沒有回應，可能與 %1 一同被隔離；FenceMasterOnIsolation 給該節點 %2 將其設為唯讀。</translation>
        </message>
        <message>
            <source>This has been so for %1; Baton acts when it stays so for %2.</source>
            <translation>此狀態已持續 %1；持續滿 %2 後 Baton 才會處理。</translation>
        </message>
        <message>
            <source>%1 is not set.</source>
            <translation>%1 未啟用。</translation>
        </message>
        <message>
            <source>A session has locked the tables of %1, and no other master would change that.</source>
            <translation>%1 的資料表已被某個工作階段鎖定，更換主節點也無濟於事。</translation>
        </message>
        <message>
            <source>No replica acknowledges what %1 commits, so none is known to have it.</source>
            <translation>沒有副本確認 %1 提交的內容，因此不知道哪個副本擁有它。</translation>
        </message>
        <message>
            <source>A recovery of %1 is running.</source>
            <translation>%1 的復原正在進行。</translation>
        </message>
        <message>
            <source>Recovery %1 blocks another one of the cluster %2 for %3 (RecoveryPeriodBlockSeconds).</source>
            <translation>復原 %1 在 %3 內阻止叢集 %2 再次復原 (RecoveryPeriodBlockSeconds)。</translation>
        </message>
        <message>
            <source>Baton runs with --noop: the plan is recorded and nothing is changed.</source>
            <translation>Baton 以 --noop 執行：只記錄計畫，不做任何變更。</translation>
        </message>
        <message>
            <source>Baton runs with --noop: it would restart the receiver of %1 to learn whether the master is dead; the plan is recorded and nothing is changed.</source>
            <translation>Baton 以 --noop 執行：本應重新啟動 %1 的接收執行緒以判斷主節點是否已失效；只記錄計畫，不做任何變更。</translation>
        </message>
        <message>
            <source>Set %1 to true.</source>
            <translation>將 %1 設為 true。</translation>
        </message>
        <message>
            <source>Set %1 to how long that may last, or replace the master yourself: recover -i %2</source>
            <translation>將 %1 設為允許持續的時長，或自行更換主節點：recover -i %2</translation>
        </message>
        <message>
            <source>Start replicas that acknowledge, or switch semi-sync off on the master.</source>
            <translation>啟動會確認的副本，或在主節點上關閉半同步。</translation>
        </message>
        <message>
            <source>Set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to 0 there; a master needs it, a replica does not.</source>
            <translation>請在該伺服器上將 rpl_semi_sync_master_enabled（rpl_semi_sync_source_enabled）設為 0；主節點需要它，副本不需要。</translation>
        </message>
        <message>
            <source>If it is to be the master again, make its successor read-only and end its downtime.</source>
            <translation>如果要讓它重新成為主節點，請先將其繼任者設為唯讀，再結束它的維護時段。</translation>
        </message>
        <message>
            <source>If it is to be the master again, switch to it: graceful-master-takeover-auto -i %1 -d %1</source>
            <translation>如果要讓它重新成為主節點，請切換到它：graceful-master-takeover-auto -i %1 -d %1</translation>
        </message>
        <message>
            <source>set-read-only -i %1 ends that; if it is on purpose, a downtime silences this.</source>
            <translation>set-read-only -i %1 可結束此狀態；如果是刻意的，維護時段會使此提示靜默。</translation>
        </message>
        <message>
            <source>set-read-only -i %1 ends that; a downtime silences this, but then Baton does not recover when %1 dies.</source>
            <translation>set-read-only -i %1 可結束此狀態；維護時段會使此提示靜默，但 %1 故障時 Baton 將不會復原。</translation>
        </message>
        <message>
            <source>rejoin -i %1 lets it follow its successor; if it is to stay alone, forget it (forget -i %1), or a downtime silences this.</source>
            <translation>rejoin -i %1 可使其跟隨繼任的主節點；如果要讓它保持獨立，請將其移除（forget -i %1），或用維護時段使此提示靜默。</translation>
        </message>
        <message>
            <source>%1 may only be stalled; Baton waits %2 more (%3).</source>
            <translation>%1 可能只是暫時停頓；Baton 再等待 %2（%3）。</translation>
        </message>
        <message>
            <source>%1 belongs to a group, which chooses its writable servers itself.</source>
            <translation>%1 屬於一個群組，可寫伺服器由該群組自行決定。</translation>
        </message>
        <message>
            <source>Make one of them read-only (set-read-only); if they are separate on purpose, give each cluster its own alias.</source>
            <translation>請將其中一台設為唯讀（set-read-only）；如果是有意拆分，請為每個叢集設定各自的別名。</translation>
        </message>
        <message>
            <source>rejoin -i %1 moves it to the new master.</source>
            <translation>rejoin -i %1 可將其移到新主節點之下。</translation>
        </message>
        <message>
            <source>set-writeable -i %1 lets it take writes.</source>
            <translation>set-writeable -i %1 可使其接受寫入。</translation>
        </message>
        <message>
            <source>End what is in the way, or stop the server.</source>
            <translation>結束造成阻礙的工作階段，或停止該伺服器。</translation>
        </message>
        <message>
            <source>End the downtime, or force the recovery.</source>
            <translation>結束維護時段，或強制復原。</translation>
        </message>
        <message>
            <source>End the maintenance, or force the recovery.</source>
            <translation>解除維護鎖定，或強制復原。</translation>
        </message>
        <message>
            <source>Start the other raft nodes, or mend the network to them.</source>
            <translation>請啟動其他 raft 節點，或修復通往它們的網路。</translation>
        </message>
        <message>
            <source>Restore the backend database.</source>
            <translation>請恢復後端資料庫。</translation>
        </message>
        <message>
            <source>Run enable-global-recoveries, or force the recovery.</source>
            <translation>執行 enable-global-recoveries，或強制復原。</translation>
        </message>
        <message>
            <source>Add the cluster or "*" to %1, or force the recovery.</source>
            <translation>將該叢集或 "*" 加入 %1，或強制復原。</translation>
        </message>
        <message>
            <source>Acknowledge that recovery, or force this one.</source>
            <translation>確認那次復原，或強制執行這一次。</translation>
        </message>
        <message>
            <source>Let Baton in again.</source>
            <translation>請重新允許 Baton 登入。</translation>
        </message>
        <message>
            <source>Restore the connection between Baton and %1.</source>
            <translation>請恢復 Baton 與 %1 之間的連線。</translation>
        </message>
        <message>
            <source>Check Baton's own network first.</source>
            <translation>請先檢查 Baton 自身的網路。</translation>
        </message>
        <message>
            <source>End the downtime of a replica, or force the failover.</source>
            <translation>結束某個副本的維護時段，或強制容錯移轉。</translation>
        </message>
        <message>
            <source>Check the name and the grants under which Baton knows it.</source>
            <translation>請檢查 Baton 所用的名稱和權限。</translation>
        </message>
        <message>
            <source>Start its replication (or let Baton in), or put it into downtime.</source>
            <translation>啟動其複寫（或允許 Baton 登入），或將其設為維護時段。</translation>
        </message>
        <message>
            <source>Make sure that the master is dead, then force the failover.</source>
            <translation>確認主節點已失效後，強制容錯移轉。</translation>
        </message>
        <message>
            <source>%1 answers.</source>
            <translation>%1 有回應。</translation>
        </message>
        <message>
            <source>%1 is up, but refuses Baton: %2</source>
            <translation>%1 仍在執行，但拒絕 Baton：%2。</translation>
        </message>
        <message>
            <source>%1 has not been asked yet.</source>
            <translation>尚未詢問 %1。</translation>
        </message>
        <message>
            <source>%1 has to be asked again.</source>
            <translation>需要再次詢問 %1。</translation>
        </message>
        <message>
            <source>What is known of %1 is older than Baton's start, suspension or clock jump %2 ago.</source>
            <translation>關於 %1 的已知資訊早於 %2 前 Baton 的啟動、暫停或時鐘跳變。</translation>
        </message>
        <message>
            <source>%1 is not known in the cluster %2.</source>
            <translation>叢集 %2 中沒有 %1。</translation>
        </message>
        <message>
            <source>%1 does not answer Baton, but is up: %2</source>
            <translation>%1 不回應 Baton，但仍在執行：%2。</translation>
        </message>
        <message>
            <source>%1 has no replicas that could tell whether it is down.</source>
            <translation>%1 沒有可以作證的副本。</translation>
        </message>
        <message>
            <source>None of the %1 replicas of %2 answers Baton.</source>
            <translation>%2 的 %1 個副本均不回應 Baton。</translation>
        </message>
        <message>
            <source>All %1 replicas of %2 that answer are in downtime.</source>
            <translation>%2 的 %1 個有回應的副本都處於維護時段。</translation>
        </message>
        <message>
            <source>%1 has never answered Baton, so its silence proves nothing.</source>
            <translation>%1 從未回應過 Baton，因此其沉默不代表任何問題。</translation>
        </message>
        <message>
            <source>%1 of %2 replicas of %3 have not answered yet: %4</source>
            <translation>%3 的 %2 個副本中還有 %1 個未作證：%4。</translation>
        </message>
        <message>
            <source>All %1 replicas asked cannot reach %2: %3</source>
            <translation>被詢問的 %1 個副本都無法連線到 %2：%3。</translation>
        </message>
        <message>
            <source>%1 cannot tell whether %2 is down.</source>
            <translation>%1 無法為 %2 作證。</translation>
        </message>
        <message>
            <source>%1 is up: it answers over a new connection, but keeps a question waiting: %2</source>
            <translation>%1 存活：它應答新連線，但讓一個查詢一直等待：%2</translation>
        </message>
        <message>
            <source>A new connection to %1 is being tried.</source>
            <translation>正在嘗試與 %1 建立新連線。</translation>
        </message>
        <message>
            <source>SHOW PROCESSLIST on %1 tells which session holds the lock, such as a backup, FLUSH TABLES WITH READ LOCK or an old dump thread: end it, or wait.</source>
            <translation>在 %1 上執行 SHOW PROCESSLIST 可看到哪個工作階段持有鎖，例如備份、FLUSH TABLES WITH READ LOCK 或舊的 dump 執行緒：請結束它，或等待。</translation>
        </message>
        <message>
            <source>Not counted, because they cannot tell: %1</source>
            <translation>未計入（無從得知）：%1</translation>
        </message>
        <message>
            <source>A receiver was restarted and did not connect; %1 must be asked again.</source>
            <translation>已重新啟動一個接收執行緒，但未能連線；需要再次詢問 %1。</translation>
        </message>
        <message>
            <source>%1; none of the other %2 replicas asked receives anything from the master.</source>
            <translation>%1；其餘 %2 個被詢問的副本都收不到主節點的訊息。</translation>
        </message>
        <message>
            <source>%1 of %2 replicas asked report that %3 is down; the others: %4</source>
            <translation>被詢問的 %2 個副本中有 %1 個說 %3 已失效；其餘則不然：%4。</translation>
        </message>
        <message>
            <source>The next receiver may be restarted as a test in %1.</source>
            <translation>%1 後才可再重新啟動一個接收執行緒進行測試。</translation>
        </message>
        <message>
            <source>No receiver may be restarted as a test.</source>
            <translation>沒有可以為測試而重新啟動的接收執行緒。</translation>
        </message>
        <message>
            <source>%1 is not read-only yet; in the way: %2</source>
            <translation>%1 尚未變為唯讀；造成阻礙的是：%2</translation>
        </message>
    </context>
    <context>
        <name>PlanChecks</name>
        <message>
            <source>Checks</source>
            <translation>檢查</translation>
        </message>
        <message>
            <source>Writes go on</source>
            <translation>寫入不中斷</translation>
        </message>
        <message>
            <source>Nobody can write for about %1</source>
            <translation>無法寫入的時間：約 %1</translation>
        </message>
        <message>
            <source>Method: %1</source>
            <translation>方式：%1</translation>
        </message>
        <message>
            <source>Not %1: %2</source>
            <translation>未採用：%1（%2）</translation>
        </message>
        <message>
            <source>Nobody can write until it is allowed again</source>
            <translation>直到重新允許寫入之前，誰都不能寫入</translation>
        </message>
        <message>
            <source>Nobody can write until the new master is there</source>
            <translation>新主節點就緒之前誰都不能寫入</translation>
        </message>
    </context>
    <context>
        <name>PlanFooter</name>
        <message>
            <source>Writes stop. Type the cluster's name to go on: %1</source>
            <translation>寫入將中斷。若要繼續，請輸入叢集名稱：%1</translation>
        </message>
        <message>
            <source>Cannot be taken back: %1</source>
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
            <source>Running…</source>
            <translation>正在執行…</translation>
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
            <source>This deletes data for good. Type the server's name to go on: %1</source>
            <translation>這會永久刪除資料。輸入伺服器名稱以繼續：%1</translation>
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
            <source>No longer: %1</source>
            <translation>不再需要：%1</translation>
        </message>
    </context>
    <context>
        <name>PlanOutcome</name>
        <message>
            <source>The service is working out what it takes…</source>
            <translation>服務正在擬定計畫…</translation>
        </message>
        <message>
            <source>It is being carried out</source>
            <translation>正在執行</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Refused. Everything is as it was.</source>
            <translation>已拒絕。一切維持原狀。</translation>
        </message>
        <message>
            <source>Failed. Everything was taken back.</source>
            <translation>失敗。所有變更均已撤銷。</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失敗</translation>
        </message>
        <message>
            <source>Done. Nobody could write for %1</source>
            <translation>已完成。停止寫入的時間為 %1</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重試</translation>
        </message>
        <message>
            <source>End session %1…</source>
            <translation>結束工作階段 %1…</translation>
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
            <translation>結果未知：連線已斷開。正在等待領導節點的記錄…</translation>
        </message>
        <message>
            <source>Result unknown: the connection was lost. Check the audit before you try again.</source>
            <translation>結果未知：連線已斷開。重試前請檢視稽核。</translation>
        </message>
    </context>
    <context>
        <name>PlanSheet</name>
        <message>
            <source>Plan</source>
            <translation>計畫</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>As a command</source>
            <translation>對應的命令</translation>
        </message>
        <message>
            <source>Copy the command</source>
            <translation>複製命令</translation>
        </message>
        <message>
            <source>This takes back: %1</source>
            <translation>將撤銷：%1</translation>
        </message>
    </context>
    <context>
        <name>PlanStep</name>
        <message>
            <source>From here on nothing is taken back</source>
            <translation>從這裡起不再撤銷</translation>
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
            <translation>隔離叢集</translation>
        </message>
        <message>
            <source>End the fence</source>
            <translation>解除隔離</translation>
        </message>
        <message>
            <source>Release the commits that wait on %1</source>
            <translation>放行 %1 上等待的提交</translation>
        </message>
        <message>
            <source>Mark %1</source>
            <translation>標記 %1</translation>
        </message>
        <message>
            <source>Remove the mark of %1</source>
            <translation>移除 %1 的標記</translation>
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
            <source>The last change of %1 is taken back</source>
            <translation>撤銷 %1 的上一次變更</translation>
        </message>
        <message>
            <source>co-master of %1</source>
            <translation>與 %1 互為主節點</translation>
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
            <translation>記錄檔位置</translation>
        </message>
        <message>
            <source>co-masters</source>
            <translation>互為主節點</translation>
        </message>
        <message>
            <source>the same binary log</source>
            <translation>相同的二進位記錄檔</translation>
        </message>
        <message>
            <source>Run hooks</source>
            <translation>執行掛勾</translation>
        </message>
        <message>
            <source>Stop the receiver of %1</source>
            <translation>停止 %1 的接收執行緒</translation>
        </message>
        <message>
            <source>Let %1 apply what it has received</source>
            <translation>讓 %1 套用已接收的內容</translation>
        </message>
        <message>
            <source>Let %1 fetch from %2 what it lacks</source>
            <translation>讓 %1 從 %2 取得缺少的內容</translation>
        </message>
        <message>
            <source>Give %1 what the logs of %2 hold</source>
            <translation>把 %2 記錄檔中的內容交給 %1</translation>
        </message>
        <message>
            <source>Make %1 read-only</source>
            <translation>將 %1 設為唯讀</translation>
        </message>
        <message>
            <source>Stop the replication of %1</source>
            <translation>停止 %1 的複寫</translation>
        </message>
        <message>
            <source>Let %1 forget its master</source>
            <translation>清除 %1 的主節點設定</translation>
        </message>
        <message>
            <source>Let %1 wait for acknowledgements</source>
            <translation>讓 %1 等待半同步確認</translation>
        </message>
        <message>
            <source>Let %1 take writes</source>
            <translation>讓 %1 接受寫入</translation>
        </message>
        <message>
            <source>Let %1 replicate from %2</source>
            <translation>讓 %1 從 %2 複寫</translation>
        </message>
        <message>
            <source>Start the replication of %1</source>
            <translation>啟動 %1 的複寫</translation>
        </message>
        <message>
            <source>Wait until %1 has what %2 has received</source>
            <translation>等待 %1 擁有 %2 已接收的內容</translation>
        </message>
        <message>
            <source>Bring %1 to the place of its new master</source>
            <translation>讓 %1 到達其新主節點的位置</translation>
        </message>
        <message>
            <source>Bring %1 to the place of %2</source>
            <translation>讓 %1 到達 %2 的位置</translation>
        </message>
        <message>
            <source>Attach %1 to its master again</source>
            <translation>將 %1 重新接回其主節點</translation>
        </message>
        <message>
            <source>Detach %1 from its master</source>
            <translation>將 %1 與其主節點分離</translation>
        </message>
        <message>
            <source>Begin a downtime of %1</source>
            <translation>開始 %1 的維護時段</translation>
        </message>
        <message>
            <source>End the downtime of %1</source>
            <translation>結束 %1 的維護時段</translation>
        </message>
        <message>
            <source>Let the cluster's name follow its master</source>
            <translation>讓叢集名稱跟隨其主節點</translation>
        </message>
        <message>
            <source>Ask all servers again, and plan the rest anew</source>
            <translation>重新詢問所有伺服器，並重新擬定其餘計畫</translation>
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
            <source>taken back</source>
            <translation>已撤銷</translation>
        </message>
        <message>
            <source>skipped</source>
            <translation>已略過</translation>
        </message>
        <message>
            <source>The service takes no changes here: your user may only read, or the service is read-only. Who may write is set there: HTTPAuthUser, PowerAuthUsers, PowerAuthGroups, ReadOnly.</source>
            <translation>服務在這裡不接受變更：你的使用者只能讀取，或者服務是唯讀的。誰可以寫入由服務的設定決定：HTTPAuthUser、PowerAuthUsers、PowerAuthGroups、ReadOnly。</translation>
        </message>
        <message>
            <source>This node does not lead. Connect to %1.</source>
            <translation>此節點不是領導節點。請連線到 %1。</translation>
        </message>
        <message>
            <source>The service could not be asked: %1</source>
            <translation>無法詢問服務：%1</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>無法詢問服務。</translation>
        </message>
        <message>
            <source>%1 becomes the master in place of %2</source>
            <translation>%1 取代 %2 成為主節點</translation>
        </message>
        <message>
            <source>master in place of %1</source>
            <translation>取代 %1 成為主節點</translation>
        </message>
        <message>
            <source>Wait for open work on %1</source>
            <translation>等待 %1 上未完成的工作</translation>
        </message>
        <message>
            <source>Begin a new binary log on %1</source>
            <translation>在 %1 上開始新的二進位記錄檔</translation>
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
            <translation>二進位記錄檔</translation>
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
            <source>Apply all, then stop</source>
            <translation>全部套用後停止</translation>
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
            <source>Use coordinates</source>
            <translation>使用記錄檔位置</translation>
        </message>
        <message>
            <source>Forget the master</source>
            <translation>清除主節點設定</translation>
        </message>
        <message>
            <source>Delay</source>
            <translation>延後複寫</translation>
        </message>
        <message>
            <source>Read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>Allow writes</source>
            <translation>允許寫入</translation>
        </message>
        <message>
            <source>Begin a new one</source>
            <translation>開始新的記錄檔</translation>
        </message>
        <message>
            <source>Write them empty on the master</source>
            <translation>在主節點上寫為空交易</translation>
        </message>
        <message>
            <source>Erase them from its logs</source>
            <translation>從它的記錄檔中清除</translation>
        </message>
        <message>
            <source>Wait for replicas</source>
            <translation>等待副本確認</translation>
        </message>
        <message>
            <source>Do not wait</source>
            <translation>不等待</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>傳送確認</translation>
        </message>
        <message>
            <source>Do not acknowledge</source>
            <translation>不傳送確認</translation>
        </message>
        <message>
            <source>End its statement</source>
            <translation>結束其陳述式</translation>
        </message>
        <message>
            <source>Make %1 read-only, and end the sessions that are in the way</source>
            <translation>將 %1 設為唯讀，並中斷妨礙的工作階段</translation>
        </message>
        <message>
            <source>Let %1 leave out what it stopped at</source>
            <translation>讓 %1 略過使其停止的交易</translation>
        </message>
        <message>
            <source>Change how %1 finds its place</source>
            <translation>變更 %1 的定位方式</translation>
        </message>
        <message>
            <source>Begin the binary logs of %1 anew</source>
            <translation>讓 %1 的二進位記錄檔重新開始</translation>
        </message>
        <message>
            <source>Write empty transactions on %1</source>
            <translation>在 %1 上寫入空交易</translation>
        </message>
        <message>
            <source>Delete binary logs of %1</source>
            <translation>刪除 %1 的二進位記錄檔</translation>
        </message>
        <message>
            <source>Set the delay of %1</source>
            <translation>設定 %1 的延後複寫</translation>
        </message>
        <message>
            <source>Change semi-sync on %1</source>
            <translation>變更 %1 的半同步</translation>
        </message>
        <message>
            <source>End a statement on %1</source>
            <translation>結束 %1 上的一個陳述式</translation>
        </message>
        <message>
            <source>%1 becomes the master in place of %2, whatever state that one is in</source>
            <translation>%1 取代 %2 成為主節點，無論後者處於何種狀態</translation>
        </message>
        <message>
            <source>%1 is replaced, whatever state it is in</source>
            <translation>取代 %1，無論它處於何種狀態</translation>
        </message>
        <message>
            <source>Replace the master by force</source>
            <translation>強制取代主節點</translation>
        </message>
        <message>
            <source>By the best replica</source>
            <translation>由最好的副本接替</translation>
        </message>
        <message>
            <source>By this replica</source>
            <translation>由此副本接替</translation>
        </message>
        <message>
            <source>Replace all data of %1 by those of %2</source>
            <translation>以 %2 的資料取代 %1 的所有資料</translation>
        </message>
        <message>
            <source>See that %1 has nothing of its own</source>
            <translation>確認 %1 沒有自己獨有的內容</translation>
        </message>
        <message>
            <source>Delete old ones</source>
            <translation>刪除舊記錄檔</translation>
        </message>
        <message>
            <source>End it</source>
            <translation>結束工作階段</translation>
        </message>
        <message>
            <source>End a session on %1</source>
            <translation>結束 %1 上的一個工作階段</translation>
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
            <source>%1, until somebody ends it</source>
            <translation>%1，直到有人結束</translation>
        </message>
        <message>
            <source>%1, until %2</source>
            <translation>%1，到 %2</translation>
        </message>
        <message>
            <source>A recovery replaced it. If you end or change this downtime, Baton no longer makes it read-only when it comes back as a master.</source>
            <translation>它已在一次復原中被取代。如果結束或變更這個維護時段，它以主節點身分回來時，Baton 不再把它設為唯讀。</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>還有 %n 部</numerusform>
            </translation>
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
            <translation>所有叢集</translation>
        </message>
        <message>
            <source>All data centres</source>
            <translation>所有資料中心</translation>
        </message>
        <message>
            <source>Any owner of a downtime</source>
            <translation>任何維護時段負責人</translation>
        </message>
        <message>
            <source>No problem fits the filters.</source>
            <translation>沒有符合篩選條件的問題。</translation>
        </message>
        <message>
            <source>No server has a problem.</source>
            <translation>沒有伺服器有問題。</translation>
        </message>
        <message>
            <source>Cannot wait</source>
            <translation>需要立即處理</translation>
        </message>
        <message>
            <source>Can wait</source>
            <translation>可以稍後處理</translation>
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
            <source>Promotion of %1</source>
            <translation>%1 的提升規則</translation>
        </message>
        <message numerus="yes">
            <source>Promotion of %n server(s)</source>
            <translation>
                <numerusform>%n 部伺服器的提升規則</numerusform>
            </translation>
        </message>
        <message>
            <source>When a master dies, which of its replicas takes over? A rule costs no transaction: a preferred replica first fetches what it lacks.</source>
            <translation>主節點當機時，由哪個副本接替？規則不會遺失交易：優先的副本會先補齊缺少的交易。</translation>
        </message>
        <message>
            <source>Prefer</source>
            <translation>優先</translation>
        </message>
        <message>
            <source>before others that are as good</source>
            <translation>在條件相同的副本中優先</translation>
        </message>
        <message>
            <source>No rule</source>
            <translation>無規則</translation>
        </message>
        <message>
            <source>as good as any</source>
            <translation>與其他副本相同</translation>
        </message>
        <message>
            <source>Rather not</source>
            <translation>盡量避免</translation>
        </message>
        <message>
            <source>after others that are as good</source>
            <translation>排在條件相同的副本之後</translation>
        </message>
        <message>
            <source>Never</source>
            <translation>絕不</translation>
        </message>
        <message>
            <source>it is no candidate</source>
            <translation>不列為候選</translation>
        </message>
        <message>
            <source>The service forgets a rule after a while (CandidateInstanceExpireMinutes, 60 as shipped). Whoever needs it for longer registers it again by a job.</source>
            <translation>服務會在一段時間後刪除規則（CandidateInstanceExpireMinutes，預設 60 分鐘）。如需更久，請用排程工作重新登記。</translation>
        </message>
    </context>
    <context>
        <name>PurgeDialog</name>
        <message>
            <source>Binary logs of %1</source>
            <translation>%1 的二進位記錄檔</translation>
        </message>
        <message>
            <source>Delete the older %1…</source>
            <translation>刪除更早的 %1…</translation>
        </message>
        <message>
            <source>This is the oldest one.</source>
            <translation>這是最早的一個。</translation>
        </message>
        <message>
            <source>Delete those older than</source>
            <translation>刪除超過此時間的記錄檔</translation>
        </message>
        <message numerus="yes">
            <source>%n day(s)…</source>
            <translation>
                <numerusform>%n 天…</numerusform>
            </translation>
        </message>
        <message>
            <source>Nothing is older</source>
            <translation>沒有更早的記錄檔</translation>
        </message>
    </context>
    <context>
        <name>ReadingNote</name>
        <message>
            <source>Asking…</source>
            <translation>正在查詢…</translation>
        </message>
        <message>
            <source>Only users who may write can see this.</source>
            <translation>只有具備寫入權限的使用者才能檢視。</translation>
        </message>
    </context>
    <context>
        <name>RecoveriesPage</name>
        <message>
            <source>Recoveries</source>
            <translation>復原</translation>
        </message>
        <message>
            <source>Save everything that is recorded</source>
            <translation>儲存所有記錄</translation>
        </message>
        <message>
            <source>Save the steps as a table</source>
            <translation>將步驟儲存為表格</translation>
        </message>
        <message>
            <source>Report</source>
            <translation>報告</translation>
        </message>
        <message>
            <source>Save a page to be printed</source>
            <translation>儲存可列印的頁面</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在詢問…</translation>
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
            <source>Noted meanwhile</source>
            <translation>期間的記錄</translation>
        </message>
        <message>
            <source>Nothing was recovered yet</source>
            <translation>尚無復原</translation>
        </message>
        <message>
            <source>Whatever Baton recovers from is told here, with each of its steps.</source>
            <translation>Baton 進行的每次復原及其各個步驟都會顯示在這裡。</translation>
        </message>
        <message>
            <source>%1 took over from %2</source>
            <translation>%1 已接替 %2</translation>
        </message>
        <message>
            <source>Began at %1</source>
            <translation>開始於 %1</translation>
        </message>
        <message>
            <source>Took %1</source>
            <translation>耗時 %1</translation>
        </message>
        <message>
            <source>Left behind: %1</source>
            <translation>未能跟隨：%1</translation>
        </message>
        <message>
            <source>Acknowledged by %1</source>
            <translation>由 %1 確認</translation>
        </message>
        <message>
            <source>After</source>
            <translation>時間</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>步驟</translation>
        </message>
        <message>
            <source>Outcome</source>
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
            <translation>復原紀錄</translation>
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
            <translation>開啟自動復原？</translation>
        </message>
        <message>
            <source>Switch automatic recoveries off?</source>
            <translation>關閉自動復原？</translation>
        </message>
        <message>
            <source>Baton recovers failed masters again, of all clusters that its filters name. A master that is down now may be replaced at once.</source>
            <translation>Baton 會再次復原發生故障的主節點，範圍是篩選條件指定的所有叢集。目前當機的主節點可能會立即被取代。</translation>
        </message>
        <message>
            <source>Baton still detects and reports failures, and recovers no cluster until somebody switches it on again.</source>
            <translation>Baton 仍會偵測並回報故障，但在有人重新開啟之前不復原任何叢集。</translation>
        </message>
        <message>
            <source>Switch on</source>
            <translation>開啟自動復原</translation>
        </message>
        <message>
            <source>Switch off</source>
            <translation>停用自動復原</translation>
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
            <source>The service takes no changes here: your user may only read, or the service is read-only. Who may write is set there: HTTPAuthUser, PowerAuthUsers, PowerAuthGroups, ReadOnly.</source>
            <translation>服務在這裡不接受變更：你的使用者只能讀取，或者服務是唯讀的。誰可以寫入由服務的設定決定：HTTPAuthUser、PowerAuthUsers、PowerAuthGroups、ReadOnly。</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>無法詢問服務。</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: there is no service to ask.</source>
            <translation>示範環境使用錄製的資料：沒有服務可以詢問。</translation>
        </message>
        <message>
            <source>The service refused.</source>
            <translation>服務拒絕了。</translation>
        </message>
    </context>
    <context>
        <name>ReturnedBanner</name>
        <message>
            <source>The old master %1 is back. It has nothing that %2 has not.</source>
            <translation>舊主節點 %1 回來了。它的資料 %2 都有。</translation>
        </message>
        <message>
            <source>The old master %1 is back.</source>
            <translation>舊主節點 %1 回來了。</translation>
        </message>
        <message>
            <source>Let it follow %1…</source>
            <translation>讓它跟隨 %1…</translation>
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
            <source>Nothing has this name.</source>
            <translation>沒有符合的名稱。</translation>
        </message>
        <message>
            <source>Find or do something</source>
            <translation>搜尋或執行操作</translation>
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
            <source>Key %1</source>
            <translation>按鍵 %1</translation>
        </message>
        <message>
            <source>More</source>
            <translation>更多</translation>
        </message>
        <message>
            <source>Also the right mouse button on a server</source>
            <translation>也可以在伺服器上按滑鼠右鍵</translation>
        </message>
        <message>
            <source>Until tomorrow…</source>
            <translation>到明天…</translation>
        </message>
        <message>
            <source>A downtime until 9:00 tomorrow, with the reason that you gave last</source>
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
            <source>%1 of %2 answered</source>
            <translation>%2 部中已有 %1 部回覆</translation>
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
            <source>takes writes</source>
            <translation>接受寫入</translation>
        </message>
        <message>
            <source>Fix the cause, then start replication. Skipping leaves this replica with other data than its master.</source>
            <translation>請先排除原因，再啟動複寫。跳過交易會使此副本與主節點資料不一致。</translation>
        </message>
    </context>
    <context>
        <name>ServerMarksList</name>
        <message>
            <source>Marks</source>
            <translation>標記</translation>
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
            <source>Lost in a recovery</source>
            <translation>在復原中遭淘汰</translation>
        </message>
        <message>
            <source>A recovery replaced it. Look at its data before you let it replicate again.</source>
            <translation>它已在一次復原中遭取代。重新加入複寫前，請先檢查其資料。</translation>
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
    </context>
    <context>
        <name>SessionsDialog</name>
        <message>
            <source>Sessions of %1</source>
            <translation>%1 的工作階段</translation>
        </message>
        <message>
            <source>It has no sessions.</source>
            <translation>它沒有工作階段。</translation>
        </message>
    </context>
    <context>
        <name>SilencedPart</name>
        <message>
            <source>What it silences</source>
            <translation>將不再警示和處理的事項</translation>
        </message>
        <message>
            <source>No problem is open there now.</source>
            <translation>那裡目前沒有問題。</translation>
        </message>
        <message>
            <source>No problem is open there now, and no automatic recovery depends on it.</source>
            <translation>那裡目前沒有問題，也沒有自動復原受它影響。</translation>
        </message>
        <message>
            <source>If %1 fails, Baton does not move its replicas.</source>
            <translation>如果 %1 發生故障，Baton 不會移動它的副本。</translation>
        </message>
        <message>
            <source>Then all replicas of %1 are in downtime. If it fails, no replica can confirm that, and Baton promotes none of them.</source>
            <translation>這樣 %1 的所有副本都在維護時段中。如果它發生故障，沒有誰能確認，Baton 也不會提升其中任何一部。</translation>
        </message>
        <message>
            <source>Baton does not fail over %1 during a downtime: if it dies, its cluster has no master until you act.</source>
            <translation>維護時段期間，Baton 不對 %1 做容錯移轉：如果它當機，在你處理之前叢集沒有主節點。</translation>
        </message>
    </context>
    <context>
        <name>SpanChoice</name>
        <message>
            <source>Lasts</source>
            <translation>持續</translation>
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
            <translation>直到我結束</translation>
        </message>
        <message>
            <source>or 90m, 2h, 3d</source>
            <translation>或 90m、2h、3d</translation>
        </message>
        <message>
            <source>Write a number and a unit: 90m, 2h, 3d, 1w.</source>
            <translation>請輸入數字和單位：90m、2h、3d、1w。</translation>
        </message>
        <message>
            <source>Ends when somebody ends it.</source>
            <translation>直到有人結束。</translation>
        </message>
        <message>
            <source>Ends %1.</source>
            <translation>%1 結束。</translation>
        </message>
    </context>
    <context>
        <name>StateSentence</name>
        <message>
            <source>Baton knows its name, but it has never answered.</source>
            <translation>Baton 知道它的名稱，但它從未回應。</translation>
        </message>
        <message>
            <source>It does not answer.</source>
            <translation>它沒有回應。</translation>
        </message>
        <message>
            <source>It does not answer; it last did %1.</source>
            <translation>它沒有回應，最近一次回應在%1。</translation>
        </message>
        <message>
            <source>It accepts connections and does not answer.</source>
            <translation>它接受連線，但沒有回應。</translation>
        </message>
        <message>
            <source>It accepts connections and does not answer; it last did %1.</source>
            <translation>它接受連線，但沒有回應，最近一次回應在%1。</translation>
        </message>
        <message>
            <source>It is alive, but does not let Baton in.</source>
            <translation>它仍存活，但不允許 Baton 登入。</translation>
        </message>
        <message>
            <source>It cannot reach its master %1 and goes on trying.</source>
            <translation>它無法連線到主節點 %1，正在重試。</translation>
        </message>
        <message>
            <source>Replication stopped with an error.</source>
            <translation>複寫因錯誤而停止。</translation>
        </message>
        <message>
            <source>Replication is stopped.</source>
            <translation>複寫已停止。</translation>
        </message>
        <message>
            <source>It is %1 behind its master.</source>
            <translation>它落後主節點 %1。</translation>
        </message>
        <message>
            <source>It answers, but takes no writes.</source>
            <translation>它正常回應，但不接受寫入。</translation>
        </message>
        <message>
            <source>It answers and takes writes.</source>
            <translation>它正常回應並接受寫入。</translation>
        </message>
        <message>
            <source>It replicates, on purpose %1 late.</source>
            <translation>它正在複寫，依設定延後 %1。</translation>
        </message>
        <message>
            <source>It answers.</source>
            <translation>它正常回應。</translation>
        </message>
        <message>
            <source>It replicates.</source>
            <translation>它正在複寫。</translation>
        </message>
        <message>
            <source>It replicates, and takes writes too.</source>
            <translation>它在複寫，同時也接受寫入。</translation>
        </message>
        <message>
            <source>offline_mode is ON: applications cannot connect.</source>
            <translation>offline_mode 為 ON：應用程式無法連線。</translation>
        </message>
    </context>
    <context>
        <name>StatusBlock</name>
        <message>
            <source>Demo fleet</source>
            <translation>示範環境</translation>
        </message>
        <message>
            <source>%1 (leader %2)</source>
            <translation>%1（領導節點 %2）</translation>
        </message>
        <message>
            <source>live, heard %1</source>
            <translation>即時，%1更新</translation>
        </message>
        <message>
            <source>no news since %1</source>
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
            <source>Tag, as in backup or role=etl</source>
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
            <source>No tags yet. Baton decides nothing by tags: they are for you, your scripts and searches.</source>
            <translation>還沒有標籤。Baton 不依標籤做任何決定：標籤供你、你的指令碼和搜尋使用。</translation>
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
            <translation>%1 也當機了。確認這次移轉之前，它的容錯移轉會暫緩。</translation>
        </message>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>另有 %n 次</numerusform>
            </translation>
        </message>
        <message>
            <source>Fail over now…</source>
            <translation>立即移轉…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>Planned switch: %1 took over from %2 %3.</source>
            <translation>計畫性切換：%1 於 %3接替了 %2。</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>確認</translation>
        </message>
        <message>
            <source>Allows the next failover of this cluster</source>
            <translation>允許此叢集的下一次容錯移轉</translation>
        </message>
    </context>
    <context>
        <name>TendingDialog</name>
        <message>
            <source>Replication and logs of %1</source>
            <translation>%1 的複寫與記錄檔</translation>
        </message>
        <message>
            <source>Delay (s)</source>
            <translation>延後複寫（秒）</translation>
        </message>
        <message>
            <source>Look it up</source>
            <translation>查詢</translation>
        </message>
        <message>
            <source>Newest Pseudo-GTID entry</source>
            <translation>最新的 Pseudo-GTID 項目</translation>
        </message>
        <message>
            <source>Logs with errant transactions</source>
            <translation>含有異常交易的記錄檔</translation>
        </message>
        <message>
            <source>Asking…</source>
            <translation>正在查詢…</translation>
        </message>
    </context>
    <context>
        <name>ThemeButton</name>
        <message>
            <source>Light colours</source>
            <translation>淺色主題</translation>
        </message>
        <message>
            <source>Dark colours</source>
            <translation>深色主題</translation>
        </message>
    </context>
    <context>
        <name>TimeTravelView</name>
        <message>
            <source>As it was at %1</source>
            <translation>%1 時的狀態</translation>
        </message>
        <message>
            <source>Stop comparing</source>
            <translation>停止比較</translation>
        </message>
        <message>
            <source>Compare with this moment</source>
            <translation>與此時刻比較</translation>
        </message>
        <message>
            <source>Then choose another moment</source>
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
            <source>Nothing.</source>
            <translation>無。</translation>
        </message>
        <message>
            <source>Nothing is recorded yet.</source>
            <translation>還沒有記錄。</translation>
        </message>
        <message>
            <source>The change before</source>
            <translation>上一次變化</translation>
        </message>
        <message>
            <source>The next change</source>
            <translation>下一次變化</translation>
        </message>
        <message>
            <source>Go to a time</source>
            <translation>前往某個時間</translation>
        </message>
        <message>
            <source>Back to now</source>
            <translation>回到現在</translation>
        </message>
        <message>
            <source>not watched</source>
            <translation>未監控</translation>
        </message>
        <message>
            <source>without a master</source>
            <translation>沒有主節點</translation>
        </message>
        <message>
            <source>below %1</source>
            <translation>位於 %1 之下</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>takes writes</source>
            <translation>接受寫入</translation>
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
            <source>As it was at %1</source>
            <translation>%1 時的狀態</translation>
        </message>
    </context>
    <context>
        <name>TopologyPage</name>
        <message>
            <source>%1 would take over</source>
            <translation>%1 將接替</translation>
        </message>
        <message>
            <source>no replica would take over</source>
            <translation>沒有伺服器可以接替</translation>
        </message>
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
            <source>worst lag %1</source>
            <translation>最大延遲 %1</translation>
        </message>
        <message>
            <source>recovers by itself</source>
            <translation>自動復原</translation>
        </message>
        <message>
            <source>recovery by hand</source>
            <translation>手動復原</translation>
        </message>
        <message>
            <source>Time travel</source>
            <translation>歷史回溯</translation>
        </message>
        <message>
            <source>Fail over now…</source>
            <translation>立即移轉…</translation>
        </message>
        <message>
            <source>Fail over to %1 now…</source>
            <translation>立即移轉到 %1…</translation>
        </message>
        <message>
            <source>A switchover is running. Writes pause until the new master is ready; do not make a server writable.</source>
            <translation>正在進行計畫內切換。新主節點就緒前寫入會暫停；請勿將任何伺服器設為可寫。</translation>
        </message>
        <message>
            <source>the group elects its own primaries</source>
            <translation>複寫組自行選舉主節點</translation>
        </message>
    </context>
    <context>
        <name>Unrecovered</name>
        <message>
            <source>Not recovered</source>
            <translation>未復原</translation>
        </message>
        <message>
            <source>Why not?</source>
            <translation>為什麼沒有執行？</translation>
        </message>
    </context>
    <context>
        <name>ViewButton</name>
        <message>
            <source>View</source>
            <translation>檢視方式</translation>
        </message>
        <message>
            <source>Colours by data centre</source>
            <translation>依資料中心著色</translation>
        </message>
        <message>
            <source>Hide the names in the drawing</source>
            <translation>隱藏圖中的名稱</translation>
        </message>
        <message>
            <source>Save the drawing as PNG</source>
            <translation>將圖儲存為 PNG</translation>
        </message>
        <message>
            <source>Save the whole cluster as SVG</source>
            <translation>將整個叢集儲存為 SVG</translation>
        </message>
        <message>
            <source>Save it as PDF, to print</source>
            <translation>儲存為 PDF 以便列印</translation>
        </message>
    </context>
    <context>
        <name>WindowButton</name>
        <message>
            <source>Window</source>
            <translation>視窗</translation>
        </message>
        <message>
            <source>Another service in a new window</source>
            <translation>在新視窗中連線另一個服務</translation>
        </message>
        <message>
            <source>Notify on the desktop</source>
            <translation>顯示桌面通知</translation>
        </message>
    </context>
    <context>
        <name>WitnessPart</name>
        <message>
            <source>Witnesses</source>
            <translation>見證者</translation>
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
            <source>not replicating</source>
            <translation>複寫已停止</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>無法連線</translation>
        </message>
        <message>
            <source>hanging</source>
            <translation>停滯</translation>
        </message>
        <message>
            <source>refuses Baton</source>
            <translation>拒絕 Baton 存取</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>從未回應</translation>
        </message>
        <message>
            <source>the last check failed</source>
            <translation>最近一次檢查失敗</translation>
        </message>
        <message>
            <source>not checked recently</source>
            <translation>近期未檢查</translation>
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
            <source>A recovery may begin</source>
            <translation>可以開始復原</translation>
        </message>
        <message>
            <source>No recovery exists for this</source>
            <translation>此情況沒有對應的復原</translation>
        </message>
        <message>
            <source>Held: in downtime</source>
            <translation>暫緩：處於維護時段</translation>
        </message>
        <message>
            <source>Held: in maintenance</source>
            <translation>暫緩：處於維護鎖定</translation>
        </message>
        <message>
            <source>Held: this node does not lead</source>
            <translation>暫緩：本節點不是領導節點</translation>
        </message>
        <message>
            <source>Held: the backend is away</source>
            <translation>暫緩：後端儲存無法使用</translation>
        </message>
        <message>
            <source>Held: recoveries are switched off</source>
            <translation>暫緩：復原已全域關閉</translation>
        </message>
        <message>
            <source>Held: no filter names this cluster</source>
            <translation>暫緩：篩選規則未包含此叢集</translation>
        </message>
        <message>
            <source>Held: the evidence is lacking</source>
            <translation>暫緩：證據不足</translation>
        </message>
        <message>
            <source>Waiting for confirmation</source>
            <translation>等待確認</translation>
        </message>
        <message>
            <source>A recovery is running</source>
            <translation>復原進行中</translation>
        </message>
        <message>
            <source>Held: recovered a short while ago</source>
            <translation>暫緩：不久前才復原過</translation>
        </message>
        <message>
            <source>Held: no replica can take over</source>
            <translation>暫緩：沒有可接替的伺服器</translation>
        </message>
        <message>
            <source>Shadow mode: the plan is only recorded</source>
            <translation>影子模式：僅記錄計畫</translation>
        </message>
        <message>
            <source>Held</source>
            <translation>暫緩</translation>
        </message>
        <message>
            <source>reports it down</source>
            <translation>證實已失效</translation>
        </message>
        <message>
            <source>reports it up</source>
            <translation>證實仍存活</translation>
        </message>
        <message>
            <source>receives nothing</source>
            <translation>未收到任何資料</translation>
        </message>
        <message>
            <source>cannot tell</source>
            <translation>無法作證</translation>
        </message>
        <message>
            <source>not asked yet</source>
            <translation>尚未詢問</translation>
        </message>
        <message>
            <source>does not answer</source>
            <translation>沒有回應</translation>
        </message>
        <message>
            <source>excused</source>
            <translation>免予詢問</translation>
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
            <source>must be promoted</source>
            <translation>必須提升</translation>
        </message>
        <message>
            <source>preferred</source>
            <translation>優先</translation>
        </message>
        <message>
            <source>rather not</source>
            <translation>盡量不提升</translation>
        </message>
        <message>
            <source>never</source>
            <translation>不提升</translation>
        </message>
        <message>
            <source>'%1' is no address. Write host:port, or a URL.</source>
            <translation>「%1」不是有效的位址。請輸入 主機:連接埠 或 URL。</translation>
        </message>
        <message>
            <source>The host of '%1' is unknown.</source>
            <translation>找不到「%1」的主機。</translation>
        </message>
        <message>
            <source>Nothing listens at '%1'. Is the service running?</source>
            <translation>「%1」沒有服務在接聽。服務是否已啟動？</translation>
        </message>
        <message>
            <source>'%1' did not answer in time.</source>
            <translation>「%1」未在時限內回應。</translation>
        </message>
        <message>
            <source>The service wants a user and a password.</source>
            <translation>服務需要使用者名稱與密碼。</translation>
        </message>
        <message>
            <source>This user may not read from the service.</source>
            <translation>此使用者無權讀取此服務。</translation>
        </message>
        <message>
            <source>Something answers at '%1', but it is no Baton.</source>
            <translation>「%1」有回應，但不是 Baton 服務。</translation>
        </message>
        <message>
            <source>The encrypted connection failed: the certificate does not hold.</source>
            <translation>加密連線失敗：憑證無效。</translation>
        </message>
        <message>
            <source>The service has no place for another reader.</source>
            <translation>服務的連線數已滿。</translation>
        </message>
        <message>
            <source>The service was stopped.</source>
            <translation>服務已停止。</translation>
        </message>
        <message>
            <source>The connection broke.</source>
            <translation>連線已中斷。</translation>
        </message>
        <message>
            <source>The service sends a feed that this console does not know. Use a console of the service's version.</source>
            <translation>服務傳送的資料流與此主控台不相容。請使用與服務版本一致的主控台。</translation>
        </message>
        <message>
            <source>The service asks %1 for its master and its replicas.</source>
            <translation>服務正在向 %1 詢問其主節點和副本。</translation>
        </message>
        <message>
            <source>%1 answered. What it replicates with follows by itself.</source>
            <translation>%1 已回應。與之複寫的伺服器會自動找到。</translation>
        </message>
        <message>
            <source>'%1' is no server. Write host or host:port.</source>
            <translation>「%1」不是伺服器。請寫 主機 或 主機:連接埠。</translation>
        </message>
        <message>
            <source>The service takes no changes here: it is read-only, or this user may only read.</source>
            <translation>服務不接受變更：它是唯讀的，或此使用者只能讀取。</translation>
        </message>
        <message>
            <source>The service could not be asked.</source>
            <translation>無法向服務發出要求。</translation>
        </message>
        <message>
            <source>The service could not read %1.</source>
            <translation>服務無法讀取 %1。</translation>
        </message>
        <message>
            <source>The demo fleet is recorded: there is no service that could ask a server.</source>
            <translation>示範環境使用錄製的資料：沒有可以詢問伺服器的服務。</translation>
        </message>
        <message>
            <source>Successor not known</source>
            <translation>尚不清楚誰會接替</translation>
        </message>
        <message>
            <source>No replica would take over</source>
            <translation>沒有伺服器可以接替</translation>
        </message>
        <message>
            <source>The next failover is held up</source>
            <translation>下一次容錯移轉已暫緩</translation>
        </message>
        <message>
            <source>Recoveries are switched off</source>
            <translation>自動復原已關閉</translation>
        </message>
        <message>
            <source>No master takes writes</source>
            <translation>沒有可寫入的主節點</translation>
        </message>
        <message>
            <source>No news from Baton</source>
            <translation>沒有 Baton 的消息</translation>
        </message>
        <message>
            <source>Baton itself is not well</source>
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
            <translation>復原紀錄</translation>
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
            <source>Your user may only read, or the service is read-only.</source>
            <translation>你的使用者只能讀取，或者服務是唯讀的。</translation>
        </message>
        <message>
            <source>Planned switch</source>
            <translation>計畫性切換</translation>
        </message>
        <message>
            <source>last seen %1</source>
            <translation>最近回應：%1</translation>
        </message>
        <message>
            <source>in downtime</source>
            <translation>處於維護時段</translation>
        </message>
        <message>
            <source>maintenance</source>
            <translation>維護鎖定</translation>
        </message>
        <message>
            <source>takes writes</source>
            <translation>接受寫入</translation>
        </message>
        <message>
            <source>delayed by %1</source>
            <translation>延後複寫 %1</translation>
        </message>
        <message>
            <source>read-only</source>
            <translation>唯讀</translation>
        </message>
        <message>
            <source>The desktop's keyring is locked or missing, so the password has to be typed: %1</source>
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
            <source>Not all servers are healthy</source>
            <translation>部分伺服器狀態異常</translation>
        </message>
        <message>
            <source>Switchover in progress</source>
            <translation>正在切換主節點</translation>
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
            <translation>目前顯示的是 %1 時的狀態。</translation>
        </message>
        <message>
            <source>Next attempt in %1.</source>
            <translation>%1後重試。</translation>
        </message>
        <message>
            <source>Try now</source>
            <translation>立即重試</translation>
        </message>
        <message>
            <source>Automatic recoveries are switched off for all clusters.</source>
            <translation>所有叢集的自動復原均已關閉。</translation>
        </message>
        <message>
            <source>This node of the service is not healthy.</source>
            <translation>此服務節點狀態異常。</translation>
        </message>
        <message>
            <source>This node of the service is not healthy: %1</source>
            <translation>此服務節點狀態異常：%1</translation>
        </message>
        <message>
            <source>Switch on…</source>
            <translation>開啟…</translation>
        </message>
        <message>
            <source>Sign in…</source>
            <translation>登入…</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>關閉</translation>
        </message>
        <message>
            <source>Raft nodes that are down or not healthy: %1</source>
            <translation>已停止或狀態異常的 raft 節點：%1</translation>
        </message>
    </context>
</TS>
