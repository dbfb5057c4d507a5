import type { RemedyAction } from '../../status/cluster/condition.ts';

/** Names an instance in a sentence: "the writer" for the initial writer, and otherwise its ID. */
export const instanceDisplayName = (id: string): string => (id === 'W' ? 'the writer' : id);

/** Returns the label of a remedy's button. `writer` is the instance that has that role now. */
export function remedyLabel({ act, target }: RemedyAction, writer = 'W'): string {
  const name = target === 'W' && writer !== 'W' ? 'the old writer' : instanceDisplayName(target);
  switch (act.op) {
    case 'restore':
      return `Restart ${name}`;
    case 'crash':
      return 'Kill the writer';
    case 'isolate':
      return `Reconnect ${name}`;
    case 'restore-zone':
      return `Restart AZ ${act.az}`;
    case 'isolate-zone':
      return `Reconnect AZ ${act.az}`;
    case 'partition':
      return 'Reconnect all links';
    case 'loss':
      return 'End the message loss';
    case 'control':
      return 'Restart the control plane';
    case 'promote':
      return 'Fail over';
    case 'add-instance':
      return `Create an instance in AZ ${act.az}`;
    case 'replace':
      return `Replace the copy on ${target}`;
    case 'patch':
      return 'Patch again';
    case 'restore-volume':
      return 'Restore from backup';
    default:
      throw new Error(`No remedy applies the act "${act.op}".`);
  }
}

/** Returns a remedy as the action of a lesson or a step. */
export const remedyButton = (action: RemedyAction, writer?: string) => ({
  label: remedyLabel(action, writer),
  acts: [action.act],
});
