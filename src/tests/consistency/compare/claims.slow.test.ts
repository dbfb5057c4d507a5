/** Plays what the random sweeps seldom reach, and judges the caption's claim after every move. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { describeFate } from '../../../analysis/wording/fate.ts';
import { fateOf } from '../../../analysis/writes/write-fate.ts';
import { startBurstRace } from '../../../app/compare-view/race-controls.ts';
import { QUORUM_OPTIONS, withQuorum } from '../../../app/sandbox/quorum/quorum-rules.ts';
import { ADD_PAIRED_REPLICA, addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { crashAtBacklogPeak } from '../../../scenario/compare/backlog-peak.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { CLAIMED_FACTS, judgeClaim } from './claim-judge.testkit.ts';
import { openTwoClusters } from './driver.testkit.ts';
import { followHistories } from './history.testkit.ts';

const judged = new Set<string>();

async function openJudged(run = createHomeRun()) {
  const view = await openTwoClusters(run);
  const { player } = view;
  const historiesAt = followHistories(run);
  const histories = () => historiesAt(player.position(), player.run());
  const move = async (action: () => unknown): Promise<void> => {
    await action();
    const facts = judgeClaim(histories(), view.read().caption);
    for (const [kind] of facts) judged.add(kind);
    expect(facts.filter(([, , said, actual]) => said !== actual)).toEqual([]);
  };
  return {
    ...view,
    histories,
    move,
    press: () => move(view.press),
    wait: (us: number) => move(() => view.wait(us)),
    act: (act: Act) => move(() => player.executeAct(act)),
    async finishRace(): Promise<void> {
      while (view.mainLabel() === 'Next step') await move(view.press);
    },
  };
}

const kill = (target: string): Act => ({ op: 'crash', target });

it('judges a race, a slow disk and a failover', async () => {
  const view = await openJudged();
  await view.press();
  await view.finishRace();
  await view.wait(seconds(1));
  await view.act({ op: 'slow', target: 'B1', on: true });
  await view.wait(millis(100));
  await view.act({ op: 'slow', target: 'B1', on: false });
  await view.act(kill('W'));
  await view.wait(seconds(35));
});

it.each([64, 1_000])('judges a crash during a burst, with a log of %i MB', async (logMb) => {
  const view = await openJudged();
  const at = view.player.position();
  view.player.interveneAll(crashAtBacklogPeak(view.mirrored.timeline!.kernel, at, logMb), at);
  await view.wait(millis(200));
  await view.finishRace();
  expect(view.read().caption).toMatchObject({
    id: 'compare.result-replay',
    claim: { wasAtPeak: true },
  });
});

it('judges a failover that only Aurora has another replica for', async () => {
  const view = await openJudged();
  for (const [act, us] of [
    [addInstanceAct('C'), 4e6],
    [kill('W'), 11e6],
    [kill('R1'), 9e6],
  ] as const) {
    await view.act(act);
    await view.wait(us);
  }
  await view.wait(seconds(10));
  expect(view.read().caption.claim).toMatchObject({
    successor: 'R2',
    isStopped: { aurora: false },
  });
});

it('judges a replay that waits for a disk', async () => {
  const view = await openJudged();
  await view.act(kill('W'));
  await view.wait(seconds(12));
  await view.act(kill('B1'));
  await view.finishRace();
  expect(view.read().caption.claim.cause).toBe('disk');
});

it.each([
  ['one replica', [], 'Reads have stopped on both.'],
  ['two replicas', [addInstanceAct('A')], /R\d still answers reads, but MySQL’s have stopped\./],
  ['a replica on each side', [ADD_PAIRED_REPLICA], /R\d and MySQL’s replica still answer reads\./],
])('judges the phases of a failover with %s, and whose reads continue', async (_, acts, reads) => {
  const view = await openJudged();
  for (const act of acts) await view.act(act);
  await view.wait(seconds(acts.length > 0 ? 25 : 1));
  await view.act(kill('W'));
  await view.press();
  expect(view.read().caption.detail).toMatch(reads);
  await view.finishRace();
  expect(view.read().caption.id).toBe('compare.result-tie');
});

it('names the unequal timers of an older engine as the cause', async () => {
  const run = createHomeRun();
  const config = { ...run.scenario.config, engine: 12 as const };
  const view = await openJudged({ ...run, scenario: { ...run.scenario, config } });
  await view.act(kill('W'));
  await view.finishRace();
  const { caption, model, crashStart } = view.read();
  expect(caption.headline).toMatch(/^MySQL opened 2\d.* later, because .* a longer timeout\.$/);
  expect(`${caption.detail} ${model.caveat}`).not.toMatch(/MB|equal/);
  expect(crashStart).toBeNull();
});

it('judges the replicas from their start to the loss of two zones', async () => {
  const view = await openJudged();
  await view.act(ADD_PAIRED_REPLICA);
  for (const _ of range(3)) await view.press();
  await view.finishRace();
  await view.wait(seconds(1));
  await view.act(kill('C1'));
  await view.wait(seconds(1));
  await view.act({ op: 'restore', target: 'C1' });
  await view.wait(seconds(2));
  await view.move(() => startBurstRace(view.app, { perSecond: 1_000, appliers: 1 }));
  await view.finishRace();
  await view.move(() => view.link(/^Kill zones/)?.run());
  await view.press();
});

it('judges the replacement of a disk, and the loss of both', async () => {
  const view = await openJudged();
  await view.act(kill('B1'));
  for (const us of [seconds(10), seconds(35)]) await view.wait(us);
  for (const id of ['A1', 'A2', 'B1', 'B2']) await view.act(kill(id));
  await view.wait(seconds(1));
});

it('judges a new standby, and a replica that is copied anew', async () => {
  const run = createHomeRun();
  const workload = { ...run.scenario.config.workload, perSecond: 2 };
  const view = await openJudged({
    ...run,
    scenario: { ...run.scenario, config: { ...run.scenario.config, workload } },
  });
  await view.act(ADD_PAIRED_REPLICA);
  await view.act(kill('R1'));
  for (const us of [seconds(30), seconds(95)]) await view.wait(us);
  for (const id of ['C1', 'C2']) await view.act(kill(id));
  for (const us of [seconds(5), seconds(30), seconds(20)]) await view.wait(us);
});

it('judges a kill that hit different roles', async () => {
  const view = await openJudged();
  await view.act({ op: 'promote', target: 'R1' });
  await view.wait(seconds(15));
  await view.act(kill('R1'));
  await view.wait(millis(100));
});

/** Returns the times at which the word's commit is durable, and at which its client is told. */
async function findCommitUs() {
  const view = await openTwoClusters();
  await view.press();
  const [, sent, , durable, answered] = view.read().race!.aurora.write!.stages;
  return { sent: sent!.timeUs, durable: durable!.timeUs, answered: answered!.timeUs };
}

