import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

/**
 * Returns the commands that navigate the story. They use Page Up and Page Down, the keys that a
 * presentation remote sends.
 */
export function storyCommands({ store, story }: CommandContext): readonly Command[] {
  const requireOpenChapter = (): true | string =>
    store.getState().story !== null || 'Open a chapter of the story first.';
  return [
    {
      id: 'story',
      group: 'Story',
      title: () =>
        store.getState().settings.story.last === null ? 'Start the story' : 'Continue the story',
      keys: [],
      enabled: alwaysEnabled,
      run: () => story.open(),
    },
    {
      id: 'story-next',
      group: 'Story',
      title: () => 'Next step of the story',
      keys: [],
      // This is not a global shortcut, because scrollable widgets need the key. The story panel
      // handles the key itself.
      stageKeys: ['PageDown'],
      enabled: requireOpenChapter,
      run: () => story.navigate('next'),
    },
    {
      id: 'story-back',
      group: 'Story',
      title: () => 'Previous step of the story',
      keys: [],
      stageKeys: ['PageUp'],
      enabled: requireOpenChapter,
      run: () => story.navigate('back'),
    },
    {
      id: 'story-show',
      group: 'Story',
      title: () => 'Show me: do this story step for me',
      keys: [],
      enabled: requireOpenChapter,
      run: () => story.navigate('show'),
    },
    {
      id: 'presenting',
      group: 'Story',
      title: () =>
        store.getState().presenting
          ? 'Exit presentation mode'
          : 'Presentation mode: large text and speaker notes',
      keys: ['P'],
      enabled: alwaysEnabled,
      isPressed: () => store.getState().presenting,
      run: () => {
        const { presenting, story: step, setPresenting, setLanding } = store.getState();
        setPresenting(!presenting);
        // If a story step is open, stay on the workbench, which shows the step's speaker notes.
        if (!presenting && step === null) setLanding(true);
      },
    },
  ];
}
