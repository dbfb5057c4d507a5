/** Translates the settings that an earlier release left in the browser's storage. */

import { isStepName, type LessonName } from '../names.ts';
import { restoreQuestionName, restoreStepName, type StoredFields } from './restore.ts';

export const toRecord = (value: unknown): StoredFields =>
  typeof value === 'object' && value !== null ? { ...value } : {};

/** Settings that are saved with these fields need no parts added when they are read. */
export const CURRENT_SETTINGS_MARK = { listsEveryPart: true };

/** The questions that were in the story in release 1.1, each with the part that took its place. */
const FORMER_PARTS: Partial<Record<LessonName, LessonName>> = {
  page: 'your-write',
  quorum: 'failures',
  writer: 'sooner',
};

const toArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const restoreAll = (names: unknown, restore: typeof restoreStepName): LessonName[] =>
  toArray(names).flatMap((name) => restore(name) ?? []);

/** A release that did not set `listsEveryPart` showed some parts as finished without storing their names. */
function restoreProgress({ seen, story, listsEveryPart }: StoredFields) {
  const { done, last } = toRecord(story);
  const questions = restoreAll(seen, restoreQuestionName);
  const parts = listsEveryPart ? [] : questions.flatMap((name) => FORMER_PARTS[name] ?? []);
  const finished = [...new Set([...questions, ...parts, ...restoreAll(done, restoreStepName)])];
  const lastStep = restoreStepName(last);
  return {
    seen: finished.filter((name) => !isStepName(name)),
    done: finished.filter(isStepName),
    last: lastStep && isStepName(lastStep) ? lastStep : null,
  };
}

/** The workbench had a collapsible column on each side before it had one panel. */
function panelOfColumns(panels: unknown): StoredFields {
  const { console, inspector } = toRecord(panels);
  const { collapsed, size } = toRecord(inspector);
  const left = toRecord(console)['collapsed'] === true ? null : 'sql';
  return { open: collapsed === true ? left : 'inspect', size };
}

/** Returns the fields that have had other forms. The names of lessons are valid, and the rest is unchecked. */
export const restoreSettings = (stored: StoredFields) => ({
  ...restoreProgress(stored),
  misses: toArray(stored['misses'])
    .map(toRecord)
    .flatMap((fields) => {
      const question = restoreQuestionName(fields['question']);
      return question ? [{ question, fields }] : [];
    }),
  panel: stored['panel'] === undefined ? panelOfColumns(stored['panels']) : stored['panel'],
});
