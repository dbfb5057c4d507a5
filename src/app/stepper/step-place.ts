import { findLostGroup } from '../../lessons/captions/stepper/disks.ts';
import type { actionAtEnd } from '../../lessons/captions/stepper/end-action.ts';
import type { Remedy } from '../../lessons/captions/stepper/remedy.ts';
import { type StepListItem, stepList } from '../../lessons/captions/stepper/step-list.ts';
import {
  type AnyMoment,
  isReadMoment,
  writeOf,
} from '../../lessons/captions/stepper/step-moment.ts';

/** What the main button does at the current step. */
export type StepAction =
  | { readonly kind: 'step' | 'next-statement' | 'return' | ReturnType<typeof actionAtEnd> }
  | { readonly kind: 'crash'; readonly target: string }
  | ({ readonly kind: 'remedy' } & Remedy);

/** The reader's place among a request's steps. The sandbox's bar and the lesson both read it. */
export interface StepPlace {
  readonly items: readonly StepListItem[];
  /** The label of the main button. */
  readonly label: string;
  /** True at the end of a write, where the reader may return to the field for another word. */
  readonly asksForWord: boolean;
}

const ACTION_LABELS = {
  step: 'Next step',
  write: 'Next write',
  crash: 'Crash the writer',
  read: 'Read it back',
  coalesce: 'Follow it to the page',
  resume: 'Resume',
  'next-statement': 'Next statement',
  return: 'Resume',
} as const;

const asksForWord = (action: StepAction, step: AnyMoment): boolean =>
  action.kind === 'resume' && !step.isStuck && writeOf(step) !== null && !findLostGroup(step);

function labelOf(action: StepAction, step: AnyMoment): string {
  if (action.kind === 'remedy') return action.label;
  if (asksForWord(action, step)) return 'Write another';
  return action.kind === 'read' && isReadMoment(step)
    ? 'Read it again'
    : ACTION_LABELS[action.kind];
}

export const stepPlace = (action: StepAction, step: AnyMoment): StepPlace => ({
  items: stepList(step),
  label: labelOf(action, step),
  asksForWord: asksForWord(action, step),
});
