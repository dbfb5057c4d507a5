import { expect, it } from 'vitest';
import { deriveClusterModel } from '../cluster-model.ts';
import { RunSource } from '../run-source.testkit.ts';

it('among rows, the wires, the count and the value belong to one group', () => {
  const run = RunSource.preset('first-write').kill('A1', 'B3', 'C1');
  const seen = { own: 0, other: 0 };
  for (let k = 0; k < 400 && run.step(); k++) {
    const source = run.source(0);
    const { row, count, zones } = deriveClusterModel(source);
    const { firstPage, lastPage, segments } = source.group;
    const wired = zones.flatMap(({ nodes }) => nodes.flatMap(({ id, wire }) => (wire ? id : [])));
    expect(wired).toEqual(segments.map(({ host }) => host).sort());
    expect(count?.group).toBe(0);
    expect(count?.sets[0]?.value).toBeLessThanOrEqual(6);
    if (row) expect(row.page >= firstPage && row.page <= lastPage).toBe(true);
    const written = source.write?.groups[0];
    if (written) seen[written.id === 0 ? 'own' : 'other']++;
  }
  expect(seen.own).toBeGreaterThan(0);
  expect(seen.other).toBeGreaterThan(0);
});
