import type { MysqlShortcut } from '../../analysis/requests/cost/mysql-shortcut.ts';
import type { StatementCost } from '../../analysis/requests/cost/statement-cost.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId, Value } from '../../sim/database/ids.ts';
import type { VisitedPage } from '../../sim/database/reads/explain.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { ErrorCode, Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { ImportProgress, ImportReport } from './file-import.ts';
import type { SetState } from './slice.ts';

export interface ResultTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Value[])[];
  /** A summary such as "2 rows" or "1 row changed". */
  readonly message: string;
  /** Describes the parts of a definition that were adapted or ignored. */
  readonly warnings?: readonly string[] | undefined;
  readonly isExplain: boolean;
}

/**
 * A wait on a replica that uses write forwarding: either for the writer's response, or for
 * permission to read at the session's consistency level.
 */
export type ReplicaWait = NoteOf<'forward-answered' | 'read-admitted'> & {
  readonly kind: Statement['kind'];
};

interface SqlResponseInfo {
  readonly from: ActorId;
  /** The simulated time from submission to reply. */
  readonly latencyUs: Micros;
  /** The transaction whose commit this reply acknowledges, or null. */
  readonly txn: TxnId | null;
  /** Present only if the session uses write forwarding. */
  readonly waits?: readonly ReplicaWait[];
}

export type SqlOutcome =
  | { readonly kind: 'waiting' }
  | {
      readonly kind: 'result';
      readonly tables: readonly ResultTable[];
      readonly response: SqlResponseInfo;
      /**
       * The pages that the statement visited to find its rows. Empty if several statements were
       * submitted together.
       */
      readonly pages: readonly VisitedPage[];
      readonly mysqlShortcuts?: readonly MysqlShortcut[];
      readonly cost?: StatementCost;
    }
  | {
      readonly kind: 'problem';
      readonly message: string;
      readonly code?: ErrorCode;
      /** True if a replica rejected the statement but supports write forwarding. */
      readonly canForward?: true | undefined;
      /** Absent if the text never reached the cluster. */
      readonly cost?: StatementCost;
    };

export interface SqlHistoryEntry {
  readonly id: number;
  readonly text: string;
  readonly endpoint: ActorId;
  /** The position in the run at which the text was submitted. */
  readonly at: Position;
  readonly outcome: SqlOutcome;
  /** Set if the statement came with the run, and was not typed here. */
  readonly isExternal?: true;
}

export interface SqlSession {
  readonly id: SessionId;
  /**
   * The cluster endpoint, which resolves to the current writer, or the ID of a specific instance.
   */
  readonly endpoint: ActorId;
  /** The unsent text in the input box. */
  readonly draft: string;
  readonly history: readonly SqlHistoryEntry[];
  /** Present if the session was opened to import a file. */
  readonly importReport?: ImportReport;
}

/**
 * Returns the session's display number, starting at 1. Closing other sessions does not change it.
 */
export const sessionNumber = (id: SessionId): number => id - FIRST_CONSOLE_SESSION + 1;

const MAX_HISTORY_ENTRIES = 200;

/** The text that has not been run, and where it was typed. */
interface SqlDrafts extends Pick<SqlState, 'activeSession' | 'replacedDrafts'> {
  readonly sessions: readonly Pick<SqlSession, 'id' | 'endpoint' | 'draft'>[];
}

interface SqlState {
  readonly sessions: readonly SqlSession[];
  readonly activeSession: SessionId;
  /** Typed text that `replaceDraft` or a closed session has displaced. The last is restored first. */
  readonly replacedDrafts: readonly string[];
  /** The progress of the file import, or null if none is running. */
  readonly importProgress: ImportProgress | null;
}

const createSession = (id: SessionId, endpoint: ActorId): SqlSession => ({
  id,
  endpoint,
  draft: '',
  history: [],
});

const INITIAL_STATE: SqlState = {
  sessions: [createSession(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT)],
  activeSession: FIRST_CONSOLE_SESSION,
  replacedDrafts: [],
  importProgress: null,
};

