/** What a question of the page asks, and the chapter of the story that has more about it. */
export const QUESTION_TITLES = {
  write: 'What does a write send?',
  reader: 'How far behind are read replicas?',
  writer: 'What if the writer crashes?',
  zone: 'What if an Availability Zone fails?',
  repair: 'How is a lost segment repaired?',
  mysql: 'Why is Aurora faster than mirrored MySQL?',
} as const;
