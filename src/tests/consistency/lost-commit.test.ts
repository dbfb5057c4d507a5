import { describe, expect, it } from 'vitest';
import { followWrite, startWrite } from '../../analysis/requests/write/write-lifecycle.ts';
import { finalFate } from '../../analysis/requests/write/write-outcome.ts';
import { driveSandbox } from '../../app/sandbox/stepping.testkit.ts';
import { RunInvariantChecker } from '../../app/selectors/run-checker.ts';
import { readOrderAct, writeWordAct } from '../../lessons/captions/stepper/word-acts.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { isRecordDurable, segmentsStoring } from '../../sim/aurora/view/record-state.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';

const [STALE, HOLDERS] = [
  ['A1', 'A2', 'B1'],
  ['B2', 'C1', 'C2'],
];
const ORDER = 1_000;
const all = (ms: number, op: 'crash' | 'restore', targets: readonly string[]) =>
  targets.map((target) => actAt(ms, { op, target }));

/** Three nodes commit a write. The other three then receive its VDL, but not its records. */
function loseCommit(engine: EngineVersion, untilMs: number, ...later: readonly Intervention[]) {
  const { scenario, seed } = createSixCopiesRun();
  const workload = { ...scenario.config.workload, on: false };
  const config = {
    ...scenario.config,
    engine,
    workload,
    replicas: 2,
    mutations: ['three-writes'],
  } as const;
  const interventions = [
    ...all(1, 'crash', STALE),
    // The replicas cache the page, so they apply the write.
    actAt(2, readOrderAct(ORDER, 'R1')),
    actAt(10, readOrderAct(ORDER, 'R2')),
    actAt(20, writeWordAct(ORDER, 'plum')),
    ...all(40, 'crash', HOLDERS),
    ...all(41, 'restore', STALE),
    actAt(500, writeWordAct(1_900, 'pear')),
    ...all(1_000, 'crash', ['W']),
    ...all(10_000, 'restore', [...HOLDERS, 'W']),
    ...later,
  ];
  const run = { scenario: { ...scenario, config }, seed, interventions };
  const screen = driveSandbox(run, endOfInstant(millis(untilMs)));
  while (screen.player.state() === 'seeking') screen.frames.advance(100, 100);
  return screen;
}

describe.each([8, 9] as const)(
  'a commit that is lost behind a VDL hint, on engine %i',
  (engine) => {
    it('is lost for the caption, the stepper, the inspector and the checker', () => {
      const { player, seen } = loseCommit(engine, 12_000);
      expect(seen().id).toBe('cluster.commit-lost');

      const events = player.events();
      const start = events.findIndex(startWrite);
      const write = events.slice(start + 1).reduce(followWrite, startWrite(events[start]!)!);
      expect(finalFate(write)).toEqual({ client: 'committed', storage: 'discarded' });
      expect(write.recovery?.vdl).toBe(engine === 8 ? write.commitLsn : 1_000);

      const view = player.view();
      expect(isRecordDurable(view, write.commitLsn!)).toBe(false);
      expect(segmentsStoring(view, view.groups[0]!, write.commitLsn!)).toEqual([]);

      const checker = new RunInvariantChecker(player.run());
      checker.checkUpTo(player.run(), player.position(), () => false);
      expect(checker.verdict.violations.map(({ invariant }) => invariant)).toContain('I13');
    });

    // Engine 8 starts the annulled range above the commit, so the next recovery finds it again.
    it('is counted after another recovery only if a SELECT still misses it', () => {
      const restart = [...all(11_000, 'crash', ['R1']), ...all(11_001, 'restore', ['R1'])];
      const read = actAt(13_000, readOrderAct(ORDER, 'R1'));
      const { player } = loseCommit(engine, 13_100, ...restart, read);
      expect(player.view().volume.ranges).toHaveLength(2);
      const reply = player.events().findLast(({ envelope }) => envelope.type === 'REPLY');
      expect([reply?.envelope.message, player.lostCommitCount()]).toMatchObject([
        { result: { rows: [[ORDER, engine === 8 ? 'plum' : 'book']] } },
        engine === 8 ? 0 : 1,
      ]);
    });
  },
);

it.each(['R1', 'R2', 'W'])('%s does not return the lost value, even if it had cached it', (id) => {
  const { player } = loseCommit(9, 12_100, actAt(12_000, readOrderAct(ORDER, id)));
  const results = player
    .events()
    .flatMap(({ envelope }) => (envelope.type === 'REPLY' ? [envelope.message.result] : []));
  expect(results[0]?.kind).toBe('rows');
  expect(results.at(-1)).toEqual(results[0]);
});
