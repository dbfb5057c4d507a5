/**
 * The lines that stand on the way from one of the library's steps to the next. They have their own
 * module, because the first script includes some of the steps and needs none of these.
 */
import type { ActionLine } from '../../../text/caption.ts';

const nameInstance = (id: string): string => (id === 'W' ? 'The writer' : id);

export const REDO_TRAVELS: ActionLine = {
  id: 'line.redo-travels',
  headline: 'Redo records travel to storage.',
  claim: { batchesSent: { min: 1 }, isCommitted: false },
  subject: { parts: ['messages:redo'] },
};

export const AWAITING_ACKS: ActionLine = {
  id: 'line.awaiting-acks',
  headline: 'The writer waits for enough acks.',
  claim: { isCommitted: false },
  subject: { parts: ['count', 'messages:ack'] },
};

export const REPLY_TRAVELS: ActionLine = {
  id: 'line.reply-travels',
  headline: 'The reply is on its way.',
  claim: { isCommitted: true },
  subject: { parts: ['client'] },
};

export const AWAITING_GAP: ActionLine = {
  id: 'line.awaiting-gap',
  headline: 'What fills the gap in the log?',
  claim: { isCommitted: true },
  subject: { parts: ['logs', 'messages:gossip'] },
};

export const AWAITING_WRITER: ActionLine = {
  id: 'line.awaiting-writer',
  headline: 'The cluster waits for a writer.',
  claim: { hasWriter: false },
  subject: { parts: ['client'] },
};

export const restartingAsWriter = (writer: string): ActionLine => ({
  id: 'line.restarting-as-writer',
  headline: `${writer} is restarting as the writer.`,
  claim: { starting: [writer], hasWriter: false },
  subject: { parts: [`machine:${writer}`] },
});

export const findingLogEnd = (writer: string, isRestart: boolean): ActionLine => ({
  id: 'line.finding-log-end',
  headline: `${nameInstance(writer)} ${isRestart ? 'recovers' : 'takes over'}. Where does the log end?`,
  claim: { recovering: writer },
  subject: { parts: [`machine:${writer}`, 'messages:recovery'] },
});

export const recordingLogEnd = (writer: string): ActionLine => ({
  id: 'line.recording-log-end',
  headline: `${nameInstance(writer)} prepares to write from there.`,
  claim: { recovering: writer },
  subject: { parts: [`machine:${writer}`, 'messages:recovery'] },
});

export const awaitingPage = (instance: string, node: string, page: number): ActionLine => ({
  id: 'line.awaiting-page',
  headline: `${nameInstance(instance)} needs the page from storage.`,
  claim: { requestedPage: page },
  subject: { parts: [`machine:${node}`, 'messages:read'] },
});

export const applyingRedo = (node: string): ActionLine => ({
  id: 'line.applying-redo',
  headline: `${node} applies redo to its old page.`,
  claim: { up: [node], served: { node, appliedRedo: true } },
  subject: { parts: ['inside:stored page', 'inside:built page', 'inside:log'] },
});

export const pageTravels = (instance: string, node: string): ActionLine => ({
  id: 'line.page-travels',
  headline: 'The page is on its way.',
  claim: { served: { node } },
  subject: { parts: [`machine:${instance}`, `machine:${node}`, 'messages:read'] },
});

export const answeringFromCache = (instance: string): ActionLine => ({
  id: 'line.answering-from-cache',
  headline: `${nameInstance(instance)} still has the page.`,
  claim: { queries: { instance, fromMemory: { min: 1 } } },
  subject: { parts: ['client', `machine:${instance}`] },
});

export const awaitingResult = (instance: string): ActionLine => ({
  id: 'line.awaiting-result',
  headline: 'The client awaits its result.',
  claim: { isClientWaiting: true },
  subject: { parts: ['client', `machine:${instance}`] },
});

/** `keyword` names a statement, such as "UPDATE". It may be running, waiting or about to fail. */
export const awaitingOutcome = (instance: string, keyword: string): ActionLine => ({
  id: 'line.awaiting-outcome',
  headline: `What comes of the ${keyword}?`,
  claim: {},
  subject: { parts: ['client', `machine:${instance}`] },
});
