/** What most chapters wait for and quote: a commit's return to its client. */

export const COMMIT_RETURNED = { type: 'commit-returned' } as const;

export const COMMIT_WAIT = { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' } as const;
