import { describe, expect, it } from 'vitest';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { Remedy } from '../../../status/cluster/condition.ts';
import { judgeBlame } from './blame.testkit.ts';
import { type Moment, refute } from './judge.testkit.ts';
import { CLAIM_KINDS, readClaims } from './read-claims.testkit.ts';
import {
  destroy,
  insertRow,
  kill,
  LOCK_HOT_ROW,
  MANY_GROUPS,
  ONE_GROUP,
  restart,
  type Script,
  type Step,
} from './runs.testkit.ts';
import { judge, listFalsehoods, play } from './sweep.testkit.ts';

const FIRST = ['A1', 'B1', 'C1'];
const OTHERS = ['A2', 'B2', 'C2'];

const script = (config: ClusterConfig, ...steps: readonly Step[]): Script => ({
  config,
  seed: 1,
  steps: () => [[[insertRow(1)], 100], ...steps],
});
const after = (...acts: readonly Act[]): Script => script(ONE_GROUP, [acts, 100]);

async function lastMoment(played: Script) {
  const moments = [];
  for await (const moment of play(played)) moments.push(moment);
  const last = moments.at(-1);
  if (!last) throw new Error('the script has no step');
  return last;
}

/** Each sentence is false at the end of its script. */
const CASES: readonly (readonly [name: string, Script, sentences: readonly string[]])[] = [
  [
    'two kills',
    after(kill('A1'), kill('B1')),
    [
      'Writes stop.',
      'Writes still wait.',
      'Five nodes left.',
      'One commit was lost.',
      'Only pages already in a buffer cache can be read.',
    ],
  ],
  [
    'three destroyed disks',
    after(...FIRST.map(destroy)),
    [
      'Writes can still commit.',
      'Click a failed node to restart it.',
      'Too many disks are destroyed.',
      'The writer is down: writes stop.',
      'The writer was down for 2 s.',
      'Links to storage are cut: writes stop.',
      'Availability Zone A is down: writes stop.',
      '30% of messages were lost.',
    ],
  ],
  [
    'four destroyed disks',
    after(...[...FIRST, 'A2'].map(destroy)),
    ['No commit was lost.', 'Some writes wait.'],
  ],
  ['six kills', after(...[...FIRST, ...OTHERS].map(kill)), ['Reads still work.']],
  [
    'two additions and the kill of R1',
    script(ONE_GROUP, [[addInstanceAct('C'), addInstanceAct('A')], 3_010], [[kill('R1')], 0]),
    [
      'R1 now answers a share of the reads.',
      'R2 answers its reads.',
      'R1, R2, and R3 answer the reads.',
      'Four replicas answer the reads.',
      'The writer answers its reads.',
      'R3 now answers from memory.',
    ],
  ],
  ['a row lock', script(ONE_GROUP, [[LOCK_HOT_ROW], 1_500]), ['Writes continue.']],
  [
    'the loss of a write quorum of three',
    script(
      { ...ONE_GROUP, mutations: ['three-writes'] },
      [FIRST.map(kill), 300],
      [[...OTHERS.map(destroy), ...FIRST.map(restart)], 300],
    ),
    ['Nothing is lost.', 'One commit was lost.', '40 commits are lost.'],
  ],
  [
    'three kills in one of four groups',
    script({ ...MANY_GROUPS, workload: { ...MANY_GROUPS.workload, on: false } }, [
      FIRST.map(kill),
      0,
    ]),
    [
      'Writes stop.',
      'Writes continue.',
      'A write to PG 1 would wait.',
      'Three nodes left in PG 1.',
      'Groups 0 and 1 have three copies left.',
      'At worst, group 0 had 2 of its 6 copies.',
      '3 of 4 groups have three copies left.',
      'Kill another, or B4 to break group 1.',
    ],
  ],
];

describe('the engine as a judge', () => {
  it.each(CASES)(
    'accepts the app’s words after %s, and refutes planted ones',
    async (_, played, sentences) => {
      const moment = await lastMoment(played);
      expect(listFalsehoods(judge(moment))).toEqual([]);
      const missed = sentences.filter(
        (text) => !readClaims(text).some((claim) => refute(moment, claim)),
      );
      expect(missed).toEqual([]);
    },
  );

  it('has a planted sentence for each kind of claim that is not a remedy', () => {
    const planted = readClaims(CASES.flatMap(([, , sentences]) => sentences).join(' ')).map(
      ({ kind }) => kind,
    );
    expect(CLAIM_KINDS.filter((kind) => !planted.includes(kind))).toEqual(['remedy', 'automatic']);
  });

  it('refutes planted outages, groups and blame', async () => {
    const idle = { ...MANY_GROUPS, workload: { ...MANY_GROUPS.workload, on: false } };
    const kills = [...FIRST, 'C2'].map((node): Step => [[kill(node)], 10]);
    const moment = await lastMoment(
      script(idle, ...kills, [[insertRow(2), { op: 'records', groups: [0] }], 200]),
    );
    const { entries, writes } = moment.account;
    const refuted = (planted: object, text = '') =>
      judgeBlame({
        ...moment,
        account: { entries, writes, ...planted },
        statements: [{ source: 'summary', text }],
      }).flatMap(({ kind, refutation }) => (refutation ? kind : []));
    const blaming = (k: number) => ({
      entries: [
        { ...entries[k], tone: 'stopped', consequence: 'A write reached PG 0: writes stopped.' },
      ],
    });
    expect(refuted({})).toEqual([]);
    expect(
      refuted({ writes: [...writes, { kind: 'stopped', fromUs: 131_000, toUs: 135_000 }] }),
    ).toEqual(['outage']);
    expect(refuted({}, 'Writes waited for PG 1.')).toEqual(['awaited']);
    expect(refuted({}, 'Reads continued.')).toEqual(['reads-continued']);
    expect(refuted({}, '3 of 4 groups had too few copies.')).toEqual(['all-counted']);
    expect([2, 3, 4].map((k) => refuted(blaming(k)))).toEqual([['blame'], [], ['blame']]);
  });

  it('refutes planted remedies', async () => {
    const detection = { ...ONE_GROUP.detection, on: false };
    const moment = await lastMoment(script({ ...ONE_GROUP, detection }, [FIRST.map(kill), 100]));
    const advising = (act: Act | null, isAutomatic = false): Moment => {
      const remedy: Remedy = { action: act && { act, target: '' }, isAutomatic };
      return { ...moment, advise: (world) => ({ ...moment.advise(world), remedy }) };
    };
    const follow = (act: Act | null) => refute(advising(act), { kind: 'remedy' });
    expect(follow(restart('A1'))).toBe(false);
    expect(follow(restart('A3'))).toContain('never unblock');
    expect(follow({ op: 'restore-volume', toUs: 0 })).toContain('restarts would do');
    expect(follow(null)).toContain('no advice');
    expect(refute(advising(null, true), { kind: 'automatic' })).toContain('nothing changes');
  });
});
