import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

/** The ways through the story; a presenter's remote sends the same keys. */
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
      // Whatever scrolls keeps them for itself; in the story's own text they turn the page.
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
        // A step has notes, which the workbench shows.
        if (!presenting && step === null) setLanding(true);
      },
    },
  ];
}
