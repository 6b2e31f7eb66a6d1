// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the API's responses that the page reads, and the types that its modules share.

interface Key { Hostname: string; Port: number }
interface Coordinates { LogFile: string; LogPos: number }
interface Instance {
  Key: Key; MasterKey: Key; InstanceAlias: string; ClusterName: string; DataCenter: string; Version: string;
  ReadOnly: boolean; IsCoMaster: boolean; Replicas: Key[]; Problems: string[]; PromotionRule: string;
  IsLastCheckValid: boolean; IsRecentlyChecked: boolean; LastSeenTimestamp: string;
  ReplicationIOThreadState: number; ReplicationSQLThreadState: number; LastIOError: string; LastSQLError: string;
  ReplicationLagSeconds: { Int64: number; Valid: boolean }; SQLDelay: number; GtidErrant: string;
  IsDowntimed: boolean; DowntimeOwner: string; DowntimeReason: string; DowntimeEndTimestamp: string;
  LogBinEnabled: boolean; Binlog_format: string; ExecutedGtidSet: string; GtidPurged: string;
  SelfBinlogCoordinates: Coordinates; ReadBinlogCoordinates: Coordinates; ExecBinlogCoordinates: Coordinates;
  SemiSyncMasterEnabled: boolean; SemiSyncMasterStatus: boolean; SemiSyncMasterClients: number; SemiSyncMasterWaitForReplicaCount: number;
  SemiSyncReplicaEnabled: boolean; SemiSyncReplicaStatus: boolean;
  ReplicationGroupName: string; ReplicationGroupMemberRole: string; ReplicationGroupPrimaryInstanceKey: Key;
}
interface Server {
  instance: Instance; observation: { error: string }; marks: { tags: Record<string, string> };
  details: {
    gtidCurrentPos?: string; gtidReceived?: string; channels?: { name: string; master: Key; ioThreadState: number; sqlThreadState: number }[];
  };
}
interface Cluster { ClusterName: string; ClusterAlias: string; CountInstances: number }
interface Reason { code: string; args: string[] }
type Phrase = string | { code: string; args: Phrase[] };
interface Wording extends Reason { text: string; textPhrase?: Phrase }
interface AdvisedCommand { name: string; server: string; cluster: string; options: Record<string, string>; line: string }
interface Problem extends Wording {
  severity: string; servers: string[]; consequences: Wording[]; action: Wording | null; commands: AdvisedCommand[];
  riskyCommand: AdvisedCommand | null; price: Wording | null;
}
type Figures = Record<'writes' | 'protection' | 'lag' | 'nextMaster', Wording & { state: string }>;
interface ServerState { server: string; state: string; label: Wording | null; problems: number[]; roles: string[] }
/** An older leader gives neither `figures` nor `servers`. */
interface Assessment { cluster: string; state: string; problems: Problem[]; advice?: number;
  detached: { server: string }[]; figures?: Figures; servers?: ServerState[] }
