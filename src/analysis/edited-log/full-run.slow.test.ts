/**
 * Compares the answers with whole simulated clusters. A script cannot produce every log: the writer
 * sends a group's part of a mini-transaction in one batch, and only once the mini-transaction has
 * ended. So those records share their holders here, and the last record is a consistency point.
 */
import { describe, expect, it } from 'vitest';
import { recordRun } from '../../lessons/practice/recording.ts';
import {
  crash,
  dropNext,
  FAILOVER,
  Script,
  SETTLE_US,
  startLog,
} from '../../lessons/practice/script.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { PgclRule } from '../../sim/aurora/settings/config.ts';
import { millis } from '../../sim/engine/time.ts';
import { computeAnswers } from './answers.ts';
import { type EditedLog, type EditedRecord, NODES, type Point } from './edited-log.ts';
import { type RandomCase, randomCases } from './random-log.testkit.ts';
import { recoverLog } from './recover.ts';

function splitMtrs({ records }: EditedLog): readonly (readonly EditedRecord[])[] {
  const ends = records.flatMap(({ isEnd }, i) =>
    isEnd || i === records.length - 1 ? [i + 1] : [],
  );
  return ends.map((end, i) => records.slice(ends[i - 1] ?? 0, end));
}

/** Returns the nearest case that a script can produce. A node is silent in all groups or in none. */
function toScriptable({ log, silent }: RandomCase): RandomCase {
  const records = splitMtrs(log).flatMap((mtr) =>
    mtr.map((record) => ({
      ...record,
      isEnd: record === mtr.at(-1),
      holders: (mtr.find(({ group }) => group === record.group) ?? record).holders,
    })),
  );
  const nodes = silent.filter(({ group }) => group === 0).map(({ node }) => node);
  return {
    log: { ...log, records },
    silent: log.groupNumbers.flatMap((_, group) => nodes.map((node) => ({ group, node }))),
  };
}

const blockAcks: Act = { op: 'partition', from: NODES, to: ['W'], on: true };

/** Writes the log, crashes the writer and the silent nodes, and lets a replica recover. */
function simulate({ log, silent }: RandomCase, pgclRule: PgclRule, first: readonly Act[] = []) {
  const config = { source: 'records', groups: log.groupNumbers.length, pgclRule } as const;
  const script = new Script(1);
  const segments = recordRun(script.toRun(config), 0).posed.view.groups.flatMap((group) =>
    group.segments.map(({ id, host }) => ({ id, host, group: group.id })),
  );
  startLog(script);
  const { fromUs } = script.add(first, millis(1));
  for (const mtr of splitMtrs(log)) {
    const missed = segments.filter(({ group, host }) =>
      mtr.some((record) => record.group === group && !record.holders.some((node) => node === host)),
    );
    const write: Act = { op: 'records', groups: mtr.map(({ group }) => group) };
    script.add([...missed.map(({ id }) => dropNext(id)), write], millis(4));
  }
  const settledUs = script.add([], SETTLE_US).toUs;
  const silentNodes = new Set(silent.map(({ node }) => node));
  const { toUs } = script.add([...[...silentNodes].map(crash), ...FAILOVER], millis(150));
  const run = script.toRun(config);
  const { posed, notes } = recordRun(run, settledUs, toUs);
  const lsns = notes('mtr-closed')
    .filter(({ timeUs }) => timeUs > fromUs && timeUs < settledUs)
    .flatMap(({ records }) => records.map(({ lsn }) => lsn));
  expect(lsns).toHaveLength(log.records.length);
  const toPoint = (lsn: number): Point => log.records[lsns.indexOf(lsn)]?.lsn ?? null;
  return { view: posed.view, notes, toPoint, segments, replay: () => recordRun(run, toUs).posed };
}

const cases = randomCases(30).map(toScriptable);

describe.each(cases.map((each, index) => ({ ...each, number: index + 1 })))(
  'a run of log $number',
  (each) => {
    const { log, silent } = each;
    const answers = computeAnswers(log);
    const recovery = recoverLog(log, silent);

    it.each([
      ['scl', answers.byScls],
      ['perRecord', answers.byCopies],
    ] as const)('reaches and recovers the same points under the %s rule', (rule, points) => {
      const { view, notes, toPoint } = simulate(each, rule);
      const scls = view.groups.map(({ segments }) =>
        Object.fromEntries(segments.map(({ host, scl }) => [host, toPoint(scl)])),
      );
      expect(scls).toEqual(answers.scls);
      expect({
        pgcls: view.groups.map(({ pgcl }) => toPoint(pgcl)),
        vcl: toPoint(view.volume.vcl),
        vdl: toPoint(view.volume.vdl),
      }).toEqual(points);
      const decisions = recovery.kind === 'decided' ? [recovery] : [];
      expect(
        notes('recovery-points').map(({ vcl, vdl, annulled }) => [
          toPoint(vcl),
          toPoint(vdl),
          annulled,
        ]),
      ).toEqual(decisions.map(({ vcl, vdl, annulled }) => [vcl, vdl, annulled.length]));
    });

    // An edited log does not say which VDL its segments last received. Without acks, the VDL stays
    // below the first record. Otherwise recovery leaves the records up to it for gossip, which
    // the script blocks.
    it('copies the same records, and reopens only with a write quorum', () => {
      const { replay, notes, segments, toPoint } = simulate(each, 'scl', [blockAcks]);
      expect(notes('volume-opened')).toHaveLength(recovery.shortGroups.length === 0 ? 1 : 0);
      const received = [...replay().eventsNewestFirst()].flatMap(
        ({ envelope: { from, to, message } }) => {
          const segment = segments.find(({ id }) => id === to);
          if (from !== 'R1' || message.type !== 'WRITE' || !segment) return [];
          const { group, host: node } = segment;
          if (silent.some((other) => other.node === node)) return [];
          const sent = message.records.map(({ lsn }) => toPoint(lsn));
          const lsns = log.records
            .filter(
              ({ lsn, holders }) =>
                sent.includes(lsn) && !holders.some((holder) => holder === node),
            )
            .map(({ lsn }) => lsn);
          return lsns.length > 0 ? [{ group, node, lsns }] : [];
        },
      );
      expect(new Set(received)).toEqual(
        new Set(recovery.kind === 'decided' ? recovery.copied : []),
      );
    });
  },
);

it('simulates recoveries that stall, annul and copy', () => {
  const recoveries = cases.map(({ log, silent }) => recoverLog(log, silent));
  const decided = recoveries.filter((each) => each.kind === 'decided');
  expect(decided.length).toBeLessThan(recoveries.length);
  expect(decided.some(({ shortGroups }) => shortGroups.length > 0)).toBe(true);
  expect(decided.some(({ annulled }) => annulled.length > 0)).toBe(true);
  expect(decided.some(({ copied }) => copied.length > 0)).toBe(true);
});
