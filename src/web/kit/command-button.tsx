import type { LucideIcon } from 'lucide-react';
import { IconButton } from './button.tsx';
import { useCommandState } from './hooks/use-command-state.ts';

interface CommandButtonProps {
  readonly id: string;
  readonly icon: LucideIcon;
}

/** An icon button for a registered command, which supplies its label, shortcut and state. */
export function CommandButton({ id, icon }: CommandButtonProps) {
  const { title, keys, isPressed, disabledReason, run } = useCommandState(id);
  return (
    <IconButton
      icon={icon}
      label={title}
      shortcut={keys}
      aria-pressed={isPressed}
      aria-disabled={disabledReason !== undefined}
      onClick={run}
    />
  );
}
