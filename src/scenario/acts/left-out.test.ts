import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseScenarioFile, serializeScenarioFile } from '../files/file.ts';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../links/link.ts';
import { parseLinkPayload } from '../links/payload.ts';
import { arbitraryRun } from '../run.testkit.ts';
import { MAX_INTERVENTIONS } from '../run.ts';
import { withAllActions, withMarkedActs } from './left-out.ts';

test('links and files keep a comparison, and the order of its original', async () => {
  const property = fc.property(arbitraryRun, fc.nat(), (run, bits) => {
    const marked = run.interventions.map((each, i) =>
      (bits >> i) & 1 ? { ...each, reason: 'chosen' as const } : each,
    );
    const compared = withMarkedActs(run, marked);
    const link = decodeLink(encodeLink({ ...DEFAULT_LINK, run: compared }));
    const file = parseScenarioFile(serializeScenarioFile(compared));
    expect(link.ok && link.value.link.run).toEqual(compared);
    expect(file.ok && file.value.run).toEqual(compared);
    expect(withAllActions(compared)).toEqual(run);
  });
  await fc.assert(property, { numRuns: 20, seed: 1 });
});

const KILL = [10, 0, 'crash', 'A1'];

test.each([
  [[KILL], [[1, 'chosen']], 'does not contain'],
  [[KILL], [[0, 'other']], 'unknown reason'],
  [[KILL], [[0, 'opposite']], 'must have the reason "chosen"'],
  [[KILL], [[-1, 'chosen']], 'out'],
  [[[10, 0, 'crash', 'Z9']], [[0, 'chosen']], 'not in this cluster'],
  [Array(MAX_INTERVENTIONS + 1).fill(KILL), [[0, 'chosen']], 'the limit is'],
])('rejects damaged comparison %#', (iv, out, problem) => {
  expect(parseLinkPayload({ sc: 'one-row', seed: 1, ev: 9, iv, out })).toMatchObject({
    problem: expect.stringContaining(problem),
  });
});
