import type { PracticeController } from '../practice/practice-controller.ts';
import type { Command } from './command.ts';

const STEP_DIRECTIONS: Readonly<Record<string, 1 | -1>> = {
  play: 1,
  step: 1,
  'next-beat': 1,
  'step-back': -1,
  'previous-beat': -1,
};

const FIXED_RUN = 'A practice problem’s run is fixed. Open “All tools” to explore or change it.';
const UNANSWERED = 'Answer first, or choose “Show me” to play the run.';

/** On a practice screen, play and step move through “Show me”, and no command changes or reports the run. */
export function adaptToPractice(command: Command, practice: PracticeController): Command {
  const { id, group } = command;
  if (!['Time', 'Workload', 'Fault'].includes(group) && id !== 'say-status') return command;
  const direction = STEP_DIRECTIONS[id];
  return {
    ...command,
    enabled: () => {
      const attempt = practice.current();
      if (!attempt) return command.enabled();
      if (!direction) return FIXED_RUN;
      return attempt.answer !== null || attempt.step > 0 || UNANSWERED;
    },
    run: () => (direction && practice.current() ? void practice.step(direction) : command.run()),
  };
}
