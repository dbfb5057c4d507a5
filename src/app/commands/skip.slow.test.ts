import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { currentWriter, findInstanceView } from '../../status/components/nodes.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { performActWithToast } from './acts.ts';

async function setUp() {
  const { app } = await createPausedTestApp();
  const { player, store, commands } = app;
  const skip = commands.find(({ id }) => id === 'skip');
  if (!skip) throw new Error('the skip command is missing');
  const act = (...acts: readonly Act[]): void => {
    for (const each of acts) performActWithToast(player, store, each);
  };
  const press = async (times = 1): Promise<void> => {
    for (let i = 0; i < times; i++) {
      await skip.run();
      await player.settled();
    }
  };
  const status = () => store.getState().summary.status;
  return { player, store, skip, act, press, situation: status };
}

const STOP_WORKLOAD: Act = {
  op: 'workload',
  workload: {
    on: false,
    perSecond: 1,
    readPermille: 0,
    skewPermille: 0,
    statementsPerTransaction: 1,
  },
};

describe('skipping to what happens next', () => {
  it('goes to the next commit when the cluster is healthy', async () => {
    const { player, act, press } = await setUp();
    act({ op: 'write', count: 1 });
    const { commits } = player.view().counters;
    await press();
    expect(player.view().counters.commits).toBe(commits + 1);
    expect(player.position().timeUs).toBeLessThan(20_000);
  });

  it('completes a failover in a few key presses', async () => {
    const { player, act, press, situation: status } = await setUp();
    act({ op: 'crash', target: 'W' });
    expect(status()).toMatchObject({ isAwaiting: true, awaited: null });
    await press(6);
    expect(currentWriter(player.view())).toMatchObject({ id: 'R1', state: 'open' });
    expect(player.position().timeUs).toBeGreaterThan(5_000_000);
  });

  it('completes a failover as quickly while a SQL statement is waiting for its reply', async () => {
    const { player, act, press } = await setUp();
    act({ op: 'crash', target: 'W' });
    const [session, endpoint] = [FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT];
    const statements = [{ kind: 'begin' }, { kind: 'commit' }] as const;
    act({ op: 'sql', session, endpoint, statements, text: 'BEGIN; COMMIT' });
    await press(9);
    const consoleClient = player.view().clients.find(({ kind }) => kind === 'console');
    expect(consoleClient).toMatchObject({ waitingSinceUs: null, queued: 0 });
    expect(player.position().timeUs).toBeLessThan(20_000_000);
  });

  it('stops when the cluster needs the user to intervene', async () => {
    const { player, skip, act, press, situation: status } = await setUp();
    // Without spare nodes, repair cannot help.
    const { scenario, seed } = player.run();
    const config = { ...scenario.config, hostsPerZone: 2 };
    player.open({ scenario: { ...scenario, config }, seed, interventions: [] });
    act({ op: 'crash', target: 'B1' }, { op: 'crash-zone', az: 'C' }, { op: 'crash', target: 'W' });
    for (let presses = 0; status().isAwaiting; presses++) {
      expect(presses).toBeLessThan(8);
      await press();
    }
    expect(status()).toMatchObject({ awaited: 'B1' });
    expect(findInstanceView(player.view(), 'R1')?.state).toBe('recovering');
    expect(skip.enabled()).toBe('The cluster cannot recover on its own. Restart B1 first.');
    expect(player.position().timeUs).toBeLessThan(21_000_000);
  });

  it.each([
    ['a healthy, idle cluster', []],
    ['a dead writer', [{ op: 'crash', target: 'W' }]],
  ] as const)('follows a manual failover from %s, with detection off', async (_, faults) => {
    const { player, skip, act, press } = await setUp();
    const { scenario, seed } = player.run();
    const detection = { ...scenario.config.detection, on: false };
    const config = { ...scenario.config, detection };
    player.open({ scenario: { ...scenario, config }, seed, interventions: [] });
    act(STOP_WORKLOAD, ...faults, { op: 'promote', target: null });
    expect(skip.enabled()).toBe(true);
    await press(3);
    expect(currentWriter(player.view())).toMatchObject({ id: 'R1', state: 'open' });
  });

  it('stops at a refusal only if the client does not retry', async () => {
    const { player, act, press } = await setUp();
    const send = (kind: 'begin' | 'commit') => {
      player.executeAct({
        op: 'sql',
        session: FIRST_CONSOLE_SESSION,
        endpoint: CLUSTER_ENDPOINT,
        statements: [{ kind }],
        text: kind,
      });
      return press();
    };
    act(STOP_WORKLOAD);
    await send('begin');
    act({ op: 'crash', target: 'W' });
    await send('commit');
    expect(player.view().instances.find(({ id }) => id === 'R1')?.role).toBe('replica');
    expect(player.position().timeUs).toBeLessThan(1_000_000);
    await send('begin');
    expect(player.position().timeUs).toBeGreaterThan(1_000_000);
  });

  it('explains why there is nothing to skip to', async () => {
    const { player, skip, act, press, situation: status, store } = await setUp();
    act(STOP_WORKLOAD);
    expect(skip.enabled()).toBe('No events are pending. Send a write or a read first.');
    act(
      { op: 'crash', target: 'B1' },
      { op: 'crash', target: 'B3' },
      { op: 'crash-zone', az: 'C' },
    );
    expect(status()).toMatchObject({ isAwaiting: false, awaited: 'C' });
    const before = player.position();
    await press();
    expect(player.position()).toEqual(before);
    expect(store.getState().toasts.at(-1)?.text).toBe(
      'The cluster cannot recover on its own. Restart AZ C first.',
    );
  });
});
