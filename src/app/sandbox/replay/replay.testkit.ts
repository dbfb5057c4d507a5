import { vi } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { findRunMismatches } from '../../../web/questions/caption-claims/run-checks.testkit.ts';
import { createTestApp, type TestApp } from '../../app.testkit.ts';
import { SANDBOX_SCREEN } from '../../store/navigation/screen.ts';
import { formatRoute } from '../../url/route.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';
import { AccountPresenter } from './account-presenter.ts';

export type Script = readonly (readonly [ms: number, act: Act])[];

export const scriptedRun = (script: Script, run = createHomeRun()): Run => ({
  ...run,
  interventions: script.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act })),
});

export function linkTo(run: Run, ms: number, play = false, ui = {}): string {
  const at = endOfInstant(millis(ms));
  return formatRoute({
    kind: 'run',
    screen: SANDBOX_SCREEN,
    run,
    at,
    play,
    title: '',
    ui,
    step: null,
  });
}

export async function mountRecipient(test: TestApp) {
  const { app, frames } = test;
  const { player, playing } = app;
  const presenter: SandboxPresenter = new SandboxPresenter(playing, () => presenter.screen());
  presenter.setOptions({ hasAccount: true, isHome: true });
  const firstCaption = presenter.screen().caption;
  presenter.account = new AccountPresenter(playing, () => presenter.screen());
  /** Runs frames until `work` and the summary are done. Returns the headlines that they showed. */
  const settle = async (work?: unknown): Promise<readonly string[]> => {
    const done = vi.fn();
    const result = Promise.resolve(work).finally(done);
    const headlines: string[] = [];
    do {
      const { headline } = presenter.screen().caption;
      if (headline !== headlines.at(-1)) headlines.push(headline);
      frames.advance(100, 100);
      await new Promise((resolve) => setImmediate(resolve));
    } while (done.mock.calls.length === 0 || presenter.screen().caption.id === 'account.pending');
    await result;
    return headlines;
  };
  presenter.screen();
  // The caller may act before any background work has run.
  await Promise.resolve();
  await settle();
  return {
    ...test,
    player,
    presenter,
    firstCaption,
    settle,
    screen: () => presenter.screen(),
    watch: () => settle(presenter.controls.watch()),
    next: () => settle(app.director.move(1)),
    falseClaims() {
      const { caption, moment } = presenter.screen();
      return findRunMismatches(caption.claim, { ...moment, run: player.run() });
    },
  };
}

/** Opens a link in the whole app, without a browser. */
export const receive = async (hash: string, reducedMotion = true) =>
  mountRecipient(await createTestApp({ hash, reducedMotion }));
