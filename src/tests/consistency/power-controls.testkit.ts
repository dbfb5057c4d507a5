import type { Action } from '../../scenario/acts/act-definition.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import { menuActionsFor } from '../../web/workbench/actions/actions.ts';
import { type MenuAction, powerMenuAction } from '../../web/workbench/actions/power-action.ts';
import { findPaletteActions } from '../../web/workbench/dialogs/palette/palette-actions.ts';
import {
  type EntityInView,
  findGroupNotOnHost,
  sandboxPictureOf,
} from './status-displays.testkit.ts';

/** The act that a click performs, or the reason that it is disabled. */
export type ClickOutcome = Pick<Action, 'act' | 'reason'>;

const clickOutcomeOf = ({ effect, disabledReason }: MenuAction): ClickOutcome => ({
  act: 'act' in effect ? effect.act : null,
  reason: disabledReason ?? null,
});

/**
 * A part of the UI that can kill or restart entities. `outcomesFor` returns an empty list if it has
 * no control for the entity.
 */
export interface PowerControl {
  readonly name: string;
  outcomesFor(subject: EntityInView): readonly ClickOutcome[];
}

function sandboxClickOutcomes(
  { id, view }: EntityInView,
  group: GroupView,
): readonly ClickOutcome[] {
  const targets = sandboxPictureOf(view, group).hitTargets;
  return targets.flatMap(({ id: name, action }) => (name === id && action ? [action] : []));
}

export const POWER_CONTROLS: readonly PowerControl[] = [
  {
    name: 'sandbox',
    outcomesFor: (subject) => sandboxClickOutcomes(subject, subject.view.groups[0]!),
  },
  {
    name: 'sandbox: node outside the followed group',
    outcomesFor: (subject) =>
      subject.kind === 'node'
        ? sandboxClickOutcomes(subject, findGroupNotOnHost(subject.view, subject.id))
        : [],
  },
  {
    name: 'workbench power switch',
    outcomesFor: ({ kind, id, view }) =>
      kind === 'segment' ? [] : [clickOutcomeOf(powerMenuAction(view, id))],
  },
  {
    name: 'menu and inspector',
    outcomesFor: ({ kind, id, view }) => menuActionsFor(view, { kind, id }).map(clickOutcomeOf),
  },
  {
    name: 'palette',
    outcomesFor: ({ kind, id, view }) =>
      findPaletteActions(view, '', { selection: { kind, id }, commands: [] }).map(({ action }) =>
        clickOutcomeOf(action),
      ),
  },
];
