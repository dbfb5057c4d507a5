/** The lines that stand while the legs play. */
import { CRASH_BURST_RATE } from '../../../scenario/compare/burst.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { formatNumber } from '../../../text/format.ts';

const CLOSED = { isOpen: false };

export const LINES = {
  burst: {
    id: 'faster.to-load',
    headline: `Both get ${formatNumber(CRASH_BURST_RATE)} writes per second.`,
    claim: { writer: 'W', mysql: { isOpen: true, writesPerSecond: CRASH_BURST_RATE } },
    subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'] },
  },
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
    headline: 'R1 asks storage where the log ends.',
    claim: { notDown: ['R1'], mysql: CLOSED },
    subject: { parts: ['figure:aurora-target'] },
  },
  replay: {
    id: 'faster.to-replay',
    headline: 'R1 opens. The standby must replay first.',
    claim: { writer: 'R1', mysql: CLOSED },
    subject: { parts: ['figure:aurora-target', 'figure:mysql-pile'] },
  },
  restOfReplay: {
    id: 'faster.to-opened',
    headline: 'The standby replays the rest.',
    claim: { writer: 'R1' },
    subject: { parts: ['figure:mysql-pile', 'figure:mysql-target'] },
  },
  open: {
    id: 'faster.to-sizes',
    headline: 'Both are open again.',
    claim: { writer: 'R1', mysql: { isOpen: true } },
  },
} as const satisfies Readonly<Record<string, ActionLine>>;
