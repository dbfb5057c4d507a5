/** The lines that stand while the legs play. */
import type { ActionLine } from '../../../text/caption.ts';
import { formatNumber } from '../../../text/format.ts';

const CLOSED = { isOpen: false };

export const burstLine = (writesPerSecond: number): ActionLine => ({
  id: 'faster.to-load',
  headline: `Both get ${formatNumber(writesPerSecond)} writes per second.`,
  claim: { writer: 'W', mysql: { isOpen: true, writesPerSecond } },
  subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'] },
});

export const LINES = {
  crash: {
    id: 'faster.to-crash',
    headline: 'Both writers crash.',
    claim: { notDown: ['R1'], hasReopened: false },
    subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'] },
  },
  wait: {
    id: 'faster.to-wait',
    headline: 'Both notice the silence, then restart.',
    claim: { down: ['W'], mysql: CLOSED },
    subject: { parts: ['figure:chart'] },
  },
  restart: {
    id: 'faster.to-restarted',
    headline: 'Both finish restarting.',
    claim: { starting: ['R1'], mysql: CLOSED },
    subject: { parts: ['figure:chart'] },
  },
  recovery: {
    id: 'faster.to-recovered',
    headline: 'Aurora asks storage where the log ends.',
    claim: { notDown: ['R1'], mysql: CLOSED },
    subject: { parts: ['figure:aurora-target'] },
  },
  replay: {
    id: 'faster.to-replay',
    headline: 'Aurora opens. MySQL must replay first.',
    claim: { writer: 'R1', mysql: CLOSED },
    subject: { parts: ['figure:aurora-target', 'figure:mysql-pile'] },
  },
  restOfReplay: {
    id: 'faster.to-opened',
    headline: 'The standby replays the rest.',
    claim: { writer: 'R1' },
    subject: { parts: ['figure:mysql-pile', 'figure:mysql-target'] },
  },
} as const satisfies Readonly<Record<string, ActionLine>>;
