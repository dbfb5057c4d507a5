import { expect, it } from 'vitest';
import type { AuroraEvent } from '../sim/aurora/aurora-event.ts';
import { createHomeRun, HOME_START_POSITION } from './home-run.ts';
import { LANDING_SIM_US_PER_SECOND } from './landing-run.ts';
import { createWorld } from './open.ts';

const world = createWorld(createHomeRun());
const events = Array.from({ length: 600 }, () => world.step()!);
const secondsAt = ({ timeUs }: AuroraEvent): number =>
  (timeUs - HOME_START_POSITION.timeUs) / LANDING_SIM_US_PER_SECOND;
const earlier = events.filter((event) => secondsAt(event) < 0);
const shown = events.slice(earlier.length);

it('starts after four commits, which take few events to compute', () => {
  const commits = earlier.flatMap(({ notes }) =>
    notes.filter(({ type }) => type === 'commit-returned'),
  );
  expect(commits).toHaveLength(4);
  expect(earlier.length).toBeLessThan(200);
});

it('delivers the first write’s acks at least a third of a second apart', () => {
  const acks = shown.filter(({ envelope }) => envelope.type === 'ACK').map(secondsAt);
  expect(acks[0]).toBeLessThan(2);
  for (let k = 1; k < 6; k++) expect(acks[k]! - acks[k - 1]!).toBeGreaterThan(1 / 3);
});

it('reconstructs a page for the replica within ten seconds, and again three writes later', () => {
  const story = shown.flatMap((event) =>
    event.notes.flatMap((note) => {
      if (note.type === 'page-base') return `${note.instance} needs ${note.records.length} records`;
      return note.type === 'commit-returned' ? 'commit' : [];
    }),
  );
  const read = 'R1 needs 2 records';
  expect(story.slice(0, 6)).toEqual(['commit', read, 'commit', 'commit', 'commit', read]);
  const first = shown.find(({ notes }) => notes.some(({ type }) => type === 'page-admitted'));
  expect(secondsAt(first!)).toBeLessThan(10);
});
