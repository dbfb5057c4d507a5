/**
 * The SQL console, which sends statements to the simulated cluster. Each tab is a `SqlSession` in
 * the store, with its own endpoint, draft and history. `sql-editor.tsx` edits and submits the
 * draft, which `preview/` shows first if more than SQL was pasted. `session-history.tsx` lists the results, with details from `results/` and, for
 * write forwarding, `forwarding.tsx`. `load-menu.tsx` controls generated traffic, and
 * the `import-*` files import SQL dumps and CSV files, starting from `import-tables.ts`.
 */
import { X } from 'lucide-react';
import { closeSqlSession } from '../../../app/commands/acts.ts';
import { type SqlSession, sessionNumber } from '../../../app/store/sql-sessions.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { TabList, tabPanelProps } from '../../kit/tabs.tsx';
import { SessionHistory } from './session-history.tsx';
import styles from './sql-console.module.css';
import { SqlEditor } from './sql-editor.tsx';

export function SqlConsole() {
  const active = useAppState((state) => state.activeSession);
  const session = useAppState(({ sessions }) => sessions.find(({ id }) => id === active));
  const hasTabs = useAppState(({ sessions }) => sessions.length > 1);
  const openDialog = useAppState((state) => state.openDialog);
  if (!session) return null;
  return (
    <div className={styles['console']}>
      <h2 className="visually-hidden">Console</h2>
      {hasTabs ? <SessionTabs /> : null}
      <div className={styles['session']} {...(hasTabs && tabPanelProps('sessions', active))}>
        <SessionHistory session={session} />
        {session.importReport ? (
          <Button
            id="show-import-report"
            kind="quiet"
            className={styles['report']}
            onClick={() => openDialog('import')}
          >
            Show import report
          </Button>
        ) : null}
        <RestoreDraftButton session={active} />
        <SqlEditor key={active} session={session} />
      </div>
    </div>
  );
}

/** Offers the typed text that an example, a recalled statement or a closed session has displaced. */
function RestoreDraftButton({ session }: { readonly session: SqlSession['id'] }) {
  const { store } = usePage();
  const text = useAppState(({ replacedDrafts }) => replacedDrafts.at(-1));
  if (text === undefined) return null;
  const restore = (): void => {
    store.getState().replaceDraft(session, text);
    document.getElementById('sql')?.focus();
  };
  return (
    <Button kind="quiet" className={styles['report']} onClick={restore}>
      Restore what you typed
    </Button>
  );
}

function SessionTabs() {
  const { player, store } = usePage().app;
  const sessions = useAppState((state) => state.sessions);
  const active = useAppState((state) => state.activeSession);
  const prefix = sessions.length > 2 ? '' : 'Session ';
  const tabs = sessions.map(({ id }) => ({ id, title: `${prefix}${sessionNumber(id)}` }));
  return (
    <div className={styles['head']}>
      <TabList
        label="Sessions"
        group="sessions"
        tabs={tabs}
        selected={active}
        onSelect={store.getState().activateSession}
      />
      <IconButton
        label="Close this session"
        icon={X}
        onClick={() => closeSqlSession(player, store, active)}
      />
    </div>
  );
}
