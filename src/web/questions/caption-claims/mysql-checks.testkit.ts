/** Checks claims about mirrored MySQL against simulations of their own, which the captions never see. */

import { memoize } from '../../../base/memoize.ts';
import { BURST_US, isBurst } from '../../../scenario/compare/burst.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../scenario/run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { BaselineNote } from '../../../sim/mysql/notes.ts';
import { openInstances } from '../../../sim/mysql/view.ts';
import type { MysqlFacts } from '../../../text/caption.ts';
import { type Checks, equals, findFalseFacts } from './checks.testkit.ts';
import type { RunMoment } from './run-facts.testkit.ts';

/** A checkpoint follows its last page write, which takes less than this. */
const PAGE_WRITE_US = 5_000;
const UNTIL_US = seconds(30);

/** Every test app has its own copy of a run. */
function oncePerRun<T extends object>(compute: (run: Run) => T): (run: Run) => T {
  const results = new Map<string, T>();
  return memoize((run: Run) => {
    const key = JSON.stringify(run);
    return results.get(key) ?? results.set(key, compute(run)).get(key)!;
  });
}

const onMysql = oncePerRun((run) => {
  const { kernel } = createComparedTimeline(run);
  const notes = [...kernel.runUntil(UNTIL_US)].flatMap((event) =>
    event.notes.map((note) => ({ ...note, timeUs: event.timeUs })),
  );
  const firstUs = (matches: (note: BaselineNote) => boolean) =>
    notes.find(matches)?.timeUs ?? Infinity;
  const crashUs = run.interventions.find(({ act }) => act.op === 'crash')?.at.timeUs ?? Infinity;
  const commits = notes.flatMap((note) =>
    note.type === 'commit-returned' && note.timeUs <= crashUs ? note.txn : [],
  );
  const binlog = openInstances(kernel)[0]?.[1].binlog.slice(0) ?? [];
  return {
    crashUs,
    openUs: firstUs(({ type }) => type === 'recovered'),
    replayUs: notes.find((note) => note.type === 'recovered')?.tookUs ?? NaN,
    fullUs: firstUs(({ type }) => type === 'log-full'),
    keepsCommits: commits.every((txn) => binlog.some((entry) => entry.txn === txn)),
  };
});

const withoutCrash = oncePerRun((run) => {
  const interventions = run.interventions.filter(({ act }) => act.op !== 'crash');
  const fromUs = interventions.find(({ act }) => isBurst(act))?.at.timeUs ?? 0;
  const { kernel } = createComparedTimeline({ ...run, interventions });
  const checkpoints = [...kernel.runUntil(fromUs + BURST_US)].filter(({ notes }) =>
    notes.some((note) => note.type === 'write-begun' && note.block === 'checkpoint'),
  );
  return { checkpointsUs: checkpoints.map(({ timeUs }) => timeUs) };
});

const burstOf = ({ run }: RunMoment) => run.interventions.map(({ act }) => act).find(isBurst);
/** The view's time is that of Aurora's last event. */
const nowUs = ({ position, view }: RunMoment): number => (position ?? view).timeUs;

const CHECKS: Checks<Required<MysqlFacts['mysql']>, RunMoment> = {
  isOpen: equals((m) => nowUs(m) <= onMysql(m.run).crashUs || nowUs(m) >= onMysql(m.run).openUs),
  writesPerSecond: equals((m) => burstOf(m)?.perSecond ?? 0),
  logMb: equals((m) => burstOf(m)?.logMb ?? 0),
  crashesAtPeak: equals(({ run }) =>
    withoutCrash(run).checkpointsUs.some(
      (us) => us > onMysql(run).crashUs && us <= onMysql(run).crashUs + PAGE_WRITE_US,
    ),
  ),
  hasFilledLog: equals((m) => onMysql(m.run).fullUs <= nowUs(m)),
  replaySeconds: ({ run }, claimed) => Math.abs(onMysql(run).replayUs / 1e6 - claimed) <= 0.05,
  keepsCommits: equals(({ run }) => onMysql(run).keepsCommits),
};

export const MYSQL_CHECKS: Checks<MysqlFacts, RunMoment> = {
  mysql: (moment, claimed) => findFalseFacts(CHECKS, claimed, moment).length === 0,
};
