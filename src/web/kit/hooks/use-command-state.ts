import { useAppState, useCommand } from './page.ts';

/**
 * Returns what a control shows for a registered command. The values depend on the run and the
 * settings, so reading them through the store re-renders the control when they change.
 */
export function useCommandState(id: string) {
  const command = useCommand(id);
  const enabled = useAppState(() => command.enabled());
  return {
    title: useAppState(() => command.title()),
    isPressed: useAppState(() => command.isPressed?.()),
    disabledReason: enabled === true ? undefined : enabled,
    keys: command.keys[0],
    run: (): void => void command.run(),
  };
}
