import { formatStepRef, parseStepRef } from '../../lessons/chapters/model/step-ref.ts';
import { canPresent } from '../store/navigation/screen.ts';
import type { CommandContext, CommandSpec } from './command.ts';

export function lessonCommands({
  store,
  director,
  questions,
}: CommandContext): readonly CommandSpec[] {
  const lastStep = () => parseStepRef(store.getState().settings.story.last);
  const requireChapter = (): true | string =>
    store.getState().screen.kind === 'chapter' || 'Open a chapter first.';
  return [
    {
      id: 'chapter',
      title: () => (lastStep() ? 'Continue the last chapter' : 'Start the first chapter'),
      keywords: ['story'],
      run: () => questions.open(formatStepRef(lastStep() ?? { chapter: 's02', step: '' })),
    },
    {
      id: 'chapter-next',
      title: () => 'Next step of the chapter',
      // This is not a global shortcut, because scrollable widgets need the key.
      stageKeys: ['PageDown'],
      enabled: requireChapter,
      run: () => void director.move(1),
    },
    {
      id: 'chapter-back',
      title: () => 'Previous step of the chapter',
      stageKeys: ['PageUp'],
      enabled: requireChapter,
      run: () => void director.move(-1),
    },
    {
      id: 'presenting',
      title: () => (store.getState().presenting ? 'Exit presentation' : 'Present'),
      keys: ['P'],
      isPressed: () => store.getState().presenting,
      run: () => {
        const { presenting, screen, setPresenting, setHidesTools } = store.getState();
        setPresenting(!presenting);
        if (!presenting && !canPresent(screen)) setHidesTools(true);
      },
    },
  ];
}
