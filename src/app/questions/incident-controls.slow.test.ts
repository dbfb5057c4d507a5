import { expect, it, vi } from 'vitest';
import { listDrills } from '../../analysis/drill/drills.ts';
import { encodeDrillLink } from '../../analysis/drill/links.ts';
import { connectionRows, errorRows } from '../../lessons/adapters/incident/application-log.ts';
import { INCIDENTS } from '../../lessons/incidents/incidents.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import { seconds } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { runEvidenceQuery } from './evidence-query.ts';
import { IncidentControls } from './incident-controls.ts';

const { run: READ_ONLY_RUN, fixes, evidence } = INCIDENTS['read-only'];
const [SHORT_DNS, DISCARD] = fixes;

/** Opens a URL fragment in a test app with a fake clock. */
async function openIncident(hash: string, reducedMotion = true) {
  const { app, frames } = await createPausedTestApp({ reducedMotion, hash });
  const { player, questions } = app;
  const controls = new IncidentControls(app);
  await vi.waitUntil(() => controls.question, 30_000);
  controls.update();
  const attempts = () => {
    const stack = controls.attempts();
    if (!stack) throw new Error('no incident is open');
    return stack;
  };
  /** Advances the fake clock until playback and all recordings have ended. */
  const finish = async (): Promise<void> => {
    do {
      await new Promise(setImmediate);
      frames.advance(50);
    } while (player.state() !== 'paused' || attempts().all.some((each) => !each.recording.outcome));
  };
  const results = () =>
    attempts().all.map(({ fix, recording }) => [fix?.id, recording.outcome?.isResolved]);
  const caption = () => questions.caption();
  return { ...app, frames, controls, attempts, finish, results, caption };
}

