import { expect, it } from 'vitest';
import type { VolumeAvailability } from '../../../analysis/history/timeline/volume-status.ts';
import { describeAvailability } from './timeline-text.ts';

const well: VolumeAvailability = { writes: 'yes', reads: 'yes', worst: null, stallReason: null };
const short = (healthy: number) => ({ group: 0, healthy, copies: 6 });

it('bands say what waits and what for', () => {
  const words = [
    well,
    { ...well, worst: short(5) },
    { ...well, writes: 'waits', worst: short(3) } as const,
    { ...well, writes: 'waits', stallReason: 'no writer' } as const,
    { ...well, writes: 'waits', stallReason: 'not heard' } as const,
    { ...well, writes: 'lost', worst: short(2) } as const,
    { ...well, writes: 'waits', reads: 'waits', stallReason: 'no writer' } as const,
    { ...well, writes: 'lost', reads: 'lost', worst: short(0) } as const,
  ].map(describeAvailability);
  expect(words).toEqual([
    '',
    'writes continue: PG 0 has 5 of 6 segments',
    'writes blocked: PG 0 has 3 of 6 segments',
    'writes blocked: no writer is available',
    'writes blocked: too few segments respond',
    'writes unavailable, data at risk: PG 0 has 2 of 6 segments',
    'reads and writes blocked: no instance is available',
    'reads and writes unavailable: PG 0 has 0 of 6 segments',
  ]);
});
