import { expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createHomeRun, HOME_START_POSITION } from '../home-run.ts';
import { createWorld } from '../open.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../six-copies-run.ts';

const world = createWorld(createHomeRun());
const events = Array.from({ length: 600 }, () => world.step()!);
const secondsAt = ({ timeUs }: AuroraEvent): number =>
  (timeUs - HOME_START_POSITION.timeUs) / SANDBOX_SIM_US_PER_SECOND;
const earlier = events.filter((event) => secondsAt(event) < 0);
const shown = events.slice(earlier.length);

it('starts after four commits, which take few events to compute', () => {
  const commits = earlier.flatMap(({ notes }) =>
    notes.filter(({ type }) => type === 'commit-returned'),
  );
  expect(commits).toHaveLength(4);
  expect(earlier.length).toBeLessThan(210);
});

it('delivers the first write’s acks at least a third of a second apart', () => {
  const acks = shown.filter(({ envelope }) => envelope.type === 'ACK').map(secondsAt);
  expect(acks[0]).toBeLessThan(2);
  for (let k = 1; k < 6; k++) expect(acks[k]! - acks[k - 1]!).toBeGreaterThan(1 / 3);
});

it('reconstructs the row’s page after the first write, and again after its eviction', () => {
  const story = shown.flatMap((event) =>
    event.notes.flatMap((note) => {
      if (note.type === 'page-base') return `${note.instance} needs ${note.records.length} records`;
      if (note.type === 'evicted' && note.page === 24) return 'eviction';
      return note.type === 'commit-returned' ? 'commit' : [];
    }),
  );
  expect(story.slice(0, 2)).toEqual(['commit', 'R1 needs 5 records']);
  expect(story.filter((each) => each !== 'commit').slice(1, 3)).toEqual([
    'eviction',
    'R1 needs 3 records',
  ]);
});

/** Plays two seconds after an act, and returns the types of the notes that were logged. */
function notesAfter(act: Act): readonly string[] {
  const run = createWorld({
    ...createHomeRun(),
    interventions: [{ at: HOME_START_POSITION, act }],
  });
  const types: string[] = [];
  for (let event = run.step(); event && event.timeUs < 2_000_000; event = run.step())
    if (secondsAt(event) >= 0) types.push(...event.notes.map(({ type }) => type));
  return types;
}
const commitsAfter = (act: Act): number =>
  notesAfter(act).filter((type) => type === 'commit-returned').length;

it('commits every write of a burst, although all go to one row', () => {
  expect(commitsAfter({ op: 'write', count: 21 }) - commitsAfter({ op: 'write', count: 1 })).toBe(
    20,
  );
});

it('goes on writing after the user has deleted the row', () => {
  const table = { database: 'shop', table: 'orders' };
  const where = [{ column: 'id', is: '=', value: 1900 }] as const;
  const statements = [{ kind: 'delete', table, where }] as const;
  const act: Act = { op: 'sql', session: 101, endpoint: 'cluster', statements, text: '' };
  expect(commitsAfter(act)).toBeGreaterThan(15);
});
