import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId, Value } from '../../sim/database/ids.ts';
import type { VisitedPage } from '../../sim/database/reads/explain.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { SliceCreator } from './slice.ts';

/** What one statement answered. */
export interface ResultTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Value[])[];
  /** In words: "2 rows", "1 row changed". */
  readonly message: string;
  /** It answers an EXPLAIN. */
  readonly isExplain: boolean;
}

/** What a statement waited for at a replica that forwards: the writer's answer, or its turn to read. */
export type ReplicaWait = NoteOf<'forward-answered' | 'read-admitted'> & {
  readonly kind: Statement['kind'];
};

/** How an answer came. */
export interface SqlResponseInfo {
  /** Who gave it. */
  readonly from: ActorId;
  /** How long after it was asked for. */
  readonly latencyUs: Micros;
  /** A page had to be fetched for it. */
  readonly fetchedPage: boolean;
  /** What was committed before it. */
  readonly txn: TxnId | null;
  /** Only where the session forwards its writes. */
  readonly waits?: readonly ReplicaWait[];
}

export type SqlOutcome =
  | { readonly kind: 'waiting' }
  | {
      readonly kind: 'result';
      readonly tables: readonly ResultTable[];
      readonly response: SqlResponseInfo;
      /** Where the rows are that a single statement asked for. */
      readonly pages: readonly VisitedPage[];
    }
  | {
      readonly kind: 'problem';
      readonly message: string;
      /** A replica refused the statement, and supports write forwarding. */
      readonly canForward?: true | undefined;
    };

/** One thing typed: kept as it was typed, whatever became of it. */
export interface SqlHistoryEntry {
  readonly id: number;
  readonly text: string;
  readonly endpoint: ActorId;
  /** Where in the run it was sent. */
  readonly at: Position;
  readonly outcome: SqlOutcome;
}

export interface SqlSession {
  readonly id: SessionId;
  /** Whom it asks: the endpoint of whoever writes, or one instance. */
  readonly endpoint: ActorId;
  /** What stands in the box, not sent yet. */
  readonly draft: string;
  readonly history: readonly SqlHistoryEntry[];
}

/** How people call a session, as long as it is there: the first is 1. */
export const sessionNumber = (id: SessionId): number => id - FIRST_CONSOLE_SESSION + 1;

const MAX_HISTORY_ENTRIES = 200;

/** Database sessions opened by the person at the page. */
export interface SqlSlice {
  readonly sessions: readonly SqlSession[];
  readonly activeSession: SessionId;
  openSession(endpoint: ActorId): SessionId;
  closeSession(id: SessionId): void;
  activateSession(id: SessionId): void;
  setEndpoint(id: SessionId, endpoint: ActorId): void;
  setDraft(id: SessionId, draft: string): void;
  /** Of a session that is not there yet, too. */
  addEntry(id: SessionId, entry: Omit<SqlHistoryEntry, 'id'>): number;
  setEntryOutcome(id: SessionId, entry: number, outcome: SqlOutcome): void;
}

const createSession = (id: SessionId, endpoint: ActorId): SqlSession => ({
  id,
  endpoint,
  draft: '',
  history: [],
});

export const sqlSlice: SliceCreator<SqlSlice> = (set, get) => {
  let nextEntry = 1;
  let nextSession = FIRST_CONSOLE_SESSION + 1;
  const edit = (id: SessionId, change: (session: SqlSession) => SqlSession): void =>
    set({ sessions: get().sessions.map((s) => (s.id === id ? change(s) : s)) });
  return {
    sessions: [createSession(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT)],
    activeSession: FIRST_CONSOLE_SESSION,
    openSession: (endpoint) => {
      const id: SessionId = nextSession++;
      set({ sessions: [...get().sessions, createSession(id, endpoint)], activeSession: id });
      return id;
    },
    closeSession: (id) => {
      const sessions = get().sessions.filter((s) => s.id !== id);
      const [first] = sessions;
      // The console is never without a session to type into.
      if (!first) return;
      const activeSession = get().activeSession === id ? first.id : get().activeSession;
      set({ sessions, activeSession });
    },
    activateSession: (activeSession) => set({ activeSession }),
    setEndpoint: (id, endpoint) => edit(id, (s) => ({ ...s, endpoint })),
    setDraft: (id, draft) => edit(id, (s) => ({ ...s, draft })),
    addEntry: (id, entry) => {
      const added: SqlHistoryEntry = { ...entry, id: nextEntry++ };
      if (!get().sessions.some((session) => session.id === id))
        set({ sessions: [...get().sessions, createSession(id, entry.endpoint)] });
      nextSession = Math.max(nextSession, id + 1);
      edit(id, (s) => ({ ...s, history: [...s.history, added].slice(-MAX_HISTORY_ENTRIES) }));
      return added.id;
    },
    setEntryOutcome: (id, entry, outcome) =>
      edit(id, (s) => ({
        ...s,
        history: s.history.map((e) => (e.id === entry ? { ...e, outcome } : e)),
      })),
  };
};
