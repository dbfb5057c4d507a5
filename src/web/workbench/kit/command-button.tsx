import type { LucideIcon } from 'lucide-react';
import { useAppState, useCommand } from '../hooks/page.ts';
import { IconButton } from './button.tsx';

interface CommandButtonProps {
  readonly id: string;
  readonly icon: LucideIcon;
}

/** A command of the registry as an icon: name, keys and state are the registry's. */
export function CommandButton({ id, icon }: CommandButtonProps) {
  const command = useCommand(id);
  // Its name, whether it can run and whether it is on depend on the run and on settings: shown anew when one changes.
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
