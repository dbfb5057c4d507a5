/** Checks claims about mirrored MySQL against simulations of their own, which the captions never see. */
import { minIndex, pairs } from 'd3-array';
import { isBurst, LOG_SIZES_MB } from '../../../scenario/compare/burst.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { memoize } from '../../../sim/engine/memoize.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { BaselineNote } from '../../../sim/mysql/notes.ts';
import { openInstances } from '../../../sim/mysql/view.ts';
import type { MysqlFacts } from '../../../text/caption.ts';
import { type Checks, equals, findFalseFacts } from './checks.testkit.ts';
import type { RunMoment } from './run-facts.testkit.ts';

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
    checkpointUs: firstUs((note) => note.type === 'block-stored' && note.block === 'checkpoint'),
    commitCount: commits.length,
    keepsCommits: commits.every((txn) => binlog.some((entry) => entry.txn === txn)),
  };
});

const onAurora = oncePerRun((run) => {
  for (const { timeUs, notes } of createWorld(run).runUntil(UNTIL_US))
    if (notes.some(({ type }) => type === 'volume-opened')) return { openUs: timeUs };
  return { openUs: Infinity };
});

const laterSeconds = (run: Run): number => (onMysql(run).openUs - onAurora(run).openUs) / 1e6;

/** Without a size, the burst is left out. */
const withBurst = (run: Run, logMb?: number): Run => ({
  ...run,
  interventions: run.interventions.flatMap(({ at, act }) => {
    if (!isBurst(act)) return { at, act };
    return logMb ? { at, act: { ...act, logMb } } : [];
  }),
});

const burstOf = ({ run }: RunMoment) => run.interventions.map(({ act }) => act).find(isBurst);
/** The view's time is that of Aurora's last event. */
const nowUs = ({ position, view }: RunMoment): number => (position ?? view).timeUs;

const CHECKS: Checks<Required<MysqlFacts['mysql']>, RunMoment> = {
  isOpen: equals((m) => nowUs(m) <= onMysql(m.run).crashUs || nowUs(m) >= onMysql(m.run).openUs),
  writesPerSecond: equals((m) => burstOf(m)?.perSecond ?? 0),
  logMb: equals((m) => burstOf(m)?.logMb ?? 0),
  hasCheckpointed: equals((m) => onMysql(m.run).checkpointUs <= nowUs(m)),
  hasFilledLog: equals((m) => onMysql(m.run).fullUs <= nowUs(m)),
  replaySeconds: ({ run }, claimed) => Math.abs(onMysql(run).replayUs / 1e6 - claimed) <= 0.05,
  keepsCommits: equals(({ run }) => onMysql(run).keepsCommits),
  tradesCommitsForRecovery: equals(({ run }) => {
    const servers = LOG_SIZES_MB.map((mb) => onMysql(withBurst(run, mb)));
    return (
      servers.every(({ keepsCommits }) => keepsCommits) &&
      minIndex(servers, ({ commitCount }) => commitCount) === 0 &&
      pairs(servers).every(([small, large]) => small.openUs < large.openUs)
    );
  }),
  tiesWhenIdle: equals(({ run }) => Math.abs(laterSeconds(withBurst(run))) < 0.1),
};

export const MYSQL_CHECKS: Checks<MysqlFacts, RunMoment> = {
  mysql: (moment, claimed) => findFalseFacts(CHECKS, claimed, moment).length === 0,
};
