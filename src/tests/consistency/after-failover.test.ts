/** The writer crashes just after a commit, and the user's session then writes on the new writer. */

import { expect, it } from 'vitest';
import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { describeAnnulledLsns } from '../../analysis/wording/recovery-lsns.ts';
import { statusAnnouncement } from '../../app/feeds/announcer.ts';
import { driveSandbox } from '../../app/sandbox/stepping.testkit.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import { ORDERS_TABLE, sqlAct } from '../../sim/aurora/script-builders.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import {
  durableLsnFact,
  volumeDetailFacts,
} from '../../web/workbench/inspector/facts/volume-facts.ts';
import { drawWorkbench } from '../../web/workbench/views/cluster/workbench-picture.testkit.ts';

const RUN = createSixCopiesRun();
const { workload } = RUN.scenario.config;
const UPDATE = sqlAct(FIRST_CONSOLE_SESSION, 'cluster', {
  kind: 'update',
  table: ORDERS_TABLE,
  set: [{ column: 'item', value: 'x' }],
  where: [{ column: 'id', is: '=', value: 1_000 }],
});

const committed = () => new RunSource(RUN).until('commit-returned');
const failedOver = () => committed().kill('W').until('volume-opened').after(2_000);

function vdlTexts(run: RunSource) {
  const source = run.source();
  const { view } = source;
  return {
    picture: drawWorkbench(source).texts.find((text) => /VDL|durable up/.test(text)),
    panel: durableLsnFact(view).value,
    details: volumeDetailFacts(view).find(({ term }) => term === 'VDL')?.value,
    spoken: /Durable[^.]*/.exec(
      statusAnnouncement(view, { shownUs: 0, state: 'paused', workload }),
    )?.[0],
  };
}

it('shows one VDL after a recovery, and explains the LSNs that it skips', () => {
  const run = failedOver();
  expect(vdlTexts(run)).toEqual({
    picture: 'VDL 2003 (1004–2003 annulled)',
    panel: '2003',
    details: '2003',
    spoken: 'Durable up to LSN 2003',
  });
  expect(describeAnnulledLsns(run.source().view)).toMatch(/up to LSN 1003.* 1004–2003\b/);
});

it('shows no current VDL between the crash and the recovery', () => {
  expect(vdlTexts(committed().kill('W').after(1_000))).toEqual({
    picture: 'last known VDL: 1003',
    panel: '–',
    details: '–',
    spoken: undefined,
  });
});

it('says that it is the workload that has not reconnected, while the user’s session commits', () => {
  const run = failedOver();
  const status = () =>
    run.source().inspect(({ network }) => describeClusterStatus(run.source().view, network));
  expect(status()?.headline).toBe('The workload has yet to reconnect to R1.');
  expect(status()?.detail).not.toContain('Your');
  run.act(UPDATE).until('commit-returned');
  expect(status()?.detail).toContain('Your session already uses R1.');
});

it('says that the old writer still writes while its successor cannot reach storage', async () => {
  // From engine 13 on, a requested failover stops the old writer.
  const { scenario, ...home } = createHomeRun();
  const config = { ...scenario.config, engine: 12 as const };
  const screen = driveSandbox(
    { ...home, scenario: { ...scenario, config } },
    endOfInstant(millis(250)),
  );
  const { player } = screen;
  const to = player.view().hosts.map(({ id }) => id);
  player.executeAct({ op: 'partition', from: ['R1'], to, on: true });
  player.executeAct({ op: 'promote', target: 'R1' });
  player.seek(endOfInstant(millis(600)));
  await player.settled();
  expect(screen.seen().headline).toBe('R1 cannot take over, so W is still the writer.');
});
