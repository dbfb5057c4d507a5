import { describe, expect, it } from 'vitest';
import { OperationsRecorder } from '../../analysis/incidents/recorder.ts';
import { parseLinkPayload, toLinkPayload } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { seconds } from '../../sim/engine/time.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import { CODE_SAMPLES } from './code-samples.ts';
import { INCIDENTS } from './incidents.ts';

/** Long enough for the failure, the failover and the DNS change, and short enough to be cheap. */
const CHECKED_US = seconds(45);

/** Returns the record of a whole run, which must violate no invariant up to `CHECKED_US`. */
function recordAndCheck(run: Run) {
  const recorder: OperationsRecorder = new OperationsRecorder(run, (event) => {
    if (event.timeUs <= CHECKED_US) checker.observe(event, recorder.world);
  });
  const checker = new InvariantChecker(recorder.world);
  recorder.advance(CHECKED_US);
  checker.runPeriodicChecks();
  expect(checker.violations).toEqual([]);
  recorder.advance(run.scenario.lengthUs);
  return recorder.record();
}

describe.each(Object.entries(INCIDENTS))('the incident %s', (_name, { run, fixes, assess }) => {
  it('shows its symptom without a fix', () => {
    expect(assess(recordAndCheck(run), run).isResolved).toBe(false);
  });

  it.each(fixes)('has the outcome that the fix $id explains', ({ apply, resolves }) => {
    const fixed = apply(run);
    expect(fixed.seed).toBe(run.seed);
    expect(fixed.interventions).toEqual(expect.arrayContaining([...run.interventions]));
    expect(assess(recordAndCheck(fixed), fixed).isResolved).toBe(resolves);
  });

  it('offers a fix that works and one that does not', () => {
    expect(new Set(fixes.map(({ resolves }) => resolves)).size).toBe(2);
  });

  it('survives a link with every fix', () => {
    for (const each of [run, ...fixes.map(({ apply }) => apply(run))]) {
      const payload = toLinkPayload({ run: each, at: null, play: false, title: '', ui: {} });
      expect(parseLinkPayload(JSON.parse(JSON.stringify(payload)))).toMatchObject({
        ok: true,
        value: { run: each, adjusted: [] },
      });
    }
  });
});

it('has code samples for every fix that works, and none for a fix that does not exist', () => {
  const fixes = Object.entries(INCIDENTS).flatMap(([name, incident]) =>
    incident.fixes.map(({ id, resolves }) => ({ key: `${name}/${id}`, resolves })),
  );
  expect(fixes.filter(({ key, resolves }) => resolves && !CODE_SAMPLES[key])).toEqual([]);
  expect(fixes.map(({ key }) => key)).toEqual(expect.arrayContaining(Object.keys(CODE_SAMPLES)));
});
