import { expect, it } from 'vitest';
import {
  BEGIN,
  insertOrderStatement,
  sqlAct,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import { millis } from '../../sim/engine/time.ts';
import { CRASH_RECOVERY_CHAPTER } from '../chapters/s11-crash-recovery.ts';
import type { NotePattern, StoryCondition } from '../conditions/condition.ts';
import { evaluateCondition } from '../conditions/watch.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import { resolvePlaceholders } from './placeholders.ts';
import { type SimulatedStep, simulateChapter } from './simulate-chapter.ts';
import type { Chapter, StoryStep } from './step.ts';

/** A step that does something to a quiet cluster, as it goes. */
function walked(changes: Pick<StoryStep, 'action' | 'until'> & Partial<StoryStep>): SimulatedStep {
  const step: StoryStep = {
    id: 'one',
    title: '',
    intro: '',
    view: 'cluster',
    focus: [],
    hint: '',
    outcome: '',
    claims: [],
    presenterNotes: '',
    ...changes,
  };
  const chapter: Chapter = {
    id: 't',
    title: '',
    minutes: 1,
    question: '',
    opening: idleClusterOpening(),
    corrections: [],
    steps: [step],
  };
  return simulateChapter(chapter)[0]!;
}

const returned: NotePattern = { type: 'commit-returned' };
const queued: NotePattern = { type: 'commit-queued' };
const write = { label: '', acts: [insertOrder(7, 'tea')], autoplay: true };

it('a step can wait until some time has passed since something happened, whenever that was', () => {
  const later: StoryCondition = { since: returned, elapsedUs: millis(5) };
  const { done, end, watch, view } = walked({ action: write, until: later });
  expect(done).toBe(true);
  const [met] = watch;
  expect(end.at.timeUs - met!.firstUs).toBeGreaterThanOrEqual(millis(5));
  const around = { selected: [], violated: [] };
  expect(evaluateCondition({ since: returned, elapsedUs: millis(500) }, [], view, around)).toBe(
    false,
  );
});

it('a figure can tell how long something took, and nothing until it is over', () => {
  const placeholders = { took: { from: queued, to: returned } } as const;
  const { watch, step } = walked({ action: write, until: { noted: returned }, placeholders });
  const commit = watch.find(({ pattern }) => pattern === returned)!.last;
  const waited = commit?.type === 'commit-returned' ? commit.waitedUs : 0;
  expect(resolvePlaceholders(step, watch).get('took')).toBe(`${waited} µs`);
  const early = walked({ action: write, until: { noted: queued }, placeholders });
  expect(resolvePlaceholders(early.step, early.watch).has('took')).toBe(false);
});

it('a write has two lists of members to satisfy while a copy is being replaced', () => {
  const action = {
    label: '',
    autoplay: true,
    acts: [{ op: 'replace', target: '0/d', reason: 'hot' } as const],
  };
  const { watch, view } = walked({ action, until: { check: 'write sets', group: 0, count: 2 } });
  expect(view.groups[0]?.write).toHaveProperty('and.length', 2);
  const around = { selected: [], violated: [] };
  expect(evaluateCondition({ check: 'write sets', group: 1, count: 1 }, watch, view, around)).toBe(
    true,
  );
});

it('a transaction is open that has written and was not told to commit', () => {
  const open: StoryCondition = { check: 'open transactions', atLeast: 1 };
  const replied: StoryCondition = { noted: { type: 'replied' } };
  const left = {
    ...write,
    acts: [sqlAct(userSessionId(1), 'cluster', BEGIN, insertOrderStatement(5, 'tea'))],
  };
  expect(walked({ action: left, until: { all: [replied, open] } }).done).toBe(true);
  const committed = walked({ action: write, until: { noted: returned } });
  const around = { selected: [], violated: [] };
  expect(evaluateCondition(open, committed.watch, committed.view, around)).toBe(false);
});

it('a failover is under way from the first heartbeat that is missed', () => {
  const action = { ...write, acts: [{ op: 'crash', target: 'W' } as const] };
  const { done, view } = walked({ action, until: { check: 'failover', inProgress: true } });
  expect(done).toBe(true);
  expect(view.control.failover?.phase).toBe('detecting');
});

it('what a crash cut off is undone some time after the volume is open', () => {
  const undone: StoryCondition = { check: 'undone', instance: 'W' };
  const around = { selected: [], violated: [] };
  const isUndoneAfter = (id: string): boolean => {
    const { watch, view } = simulateChapter(CRASH_RECOVERY_CHAPTER).find(
      ({ step }) => step.id === id,
    )!;
    return evaluateCondition(undone, watch, view, around);
  };
  expect(isUndoneAfter('cut')).toBe(false);
  expect(isUndoneAfter('undo')).toBe(true);
});