it.each([
  ['sent', 'discarded', 'does not have'],
  ['durable', 'unconfirmed', 'has'],
  ['answered', 'committed', 'has'],
] as const)(
  'gives the index’s fate if the writer dies just before it is %s',
  async (stage, label, verb) => {
    const view = await openJudged();
    const { player } = view;
    await view.press();
    player.seek(endOfInstant((await findCommitUs())[stage] - 1));
    await view.act(kill('W'));
    await view.finishRace();
    const fate = player.inspect((world) => fateOf(player.writes().own[0]!, world));
    const { caption, model } = view.read();
    expect([describeFate(fate).label, caption.claim.fate?.aurora]).toEqual([label, fate]);
    expect(caption.headline).toContain(`Aurora ${verb} “hello”`);
    expect(caption.detail).toContain(describeFate(fate).predicate);
    expect(model.results.aurora.wordings[0]).toContain(label);
    expect(`${caption.headline} ${caption.detail}`).not.toContain('lost');
  },
);

it.each([0, 300, 1_200, 2_500, 4_000, 6_000])(
  'gives both true fates if zone A dies %i µs after the word’s first step',
  async (us) => {
    const view = await openJudged();
    await view.press();
    await view.wait(us);
    await view.act({ op: 'crash-zone', az: 'A' });
    await view.finishRace();
    expect(view.read().caption.id).toBe('compare.survival');
  },
);

it('calls the word lost only if its client was told that it had committed', async () => {
  const [, rule] = QUORUM_OPTIONS.find(([label]) => label === '3 of 6')!;
  const view = await openJudged(withQuorum(createHomeRun(), rule));
  const others = ['B2', 'C1', 'C2'];
  await view.act({ op: 'partition', from: ['W'], to: others, on: true });
  await view.act({ op: 'partition', from: ['A1', 'A2', 'B1'], to: [...others, 'R1'], on: true });
  for (const _ of range(2)) await view.press();
  await view.act(kill('W'));
  await view.finishRace();
  const { caption, model } = view.read();
  expect(caption.claim.fate?.aurora).toEqual({ client: 'committed', storage: 'discarded' });
  expect(model.results.aurora.wordings).toEqual(['lost']);
});

it('refutes a false claim', async () => {
  const view = await openJudged();
  await view.press();
  const claim = { word: 'pear', isConfirmed: { aurora: true }, down: ['ebsA'], logsWithWord: 1 };
  const facts = judgeClaim(view.histories(), { id: 'planted', claim });
  expect(facts.map(([, , isTrue]) => isTrue)).toEqual([false, false, false, false]);
});

it('has judged every kind of fact', () => {
  expect(CLAIMED_FACTS.filter((name) => !judged.has(name))).toEqual([]);
});
