import type { Act } from '../../sim/aurora/intervention.ts';
import type { RemedyAction } from '../../status/cluster/condition.ts';

/** Names an instance in a sentence: "the writer" for the initial writer, and otherwise its ID. */
export const instanceDisplayName = (id: string): string => (id === 'W' ? 'the writer' : id);

/** Returns the label of a remedy's button. `writer` is the instance that has that role now. */
export function remedyLabel({ act, target }: RemedyAction, writer = 'W'): string {
  const name = target === 'W' && writer !== 'W' ? 'the old writer' : instanceDisplayName(target);
  const zone = 'az' in act ? `AZ ${act.az}` : '';
  const labels: Partial<Record<Act['op'], string>> = {
    restore: `Restart ${name}`,
    crash: 'Kill the writer',
    isolate: `Reconnect ${name}`,
    'restore-zone': `Restart ${zone}`,
    'isolate-zone': `Reconnect ${zone}`,
    partition: 'Reconnect all links',
    loss: 'End the message loss',
    control: 'Restart the control plane',
    promote: 'Fail over',
    'add-instance': `Create an instance in ${zone}`,
    replace: `Replace the copy on ${target}`,
    patch: 'Patch again',
    'restore-volume': 'Restore from backup',
  };
  const label = labels[act.op];
  if (!label) throw new Error(`No remedy applies the act "${act.op}".`);
  return label;
}

/** Returns a remedy as the action of a lesson or a step. */
export const remedyButton = (action: RemedyAction, writer?: string) => ({
  label: remedyLabel(action, writer),
  acts: [action.act],
});
