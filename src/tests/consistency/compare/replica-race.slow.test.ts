/** Checks what Compare says about the two replicas against the simulations. */
import { pairs, sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { BurstChoice } from '../../../analysis/compare/clusters/replica-race/bursts.ts';
import { startBurstRace } from '../../../app/compare-view/race-controls.ts';
import { burstChoice, replicaPhase } from '../../../app/compare-view/replica-controls.ts';
import { undoLastAction } from '../../../app/run/undo-last-action.ts';
import { submitSqlDraft } from '../../../app/sql-console/answer-now.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { BURST_US } from '../../../scenario/compare/burst.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { MysqlReplica } from '../../../sim/mysql/replica/replica.ts';
import { buildReplicaView } from '../../../sim/mysql/replica-view.ts';
import { REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const captionId = (view: TwoClusters) => view.read().caption.id.replace('compare.replica-', '');
const captionText = (view: TwoClusters) => {
  const { headline, detail } = view.read().caption;
  return `${headline} ${detail}`.replaceAll('\u00a0', ' ');
};
const results = (view: TwoClusters) =>
  Object.values(view.read().model.results).map(({ wordings }) => wordings[0]);
const ops = ({ player }: TwoClusters) => player.run().interventions.map(({ act }) => act.op);
const replicaOf = ({ mirrored }: TwoClusters) => buildReplicaView(mirrored.timeline!.kernel)!;
const RACE_OPS = ['write', 'reserve-row', 'sql'];

async function addReplicas(): Promise<TwoClusters> {
  const view = await openTwoClusters();
  view.player.executeAct(addInstanceAct('C', view.player.view()));
  return view;
}

async function openReplicas(): Promise<TwoClusters> {
  const view = await addReplicas();
  await view.press();
  await view.press();
  return view;
}

async function finishRace(view: TwoClusters): Promise<void> {
  while (view.mainLabel() === 'Next step') await view.press();
}

async function race(view: TwoClusters, choice: BurstChoice): Promise<void> {
  await startBurstRace(view.app, choice);
  await finishRace(view);
}

/** Counts from the replica's state between the events of a new simulation. The caption uses its notes. */
function recount({ player }: TwoClusters) {
  const fromUs = player.run().interventions[1]!.at.timeUs;
  const { kernel } = createComparedTimeline(player.run());
  const states = [];
  for (const { timeUs } of kernel.runUntil(player.shownUs()))
    if (timeUs >= fromUs) states.push({ timeUs, ...buildReplicaView(kernel)! });
  const steps = pairs(states).map(([before, now]) => ({
    toUs: now.timeUs,
    spanUs: now.timeUs - before.timeUs,
    hadQueue: before.waiting.length > 0,
    done: before.applying.filter((entry) => !now.applying.includes(entry)),
  }));
  const busy = steps.filter(({ hadQueue, toUs }) => hadQueue && toUs < fromUs + BURST_US);
  const [lagUs] = steps.flatMap(({ toUs, done }) =>
    done
      .filter(({ rows }) => rows.some(({ row }) => row?.values.includes('hello')))
      .map(({ committedUs }) => toUs - committedUs),
  );
  return {
    lagUs,
    perSecond:
      (sum(busy, ({ done }) => done.length) * seconds(1)) / sum(busy, ({ spanUs }) => spanUs),
  };
}

describe('a new replica on each side', () => {
  it('takes two presses from the click until both are ready', async () => {
    const view = await addReplicas();
    expect([captionId(view), view.mainLabel()]).toEqual(['starting', 'Skip the wait']);
    // Otherwise the first screen's caption of a new replica would lead.
    expect(view.read().caption.isNews).toBe(true);
    await view.press();
    expect(results(view)).toEqual(['replica ready', 'replica copying']);
    expect(captionText(view)).toMatch(/10 GB .* calculated 20 s, and 1 TB would take 33 minutes/);
    expect(view.mainLabel()).toBe('Skip the copy');
    await view.press();
    expect(results(view)).toEqual(['replica ready', 'replica ready']);
    expect(replicaOf(view)).toMatchObject({ state: 'open', isCatchingUp: false });
    expect(view.player.shownUs()).toBeLessThan(seconds(25));
  });

  it('plays through the copy as a time-lapse', async () => {
    const view = await addReplicas();
    view.player.paceBy(() => replicaPhase(view.app));
    await view.press();
    view.player.play();
    const seen = new Set<string>();
    for (let ms = 0; ms < 20_000 && !seen.has('ready'); ms += 500) {
      view.frames.advance(500, 100);
      seen.add(captionId(view));
    }
    expect([...seen].filter((id) => id !== 'catching-up')).toEqual(['copying', 'ready']);
  });

  it('says that the copy has no source while the primary is down', async () => {
    const view = await addReplicas();
    await view.press();
    view.click('mysqlA');
    expect(captionText(view)).toContain('cannot go on with its copy');
    expect(view.mainLabel()).not.toBe('Skip the copy');
  });

  it('follows the replicas through a kill, a restart and a dead disk', async () => {
    const view = await openReplicas();
    view.click('R2');
    expect(captionText(view)).toMatch(/^R2 and MySQL’s replica are down/);
    view.wait(seconds(2));
    view.click('R2');
    expect(captionText(view)).toMatch(/^R2 and MySQL’s replica are restarting/);
    await view.press();
    expect(captionId(view)).toBe('ready');
    view.click('C1');
    view.wait(seconds(1));
    expect(results(view)).toEqual(['replica ready', 'replica blocked']);
    expect(captionText(view)).toContain(`${replicaOf(view).waiting.length} writes wait`);
    expect(view.read().canRaceToReplicas).toBe(false);
  });

  it('quotes an error that has stopped MySQL’s appliers, and offers no race to them', async () => {
    const view = await openReplicas();
    // No known act makes an applier fail, so the error is planted in the replica's state.
    const problem = 'Table shop.orders does not exist.';
    const { context } = view.mirrored.timeline!.kernel.actor(REPLICA_IDS.instance)!;
    Object.assign((context as MysqlReplica).replication, { problem });
    view.wait(seconds(1));
    expect(replicaOf(view).waiting.length).toBeGreaterThan(5);
    expect(view.read().caption).toMatchObject({
      id: 'compare.replica-failed',
      detail: `${problem} MySQL’s replica lacks confirmed commits, so its answers may be old.`,
      claim: { mysqlReplica: 'failed' },
    });
    expect(results(view)).toEqual(['replica ready', 'replica failed']);
    expect(view.mainLabel()).toBe('Race “hello” to its commit');
  });

  it('says that only Aurora’s replica can become the writer', async () => {
    const view = await openReplicas();
    view.player.executeAct({ op: 'promote', target: 'R2' });
    view.wait(seconds(15));
    expect(results(view)).toEqual(['replica promoted', 'replica ready']);
    expect(captionText(view)).toMatch(/^R2 is now Aurora’s writer/);
    expect(view.read().canRaceToReplicas).toBe(false);
  });
});

describe('the race to the replicas', () => {
  it('shows what a SELECT on each replica returns at every stop', async () => {
    const view = await openReplicas();
    const stops: unknown[] = [];
    do {
      await view.press();
      const { aurora, mysql } = view.read().model.answers!;
      stops.push([captionId(view), aurora!.value, aurora!.isStale, mysql!.value, mysql!.isStale]);
    } while (view.mainLabel() === 'Next step');
    expect(stops).toEqual([
      ['sent', 'rug', false, 'rug', false],
      ['aurora-committed', 'rug', true, 'rug', false],
      ['aurora-has', 'hello', false, 'rug', false],
      ['mysql-committed', 'hello', false, 'rug', true],
      ['result', 'hello', false, 'hello', false],
    ]);
    expect(captionText(view)).toContain('No queue built up: four appliers kept up with 30 writes');
    expect(ops(view)).toEqual(['add-instance', ...RACE_OPS]);
  });

  it.each([1, 4])('gives the true lag and pace of %i appliers', async (appliers) => {
    const view = await openReplicas();
    await race(view, { perSecond: 1_500, appliers });
    const text = captionText(view);
    const { pace, lagUs } = view.read().caption.claim;
    const { perSecond, commitUs } = pace!;
    const counted = recount(view);
    expect(lagUs?.mysql).toBe(counted.lagUs);
    expect(text).toContain(`had “hello” ${Math.round(counted.lagUs! / 1_000)} ms`);
    expect(perSecond / counted.perSecond).toBeCloseTo(1, 1);
    // The caption says that the one figure follows from the other.
    expect(perSecond / (seconds(appliers) / commitUs)).toBeCloseTo(1, 1);
    expect(text).toContain('Our simulated disk, not MySQL, sets the limit');
  });

  it('says so if the appliers kept up, although a short queue formed', async () => {
    const view = await openReplicas();
    await race(view, { perSecond: 1_000, appliers: 4 });
    expect(captionText(view)).toMatch(
      /Four appliers kept up\. .* about 1,[1-9]00 writes per second/,
    );
  });

  it('replaces the last race but no fault, and undoes the burst with its word', async () => {
    const view = await openReplicas();
    view.player.executeAct({ op: 'crash', target: 'A3' });
    await race(view, { perSecond: 600, appliers: 4 });
    const { at } = view.player.run().interventions[2]!;
    await race(view, { perSecond: 30, appliers: 1 });
    expect(ops(view)).toEqual(['add-instance', 'crash', ...RACE_OPS]);
    expect(view.player.run().interventions[2]!.at).toEqual(at);
    expect(view.player.branches().map(({ title }) => title)).toEqual([]);
    const [run, position, text] = [view.player.run(), view.player.position(), captionText(view)];
    undoLastAction(view.player);
    expect(ops(view)).toEqual(['add-instance', 'crash']);

    const linked = await openTwoClusters(run);
    linked.player.seek(position);
    expect(burstChoice(linked)).toEqual({ perSecond: 30, appliers: 1 });
    expect(captionText(linked)).toBe(text);
    undoLastAction(linked.player);
    expect(ops(linked)).toEqual(['add-instance', 'crash']);
  });

  it('shows the queue grow during the burst', async () => {
    const view = await openReplicas();
    await startBurstRace(view.app, { perSecond: 1_000, appliers: 1 });
    const { at } = view.player.run().interventions[1]!;
    const counts = [0.3, 0.6, 0.9].map((part) => {
      view.player.seek({ timeUs: at.timeUs + part * BURST_US, n: 0 });
      const count = replicaOf(view).waiting.length;
      expect(captionText(view)).toContain(`${count} writes wait`);
      return count;
    });
    expect(counts).toEqual(counts.toSorted((a, b) => a - b));
    await view.press();
    expect(captionId(view)).toBe('sent');
    expect(captionText(view)).toMatch(/^Both databases get “hello” for order #1910\./);
  });

  it('ends the race if the replicas are killed during it', async () => {
    const view = await openReplicas();
    await view.press();
    view.click('R2');
    await finishRace(view);
    expect(captionText(view)).toMatch(/^R2 and MySQL’s replica are down/);
    expect(results(view)).toEqual(['replica cannot answer', 'replica cannot answer']);
  });

  it('takes a typed UPDATE on to the replicas', async () => {
    const view = await openReplicas();
    view.app.store
      .getState()
      .setDraft(FIRST_CONSOLE_SESSION, "UPDATE orders SET item = 'tea' WHERE id = 1010;");
    await submitSqlDraft(view.app, FIRST_CONSOLE_SESSION);
    await finishRace(view);
    expect(results(view)).toEqual(['replica read “tea”', 'replica read “tea”']);
  });
});

it('shows that only MySQL’s replica goes on answering without zones A and B', async () => {
  const view = await openReplicas();
  expect(view.link(/^Kill zones/)).toBeUndefined();
  await race(view, { perSecond: 30, appliers: 4 });
  view.link(/^Kill zones/)!.run();
  expect(results(view)).toEqual(['replica read “hello”', 'replica read “hello”']);
  await view.press();
  expect(results(view)).toEqual(['replica cannot answer', 'replica read “hello”']);
  expect(captionText(view)).toContain('needs a read quorum');
  expect(view.mainLabel()).toBe('Restart zones A and B');
  await view.press();
  expect(captionText(view)).not.toContain('Writes have stopped');
  expect(view.mainLabel()).toBe('Race “hello” to its commit');
});

it('stops for Pause while it goes through the restart of zones A and B', async () => {
  const view = await openReplicas();
  await race(view, { perSecond: 30, appliers: 4 });
  view.link(/^Kill zones/)!.run();
  await view.press();
  const [shownUs, restart] = [view.player.shownUs(), view.press()];
  view.player.pause();
  await restart;
  expect(view.player.shownUs()).toBe(shownUs);
});

it('asks for the workload’s row if zones A and B are killed before any word', async () => {
  const view = await openReplicas();
  for (const id of ['A', 'B']) view.click(id);
  view.wait(seconds(1));
  expect(captionId(view)).toBe('alone');
  await view.press();
  view.wait(seconds(30));
  expect(captionId(view)).toBe('wins');
});