export const sqlSlice = (set: SetState<SqlState>, get: () => SqlState) => {
  let nextEntry = 1;
  let nextSession = FIRST_CONSOLE_SESSION + 1;
  const edit = (id: SessionId, change: (session: SqlSession) => SqlSession): void =>
    set({ sessions: get().sessions.map((s) => (s.id === id ? change(s) : s)) });
  /** The user can get this text again the way they got it. */
  let offeredDraft: string | null = null;
  const setDraft = (id: SessionId, draft: string) => edit(id, (s) => ({ ...s, draft }));
  /** Fills the field with text that the user did not just type, such as an example. */
  const replaceDraft = (id: SessionId, draft: string): void => {
    const { sessions, replacedDrafts } = get();
    const { draft: old = '', history = [] } = sessions.find((s) => s.id === id) ?? {};
    const isTyped =
      old !== offeredDraft && !['', ...history.map(({ text }) => text)].includes(old.trim());
    const isRestored = replacedDrafts.includes(draft);
    offeredDraft = isRestored ? null : draft;
    // What a restored text displaces goes to the other end, so that each text comes up in turn.
    const all = new Set(
      isTyped ? replacedDrafts.toSpliced(isRestored ? 0 : Infinity, 0, old) : replacedDrafts,
    );
    set({ replacedDrafts: [...all].filter((each) => each !== draft) });
    setDraft(id, draft);
  };
  return {
    ...INITIAL_STATE,
    setImportProgress: (importProgress: ImportProgress | null) => set({ importProgress }),
    setImportReport: (id: SessionId, importReport: ImportReport) =>
      edit(id, (s) => ({ ...s, importReport })),
    openSession: (endpoint: ActorId) => {
      const id: SessionId = nextSession++;
      set({ sessions: [...get().sessions, createSession(id, endpoint)], activeSession: id });
      return id;
    },
    closeSession: (id: SessionId) => {
      const sessions = get().sessions.filter((s) => s.id !== id);
      const [first] = sessions;
      // The last session cannot be closed, because the console always needs one.
      if (!first) return;
      replaceDraft(id, '');
      const activeSession = get().activeSession === id ? first.id : get().activeSession;
      set({ sessions, activeSession });
    },
    activateSession: (activeSession: SessionId) => set({ activeSession }),
    setEndpoint: (id: SessionId, endpoint: ActorId) => edit(id, (s) => ({ ...s, endpoint })),
    setDraft,
    replaceDraft,
    restoreDrafts: (drafts: SqlDrafts) => {
      const restored = drafts.sessions.map((each) => ({ ...each, history: [] }));
      const others = get().sessions.filter(({ id }) => restored.every((each) => each.id !== id));
      set({ ...drafts, sessions: [...others, ...restored] });
      nextSession = Math.max(nextSession, ...restored.map(({ id }) => id + 1));
    },
    /** Appends a history entry and returns its ID. Creates the session if it does not exist. */
    addEntry: (id: SessionId, entry: Omit<SqlHistoryEntry, 'id'>) => {
      const added: SqlHistoryEntry = { ...entry, id: nextEntry++ };
      if (!get().sessions.some((session) => session.id === id))
        set({
          sessions: [...get().sessions, createSession(id, entry.endpoint)].sort(
            (a, b) => a.id - b.id,
          ),
        });
      nextSession = Math.max(nextSession, id + 1);
      edit(id, (s) => ({ ...s, history: [...s.history, added].slice(-MAX_HISTORY_ENTRIES) }));
      return added.id;
    },
    setEntryOutcome: (id: SessionId, entry: number, outcome: SqlOutcome) =>
      edit(id, (s) => ({
        ...s,
        history: s.history.map((e) => (e.id === entry ? { ...e, outcome } : e)),
      })),
  };
};

export type SqlSlice = Readonly<ReturnType<typeof sqlSlice>>;
