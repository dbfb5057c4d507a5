import { expect, it } from 'vitest';
import { parseScenarioFile } from './file.ts';

const errorFor = (act: object): string => {
  const file = { format: 'redoscope-scenario', version: 1, preset: 'quiet' };
  const read = parseScenarioFile(
    JSON.stringify({ ...file, interventions: [{ at: '1ms', ...act }] }),
  );
  return read.ok ? 'accepted' : read.problem;
};

it.each([
  [{ target: 'B1' }, 'is missing "op". Valid ops: write,'],
  [
    { op: 'corrupt', target: 'A1', page: 1 },
    '"A1" is not a segment of this cluster. Segments have names like 0/c.',
  ],
  [{ op: 'crash', target: 'x'.repeat(99) }, 'must have at most 16 characters, but has 99.'],
  [{ op: 'partition', from: [], to: ['W'], on: true }, 'must have at least 1 entry, but has 0.'],
  [{ op: 'restore-volume', toUs: -1 }, 'must be at least 0, but is -1.'],
  [{ op: 'restore-volume', toUs: 0.5 }, 'must be a whole number, but is 0.5.'],
])('rejects %j with a specific error message', (act, part) => {
  expect(errorFor(act)).toContain(part);
});
