import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { OperationsRecorder } from '../../analysis/incidents/recorder.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { APPLICATION_ID } from '../../sim/database/statements/connections.ts';
import { seconds } from '../../sim/engine/time.ts';
import { FIRST_AID } from './first-aid.ts';
import { actAtSecond } from './incident-run.ts';
import { INCIDENTS } from './incidents.ts';
import type { IncidentName } from './names.ts';

it.each(Object.entries(FIRST_AID))('documents the advice for %s', (_name, { advice, source }) => {
  expect(readFileSync('docs/operations.md', 'utf8').replaceAll('`', '')).toContain(advice);
  expect(readFileSync('docs/sources.md', 'utf8')).toContain(`(${source})`);
});

/** No act restarts the application. A link that returns also resets the connections that wait on it. */
const resetConnectionsAt = (second: number) =>
  [true, false].map((on) =>
    actAtSecond(on ? second - 2 : second, {
      op: 'partition',
      from: ['W'],
      to: [APPLICATION_ID],
      on,
    }),
  );

// The advice for `stale-read`, `history-list` and `small-replica` is tested as one of their fixes.
it.each<[IncidentName, string, readonly Intervention[], number]>([
  ['read-only', 'reconnecting', resetConnectionsAt(65), 80],
  ['hang', 'reconnecting', [actAtSecond(65, { op: 'isolate', target: 'W', on: false })], 80],
  ['one-zone', 'adding an instance', [actAtSecond(30, { op: 'add-instance', az: 'B' })], 180],
])('ends %s by %s', (name, _advice, acts, endS) => {
  const { run, assess } = INCIDENTS[name];
  const aided = { ...run, interventions: [...run.interventions, ...acts] };
  const recorder = new OperationsRecorder(aided);
  recorder.advance(seconds(endS));
  expect(assess(recorder.record(), aided)).toMatchObject({ isResolved: true });
});