it('plays to the symptom, offers evidence, stacks the fixes, and restores them from a link', async () => {
  const { player, controls, links, store, questions, attempts, finish, results, caption } =
    await openIncident('#q=read-only', false);
  expect(caption()?.headline).toBe('Read-only after failover');
  expect(questions.shortUrlHash()).toBe('#q=read-only');
  // The test app pauses after opening its link. The Space key starts playback in the same way.
  player.play();
  await finish();
  expect(caption()?.detail).toMatch(/^ERROR 1290/);

  const [query] = evidence;
  if (query?.kind !== 'query') throw new Error('the first evidence is not a query');
  const hash = player.hash();
  const readOnlyFlags = ['W', 'R1'].map((id) => runEvidenceQuery(player, query, id));
  expect(readOnlyFlags).toMatchObject([
    { tables: [{ rows: [[1]] }] },
    { tables: [{ rows: [[0]] }] },
  ]);
  expect([player.hash(), player.run()]).toEqual([hash, READ_ONLY_RUN]);
  expect(connectionRows(player.view())).toContainEqual([
    expect.any(Number),
    'cluster',
    'W',
    'failing (1290)',
  ]);
  const record = attempts().current.recording.record();
  expect(record && errorRows(record, seconds(10))).toEqual([]);
  expect(record && errorRows(record, record.untilUs).flat().join()).toContain(
    'ERROR 1290: The MySQL server',
  );

  controls.tryFix(SHORT_DNS);
  expect(attempts().current.isPlayed).toBe(false);
  controls.tryFix(DISCARD);
  await finish();
  expect(results()).toEqual([
    [undefined, false],
    ['short-dns', false],
    ['discard', true],
  ]);
  expect(caption()?.detail).toBe(DISCARD.explanation);
  expect(store.getState().settings.seen).toEqual([]);

  controls.seek(seconds(25));
  await finish();
  const reloaded = await openIncident(links.currentLink().replace(/.*#/, '#'));
  expect(reloaded.attempts().all.map(({ fix }) => fix)).toEqual([null, SHORT_DNS, DISCARD]);
  expect(reloaded.attempts().added).toEqual([]);
  expect(reloaded.player.hash()).toBe(player.hash());
  expect(reloaded.caption()?.headline).toBe('W crashes.');
});

it('keeps the scripted fault and the user’s faults in every attempt, and explains only what happened', async () => {
  const { player, controls, attempts, finish, caption } = await openIncident('#q=read-only', false);
  for (const target of ['A1', 'B1', 'C1']) controls.act({ op: 'crash', target });
  controls.tryFix(DISCARD);
  for (const { recording } of attempts().all)
    expect(recording.run.interventions.map(({ act }) => 'target' in act && act.target)).toEqual([
      'A1',
      'B1',
      'C1',
      'W',
    ]);
  await finish();
  const { outcome } = attempts().current.recording;
  expect(outcome?.isResolved).toBe(false);
  expect(caption()?.detail).toBe('Storage has lost its write quorum, so nothing can commit.');

  // A fault after the end extends every attempt, so that its effects are visible.
  controls.act({ op: 'restore', target: 'A1' });
  const lengths = attempts().all.map(({ recording }) => recording.run.scenario.lengthUs);
  expect(lengths).toEqual([controls.endUs(), controls.endUs()]);
  expect(controls.endUs()).toBeGreaterThan(player.position().timeUs + seconds(40));
  controls.undo();
  expect(controls.endUs()).toBe(READ_ONLY_RUN.scenario.lengthUs);
});

it('does not credit a fix with a recovery that the user’s kill caused', async () => {
  const { controls, finish, results, caption } = await openIncident('#q=read-only');
  controls.tryFix(SHORT_DNS);
  await finish();
  controls.act({ op: 'crash', target: 'W' });
  await finish();
  expect(results().map(([, isResolved]) => isResolved)).toEqual([true, true]);
  expect(caption()?.detail).toContain('also ends without this fix');
});

it('shows the first screen for a run that is not the incident’s', async () => {
  const { player, store, frames } = await openIncident('#q=hang', false);
  player.open(createSixCopiesRun());
  frames.advance(1);
  expect(store.getState().lesson).toBe('your-write');
});

it('plays the run of a drill’s link, and offers the form for #q=drill alone', async () => {
  const [drill] = listDrills(INCIDENTS.duplicate.run.scenario.config.deployment?.instances ?? []);
  if (!drill) throw new Error('the deployment has no drill');
  const { controls, questions, player, finish, caption } = await openIncident(
    encodeDrillLink(drill.run),
  );
  controls.play();
  await finish();
  expect(caption()).toMatchObject({
    headline: expect.stringMatching(/^Writes resumed after \d+ s\.$/),
    detail: 'R1 is now the writer.',
  });
  expect(questions.shortUrlHash()).toBeUndefined();
  await questions.open('drill', true);
  expect(questions.question).toBeNull();
  expect(player.run().scenario.config.deployment).toBeUndefined();
  expect(questions.shortUrlHash()).toBe('#q=drill');
});

it('does not give a fix’s usual explanation for a run that the user changed', async () => {
  const { controls, attempts, finish, caption } = await openIncident('#q=one-zone', false);
  // R1 is not left to the zone's outage, so the explanation no longer describes this run.
  controls.act({ op: 'crash', target: 'R1' });
  controls.tryFix(INCIDENTS['one-zone'].fixes[1]);
  await finish();
  expect(caption()?.detail).toBe(attempts().current.recording.outcome?.detail);
});

it('says that requests fail although the connections are healthy', async () => {
  const { controls, finish, caption } = await openIncident('#q=stale-read', false);
  controls.seek(seconds(20));
  await finish();
  expect(caption()?.detail).toBe('The connections are healthy, yet requests fail.');
});

it.each([
  ['read-only', 20, 'The connection pool has not noticed yet.'],
  ['read-only', 20.5, '4 of 8 connections have not noticed yet.'],
  ['hang', 20.5, 'The connection pool has not noticed yet.'],
  ['one-zone', 20.5, 'The connection pool has not noticed yet.'],
  ['duplicate', 20.5, 'The connection pool has not noticed yet.'],
  ['duplicate', 50, '8 of 8 connections are healthy.'],
  ['small-replica', 20, 'The connection pool has not noticed yet.'],
  ['history-list', 20.5, '8 of 8 connections are healthy.'],
])('calls only working connections healthy in %s at %d s', async (name, second, detail) => {
  const { controls, finish, caption } = await openIncident(`#q=${name}`, false);
  controls.seek(seconds(second));
  await finish();
  expect(caption()?.detail).toBe(detail);
});

it('never publishes an incident’s run under the name of the previous screen', async () => {
  const { player, store, questions } = await openIncident('#q=hang', false);
  const seen = new Set<string>();
  // The address bar is written from such a subscription, and Back returns to what it wrote.
  player.subscribe(() => seen.add(`${store.getState().lesson} ${player.run().scenario.id}`));
  void questions.open('read-only', true);
  await vi.waitUntil(() => store.getState().lesson === 'read-only', 30_000);
  expect([...seen]).toContain('read-only incident-read-only');
  expect([...seen]).not.toContain('hang incident-read-only');
});

it('steps back to each caption that playback passed, and stays there', async () => {
  const { controls, finish, caption } = await openIncident('#q=read-only');
  controls.play();
  await finish();
  const headlines = [];
  for (const direction of [-1, -1, -1, 1] as const) {
    controls.step(direction);
    await finish();
    headlines.push(caption()?.headline);
  }
  expect(headlines).toEqual([
    'Failover: R1 is now the writer.',
    'W crashes.',
    'Read-only after failover',
    'W crashes.',
  ]);
});
