import { findPresetRun } from '../../scenario/preset-run.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { createPausedTestApp, type TestApp } from '../app.testkit.ts';
import type { SqlOutcome } from '../store/app-store.ts';
import { submitSqlDraft } from './answer-now.ts';
import { findClientOfSession, findStatementWait } from './statement-wait.ts';

/** Operates the SQL console of an app. No wall-clock time passes. */
export function operateConsole(test: TestApp) {
  const { app } = test;
  const { player, store } = app;
  const active = (): SessionId => store.getState().activeSession;
  const outcomes = (): readonly SqlOutcome[] =>
    store.getState().sessions.flatMap(({ history }) => history.map(({ outcome }) => outcome));
  const client = (session = active()) => findClientOfSession(player.view(), session)!;
  return {
    ...test,
    player,
    store,
    outcomes,
    client,
    kinds: () => outcomes().map(({ kind }) => kind),
    wait: (session = active()) => findStatementWait(client(session), player.view()),
    async run(sql: string, session = active()): Promise<SqlOutcome> {
      store.getState().setDraft(session, sql);
      await submitSqlDraft(app, session);
      const { history } = store.getState().sessions.find(({ id }) => id === session)!;
      return history.at(-1)!.outcome;
    },
  };
}

/** Opens a preset, paused 1 ms into its run. */
export async function openConsole(preset = 'quiet') {
  const test = await createPausedTestApp();
  test.app.player.open(findPresetRun(preset)!.run, { timeUs: 1_000, n: 0 });
  return operateConsole(test);
}