interface Afterwards { problems: Problem[]; protection: Wording | null; allClear?: Wording | null }
interface Danger extends Wording { name: string }
interface Analysis { AnalyzedInstanceKey: Key; ClusterDetails: Cluster; Analysis: string }
interface Check { rule: string; severity: Level; servers: string[]; consequence: string; remedy: string; consequencePhrase?: Phrase; remedyPhrase?: Phrase }
interface Readiness { statement?: { lines: { kind: string; text: string; textPhrase?: Phrase }[] }; checks: Check[] }
interface Curve { server: string; lagSeconds: (number | null)[] }
interface Recovery {
  Id: number; UID: string; AnalysisEntry: Analysis; SuccessorKey: Key | null; IsSuccessful: boolean;
  LostReplicas: Key[]; AllErrors: string[] | null; RecoveryStartTimestamp: string; RecoveryEndTimestamp: string;
  Acknowledged: boolean; AcknowledgedBy: string; AcknowledgedComment: string; RelatedRecoveryId: number;
}
interface PlanKey { host: string; port: number }
/** As planned, or with its state as reported. */
interface Step {
  id: number; kind: string; target: Key | PlanKey | null; other: Key | PlanKey | null; hooks: string; why: string; whyPhrase?: Phrase;
  state?: string; tookUs?: number; outcome?: string;
}
interface Plan {
  summaryPhrase?: Phrase; unknownLossPhrase?: Phrase; warningsPhrase?: Phrase[];
  hash: string; summary: string; stages: { pointOfNoReturn: boolean; steps: Step[] }[]; warnings: string[];
  knownLoss: number; unknownLoss?: string; outageMicroseconds?: number; failed: PlanKey | null; moves?: { server: PlanKey }[];
  afterwards?: Afterwards | null; danger?: Danger | null;
}
interface PlanRun { uid: string; ended: boolean; plan: Plan; steps: Step[] }
interface Destination { key: Key; possible: boolean; why: string; whyPhrase?: Phrase; operation: string[] }
interface OldMaster { key: Key; cluster: string }
interface Pause { cluster: string; owner: string; reason: string; end: string | null }
interface Brake { engaged: boolean; waiting: string[] }
interface Dossier {
  recovery: Recovery; plan: Plan | null;
  steps: Step[]; audit: { Id: number; AuditAt: string; Message: string }[];
}
interface AuditEntry { at: string; what: string; server: string; others: string[]; text: string; by: string; outcome: string }
interface Audit { acts: AuditEntry[]; hasMarks: boolean; isWhole: boolean }
interface Job {
  id: number; kind: string; state: string; stop: string; phase: string; status: string; at: string; changed: string; cluster: string;
  hash: string; warnings: string[]; lacksCandidate: boolean; leftUndone?: string[]; hookOutput: string;
  tasks: { server: string; newMaster: string; ended: string }[]; danger?: Danger | null;
}
interface Drain {
  id: number; kind: string; name: string; owner: string; reason: string; expectSeconds: number; parallel: number;
  state: string; isInForce: boolean; why: Wording | null; notes: Wording[]; leftUndone: string;
  clusters: { cluster: string; servers: string[]; why: Wording | null; changes: Wording[]; notes: Wording[] }[];
  hash?: string; danger?: Danger | null; unprotected?: string[];
}
interface Caller { user: string; mayWrite: boolean; node: { failedMembers?: { name: string }[] } }
interface NodeHealth { Hostname: string; IsActiveNode: boolean; ActiveNode: { Hostname: string } | null; RaftLeader: string }

type Level = 'critical' | 'warning' | 'unknown' | 'info' | 'ok';
interface Verdict { level: Level; text: string }
/** `isFresh`: the assessment is current. `complete`: so are all other sources, and Baton has a leader. */
interface ClusterState extends Omit<Assessment, 'cluster' | 'servers'>, Verdict {
  cluster: Cluster; servers?: Map<string, ServerState>; downtimed: Instance[]; isFresh: boolean; complete: boolean;
}
/** Without `clusters.value` there are no states; `failed` is any other source that could not be loaded. */
interface Fleet { clusters: Resource<Cluster[]>; states: ClusterState[]; complete: boolean; failed?: Resource<unknown> }
interface Route { view: string; args: Record<string, string> }
/** `kinds` are the entries of a menu; `onto` is the server on which another was dropped, or that it rejoins. */
interface Action {
  kind: string; subject: string; target: (string | number)[]; cluster?: Cluster; kinds?: string[]; onto?: string; drain?: Drain;
}
interface Duties { isReader?: boolean; isLocked: boolean; drain?: Drain }
interface Field { name: string; label: string; value?: string; options?: [string, string][] }
interface Operation {
  title: string; note?: string; fields?: Field[]; path?: (action: Action, values: Record<string, string>) => string;
  preview?: 'plan' | 'job' | 'drain' | 'undrain'; isDangerous?: boolean; opposite?: string;
  /** The service's name for the command by which it lifts a blocker, where that is not its kind. */
  lifts?: string;
  /** The user picks one of the service's destinations, which are asked for with this query. */
  destinations?: string;
}
interface Reply { value: any; size: number; message?: string; warning?: string; reason?: Reason }
/** `value` is the last good response; `error` is about the last request. */
interface Resource<T> { value?: T; error?: string; fresh: boolean }
/** What a view is computed from. */
interface Context {
  route: Route;
  now: number;
  read(path: string): Resource<any>;
  /** False while the node is not known to be healthy. */
  trusted: boolean;
  /** The node shares its backend with the leader. Only the leader tests privileges and hooks for readiness. */
  fromStandby: boolean;
  mayWrite: boolean;
  /** The user may write, and the data are current. */
  mayAct: boolean;
  showAll: boolean;
  dragged?: Action;
}
interface Markup { tag: string; attributes: Record<string, string>; children: (Markup | string)[] }
type Child = Markup | string | false | null | undefined;
