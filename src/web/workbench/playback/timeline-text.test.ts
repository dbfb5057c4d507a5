import { expect, it } from 'vitest';
import type { VolumeAvailability } from '../../../status/cluster/classify.ts';
import { describeAvailability } from './timeline-text.ts';

const available: VolumeAvailability = {
  writes: 'available',
  reads: 'available',
  worst: null,
  stallReason: null,
};
const degradedGroup = (healthy: number) => ({ group: 0, healthy, copies: 6 });

it('describes what is blocked or unavailable, and why', () => {
  const descriptions = [
    available,
    { ...available, worst: degradedGroup(5) },
    { ...available, writes: 'blocked', worst: degradedGroup(3) } as const,
    { ...available, writes: 'blocked', stallReason: 'no writer' } as const,
    { ...available, writes: 'blocked', stallReason: 'too few acks' } as const,
    { ...available, writes: 'lost', worst: degradedGroup(2) } as const,
    { ...available, writes: 'blocked', reads: 'blocked', stallReason: 'no writer' } as const,
    { ...available, writes: 'lost', reads: 'lost', worst: degradedGroup(0) } as const,
  ].map(describeAvailability);
  expect(descriptions).toEqual([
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
