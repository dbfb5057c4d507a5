import { describe, expect, it } from 'vitest';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import { millis } from '../../sim/engine/time.ts';
import {
  createRandomlyFaultedCluster,
  findMisleadingAdvice,
  StatusTestCluster,
} from './advice-fuzzer.testkit.ts';

/** Seeds that each found a sentence that was wrong. */
const ONCE_WRONG = [
  ...[15, 19, 38, 44, 51, 55, 71, 149, 223, 257, 262, 431, 641, 680, 846, 913, 968, 972],
  ...[1_031, 1_141, 1_267, 1_281, 1_580, 1_744, 1_814, 10_028, 10_094],
];

function expectRight(seed: number): void {
  const walk = createRandomlyFaultedCluster(seed);
  expect(findMisleadingAdvice(walk), `${seed}\n${walk.transcript.join('\n')}`).toBeNull();
}

describe('what a cluster waits for', () => {
  it('is the fourth copy when a zone, one more copy and the writer are gone', () => {
    const config = { ...SIX_COPIES_PRESET.config, replicas: 2 };
    const six = new StatusTestCluster(config, 114);
    six.advance(millis(10));
    expect(six.status()).toBeNull();
    six.act([{ op: 'crash-zone', az: 'C' }]);
    expect(six.status()).toMatchObject({
      headline: 'Writes continue with four segments.',
      blocksWrites: false,
      action: { label: 'Restart AZ C' },
    });
    six.act([{ op: 'crash', target: 'B1' }]);
    expect(six.status()).toMatchObject({
      headline: 'Writes are blocked: the write quorum needs one more segment.',
      blocksWrites: true,
      isWaiting: false,
      action: { label: 'Restart B1', target: 'B1' },
    });
    six.act([{ op: 'crash', target: 'W' }]);
    expect(six.status()).toMatchObject({
      headline: 'No writer: R1 will be promoted.',
      isWaiting: true,
      action: { label: 'Restart B1' },
    });
    six.advance(millis(9_000));
    expect(six.status()).toMatchObject({
      headline: 'R1 cannot recover yet: it needs a fourth segment.',
      blocksWrites: true,
      isWaiting: false,
      action: { label: 'Restart B1', target: 'B1' },
    });
    six.act([{ op: 'restore', target: 'B1' }]);
    six.advance(millis(2_000));
    expect(six.status()).toMatchObject({ headline: 'Writes continue with four segments.' });
    expect(six.commitsOrReportsBlock()).toBe(true);
  });

  it('is copies that catch up when writes need them, and nobody once they confirm', () => {
    const six = new StatusTestCluster(SIX_COPIES_PRESET.config, 114);
    six.advance(millis(10));
    six.act([
      { op: 'crash', target: 'C1' },
      { op: 'crash', target: 'A2' },
      { op: 'crash-zone', az: 'B' },
    ]);
    six.act([{ op: 'write', count: 1 }]);
    six.advance(millis(10));
    six.act([{ op: 'restore-zone', az: 'B' }]);
    six.advance(millis(60));
    expect(six.status()).toMatchObject({
      headline: expect.stringMatching(/^Writes are blocked: .* catching up\.$/),
      blocksWrites: true,
      isWaiting: true,
    });
    six.advance(millis(600));
    expect(six.status()).toMatchObject({ headline: 'Writes continue with four segments.' });
  });

  it.each(ONCE_WRONG)('is freed by doing what is said, in trouble %i', (seed) => {
    expectRight(seed);
  });

  it('is freed by doing what is said, whatever happens', () => {
    for (let seed = 5_000; seed < 5_050; seed++) expectRight(seed);
  });
});
