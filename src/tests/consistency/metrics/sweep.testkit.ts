/** Plays a script, and has the engine judge Metrics, Inspect and Log after each step. */

import { range } from 'd3-array';
import { withoutBookkeeping } from '../../../analysis/account/actions/list-actions.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import type { Script } from '../claims/runs.testkit.ts';
import { LogJudge } from '../log/judge-log.testkit.ts';
import { judgeMoment } from './judge-moment.testkit.ts';
import { judgePictures, judgeWidened, tracksOn } from './judge-picture.testkit.ts';
import { judgeFigures, judgeMarks, judgeNamed, judgeSpans } from './judge-run.testkit.ts';
import { LagLog } from './lag-log.testkit.ts';
import { startRun } from './played-run.testkit.ts';
import { type Snapshot, takeSnapshot } from './snapshot.testkit.ts';
import type { Evidence, Verdict } from './verdict.testkit.ts';
import { WriteLog } from './write-log.testkit.ts';

const MOMENTS_PER_STEP = 6;

export const runOf = ({ config, seed }: Script): Run => ({
  scenario: { ...HOME_PRESET, config },
  seed,
  interventions: [],
});

const changesMachines = ({ envelope, notes }: AuroraEvent): boolean =>
  envelope.type === 'INTERVENTION' ||
  notes.some(({ type }) => /^(node|zone|instance|volume-opened|fenced)$/.test(type));

/** Half of the times are close to the step's acts, where most changes. */
const randomTimes = (rng: SeededRng, fromUs: Micros, toUs: Micros): readonly Micros[] =>
  range(MOMENTS_PER_STEP)
    .map(
      (k) => fromUs + Math.floor((toUs - fromUs) * (rng.between(0, 999) / 1e3) ** (k % 2 ? 1 : 4)),
    )
    .sort((a, b) => a - b);

export function sweep(script: Script) {
  const played = startRun(runOf(script));
  const { world, index } = played;
  const rng = new SeededRng(script.seed);
  const limitUs = Math.round(millis(50) * Math.max(1, script.config.latencyPermille / 1_000));
  const logs = { writes: new WriteLog(limitUs), lags: new LagLog(), destroyed: new Set<string>() };
  const logJudge = new LogJudge();
  const snapshots: Snapshot[] = [];
  const snapshot = (): void => {
    if (snapshots.at(-1)?.us === world.position.timeUs) snapshots.pop();
    snapshots.push(takeSnapshot(world, logs));
  };
  const playTo = (untilUs: Micros): void => {
    let hasChanged = false;
    for (const event of played.playTo(untilUs)) {
      for (const reader of [logs.writes, logs.lags]) reader.read(event, world);
      logJudge.read(event);
      hasChanged ||= changesMachines(event);
      if (!hasChanged || world.hasEventBy(endOfInstant(event.timeUs))) continue;
      snapshot();
      hasChanged = false;
    }
    snapshot();
  };
  const verdicts: Verdict[] = [];
  let [history, momentCount] = ['', 0];
  const add = (found: Iterable<Verdict>, us: Micros): void => {
    for (const { kind, falsehood } of found)
      verdicts.push({ kind, falsehood: falsehood && `${falsehood} (at ${us} µs of ${history})` });
  };
  const judgeMoments = (evidence: Evidence, fromUs: Micros): void => {
    for (const each of snapshots.filter(({ us }) => us >= fromUs)) {
      add(judgeMoment(evidence, each), each.us);
      momentCount++;
    }
  };
  const evidenceNow = (): Evidence => ({ ...logs, account: played.accountNow(), snapshots });
  playTo(millis(10));
  for (const [acts, waitMs] of script.steps(() => buildClusterView(world))) {
    const fromUs = world.position.timeUs;
    for (const act of acts) {
      played.addAct(act);
      playTo(fromUs);
    }
    const untilUs = fromUs + millis(waitMs);
    for (const us of [...randomTimes(rng, fromUs, untilUs), untilUs]) playTo(us);
    const names = acts.map((act) => (act.op === 'sql' ? act.text : Object.values(act).join(' ')));
    history += `${names.join(', ')} until ${untilUs}; `;
    const evidence = evidenceNow();
    judgeMoments(evidence, fromUs);
    const { tracks, pixelOf } = tracksOn(evidence.account);
    add(logJudge.judge(world, evidence.account, index), untilUs);
    add(judgeFigures(evidence), untilUs);
    add(judgeMarks(evidence, tracks, pixelOf), untilUs);
    const { interventions } = played.source.run();
    const latest = withoutBookkeeping(interventions).findLast(({ act }) => acts.includes(act));
    add(judgeNamed(evidence, tracks, latest?.act), untilUs);
    add(judgeSpans(evidence, interventions), untilUs);
    add(judgePictures(evidence.account), untilUs);
    add(judgeWidened(evidence), untilUs);
  }
  // By now, thinning has merged more of the past, and its waits have ended.
  judgeMoments(evidenceNow(), 0);
  const commitCount = logs.writes.ended.filter(({ outcome }) => outcome === 'committed').length;
  return { played, verdicts, momentCount, commitCount };
}
