import type { Zoomable } from '../store/ui-state.ts';
import type { CommandContext, CommandSpec } from './command.ts';

/** On the first screen and in a question, zooming opens and closes a machine. */
const LESSON_TITLES: Readonly<Record<string, string>> = {
  'zoom-in': 'Zoom in: look inside a machine or a page',
  'zoom-out': 'Zoom out: close it, or show the volume',
};

/** Returns the commands that zoom the visible view. */
export function zoomCommands({ store }: CommandContext): readonly CommandSpec[] {
  const zoomable = (): Zoomable | null => store.getState().zoomable;
  const enabled = (): true | string => zoomable() !== null || 'This view cannot be zoomed.';
  const command = (
    id: string,
    title: string,
    keys: readonly string[],
    run: (zoomable: Zoomable) => void,
  ): CommandSpec => ({
    id,
    title: () => (store.getState().hidesTools ? (LESSON_TITLES[id] ?? title) : title),
    keys,
    repeats: true,
    enabled,
    run: () => {
      const picture = zoomable();
      if (picture) run(picture);
    },
  });
  return [
    command('zoom-in', 'Zoom in', ['+', '='], (picture) => picture.zoomIn()),
    command('zoom-out', 'Zoom out', ['-'], (picture) => picture.zoomOut()),
    command('zoom-fit', 'Zoom to fit', ['0'], (picture) => picture.fit()),
    {
      id: 'zoom-selection',
      title: () => 'Zoom to selection, or back out',
      keys: ['F'],
      enabled: () => {
        if (!zoomable()?.zoomTo) return 'This view cannot zoom to a selection.';
        return store.getState().selection !== null || 'Select something first.';
      },
      run: () => {
        const { selection, toast } = store.getState();
        if (selection && zoomable()?.zoomTo?.(selection) === false)
          toast('The selected item is not in this view.', { tone: 'problem' });
      },
    },
  ];
}
