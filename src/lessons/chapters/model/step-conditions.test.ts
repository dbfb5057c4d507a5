import { expect, it } from 'vitest';
import {
  BEGIN,
  insertOrderStatement,
  sqlAct,
  userSessionId,
} from '../../../scenario/demonstrations/demonstration.ts';
import type { NotePattern, StepCondition } from '../conditions/condition.ts';
import { evaluateCondition } from '../conditions/watch.ts';
import { CRASH_RECOVERY_CHAPTER } from '../s11-crash-recovery.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import { resolvePlaceholders } from './placeholders.ts';
import { type SimulatedStep, simulateChapter } from './simulate-chapter.ts';
import type { Chapter, ChapterStep } from './step.ts';

/** Simulates a single step on an idle cluster and returns the result. */
function simulateSingleStep(
  changes: Pick<ChapterStep, 'action' | 'until'> & Partial<ChapterStep>,
): SimulatedStep {
  const step: ChapterStep = {
    id: 'one',
    title: '',
    intro: { headline: '', detail: '' },
    outcome: { headline: '', detail: '' },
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

const commitReturned: NotePattern = { type: 'commit-returned' };
const commitQueued: NotePattern = { type: 'commit-queued' };
const write = { label: '', acts: [insertOrder(7, 'tea')] };

it('a duration placeholder has no value until its end note is seen', () => {
  const placeholders = { took: { from: commitQueued, to: commitReturned } } as const;
  const { watch, step } = simulateSingleStep({
    action: write,
    until: { noted: commitReturned },
    placeholders,
  });
  const commit = watch.find(({ pattern }) => pattern === commitReturned)!.last;
  const waitedUs = commit?.type === 'commit-returned' ? commit.waitedUs : 0;
  expect(resolvePlaceholders(step, watch).get('took')).toBe(`${waitedUs} µs`);
  const early = simulateSingleStep({ action: write, until: { noted: commitQueued }, placeholders });
  expect(resolvePlaceholders(early.step, early.watch).has('took')).toBe(false);
});

it('a write needs a quorum in both the old and the new membership while a segment is being replaced', () => {
  const action = {
    label: '',
    acts: [{ op: 'replace', target: '0/d', reason: 'hot' } as const],
  };
  const { watch, view } = simulateSingleStep({
    action,
    until: { check: 'write sets', group: 0, count: 2 },
  });
  expect(view.groups[0]?.write).toHaveProperty('and.length', 2);
  expect(evaluateCondition({ check: 'write sets', group: 1, count: 1 }, watch, view)).toBe(true);
});

it('a transaction counts as open if it has written but not committed', () => {
  const open: StepCondition = { check: 'open transactions', atLeast: 1 };
  const replied: StepCondition = { noted: { type: 'replied' } };
  const uncommittedWrite = {
    ...write,
    acts: [sqlAct(userSessionId(1), 'cluster', BEGIN, insertOrderStatement(5, 'tea'))],
  };
  expect(simulateSingleStep({ action: uncommittedWrite, until: [replied, open] }).done).toBe(true);
  const committed = simulateSingleStep({ action: write, until: { noted: commitReturned } });
  expect(evaluateCondition(open, committed.watch, committed.view)).toBe(false);
});

it('a failover counts as in progress from the first missed heartbeat', () => {
  const action = { ...write, acts: [{ op: 'crash', target: 'W' } as const] };
  const { done, view } = simulateSingleStep({
    action,
    until: { check: 'failover', inProgress: true },
  });
  expect(done).toBe(true);
  expect(view.control.failover?.phase).toBe('detecting');
});

it('transactions interrupted by a crash are undone only after the volume opens', () => {
  const undone: StepCondition = { check: 'undone', instance: 'W' };
  const isUndoneAfter = (id: string): boolean => {
    const { watch, view } = simulateChapter(CRASH_RECOVERY_CHAPTER).find(
      ({ step }) => step.id === id,
    )!;
    return evaluateCondition(undone, watch, view);
  };
  expect(isUndoneAfter('cut')).toBe(false);
  expect(isUndoneAfter('undo')).toBe(true);
});
