import type { LucideIcon } from 'lucide-react';
import { IconButton } from './button.tsx';
import { useAppState, useCommand } from './hooks/page.ts';

interface CommandButtonProps {
  readonly id: string;
  readonly icon: LucideIcon;
}

/** An icon button for a registered command, which supplies its label, shortcut and state. */
export function CommandButton({ id, icon }: CommandButtonProps) {
  const command = useCommand(id);
  // These values depend on the run and the settings. Reading them through the store re-renders the
  // button when they change.
  const enabled = useAppState(() => command.enabled() === true);
  const title = useAppState(() => command.title());
  const pressed = useAppState(() => command.isPressed?.());
  return (
    <IconButton
      icon={icon}
      label={title}
      shortcut={command.keys[0]}
      aria-pressed={pressed}
      aria-disabled={!enabled}
      onClick={() => void command.run()}
    />
  );
}
