import { Button } from '../../kit/button.tsx';
import type { MenuAction } from '../actions/power-action.ts';
import { useRunMenuAction } from '../hooks/use-run-action.ts';

export const BUTTON_KIND_BY_GROUP = {
  ...({ Fault: 'danger', Heal: 'primary', Change: 'plain' } as const),
  ...({ Workload: 'plain', Inspect: 'plain' } as const),
};

interface ActionButtonProps {
  readonly action: MenuAction;
  readonly kind?: (typeof BUTTON_KIND_BY_GROUP)[keyof typeof BUTTON_KIND_BY_GROUP];
}

/** A button that performs a menu action. */
export function ActionButton({ action, kind = 'plain' }: ActionButtonProps) {
  const perform = useRunMenuAction();
  const { disabledReason, description, label, shortLabel = label, keys } = action;
  return (
    <Button
      kind={kind}
      shortcut={keys}
      title={disabledReason ?? description ?? label}
      // Give screen readers the full label, which also names the target.
      aria-label={label.startsWith(shortLabel) ? label : undefined}
      aria-disabled={disabledReason !== undefined}
      onClick={() => perform(action)}
    >
      {shortLabel}
    </Button>
  );
}
