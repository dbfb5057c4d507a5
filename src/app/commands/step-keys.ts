/** Each pair has the value for a step forward, and then the one for a step back. */
export const STEP_KEYS = [
  {
    grain: 'event',
    noun: 'event',
    ids: ['step', 'step-back'],
    keys: ['.', ','],
    timelineKeys: ['ArrowRight', 'ArrowLeft'],
  },
  {
    grain: 'beat',
    noun: 'key event',
    ids: ['next-beat', 'previous-beat'],
    keys: [']', '['],
    timelineKeys: ['Shift+ArrowRight', 'Shift+ArrowLeft'],
  },
  {
    grain: 'commit',
    noun: 'commit',
    ids: ['next-commit', 'previous-commit'],
    keys: ['}', '{'],
    timelineKeys: ['PageUp', 'PageDown'],
  },
] as const;
