/** Titles that are shared by a question and the chapter that covers it in more depth. */
export const QUESTION_TITLES = {
  write: 'What does a write send?',
  reader: 'How far behind are read replicas?',
  writer: 'What if the writer crashes?',
  zone: 'What if an Availability Zone fails?',
  repair: 'How is a lost segment repaired?',
  mysql: 'Why is Aurora faster than mirrored MySQL?',
} as const;
