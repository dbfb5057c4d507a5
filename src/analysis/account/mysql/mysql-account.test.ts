import { expect, it } from 'vitest';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { presetWith } from '../clients/record-clients.testkit.ts';
import { computeAccount } from '../compute-account.ts';
import { kill } from '../without/without.testkit.ts';
import { mysqlAccountOf } from './mysql-account.ts';
import { MysqlRecording } from './mysql-recording.ts';

const run = presetWith('one-row', [[400, kill('W')]]);
const timeline = createComparedTimeline(run);
const recording = new MysqlRecording(timeline);
timeline.seek(endOfInstant(seconds(19)));

function phrasesAt(auroraSeconds: number, mysqlSeconds: number): string[] {
  const aurora = computeAccount(run, endOfInstant(seconds(auroraSeconds)));
  const { phrases } = mysqlAccountOf(recording.clients, aurora, run, seconds(mysqlSeconds));
  return [...phrases.values()].map(({ text }) => text.replace(/\s/g, ' '));
}

it('does not give an outage’s length while MySQL lags behind Aurora', () => {
  expect(phrasesAt(9, 9)[0]).toMatch(/^MySQL: stopped for 8\.\d s so far \(noticing/);
  expect(phrasesAt(19, 9)[0]).toMatch(
    /^MySQL: stopped for at least 8\.\d s, and still being simulated\.$/,
  );
});

it('says at which moment of Aurora’s failover MySQL was still stopped', () => {
  expect(phrasesAt(19, 19)[1]).toBe('MySQL: still stopped when Aurora opened.');
});
